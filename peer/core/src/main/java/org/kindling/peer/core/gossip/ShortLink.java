package org.kindling.peer.core.gossip;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.message.Message;

/**
 * Whether one link gets relayed transactions and votes in full, or only their short ids (decision 29).
 *
 * <p>It gets short ids once it reports nearly all relayed copies as duplicates, and full copies again as soon as it has
 * to request two within a short time; a single one may be due to a lost packet.
 */
final class ShortLink {
    /** Duplicates are reported once there are this many. */
    static final int DUPLICATES_REPORTED = 32;
    /** Announced ids that wait to be requested; further ones are ignored. */
    static final int AWAITED_MAX = 8_192;
    /** Full copies continue while more than one in this many is the first to arrive. */
    private static final int FIRST_ONE_IN = 8;

    private final Deque<Awaited> awaited = new ArrayDeque<>(0);
    private List<Long> unannounced = new ArrayList<>(0);
    private Message.@Nullable CompactBlock shortened;
    private boolean isUnderstood;
    private boolean isLazy;
    private long relayed;
    /** Announcements until the last request is forgotten. */
    private int untilForgotten;

    private int duplicates;

    private record Awaited(long id, long dueMillis) {}

    /** Whether the other end reads short forms. */
    boolean isUnderstood() {
        return isUnderstood;
    }

    void understands() {
        isUnderstood = true;
    }

    // ------------------------------------------------------------------ sending

    /** Whether it gets only short ids. */
    boolean isLazy() {
        return isLazy;
    }

    /** Counts foreign transactions or votes that were sent in full. */
    void relayed(int copies) {
        relayed += copies;
    }

    /** Duplicates of own messages, which are always sent, do not decide: there must be enough relayed ones. */
    void reportedDuplicates(long count) {
        isLazy |= relayed >= DUPLICATES_REPORTED / 2 && (relayed - count) * FIRST_ONE_IN <= relayed;
        relayed = 0;
    }

    void hadToRequest(int items) {
        isLazy &= items == 1 && untilForgotten == 0;
        untilForgotten = FIRST_ONE_IN * 2;
    }

    void announce(long id) {
        unannounced.add(id);
        untilForgotten = Math.max(0, untilForgotten - 1);
    }

    List<Long> takeUnannounced() {
        List<Long> ids = unannounced;
        unannounced = ids.isEmpty() ? ids : new ArrayList<>();
        return ids;
    }

    /** Notes the latest block that was sent with ids in place of these votes. */
    void shortened(Message.CompactBlock withVotes) {
        shortened = withVotes;
    }

    /** That block, if it is among these; once. */
    Optional<Message.CompactBlock> takeShortened(List<Long> wanted) {
        Optional<Message.CompactBlock> found = Optional.ofNullable(shortened)
                .filter(block -> wanted.contains(
                        Message.CompactBlock.shortId(block.header().id())));
        shortened = found.isPresent() ? null : shortened;
        return found;
    }

    // ------------------------------------------------------------------ receiving

    void receivedDuplicates(int copies) {
        duplicates += isUnderstood ? copies : 0;
    }

    /** The count to report; 0 while it is too small. */
    int takeDuplicates() {
        int count = duplicates < DUPLICATES_REPORTED ? 0 : duplicates;
        duplicates -= count;
        return count;
    }

    void await(long id, long dueMillis) {
        if (awaited.size() < AWAITED_MAX) {
            awaited.addLast(new Awaited(id, dueMillis));
        }
    }

    List<Long> takeDue(long nowMillis) {
        List<Long> due = new ArrayList<>();
        while (nextDueMillis() <= nowMillis) {
            due.add(awaited.removeFirst().id());
        }
        return due;
    }

    long nextDueMillis() {
        return awaited.isEmpty() ? Long.MAX_VALUE : awaited.getFirst().dueMillis();
    }
}
