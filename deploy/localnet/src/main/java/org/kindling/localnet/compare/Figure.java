package org.kindling.localnet.compare;

import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.kindling.peer.lab.compare.RunResult;
import org.kindling.peer.lab.compare.RunResult.Outcome;

/** A quantity that is measured in each run. The order is that of the columns of runs.csv: add new ones at the end. */
public enum Figure {
    FAILED("failedPercent", "Payments failed, %", 1, run -> percent(run, run.payments(Outcome.FAILED))),
    FINAL("promptlyFinalPercent", "Payments final within 10 s, %", 1, run -> percent(run, run.payments(Outcome.FINAL))),
    OUTAGE("outageSeconds", "Longest time without an accepted payment, s", 0, RunResult::outageSeconds),
    NEWCOMERS("newcomersJoined", "Newcomers admitted within 10 s", 0, RunResult::newcomersJoined),
    INVITED("invitedJoined", "Invited members admitted within 10 s", 0, RunResult::invitedJoined),
    JOIN("joinSeconds", "Time to join, s", 1, RunResult::joinSeconds),
    CONFLICTS("conflicts", "Final blocks reverted", 0, RunResult::conflicts),
    MESSAGES("messagesPerMember", "Messages received per member and second", 1, RunResult::messagesPerMember),
    KILOBYTES("kilobytesPerMember", "KB received per member and second", 2, run -> run.bytesPerMember() / 1_000),
    TRACKER_REQUESTS("trackerRequests", "Requests to tracker or entry node", 0, RunResult::trackerRequests),
    ACCEPTED(
            "acceptedPercent",
            "Payments accepted, %",
            1,
            run -> percent(run, run.payments() - run.payments(Outcome.FAILED))),
    FINALITY_GAP(
            "withoutFinalitySeconds",
            "Longest time without finality, s",
            1,
            run -> run.finality().longestGapSeconds()),
    MEDIAN_WAIT(
            "medianUntilFinalSeconds",
            "Median wait until final, s",
            1,
            run -> run.finality().medianWaitSeconds()),
    LONGEST_WAIT(
            "longestUntilFinalSeconds",
            "Longest wait until final, s",
            1,
            run -> run.finality().longestWaitSeconds()),
    UNFINISHED(
            "neverFinal",
            "Accepted payments not final at the end",
            0,
            run -> run.finality().unfinished()),
    BUSY("refusedAsOverloaded", "Payments refused because of overload", 0, RunResult::refusedAsBusy),
    ACCEPTED_TWICE(
            "doubleSpendsAccepted",
            "Double spends accepted twice",
            0,
            run -> run.doubleSpends().acceptedTwice()),
    UNDONE(
            "paymentsUndone",
            "Accepted payments undone",
            0,
            run -> run.doubleSpends().undone()),
    MISLED(
            "membersMisled",
            "Members that got false addresses",
            0,
            run -> run.lies().misled()),
    SUSPECTING(
            "membersSuspecting",
            "Members that noticed the lie",
            0,
            run -> run.lies().suspecting()),
    CENTRAL_REQUESTS(
            "centralRequests",
            "Requests to server, tracker or entry node",
            0,
            run -> run.trackerRequests() + run.serverRequests()),
    TOGETHER(
            "membersTogether",
            "Members connected at the end",
            0,
            run -> run.together().orElse(0)),
    CENSORED(
            "censoredPayments",
            "Censored payer: payments accepted",
            0,
            run -> run.censored().waitSeconds().size()),
    CENSORED_UNFINISHED(
            "censoredNeverFinal",
            "Censored payer: not final at the end",
            0,
            run -> run.censored().unfinished()),
    CENSORED_PROMPT(
            "censoredWithinFourSlotsPercent",
            "Censored payer: final within four slots, %",
            1,
            run -> run.censored().percentWithinFourSlots()),
    CENSORED_WAIT(
            "censoredUntilFinalSeconds",
            "Censored payer: median wait, s",
            1,
            run -> RunResult.median(run.censored().waitSeconds()));

    private final String slug;
    private final String title;
    private final int decimals;

    @SuppressWarnings("ImmutableEnumChecker") // functions without state
    private final ToDoubleFunction<RunResult> value;

    Figure(String slug, String title, int decimals, ToDoubleFunction<RunResult> value) {
        this.slug = slug;
        this.title = title;
        this.decimals = decimals;
        this.value = value;
    }

    private static double percent(RunResult run, int payments) {
        return run.payments() == 0 ? 0 : 100.0 * payments / run.payments();
    }

    /** Its name in JSON and CSV. */
    public String slug() {
        return slug;
    }

    String title() {
        return title;
    }

    /** 0 if it was not measured. */
    double of(RunResult run) {
        return value.applyAsDouble(run);
    }

    /** False for a time if nothing happened that it could be the time of. */
    boolean isMeasured(RunResult run) {
        return switch (this) {
            case JOIN -> run.newcomersJoined() + run.invitedJoined() > 0;
            case MEDIAN_WAIT, LONGEST_WAIT -> run.payments() > run.payments(Outcome.FAILED);
            case CENSORED_UNFINISHED, CENSORED_PROMPT, CENSORED_WAIT -> CENSORED.of(run) > 0;
            case TOGETHER -> run.together().isPresent();
            default -> true;
        };
    }

    /** The median of two counts may need a decimal. */
    String format(double number) {
        int places = decimals == 0 && number != Math.rint(number) ? 1 : decimals;
        return String.format(Locale.ROOT, "%." + places + "f", number);
    }
}
