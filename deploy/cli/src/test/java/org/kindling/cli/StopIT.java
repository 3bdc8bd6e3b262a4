package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.lifecycle.StopRequest;
import org.kindling.cli.localnet.UpCommand;
import org.kindling.cli.support.ExitCode;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Height;
import org.kindling.tracker.Patience;

/** {@code kindling stop}, and the start of a stopped peer without any option. */
@Tag("processes")
final class StopIT {
    @TempDir
    private Path directory;

    @Test
    void peerStartsAgainWithoutOptions() throws Exception {
        Path data = directory.resolve("kindling/peer");
        createNetwork();
        JsonNode first;
        try (Kindling peer = Kindling.start(
                directory, "peer", "--network", "v", "--validator", "v/validator-1.wallet", "--remember", "--json")) {
            first = peer.ready();

            assertThat(InJvm.ask(directory, "stop", "--json").path("wasRunning").asBoolean())
                    .isTrue();
            assertThat(peer.end().exitCode()).isZero();
        }
        assertThat(stop(data).out()).contains("nothing is running");
        Files.createFile(data.resolve("stop.request"));

        try (Kindling peer = InJvm.start(directory, "peer", "--json")) {
            JsonNode again = peer.ready();

            assertThat(again.path("validator").path("key"))
                    .isEqualTo(first.path("validator").path("key"));
            assertThat(InJvm.ask(directory, "status", "--json").path("node")).isEqualTo(first.path("node"));
        }
    }

    /** As for a peer in a container, whose number is that of another process outside. */
    @Test
    void processWithTheNumberInTheLockIsLeftAloneAndEndsWithItsParent() throws Exception {
        Process parent = new ProcessBuilder("cat").start();
        Map<String, String> child = Map.of("JDK_JAVA_OPTIONS", "-Dkindling.parent=" + parent.pid());
        createNetwork();
        try (Kindling meant = Kindling.start(directory, "peer", "--network", "v", "--data", "a", "--json");
                Kindling other = Kindling.start(directory, child, "peer", "--network", "v", "--data", "b", "--json")) {
            meant.ready();
            other.ready();
            Files.writeString(directory.resolve("a/lock"), Long.toString(other.pid()));

            CommandOutput output = stop(directory.resolve("a"));

            assertThat(output.exitCode()).as(output.err()).isZero();
            assertThat(meant.end().exitCode()).isZero();
            assertThat(Kindling.api(directory.resolve("b")).find("/livez")).isPresent();

            parent.destroyForcibly();
            assertThat(other.end().exitCode()).isZero();
        }
    }

    /** A lock without a number leaves no process to signal, as on Windows. */
    @Test
    @Tag("long")
    void startingPeerStopsWithoutASignal() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Door door = new Door(
                    NodeId.of(KeyPair.generate(new SecureRandom()).publicKey()),
                    new Endpoint("127.0.0.1", silent.getLocalPort()));
            Capsule capsule = new Capsule(
                    new NetworkId(Hash.ZERO), List.of(), List.of(door), new VouchedBlock(Height.GENESIS, Hash.ZERO));
            try (Kindling peer = Kindling.start(directory, "peer", "--join", capsule.text(), "--data", "a")) {
                Patience.until("it asks", () -> peer.story().contains("asks the peers and trackers"));
                Files.writeString(directory.resolve("a/lock"), "");

                assertThat(stop(directory.resolve("a")).exitCode()).isZero();

                assertThat(peer.end().err()).contains("stopped before it was ready");
            }
        }
    }

    @Test
    @Tag("long")
    void demonstrationStopsWithoutASignal() throws Exception {
        Map<String, String> temporary = Map.of("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + directory);
        try (Kindling demo =
                Kindling.start(directory, temporary, "demo", "--peers", "3", "--duration", "1h", "--json")) {
            Patience.until("it names its data", () -> demo.story().contains("removed at the end"));
            Path data = Path.of(demo.story().replaceAll("(?s).* data +(.*) .removed at the end.*", "$1"));

            new StopRequest(UpCommand.lockDirectory(data)).send();

            demo.end();
            assertThat(data).doesNotExist();
        }
    }

    @Test
    void networkStopsOnlyAsAWhole() throws Exception {
        try (Kindling up = Kindling.start(directory, "up", "--peers", "2", "--data", "net", "--json")) {
            up.ready();

            CommandOutput part = stop(directory.resolve("net/peer-2"));
            assertThat(part.exitCode()).isEqualTo(ExitCode.REFUSED.code());
            assertThat(part.err()).contains("kindling stop --data " + directory.resolve("net"));

            assertThat(stop(directory.resolve("net")).exitCode()).isZero();
            assertThat(up.end().exitCode()).isZero();
        }
    }

    @Test
    void eachServiceWithADirectoryOfItsOwnStops() throws Exception {
        createNetwork();
        Map<TopCommand, String> lines = new LinkedHashMap<>();
        lines.put(TopCommand.INIT, "club");
        lines.put(TopCommand.JOIN, "ben.txt");
        lines.put(TopCommand.PEER, "--network v");
        lines.put(TopCommand.TRACKER, "");
        lines.put(TopCommand.HOST, "--tracker-listen 127.0.0.1:0 --network v");
        assertThat(TopCommand.installed())
                .filteredOn(TopCommand::isService)
                .as("the services, each of which needs a line here")
                .hasSameElementsAs(lines.keySet());
        Map<TopCommand, Kindling> running = new LinkedHashMap<>();
        try {
            for (TopCommand service : lines.keySet()) {
                String line = service.word() + " --data " + service.word() + " --listen 127.0.0.1:0 --json "
                        + lines.get(service);
                running.put(service, Kindling.start(directory, line.strip().split(" ", -1)));
                if (service == TopCommand.INIT) {
                    running.get(service).ready();
                    InJvm.ask(
                            directory,
                            "invite create --admin-key club/founder.wallet --data init --save ben.txt --json"
                                    .split(" ", -1));
                }
            }
            for (Kindling process : running.values()) {
                process.ready();
            }

            for (TopCommand service : running.keySet()) {
                CommandOutput output = stop(directory.resolve(service.word()));

                assertThat(output.exitCode()).as(output.err()).isZero();
                assertThat(running.get(service).end().exitCode())
                        .as(service.word())
                        .isZero();
            }
        } finally {
            running.values().forEach(Kindling::close);
        }
    }

    @Test
    void interruptedCommandEndsWithJson() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Kindling status = Kindling.start(
                        directory,
                        "status",
                        "--ready",
                        "--json",
                        "--api",
                        "http://127.0.0.1:" + silent.getLocalPort())) {
            silent.setSoTimeout(240_000);
            try (Socket asked = silent.accept()) {
                Kindling.Said said = status.interrupt();

                JsonNode failure = new CommandOutput(said.exitCode(), said.out(), said.err()).failure();
                assertThat(failure.path("reason").asText()).isEqualTo("interrupted");
            }
        }
    }

    @Test
    void misspeltDirectoryIsAnError() {
        assertThat(stop(directory.resolve("none")).exitCode()).isEqualTo(ExitCode.USAGE.code());
    }

    private void createNetwork() {
        assertThat(CommandOutput.by(
                                "network",
                                "create",
                                "v",
                                "--out",
                                directory.resolve("v").toString())
                        .exitCode())
                .isZero();
    }

    private static CommandOutput stop(Path data) {
        return CommandOutput.by("stop", "--data", data.toString(), "--timeout", "200");
    }
}
