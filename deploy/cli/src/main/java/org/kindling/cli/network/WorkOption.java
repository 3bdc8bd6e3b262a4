package org.kindling.cli.network;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.protocol.ledger.NetworkSpec;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** Block interval and difficulty of a new network with proof of work. */
public final class WorkOption {
    /** Options that apply only to networks with proof of work. */
    public static final List<String> FLAGS = List.of("--interval", "--half-life", "--hash-rate");

    @Option(
            names = "--interval",
            defaultValue = "10",
            paramLabel = "SECONDS",
            description = "With --consensus pow: target interval between blocks (default: ${DEFAULT-VALUE}).")
    private double interval;

    @Option(
            names = "--half-life",
            defaultValue = "20",
            paramLabel = "BLOCKS",
            converter = HalfLife.class,
            description = "With --consensus pow: number of blocks behind schedule that halves the difficulty"
                    + " (default: ${DEFAULT-VALUE}).")
    private int halfLife;

    @Option(
            names = "--hash-rate",
            defaultValue = "1000",
            paramLabel = "H/S",
            description = "With --consensus pow: expected hash rate of all miners together at first"
                    + " (default: ${DEFAULT-VALUE}).")
    private double hashRate;

    /** Accepts the numbers that a network spec allows. */
    static final class HalfLife implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return Count.between(text, 1, 1_000);
        }
    }

    public void check() {
        requireWithin("--interval", interval, 0.05, 86_400, "seconds");
        requireWithin("--hash-rate", hashRate, 1, 1e15, "hashes a second");
    }

    public MinedNetwork.Plan plan(String name, String prefix, long reward, List<NetworkSpec.Allocation> allocations) {
        long intervalMillis = Math.round(interval * 1000);
        return new MinedNetwork.Plan(
                name,
                prefix,
                System.currentTimeMillis(),
                intervalMillis,
                intervalMillis * halfLife,
                hashRate,
                reward,
                allocations);
    }

    private static void requireWithin(String option, double value, double least, double most, String unit) {
        boolean isWithin = value >= least && value <= most;
        if (!isWithin) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    String.format(
                            Locale.ROOT,
                            "%s is %s; it must be from %s to %.0f %s",
                            option,
                            value,
                            new BigDecimal(Double.toString(least))
                                    .stripTrailingZeros()
                                    .toPlainString(),
                            most,
                            unit));
        }
    }
}
