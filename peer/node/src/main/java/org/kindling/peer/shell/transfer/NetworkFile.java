package org.kindling.peer.shell.transfer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.IntConsumer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * The rules and the best chain of a network in one file, without keys, addresses of peers and own transactions.
 *
 * <p>Big-endian: {@code "KINDNET\0"}, version (4), length of the network spec (4), canonical network spec, height of
 * the last block (8); then each block from height 1 on, as length (4) and canonical block; SHA-256 of everything before
 * (32).
 */
public final class NetworkFile {
    static final long MAGIC = 0x4B_49_4E_44_4E_45_54_00L;
    static final int VERSION = 1;
    static final int BUFFER_BYTES = 1 << 20;

    /** Blocks between two reports of the progress. */
    private static final int REPORTED_BLOCKS = 4_096;

    private NetworkFile() {}

    /** What a file contains. */
    public record Summary(NetworkSpec spec, long height, Hash block) {}

    /** A file is damaged or none of this kind; the message says what to do. */
    public static final class Invalid extends IOException {
        private static final long serialVersionUID = 1;

        Invalid(Path file, String what) {
            super("'" + file + "' " + what + "; nothing was imported");
        }
    }

    /** Reports the progress in percent, for long chains only. */
    static void report(long height, long end, IntConsumer percent) {
        if (height % REPORTED_BLOCKS == 0) {
            percent.accept((int) (100 * height / end));
        }
    }
}
