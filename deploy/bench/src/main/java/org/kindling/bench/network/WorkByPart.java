package org.kindling.bench.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.kindling.bench.Rounding;

/**
 * CPU time of peers by kind of work, which the names of their threads show. Linux only: elsewhere all are zero.
 *
 * <p>Times of threads that have ended are not included.
 */
record WorkByPart(Map<Part, Long> millis) {
    /** USER_HZ of Linux, in which proc(5) counts time. */
    private static final long MILLIS_PER_TICK = 10;

    /** Position of the time in user mode after the name of the thread; that in the kernel follows. */
    private static final int USER_TIME = 11;

    /** A kind of work. */
    enum Part {
        /** Event loops: links with TLS, API, gossip, mempool and fork choice. */
        NETWORK_AND_CORE("networkAndCore", "vert.x-eventloo"),
        SIGNATURES_AND_STATE("signaturesAndState", "kindling-worker"),
        LOG_AND_INDEX("logAndIndex", "kindling-disk"),
        /** Garbage collection, compilation and all other threads. */
        JVM("jvm", "");

        private final String key;
        private final String thread;

        Part(String key, String thread) {
            this.key = key;
            this.thread = thread;
        }

        static Part of(String thread) {
            return Stream.of(values())
                    .filter(part -> thread.startsWith(part.thread))
                    .findFirst()
                    .orElse(JVM);
        }
    }

    /** What these processes have used so far. */
    static WorkByPart of(List<Long> processes) {
        Map<Part, Long> millis = new EnumMap<>(Part.class);
        for (long process : processes) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process), "task"))) {
                threads.forEach(thread -> add(thread, millis));
            } catch (IOException noLinux) {
                return new WorkByPart(Map.of());
            }
        }
        return new WorkByPart(millis);
    }

    private static void add(Path thread, Map<Part, Long> millis) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            int nameEnd = stat.lastIndexOf(')');
            String[] fields = stat.substring(nameEnd + 2).split(" ", -1);
            long ticks = Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[USER_TIME + 1]);
            millis.merge(Part.of(stat.substring(stat.indexOf('(') + 1, nameEnd)), ticks * MILLIS_PER_TICK, Long::sum);
        } catch (IOException ended) {
            // a thread that has ended since it was listed
        }
    }

    /** Milliseconds since an earlier measurement, divided by this number. */
    Map<String, Double> since(WorkByPart earlier, double divisor) {
        Map<String, Double> parts = new LinkedHashMap<>();
        for (Part part : Part.values()) {
            long used = millis.getOrDefault(part, 0L) - earlier.millis.getOrDefault(part, 0L);
            parts.put(part.key, Rounding.thousandths(used / divisor));
        }
        return parts;
    }
}
