package org.kindling.peer.lab.engine;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.kindling.peer.boundary.file.Volume;
import org.kindling.peer.lab.model.FaultCounts;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.file.Content;

/**
 * The folder of files of one simulated peer, in memory.
 *
 * <p>A power cut loses each unsynced page of a file with a chance of one half, and undoes a random number of the latest
 * creations, renames and deletions since the last sync.
 */
public final class LabVolume implements Volume {

    private static final int PAGE_BYTES = 16 * 1024;
    private static final byte[] HOLE = new byte[PAGE_BYTES];

    private final SplittableRandom random;
    private final FaultCounts faults;
    private final Map<String, Stored> files = new TreeMap<>();

    /** Each undoes one unsynced change of the folder; the latest comes last. */
    private final Deque<Runnable> undos = new ArrayDeque<>();

    private long capacityBytes = 1L << 40;
    private boolean isFailing;

    LabVolume(SplittableRandom random, FaultCounts faults) {
        this.random = random;
        this.faults = faults;
    }

    /** The size of the disk, less what other programs use. */
    public void setCapacity(long bytes) {
        capacityBytes = bytes;
    }

    /** While it fails, the disk refuses all work. */
    public void setFailing(boolean fails) {
        isFailing = fails;
    }

    public long usedBytes() {
        return files.values().stream().mapToLong(file -> file.usedBytes).sum();
    }

    /** The names of the files of this content, whole or not. */
    public List<String> namesOf(Content content) {
        String prefix = content.root().hex() + "-" + content.size();
        return files.keySet().stream().filter(name -> name.startsWith(prefix)).toList();
    }

    /** Whether the whole content is here, and has exactly these bytes. */
    public boolean has(Content content, Bytes bytes) {
        Stored file = files.get(content.root().hex() + "-" + content.size());
        byte[] found = new byte[bytes.size()];
        return file != null && file.copy(0, found) && Bytes.wrap(found).equals(bytes);
    }

    /** Changes one stored byte of this content. */
    public void rot(Content content, long position) {
        for (String name : namesOf(content)) {
            byte[] page = Objects.requireNonNull(files.get(name)).pages.get(position / PAGE_BYTES);
            if (page != null && position % PAGE_BYTES < page.length) {
                page[(int) (position % PAGE_BYTES)] ^= (byte) (1 + random.nextInt(255));
                faults.count("file-rotted");
            }
        }
    }

    /** Deletes all files for good, also under a running peer. */
    public void wipe() {
        files.clear();
        undos.clear();
    }

    /** The system has written everything to the disk. */
    void flush() {
        files.values().forEach(Stored::settle);
        undos.clear();
    }

    void cutPower() {
        for (int lost = undos.isEmpty() ? 0 : random.nextInt(undos.size() + 1); lost > 0; lost--) {
            undos.removeLast().run();
            faults.count("file-name-lost");
        }
        files.values().forEach(Stored::tear);
        flush();
    }

    @Override
    public List<String> names() {
        requireHealth();
        return List.copyOf(files.keySet());
    }

    @Override
    public long freeBytes() {
        return Math.max(0, capacityBytes - usedBytes());
    }

    @Override
    public Optional<Handle> open(String name) {
        requireHealth();
        return Optional.ofNullable(files.get(name));
    }

    @Override
    public Handle create(String name) {
        return open(name).orElseGet(() -> {
            Stored file = new Stored();
            files.put(name, file);
            undos.add(() -> files.remove(name));
            return file;
        });
    }

    @Override
    public void rename(String from, String to) {
        requireHealth();
        Stored file = files.remove(from);
        if (file == null) {
            throw new Failed("no such file");
        }
        Stored replaced = files.put(to, file);
        undos.add(() -> {
            files.compute(to, (name, moved) -> replaced);
            files.put(from, file);
        });
    }

    @Override
    public void delete(String name) {
        requireHealth();
        Stored file = files.remove(name);
        if (file != null) {
            undos.add(() -> files.put(name, file));
        }
    }

    private void requireHealth() {
        if (isFailing) {
            faults.count("file-disk-failed");
            throw new Failed("input/output error");
        }
    }

    private final class Stored implements Handle {

        /** A page ends with its last written byte. */
        private final Map<Long, byte[]> pages = new HashMap<>();

        /** What the changed pages held at the last sync. */
        private final Map<Long, byte[]> synced = new TreeMap<>();

        private long length;
        private long syncedLength;
        private long usedBytes;

        @Override
        public long length() {
            return length;
        }

        @Override
        public boolean read(long position, byte[] into) {
            return copy(position, into);
        }

        boolean copy(long position, byte[] into) {
            for (int done = 0; done < into.length; ) {
                int offset = (int) ((position + done) % PAGE_BYTES);
                int count = Math.min(into.length - done, PAGE_BYTES - offset);
                byte[] page = pages.getOrDefault((position + done) / PAGE_BYTES, HOLE);
                System.arraycopy(
                        page.length < offset + count ? Arrays.copyOf(page, PAGE_BYTES) : page,
                        offset,
                        into,
                        done,
                        count);
                done += count;
            }
            return position + into.length <= length;
        }

        @Override
        public void write(long position, byte[] bytes) {
            if (bytes.length > freeBytes()) {
                faults.count("file-disk-full");
                throw new Failed("no space left on device");
            }
            for (int done = 0; done < bytes.length; ) {
                long number = (position + done) / PAGE_BYTES;
                int offset = (int) ((position + done) % PAGE_BYTES);
                int count = Math.min(bytes.length - done, PAGE_BYTES - offset);
                byte[] before = pages.getOrDefault(number, new byte[0]);
                byte[] page = Arrays.copyOf(before, Math.max(before.length, offset + count));
                System.arraycopy(bytes, done, page, offset, count);
                synced.putIfAbsent(number, before);
                put(number, page);
                done += count;
                length = Math.max(length, position + done);
            }
        }

        private void put(long number, byte[] page) {
            byte[] before = pages.put(number, page);
            usedBytes += page.length - (before == null ? 0 : before.length);
        }

        @Override
        public void sync() {
            settle();
            undos.clear();
        }

        void settle() {
            synced.clear();
            syncedLength = length;
        }

        void tear() {
            boolean isShortened = length > syncedLength && random.nextBoolean();
            synced.forEach((number, page) -> {
                if (isShortened || random.nextBoolean()) {
                    put(number, page);
                    faults.count("file-page-lost");
                }
            });
            length = isShortened ? syncedLength : length;
        }

        @Override
        public void close() {}
    }
}
