package org.kindling.cli.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.kindling.bench.cpu.LabBench;
import org.kindling.bench.cpu.SignatureBench;
import org.kindling.bench.ledger.SyncBench;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.localnet.FigureTable;
import org.kindling.localnet.process.Directories;
import org.kindling.localnet.process.StartFailed;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling bench}: throughput of signatures, synchronisation, the lab and the tracker on this machine. */
@Command(
        name = "bench",
        description = "Measure the speed of peers, signatures, the lab and the tracker on this machine.",
        mixinStandardHelpOptions = true,
        subcommands = {
            BenchTrackerCommand.class,
            BenchThroughputCommand.class,
            BenchPaymentsCommand.class,
            BenchClientsCommand.class,
            BenchPostsCommand.class,
            BenchFinalityCommand.class,
            BenchPledgeCommands.Cheques.class,
            BenchPledgeCommands.Partnered.class,
            BenchTrafficCommand.class,
            BenchFilesCommand.class,
            BenchClubCommand.class,
            BenchPeerCommands.Propagation.class,
            BenchPeerCommands.Storage.class,
            BenchPeerCommands.Startup.class,
            BenchPeerCommands.History.class,
            BenchPeerCommands.Backfill.class,
            BenchPeerCommands.Stall.class,
            BenchPeerCommands.Memory.class,
            BenchCommandsCommand.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling bench signatures",
            "  kindling bench sync --transactions 100000 --json",
            "  kindling bench throughput",
            "  kindling bench payments --connections 32",
            "  kindling bench propagation --peers 8",
            "  kindling bench files --size 200MiB",
            "  kindling bench lab --peers 1000",
            "  kindling bench tracker --json"
        })
public final class BenchCommand {
    @Command(
            name = "signatures",
            description = {
                "Measure signature verifications per second.",
                "Measures each provider alone (raw) and through the signature rule of the ledger (rule), on one thread and"
                        + " on all cores. Prints the median, the least and the greatest rate of several batches."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling bench signatures --json")
    void signatures(
            @Option(
                            names = "--batch",
                            defaultValue = "500ms",
                            paramLabel = "TIME",
                            description = "Duration of one batch (default: ${DEFAULT-VALUE}).")
                    String batch,
            @Option(
                            names = "--batches",
                            defaultValue = "5",
                            paramLabel = "N",
                            description = "Number of batches measured (default: ${DEFAULT-VALUE}).")
                    int batches,
            @Mixin Printer printer) {
        print(
                printer,
                new SignatureBench(Durations.positive("--batch", batch), Count.atLeast("--batches", batches, 1)).run());
    }

    @Command(
            name = "lab",
            description = {
                "Measure steps per second and heap bytes per peer of the lab.",
                "Simulates a network of peers that find each other, mine and gossip, in virtual time."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling bench lab --peers 1000 --json")
    void lab(
            @Option(
                            names = "--peers",
                            defaultValue = "200",
                            paramLabel = "N",
                            description = "Number of simulated peers (default: ${DEFAULT-VALUE}).")
                    int peers,
            @Option(
                            names = "--duration",
                            defaultValue = "120s",
                            paramLabel = "TIME",
                            description = "Virtual time to simulate (default: ${DEFAULT-VALUE}).")
                    String duration,
            @Option(
                            names = "--seed",
                            defaultValue = "1",
                            paramLabel = "N",
                            description = "Seed of all random draws (default: ${DEFAULT-VALUE}).")
                    long seed,
            @Mixin Printer printer) {
        print(
                printer,
                new LabBench(Count.atLeast("--peers", peers, 1), Durations.positive("--duration", duration), seed)
                        .run());
    }

    @Command(
            name = "sync",
            description = {
                "Measure how fast a new peer synchronises a chain from other peers.",
                "All peers run in this process and talk over loopback sockets. Prints transactions per second, also as a"
                        + " share of the signatures that two cores verify per second when they do nothing else."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling bench sync --transactions 100000 --json")
    int sync(
            @Option(
                            names = "--transactions",
                            defaultValue = "100000",
                            paramLabel = "N",
                            description = "Number of signed transactions in the chain (default: ${DEFAULT-VALUE}).")
                    int transactions,
            @Option(
                            names = "--sources",
                            defaultValue = "1",
                            paramLabel = "N",
                            description = "Number of peers that have the chain (default: ${DEFAULT-VALUE}).")
                    int sources,
            @Mixin Printer printer) {
        SyncBench.Result result = measure(
                printer,
                directory -> new SyncBench(
                                Count.atLeast("--transactions", transactions, 1),
                                Count.atLeast("--sources", sources, 1),
                                directory,
                                printer::message)
                        .run());
        return result.isOk() ? ExitCode.OK.code() : ExitCode.VERIFICATION_FAILED.code();
    }

    interface Measurement<R> {
        R in(Path directory) throws IOException;
    }

    /** Runs a benchmark, and prints its figures. */
    static <R extends Record> R measure(Printer printer, Measurement<R> benchmark) {
        R result = inTemporaryDirectory(benchmark);
        print(printer, result);
        return result;
    }

    static <R> R inTemporaryDirectory(Measurement<R> benchmark) {
        Path directory = Directories.temporary("bench");
        try {
            return benchmark.in(directory);
        } catch (IOException | UncheckedIOException | StartFailed e) {
            throw new CommandFailed(ExitCode.FAILED, "the benchmark was aborted: " + e.getMessage(), e);
        } finally {
            Directories.delete(directory);
        }
    }

    static void print(Printer printer, Record result) {
        if (printer.isJson()) {
            printer.json(result);
        } else {
            printer.table(List.of("figure", "value"), FigureTable.rows(result));
        }
    }
}
