package org.kindling.api.wallet;

/** @param token for {@code Authorization: Bearer}, at this peer only */
public record SessionAnswer(String token) {}
