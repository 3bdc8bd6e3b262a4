package org.kindling.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * An exclusive lock on a data directory: an operating-system lock on its file {@code lock}, held until closed or until
 * the process ends in any way.
 *
 * <p>The first byte of the file is locked while a process takes the directory, the rest once it owns it. Rationale: in
 * between, no other process can take the directory, and none yet trusts the files that the previous owner left in it.
 */
public final class DirectoryLock implements Closeable {
    public static final String NAME = "lock";
    private static final int PID_DIGITS_MAX = 10;
    private static final long WINDOWS_FIRST = 1L << 30;

    /**
     * The locks of this process; it must not open these files again. Rationale: closing any descriptor of a file
     * releases all locks that the process has on it (POSIX, fcntl).
     */
    private static final Set<Path> HELD_HERE = new LinkedHashSet<>();

    private final Path file;
    private final FileChannel channel;

    private DirectoryLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
        HELD_HERE.add(file);
    }

    /** Another process has the directory; the message names it and says what to do. */
    public static final class InUse extends IOException {
        private static final long serialVersionUID = 1;

        InUse(String message) {
            super(message);
        }
    }

    /** Cleans a directory between taking its lock and showing others that it is held. */
    public interface Tidying {
        void run() throws IOException;
    }

    /**
     * Locks an existing directory.
     *
     * @param whose kind of program that owns such directories, such as {@code peer}
     * @param tidying deletes files that are valid only while the directory is held, and were left by a process that
     *     crashed
     * @throws InUse if another process, or another part of this one, has it
     * @throws IOException if it cannot be written or cleaned
     */
    public static DirectoryLock take(Path directory, String whose, Tidying tidying) throws IOException {
        Path file = directory.toRealPath().resolve(NAME);
        Optional<DirectoryLock> taken = claim(file);
        if (taken.isEmpty()) {
            throw new InUse(directory + " is in use by another " + whose + holder(file)
                    + "; stop that one first, or choose another data directory");
        }
        try {
            taken.get().settle(tidying);
        } catch (IOException e) {
            taken.get().close();
            throw e;
        }
        return taken.get();
    }

    /** Rejects a directory in which the name of the lock is taken by a file that is none, and that would be emptied. */
    public static void requireNoOtherFile(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        synchronized (HELD_HERE) {
            if (!Files.isRegularFile(file)
                    || HELD_HERE.contains(directory.toRealPath().resolve(NAME))) {
                return;
            }
            if (Files.size(file) > PID_DIGITS_MAX
                    || !Files.readString(file, StandardCharsets.ISO_8859_1).matches("[0-9\\x00]*")) {
                throw new IOException(
                        file + " is not a file of kindling; move it away, or choose another data directory");
            }
        }
    }

    private static Optional<DirectoryLock> claim(Path file) throws IOException {
        synchronized (HELD_HERE) {
            if (HELD_HERE.contains(file)) {
                return Optional.empty();
            }
            FileChannel channel = PrivateFiles.openOrCreate(file);
            boolean isLocked = false;
            try {
                isLocked = channel.tryLock(first(file), 1, false) != null;
            } finally {
                if (!isLocked) {
                    channel.close();
                }
            }
            return isLocked ? Optional.of(new DirectoryLock(file, channel)) : Optional.empty();
        }
    }

    /** May wait for processes that run {@link #isHeldElsewhere}, which takes a moment. */
    private void settle(Tidying tidying) throws IOException {
        channel.truncate(0);
        channel.write(ByteBuffer.wrap(pid().getBytes(StandardCharsets.US_ASCII)));
        tidying.run();
        channel.lock(first(file) + 1, rest(file), false);
    }

    /** Whether another running process has locked and cleaned this directory. */
    public static boolean isHeldElsewhere(Path directory) {
        synchronized (HELD_HERE) {
            try {
                Path file = directory.toRealPath().resolve(NAME);
                return !HELD_HERE.contains(file) && isHeld(file);
            } catch (IOException noLock) {
                return false;
            }
        }
    }

    private static boolean isHeld(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return channel.tryLock(first(file) + 1, rest(file), true) == null;
        }
    }

    /** Where the locked bytes begin. On Windows beyond the content, which others could not read otherwise. */
    private static long first(Path file) {
        return FileAccess.isOnWindows(file) ? WINDOWS_FIRST : 0;
    }

    private static long rest(Path file) {
        return Long.MAX_VALUE - 1 - first(file);
    }

    private static String holder(Path file) throws IOException {
        synchronized (HELD_HERE) {
            String pid = HELD_HERE.contains(file)
                    ? pid()
                    : Files.readString(file, StandardCharsets.ISO_8859_1).strip();
            return pid.matches("[0-9]{1,10}") ? " (process " + pid + ")" : "";
        }
    }

    private static String pid() {
        return Long.toString(ProcessHandle.current().pid());
    }

    /** Releases the lock. */
    @Override
    public void close() throws IOException {
        synchronized (HELD_HERE) {
            if (channel.isOpen()) {
                HELD_HERE.remove(file);
                channel.close();
            }
        }
    }
}
