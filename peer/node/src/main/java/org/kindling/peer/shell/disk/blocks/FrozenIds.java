package org.kindling.peer.shell.disk.blocks;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.shell.disk.log.LogFile;
import org.kindling.protocol.crypto.Hash;

/**
 * Finds the height of a frozen block by its id: files of (last 8 bytes of the id, height), each sorted and never
 * changed.
 *
 * <p>Every page gets a file, and two neighbouring files of equal size are merged into one, as in a log-structured merge
 * tree. Rationale: a chain of ten million blocks takes about 45 files, nothing of them is in memory, and a crash cannot
 * damage a file that is already in use. They have no checksum, because the caller compares the id of the block it
 * finds.
 */
final class FrozenIds implements Closeable {
    private static final int ENTRY_BYTES = Long.BYTES + Integer.BYTES;
    /** Larger files are not merged, so that a merge takes little time and memory. */
    private static final int MERGED_PAGES_MAX = 1_024;
    /** Bounds the memory for new ids. */
    private static final int ADDED_PAGES_MAX = 256;

    private static final Pattern NAME = Pattern.compile("ids-([0-9]{8})\\+([0-9]{1,8})");

    private final Path directory;
    private final LogFile.Opener opener;
    private final List<Table> tables = new ArrayList<>();

    /** The ids of consecutive pages. */
    private record Table(Path path, LogFile file, int first, int pages) {
        int end() {
            return first + pages;
        }

        int size() {
            return pages * FrozenPage.BLOCKS;
        }
    }

    private FrozenIds(Path directory, LogFile.Opener opener) {
        this.directory = directory;
        this.opener = opener;
    }

    /** Opens the files that belong to the first {@code pages} pages and deletes all others. */
    static FrozenIds open(Path directory, int pages, LogFile.Opener opener) throws IOException {
        FrozenIds ids = new FrozenIds(directory, opener);
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "ids-*")) {
            found.forEach(files::add);
        }
        files.sort(Comparator.comparing(Path::toString));
        for (Path file : files) {
            Matcher name = NAME.matcher(file.getFileName().toString());
            boolean isNext = name.matches()
                    && Integer.parseInt(name.group(1)) == ids.pages()
                    && ids.pages() + Integer.parseInt(name.group(2)) <= pages;
            if (isNext) {
                ids.tables.add(new Table(file, opener.open(file), ids.pages(), Integer.parseInt(name.group(2))));
            } else {
                Files.delete(file);
            }
        }
        return ids;
    }

    /** Number of pages whose ids are here. */
    synchronized int pages() {
        return tables.isEmpty() ? 0 : tables.getLast().end();
    }

    /**
     * Number of pages to add at once, if there are ids up to page {@code end}: as many as one file has after all
     * merges, but at most {@value #ADDED_PAGES_MAX}.
     */
    synchronized int pagesOfNextFile(int end) {
        int count = 1;
        while (count < ADDED_PAGES_MAX && pages() % (2 * count) == 0 && pages() + 2 * count <= end) {
            count *= 2;
        }
        return count;
    }

    /** Adds the ids of the next pages, lowest height first. */
    synchronized void add(List<Hash> ids) throws IOException {
        int page = pages();
        List<long[]> entries = new ArrayList<>(ids.size());
        long height = (long) page * FrozenPage.BLOCKS + 1;
        for (Hash id : ids) {
            entries.add(new long[] {key(id), height++});
        }
        entries.sort((one, other) -> Long.compareUnsigned(one[0], other[0]));
        ByteBuffer content = ByteBuffer.allocate(entries.size() * ENTRY_BYTES);
        entries.forEach(entry -> content.putLong(entry[0]).putInt((int) entry[1]));
        tables.add(write(page, ids.size() / FrozenPage.BLOCKS, content.array()));
        while (isMergeDue()) {
            mergeLastTwo();
        }
    }

    private boolean isMergeDue() {
        int count = tables.size();
        return count > 1
                && tables.get(count - 1).pages() == tables.get(count - 2).pages()
                && tables.get(count - 1).pages() < MERGED_PAGES_MAX;
    }

    private void mergeLastTwo() throws IOException {
        Table left = tables.get(tables.size() - 2);
        Table right = tables.getLast();
        ByteBuffer one = content(left);
        ByteBuffer other = content(right);
        ByteBuffer merged = ByteBuffer.allocate(one.capacity() + other.capacity());
        while (one.hasRemaining() || other.hasRemaining()) {
            boolean isFromOther = !one.hasRemaining()
                    || other.hasRemaining()
                            && Long.compareUnsigned(other.getLong(other.position()), one.getLong(one.position())) < 0;
            ByteBuffer next = isFromOther ? other : one;
            merged.putLong(next.getLong()).putInt(next.getInt());
        }
        Table both = write(left.first(), left.pages() + right.pages(), merged.array());
        tables.set(tables.size() - 2, both);
        tables.removeLast();
        delete(left);
        delete(right);
    }

    private Table write(int first, int pages, byte[] content) throws IOException {
        Path path = directory.resolve(String.format(Locale.ROOT, "ids-%08d+%d", first, pages));
        Path temporary = directory.resolve("ids.new");
        PrivateFiles.deletingOnFailure(temporary, () -> {
            PrivateFiles.write(temporary, content);
            PrivateFiles.replace(temporary, path);
        });
        return new Table(path, opener.open(path), first, pages);
    }

    private static ByteBuffer content(Table table) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(table.size() * ENTRY_BYTES);
        table.file().read(content, 0);
        return content.flip();
    }

    private static void delete(Table table) throws IOException {
        table.file().close();
        Files.delete(table.path());
    }

    /** Removes the ids of this page and all later ones; those of some earlier pages may go, too. */
    synchronized void removeFrom(int page) throws IOException {
        while (pages() > page) {
            Table last = tables.removeLast();
            delete(last);
            PrivateFiles.syncDirectory(last.path());
        }
    }

    /** Heights at which there may be a block with this id. */
    synchronized List<Long> heights(Hash id) throws IOException {
        long key = key(id);
        List<Long> heights = new ArrayList<>(1);
        for (int i = tables.size() - 1; i >= 0; i--) {
            addHeights(tables.get(i), key, heights);
        }
        return heights;
    }

    private static void addHeights(Table table, long key, List<Long> heights) throws IOException {
        int low = 0;
        int high = table.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Long.compareUnsigned(entry(table, middle).getLong(0), key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        for (int i = low; i < table.size(); i++) {
            ByteBuffer entry = entry(table, i);
            if (entry.getLong(0) != key) {
                return;
            }
            heights.add(Integer.toUnsignedLong(entry.getInt(Long.BYTES)));
        }
    }

    private static ByteBuffer entry(Table table, int index) throws IOException {
        ByteBuffer entry = ByteBuffer.allocate(ENTRY_BYTES);
        table.file().read(entry, (long) index * ENTRY_BYTES);
        return entry;
    }

    /** The last bytes. Rationale: proof of work fixes the first ones. */
    private static long key(Hash id) {
        return ByteBuffer.wrap(id.toArray()).getLong(Hash.SIZE - Long.BYTES);
    }

    @Override
    public synchronized void close() throws IOException {
        for (Table table : tables) {
            table.file().close();
        }
    }
}
