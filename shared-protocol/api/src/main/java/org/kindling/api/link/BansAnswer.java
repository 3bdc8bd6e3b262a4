package org.kindling.api.link;

import java.time.Instant;
import java.util.List;

/** The operator's current bans, oldest first. */
public record BansAnswer(List<Entry> bans) {
    /**
     * One ban.
     *
     * @param whom a node id or a host
     */
    public record Entry(String whom, String reason, Instant until) {}
}
