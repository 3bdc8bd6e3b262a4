package org.kindling.peer.shell.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.kindling.http.ConnectionLimiter;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.PeerNode;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.ShellLimits;
import org.kindling.peer.shell.ValidatorNetworkFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Target;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MembershipRules;

/**
 * One real peer of a network of its own, with its API on a free loopback port. One account owns all units at genesis.
 */
public final class ApiFixture implements AutoCloseable {
    public static final KeyPair RICH = key(210);
    public static final Address POOR = Address.of(key(211).publicKey());
    static final long WEALTH = 1_000_000;

    /** Prevents an endless wait on a busy machine. */
    private static final long PATIENCE_SECONDS = 300;

    private static final double HASHES_PER_SECOND = 200;
    private static final long INTERVAL_MILLIS = 500;

    public final NetworkSpec spec;
    public final PeerNode node;
    final ApiServer server;
    private final Facilities facilities;

    private ApiFixture(PeerOptions options) throws Exception {
        this(options, spec("loner"));
    }

    private ApiFixture(PeerOptions options, NetworkSpec spec) throws Exception {
        this(Facilities.open(), options, spec);
    }

    private ApiFixture(Facilities facilities, PeerOptions options, NetworkSpec spec) throws Exception {
        this.facilities = facilities;
        this.spec = spec;
        node = settle(PeerNode.start(facilities, options.of(spec).within(limits())));
        server = serve(ApiOptions.loopback(0, node.apiToken()));
    }

    /** Another API server for the same peer, which is closed with it. */
    ApiServer serve(ConnectionLimiter.Limits limits) throws Exception {
        return settle(ApiServer.start(facilities.vertx(), node, ApiOptions.loopback(0, node.apiToken()), limits));
    }

    public ApiServer serve(PeerAccess access) throws Exception {
        return settle(ApiServer.start(facilities.vertx(), access, ApiOptions.loopback(0, node.apiToken())));
    }

    public ApiServer serve(ApiOptions options) throws Exception {
        return settle(ApiServer.start(facilities.vertx(), node, options));
    }

    public static ApiFixture mining(Path directory) throws Exception {
        return new ApiFixture(PeerOptions.in(directory).mining());
    }

    /** The same, in the network of an earlier peer in this directory. */
    public static ApiFixture mining(Path directory, NetworkSpec network) throws Exception {
        return new ApiFixture(PeerOptions.in(directory).mining(), network);
    }

    /** Busy whenever so many submissions are undecided. */
    public static ApiFixture taking(int submissions, Path directory) throws Exception {
        ShellLimits usual = ShellLimits.standard();
        return new ApiFixture(PeerOptions.in(directory)
                .within(new ShellLimits(
                        usual.net(),
                        usual.gossipWaitingMax(),
                        usual.heardWaitingMax(),
                        usual.eventsAtOnce(),
                        submissions,
                        usual.questionsMax(),
                        usual.nodMillis(),
                        usual.leaveMillis())));
    }

    public Vertx vertx() {
        return facilities.vertx();
    }

    static ApiFixture idle(Path directory, InstantSource clock) throws Exception {
        return new ApiFixture(
                Facilities.open().withTime(clock, delay -> delay), PeerOptions.in(directory), spec("loner"));
    }

    public static ApiFixture idle(Path directory) throws Exception {
        return new ApiFixture(PeerOptions.in(directory));
    }

    /** The only validator of its network: it makes a block every half a second, and its vote alone makes them final. */
    public static ApiFixture validating(Path directory) throws Exception {
        return founding(directory, List.of(ValidatorNetworkFixture.in(directory, 1_000)));
    }

    /**
     * The same, but three quarters of the stake belong to a validator that is offline. The owner of the rich account
     * may declare it permanently offline.
     */
    public static ApiFixture outvoted(Path directory) throws Exception {
        List<Voting.Founder> founders =
                List.of(ValidatorNetworkFixture.in(directory, 1_000), ValidatorNetworkFixture.founder(key(212), 3_000));
        NetworkSpec network = ValidatorNetworkFixture.found(spec("founders"), founders);
        return new ApiFixture(PeerOptions.in(directory).mining(), withOperator(network, RICH.publicKey()));
    }

    /** The only validator of a private network whose administrator is the owner of the rich account. */
    public static ApiFixture ofPrivateNetwork(Path directory) throws Exception {
        NetworkSpec open =
                ValidatorNetworkFixture.found(spec("club"), List.of(ValidatorNetworkFixture.in(directory, 1_000)));
        return new ApiFixture(
                PeerOptions.in(directory),
                open.with(new MembershipRules(
                        MembershipRules.Access.PRIVATE, Hash.sha256().bytes(), 1, List.of(RICH.publicKey()))));
    }

    private static ApiFixture founding(Path directory, List<Voting.Founder> founders) throws Exception {
        return new ApiFixture(
                PeerOptions.in(directory).mining(), ValidatorNetworkFixture.found(spec("founders"), founders));
    }

    private static NetworkSpec withOperator(NetworkSpec like, PublicKey operator) {
        Voting voting = like.voting();
        return new NetworkSpec(
                like.name(),
                like.genesisTimeMillis(),
                like.addressPrefix(),
                like.branch(),
                like.rules(),
                like.blockReward(),
                like.feePerKibMin(),
                like.allocations(),
                new Voting(
                        voting.slotMillis(),
                        voting.checkpointSlots(),
                        Voting.Stall.OPERATOR,
                        voting.staking(),
                        voting.founders(),
                        new Voting.Operators(1, List.of(operator))));
    }

    static ApiFixture asking(Path directory, List<String> trackers) throws Exception {
        return new ApiFixture(PeerOptions.in(directory).asking(trackers));
    }

    /** The peer knows another one, which does not answer. */
    public static ApiFixture cutOff(Path directory) throws Exception {
        return cutOff(directory, spec("loner"));
    }

    /** The same, in the network of an earlier peer in this directory. */
    public static ApiFixture cutOff(Path directory, NetworkSpec network) throws Exception {
        Door deserted = new Door(NodeId.of(RICH.publicKey()), new Endpoint("127.0.0.1", 1));
        return new ApiFixture(PeerOptions.in(directory).knowing(List.of(deserted)), network);
    }

    static NetworkSpec spec(String name) {
        return new NetworkSpec(
                name,
                Instant.now().toEpochMilli(),
                "kl",
                1,
                new NetworkSpec.Rules.ProofOfWork(
                        INTERVAL_MILLIS,
                        Target.forExpectedHashes(HASHES_PER_SECOND * INTERVAL_MILLIS / 1_000)
                                .bits(),
                        60 * INTERVAL_MILLIS),
                Amount.of(50),
                Amount.of(1),
                List.of(new NetworkSpec.Allocation(Address.of(RICH.publicKey()), Amount.of(WEALTH))));
    }

    private static Limits limits() {
        return Limits.standard().withMining(new Limits.Mining(HASHES_PER_SECOND, 50, 500));
    }

    private static KeyPair key(int number) {
        byte[] seed = new byte[KeyPair.SEED_SIZE];
        seed[0] = (byte) number;
        return KeyPair.fromSeed(Bytes.wrap(seed));
    }

    public TransactionBody order(NetworkSpec network, long nonce, long units) {
        return order(network, nonce, units, Height.of(10_000));
    }

    public TransactionBody order(NetworkSpec network, long nonce, long units, Height expiry) {
        return new TransactionBody(
                network.id(),
                network.branch(),
                RICH.publicKey(),
                nonce,
                Amount.of(10),
                expiry,
                Payload.Transfer.to(POOR, Amount.of(units)));
    }

    public Transaction payment(long nonce) {
        return order(spec, nonce, 100).sign(RICH);
    }

    public static String body(Transaction transaction) {
        return body(LedgerCodec.encode(transaction));
    }

    static String body(byte[] transaction) {
        return new JsonObject()
                .put("transaction", Base64.getEncoder().encodeToString(transaction))
                .encode();
    }

    URI address() {
        return URI.create(server.url());
    }

    /** A valid request to this API; its parts can be changed. */
    public RawRequest request(String method, String path) {
        return new RawRequest(address(), method, path);
    }

    public RawResponse get(String path) throws Exception {
        return request("GET", path).send();
    }

    /** A change, with the token. */
    public RawResponse post(String path, String body) throws Exception {
        return change(path).body(body.getBytes(UTF_8)).send();
    }

    RawRequest change(String path) {
        return change("POST", path);
    }

    RawRequest change(String method, String path) {
        return request(method, path)
                .with("Authorization", "Bearer " + node.apiToken())
                .with("Content-Type", "application/json");
    }

    /** Waits until this holds for the peer; checks again at each of its facts. */
    public void until(Function<PeerView, Boolean> claim) throws Exception {
        CompletableFuture<Boolean> held = new CompletableFuture<>();
        PeerAccess.Subscription subscription = node.listen(fact -> look(claim, held));
        try {
            look(claim, held);
            held.get(PATIENCE_SECONDS, SECONDS);
        } finally {
            subscription.cancel();
        }
    }

    private void look(Function<PeerView, Boolean> claim, CompletableFuture<Boolean> held) {
        node.ask(claim).onSuccess(holds -> {
            if (holds) {
                held.complete(true);
            }
        });
    }

    public static <T> T settle(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(PATIENCE_SECONDS, SECONDS);
    }

    @Override
    public void close() throws Exception {
        settle(server.close());
        settle(node.close().otherwiseEmpty());
        settle(facilities.close());
    }
}
