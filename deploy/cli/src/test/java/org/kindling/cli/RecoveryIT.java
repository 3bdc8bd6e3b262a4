package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.internal.Wait;

/**
 * Random faults with real processes: validators and followers are suspended, killed or cut off, and other programs load
 * the processors. After each fault every peer, and one that has never run before, must report a new final block.
 *
 * <p>{@code -Dkindling.recovery.minutes} sets the duration, 60 by default. Needs root, for the network namespaces.
 */
@Tag("processes")
@Tag("long")
final class RecoveryIT {
    private static final int VALIDATORS = 8;
    private static final int FOLLOWERS = 4;
    private static final int PEERS = VALIDATORS + FOLLOWERS;
    private static final Duration DURATION = Duration.ofMinutes(Integer.getInteger("kindling.recovery.minutes", 60));
    private static final int FAULT_SECONDS_MAX = 45;

    private enum Fault {
        SUSPENDED,
        KILLED,
        CUT_OFF,
        LOADED
    }

    @TempDir
    private Path directory;

    private final SplittableRandom random = new SplittableRandom(17);

    @Test
    void afterEveryFaultAllPeersAndANewOneReportANewFinalBlock() throws Exception {
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(PEERS + 1);
                TestNetwork network = Networks.validators(namespaces, VALIDATORS, directory, "--slot 2s")) {
            for (int number = VALIDATORS + 1; number <= PEERS; number++) {
                network.peer(number).spawnAsNew();
            }
            long end = System.nanoTime() + DURATION.toNanos();
            int faults = 0;
            while (System.nanoTime() < end) {
                cause(Fault.values()[faults % Fault.values().length], namespaces, network);
                faults++;
                int newcomer = PEERS + faults;
                network.peer(newcomer).spawnAsNew();
                long recovery = System.nanoTime();
                for (int number = 1; number <= PEERS; number++) {
                    network.peer(number).awaitNewFinalBlock();
                }
                network.peer(newcomer).awaitNewFinalBlock();
                System.out.println("all recovered after "
                        + Duration.ofNanos(System.nanoTime() - recovery).toSeconds() + " s");
                network.peer(newcomer).kill();
            }

            System.out.println("recovered from " + faults + " faults");
            assertThat(network.story()).doesNotContain("guilty-validator", "twin-validator", "finality-conflict");
        }
    }

    private void cause(Fault fault, NetworkNamespaces namespaces, TestNetwork network) throws Exception {
        List<Integer> some = IntStream.rangeClosed(1, PEERS)
                .filter(number -> random.nextBoolean())
                .boxed()
                .toList();
        Duration duration = Duration.ofSeconds(1 + random.nextInt(FAULT_SECONDS_MAX));
        System.out.println(fault + " for " + duration.toSeconds() + " s: " + some);
        switch (fault) {
            case SUSPENDED -> {
                for (int number : some) {
                    network.peer(number).signal("STOP");
                }
                pass(duration);
                for (int number : some) {
                    network.peer(number).signal("CONT");
                }
            }
            case KILLED -> {
                some.forEach(number -> network.peer(number).kill());
                pass(duration);
                for (int number : some) {
                    network.peer(number).spawn("--tracker %s", network.tracker());
                }
            }
            case CUT_OFF -> {
                List<Integer> here = some.stream().map(number -> number - 1).toList();
                List<Integer> there = IntStream.range(0, PEERS)
                        .filter(machine -> !here.contains(machine))
                        .boxed()
                        .toList();
                namespaces.split(here, there);
                pass(duration);
                namespaces.join(here, there);
            }
            case LOADED -> load(duration);
        }
    }

    private static void load(Duration duration) throws Exception {
        Process load =
                new ProcessBuilder("sh", "-c", "for i in 1 2 3 4 5 6 7 8; do while :; do :; done & done; wait").start();
        pass(duration);
        load.descendants().forEach(ProcessHandle::destroyForcibly);
        load.destroyForcibly();
    }

    /** Waits for the end of a fault, not for a result. */
    private static void pass(Duration duration) throws Exception {
        Wait.pause(duration);
    }
}
