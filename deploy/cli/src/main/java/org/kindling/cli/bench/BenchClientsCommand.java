package org.kindling.cli.bench;

import java.util.Optional;
import org.kindling.api.json.JsonInline;
import org.kindling.bench.network.AnvilBench;
import org.kindling.bench.network.ClientsBench;
import org.kindling.bench.network.RequestLoad;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Printer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling bench clients}: payments per second as a program makes them. */
@Command(
        name = "clients",
        description = {
            "Measure how many payments per second the Java client signs and one validator acknowledges.",
            "Threads pay with a wallet each, then with one wallet; then one thread pays without waiting,"
                    + " and then one payment at a time. Anvil gets single requests that are signed before."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling bench clients --against anvil")
final class BenchClientsCommand implements Runnable {
    private static final int THREADS = 32;

    @Mixin
    private Printer printer;

    @Option(
            names = "--transactions",
            defaultValue = "20000",
            paramLabel = "N",
            description = "Number of payments (default: ${DEFAULT-VALUE}).")
    private int transactions;

    @Mixin
    private AnvilOption anvil;

    /** What the command prints. */
    private record Compared(@JsonInline ClientsBench.Result own, Optional<AnvilBench.Result> anvil) {}

    @Override
    public void run() {
        int count = Count.atLeast("--transactions", transactions, 1);
        RequestLoad single = new RequestLoad(/* accounts= */ 256, count, /* batch= */ 1, THREADS);
        BenchCommand.measure(printer, directory -> {
            Optional<AnvilBench.Result> rival = anvil.run(single, directory, printer);
            return new Compared(new ClientsBench(THREADS, count, directory, printer::message).run(), rival);
        });
    }
}
