package org.kindling.cli;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/**
 * Sixty peers behind the address translation of one router, which all others see at one address. Blocks are made
 * outside.
 */
@Tag("interop")
final class NatInteropIT {
    private static final int PEERS = 60;
    private static final int TRACKER = 0;
    private static final int OUTSIDE = 1;
    private static final int ROUTER = 2;
    private static final int SCHOOL = 3;
    private static final Duration LIMIT = Duration.ofMinutes(6);

    @TempDir
    private Path directory;

    private final List<AutoCloseable> running = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        Collections.reverse(running);
        for (AutoCloseable program : running) {
            program.close();
        }
        running.clear();
    }

    @Test
    void sixtyPeersBehindOneRouterFindEachOtherAndPeersOutside() throws Exception {
        CommandOutput.by("network", "create", "club", "--out=" + directory.resolve("club"))
                .ok();
        try (NetworkNamespaces machines = NetworkNamespaces.apart(4)) {
            try {
                List<String> hosts = IntStream.rangeClosed(1, PEERS)
                        .mapToObj(host -> "192.168.78." + host)
                        .toList();
                machines.hide(SCHOOL, ROUTER, "192.168.78.254", hosts);
                String tracker = "http://" + machines.address(TRACKER) + ":7070";
                start(Kindling.start(machines.on(TRACKER), directory, "tracker", "--listen", "0.0.0.0:7070", "--json"));
                startPeer(machines, TRACKER, tracker, "--validator", "club/validator-1.wallet");
                startPeer(machines, OUTSIDE, tracker);

                Kindling school = Kindling.startOther(
                        machines.on(SCHOOL),
                        directory,
                        PeersOfOneSchool.class,
                        "club",
                        tracker,
                        "school",
                        String.join(",", hosts));
                running.add(school);

                Patience.within(LIMIT).until("all peers behind the router have joined", () -> {
                    if (!school.isAlive()) {
                        throw new AssertionError(school.story());
                    }
                    return school.story().contains(PeersOfOneSchool.JOINED);
                });
            } finally {
                stop();
            }
        }
    }

    private void startPeer(NetworkNamespaces machines, int machine, String tracker, String... more) throws Exception {
        List<String> line = new ArrayList<>(List.of(
                "peer",
                "--network",
                "club",
                "--data",
                "outside-" + machine,
                "--listen",
                machines.address(machine) + ":7000",
                "--tracker",
                tracker,
                "--json"));
        line.addAll(List.of(more));
        start(Kindling.start(machines.on(machine), directory, line.toArray(String[]::new)));
    }

    private void start(Kindling program) throws Exception {
        running.add(program);
        program.ready();
    }
}
