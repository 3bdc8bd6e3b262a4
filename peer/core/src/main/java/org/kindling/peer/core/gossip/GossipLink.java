package org.kindling.peer.core.gossip;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Transaction;

/** Gossip state of one link. */
final class GossipLink {
    private static final int DECLINED_MAX = 4_096;
    private static final int BLOCKS_MAX = 64;
    static final int QUEUED_MAX = 16_384;
    /** Twice what a syncing peer requests at once, because it requests more after a time-out. */
    private static final int REQUESTED_BLOCKS_MAX = 16;

    private final LinkId link;
    private final Set<Hash> declined = BoundedMap.set(DECLINED_MAX);
    private final Set<Hash> blocks = BoundedMap.set(BLOCKS_MAX);
    private final SendWindow window = new SendWindow();
    private final ShortLink shortLink = new ShortLink();
    /** Transactions that wait for the window, the oldest first. */
    private final Deque<Queued> queued = new ArrayDeque<>(0);

    /** Blocks that the link has requested and that wait for the window, the oldest request first. */
    private final Set<Hash> requestedBlocks = new LinkedHashSet<>(0);

    private long queuedBytes;
    private long toldHeight;
    private boolean isInMesh;
    private long graftableAtMillis;

    /** Only the id, so that a stalled link keeps no transactions in memory. */
    private record Queued(Hash transaction, int bytes) {}

    GossipLink(LinkId link) {
        this.link = link;
    }

    LinkId link() {
        return link;
    }

    boolean isOutbound() {
        return link.direction() == Direction.OUTBOUND;
    }

    boolean isInMesh() {
        return isInMesh;
    }

    void joinMesh() {
        isInMesh = true;
    }

    void leaveMesh(long graftableAgainAtMillis) {
        isInMesh = false;
        graftableAtMillis = Math.max(graftableAtMillis, graftableAgainAtMillis);
    }

    boolean isGraftableAt(long nowMillis) {
        return !isInMesh && nowMillis >= graftableAtMillis;
    }

    /** @param id of a transaction or a block */
    void declines(Hash id) {
        declined.add(id);
    }

    /** Cancels an earlier refusal, which may have been caused by a forged copy. */
    void requests(Hash transaction) {
        declined.remove(transaction);
    }

    boolean wants(Hash transaction) {
        return !declined.contains(transaction);
    }

    ShortLink shortLink() {
        return shortLink;
    }

    SendWindow window() {
        return window;
    }

    /** Whether a new transaction has to wait. */
    boolean isBusy() {
        return !queued.isEmpty() || !window.isOpen();
    }

    /** If too many wait, the oldest is dropped, which is the most likely to be in a block already. */
    void queue(Transaction transaction) {
        if (queued.size() == QUEUED_MAX) {
            dequeue();
        }
        queued.addLast(new Queued(transaction.id(), transaction.sizeBytes()));
        queuedBytes += transaction.sizeBytes();
    }

    private Hash dequeue() {
        Queued oldest = queued.removeFirst();
        queuedBytes -= oldest.bytes();
        return oldest.transaction();
    }

    long queuedBytes() {
        return queuedBytes;
    }

    /** Removes the next waiting transaction, if the window is open. */
    Optional<Hash> nextQueued() {
        return window.isOpen() && !queued.isEmpty() ? Optional.of(dequeue()) : Optional.empty();
    }

    /** @return false if too many wait */
    boolean queueRequestedBlock(Hash block) {
        if (requestedBlocks.size() < REQUESTED_BLOCKS_MAX) {
            requestedBlocks.add(block);
        }
        return requestedBlocks.contains(block);
    }

    /** Removes the next requested block, if the window is open. */
    Optional<Hash> nextRequestedBlock() {
        if (requestedBlocks.isEmpty() || !window.isOpen()) {
            return Optional.empty();
        }
        Hash oldest = requestedBlocks.iterator().next();
        requestedBlocks.remove(oldest);
        return Optional.of(oldest);
    }

    void noteBlock(Hash block) {
        blocks.add(block);
    }

    /** Notes that this peer has sent it the header of this block. */
    void tell(BlockHeader header) {
        noteBlock(header.id());
        toldHeight = Math.max(toldHeight, header.height().value());
    }

    /** The greatest height of a header that was pushed or announced to it. */
    long toldHeight() {
        return toldHeight;
    }

    /** Whether it may still send this block: it has neither sent it nor received it from this peer. */
    boolean maySendBlock(Hash block) {
        return !blocks.contains(block);
    }

    boolean lacksBlock(Hash block) {
        return maySendBlock(block) && !declined.contains(block);
    }

    @Override
    public String toString() {
        return link + (isInMesh ? " in mesh" : "");
    }
}
