package org.kindling.cli;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/**
 * An eclipse with processes: attackers with ten addresses per honest address, in as many network groups, flood the
 * address book of one peer, which is killed and restarted repeatedly.
 */
@Tag("long")
final class RestartEclipseIT {
    private static final int HONEST = 13;
    private static final int HOSTILE = 10 * HONEST;
    private static final int MINER = 0;
    private static final int VICTIM = HONEST - 1;
    private static final int ANCHORS = 2;
    private static final int RESTARTS = 10;
    private static final int SETTLED = 8;
    private static final Duration BACK = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    @Test
    void floodedPeerDialsAnHonestPeerAfterEachRestart() throws Exception {
        try (HonestPeersFixture network = new HonestPeersFixture(directory, HONEST, HOSTILE)) {
            network.start();
            network.awaitLinks(SETTLED);
            network.attack(new SybilProcess.Plan(1, 1, Duration.ofSeconds(20)), List.of(VICTIM));
            Patience.until(
                    "the flood fills the book",
                    () -> network.api(VICTIM)
                                    .read("/v1/discovery")
                                    .path("known")
                                    .asInt()
                            > 4 * HONEST);

            for (int restart = 0; restart < RESTARTS; restart++) {
                restart(network, List.of());
                restart(network, anchors(network));
            }
        }
    }

    /** Kills the peer with SIGKILL and restarts it while these peers are stopped. */
    private static void restart(HonestPeersFixture network, List<Integer> away) throws Exception {
        network.kill(VICTIM);
        away.forEach(network::kill);

        network.start(VICTIM);

        Patience.within(BACK)
                .until(
                        "it has dialled an honest peer while " + away + " are stopped",
                        () -> !network.honestCalledBy(VICTIM).isEmpty());
        for (int peer : away) {
            network.start(peer);
        }
    }

    /** The first honest peers that it has dialled, without the miner, which must keep running. */
    private static List<Integer> anchors(HonestPeersFixture network) throws Exception {
        Patience.until(
                "it has dialled " + ANCHORS + " honest peers",
                () -> honestButMiner(network).size() >= ANCHORS);
        return honestButMiner(network).subList(0, ANCHORS);
    }

    private static List<Integer> honestButMiner(HonestPeersFixture network) throws Exception {
        List<Integer> called = network.honestCalledBy(VICTIM);
        called.removeIf(peer -> peer == MINER);
        return called;
    }
}
