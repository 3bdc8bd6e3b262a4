package org.kindling.tracker.process;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** The version, start and memory of this process as metrics. */
public final class ProcessMeters {
    private ProcessMeters() {}

    public static void addTo(MeterRegistry registry) {
        Gauge.builder("kindling.build.info", () -> 1)
                .description("the version of this program, and the latest version of the rules that it knows")
                .tags("version", OwnBuild.VERSION, "rules", Integer.toString(OwnBuild.ANSWER.latestRules()))
                .register(registry);
        Gauge.builder("kindling.memory.live.bytes", ProcessMeters::liveBytes)
                .description("heap in use after the latest garbage collections")
                .register(registry);
        Gauge.builder("kindling.memory.max.bytes", Runtime.getRuntime()::maxMemory)
                .description("limit of the heap")
                .register(registry);
        Gauge.builder("kindling.memory.resident.bytes", ProcessMeters::residentBytes)
                .description("resident memory of the process; NaN except on Linux")
                .register(registry);
        new UptimeMetrics().bindTo(registry);
    }

    private static long liveBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }

    private static double residentBytes() {
        try {
            return Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToDouble(line -> 1_024 * Double.parseDouble(line.replaceAll("\\D", "")))
                    .findFirst()
                    .orElse(Double.NaN);
        } catch (IOException notLinux) {
            return Double.NaN;
        }
    }
}
