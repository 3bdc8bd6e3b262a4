package org.kindling.api.status;

/** Whether the peer produces blocks now. */
public record MiningAnswer(boolean mining) {}
