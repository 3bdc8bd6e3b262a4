package org.kindling.cli.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.ref.Reference;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs in a JVM of its own, where no other test allocates. */
final class EarlyCollectionIT {
    @ParameterizedTest(name = "{1} collections with {0} MiB free")
    @CsvSource({"2, 1", "8, 0"})
    void onlyANearlyFullYoungGenerationIsCollected(int freeMiB, int collections) throws Exception {
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-Xmn32m",
                        "-Xms64m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Child.class.getName(),
                        Integer.toString(freeMiB),
                        Integer.toString(collections))
                .redirectErrorStream(true)
                .start();

        String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);

        assertThat(jvm.waitFor()).as(output).isZero();
    }

    /** Arguments: the MiB to leave free, and the expected number of collections. */
    static final class Child {
        private Child() {}

        @SuppressWarnings("ReachabilityFenceUsage") // the fence only keeps a compiler from removing the allocation
        public static void main(String[] arguments) {
            EarlyCollection early = new EarlyCollection();
            MemoryPoolMXBean eden = ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getName().contains("Eden"))
                    .findFirst()
                    .orElseThrow();
            long before = collections();
            long usedBytes = eden.getUsage().getCommitted() - (Long.parseLong(arguments[0]) << 20);
            while (eden.getUsage().getUsed() < usedBytes) {
                Reference.reachabilityFence(new byte[16 * 1024]);
            }

            early.run();

            long count = collections() - before;
            if (count != Long.parseLong(arguments[1])) {
                throw new AssertionError("there were " + count + " collections");
            }
        }

        private static long collections() {
            return ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                    .sum();
        }
    }
}
