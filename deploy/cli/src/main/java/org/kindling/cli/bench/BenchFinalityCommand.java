package org.kindling.cli.bench;

import org.kindling.bench.network.FinalityBench;
import org.kindling.cli.network.StakeOption;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.Printer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling bench finality}: the time from the submission of one payment until it is final. */
@Command(
        name = "finality",
        description = {
            "Measure the time from the submission of a single payment until its client learns that it is final.",
            "The validators run in this process, with TLS, disks and APIs, and the network rests between the payments."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling bench finality --delay 100ms --slot 2s")
final class BenchFinalityCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Option(
            names = "--peers",
            defaultValue = "4",
            paramLabel = "N",
            description = "Number of validators (default: ${DEFAULT-VALUE}).")
    private int peers;

    @Option(
            names = "--payments",
            defaultValue = "40",
            paramLabel = "N",
            description = "Number of payments (default: ${DEFAULT-VALUE}).")
    private int payments;

    @Option(
            names = "--delay",
            defaultValue = "40ms",
            paramLabel = "TIME",
            description = "Delay between two validators, one way (default: ${DEFAULT-VALUE}).")
    private String delay;

    @Option(
            names = "--slot",
            defaultValue = "500ms",
            paramLabel = "TIME",
            description = "Interval between blocks, as that of 'kindling init' (default: ${DEFAULT-VALUE}).")
    private String slot;

    @Override
    public void run() {
        FinalityBench.Load load = new FinalityBench.Load(
                Count.atLeast("--peers", peers, 1),
                Count.atLeast("--payments", payments, 1),
                Durations.positive("--delay", delay).toMillis(),
                StakeOption.slot(slot).toMillis());
        BenchCommand.measure(printer, directory -> new FinalityBench(load, directory, printer::message).run());
    }
}
