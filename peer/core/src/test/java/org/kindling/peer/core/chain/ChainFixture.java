package org.kindling.peer.core.chain;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.Archive;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.chain.body.BlockOutcome;
import org.kindling.peer.core.chain.body.MemoryFrozenChain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;

/**
 * A chain with an in-memory disk and worker: {@link #computation} runs the requested computations, applied blocks are
 * written to the disk.
 */
public final class ChainFixture {
    /** A time far after every block in these tests. */
    public static final long NOW = BlockFixture.GENESIS_MILLIS + 1_000_000_000L;

    private final Outbox outbox = new Outbox();
    private final Deque<Computation> computations = new ArrayDeque<>();
    private final List<ChainChange> changes = new ArrayList<>();
    private final Map<Hash, Block> disk = new LinkedHashMap<>();
    private final Map<Hash, BlockHeader> written = new LinkedHashMap<>();
    private final MemoryFrozenChain frozen = new MemoryFrozenChain(disk);
    private final Archive archive = new Archive() {
        @Override
        public Optional<Block> block(Hash id) {
            return Optional.ofNullable(disk.get(id));
        }

        @Override
        public FrozenChain frozen() {
            return frozen;
        }
    };
    private final List<FrozenPage> pages = new ArrayList<>();
    private final List<Hash> unconfirmed = new ArrayList<>();
    private boolean isDiskStuck;
    private final NetworkSpec spec;
    private final Limits limits;
    private Chain chain;

    public ChainFixture() {
        this(BlockFixture.SPEC, limits());
    }

    public ChainFixture(NetworkSpec spec, Limits limits) {
        this.spec = spec;
        this.limits = limits;
        this.chain = new Chain(spec, limits, archive, StoredState.nothing());
    }

    /** Small limits, so that tests reach them. */
    public static Limits limits() {
        Limits standard = Limits.standard();
        return standard.withChain(standard.chain().with(to -> {
            to.statesKept = 8;
            to.bodiesKept = 8;
            to.snapshotBlocks = 20;
            to.waitingBlocksMax = 16;
            to.headersAheadMax = 1_000;
            to.sideHeadersMax = 1_000;
            to.heavySideHeadersMax = 1_000;
        }));
    }

    public Chain chain() {
        return chain;
    }

    /** Writes a block to the disk without offering it to the chain. */
    public void write(Block block) {
        disk.put(block.id(), block);
        written.put(block.id(), block.header());
    }

    /** The bodies in the archive; tests remove some to simulate losses. */
    public Map<Hash, Block> disk() {
        return disk;
    }

    public List<ChainChange> changes() {
        return changes;
    }

    /** Offers all headers, then each body, and runs all computations that follow. */
    public ChainFixture take(Block... blocks) {
        for (Block block : blocks) {
            chain.offerHeader(block.header(), NOW);
        }
        for (Block block : blocks) {
            offerBody(block);
            computation();
        }
        return this;
    }

    public ChainFixture take(Collection<Block> blocks) {
        return take(blocks.toArray(Block[]::new));
    }

    /** Offers header and body without running the computations. */
    public Verdict offer(Block block) {
        Verdict verdict = chain.offerHeader(block.header(), NOW);
        if (verdict instanceof Verdict.Rejected || verdict instanceof Verdict.Waiting) {
            return verdict;
        }
        return offerBody(block);
    }

    public Verdict offerBody(Block block) {
        Verdict verdict = chain.offerBody(block, outbox);
        collect();
        return verdict;
    }

    /** Stops all confirmations of the disk. */
    public void diskGetsStuck() {
        isDiskStuck = true;
    }

    public void diskCatchesUp() {
        isDiskStuck = false;
        unconfirmed.forEach(chain::persisted);
        unconfirmed.clear();
    }

    /** Writes all pages that are due to the frozen chain, and returns its height. */
    public long freeze() {
        for (Optional<FrozenPage> page = chain.freezer().next();
                page.isPresent();
                page = chain.freezer().next()) {
            pages.add(page.get());
            frozen.add(page.get());
            chain.freezer().written(page.get());
        }
        return frozen.height();
    }

    /** All pages written so far. */
    public List<FrozenPage> pages() {
        return pages;
    }

    public int pendingComputations() {
        return computations.size();
    }

    /** Runs all computations, oldest first. */
    public void computation() {
        while (!computations.isEmpty()) {
            run(computations.removeFirst());
        }
    }

    /** Runs all computations in random order, as parallel workers may finish them. */
    public void runComputationsInAnyOrder(RandomGenerator random) {
        while (!computations.isEmpty()) {
            List<Computation> any = new ArrayList<>(computations);
            Computation next = any.remove(random.nextInt(any.size()));
            computations.clear();
            computations.addAll(any);
            run(next);
        }
    }

    /** A restarted peer with the contents of this disk. */
    public ChainFixture restarted(Optional<Snapshot> snapshot) {
        return restarted(snapshot, Optional.empty());
    }

    /** A restarted peer with the contents of this disk and a final checkpoint. */
    public ChainFixture restarted(Optional<Snapshot> snapshot, Optional<LastFinal> last) {
        ChainFixture next = new ChainFixture(spec, limits);
        next.disk.putAll(disk);
        next.written.putAll(written);
        next.pages.addAll(pages);
        pages.forEach(next.frozen::add);
        List<BlockHeader> headers = written.values().stream()
                .filter(header -> !frozen.contains(header))
                .toList();
        next.chain = new Chain(
                spec,
                limits,
                next.archive,
                new StoredState(headers, snapshot, List.of(), SavedAddressBook.nothing(), 0, LastSigned.NOTHING, last));
        return next;
    }

    public List<Transaction> abandonedTransactions() {
        return changes.stream()
                .filter(ChainChange.TipMoved.class::isInstance)
                .flatMap(change -> ((ChainChange.TipMoved) change).abandoned().stream())
                .flatMap(block -> block.transactions().stream())
                .toList();
    }

    private void run(Computation computation) {
        List<ChainChange> results = chain.computed((BlockOutcome) computation.run(SignatureRule.best()), outbox);
        for (ChainChange change : results) {
            if (change instanceof ChainChange.Applied applied) {
                write(applied.block());
                unconfirmed.add(applied.block().id());
            }
        }
        if (!isDiskStuck) {
            diskCatchesUp();
        }
        changes.addAll(results);
        collect();
    }

    private void collect() {
        for (Action action : outbox.drain()) {
            if (action instanceof Action.Compute compute) {
                computations.addLast(compute.computation());
            }
        }
    }
}
