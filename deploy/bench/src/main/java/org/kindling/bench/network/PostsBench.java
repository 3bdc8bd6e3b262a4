package org.kindling.bench.network;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.kindling.client.topic.Topic;
import org.kindling.client.topic.internal.PostQueue;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalNetworkBuilder;
import org.kindling.localnet.process.StartFailed;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;

/**
 * Measures how fast the posts of one Java client become final, and are read. Each validator is a process.
 *
 * @param directory for the data of the peers; not deleted
 */
public record PostsBench(int validators, int posts, Path directory, Consumer<String> progress) {
    public static final int POST_BYTES = 200;

    /** The figures. */
    public record Result(int validators, int posts, long finalPerSecond, long readPerSecond) {}

    public Result run() {
        LocalNetworkBuilder settings =
                LocalNetwork.builder(directory).peers(validators).latestRules(true);
        return BenchNetwork.measure(settings, progress, network -> {
            try {
                Topic topic = network.peer(0).client().topic("bench", network.wallet(0));
                progress.accept("sending " + posts + " posts");
                post(topic, posts / 4);
                long start = System.nanoTime();
                post(topic, posts - posts / 4);
                long posted = System.nanoTime();
                Check.invariant(topic.read(0, post -> true) == posts, "the topic has another number of posts");
                return new Result(
                        validators,
                        posts,
                        Math.round((posts - posts / 4) * 1e9 / (posted - start)),
                        Math.round(posts * 1e9 / (System.nanoTime() - posted)));
            } catch (IOException e) {
                throw new StartFailed("the posts failed: " + e.getMessage(), e);
            }
        });
    }

    private static void post(Topic topic, int count) throws IOException {
        for (CompletableFuture<Hash> result : Stream.generate(() -> topic.postAsync("x".repeat(POST_BYTES)))
                .limit(count)
                .toList()) {
            PostQueue.await(result);
        }
    }
}
