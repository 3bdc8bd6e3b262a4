package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three machines with empty directories become a private network with six commands, the last of which stores a record.
 */
@Tag("interop")
final class PrivateNetworkStartInteropIT {
    private static final List<String> ADDRESSES = List.of("203.0.113.10", "198.51.100.21", "198.51.100.22");

    @TempDir
    private Path directory;

    private final List<Kindling> running = new ArrayList<>();

    @AfterEach
    void stop() {
        running.forEach(Kindling::close);
    }

    private Kindling command(NetworkNamespaces machines, int machine, String line) throws Exception {
        Path home = Files.createDirectories(directory.resolve("machine-" + machine));
        return Kindling.start(machines.on(machine), home, line.split(" "));
    }

    private Kindling service(NetworkNamespaces machines, int machine, String line) throws Exception {
        Kindling service = command(machines, machine, line + " --json");
        running.add(service);
        service.ready();
        return service;
    }

    private String ask(NetworkNamespaces machines, int machine, String line) throws Exception {
        Kindling.Said said = command(machines, machine, line).end();
        assertThat(said.exitCode()).as(said.line() + ": " + said.err()).isZero();
        return said.out().strip();
    }

    @Test
    void sixCommandsLeadToAFinalRecordWithoutTheTracker() throws Exception {
        try (NetworkNamespaces machines =
                NetworkNamespaces.internet(ADDRESSES.stream().map(List::of).toList())) {
            String trackerUrl = "http://203.0.113.10:7070";
            String created = ask(
                    machines,
                    0,
                    "network create club --profile private --out club --json --invite 2 --tracker " + trackerUrl);
            String invitation =
                    new ObjectMapper().readTree(created).path("invitation").asText();
            Kindling tracker = service(machines, 0, "tracker --listen 203.0.113.10:7070");
            service(
                    machines,
                    0,
                    "peer --network club --data me --validator club/validator-1.wallet --listen 203.0.113.10:7000"
                            + " --tracker " + trackerUrl);
            service(machines, 1, "peer --join " + invitation + " --data me --listen 198.51.100.21:7000");
            service(machines, 2, "peer --join " + invitation + " --data me --listen 198.51.100.22:7000");
            tracker.kill();

            Files.writeString(directory.resolve("machine-1/minutes.txt"), "We meet on Monday.");
            String id = ask(machines, 1, "wallet send me --notarise minutes.txt --data me --wait final");

            for (int machine = 0; machine < ADDRESSES.size(); machine++) {
                Curl.awaitFinal(machines.on(machine), directory.resolve("machine-" + machine + "/me"), id);
            }
        }
    }
}
