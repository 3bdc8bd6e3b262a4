package org.kindling.cli.option;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.protocol.internal.Wait;
import picocli.CommandLine.Option;

/** {@code --timeout}: polls a condition until it holds or the time is over. */
public final class WaitOption {

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "60",
            converter = Count.Seconds.class,
            description = "Maximum time to wait, if there is something to wait for (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    /**
     * Returns when the condition holds.
     *
     * @param what the condition, for the error message
     * @param missing describes why it does not hold yet; empty when it does
     */
    public void until(String what, Supplier<Optional<String>> missing) {
        untilNothingMissing(what, Duration.ofSeconds(timeoutSeconds), missing);
    }

    Duration timeout() {
        return Duration.ofSeconds(timeoutSeconds);
    }

    /** Like {@link #until}, but waits at least this long, even if {@code --timeout} is less. */
    void untilAfter(String what, Duration least, Supplier<Optional<String>> missing) {
        Duration chosen = Duration.ofSeconds(timeoutSeconds);
        untilNothingMissing(what, chosen.compareTo(least) < 0 ? least : chosen, missing);
    }

    /** Polls; a peer that does not respond yet counts as an unmet condition. */
    public static void untilNothingMissing(String what, Duration limit, Supplier<Optional<String>> missing) {
        Wait wait = Wait.upTo(limit);
        for (Optional<String> reason = check(missing); reason.isPresent(); reason = check(missing)) {
            if (!again(wait)) {
                String details = reason.get().isEmpty() ? "" : ": " + reason.get();
                throw new CommandFailed(
                                ExitCode.NOT_READY,
                                "timed out after " + limit.toSeconds() + " s waiting for " + what + details)
                        .because("timed-out");
            }
        }
    }

    /** Polls until there is a result; empty if there is none in time. */
    public static <T> Optional<T> within(Duration limit, Supplier<Optional<T>> query) {
        Wait wait = Wait.upTo(limit);
        Optional<T> found = query.get();
        while (found.isEmpty() && again(wait)) {
            found = query.get();
        }
        return found;
    }

    private static Optional<String> check(Supplier<Optional<String>> missing) {
        try {
            return missing.get();
        } catch (CommandFailed e) {
            if (e.exitCode() == ExitCode.NOT_READY) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    private static boolean again(Wait wait) {
        boolean isInTime = wait.again();
        if (Thread.currentThread().isInterrupted()) {
            throw new CommandFailed(ExitCode.NOT_READY, "interrupted while waiting");
        }
        return isInTime;
    }
}
