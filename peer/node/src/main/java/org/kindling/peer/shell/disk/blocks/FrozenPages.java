package org.kindling.peer.shell.disk.blocks;

import java.io.Closeable;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.log.LogFile;
import org.kindling.peer.shell.disk.log.LogFrame;
import org.kindling.peer.shell.disk.log.LogHeader;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;

/**
 * The positions of frozen blocks in the block log, by height.
 *
 * <p>A header (magic 8, version 4, salt of the block log 8, zero 12), then pages of equal length: where a start
 * continues to read the log 8, history (size 8, peak count 4, 64 peaks 32 each), 256 entries (offset 8, length 4, block
 * id 32, total weight 32), CRC32C 4. The checksum covers the salt, the page number and the page.
 *
 * <p>Only the last {@value #SYNCED_PAGES} pages are verified when the file is opened. Rationale: a crash can damage no
 * others, the header that an entry refers to must have the id in it, and a start must not read the whole file.
 */
final class FrozenPages implements Closeable {
    private static final long MAGIC = 0x4b494e4446525a00L;

    /** Version 1 has the same layout, but only justified blocks: its readers cannot return from a frozen branch. */
    private static final int VERSION = 2;

    private static final int HEADER_BYTES = 32;
    private static final int PEAKS_MAX = 64;
    /** At most this many pages are written without a sync. */
    private static final int SYNCED_PAGES = 64;

    private static final int WORK_BYTES = 32;
    private static final int ENTRIES_AT = 20 + PEAKS_MAX * Hash.SIZE;
    private static final int ENTRY_BYTES = Long.BYTES + Integer.BYTES + Hash.SIZE + WORK_BYTES;
    private static final int CHECKED_BYTES = ENTRIES_AT + FrozenPage.BLOCKS * ENTRY_BYTES;
    private static final int PAGE_BYTES = CHECKED_BYTES + Integer.BYTES;

    private final LogFile file;
    private final long salt;
    private int version;
    private volatile int pages;

    /** @param work total weight of the chain up to and including the block */
    record Entry(LogFrame.Place place, Hash id, BigInteger work) {}

    private FrozenPages(LogFile file, long salt, int version) throws IOException {
        this.version = version;
        this.file = file;
        this.salt = salt;
        int stored = (int) Math.max(0, (file.size() - HEADER_BYTES) / PAGE_BYTES);
        int intact = Math.max(0, stored - SYNCED_PAGES);
        while (intact < stored && isIntact(intact)) {
            intact++;
        }
        this.pages = intact;
    }

    /**
     * Opens the file, or begins an empty one if it is missing, damaged, of a later format, or belongs to another block
     * log.
     */
    static FrozenPages open(Path path, long salt, LogFile.Opener opener, Consumer<DiskReport> reports)
            throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES)
                .putLong(MAGIC)
                .putInt(VERSION)
                .putLong(salt)
                .clear();
        if (Files.exists(path)) {
            LogFile file = opener.open(path);
            ByteBuffer found = ByteBuffer.allocate(HEADER_BYTES);
            file.read(found, 0);
            int version = found.getInt(Long.BYTES);
            if (version >= 1
                    && version <= VERSION
                    && found.putInt(Long.BYTES, VERSION).clear().equals(header)) {
                return new FrozenPages(file, salt, version);
            }
            file.close();
            if (found.getLong(0) == MAGIC && version > VERSION) {
                reports.accept(new DiskReport(
                        DiskReport.Kind.REBUILT,
                        path,
                        "has format " + version + " of a later version; it is built again"));
            }
        }
        PrivateFiles.rewrite(path, header.array());
        return new FrozenPages(opener.open(path), salt, VERSION);
    }

    int pages() {
        return pages;
    }

    /** Where a start continues to read the block log: no block in memory is stored before. */
    long readFrom() throws IOException {
        return pages == 0 ? LogHeader.BYTES : read(pages - 1, 0, Long.BYTES).getLong();
    }

    private boolean isIntact(int page) throws IOException {
        ByteBuffer bytes = read(page, 0, PAGE_BYTES);
        return bytes.limit() == PAGE_BYTES
                && bytes.getInt(CHECKED_BYTES) == checksum(page, bytes.slice(0, CHECKED_BYTES));
    }

    private int checksum(int page, ByteBuffer content) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(salt)
                .putInt(page)
                .flip());
        crc.update(content);
        return (int) crc.getValue();
    }

    private ByteBuffer read(int page, int from, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        file.read(bytes, HEADER_BYTES + (long) page * PAGE_BYTES + from);
        return bytes.flip();
    }

    /**
     * Writes the last page again, or the next one.
     *
     * @param isOneOfMany more pages follow at once, so that one sync is enough for several
     */
    void write(int page, long readFrom, MountainRange history, List<Entry> entries, boolean isOneOfMany)
            throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(PAGE_BYTES);
        List<Hash> peaks = history.peaks();
        bytes.putLong(readFrom).putLong(history.size()).putInt(peaks.size());
        peaks.forEach(peak -> bytes.put(peak.toArray()));
        bytes.position(ENTRIES_AT);
        for (Entry entry : entries) {
            byte[] work = entry.work().toByteArray();
            bytes.putLong(entry.place().offset())
                    .putInt(entry.place().length())
                    .put(entry.id().toArray());
            bytes.position(bytes.position() + WORK_BYTES - work.length).put(work);
        }
        bytes.putInt(checksum(page, bytes.slice(0, CHECKED_BYTES))).flip();
        if (version < VERSION) {
            file.write(ByteBuffer.allocate(Integer.BYTES).putInt(VERSION).flip(), Long.BYTES);
            file.force();
            version = VERSION;
        }
        file.write(bytes, HEADER_BYTES + (long) page * PAGE_BYTES);
        file.truncate(HEADER_BYTES + (page + 1L) * PAGE_BYTES);
        if (!isOneOfMany || page % SYNCED_PAGES == 0) {
            file.force();
        }
        pages = page + 1;
    }

    /**
     * Changes the place of one block and syncs. Rationale: if a crash leaves only part of the change, the block is
     * damaged as before, or its page is the last one and is written again.
     */
    void move(long height, LogFrame.Place place) throws IOException {
        int page = (int) ((height - 1) / FrozenPage.BLOCKS);
        int index = (int) ((height - 1) % FrozenPage.BLOCKS);
        ByteBuffer bytes = read(page, 0, PAGE_BYTES);
        bytes.putLong(ENTRIES_AT + index * ENTRY_BYTES, place.offset())
                .putInt(ENTRIES_AT + index * ENTRY_BYTES + Long.BYTES, place.length())
                .putInt(CHECKED_BYTES, checksum(page, bytes.slice(0, CHECKED_BYTES)));
        file.write(bytes, HEADER_BYTES + (long) page * PAGE_BYTES);
        file.force();
    }

    /** Removes this page and all later ones. */
    void removeFrom(int page) throws IOException {
        if (page < pages) {
            pages = page;
            file.truncate(HEADER_BYTES + (long) page * PAGE_BYTES);
        }
    }

    void sync() throws IOException {
        file.force();
    }

    /** The entry of a height; empty if there is none. */
    Optional<Entry> entry(long height) throws IOException {
        long page = (height - 1) / FrozenPage.BLOCKS;
        if (height < 1 || page >= pages) {
            return Optional.empty();
        }
        int index = (int) ((height - 1) % FrozenPage.BLOCKS);
        return Optional.of(entry(read((int) page, ENTRIES_AT + index * ENTRY_BYTES, ENTRY_BYTES)));
    }

    /** The ids of a page, lowest height first. */
    List<Hash> ids(int page) throws IOException {
        ByteBuffer bytes = read(page, ENTRIES_AT, FrozenPage.BLOCKS * ENTRY_BYTES);
        List<Hash> ids = new ArrayList<>(FrozenPage.BLOCKS);
        while (bytes.hasRemaining()) {
            ids.add(entry(bytes).id());
        }
        return ids;
    }

    private static Entry entry(ByteBuffer bytes) {
        LogFrame.Place place = new LogFrame.Place(bytes.getLong(), bytes.getInt());
        Hash id = hash(bytes);
        byte[] work = new byte[WORK_BYTES];
        bytes.get(work);
        return new Entry(place, id, new BigInteger(1, work));
    }

    private static Hash hash(ByteBuffer bytes) {
        byte[] hash = new byte[Hash.SIZE];
        bytes.get(hash);
        return new Hash(Bytes.wrap(hash));
    }

    /** The range over all block ids from genesis to the end of a page. */
    Optional<MountainRange> history(long pageEnd) throws IOException {
        long page = pageEnd / FrozenPage.BLOCKS - 1;
        if (pageEnd % FrozenPage.BLOCKS != 0 || page < 0 || page >= pages) {
            return Optional.empty();
        }
        ByteBuffer bytes = read((int) page, Long.BYTES, ENTRIES_AT - Long.BYTES);
        long size = bytes.getLong();
        int count = bytes.getInt();
        List<Hash> peaks = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            peaks.add(hash(bytes));
        }
        return Optional.of(MountainRange.ofPeaks(size, peaks));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
