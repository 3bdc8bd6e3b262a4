package org.kindling.cli.bench;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.JsonInline;
import org.kindling.bench.network.AnvilBench;
import org.kindling.bench.network.RequestLoad;
import org.kindling.bench.network.ThroughputBench;
import org.kindling.cli.network.StakeOption;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.Printer;
import org.kindling.localnet.load.PaymentLoad;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling bench throughput}: payments per second that become final on all validators. */
@Command(
        name = "throughput",
        description = {
            "Measure how many payments per second become final on all validators, and how long that takes.",
            "Each validator is a process of its own on this machine. Payments are submitted in batches through"
                    + " their APIs."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling bench throughput --peers 4 --transactions 20000 --json",
            "  kindling bench throughput --transactions 100000 --slot 500ms --then-paced 20s",
            "  kindling bench throughput --peers 1 --slot 500ms --against anvil"
        })
final class BenchThroughputCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Option(
            names = "--peers",
            defaultValue = "4",
            paramLabel = "N",
            description = "Number of validators (default: ${DEFAULT-VALUE}).")
    private int peers;

    @Option(
            names = "--accounts",
            defaultValue = "200",
            paramLabel = "N",
            description = "Number of accounts that pay each other (default: ${DEFAULT-VALUE}).")
    private int accounts;

    @Option(
            names = "--transactions",
            defaultValue = "20000",
            paramLabel = "N",
            description = "Number of payments (default: ${DEFAULT-VALUE}).")
    private int transactions;

    @Option(
            names = "--rate",
            defaultValue = "0",
            paramLabel = "N",
            description = "Payments offered per second (default: as many as the peers accept).")
    private int rate;

    @Option(
            names = "--slot",
            defaultValue = "1s",
            paramLabel = "TIME",
            description = "Interval between blocks, from 500ms (default: ${DEFAULT-VALUE}).")
    private String slot;

    @Option(
            names = "--then-paced",
            paramLabel = "TIME",
            description = "Afterwards, offer four fifths of the measured rate for this long, and time these payments.")
    private @Nullable String paced;

    @Mixin
    private AnvilOption anvil;

    /** What the command prints. */
    private record Compared(@JsonInline ThroughputBench.Result own, Optional<AnvilBench.Result> anvil) {}

    @Override
    public void run() {
        ThroughputBench.Load load = new ThroughputBench.Load(
                Count.atLeast("--peers", peers, 1),
                Count.atLeast("--accounts", accounts, 1),
                Count.atLeast("--transactions", transactions, 1),
                Count.atLeast("--rate", rate, 0),
                StakeOption.slot(slot),
                paced == null ? Duration.ZERO : Durations.positive("--then-paced", paced));
        RequestLoad requests = new RequestLoad(accounts, transactions, PaymentLoad.BATCH, PaymentLoad.CONNECTIONS);
        BenchCommand.measure(printer, directory -> {
            Optional<AnvilBench.Result> rival = anvil.run(requests, directory, printer);
            return new Compared(new ThroughputBench(load, directory, printer::message).run(), rival);
        });
    }
}
