package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Errors of commands: one sentence with a remedy on stderr, a specific exit code, no stack trace, and nothing on
 * stdout.
 */
@Tag("processes")
final class ExitCodesIT {
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final int NOT_READY = 3;
    private static final int REFUSED = 4;

    @TempDir
    private Path directory;

    private final Map<Kindling, Expectation> running = new LinkedHashMap<>();

    private record Expectation(int exitCode, List<String> words) {}

    @AfterEach
    void stopProcesses() throws Exception {
        for (Kindling process : running.keySet()) {
            process.close();
        }
    }

    @Test
    void closedPipeIsNoErrorButAFullDiskIs() throws Exception {
        List<String> reader = List.of("bash", "-c", "set -o pipefail; \"$@\" | true", "bash");
        List<String> fullDisk = List.of("sh", "-c", "exec \"$@\" > /dev/full", "sh");

        Kindling.Said unread = Kindling.start(reader, directory, "options").end();
        Kindling.Said unwritten = Kindling.start(fullDisk, directory, "options").end();

        assertThat(unread.err()).isEmpty();
        assertThat(unread.exitCode()).isZero();
        assertThat(unwritten.err()).contains("could not write all output");
        assertThat(unwritten.exitCode()).isEqualTo(FAILED);
    }

    @Test
    void invalidArgumentsAreUsageErrors() throws Exception {
        NetworkFiles.write(directory.resolve("village"), network("village"));
        String foreignAddress = Address.of(DevKeys.key("any", 1).publicKey()).text("xx");

        expect(USAGE, List.of("peeer"), "peeer");
        expect(USAGE, List.of("peeer"), "peeer", "--help");
        expect(USAGE, List.of("list"), "tracker", "networks", "list", "--help");
        expect(USAGE, List.of("nowhere", "network create"), "peer", "--network", "nowhere", "--data", "me");
        expect(USAGE, List.of("no-such", "kindling:"), "peer", "--join", "no-such", "--data", "me");
        expect(
                USAGE,
                List.of("--reward-to", "--mine"),
                "peer",
                "--network",
                "village",
                "--data",
                "me",
                "--reward-to",
                foreignAddress);
        expect(
                USAGE,
                List.of("--tracker", "127.0.0.1:7070", "udp://HOST:PORT"),
                "peer",
                "--network",
                "village",
                "--data",
                "me",
                "--tracker",
                "127.0.0.1:7070");
        WalletFile.create(directory.resolve("mine.wallet"), DevKeys.key("any", 2));
        String[] send = {"wallet", "send", "mine.wallet", "--notarise", "mine.wallet", "--data", "me"};
        expect(USAGE, List.of("--nonce", "-1"), with(send, "--nonce", "-1"));
        expect(USAGE, List.of("does not belong to a network yet", "--join"), "peer", "--data", "fresh");
        joinVillage("miner");
        String[] mine = {"peer", "--mine", "--reward-to"};
        expect(
                USAGE,
                List.of(foreignAddress, "not an address of this network"),
                with(mine, foreignAddress, "--data", "miner"));
        expect(
                USAGE,
                List.of("'kd1foo'", "not an address of this network"),
                with(mine, "kd1foo", "--network", "village", "--data", "me"));
        expect(USAGE, List.of("mine.wallet", "is not a directory"), "peer", "--data", "mine.wallet");
        expect(USAGE, List.of("mine.wallet", "is not a directory"), "status", "--data", "mine.wallet");
        expect(USAGE, List.of("--data", "directory"), "up", "--data", "/");
        expect(USAGE, List.of("--api", "foo", "http://"), "status", "--api", "foo");
        expect(USAGE, List.of("--api", "--data"), "status", "--api", "http://127.0.0.1:1", "--data", "me");
        expect(USAGE, List.of("none.wallet", "wallet new"), "wallet", "address", "none.wallet");
        expect(USAGE, List.of("tracker-dies"), "lab", "run", "no-such-scenario");

        assertAll();
        assertThat(directory.resolve("new.wallet")).doesNotExist();
    }

    @Test
    void forbiddenActionsAreRefused() throws Exception {
        String capsule = new Capsule(
                        new NetworkId(Hash.sha256(new byte[0])),
                        List.of("http://127.0.0.1:1"),
                        List.of(),
                        new VouchedBlock(Height.GENESIS, Hash.ZERO))
                .text();
        WalletFile.create(directory.resolve("open.wallet"), DevKeys.key("any", 1));
        Files.setPosixFilePermissions(directory.resolve("open.wallet"), PosixFilePermissions.fromString("rw-r--r--"));
        Files.writeString(directory.resolve("torn.wallet"), "kindling-wallet-1 00", StandardCharsets.US_ASCII);
        Files.setPosixFilePermissions(directory.resolve("torn.wallet"), PosixFilePermissions.fromString("rw-------"));

        expect(REFUSED, List.of("capsule"), "peer", "--join", "kindling:abc", "--data", "me");
        expect(REFUSED, List.of("capsule"), "peer", "--join", mistyped(capsule), "--data", "me");
        expect(
                REFUSED,
                List.of("'torn.wallet' does not contain a capsule", "kindling capsule"),
                "peer",
                "--join",
                "torn.wallet",
                "--data",
                "new");
        expect(
                REFUSED,
                List.of("'torn.wallet' is not a network spec", "network create"),
                "peer",
                "--network",
                "torn.wallet",
                "--data",
                "new");
        NetworkFiles.write(directory.resolve("village"), network("village"));
        joinVillage("later");
        writeLaterFormat(directory.resolve("later").resolve("node.key"));
        expect(REFUSED, List.of("node.key has format 3", "start the version that wrote"), "peer", "--data", "later");
        Files.writeString(directory.resolve("later.wallet"), "kindling-wallet-3 00", StandardCharsets.US_ASCII);
        expect(
                REFUSED,
                List.of("later.wallet", "use the version that created it"),
                "wallet",
                "address",
                "later.wallet");
        expect(
                REFUSED,
                List.of("--network and --join name different networks", "'village'"),
                "peer",
                "--network",
                "village",
                "--join",
                capsule,
                "--data",
                "new");
        expect(REFUSED, List.of("open.wallet", "chmod 600"), "wallet", "address", "open.wallet");
        expect(REFUSED, List.of("torn.wallet", "backup"), "wallet", "address", "torn.wallet");
        expect(REFUSED, List.of("open.wallet", "another name"), "wallet", "new", "open.wallet");
        NetworkFiles.write(directory.resolve("town"), network("town"));
        joinVillage("me");
        joinVillage("home");
        String[] words = {"me", "village", "another data directory"};
        expect(REFUSED, List.of(words), "peer", "--network", "town", "--data", "me");
        expect(
                REFUSED,
                List.of("home", "village", "another data directory"),
                "peer",
                "--join",
                capsule,
                "--data",
                "home");

        assertAll();
        assertThat(directory.resolve("new")).doesNotExist();
    }

    @Test
    void unavailableResourcesAreFailures() throws Exception {
        NetworkFiles.write(directory.resolve("village"), network("village"));
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();

            String port = "port " + taken.getLocalPort();
            expect(FAILED, List.of(port, "in use", "--listen"), "tracker", "--listen", address);
            expect(
                    FAILED,
                    List.of("port", "in use"),
                    "peer",
                    "--network",
                    "village",
                    "--data",
                    "api",
                    "--api-listen",
                    address);
            expect(
                    FAILED,
                    List.of("in use", "--listen"),
                    "peer",
                    "--network",
                    "village",
                    "--data",
                    "links",
                    "--listen",
                    address);
            assertAll();
        }
    }

    /** 192.0.2.0/24 is reserved for documentation (RFC 5737), so no machine has such an address. */
    @Test
    void addressOfAnotherMachineIsRejected() throws Exception {
        NetworkFiles.write(directory.resolve("village"), network("village"));
        String[] founded = {"peer", "--network", "village"};
        String message = "192.0.2.7 is not an address of this machine";

        expect(FAILED, List.of(message, "--listen"), "tracker", "--listen", "192.0.2.7:7000");
        expect(FAILED, List.of(message, "--listen"), with(founded, "--data", "a", "--listen", "192.0.2.7:7000"));
        expect(
                FAILED,
                List.of(message, "--api-listen"),
                with(founded, "--data", "b", "--api-listen", "192.0.2.7:7000"));

        assertAll();
    }

    @Test
    void peerThatCannotListenClosesItsFilesProperly() throws Exception {
        NetworkFiles.write(directory.resolve("village"), network("village"));
        String[] line = {"peer", "--network", "village", "--data", "me", "--listen", "192.0.2.7:7000"};

        for (int attempt = 1; attempt <= 2; attempt++) {
            Kindling.Said said = InJvm.run(directory, line);

            assertThat(said.exitCode()).as(said.err()).isEqualTo(FAILED);
            assertThat(said.err()).doesNotContain("made-again", "ended suddenly", "WARN");
        }
    }

    @Test
    void runningPeerIsNotStartedTwice() throws Exception {
        try (PeerFiles taken = PeerFiles.open(directory.resolve("peer-1"), report -> {})) {
            NetworkFiles.write(directory, network("village"));
            taken.store(network("village"), Runnable::run).close();

            expectOfProcess(REFUSED, List.of("peer-1", "in use"), "peer", "--data", "peer-1");
            expectOfProcess(REFUSED, List.of("already running"), "up", "--data", ".");

            assertAll();
        }
    }

    @Test
    void unreachablePeerIsNotReady() throws Exception {
        expectOfProcess(
                NOT_READY, List.of("http://127.0.0.1:1", "is it running?"), "status", "--api", "http://127.0.0.1:1");
        expect(NOT_READY, List.of("nowhere", "data directory"), "status", "--data", "nowhere");
        joinVillage("left");
        expect(NOT_READY, List.of("not running", "kindling peer --data left"), "status", "--data", "left");
        joinVillage("killed");
        Files.writeString(directory.resolve("killed").resolve("api.url"), "http://127.0.0.1:1");
        expect(NOT_READY, List.of("not running", "kindling peer --data killed"), "status", "--data", "killed");
        expect(
                NOT_READY,
                List.of("timed out after 1 s"),
                "status",
                "--api",
                "http://127.0.0.1:1",
                "--ready",
                "--timeout",
                "1");

        assertAll();
    }

    @Test
    void missingSettingsFileIsReported() throws Exception {
        Kindling process = Kindling.start(directory, Map.of("KINDLING_CONFIG", "gone.properties"), "version");
        running.put(process, new Expectation(USAGE, List.of("KINDLING_CONFIG", "gone.properties")));

        assertAll();
    }

    private void joinVillage(String name) throws Exception {
        try (PeerFiles dataDirectory = PeerFiles.open(directory.resolve(name), report -> {})) {
            dataDirectory.nodeKey(new SecureRandom());
            dataDirectory.store(network("village"), Runnable::run).close();
        }
    }

    private void expect(int exitCode, List<String> words, String... line) throws Exception {
        running.put(InJvm.start(directory, line), new Expectation(exitCode, words));
    }

    /** For locks, and once for each exit code, which must reach the shell. */
    private void expectOfProcess(int exitCode, List<String> words, String... line) throws Exception {
        running.put(Kindling.start(directory, line), new Expectation(exitCode, words));
    }

    private void assertAll() throws Exception {
        List<Kindling> processes = new ArrayList<>(running.keySet());
        for (Kindling process : processes) {
            Kindling.Said said = process.end();
            Expectation expected = running.get(process);
            assertThat(said.exitCode()).as("%s: %s", said.line(), said.err()).isEqualTo(expected.exitCode());
            assertThat(said.out()).as(said.line()).isEmpty();
            assertThat(said.err().replace(directory + "/", ""))
                    .as(said.line())
                    .contains(expected.words())
                    .doesNotContain("\tat ", "Exception", "not a message");
        }
    }

    private static String[] with(String[] line, String... more) {
        List<String> all = new ArrayList<>(List.of(line));
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    private static NetworkSpec network(String name) {
        return MinedNetwork.spec(
                new MinedNetwork.Plan(name, "kd", 1_700_000_000_000L, 1_000, 20_000, 1_000, 50, List.of()));
    }

    /** Writes an empty file of the layout that node.key and others have, with the next format version. */
    private static void writeLaterFormat(Path file) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(20);
        content.put("KINDFIL\0".getBytes(StandardCharsets.US_ASCII)).putInt(3).putInt(0);
        CRC32C checksum = new CRC32C();
        checksum.update(content.array(), 0, content.position());
        Files.write(file, content.putInt((int) checksum.getValue()).array());
    }

    /** Swaps two neighbouring characters, as a typing error does. */
    private static String mistyped(String capsule) {
        int at = capsule.length() - 12;
        while (capsule.charAt(at) == capsule.charAt(at + 1)) {
            at--;
        }
        return capsule.substring(0, at) + capsule.charAt(at + 1) + capsule.charAt(at) + capsule.substring(at + 2);
    }
}
