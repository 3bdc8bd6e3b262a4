package org.kindling.peer.core.block;

import java.util.Optional;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.ChainChange;
import org.kindling.peer.core.congestion.Backpressure;
import org.kindling.peer.core.congestion.SlotLoadMonitor;
import org.kindling.peer.core.consensus.Producer;
import org.kindling.peer.core.link.LinkLifecycle;
import org.kindling.peer.core.sync.Sync;
import org.kindling.peer.core.transaction.MempoolUpdater;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Block;

/** Reports a new tip of the best chain, and passes it to the components that follow the tip. */
public final class TipHandler {
    private final MempoolUpdater mempool;
    private final Sync sync;
    private final LinkLifecycle links;
    private final SlotLoadMonitor slotLoad;
    private final Producer producer;
    private final Backpressure backpressure;
    private final ChainMaintenance maintenance;
    private final Outbox out;

    public TipHandler(
            MempoolUpdater mempool,
            Sync sync,
            LinkLifecycle links,
            SlotLoadMonitor slotLoad,
            Producer producer,
            Backpressure backpressure,
            ChainMaintenance maintenance,
            Outbox out) {
        this.mempool = mempool;
        this.sync = sync;
        this.links = links;
        this.slotLoad = slotLoad;
        this.producer = producer;
        this.backpressure = backpressure;
        this.maintenance = maintenance;
        this.out = out;
    }

    /**
     * @param from the peer that sent the new head
     * @param isOwn whether this peer has made a block
     * @param isNew whether other peers may lack a block
     */
    void moved(
            ChainChange.TipMoved moved,
            Optional<NodeId> from,
            Predicate<Hash> isOwn,
            Predicate<Block> isNew,
            long nowMillis) {
        mempool.tipMoved(moved, isOwn, isNew, nowMillis);
        PeerView.Head head = moved.to();
        int transactions = moved.adopted().stream()
                .reduce((lower, higher) -> higher)
                .map(newest -> newest.transactions().size())
                .orElse(0);
        out.report(new Fact.TipChanged(head.height(), head.block(), transactions, isOwn.test(head.block()), from));
        sync.tipMoved(nowMillis);
        links.tipMoved(nowMillis);
        for (Block block : moved.adopted()) {
            slotLoad.applied(block.header(), producer.isRunning(), nowMillis);
            backpressure.adopted(block, isOwn.test(block.id()), nowMillis);
        }
        maintenance.tipMoved(nowMillis);
    }
}
