package org.kindling.bench.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.bench.ServerUse;

/**
 * The times of one copy.
 *
 * @param cpuSeconds of both processes
 * @param syncSeconds what it took afterwards to get the copy onto the disk
 */
record Round(double seconds, double cpuSeconds, double syncSeconds) {

    /** Runs from its creation. */
    static final class Stopwatch {
        private final List<ServerUse> processes;
        private final double startCpuSeconds;
        private final long startNanos;

        Stopwatch(ProcessHandle sender, ProcessHandle receiver) {
            startNanos = System.nanoTime();
            processes = List.of(new ServerUse(sender), new ServerUse(receiver));
            startCpuSeconds = cpuSeconds();
        }

        /** For a copy that is on the disk. */
        Round stop() {
            return new Round(secondsSince(startNanos), cpuSeconds() - startCpuSeconds, /* syncSeconds= */ 0);
        }

        private double cpuSeconds() {
            return processes.stream().mapToLong(use -> use.cpu().toMillis()).sum() / 1e3;
        }
    }

    /** Syncs the copy, and adds that time. */
    Round synced(Path copy) throws IOException {
        long startNanos = System.nanoTime();
        sync(copy);
        return new Round(seconds, cpuSeconds, secondsSince(startNanos));
    }

    /** Syncs a file, or all files below a folder. */
    static void sync(Path path) throws IOException {
        try (Stream<Path> all = Files.walk(path)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    channel.force(false);
                } catch (NoSuchFileException temporary) {
                    // The program has deleted it meanwhile.
                }
            }
        }
    }

    private static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}
