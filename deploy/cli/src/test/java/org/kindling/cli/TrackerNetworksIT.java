package org.kindling.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.tracker.ServedNetworksAnswer;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.tracker.TrackerAdministration;
import org.kindling.files.DirectoryLock;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** The commands that manage the networks of a running tracker. */
@Tag("processes")
final class TrackerNetworksIT {
    private static final NetworkId OTHER = new NetworkId(Hash.sha256(new byte[] {7}));

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    private Path directoryPath;

    @Test
    void servedNetworksCanBeChangedAndSurviveAKill() throws Exception {
        NetworkSpec village = village();
        String data = directoryPath.resolve("t").toString();
        String spec = directoryPath.resolve("village").toString();
        try (Kindling tracker = start("--data", data, "--only", spec)) {
            String url = tracker.ready().path("tracker").asText();
            assertThat(announce(url, village.id())).contains("8:interval");
            assertThat(announce(url, OTHER)).contains("failure reason");

            CommandOutput added = CommandOutput.by("tracker", "networks", "add", OTHER.hex(), "--data", data, "--json");

            assertThat(added.exitCode()).as(added.err()).isZero();
            assertThat(announce(url, OTHER)).contains("8:interval");
        }
        try (Kindling tracker = start("--data", data)) {
            String url = tracker.ready().path("tracker").asText();
            assertThat(announce(url, new NetworkId(Hash.ZERO))).contains("failure reason");

            JsonNode networks = listed("tracker", "networks", "--data", data, "--json");

            assertThat(networks.path("mode").asText()).isEqualTo("whitelist");
            assertThat(networks.path("networks")).hasSize(2);
            assertThat(networks.path("networks").findValuesAsText("network"))
                    .containsExactlyInAnyOrder(village.id().hex(), OTHER.hex());
            assertThat(CommandOutput.by("tracker", "networks", "remove", spec, "--data", data)
                            .out())
                    .contains("1 network is on the whitelist");
            assertThat(CommandOutput.by("tracker", "networks", "remove", OTHER.hex(), "--data", data)
                            .out())
                    .contains("no network is served");
            assertThat(CommandOutput.by("tracker", "networks", "add", OTHER.hex(), "--data", data)
                            .exitCode())
                    .isZero();
            assertThat(CommandOutput.by("tracker", "networks", "mode", "open", "--data", data)
                            .out())
                    .startsWith("open: every network is served");
            assertThat(CommandOutput.by("tracker", "networks", "drop", OTHER.hex(), "--data", data)
                            .out())
                    .startsWith("removed 0 peers");
            assertThat(CommandOutput.by("tracker", "networks", "--data", data).out())
                    .contains(OTHER.hex());
        }
        for (String name : List.of("networks", "admin.token", "admin.url", "tracker.key")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directoryPath.resolve("t/" + name))))
                    .as(name)
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void whitelistIsReadAgainAtSighup() throws Exception {
        assumeFalse(isHangupIgnored(), "programs started by nohup cannot handle SIGHUP");
        String data = directoryPath.resolve("t").toString();
        try (Kindling tracker = start("--data", data, "--only", OTHER.hex())) {
            String url = tracker.ready().path("tracker").asText();
            NetworkId torrent = new NetworkId(Hash.ZERO);
            assertThat(announce(url, torrent)).contains("failure reason");

            Files.writeString(directoryPath.resolve("t/networks"), "whitelist\n" + InfoHash.of(torrent) + "\n");
            new ProcessBuilder("kill", "-HUP", "" + tracker.pid()).start().waitFor();

            Patience.until(
                    "the torrent is served", () -> !announce(url, torrent).contains("failure reason"));
            assertThat(announce(url, OTHER)).contains("failure reason");
        }
    }

    @Test
    void blocklistIsReadAgainAtSighup() throws Exception {
        assumeFalse(isHangupIgnored(), "programs started by nohup cannot handle SIGHUP");
        NetworkId blocked = new NetworkId(Hash.ZERO);
        Path list = Files.writeString(
                directoryPath.resolve("blocked.txt"),
                InfoHash.of(OTHER).toString().toUpperCase(Locale.ROOT) + "\r\n");
        try (Kindling tracker = start("--blocklist", list.toString())) {
            String url = tracker.ready().path("tracker").asText();
            assertThat(announce(url, OTHER)).contains("failure reason");
            assertThat(announce(url, blocked)).contains("8:interval");

            Files.writeString(list, InfoHash.of(blocked) + "\nnonsense\n");
            new ProcessBuilder("kill", "-HUP", "" + tracker.pid()).start().waitFor();

            Patience.until(
                    "the other torrent is refused", () -> announce(url, blocked).contains("failure reason"));
            assertThat(announce(url, OTHER)).contains("8:interval");
            Patience.until(
                    "the tracker reports it",
                    () -> tracker.story().contains("SIGHUP: refuses 1 torrent on the blocklist; ignored 1 line"));
            assertThat(tracker.story()).contains("blocked.txt:2");
        }
    }

    @Test
    void blocklistIsReadAgainWithoutASignal() throws Exception {
        Path list = Files.writeString(directoryPath.resolve("blocked.txt"), "");
        Path data = directoryPath.resolve("t");
        try (Kindling tracker = inJvm("--blocklist", list.toString(), "--data", data.toString())) {
            String url = tracker.ready().path("tracker").asText();

            Files.writeString(list, InfoHash.of(OTHER) + "\n");
            Files.createFile(data.resolve("reload"));

            Patience.until("the tracker reports it", () -> tracker.story().contains("refuses 1 torrent"));
            assertThat(announce(url, OTHER)).contains("failure reason");
        }
    }

    /** Child processes inherit this. */
    private static boolean isHangupIgnored() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith("SigIgn:"))
                .anyMatch(line -> Long.parseUnsignedLong(line.substring(7).strip(), 16) % 2 == 1);
    }

    @Test
    void adminApiWorksWithAddressAndToken() throws Exception {
        try (Kindling tracker = start("--admin", "127.0.0.1:0")) {
            JsonNode ready = tracker.ready();
            String at = ready.path("admin").asText().substring("http://".length());
            String token = ready.path("adminToken").asText();
            Path wrong = Files.writeString(directoryPath.resolve("wrong"), "nonsense");

            assertThat(listed("tracker", "networks", "--admin", at, "--token-file", token, "--json")
                            .path("mode"))
                    .hasToString("\"open\"");
            refused(ExitCode.USAGE, "--token-file", "tracker", "networks", "--admin", at);
            refused(ExitCode.REFUSED, "admin.token", "tracker", "networks", "--admin", at, "--token-file", "" + wrong);
            tracker.interrupt();
            assertThat(Path.of(token)).doesNotExist();
        }
    }

    @Test
    void servedNetworksAreStoredOnlyIfTheTrackerStarts() throws Exception {
        String data = directoryPath.resolve("t").toString();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            Path storedNetworks = directoryPath.resolve("t/networks");

            List<Kindling.Said> refused = List.of(
                    inJvm("--data", data, "--only", OTHER.hex(), "--cluster-secret", "s")
                            .end(),
                    inJvm("--data", data, "--only", OTHER.hex(), "--admin", address)
                            .end(),
                    InJvm.run(directoryPath, "tracker", "--listen", address, "--data", data, "--only", OTHER.hex()));

            assertThat(refused).allSatisfy(said -> assertThat(said.exitCode()).isNotZero());
            assertThat(refused.get(2).err()).contains("--listen");
            assertThat(storedNetworks).doesNotExist();
            try (Kindling tracker = inJvm("--data", data, "--only", OTHER.hex())) {
                tracker.ready();
                assertThat(storedNetworks).content().contains(OTHER.hex());
            }
        }
    }

    @Test
    void dataDirectoryIsLockedByOneTracker() throws Exception {
        String data = directoryPath.resolve("t").toString();
        try (Kindling tracker = start("--data", data)) {
            tracker.ready();

            Kindling.Said second = inJvm("--data", data).end();

            assertThat(second.exitCode()).isEqualTo(ExitCode.REFUSED.code());
            assertThat(second.err())
                    .contains("is in use by another tracker (process " + tracker.pid() + ")", "choose another")
                    .doesNotContain("\tat ");
            assertThat(listed("tracker", "networks", "--data", data, "--json").path("mode"))
                    .hasToString("\"open\"");
        }
    }

    /** The tracker was killed, and another program listens on its port. */
    @Test
    void tokenIsSentOnlyToTheTrackerThatHoldsTheLock() throws Exception {
        String data = directoryPath.resolve("t").toString();
        try (Kindling tracker =
                start("--data", data, "--admin", FreePort.place().toString())) {
            tracker.ready();
            tracker.kill();
        }
        URI left = URI.create(
                Files.readString(directoryPath.resolve("t/admin.url")).strip());
        try (ServerSocket otherProgram = new ServerSocket(left.getPort(), 1, InetAddress.getLoopbackAddress())) {
            otherProgram.setSoTimeout(1);

            refused(ExitCode.NOT_READY, "is not running; start it", "tracker", "networks", "--data", data);

            assertThatThrownBy(otherProgram::accept).isInstanceOf(SocketTimeoutException.class);
        }
        try (Kindling again = start("--data", data)) {
            again.ready();
            assertThat(listed("tracker", "networks", "--data", data, "--json").path("mode"))
                    .hasToString("\"open\"");
        }
    }

    /**
     * The URL of the killed tracker still exists when the command starts. The command is held up while it reads the
     * token, and continues when the next tracker holds the lock.
     */
    @Test
    @EnabledOnOs(OS.LINUX)
    void tokenIsSentToATrackerThatTakesTheLockMeanwhile() throws Exception {
        Path directory = Files.createDirectory(directoryPath.resolve("t"));
        Path pipe = directory.resolve(TrackerAdministration.TOKEN_FILE);
        Path url = directory.resolve(TrackerAdministration.URL_FILE);
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        try (ServerSocket otherProgram = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                CannedResponses next = new CannedResponses(
                        Map.of("/v1/networks", SampleJson.text("{'mode':'open'}", ServedNetworksAnswer.class)))) {
            otherProgram.setSoTimeout(1);
            Files.writeString(url, "http://127.0.0.1:" + otherProgram.getLocalPort());
            try (Kindling command = Kindling.start(directoryPath, "tracker", "networks", "--data", "t", "--json");
                    OutputStream token = assertTimeoutPreemptively(PATIENCE, () -> Files.newOutputStream(pipe, WRITE));
                    DirectoryLock taken =
                            DirectoryLock.take(directory, "tracker", () -> Files.writeString(url, next.url()))) {
                token.write("secret".getBytes(US_ASCII));
                token.close();

                Kindling.Said said = command.end();

                assertThat(said.json().path("mode")).as(said.err()).hasToString("\"open\"");
                assertThatThrownBy(otherProgram::accept).isInstanceOf(SocketTimeoutException.class);
                assertThat(taken).isNotNull();
            }
        }
    }

    @Test
    void invalidRequestsAreExplained() throws Exception {
        Path wrong = Files.writeString(directoryPath.resolve("wrong"), "nonsense");
        Path damaged = Files.createDirectory(directoryPath.resolve("damaged"));
        Files.writeString(damaged.resolve("networks"), "whitelist\nabc\n");

        refused(ExitCode.USAGE, "no tracker given", "tracker", "networks");
        refused(ExitCode.USAGE, "neither a network id", "tracker", "networks", "add", "abc", "--data", "t");
        refused(ExitCode.USAGE, "neither a network id", "tracker", "--only", "abc");
        refused(ExitCode.USAGE, "not HOST:PORT", "tracker", "networks", "--admin", "here", "--token-file", "" + wrong);
        refused(ExitCode.NOT_READY, "running tracker", "tracker", "networks", "--data", directoryPath.toString());
        refused(
                ExitCode.NOT_READY,
                "no tracker answers",
                "tracker",
                "networks",
                "--admin",
                "127.0.0.1:1",
                "--token-file",
                "" + wrong);
        refused(ExitCode.FAILED, "is not a valid list of networks", "tracker", "--data", damaged.toString());
    }

    private Kindling start(String... more) throws Exception {
        return Kindling.start(directoryPath, line(more));
    }

    private Kindling inJvm(String... more) throws Exception {
        return InJvm.start(directoryPath, line(more));
    }

    private static String[] line(String... more) {
        String[] line = new String[more.length + 4];
        System.arraycopy(new String[] {"tracker", "--listen", "127.0.0.1:0", "--json"}, 0, line, 0, 4);
        System.arraycopy(more, 0, line, 4, more.length);
        return line;
    }

    private NetworkSpec village() {
        NetworkSpec village = MinedNetwork.spec(new MinedNetwork.Plan(
                "village", "kd", 1_700_000_000_000L, 10_000, 3_600_000, 100, 50, DevKeys.allocations("v", 1, 1)));
        NetworkFiles.write(directoryPath.resolve("village"), village);
        return village;
    }

    private static JsonNode listed(String... line) throws Exception {
        CommandOutput output = CommandOutput.by(line);
        assertThat(output.exitCode()).as(output.err()).isZero();
        return new ObjectMapper().readTree(output.out());
    }

    private static void refused(ExitCode code, String words, String... line) {
        CommandOutput output = CommandOutput.by(line);

        assertThat(output.err()).contains(words);
        assertThat(output.exitCode()).isEqualTo(code.code());
    }

    private static String announce(String tracker, NetworkId network) throws Exception {
        String hash = InfoHash.of(network).bytes().hex().replaceAll("(..)", "%$1");
        URI address =
                URI.create(tracker + "/announce?info_hash=" + hash + "&peer_id=-XX0000-abcdefghijkl&port=6881&left=0");
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
