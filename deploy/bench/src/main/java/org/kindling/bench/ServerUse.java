package org.kindling.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** CPU time and memory of a process on this machine. */
public record ServerUse(ProcessHandle process) {
    private static final long KIB = 1_024;

    /** CPU time on all cores since the process started, to a hundredth of a second. */
    public Duration cpu() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Resident memory in bytes (VmRSS, proc(5)). */
    public long residentBytes() throws IOException {
        return bytes("VmRSS:");
    }

    /** The most resident memory since the process started, in bytes (VmHWM, proc(5)). */
    public long peakBytes() throws IOException {
        return bytes("VmHWM:");
    }

    /**
     * The part of resident memory in bytes that is no file (RssAnon, proc(5)). Processes share pages of files, and the
     * system can drop them.
     */
    public long ownBytes() throws IOException {
        return bytes("RssAnon:");
    }

    private long bytes(String field) throws IOException {
        Path status = Path.of("/proc", Long.toString(process.pid()), "status");
        if (!Files.isDirectory(Path.of("/proc/self"))) {
            throw new IOException("the memory of a process can be measured only on Linux");
        }
        for (String line : Files.readAllLines(status)) {
            if (line.startsWith(field)) {
                return Long.parseLong(line.replaceAll("[^0-9]", "")) * KIB;
            }
        }
        throw new IOException(status + " has no " + field);
    }
}
