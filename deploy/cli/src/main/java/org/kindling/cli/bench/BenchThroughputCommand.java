package org.kindling.cli.bench;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.JsonInline;
import org.kindling.bench.network.AnvilBench;
import org.kindling.bench.network.ThroughputBench;
import org.kindling.cli.network.StakeOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.localnet.process.Directories;
import org.kindling.localnet.process.StartFailed;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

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
            names = "--against",
            paramLabel = "OTHER",
            converter = Rival.class,
            description = "anvil: also send as many payments to this development node of Foundry.")
    private @Nullable String against;

    @Option(
            names = "--anvil",
            defaultValue = "anvil",
            paramLabel = "FILE",
            description = "Path of anvil, if it is not on the PATH.")
    private String anvil;

    /** What the command prints. */
    private record Compared(@JsonInline ThroughputBench.Result own, Optional<AnvilBench.Result> anvil) {}

    /** The only program to compare payments with. */
    static final class Rival implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            if (!text.equals("anvil")) {
                throw new TypeConversionException("it must be anvil");
            }
            return text;
        }
    }

    @Override
    public void run() {
        ThroughputBench.Load load = new ThroughputBench.Load(
                BenchCommand.positive(peers, "--peers"),
                BenchCommand.positive(accounts, "--accounts"),
                BenchCommand.positive(transactions, "--transactions"),
                rate == 0 ? 0 : BenchCommand.positive(rate, "--rate"),
                StakeOption.slot(slot));
        Path directory = Directories.temporary("bench");
        try {
            Optional<AnvilBench.Result> rival = against == null
                    ? Optional.empty()
                    : Optional.of(new AnvilBench(anvil, accounts, transactions, directory, printer::message).run());
            ThroughputBench.Result result = new ThroughputBench(load, directory, printer::message).run();
            BenchCommand.print(printer, new Compared(result, rival));
        } catch (StartFailed e) {
            throw new CommandFailed(ExitCode.FAILED, "the benchmark was aborted:  " + e.getMessage(), e);
        } finally {
            Directories.delete(directory);
        }
    }
}
