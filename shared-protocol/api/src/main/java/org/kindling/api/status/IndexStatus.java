package org.kindling.api.status;

import java.time.Instant;
import java.util.Optional;

/**
 * How far transactions and account histories are indexed. The optional fields explain an incomplete index.
 *
 * @param reason {@code behind}, {@code rebuilding} or {@code failed}
 */
public record IndexStatus(
        long height,
        long target,
        boolean complete,
        Optional<String> reason,
        Optional<String> words,
        Optional<Instant> nextTry,
        Optional<String> remedy) {}
