package org.kindling.cli.bench;

import org.kindling.bench.network.ChequesBench;
import org.kindling.bench.network.PartnersBench;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Printer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The benchmarks of tabs and of partner ledgers. */
final class BenchPledgeCommands {
    private BenchPledgeCommands() {}

    /** {@code kindling bench cheques}. */
    @Command(
            name = "cheques",
            description = {
                "Measure how many cheques a till accepts per second, each on disk first.",
                "Compares one caller and several with plain appends and fdatasync in the same temporary directory. Then"
                        + " settles, and counts the transactions that the purchases of the one caller took."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling bench cheques --purchases 10000 --json")
    static final class Cheques implements Runnable {
        private static final int PURCHASES_MAX = 200_000;
        private static final int CALLERS_MAX = 64;

        @Mixin
        private Printer printer;

        @Option(
                names = "--purchases",
                defaultValue = "10000",
                paramLabel = "N",
                description = "Number of purchases in each measurement (default: ${DEFAULT-VALUE}).")
        private int purchases;

        @Option(
                names = "--callers",
                defaultValue = "16",
                paramLabel = "N",
                description = "Number of concurrent callers, each with its own tab (default: ${DEFAULT-VALUE}).")
        private int callers;

        @Override
        public void run() {
            ChequesBench.Load load = new ChequesBench.Load(
                    Count.require("--purchases", purchases, 1, PURCHASES_MAX),
                    Count.require("--callers", callers, 1, CALLERS_MAX));
            BenchCommand.measure(printer, directory -> new ChequesBench(load, directory, printer::message).run());
        }
    }

    /** {@code kindling bench partners}. */
    @Command(
            name = "partners",
            description = {
                "Measure the time from the submission of a single payment until it is final at a partner ledger.",
                "Two clubs with the rules of 'kindling init' run in this process. Also prints the size of their claims."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling bench partners --payments 20 --json")
    static final class Partnered implements Runnable {
        private static final int PAYMENTS_MAX = 200;

        @Mixin
        private Printer printer;

        @Option(
                names = "--payments",
                defaultValue = "20",
                paramLabel = "N",
                description = "Number of payments out of a rest; another one follows each (default: ${DEFAULT-VALUE}).")
        private int payments;

        @Override
        public void run() {
            int count = Count.require("--payments", payments, 1, PAYMENTS_MAX);
            BenchCommand.measure(printer, directory -> new PartnersBench(count, directory, printer::message).run());
        }
    }
}
