package org.kindling.peer.shell.net;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.WeakHashMap;
import org.kindling.protocol.file.Content;

/**
 * Arrays for whole pieces of files on their way between disks and sockets, for all peers of a process. Thread-safe.
 *
 * <p>It holds them weakly, so one that is never returned is no leak, and an idle peer keeps none. Rationale: the pieces
 * under way are more than the young generation of a peer, so each new array would be copied by the collector.
 */
public final class PiecePool {
    private static final int FREE_MAX = 64;

    @SuppressWarnings("UndefinedEquals") // by identity, as arrays compare
    private static final Map<byte[], Boolean> LENT = new WeakHashMap<>();

    /** The latest first, because it may still be in the processor's cache. */
    private static final Deque<WeakReference<byte[]>> FREE = new ArrayDeque<>();

    private PiecePool() {}

    /** An array that may have the bytes of another file, so the caller must fill it. */
    public static synchronized byte[] borrow(int size) {
        if (size == 0 || size % Content.PIECE_BYTES != 0) {
            return new byte[size];
        }
        byte[] array = take(size);
        LENT.put(array, true);
        return array;
    }

    /** Ignores an array that is not lent. The caller must have been its last reader. */
    public static synchronized void giveBack(byte[] array) {
        if (array.length >= Content.PIECE_BYTES && LENT.remove(array) != null) {
            FREE.addFirst(new WeakReference<>(array));
            if (FREE.size() > FREE_MAX) {
                FREE.removeLast();
            }
        }
    }

    private static byte[] take(int size) {
        for (Iterator<WeakReference<byte[]>> all = FREE.iterator(); all.hasNext(); ) {
            byte[] array = all.next().get();
            if (array != null && array.length == size) {
                all.remove();
                return array;
            }
        }
        return new byte[size];
    }
}
