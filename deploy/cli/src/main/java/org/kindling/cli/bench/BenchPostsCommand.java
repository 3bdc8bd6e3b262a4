package org.kindling.cli.bench;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.JsonInline;
import org.kindling.bench.network.EtcdBench;
import org.kindling.bench.network.PostsBench;
import org.kindling.bench.network.RequestLoad;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Printer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling bench posts}. */
@Command(
        name = "posts",
        description = {
            "Measure how many posts of 200 bytes become final in a second, and how fast they are read.",
            "One Java client signs them. The first quarter is not timed."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling bench posts --validators 4 --etcd etcd")
final class BenchPostsCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Option(names = "--validators", paramLabel = "N", description = "Number of validators (default: 1).")
    private int validators = 1;

    @Option(names = "--posts", paramLabel = "N", description = "Number of posts (default: 100000).")
    private int posts = 100_000;

    @Option(
            names = "--etcd",
            paramLabel = "FILE",
            description = "Also write as many values to three members of this etcd, in batches of the same size.")
    private @Nullable String etcd;

    /** What the command prints. */
    private record Compared(@JsonInline PostsBench.Result own, Optional<EtcdBench.Result> etcd) {}

    @Override
    public void run() {
        Count.require("--validators", validators, 1, 20);
        RequestLoad load = new RequestLoad(
                /* accounts= */ 1, Count.atLeast("--posts", posts, 1), /* batch= */ 242, /* connections= */ 1);
        BenchCommand.measure(printer, directory -> {
            Optional<EtcdBench.Result> rival = Optional.ofNullable(etcd)
                    .map(program ->
                            new EtcdBench(program, load, directory, printer::message).run(3, PostsBench.POST_BYTES));
            return new Compared(new PostsBench(validators, posts, directory, printer::message).run(), rival);
        });
    }
}
