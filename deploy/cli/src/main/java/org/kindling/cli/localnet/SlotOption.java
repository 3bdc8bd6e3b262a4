package org.kindling.cli.localnet;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.network.StakeOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.localnet.process.MachineShare;
import org.kindling.protocol.ledger.NetworkSpec;
import picocli.CommandLine.Option;

/** {@code --slot} for networks whose peers all run on this machine. */
public final class SlotOption {
    @Option(
            names = "--slot",
            paramLabel = "TIME",
            description = "Interval between blocks, from 500ms (default: as short as this machine can sustain).")
    private @Nullable String slot;

    /**
     * The given slot length, or else the shortest that the machine can sustain.
     *
     * @param leastMillis lower bound of the latter
     */
    public long millis(int peers, long leastMillis) {
        return slot == null
                ? MachineShare.measure(peers).slotMillis(leastMillis)
                : StakeOption.slot(slot).toMillis();
    }

    /** Rejects a slot length that differs from that of the existing network. */
    public void requireSame(NetworkSpec existing, Path directory) {
        Duration length = Duration.ofMillis(existing.voting().slotMillis());
        if (slot != null && !StakeOption.slot(slot).equals(length)) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the network in '" + directory + "' has slots of " + format(length)
                            + ", which cannot be changed; leave out --slot, or choose another directory");
        }
    }

    /** The length in the syntax of the option. */
    private static String format(Duration length) {
        boolean isWhole = length.toMillisPart() == 0;
        return isWhole ? length.toSeconds() + "s" : length.toMillis() + "ms";
    }
}
