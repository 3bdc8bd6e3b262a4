package org.kindling.peer.core.gossip;

import java.util.Set;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;

/** Gossip state of one link. */
final class GossipLink {
    private static final int DECLINED_MAX = 4_096;
    private static final int BLOCKS_MAX = 64;

    private final LinkId link;
    private final Set<Hash> declined = BoundedMap.set(DECLINED_MAX);
    private final Set<Hash> blocks = BoundedMap.set(BLOCKS_MAX);
    private boolean isInMesh;
    private long graftableAtMillis;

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

    void noteBlock(Hash block) {
        blocks.add(block);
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
