package org.kindling.cli.bench;

import java.util.Optional;
import org.kindling.api.json.JsonInline;
import org.kindling.bench.network.AnvilBench;
import org.kindling.bench.network.PaymentsBench;
import org.kindling.bench.network.RequestLoad;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.localnet.load.PaymentLoad;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling bench payments}: acknowledged payments per second, by size of request and connections. */
@Command(
        name = "payments",
        description = {
            "Measure how many payments per second one validator acknowledges, and how long a request takes.",
            "Each connection waits for an answer before its next request. The first quarter of the payments is not timed."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling bench payments --connections 32 --against anvil")
final class BenchPaymentsCommand implements Runnable {
    private static final int ACCOUNTS_MIN = 256;

    @Mixin
    private Printer printer;

    @Option(
            names = "--connections",
            defaultValue = "1",
            paramLabel = "N",
            description = "Number of connections (default: ${DEFAULT-VALUE}).")
    private int connections;

    @Option(
            names = "--batch-size",
            defaultValue = "1",
            paramLabel = "N",
            description = "Payments in a request, at most 500 (default: ${DEFAULT-VALUE}).")
    private int batch;

    @Option(
            names = "--transactions",
            defaultValue = "20000",
            paramLabel = "N",
            description = "Number of payments (default: ${DEFAULT-VALUE}).")
    private int transactions;

    @Mixin
    private AnvilOption anvil;

    /** What the command prints. */
    private record Compared(@JsonInline PaymentsBench.Result own, Optional<AnvilBench.Result> anvil) {}

    @Override
    public void run() {
        if (batch > PaymentLoad.BATCH) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--batch-size is " + batch + "; it must be from 1 to " + PaymentLoad.BATCH);
        }
        RequestLoad load = new RequestLoad(
                Math.max(ACCOUNTS_MIN, connections),
                BenchCommand.positive(transactions, "--transactions"),
                BenchCommand.positive(batch, "--batch-size"),
                BenchCommand.positive(connections, "--connections"));
        BenchCommand.print(printer, BenchCommand.inTemporaryDirectory(directory -> {
            Optional<AnvilBench.Result> rival = anvil.run(load, directory, printer);
            return new Compared(new PaymentsBench(load, directory, printer::message).run(), rival);
        }));
    }
}
