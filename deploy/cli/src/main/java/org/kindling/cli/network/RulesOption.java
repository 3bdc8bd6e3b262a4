package org.kindling.cli.network;

import java.time.Duration;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** {@code --rules}, {@code --idle} and {@code --quota} of a new network. */
public final class RulesOption {
    static final String IDLE = "--idle";
    static final String IDLE_DESCRIPTION = "Make no blocks while all transactions are final, for at most this time,"
            + " such as 1h; 'off' for a block in every slot";

    static final String QUOTA = "--quota";

    static final String QUOTA_DESCRIPTION = "Bytes that each member may write in a day without a fee, such as 1MiB; a"
            + " payment has about 200. 'off' for no limit";

    /** In the block log; docs/benchmarks.md#rules-and-rest has the measurement. */
    private static final long EMPTY_BLOCK_BYTES = 404;

    private static final long VOTE_BYTES = 215;
    /** The block that ends a rest, and two with the votes for it. */
    private static final int BLOCKS_A_REST = 3;

    @Option(
            names = "--rules",
            defaultValue = "" + RuleSet.LATEST_VERSION,
            paramLabel = "VERSION",
            converter = Versions.class,
            description =
                    "Version of the rules; release 0.4 can join up to 3, and 0.3 up to 2 (default: ${DEFAULT-VALUE}).")
    private int version;

    @Option(
            names = IDLE,
            defaultValue = "off",
            paramLabel = "TIME",
            description = IDLE_DESCRIPTION + " (default: ${DEFAULT-VALUE}).")
    private String idle;

    @Option(
            names = QUOTA,
            defaultValue = "off",
            paramLabel = "SIZE",
            description = QUOTA_DESCRIPTION + " (default: ${DEFAULT-VALUE}).")
    private String quota;

    private long idleMillisMax = Long.MAX_VALUE;

    /** Accepts the known versions of the rules. */
    public static final class Versions implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return Count.between(text, 1, RuleSet.LATEST_VERSION);
        }
    }

    void forClub(int chosenVersion, Duration restMax) {
        idleMillisMax = restMax.toMillis();
        version = chosenVersion;
        idle = Feature.REST.isIn(version) ? "1h" : "off";
        quota = Feature.QUOTA.isIn(version) ? "1MiB" : "off";
    }

    boolean hasBooks() {
        return Feature.BOOKS.isIn(version);
    }

    NetworkSpec applyTo(NetworkSpec network) {
        long slotMillis = network.blockIntervalMillis();
        long idleMillis = idleMillisMax < 2 * slotMillis ? 0 : Math.min(idleMillisMax, idleMillis(idle, slotMillis));
        if (idleMillis > 0 && !Feature.REST.isIn(version)) {
            throw new CommandFailed(ExitCode.USAGE, "version 1 of the rules has no rest; leave out --rules or " + IDLE);
        }
        if (idleMillis > 0 && !network.rules().needsValidators()) {
            throw new CommandFailed(ExitCode.USAGE, "miners cannot rest; leave out " + IDLE + " or --consensus pow");
        }
        long quotaBytes = quotaBytes(quota);
        if (quotaBytes > 0
                && (!Feature.QUOTA.isIn(version) || !network.membership().isOn())) {
            throw new CommandFailed(
                    ExitCode.USAGE, QUOTA + " needs version 2 of the rules, and --profile private or community");
        }
        return network.with(new RuleSet(version, idleMillis, quotaBytes));
    }

    /** 0 for "off". Units are powers of 1,024. */
    static long quotaBytes(String text) {
        if (text.equals("off")) {
            return 0;
        }
        long bytes = Count.bytes(text);
        if (bytes < RuleSet.QUOTA_BYTES_MIN || bytes > RuleSet.QUOTA_BYTES_MAX) {
            throw new CommandFailed(
                    ExitCode.USAGE, QUOTA + " is " + text + "; it must be 'off', or from 64KiB to 1GiB, such as 1MiB");
        }
        return bytes;
    }

    /** 0 for "off". */
    static long idleMillis(String text, long slotMillis) {
        if (text.equals("off")) {
            return 0;
        }
        long millis = Durations.positive(IDLE, text).toMillis();
        if (millis < 2 * slotMillis || millis > RuleSet.IDLE_MILLIS_MAX) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    IDLE + " is " + text + "; it must be 'off', or from two slots (" + 2 * slotMillis + "ms) to 7d");
        }
        return millis;
    }

    /** What a year without transactions adds to the disk of each peer. */
    static long bytesAYear(NetworkSpec network) {
        long votesBytes = VOTE_BYTES * network.voting().founders().size();
        long yearMillis = Duration.ofDays(365).toMillis();
        long intervalMillis = network.blockIntervalMillis();
        RuleSet rules = network.firstRules();
        return rules.rests()
                ? yearMillis
                        / (rules.idleMillis() + (BLOCKS_A_REST - 1) * intervalMillis)
                        * (BLOCKS_A_REST * EMPTY_BLOCK_BYTES + (BLOCKS_A_REST - 1) * votesBytes)
                : yearMillis / intervalMillis * (EMPTY_BLOCK_BYTES + votesBytes);
    }

    static String describeDisk(NetworkSpec network) {
        long megabytes = Math.max(1, Math.round(bytesAYear(network) / 1e6));
        boolean couldRest = network.rules().needsValidators()
                && Feature.REST.isIn(network.firstRules())
                && !network.firstRules().rests();
        return "about " + (megabytes < 2_000 ? megabytes + " MB" : Math.round(megabytes / 1e3) + " GB")
                + " a year on each peer, without transactions"
                + (couldRest ? "; far less with " + IDLE + " 1h" : "");
    }
}
