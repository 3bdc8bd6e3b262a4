package org.kindling.api.pledge;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/**
 * Tabs, newest first.
 *
 * @param next the {@code before} of the next page; absent on the last one
 */
public record TabsAnswer(List<TabAnswer> tabs, Optional<Hash> next) {
    /** The most tabs whose terms one request for a proof names. Rationale: they must fit its first line. */
    public static final int NAMED_MAX = 8;
}
