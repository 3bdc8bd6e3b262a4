package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.Production;
import org.kindling.peer.shell.api.wallet.PublicOptions;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.tracker.Patience;

/** A network with one validator, whose peers run in this process. */
final class ClubFixture implements AutoCloseable {
    private final Path directory;
    private final Facilities facilities = Facilities.open();
    private final Map<String, RunningPeer> peers = new LinkedHashMap<>();

    ClubFixture(Path directory, String profile, String... options) {
        this.directory = directory;
        succeed(Stream.concat(
                        Stream.of(
                                "network",
                                "create",
                                "club",
                                "--profile",
                                profile,
                                "--slot",
                                "500ms",
                                "--out",
                                path("club")),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    static CommandOutput succeed(String... line) {
        CommandOutput output = CommandOutput.by(line);
        assertThat(output.exitCode()).as(output.err()).isZero();
        return output;
    }

    String path(String name) {
        return directory.resolve(name).toString();
    }

    PeerOptions options(String name) {
        return PeerOptions.in(directory.resolve(name));
    }

    /** Starts the validator in {@code me}, and waits until it has voted. */
    RunningPeer startValidator() throws IOException {
        Path wallet = directory.resolve("club/validator-1.wallet");
        PeerOptions founder = NetworkFiles.foundersInvitation(directory.resolve("club"))
                .map(file -> options("me").invitedBy(CapsuleArgument.read(file.toString())))
                .orElse(options("me"));
        RunningPeer peer = start(founder.of(NetworkFiles.read(directory.resolve("club")))
                .validating(WalletFile.read(wallet))
                .recordingSignaturesIn(Production.signerRecordOf(wallet)));
        until(
                "me",
                "a block is final",
                status -> status.path("finality").path("final").path("height").asLong() > 0);
        return peer;
    }

    /** Starts a peer with a new invitation, and waits until it is a member. */
    RunningPeer join(String name, String role) throws Exception {
        String invitation =
                decide("invite", "create", "--role", role, "--name", name).out().strip();
        RunningPeer peer = start(options(name).invitedBy(Capsule.parse(invitation)));
        until(
                name,
                "it has joined",
                status -> status.path("membership").path("role").asText().equals(role));
        return peer;
    }

    /** Runs a command as the founder. */
    CommandOutput decide(String... command) {
        return succeed(Stream.concat(
                        Stream.of(command), Stream.of("--data", path("me"), "--admin-key", path("club/founder.wallet")))
                .toArray(String[]::new));
    }

    RunningPeer start(PeerOptions options) {
        RunningPeer peer = RunningPeer.start(facilities, options, RunningPeer.ApiAddress.ANY_LOOPBACK_PORT);
        peers.put(options.directory().getFileName().toString(), peer);
        return peer;
    }

    WalletUrl serveWallets(RunningPeer peer) {
        peer.serveWallets(facilities, PublicOptions.plain("127.0.0.1", 0));
        return peer.walletUrl().orElseThrow();
    }

    void stop(String name) {
        peers.remove(name).close();
    }

    JsonNode status(String name) throws IOException {
        return peers.get(name).client().read("/v1/status");
    }

    void until(String name, String what, Predicate<JsonNode> isReached) throws IOException {
        Patience.until(name + ": " + what, () -> isReached.test(status(name)));
    }

    /** Runs a command that only asks a peer, such as {@code doctor}. */
    String ask(String name, String command) {
        return CommandOutput.by(command, "--api", peers.get(name).apiUrl()).out();
    }

    @Override
    public void close() {
        RunningPeer.closeAll(List.copyOf(peers.values()));
        Await.result(facilities.close(), "the workers did not stop");
    }
}
