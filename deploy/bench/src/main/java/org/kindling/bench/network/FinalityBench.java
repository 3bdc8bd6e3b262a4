package org.kindling.bench.network;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.kindling.api.json.JsonInline;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.NetworkDirectory;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.peer.shell.Facilities;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;

/**
 * Times single payments in a network that rests between them, from the call of the Java client until it returns them as
 * final. The validators run in this process, and each is reached through a {@link DelayLine}.
 */
public final class FinalityBench {
    private static final String NAME = "bench";
    private static final long IDLE_MILLIS = 3_600_000;
    private static final int WARM_UP_PAYMENTS = 4;
    private static final Duration START_MAX = Duration.ofMinutes(2);

    private final Load load;
    private final Path directory;
    private final Consumer<String> progress;
    private final Stopper stopper = new Stopper();

    /** @param delayMillis between two validators, one way */
    public record Load(int peers, int payments, long delayMillis, long slotMillis) {}

    /** @param directory directory for the data of all peers; not deleted */
    public FinalityBench(Load load, Path directory, Consumer<String> progress) {
        this.load = load;
        this.directory = directory;
        this.progress = progress;
    }

    /**
     * The figures.
     *
     * @param limitMillisMedian what the rules need: half a slot until the next block, a slot until the one that makes
     *     it final, and one delay each for the payment, that block and its votes
     * @param roundTripMillisLeast of all links, as the peers have measured it
     */
    public record Result(
            @JsonInline Load load,
            long millisToFinalMedian,
            long millisToFinalP99,
            long limitMillisMedian,
            long roundTripMillisLeast) {}

    public Result run() {
        List<KeyPair> keys = StakeNetwork.freshKeys(load.peers());
        NetworkSpec spec = StakeNetwork.development(NAME, keys, load.slotMillis(), 1)
                .with(new RuleSet(RuleSet.LATEST_VERSION, IDLE_MILLIS));
        List<RunningPeer> peers = new ArrayList<>();
        Facilities facilities = Facilities.open();
        try {
            progress.accept("starting " + load.peers() + " validators");
            List<Door> doors = new ArrayList<>();
            for (KeyPair key : keys) {
                DelayLine line = new DelayLine(facilities.vertx(), load.delayMillis());
                PeerOptions options = PeerOptions.in(NetworkDirectory.peer(directory, peers.size()))
                        .of(spec)
                        .listeningOn(DelayLine.LOOPBACK, 0)
                        .reachableAt(List.of(line.endpoint()))
                        .knowing(doors)
                        .validating(key);
                RunningPeer peer = RunningPeer.start(facilities, options, RunningPeer.ApiAddress.ANY_LOOPBACK_PORT);
                peers.add(peer);
                line.leadTo(peer.endpoint());
                doors.add(new Door(peer.node().node(), line.endpoint()));
            }
            Distribution millis = new Distribution(pay(peers));
            return new Result(
                    load,
                    Math.round(millis.median()),
                    Math.round(millis.quantile(0.99)),
                    load.slotMillis() * 3 / 2 + 3 * load.delayMillis(),
                    leastRoundTrip(peers));
        } catch (IOException e) {
            throw new StartFailed("a payment failed: " + e.getMessage(), e);
        } finally {
            RunningPeer.closeAll(peers);
            Await.result(facilities.close(), "the peers did not stop");
        }
    }

    private List<Double> pay(List<RunningPeer> peers) throws IOException {
        Wallet payer = Wallet.of(DevKeys.key(NAME, 0));
        Wallet payee = Wallet.generate();
        List<Double> millis = new ArrayList<>();
        for (int i = -WARM_UP_PAYMENTS; i < load.payments() && !stopper.isStopped(); i++) {
            if (i % 10 == 0) {
                progress.accept("timing payment " + (i + 1) + " of " + load.payments());
            }
            RunningPeer peer = peers.get(Math.floorMod(i, peers.size()));
            KindlingClient client =
                    KindlingClient.connect(peer.apiUrl(), peer.node().apiToken());
            Await.until(
                    "the network to rest",
                    START_MAX,
                    () -> peers.stream()
                            .allMatch(any -> ask(any, view -> view.rules().isResting())));
            // The payments begin at moments that are spread evenly over a slot.
            long moment = Math.max(0, i) * load.slotMillis() / load.payments();
            stopper.pause(Math.floorMod(moment - System.currentTimeMillis(), load.slotMillis()));
            long start = System.nanoTime();
            client.awaitFinal(client.pay(payer, client.address(payee), 1).id());
            if (i >= 0) {
                millis.add((System.nanoTime() - start) / 1e6);
            }
        }
        if (millis.isEmpty()) {
            throw new StartFailed("interrupted before the first payment");
        }
        return millis;
    }

    /** 0 if none is measured yet. */
    private static long leastRoundTrip(List<RunningPeer> peers) {
        return peers.stream()
                .flatMap(peer -> ask(peer, PeerView::links).stream())
                .mapToLong(PeerView.Link::pingMillis)
                .filter(millis -> millis > 0 && millis < Long.MAX_VALUE)
                .min()
                .orElse(0);
    }

    private static <T> T ask(RunningPeer peer, Function<PeerView, T> question) {
        return Await.result(peer.node().ask(question), "a peer does not answer");
    }
}
