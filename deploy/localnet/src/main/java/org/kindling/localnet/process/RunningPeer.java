package org.kindling.localnet.process;

import io.vertx.core.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.http.AllowedOrigins;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerNode;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.acme.AcmeOptions;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.peer.shell.api.ApiOptions;
import org.kindling.peer.shell.api.ApiServer;
import org.kindling.peer.shell.api.wallet.PublicOptions;
import org.kindling.peer.shell.api.wallet.PublicServer;
import org.kindling.peer.shell.disk.store.RememberedPort;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.WalletUrl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A peer in this process with its API. The address of the API is written to the data directory. */
public final class RunningPeer implements AutoCloseable {
    /** The file in the data directory that contains the URL of the API. */
    public static final String API_FILE = "api.url";

    /** The first start with a long history takes minutes, and reports its progress. */
    private static final long START_SECONDS_MAX = 86_400;

    private static final Logger LOG = LoggerFactory.getLogger(RunningPeer.class);

    private final PeerNode node;
    private final ApiServer api;
    private final Path directory;
    private Optional<PublicServer> wallets = Optional.empty();

    private RunningPeer(PeerNode node, ApiServer api, Path directory) {
        this.node = node;
        this.api = api;
        this.directory = directory;
    }

    /**
     * Starts a peer, then its API.
     *
     * @param apiAt where to serve the API; with port 0 the port of the last run is used again if it is free
     */
    public static RunningPeer start(Facilities facilities, PeerOptions options, ApiAddress apiAt) {
        PeerNode node = startNode(facilities, options);
        Path url = options.directory().resolve(API_FILE);
        try {
            Files.deleteIfExists(url);
            ApiServer api = Await.result(
                    RememberedPort.in(options.directory().resolve("api.port"))
                            .listen(apiAt.port(), port -> serve(facilities, node, apiAt.on(port)), ApiServer::port),
                    "cannot serve the API at " + apiAt.host() + ":" + apiAt.port());
            Files.writeString(url, api.url() + "\n", StandardCharsets.US_ASCII);
            return new RunningPeer(node, api, options.directory());
        } catch (StartFailed e) {
            Await.result(node.close(), "the peer did not stop");
            throw explained(e, "--api-listen", apiAt.host(), apiAt.port());
        } catch (IOException e) {
            Await.result(node.close(), "the peer did not stop");
            throw new StartFailed("'" + url + "' cannot be written: " + e.getMessage(), e);
        }
    }

    private static PeerNode startNode(Facilities facilities, PeerOptions options) {
        try {
            return Await.result(
                    PeerNode.start(facilities, options),
                    "the peer in " + options.directory() + " did not start",
                    START_SECONDS_MAX);
        } catch (StartFailed e) {
            throw explained(e, "--listen", options.host(), options.port());
        }
    }

    private static Future<ApiServer> serve(Facilities facilities, PeerNode node, ApiAddress at) {
        return ApiServer.start(
                facilities.vertx(),
                node,
                new ApiOptions(at.host(), at.port(), node.apiToken(), at.names(), at.origins()));
    }

    private static StartFailed explained(StartFailed failure, String option, String host, int port) {
        return ListenFailure.message(failure, option, host, port)
                .map(words -> new StartFailed(words, failure))
                .orElse(failure);
    }

    /** Starts the public listener, which stops with the peer. */
    public void serveWallets(Facilities facilities, PublicOptions options) {
        try {
            wallets = Optional.of(Await.result(
                    PublicServer.start(facilities.vertx(), node, options, directory),
                    "cannot serve wallets at " + options.host() + ":" + options.port()));
        } catch (StartFailed e) {
            throw explained(e, options);
        }
    }

    private static StartFailed explained(StartFailed failure, PublicOptions options) {
        StartFailed explained = explained(failure, "--public-listen", options.host(), options.port());
        return options.acme().isEmpty() || options.port() != AcmeOptions.PORT
                ? explained
                : new StartFailed(
                        explained.getMessage() + ". With --https, port " + AcmeOptions.PORT
                                + " must then be forwarded to it",
                        failure);
    }

    /** Fails as a start with these addresses would. */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public static void requireFreePorts(PeerOptions peer, ApiAddress api, Optional<PublicOptions> wallets) {
        if (peer.isListening()) {
            probe(peer.host(), peer.port(), e -> explained(e, "--listen", peer.host(), peer.port()));
        }
        probe(api.host(), api.port(), e -> explained(e, "--api-listen", api.host(), api.port()));
        wallets.ifPresent(at -> probe(at.host(), at.port(), e -> explained(e, at)));
    }

    private static void probe(String host, int port, UnaryOperator<StartFailed> explanation) {
        try {
            new ServerSocket(port, 1, InetAddress.getByName(host)).close();
        } catch (IOException e) {
            throw explanation.apply(
                    new StartFailed("cannot listen at " + host + ":" + port + ": " + e.getMessage(), e));
        }
    }

    /** Reports the URL that a later start with these options will serve, but opens no port. */
    public void planWallets(PublicOptions options) {
        Await.result(PublicServer.plan(node, options), "the peer does not report its addresses");
    }

    /** Empty without a public listener, and while its certificate names no host. */
    public Optional<WalletUrl> walletUrl() {
        return node.publicListener().flatMap(WalletsAnswer.Listener::url).map(WalletUrl::new);
    }

    public PeerNode node() {
        return node;
    }

    public Path directory() {
        return directory;
    }

    public String apiUrl() {
        return api.url();
    }

    public Endpoint endpoint() {
        return node.endpoint();
    }

    public ApiClient client() {
        return new ApiClient(api.url(), node.apiToken());
    }

    /** Closes the links, then everything else, in order. */
    @Override
    public void close() {
        closeAll(List.of(this));
    }

    /**
     * Closes several peers at once. Rationale: closed one by one, the remaining peers would try to replace the lost
     * links.
     */
    public static void closeAll(List<RunningPeer> peers) {
        List<Future<Void>> closing = new ArrayList<>();
        for (RunningPeer peer : peers) {
            peer.deleteApiFile();
            closing.add(peer.node.close());
            closing.add(peer.api.close());
            peer.wallets.ifPresent(server -> closing.add(server.close()));
        }
        Await.result(Future.join(closing), "a peer did not stop");
    }

    /** Rationale: another program may listen on the port next, and must not receive requests for this peer. */
    private void deleteApiFile() {
        try {
            Files.deleteIfExists(directory.resolve(API_FILE));
        } catch (IOException e) {
            LOG.warn("cannot delete {}, which contains an outdated address: {}", API_FILE, e.getMessage());
        }
    }

    /** Stops without any cleanup, like a power failure. */
    public void kill() {
        Await.result(node.kill(), "the peer did not stop");
        Await.result(api.close(), "the API did not stop");
        wallets.ifPresent(server -> Await.result(server.close(), "the public listener did not stop"));
    }

    /**
     * Where an API is served.
     *
     * @param names accepted in the Host header besides loopback names, {@code host} and the address the request came to
     * @param origins of web pages that may use it, besides its own
     */
    public record ApiAddress(String host, int port, List<String> names, AllowedOrigins origins) {
        public static final ApiAddress ANY_LOOPBACK_PORT =
                new ApiAddress("127.0.0.1", 0, List.of(), AllowedOrigins.NONE);

        public ApiAddress {
            names = List.copyOf(names);
        }

        ApiAddress on(int otherPort) {
            return new ApiAddress(host, otherPort, names, origins);
        }
    }
}
