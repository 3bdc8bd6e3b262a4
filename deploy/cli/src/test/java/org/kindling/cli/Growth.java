package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * How memory, disk space and start time of peers depend on the height of the chain, as a table and a chart.
 *
 * <p>Start time is processor time. Rationale: it does not depend on what else the machine does.
 */
final class Growth {
    /** The median of the last third of all measurements may exceed the one of the middle third by this factor. */
    private static final double FACTOR_MAX = 1.5;

    private static final int MEASUREMENTS_MIN = 9;

    private record Measurement(long height, int peer, double memoryMib, double diskMib, double startSeconds) {
        String row() {
            return String.format(Locale.ROOT, "%d,%d,%.1f,%.1f,%.2f", height, peer, memoryMib, diskMib, startSeconds);
        }
    }

    private final Path csv;
    private final Path svg;
    private final List<Measurement> measurements = new ArrayList<>();
    private final LineCharts charts = new LineCharts("height of the chain (blocks)");

    /** @param file where the results are written, without an extension */
    Growth(Path file) {
        csv = file.resolveSibling(file.getFileName() + ".csv");
        svg = file.resolveSibling(file.getFileName() + ".svg");
    }

    /** Measures a running peer, then kills it and measures its start. */
    void measure(TestNetwork network, int number) throws Exception {
        long height = network.peer(number).height();
        double memory = residentMib(network.peer(number).process().pid());
        network.peer(number).kill();
        double disk = mib(bytesIn(network.peer(number).directory()));
        network.peer(number).spawnAsNew();
        Duration start = ProcessHandle.of(network.peer(number).process().pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
        add(new Measurement(height, number, memory, disk, start.toMillis() / 1e3));
    }

    private void add(Measurement measurement) throws IOException {
        measurements.add(measurement);
        String line = "all peers";
        double height = measurement.height;
        charts.add("Resident memory after a garbage collection (MiB)", line, height, measurement.memoryMib);
        charts.add("Data directory (MiB)", line, height, measurement.diskMib);
        charts.add("Processor time of a start (s)", line, height, measurement.startSeconds);
        Files.write(
                csv,
                Stream.concat(
                                Stream.of("height,peer,memoryMib,diskMib,startSeconds"),
                                measurements.stream().map(Measurement::row))
                        .toList());
        Files.writeString(svg, charts.svg());
    }

    /** Expects that neither memory nor start time grew in the second half; does nothing after a short run. */
    void assertNone() {
        if (measurements.size() >= MEASUREMENTS_MIN) {
            assertNone("memory in MiB", Measurement::memoryMib);
            assertNone("start time in seconds", Measurement::startSeconds);
        }
    }

    private void assertNone(String what, ToDoubleFunction<Measurement> quantity) {
        int third = measurements.size() / 3;
        double before = median(measurements.subList(third, 2 * third), quantity);
        double after = median(measurements.subList(2 * third, measurements.size()), quantity);
        assertThat(after).as("%s, before %s; see %s", what, before, svg).isLessThanOrEqualTo(before * FACTOR_MAX);
    }

    private static double median(List<Measurement> some, ToDoubleFunction<Measurement> quantity) {
        return some.stream().mapToDouble(quantity).sorted().toArray()[some.size() / 2];
    }

    private static double residentMib(long pid) throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process collection = new ProcessBuilder(jcmd, Long.toString(pid), "GC.run")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(collection.waitFor()).isZero();
        String resident = Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(resident.replaceAll("[^0-9]", "")) / 1024.0;
    }

    private static long bytesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    private static double mib(long bytes) {
        return bytes / 1024.0 / 1024.0;
    }
}
