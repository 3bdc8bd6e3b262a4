package org.kindling.peer.shell.disk.snapshot;

import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.peer.boundary.storage.FrozenBlock;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.core.chain.StateReplay;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.blocks.BlockLog;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Computes the newest state from the frozen blocks if the snapshots are lost or far behind them.
 *
 * <p>It writes snapshots on the way: if such a start is interrupted, the next one continues there.
 */
public record LongReplay(NetworkSpec spec, BlockLog blocks, SnapshotStore snapshots, Consumer<DiskReport> reports) {
    /** Number of blocks that the core replays itself, within a second. */
    private static final long SHORT = 10_000;
    /** Blocks and transactions between two reports of the progress. */
    private static final int REPORTED = 100_000;
    /** Reports between two snapshots. */
    private static final int REPORTS_PER_SNAPSHOT = 5;

    /**
     * The state after the last frozen block, or after the last one below a damaged block.
     *
     * @param newest the newest snapshot on disk
     * @return the same snapshot if few blocks are above it
     */
    public Optional<Snapshot> run(Optional<Snapshot> newest) {
        long end = blocks.frozen().height();
        long begin = newest.map(snapshot -> snapshot.height().value()).orElse(0L);
        if (end - begin <= SHORT || newest.filter(this::isOnOtherBranch).isPresent()) {
            return newest;
        }
        StateReplay replay = newest.flatMap(this::continueAt).orElseGet(() -> StateReplay.atGenesis(spec));
        long first = replay.height();
        int work = 0;
        int reported = 0;
        while (replay.height() < end) {
            Optional<Block> block = blocks.frozenBlock(replay.height() + 1).filter(replay::apply);
            if (block.isEmpty()) {
                break;
            }
            work += 1 + block.get().transactions().size();
            if (work >= REPORTED) {
                work = 0;
                reported++;
                report(replay.height(), first, end);
                if (reported % REPORTS_PER_SNAPSHOT == 0) {
                    snapshots.write(replay.snapshot());
                }
            }
        }
        if (replay.height() <= begin) {
            return newest;
        }
        Snapshot reached = replay.snapshot();
        snapshots.write(reached);
        return Optional.of(reached);
    }

    /** Whether the best chain has left the frozen blocks, whose pages are not replaced yet. */
    private boolean isOnOtherBranch(Snapshot snapshot) {
        return blocks.frozen()
                .id(snapshot.height().value())
                .filter(id -> !id.equals(snapshot.block()))
                .isPresent();
    }

    private Optional<StateReplay> continueAt(Snapshot snapshot) {
        return blocks.frozen()
                .at(snapshot.height().value())
                .map(FrozenBlock::header)
                .filter(header -> header.id().equals(snapshot.block()))
                .flatMap(header -> StateReplay.at(spec, snapshot, header));
    }

    private void report(long height, long first, long end) {
        reports.accept(new DiskReport(
                DiskReport.Kind.PROGRESS,
                blocks.path(),
                "start without a recent snapshot: balances computed up to height " + height + ", "
                        + 100 * (height - first) / (end - first) + " %"));
    }
}
