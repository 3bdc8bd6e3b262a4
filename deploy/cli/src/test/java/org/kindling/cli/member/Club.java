package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.NodeKeyFile;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.tracker.Patience;

/** A private network whose peers and commands run in this process. The peer "me" carries the founding validator. */
final class Club implements AutoCloseable {
    private final Path directory;
    private final Facilities facilities = Facilities.open();
    private final Map<String, RunningPeer> running = new LinkedHashMap<>();

    /** @param more options of {@code network create} */
    Club(Path directory, String... more) throws IOException {
        this.directory = directory;
        List<String> line = new ArrayList<>(
                List.of("network", "create", "club", "--profile", "private", "--slot", "500ms", "--out", path("club")));
        line.addAll(List.of(more));
        succeeded(CommandOutput.by(line.toArray(String[]::new)));
        startFounder();
        awaitRole("me", "member");
    }

    String path(String name) {
        return directory.resolve(name).toString();
    }

    void startFounder() {
        Path network = directory.resolve("club");
        start(
                "me",
                PeerOptions.in(directory.resolve("me"))
                        .of(NetworkFiles.read(network))
                        .invitedBy(CapsuleArgument.read(path("club/founders.capsule")))
                        .validating(WalletFile.read(network.resolve("validator-1.wallet"))));
    }

    /** Invites a member, whose invitation is then in {@code NAME.invitation}, and waits until it has joined. */
    void join(String name) throws IOException {
        join(name, PeerOptions.in(directory.resolve(name)));
    }

    /** The same for a peer that runs with this wallet as {@code --validator}. */
    void joinWithWallet(String name, String wallet) throws IOException {
        join(name, PeerOptions.in(directory.resolve(name)).validating(WalletFile.read(Path.of(wallet))));
    }

    private void join(String name, PeerOptions options) throws IOException {
        succeeded(admin("invite", "create", "--name", name, "--save", path(name + ".invitation")));
        start(name, options.invitedBy(CapsuleArgument.read(path(name + ".invitation"))));
        awaitRole(name, "member");
    }

    void start(String name) {
        start(name, PeerOptions.in(directory.resolve(name)));
    }

    void start(String name, PeerOptions options) {
        running.put(name, RunningPeer.start(facilities, options, RunningPeer.ApiAddress.ANY_LOOPBACK_PORT));
    }

    void stop(String name) {
        running.remove(name).close();
    }

    /** Runs a command of the founder with the peer "me". */
    CommandOutput admin(String... words) {
        return adminAt("me", words);
    }

    CommandOutput adminAt(String peer, String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.addAll(List.of("--admin-key", path("club/founder.wallet")));
        return at(peer, line.toArray(String[]::new));
    }

    CommandOutput at(String peer, String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.addAll(List.of("--data", path(peer)));
        return CommandOutput.by(line.toArray(String[]::new));
    }

    static CommandOutput succeeded(CommandOutput output) {
        assertThat(output.exitCode()).as(output.err()).isZero();
        return output;
    }

    static JsonNode json(CommandOutput output) throws IOException {
        return new ObjectMapper().readTree(succeeded(output).out());
    }

    /** The key of a data directory or of a wallet. */
    String key(String name) {
        Path path = directory.resolve(name);
        return name.endsWith(".wallet")
                ? WalletFile.publicKey(path).hex()
                : NodeKeyFile.in(path).publicKey().orElseThrow().hex();
    }

    JsonNode read(String peer, String path) throws IOException {
        return running.get(peer).client().read(path);
    }

    /** Waits until "me" lists this data directory or wallet with this role. */
    void awaitRole(String name, String role) throws IOException {
        String key = key(name);
        Patience.until(name + " has the role " + role, () -> {
            for (JsonNode member : read("me", "/v1/members").path("members")) {
                if (member.path("key").asText().equals(key)) {
                    return member.path("role").asText().equals(role);
                }
            }
            return false;
        });
    }

    /** Waits until "me" has this contact to another peer. */
    void awaitContact(String name, String contact) throws IOException {
        Patience.until(
                name + " is " + contact,
                () -> read("me", "/v1/members/" + key(name))
                        .path("contact")
                        .asText()
                        .equals(contact));
    }

    /** The URL of a proxy for "me" that lacks the route for forecasts, as the API of an older release does. */
    String apiWithoutForecasts() {
        URI api = URI.create(running.get("me").apiUrl());
        HttpClient client = facilities.vertx().createHttpClient();
        Future<HttpServer> proxy = facilities
                .vertx()
                .createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
                .requestHandler(request -> request.body()
                        .compose(body -> client.request(
                                        request.method(),
                                        api.getPort(),
                                        api.getHost(),
                                        request.uri().replace("/forecast", "/unknown"))
                                .compose(forwarded -> {
                                    forwarded
                                            .headers()
                                            .addAll(request.headers())
                                            .remove("Host");
                                    return forwarded.send(body);
                                }))
                        .compose(answer -> answer.body()
                                .compose(body -> request.response()
                                        .setStatusCode(answer.statusCode())
                                        .end(body))))
                .listen(0, api.getHost());
        return "http://" + api.getHost() + ":"
                + Await.result(proxy, "the proxy did not start").actualPort();
    }

    /** Waits until a block that does not exist yet is final. */
    void awaitFinality(String peer) throws IOException {
        long height = read(peer, "/v1/head").path("height").asLong();
        Patience.until(
                "a block above " + height + " is final",
                () -> read(peer, "/v1/finality").at("/final/height").asLong() > height);
    }

    @Override
    public void close() {
        RunningPeer.closeAll(List.copyOf(running.values()));
        Await.result(facilities.close(), "the workers did not stop");
    }
}
