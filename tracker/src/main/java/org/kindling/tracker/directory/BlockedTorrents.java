package org.kindling.tracker.directory;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.bittorrent.InfoHash;

/**
 * Torrents that a tracker refuses, and with them the networks whose ids begin with such an info-hash. Immutable.
 *
 * <p>Sorted in one array. Rationale: lists of public trackers are long, and an entry takes 20 bytes instead of a
 * hundred.
 */
public final class BlockedTorrents {
    /** The most entries; they take 20 MB. */
    public static final int ENTRIES_MAX = 1_000_000;

    private static final BlockedTorrents NONE = new BlockedTorrents(new byte[0]);

    private final byte[] sorted;

    private BlockedTorrents(byte[] sorted) {
        this.sorted = sorted;
    }

    public static BlockedTorrents none() {
        return NONE;
    }

    public static BlockedTorrents of(Collection<InfoHash> torrents) {
        return NONE.with(torrents);
    }

    /** With these too. A long list that is added in parts never needs an object for each entry. */
    public BlockedTorrents with(Collection<InfoHash> torrents) {
        List<InfoHash> added = torrents.stream()
                .sorted()
                .distinct()
                .filter(torrent -> !contains(torrent))
                .toList();
        int count = size() + added.size();
        Check.argument(count <= ENTRIES_MAX, "%s torrents on the blocklist, at most %s", count, ENTRIES_MAX);
        byte[] merged = new byte[count * InfoHash.SIZE];
        ByteBuffer out = ByteBuffer.wrap(merged);
        int from = 0;
        for (InfoHash torrent : added) {
            int to = ~position(torrent) * InfoHash.SIZE;
            torrent.bytes().writeTo(out.put(sorted, from, to - from));
            from = to;
        }
        out.put(sorted, from, sorted.length - from);
        return new BlockedTorrents(merged);
    }

    public int size() {
        return sorted.length / InfoHash.SIZE;
    }

    public boolean contains(InfoHash torrent) {
        return sorted.length > 0 && position(torrent) >= 0;
    }

    /** As {@link Arrays#binarySearch}. */
    private int position(InfoHash torrent) {
        byte[] wanted = torrent.bytes().toArray();
        int low = 0;
        int high = size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int from = middle * InfoHash.SIZE;
            int order = Arrays.compareUnsigned(sorted, from, from + InfoHash.SIZE, wanted, 0, InfoHash.SIZE);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return ~low;
    }
}
