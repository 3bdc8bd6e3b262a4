package org.kindling.peer.core.congestion;

import java.util.List;
import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.consensus.stake.ProposerSlot;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Transaction;

/** Slows down submissions and block production to what links and validators can carry. */
public final class Backpressure {
    private final Chain chain;
    private final Mempool mempool;
    private final Gossip gossip;
    private final NetworkSpec spec;
    private final PublicKey validator;
    private final CongestionControl congestion;
    private final SubmissionRate submissionRate;

    public Backpressure(PeerSetup setup, Chain chain, Mempool mempool, Gossip gossip) {
        this.chain = chain;
        this.mempool = mempool;
        this.gossip = gossip;
        this.spec = setup.spec();
        this.validator = setup.validator().publicKey();
        this.congestion = new CongestionControl(slotMillis(spec));
        this.submissionRate = new SubmissionRate(slotMillis(spec));
    }

    public void taken(Transaction submission, long nowMillis) {
        submissionRate.taken(submission, nowMillis);
    }

    public void forged(Transaction submission) {
        submissionRate.forged(submission);
    }

    /** Notes submissions that are in a block of another peer. */
    public void included(List<Hash> submissions, long nowMillis) {
        submissionRate.included(submissions, nowMillis);
    }

    /** Learns from the delay of a block of the best chain. */
    public void adopted(Block block, boolean isOwn, long nowMillis) {
        congestion.limitTo(chain.state().blockBytesMax());
        if (isOfFirstProposer(block)) {
            int largest = block.transactions().stream()
                    .mapToInt(Transaction::sizeBytes)
                    .max()
                    .orElse(0);
            congestion.applied(
                    new CongestionControl.Arrival(
                            nowMillis - block.header().timeMillis(), block.sizeBytes(), isOwn, largest),
                    new CongestionControl.Backlog(mempool.bytes(), mempool.readyBytes()),
                    nowMillis);
        }
    }

    public int blockBytesMax() {
        return congestion.blockBytesMax();
    }

    public int nextBlockBytesMax() {
        return congestion.nextBlockBytesMax(mempool.bytes(), unlessAlone(gossip.unsentBytes()));
    }

    public long fallbackWaitMillis(int rank) {
        return congestion.fallbackWaitMillis(rank, mempool.bytes(), unlessAlone(gossip.unsentBytes()));
    }

    /** Whether one more submission is taken now. */
    public boolean hasRoom(Transaction transaction, long nowMillis) {
        long unsentMillis = unlessAlone(gossip.unsentMillis(nowMillis));
        return (congestion.hasRoom(mempool.bytes(), unsentMillis)
                        || congestion.hasShare(mempool.roomClaimedBy(transaction), unsentMillis))
                && submissionRate.hasRoom(nowMillis);
    }

    /** What links could not take yet does not count for a validator that needs no other votes. */
    private long unlessAlone(long unsent) {
        return unsent > 0 && chain.votesInBlocks().isSupermajorityAlone(validator) ? 0 : unsent;
    }

    private static long slotMillis(NetworkSpec spec) {
        return ConsensusKind.of(spec) == ConsensusKind.STAKE ? spec.voting().slotMillis() : 0;
    }

    private boolean isOfFirstProposer(Block block) {
        return block.header().seal() instanceof Seal.Signed
                && ProposerSlot.at(spec, block.header().timeMillis()).rank() == 0;
    }
}
