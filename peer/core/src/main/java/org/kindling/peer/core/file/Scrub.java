package org.kindling.peer.core.file;

import java.util.Optional;
import java.util.random.RandomGenerator;
import org.kindling.protocol.file.Content;

/** Reads all whole contents in turn, so that damage is found while other peers can still repair it. */
final class Scrub {

    /** 16 MiB. */
    private static final int PIECES_AT_ONCE = 64;

    /** After so many pieces; fewer get a shorter pause, so that small files take half a second each. */
    private static final long PAUSE_MILLIS = 30_000;

    /** Between two passes. */
    private static final long REST_MILLIS = 24 * 3_600_000L;

    private final Shelf shelf;
    private final RandomGenerator random;

    private long nextMillis = Long.MAX_VALUE;
    private int count;
    private int index;
    private int piece;

    /** Holdings that this pass has yet to finish. */
    private int left;

    private boolean isInPass;
    private boolean isHurried;
    private boolean isReading;

    Scrub(Shelf shelf, RandomGenerator random) {
        this.shelf = shelf;
        this.random = random;
    }

    void start(long nowMillis) {
        nextMillis = nowMillis + PAUSE_MILLIS;
    }

    /** Begins a pass without pauses. */
    void hurry(long nowMillis) {
        beginPass();
        isHurried = true;
        nextMillis = nowMillis;
    }

    boolean isHurried() {
        return isHurried;
    }

    void wake(long nowMillis) {
        if (nowMillis < nextDeadlineMillis()) {
            return;
        }
        if (!isInPass) {
            beginPass();
        }
        while (left > 0
                && (!shelf.at(index).isWhole()
                        || piece >= shelf.at(index).content.pieces())) {
            left--;
            index = (index + 1) % count;
            piece = 0;
        }
        if (left == 0) {
            isInPass = false;
            isHurried = false;
            nextMillis = nowMillis + REST_MILLIS;
            return;
        }
        Content content = shelf.at(index).content;
        int from = piece;
        int to = Math.min(content.pieces(), from + PIECES_AT_ONCE);
        piece = to;
        isReading = true;
        nextMillis = isHurried ? nowMillis : nowMillis + PAUSE_MILLIS * (to - from) / PIECES_AT_ONCE;
        shelf.read(
                shelf.at(index),
                Math.min(content.size(), (long) (to - from) * Content.PIECE_BYTES),
                store -> Optional.of(content).filter(read -> store.isIntact(content, from, to)),
                result -> isReading = false);
    }

    long nextDeadlineMillis() {
        return isReading ? Long.MAX_VALUE : nextMillis;
    }

    /** Rationale: from a random start, a peer that runs only for hours reaches all contents in time. */
    private void beginPass() {
        isInPass = true;
        count = shelf.all().size();
        left = count;
        index = random.nextInt(Math.max(1, count));
        piece = 0;
    }
}
