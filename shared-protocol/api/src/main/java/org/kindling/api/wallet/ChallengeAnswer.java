package org.kindling.api.wallet;

/** @param challenge to be signed within a minute; empty text if the network is not private */
public record ChallengeAnswer(String challenge) {}
