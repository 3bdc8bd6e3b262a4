package org.kindling.peer.shell.disk.blocks;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.storage.FrozenBlock;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.log.FrameLog;
import org.kindling.peer.shell.disk.log.LogFile;
import org.kindling.peer.shell.disk.log.LogFrame;
import org.kindling.peer.shell.disk.log.LogHeader;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.LedgerReader;

/**
 * The frozen chain: where its blocks are in the block log, by height and by id.
 *
 * <p>The directory is derived from the block log. Without it, or with another block log, a start reads the whole log
 * and builds it again. It is created with the first page, so that a peer starts on a full disk.
 */
public final class FrozenBlocks implements FrozenChain, Closeable {
    private static final int HEADER_BYTES_MAX = 512;

    private final Path directory;
    private final FrameLog log;
    private final LogFile.Opener opener;
    private final Consumer<DiskReport> reports;
    private final Set<Hash> damaged = ConcurrentHashMap.newKeySet();
    private volatile @Nullable OpenFiles files;

    private boolean isBulk;

    private record OpenFiles(FrozenPages pages, FrozenIds ids) {
        /** Adds the ids of all pages that have none yet. */
        void addIds() throws IOException {
            while (ids.pages() < pages.pages()) {
                List<Hash> added = new ArrayList<>();
                int end = ids.pages() + ids.pagesOfNextFile(pages.pages());
                for (int page = ids.pages(); page < end; page++) {
                    added.addAll(pages.ids(page));
                }
                ids.add(added);
            }
        }
    }

    /** @param log the block log */
    private FrozenBlocks(Path directory, FrameLog log, LogFile.Opener opener, Consumer<DiskReport> reports) {
        this.directory = directory;
        this.log = log;
        this.opener = opener;
        this.reports = reports;
    }

    static FrozenBlocks open(Path directory, FrameLog log, LogFile.Opener opener, Consumer<DiskReport> reports)
            throws IOException {
        FrozenBlocks frozen = new FrozenBlocks(directory, log, opener, reports);
        if (Files.exists(directory)) {
            frozen.files = frozen.openFiles();
        }
        return frozen;
    }

    private OpenFiles openFiles() throws IOException {
        PrivateFiles.createDirectory(directory);
        FrozenPages pages = FrozenPages.open(directory.resolve("pages"), log.salt(), opener, reports);
        FrozenIds ids = FrozenIds.open(directory, pages.pages(), opener);
        OpenFiles opened = new OpenFiles(pages, ids);
        opened.addIds();
        return opened;
    }

    /** Where a start continues to read the block log; all frozen blocks are stored before. */
    long readFrom() throws IOException {
        OpenFiles opened = files;
        return opened == null ? LogHeader.BYTES : opened.pages().readFrom();
    }

    /**
     * Adds a page.
     *
     * @param places of the blocks in the log
     * @param readFrom where the next start continues to read the log
     */
    void add(FrozenPage page, List<LogFrame.Place> places, long readFrom) throws IOException {
        OpenFiles opened = files;
        if (opened == null) {
            opened = openFiles();
            files = opened;
        }
        List<FrozenPages.Entry> entries = new ArrayList<>(places.size());
        for (int i = 0; i < places.size(); i++) {
            FrozenPage.Entry entry = page.entries().get(i);
            entries.add(new FrozenPages.Entry(places.get(i), entry.id(), entry.work()));
        }
        int number = (int) (page.first() / FrozenPage.BLOCKS);
        if (number < opened.pages().pages()) {
            replace(opened, number, readFrom, page.history(), entries);
            return;
        }
        opened.pages().write(number, readFrom, page.history(), entries, isBulk);
        if (!isBulk) {
            opened.addIds();
        }
    }

    /**
     * Writes a page in place of another one and all later ones. Rationale for the order: a crash must not leave pages
     * or ids of two branches, and the blocks below the fork stay readable. Searches by id wait, because the ids of some
     * earlier pages are written again.
     */
    private void replace(
            OpenFiles opened, int number, long readFrom, MountainRange history, List<FrozenPages.Entry> entries)
            throws IOException {
        synchronized (opened.ids()) {
            opened.ids().removeFrom(number);
            opened.pages().removeFrom(number + 1);
            opened.pages().sync();
            opened.pages().write(number, readFrom, history, entries, false);
            opened.addIds();
        }
        damaged.removeIf(id -> !contains(id));
    }

    /**
     * Until {@link #endBulk}, blocks of new pages are not found by id, and few pages are synced. Rationale: many pages
     * at once need far fewer files and syncs.
     */
    void beginBulk() {
        isBulk = true;
    }

    /** Syncs all pages and adds their ids; if that fails, pages without ids are removed. */
    void endBulk() throws IOException {
        isBulk = false;
        OpenFiles opened = files;
        if (opened != null) {
            opened.pages().sync();
            try {
                opened.addIds();
            } finally {
                opened.pages().removeFrom(opened.ids().pages());
            }
        }
    }

    /** Deletes the directory, which does not fit the block log; it is built again while the peer runs. */
    void discard() throws IOException {
        close();
        files = null;
        isBulk = false;
        if (!Files.exists(directory)) {
            return;
        }
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory)) {
            for (Path file : found) {
                Files.delete(file);
            }
        }
    }

    @Override
    public long height() {
        OpenFiles opened = files;
        return opened == null ? 0 : (long) opened.pages().pages() * FrozenPage.BLOCKS;
    }

    /** The position of a frozen block in the log. */
    Optional<LogFrame.Place> place(long height) {
        return entry(height).map(FrozenPages.Entry::place);
    }

    /** Notes that a frozen block, which was damaged, is at another place now. */
    void move(long height, LogFrame.Place place) throws IOException {
        OpenFiles opened = files;
        if (opened != null) {
            opened.pages().move(height, place);
            id(height).ifPresent(damaged::remove);
        }
    }

    private Optional<FrozenPages.Entry> entry(long height) {
        return ask(opened -> opened.pages().entry(height));
    }

    /** The height of a frozen block. */
    Optional<Long> height(Hash id) {
        return ask(opened -> {
            for (long height : opened.ids().heights(id)) {
                if (opened.pages()
                        .entry(height)
                        .filter(entry -> entry.id().equals(id))
                        .isPresent()) {
                    return Optional.of(height);
                }
            }
            return Optional.empty();
        });
    }

    @Override
    public Optional<Hash> id(long height) {
        return entry(height).map(FrozenPages.Entry::id);
    }

    @Override
    public boolean contains(Hash id) {
        return height(id).isPresent();
    }

    @Override
    public Optional<FrozenBlock> find(Hash id) {
        return height(id).flatMap(this::at);
    }

    @Override
    public Optional<FrozenBlock> at(long height) {
        Optional<FrozenPages.Entry> entry = entry(height);
        return entry.flatMap(this::header)
                .map(header -> new FrozenBlock(header, entry.get().work()));
    }

    private Optional<BlockHeader> header(FrozenPages.Entry entry) {
        try {
            BlockHeader header = LedgerReader.headerOfBlock(log.readStart(entry.place(), HEADER_BYTES_MAX));
            if (header.id().equals(entry.id())) {
                return Optional.of(header);
            }
            report("its header does not match its id", entry);
        } catch (IOException | MalformedException e) {
            report(e.getMessage(), entry);
        }
        return Optional.empty();
    }

    /** Frozen blocks that a read has shown to be damaged, and that have not been written again. */
    Set<Hash> damaged() {
        return damaged;
    }

    private void report(@Nullable String why, FrozenPages.Entry entry) {
        if (!damaged.add(entry.id())) {
            return;
        }
        reports.accept(new DiskReport(
                DiskReport.Kind.DAMAGE_SKIPPED,
                log.path(),
                "block " + entry.id().shortHex() + " at offset " + entry.place().offset()
                        + " is damaged and is fetched from another peer: " + why));
    }

    @Override
    public Optional<MountainRange> history(long pageEnd) {
        return ask(opened -> opened.pages().history(pageEnd));
    }

    private interface Question<T> {
        Optional<T> ask(OpenFiles opened) throws IOException;
    }

    private <T> Optional<T> ask(Question<T> question) {
        OpenFiles opened = files;
        try {
            return opened == null ? Optional.empty() : question.ask(opened);
        } catch (IOException e) {
            reports.accept(new DiskReport(
                    DiskReport.Kind.DAMAGE_SKIPPED,
                    directory,
                    "positions of old blocks cannot be read: " + e.getMessage()));
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        OpenFiles opened = files;
        if (opened != null) {
            opened.pages().close();
            opened.ids().close();
        }
    }
}
