package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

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
        Kindling.ask(
                directory,
                "network",
                "create",
                "village",
                "--out",
                "village",
                "--consensus",
                "pow",
                "--interval",
                "1",
                "--json");
        try (NetworkNamespaces namespaces = NetworkNamespaces.apart(2)) {
            String address = namespaces.address(0) + ":7000";
            try (Kindling anchored = startPeer(namespaces, 0, ANCHORED, "--listen", address, "--mine")) {
                anchored.ready();
                try (Kindling isolated = startPeer(namespaces, 1, ISOLATED)) {
                    isolated.ready();
                    Kindling.ask(directory, "peers", "add", address, "--data", ISOLATED, "--json");
                    anchor();
                    Patience.until(
                            "the guest has the block with the address", () -> height(ISOLATED) >= height(ANCHORED));
                    isolated.kill();
                }
                loseAddressBook();

                try (Kindling isolated = startPeer(namespaces, 1, ISOLATED)) {
                    isolated.ready();

                    Patience.within(JOINED).until("it has joined", () -> links(ISOLATED) > 0);
                    assertThat(Kindling.api(directory.resolve(ISOLATED))
                                    .read("/v1/discovery")
                                    .toString())
                            .contains("records found: 1");
                }
            }
        }
    }

    private Kindling startPeer(NetworkNamespaces namespaces, int machine, String data, String... more)
            throws IOException {
        List<String> line = new ArrayList<>(List.of(
                "peer",
                "--network",
                "village",
                "--data",
                data,
                "--api-listen",
                namespaces.desk(machine) + ":7001",
                "--json"));
        line.addAll(List.of(more));
        return Kindling.start(namespaces.on(machine), directory, line.toArray(String[]::new));
    }

    private void anchor() throws Exception {
        Kindling.Said anchored =
                Kindling.run(directory, "peers", "anchor", "--wallet", "village/founder.wallet", "--data", ANCHORED);
        assertThat(anchored.exitCode()).as(anchored.err()).isZero();
        Kindling.Said included =
                Kindling.run(directory, "tx", anchored.out().strip(), "--wait", "available:1", "--data", ANCHORED);
        assertThat(included.exitCode()).as(included.err()).isZero();
    }

    private void loseAddressBook() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve(ISOLATED))) {
            for (Path file : files.filter(one -> one.getFileName().toString().startsWith("address.book"))
                    .toList()) {
                Files.delete(file);
            }
        }
    }

    private long height(String data) throws IOException {
        return Kindling.api(directory.resolve(data))
                .read("/v1/head")
                .path("height")
                .asLong();
    }

    private int links(String data) throws IOException {
        return Kindling.api(directory.resolve(data))
                .read("/v1/status")
                .path("links")
                .asInt();
    }
}
