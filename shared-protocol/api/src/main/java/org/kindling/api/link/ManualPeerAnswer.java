package org.kindling.api.link;

/** Whether a peer is a manual one now. */
public record ManualPeerAnswer(String endpoint, boolean manual) {}
