package org.kindling.bench.network;

import java.util.function.Consumer;
import java.util.function.Function;
import org.kindling.localnet.DistinctMessages;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalNetworkBuilder;
import org.kindling.localnet.process.Stopper;

/** The network of a benchmark: each peer in a process of its own. */
final class BenchNetwork {
    private BenchNetwork() {}

    /** Starts it, measures, and stops it. */
    static <T> T measure(
            LocalNetworkBuilder settings, Consumer<String> progress, Function<LocalNetwork, T> measurement) {
        try (LocalNetwork network = settings.name("bench").processes(true).build()) {
            Stopper stopper = new Stopper();
            Consumer<String> changes = new DistinctMessages(progress);
            network.start(changes, stopper);
            network.awaitAnswers(changes, stopper);
            return measurement.apply(network);
        }
    }
}
