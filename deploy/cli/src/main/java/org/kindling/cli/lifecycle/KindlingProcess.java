package org.kindling.cli.lifecycle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Another process of this machine, and the command of {@code kindling} that it runs.
 *
 * @param command such as {@code peer}; empty if it is another program, or does not tell
 */
public record KindlingProcess(ProcessHandle handle, String command) {
    private static final Path PROCESSES = Path.of("/proc");
    private static final int PID_DIGITS_MAX = 10;

    /**
     * The process that has locked a directory; empty unless that is certain.
     *
     * <p>Rationale: the number in the lock may be that of a container or of another machine, and mean an unrelated
     * process here.
     */
    public static Optional<KindlingProcess> holding(Path directory) {
        Path lock = directory.resolve("lock");
        try {
            if (Files.size(lock) > PID_DIGITS_MAX) {
                return Optional.empty();
            }
            long pid = Long.parseLong(Files.readString(lock, StandardCharsets.ISO_8859_1));
            Optional<ProcessHandle> process = ProcessHandle.of(pid);
            return process.isPresent() && hasOpened(process.get(), lock)
                    ? process.map(KindlingProcess::of)
                    : Optional.empty();
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static KindlingProcess of(ProcessHandle handle) {
        List<String> words = arguments(handle);
        for (int i = 0; i + 1 < words.size(); i++) {
            boolean isJar =
                    i > 0 && words.get(i - 1).equals("-jar") && words.get(i).contains("kindling");
            if (isJar || words.get(i).equals("org.kindling.cli.Main")) {
                return new KindlingProcess(handle, words.get(i + 1));
            }
        }
        return new KindlingProcess(handle, "");
    }

    /** Linux lists the open files of a process. Elsewhere the process must at least be older than the lock. */
    private static boolean hasOpened(ProcessHandle process, Path lock) throws IOException {
        if (!hasProcessFiles()) {
            Instant locked = Files.getLastModifiedTime(lock).toInstant();
            return process.info().startInstant().filter(locked::isAfter).isPresent();
        }
        try (Stream<Path> open = Files.list(PROCESSES.resolve(process.pid() + "/fd"))) {
            return open.anyMatch(descriptor -> isSame(descriptor, lock));
        }
    }

    private static boolean isSame(Path descriptor, Path file) {
        try {
            return Files.isSameFile(descriptor, file);
        } catch (IOException closed) {
            return false;
        }
    }

    /** Rationale: on Linux, {@link ProcessHandle} reports no arguments of a long command line. */
    private static List<String> arguments(ProcessHandle process) {
        if (!hasProcessFiles()) {
            return process.info().arguments().map(List::of).orElse(List.of());
        }
        try {
            return List.of(Files.readString(PROCESSES.resolve(process.pid() + "/cmdline"), StandardCharsets.ISO_8859_1)
                    .split("\0", -1));
        } catch (IOException ended) {
            return List.of();
        }
    }

    private static boolean hasProcessFiles() {
        return Files.isDirectory(PROCESSES.resolve("self/fd"));
    }

    public Optional<KindlingProcess> parent() {
        return handle.parent().map(KindlingProcess::of);
    }

    /** False also for a process that has ended, but was not yet collected by its parent. */
    public boolean isRunning() {
        return handle.isAlive() && of(handle).command().equals(command);
    }

    /** Sends SIGTERM; does nothing where Java would kill the process instead. */
    public void terminate() {
        if (handle.supportsNormalTermination()) {
            handle.destroy();
        }
    }
}
