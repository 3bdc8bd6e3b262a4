package org.kindling.api.link;

import java.time.Instant;
import java.util.Optional;

/**
 * A failed attempt to connect to a peer.
 *
 * @param reason as text
 * @param remedy empty if there is nothing to do
 * @param end what has ended the link, such as {@code closed-by-remote}; absent from earlier peers
 * @param fault why one of the two peers has refused or closed the link
 */
public record FailedDial(
        String endpoint,
        Instant at,
        String reason,
        String remedy,
        Optional<String> end,
        Optional<String> fault,
        Optional<ConnectError> failure) {}
