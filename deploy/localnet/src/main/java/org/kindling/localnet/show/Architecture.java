package org.kindling.localnet.show;

import java.util.Arrays;
import java.util.Iterator;
import java.util.Locale;

/** How the members of a network reach the ledger and each other. */
public enum Architecture {
    /** All members use the ledger of one server. */
    SERVER,
    /** Each member runs a peer; a new one needs an invitation. */
    PURE,
    /** Each member runs a peer; a tracker introduces new ones. */
    HYBRID;

    String slug() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** For shell completion. */
    public static final class Slugs implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(values()).map(Architecture::slug).iterator();
        }
    }
}
