package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.RecordedReports;
import org.kindling.peer.shell.disk.TestBlocks;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.NetworkSpec;

/** A directory that a peer has used, from which a file was then deleted. */
final class MissingFilesTest {
    private final SecureRandom chance = new SecureRandom();
    private final RecordedReports reports = new RecordedReports();

    @TempDir
    private Path path;

    private PublicKey key;
    private String token;

    @BeforeEach
    void useDirectory() throws IOException {
        try (PeerFiles directory = open()) {
            key = directory.nodeKey(chance).publicKey();
            token = directory.apiToken(chance);
            try (Store store = store(directory, TestBlocks.SPEC)) {
                store.persist(List.of(
                        new StoredEntry.CheckedBlock(TestBlocks.chain(1, 0).get(0)),
                        new StoredEntry.RecordSequence(1)));
            }
        }
        assertThat(reports.lines()).isEmpty();
    }

    @Test
    void aMissingBlockLogIsReportedAndCreatedAgain() throws IOException {
        Files.delete(path.resolve("blocks.log"));

        useDirectoryAgain();

        assertThat(reports.lines())
                .contains("missing file=blocks.log is missing although network.spec, network.spec.old, own.log exist;"
                        + " an empty one is created, and the blocks are fetched from peers again");
        assertThat(path.resolve("blocks.log")).exists();
    }

    @Test
    void aMissingOwnLogIsReportedAndCreatedAgain() throws IOException {
        Files.delete(path.resolve("own.log"));

        useDirectoryAgain();

        assertThat(reports.lines()).singleElement().asString().startsWith("missing file=own.log ");
    }

    @Test
    void snapshotsAloneShowThatTheBlockLogIsMissing() throws IOException {
        for (String name : List.of("blocks.log", "own.log", "network.spec", "network.spec.old")) {
            Files.delete(path.resolve(name));
        }
        Files.write(path.resolve("snapshots").resolve("000000001000-0011223344556677.snap"), new byte[1]);

        useDirectoryAgain();

        assertThat(reports.lines())
                .anyMatch(line -> line.startsWith("missing file=blocks.log is missing although snapshots exists"));
    }

    @Test
    void aMissingTokenIsReportedAndReplaced() throws IOException {
        Files.delete(path.resolve("api.token"));

        useDirectoryAgain();

        assertThat(reports.lines()).singleElement().asString().startsWith("missing file=api.token ");
        assertThat(token)
                .matches("[0-9a-f]{64}")
                .isNotEqualTo(Files.readString(path.resolve("api.token")).strip());
    }

    @Test
    void aTokenThatIsNotAsciiIsReportedAndReplaced() throws IOException {
        Files.write(path.resolve("api.token"), new byte[] {(byte) 0xC3, 0x28, (byte) 0xFF, 0});

        useDirectoryAgain();

        assertThat(reports.kinds()).containsExactly(DiskReport.Kind.IGNORED);
        assertThat(Files.readString(path.resolve("api.token"))).matches("[0-9a-f]{64}\n");
    }

    @Test
    void aLockFileThatIsNotAsciiDoesNotPreventLocking() throws IOException {
        Files.write(path.resolve("lock"), new byte[] {(byte) 0xC3, 0x28});

        useDirectoryAgain();

        assertThat(reports.lines()).isEmpty();
    }

    @Test
    void aMissingKeyIsNotReplacedWhileOtherFilesOfAPeerExist() throws IOException {
        Files.delete(path.resolve("node.key"));

        try (PeerFiles directory = open()) {
            assertThatThrownBy(() -> directory.nodeKey(chance))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("node.key is missing although network.spec, network.spec.old, blocks.log")
                    .hasMessageContaining("restore it from a backup, or remove these files too");
        }
        assertThat(path.resolve("node.key")).doesNotExist();
    }

    @Test
    void anotherIdentityBeginsOnceTheFilesNamedAreRemoved() throws IOException {
        for (String name : List.of("node.key", "network.spec", "network.spec.old", "blocks.log")) {
            Files.delete(path.resolve(name));
        }

        try (PeerFiles directory = open()) {
            assertThat(directory.nodeKey(chance).publicKey()).isNotEqualTo(key);
        }
    }

    @Test
    void aDamagedNetworkSpecIsRestoredFromItsCopy() throws IOException {
        Files.writeString(path.resolve("network.spec"), "rot");
        try (PeerFiles directory = open()) {
            assertThat(directory.networkSpec()).contains(TestBlocks.SPEC);
            store(directory, TestBlocks.SPEC).close();
        }
        Files.delete(path.resolve("network.spec.old"));

        try (PeerFiles directory = open()) {
            assertThat(directory.networkSpec()).contains(TestBlocks.SPEC);
        }
        assertThat(reports.kinds()).containsOnly(DiskReport.Kind.IGNORED);
    }

    @Test
    void aNetworkSpecDamagedWithItsCopyIsReportedWithARemedy() throws IOException {
        Files.writeString(path.resolve("network.spec"), "rot", StandardCharsets.US_ASCII);
        Files.writeString(path.resolve("network.spec.old"), "rot", StandardCharsets.US_ASCII);

        try (PeerFiles directory = open()) {
            assertThat(directory.networkSpec()).isEmpty();
            assertThat(directory.whyNoNetwork())
                    .startsWith(path.resolve("network.spec") + " is damaged")
                    .contains("name the network again");
        }
    }

    @Test
    void aDamagedNetworkSpecIsNotReplacedByThatOfAnotherNetwork() throws IOException {
        Files.writeString(path.resolve("network.spec"), "rot");
        Files.writeString(path.resolve("network.spec.old"), "rot");
        NetworkSpec other = new NetworkSpec(
                "other-net",
                1,
                "oth",
                0,
                TestBlocks.SPEC.rules(),
                TestBlocks.SPEC.blockReward(),
                TestBlocks.SPEC.feePerKibMin(),
                List.of());

        try (PeerFiles directory = open()) {
            assertThatThrownBy(() -> store(directory, other)).hasMessageContaining("belongs to network");

            store(directory, TestBlocks.SPEC).close();
            assertThat(directory.networkSpec()).contains(TestBlocks.SPEC);
        }
    }

    private void useDirectoryAgain() throws IOException {
        try (PeerFiles directory = open()) {
            assertThat(directory.nodeKey(chance).publicKey()).isEqualTo(key);
            directory.apiToken(chance);
            store(directory, TestBlocks.SPEC).close();
        }
    }

    private PeerFiles open() throws IOException {
        return PeerFiles.open(path, reports);
    }

    private static Store store(PeerFiles directory, NetworkSpec spec) throws IOException {
        return directory.store(spec, Runnable::run);
    }
}
