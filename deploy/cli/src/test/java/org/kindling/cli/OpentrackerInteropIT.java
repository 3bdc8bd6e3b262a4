package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.tracker.Patience;
import org.kindling.tracker.foreign.Opentracker;

/** Peers find each other through opentracker, and continue when it is killed. */
@Tag("interop")
final class OpentrackerInteropIT {
    private static final int BLOCKS = 3;
    private static final List<String> FIRST = List.of("one", "two", "three");

    @TempDir
    private Path directory;

    @Test
    void networkStartsFromOpentrackerOverHttpAndSurvivesIt() throws Exception {
        assertStartsFrom(Opentracker::http);
    }

    @Test
    void networkStartsFromOpentrackerOverUdpAndSurvivesIt() throws Exception {
        assertStartsFrom(Opentracker::udp);
    }

    private void assertStartsFrom(Function<Opentracker, String> urlOf) throws Exception {
        try (TestNetwork network = found();
                Opentracker tracker = Opentracker.begin(
                        directory.resolve("ot"), InfoHash.of(network.spec().id()))) {
            String url = urlOf.apply(tracker);
            network.peer("one").start("--network ~/hamlet --tracker %s --validator ~/hamlet/validator-1.wallet", url);
            network.peer("two").start("--network ~/hamlet --tracker %s", url);
            network.peer("three").start("--join %s", invitation(network, url));
            for (String name : FIRST) {
                Patience.until(
                        name + " was answered and has a link",
                        () -> trackerState(network, name).matches("answered [0-3] peers?") && links(network, name) > 0);
            }

            tracker.kill();

            assertThat(tracker.isAlive()).isFalse();
            long heightAtDeath = network.peer("one").height();
            DevAccount account = new DevAccount(network.spec());
            Transaction payment = account.payment(account.nextNonce(network.peer("two")), 5);
            network.peer("two").api().submit(payment);
            network.peer("four").start("--join %s", network.peer("two").capsule());
            for (String name : List.of("one", "two", "three", "four")) {
                Patience.until(
                        name + " has " + BLOCKS + " blocks more, the payment in one of them",
                        () -> network.peer(name).height() >= heightAtDeath + BLOCKS
                                && account.nextNonce(network.peer(name))
                                        > payment.body().nonce());
            }
        }
    }

    /** Starts a peer that has only the tracker, and fetches even the network spec from the peers found there. */
    private static String invitation(TestNetwork network, String url) throws Exception {
        Capsule made = Capsule.parse(network.peer("one").capsule());
        return new Capsule(network.spec().id(), List.of(url), List.of(), made.vouched()).text();
    }

    @Test
    void refusalOfOpentrackerIsReported() throws Exception {
        InfoHash another = InfoHash.of(new NetworkId(Hash.sha256(new byte[] {1})));
        try (TestNetwork network = found();
                Opentracker tracker = Opentracker.begin(directory.resolve("ot"), another)) {
            network.peer("one").start("--network ~/hamlet --tracker %s", tracker.http());
            network.peer("two").start("--network ~/hamlet --tracker %s", tracker.udp());
            Patience.until(
                    "both were refused",
                    () -> trackerState(network, "one").startsWith("silent")
                            && trackerState(network, "two").startsWith("silent"));

            assertThat(trackerState(network, "one"))
                    .isEqualTo("silent: refused: Requested download is not authorized for use with this tracker.");
            assertThat(trackerState(network, "two")).startsWith("silent: refused: the answer is empty");
            assertThat(network.peer("one").run("doctor").out())
                    .contains("no help comes from the tracker", "Requested download is not authorized");
        }
    }

    private TestNetwork found() {
        return TestNetwork.found(directory, "hamlet", "--slot 500ms --dev-accounts 1");
    }

    private static int links(TestNetwork network, String name) throws Exception {
        return network.peer(name).status().path("links").asInt();
    }

    private static String trackerState(TestNetwork network, String name) throws Exception {
        for (JsonNode source : network.peer(name).read("/v1/discovery").path("sources")) {
            if (source.path("kind").asText().equals("tracker")) {
                return source.path("state").asText();
            }
        }
        return "none";
    }
}
