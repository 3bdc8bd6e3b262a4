package org.kindling.localnet.show;

import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.file.FileHasher;

/**
 * Random bytes that one member sends to all others.
 *
 * @param author the number of that member
 * @param halfwaySeconds half of the time that a server needs to send it to all others
 */
record SampleFile(FileEntry entry, Bytes bytes, int author, double halfwaySeconds) {
    static final int BYTES = 4 << 20;

    /** Of the server and of each peer: 8 Mbit/s. Rationale: without a limit, loopback delivers in a moment. */
    static final long UPLINK_BYTES_PER_SECOND = 1_000_000;

    /** In one run. Rationale: each takes space at every peer. */
    static final int COUNT_MAX = 8;

    private static final long QUOTA_BYTES = (long) COUNT_MAX * BYTES;

    static final FileSettings SETTINGS = new FileSettings(
            OptionalLong.of(QUOTA_BYTES),
            OptionalLong.of(QUOTA_BYTES),
            /* reserveBytes= */ 64 << 20,
            UPLINK_BYTES_PER_SECOND);

    static SampleFile random(int author, int receivers) {
        byte[] bytes = new byte[BYTES];
        new SplittableRandom().nextBytes(bytes);
        return new SampleFile(
                new FileHasher().add(bytes, 0, BYTES).finish("sample.bin"),
                Bytes.wrap(bytes),
                author,
                0.5 * receivers * BYTES / UPLINK_BYTES_PER_SECOND);
    }

    Content content() {
        return entry.content();
    }
}
