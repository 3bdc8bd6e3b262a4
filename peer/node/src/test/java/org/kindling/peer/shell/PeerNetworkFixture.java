package org.kindling.peer.shell;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.NativeTls;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Target;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MembershipRules;

/** A small network of real peers on loopback, in which one account owns all units at genesis. */
public final class PeerNetworkFixture implements AutoCloseable {
    static final KeyPair RICH = key(200);
    static final Address POOR = Address.of(key(201).publicKey());

    /** Prevents an endless wait on a busy machine; not a performance limit. */
    private static final long PATIENCE_SECONDS = 300;

    private static final double HASHES_PER_SECOND = 200;
    private static final long INTERVAL_MILLIS = 500;

    static {
        // As the command does. The tests of local networks have the TLS of the JVM.
        NativeTls.install();
    }

    /** Pauses of seconds between attempts are short. The core keeps its pace, because it goes by the clock. */
    final Facilities facilities =
            Facilities.open().withTime(InstantSource.system(), delay -> delay > 1_000 ? 200 : delay);

    final NetworkSpec spec;
    private final List<PeerNode> peers = new ArrayList<>();

    /** Proof of work, without validators. */
    PeerNetworkFixture() {
        this(byWork());
    }

    private PeerNetworkFixture(NetworkSpec spec) {
        this.spec = spec;
    }

    /** Proof of stake, with equal stakes for the peers of these directories. */
    static PeerNetworkFixture ofValidators(List<Path> directories) throws IOException {
        List<Voting.Founder> founders = new ArrayList<>();
        for (Path directory : directories) {
            founders.add(ValidatorNetworkFixture.in(directory, 1_000));
        }
        return new PeerNetworkFixture(ValidatorNetworkFixture.found(byWork(), founders));
    }

    /** A private network: the peer of this directory is its validator, and {@link #RICH} its administrator. */
    static PeerNetworkFixture privately(Path directory) throws IOException {
        NetworkSpec open =
                ValidatorNetworkFixture.found(byWork(), List.of(ValidatorNetworkFixture.in(directory, 1_000)));
        return new PeerNetworkFixture(open.with(new MembershipRules(
                MembershipRules.Access.PRIVATE, Hash.sha256().bytes(), 1, List.of(RICH.publicKey()))));
    }

    /** Ten blocks a second, for tests that wait for many. */
    static PeerNetworkFixture quick() {
        return new PeerNetworkFixture(byWork(100));
    }

    private static NetworkSpec byWork() {
        return byWork(INTERVAL_MILLIS);
    }

    private static NetworkSpec byWork(long intervalMillis) {
        return new NetworkSpec(
                "village",
                Instant.now().toEpochMilli(),
                "kv",
                1,
                new NetworkSpec.Rules.ProofOfWork(
                        intervalMillis,
                        Target.forExpectedHashes(HASHES_PER_SECOND * intervalMillis / 1_000)
                                .bits(),
                        60 * intervalMillis),
                Amount.of(50),
                Amount.of(1),
                List.of(new NetworkSpec.Allocation(Address.of(RICH.publicKey()), Amount.of(1_000_000))));
    }

    public static KeyPair key(int number) {
        byte[] seed = new byte[KeyPair.SEED_SIZE];
        seed[0] = (byte) number;
        return KeyPair.fromSeed(Bytes.wrap(seed));
    }

    PeerOptions options(Path directory) {
        Limits limits = Limits.standard();
        return PeerOptions.in(directory)
                .of(spec)
                .within(limits.withMining(new Limits.Mining(HASHES_PER_SECOND, 50, 500))
                        .withDiscovery(
                                Limits.standard().discovery().with(change -> change.trackerPatienceMillis = 250)));
    }

    PeerNode start(PeerOptions options) throws Exception {
        return keep(PeerNode.start(facilities, options));
    }

    /** Closes it with the network. */
    PeerNode keep(Future<PeerNode> starting) throws Exception {
        PeerNode peer = settle(starting);
        peers.add(peer);
        return peer;
    }

    static Door door(PeerNode peer) {
        return new Door(peer.node(), peer.endpoint());
    }

    Transaction payment(int nonce) {
        return new TransactionBody(
                        spec.id(),
                        spec.rulesId(),
                        RICH.publicKey(),
                        nonce,
                        Amount.of(10),
                        Height.of(100_000),
                        Payload.Transfer.to(POOR, Amount.of(1_000)))
                .sign(RICH);
    }

    /** Waits until this holds for a peer; checks again at each of its facts. */
    static void until(PeerNode peer, Function<PeerView, Boolean> claim) throws Exception {
        CompletableFuture<Boolean> held = new CompletableFuture<>();
        PeerAccess.Subscription subscription = peer.listen(fact -> look(peer, claim, held));
        try {
            look(peer, claim, held);
            held.get(PATIENCE_SECONDS, SECONDS);
        } finally {
            subscription.cancel();
        }
    }

    private static void look(PeerNode peer, Function<PeerView, Boolean> claim, CompletableFuture<Boolean> held) {
        peer.ask(claim).onSuccess(holds -> {
            if (holds) {
                held.complete(true);
            }
        });
    }

    static <T> T settle(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(PATIENCE_SECONDS, SECONDS);
    }

    @Override
    public void close() {
        Future<?> closed = Future.join(peers.stream().map(PeerNode::close).toList())
                .eventually(facilities::close)
                .otherwiseEmpty();
        closed.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(PATIENCE_SECONDS, SECONDS)
                .join();
    }
}
