package org.kindling.cli.bench;

import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.Printer;
import org.kindling.peer.lab.compare.TrafficRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling bench traffic}: the bytes that a member receives, by kind of message. */
@Command(
        name = "traffic",
        description = {
            "Measure the bytes that a member receives per second, by kind of message, beside the minimum.",
            "Simulates a network with up to 20 validators and slots of 2 s, in virtual time."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling bench traffic --peers 50 --rate 0")
final class BenchTrafficCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Option(
            names = "--peers",
            defaultValue = "20",
            paramLabel = "N",
            description = "Number of simulated peers (default: ${DEFAULT-VALUE}).")
    private int peers;

    @Option(
            names = "--rate",
            defaultValue = "4",
            paramLabel = "N",
            description = "Payments per second; with 0 the network rests (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(
            names = "--duration",
            defaultValue = "60s",
            paramLabel = "TIME",
            description = "Virtual time to measure (default: ${DEFAULT-VALUE}).")
    private String duration;

    @Option(
            names = "--seed",
            defaultValue = "1",
            paramLabel = "N",
            description = "Seed of all random draws (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    public void run() {
        Count.atLeast("--peers", peers, 2);
        BenchCommand.print(
                printer,
                new TrafficRun(peers, Count.atLeast("--rate", rate, 0), seed)
                        .run(Durations.positive("--duration", duration), printer::message));
    }
}
