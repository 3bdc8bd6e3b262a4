package org.kindling.cli.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.bench.ledger.HistoryBench;
import org.kindling.bench.ledger.JoinBench;
import org.kindling.bench.ledger.StallBench;
import org.kindling.bench.ledger.StartupBench;
import org.kindling.bench.ledger.StorageBench;
import org.kindling.bench.network.MemoryBench;
import org.kindling.bench.network.PropagationBench;
import org.kindling.cli.network.StakeOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks of peers: how fast they pass on, store and start, and how much memory they need. */
final class BenchPeerCommands {
    private BenchPeerCommands() {}

    /** {@code kindling bench propagation}. */
    @Command(
            name = "propagation",
            description = {
                "Measure how long payments and blocks take to reach all peers.",
                "Each peer is a process of its own on this machine. Blocks consist of payments that all peers have."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling bench propagation --peers 8 --json")
    static final class Propagation implements Runnable {
        @Mixin
        private Printer printer;

        @Option(
                names = "--peers",
                defaultValue = "8",
                paramLabel = "N",
                description = "Number of peers (default: ${DEFAULT-VALUE}).")
        private int peers;

        @Option(
                names = "--payments",
                defaultValue = "500",
                paramLabel = "N",
                description = "Number of payments, sent one after another (default: ${DEFAULT-VALUE}).")
        private int payments;

        @Option(
                names = "--block-payments",
                defaultValue = "2000",
                paramLabel = "N",
                description = "Number of payments in each block (default: ${DEFAULT-VALUE}).")
        private int blockPayments;

        @Option(
                names = "--blocks",
                defaultValue = "5",
                paramLabel = "N",
                description = "Number of such blocks (default: ${DEFAULT-VALUE}).")
        private int blocks;

        @Option(
                names = "--warm-up-slots",
                defaultValue = "300",
                paramLabel = "N",
                description = "Slots with payments before anything is timed; 1 measures peers that have just started"
                        + " (default: ${DEFAULT-VALUE}).")
        private int warmUpSlots;

        @Option(
                names = "--slot",
                paramLabel = "TIME",
                description = "Interval between blocks, from 500ms (default: 1s, or longer on a slow machine).")
        private @Nullable String slot;

        @Override
        public void run() {
            PropagationBench.Load load = new PropagationBench.Load(
                    Count.atLeast("--peers", peers, 1),
                    Count.atLeast("--payments", payments, 1),
                    Count.atLeast("--block-payments", blockPayments, 1),
                    Count.atLeast("--blocks", blocks, 1),
                    Count.atLeast("--warm-up-slots", warmUpSlots, 1),
                    Optional.ofNullable(slot).map(StakeOption::slot));
            BenchCommand.measure(printer, directory -> new PropagationBench(load, directory, printer::message).run());
        }
    }

    /** {@code kindling bench storage}. */
    @Command(
            name = "storage",
            description = {
                "Measure how fast blocks are written, and payments applied to a large ledger.",
                "Prints written transactions per second, also as a share of what a plain file takes with as many fsyncs."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling bench storage --transactions 100000 --json")
    static final class Storage implements Runnable {
        @Mixin
        private Printer printer;

        @Option(
                names = "--transactions",
                defaultValue = "50000",
                paramLabel = "N",
                description = "Number of transactions written (default: ${DEFAULT-VALUE}).")
        private int transactions;

        @Option(
                names = "--accounts",
                defaultValue = "1000000",
                paramLabel = "N",
                description = "Largest number of accounts that payments are applied to (default: ${DEFAULT-VALUE}).")
        private int accounts;

        @Override
        public void run() {
            int count = Count.atLeast("--transactions", transactions, 1);
            int most = Count.atLeast("--accounts", accounts, 1);
            BenchCommand.measure(
                    printer, directory -> new StorageBench(count, most, directory, printer::message).run());
        }
    }

    /** {@code kindling bench startup}. */
    @Command(
            name = "startup",
            description = {
                "Measure how long a peer with a long ledger takes to start.",
                "Starts it after a clean stop and after kill -9, and prints the median times until it is ready."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling bench startup --transactions 1000000 --json")
    static final class Startup implements Runnable {
        @Mixin
        private Printer printer;

        @Option(
                names = "--transactions",
                defaultValue = "100000",
                paramLabel = "N",
                description = "Number of transactions in the ledger (default: ${DEFAULT-VALUE}).")
        private int transactions;

        @Option(
                names = "--starts",
                defaultValue = "5",
                paramLabel = "N",
                description = "Number of starts of each kind (default: ${DEFAULT-VALUE}).")
        private int starts;

        @Override
        public void run() {
            int count = Count.atLeast("--transactions", transactions, 1);
            int times = Count.atLeast("--starts", starts, 1);
            BenchCommand.measure(
                    printer, directory -> new StartupBench(count, times, directory, printer::message).run());
        }
    }

    /** {@code kindling bench history}. */
    @Command(
            name = "history",
            description = {
                "Measure how long it takes to read the history of an account.",
                "In a chain of full blocks, a busy account receives every fourth payment, and a rare one every 128th."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling bench history --other-launcher old/bin/kindling --json")
    static final class History implements Runnable {
        @Mixin
        private Printer printer;

        @Option(
                names = "--transactions",
                defaultValue = "256000",
                paramLabel = "N",
                description = "Number of transactions in the ledger (default: ${DEFAULT-VALUE}).")
        private int transactions;

        @Option(
                names = "--rounds",
                defaultValue = "3",
                paramLabel = "N",
                description = "How often each history is read (default: ${DEFAULT-VALUE}).")
        private int rounds;

        @Option(
                names = "--other-launcher",
                paramLabel = "FILE",
                description = "The script that starts another build of kindling, to measure it on the same chain.")
        private @Nullable Path other;

        @Override
        public void run() {
            if (other != null && !(Files.isRegularFile(other) && Files.isExecutable(other))) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "--other-launcher: '" + other + "' is no program; name bin/kindling of another installation");
            }
            HistoryBench.Plan plan = new HistoryBench.Plan(
                    Count.atLeast("--transactions", transactions, 1),
                    Count.atLeast("--rounds", rounds, 1),
                    Optional.ofNullable(other));
            BenchCommand.measure(printer, directory -> new HistoryBench(plan, directory, printer::message).run());
        }
    }

    /** {@code kindling bench backfill}. */
    @Command(
            name = "backfill",
            description = {
                "Measure how fast a new peer fetches the blocks below its snapshot.",
                "Compares it with a peer that fetches the same chain without a snapshot."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling bench backfill --blocks 100000 --json")
    static final class Backfill implements Runnable {
        /** A shorter chain has arrived before its snapshot. */
        private static final int BLOCKS_MIN = 3_000;

        private static final int ACCOUNTS = 1_000;

        @Mixin
        private Printer printer;

        @Option(
                names = "--blocks",
                defaultValue = "30000",
                paramLabel = "N",
                description = "Number of blocks in the ledger (default: ${DEFAULT-VALUE}).")
        private int blocks;

        @Override
        public void run() {
            Count.atLeast("--blocks", blocks, BLOCKS_MIN);
            BenchCommand.measure(
                    printer, directory -> new JoinBench(blocks, ACCOUNTS, directory, printer::message).run());
        }
    }

    /** {@code kindling bench stall}. */
    @Command(
            name = "stall",
            description = {
                "Measure heap and start time of a peer after many slots without finality.",
                "Compares it with a healthy peer that has as many blocks, and prints both and their ratios."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling bench stall --slots 100000 --json")
    static final class Stall implements Runnable {
        @Mixin
        private Printer printer;

        @Option(
                names = "--slots",
                defaultValue = "100000",
                paramLabel = "N",
                description = "Number of slots without finality (default: ${DEFAULT-VALUE}).")
        private int slots;

        @Option(
                names = "--starts",
                defaultValue = "5",
                paramLabel = "N",
                description = "Number of starts of each peer (default: ${DEFAULT-VALUE}).")
        private int starts;

        @Override
        public void run() {
            int count = Count.atLeast("--slots", slots, 1);
            int times = Count.atLeast("--starts", starts, 1);
            BenchCommand.measure(printer, directory -> new StallBench(count, times, directory, printer::message).run());
        }
    }

    /** {@code kindling bench memory}. */
    @Command(
            name = "memory",
            description = {
                "Measure the resident memory of a peer, idle and under load.",
                "Prints the largest figure of all peers, and that of a JVM that does nothing."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling bench memory --json")
    static final class Memory implements Runnable {
        @Mixin
        private Printer printer;

        @Option(
                names = "--peers",
                defaultValue = "4",
                paramLabel = "N",
                description = "Number of peers (default: ${DEFAULT-VALUE}).")
        private int peers;

        @Option(
                names = "--idle",
                defaultValue = "30s",
                paramLabel = "TIME",
                description = "Time without load before the first measurement (default: ${DEFAULT-VALUE}).")
        private String idle;

        @Option(
                names = "--transactions",
                defaultValue = "50000",
                paramLabel = "N",
                description = "Number of payments of the load (default: ${DEFAULT-VALUE}).")
        private int transactions;

        @Override
        public void run() {
            MemoryBench.Plan plan = new MemoryBench.Plan(
                    Count.atLeast("--peers", peers, 1),
                    Durations.positive("--idle", idle),
                    Count.atLeast("--transactions", transactions, 1));
            BenchCommand.measure(printer, directory -> new MemoryBench(plan, directory, printer::message).run());
        }
    }
}
