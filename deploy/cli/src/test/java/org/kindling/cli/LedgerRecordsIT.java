package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** Discovery through peer records in the ledger, when a peer has no other source. */
@Tag("processes")
final class LedgerRecordsIT {
    private static final String ANCHORED = "door";
    private static final String ISOLATED = "guest";
    private static final Duration JOINED = Duration.ofSeconds(10);

    @TempDir
    private Path directory;

    /**
     * The peer has no tracker, capsule or address book, and accepts no connections because it listens on loopback only.
     */
    @Test
    void isolatedPeerFindsAnAnchoredAddressInItsLedger() throws Exception {
        CommandOutput.by("network", "create", "village", "--slot=500ms", "--out=" + directory.resolve("village"))
                .ok();
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(2)) {
            String address = namespaces.address(0) + ":7000";
            try (Kindling anchored =
                    startPeer(namespaces, 0, ANCHORED, "--listen", address, "--validator=village/validator-1.wallet")) {
                anchored.ready();
                try (Kindling isolated = startPeer(namespaces, 1, ISOLATED)) {
                    isolated.ready();
                    run(namespaces.on(1), "peers", "add", address, "--data", ISOLATED);
                    String id = run(
                            namespaces.on(0), "peers", "anchor", "--wallet=village/founder.wallet", "--data", ANCHORED);
                    Curl.awaitFinal(namespaces.on(1), directory.resolve(ISOLATED), id);
                    isolated.kill();
                }
                loseAddressBook();

                try (Kindling isolated = startPeer(namespaces, 1, ISOLATED)) {
                    isolated.ready();

                    Patience.within(JOINED)
                            .until(
                                    "it has joined",
                                    () -> ofIsolated(namespaces, "/v1/status")
                                                    .path("links")
                                                    .asInt()
                                            > 0);
                    assertThat(ofIsolated(namespaces, "/v1/discovery").toString())
                            .contains("records found: 1");
                }
            }
        }
    }

    private Kindling startPeer(NetworkNamespaces namespaces, int machine, String data, String... more)
            throws IOException {
        List<String> line = new ArrayList<>(List.of("peer", "--network", "village", "--data", data, "--json"));

        line.addAll(List.of(more));
        return Kindling.start(namespaces.on(machine), directory, line.toArray(String[]::new));
    }

    private String run(List<String> on, String... words) throws Exception {
        Kindling.Said said = Kindling.start(on, directory, words).end();
        assertThat(said.exitCode()).as(said.err()).isZero();
        return said.out().strip();
    }

    private void loseAddressBook() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve(ISOLATED))) {
            for (Path file : files.filter(one -> one.getFileName().toString().startsWith("address.book"))
                    .toList()) {
                Files.delete(file);
            }
        }
    }

    private JsonNode ofIsolated(NetworkNamespaces namespaces, String route) throws Exception {
        return Curl.api(namespaces.on(1), directory.resolve(ISOLATED), route);
    }
}
