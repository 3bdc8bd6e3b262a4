package org.kindling.peer.core.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.ChainChange;
import org.kindling.peer.core.congestion.Backpressure;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

/** Brings the mempool, own transactions and gossip in line with a new best chain. */
public final class MempoolUpdater {
    private final Chain chain;
    private final Mempool mempool;
    private final OwnTransactions own;
    private final Gossip gossip;
    private final Backpressure backpressure;
    private final Outbox out;

    public MempoolUpdater(
            Chain chain, Mempool mempool, OwnTransactions own, Gossip gossip, Backpressure backpressure, Outbox out) {
        this.chain = chain;
        this.mempool = mempool;
        this.own = own;
        this.gossip = gossip;
        this.backpressure = backpressure;
        this.out = out;
    }

    /**
     * @param isOwn whether this peer has made a block
     * @param isNew whether other peers may lack a block
     */
    public void tipMoved(ChainChange.TipMoved moved, Predicate<Hash> isOwn, Predicate<Block> isNew, long nowMillis) {
        int restored = mempool.chainMoved(
                moved.adopted(),
                moved.abandoned(),
                chain.state(),
                chain.head().height().next());
        List<Hash> included = own.tipMoved(moved.adopted(), moved.abandoned(), chain);
        if (moved.adopted().stream().map(Block::id).noneMatch(isOwn)) {
            backpressure.included(included, nowMillis);
        }
        if (!moved.abandoned().isEmpty()) {
            out.report(new Fact.BranchAbandoned(
                    Height.of(moved.abandoned().get(0).height().value() - 1),
                    moved.abandoned().size(),
                    restored));
            announceAgain(moved.abandoned());
        }
        moved.adopted().stream().filter(isNew).forEach(gossip::markIncluded);
    }

    private void announceAgain(List<Block> abandoned) {
        List<Hash> waitingAgain = new ArrayList<>();
        for (Block block : abandoned) {
            for (Transaction transaction : block.transactions()) {
                if (mempool.contains(transaction.id())) {
                    waitingAgain.add(transaction.id());
                } else {
                    gossip.forgetRemoved(transaction.id());
                }
            }
        }
        gossip.forgetAllBut(mempool::contains);
        gossip.announceAgain(waitingAgain, out);
    }
}
