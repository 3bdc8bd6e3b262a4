package org.kindling.peer.shell.disk.blocks;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.files.NewerFormat;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.core.chain.LogFreezer;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.log.FrameLog;
import org.kindling.peer.shell.disk.log.FrameScan;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Freezes the old blocks of a log before the others are read into memory.
 *
 * <p>There is much to do only at the first start of a release with frozen blocks, and after the directory of frozen
 * blocks was lost. If that start is interrupted, the next one continues behind the last page.
 */
public record FirstFreezing(
        NetworkSpec spec, Optional<Checkpoint> lastFinal, Optional<Hash> base, Consumer<DiskReport> reports)
        implements BlockLog.Preparation {
    /** Pages between two reports of the progress. */
    private static final int REPORTED_PAGES = 400;

    @Override
    public void run(FrameLog log, FrozenBlocks frozen) throws IOException {
        LogFreezer freezer = new LogFreezer(spec, frozen, lastFinal);
        frozen.beginBulk();
        try {
            log.scan(frozen.readFrom(), LedgerReader.BLOCK_BYTES_MAX, LedgerReader::headerOfBlock)
                    .forEachIntact(new Pages(log, frozen, freezer, new BlockPlaces(), reports));
        } catch (MalformedException e) {
            throw NewerFormat.entry(log.path(), e);
        } catch (IOException e) {
            reportFailure(log, e);
        }
        if (!freezer.isOnFinalBranch()) {
            frozen.discard();
        }
        try {
            frozen.endBulk();
        } catch (IOException e) {
            reportFailure(log, e);
        }
    }

    /** Rationale: a peer starts on a full disk, too. */
    private void reportFailure(FrameLog log, IOException failure) {
        reports.accept(new DiskReport(
                DiskReport.Kind.WRITE_FAILED,
                log.path(),
                "the positions of old blocks cannot be written, so these blocks stay in memory: "
                        + failure.getMessage()));
    }

    /** Writes each page as soon as it is due. */
    private record Pages(
            FrameLog log, FrozenBlocks frozen, LogFreezer freezer, BlockPlaces places, Consumer<DiskReport> reports)
            implements FrameScan.Sink<BlockHeader> {
        @Override
        public void accept(FrameScan.Found<BlockHeader> frame) throws IOException {
            places.add(frame.content(), frame.place());
            Optional<FrozenPage> page = freezer.add(frame.content());
            if (page.isPresent()) {
                places.freeze(page.get(), frozen);
                report(page.get().last(), frame.place().end());
            }
        }

        private void report(long height, long read) throws IOException {
            if (height / FrozenPage.BLOCKS % REPORTED_PAGES == 0) {
                reports.accept(new DiskReport(
                        DiskReport.Kind.PROGRESS,
                        log.path(),
                        "first start with a long history: " + 100 * read / log.size() + " % read, up to height "
                                + height));
            }
        }
    }
}
