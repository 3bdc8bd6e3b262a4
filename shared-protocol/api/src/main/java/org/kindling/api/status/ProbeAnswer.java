package org.kindling.api.status;

/**
 * A peer or a tracker is alive, or ready.
 *
 * @param status {@code alive} from a peer and {@code live} from a tracker, or {@code ready}
 */
public record ProbeAnswer(String status) {}
