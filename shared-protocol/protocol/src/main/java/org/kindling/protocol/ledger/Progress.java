package org.kindling.protocol.ledger;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * What has become of a {@link Request}.
 *
 * @param paid how many periods are paid
 * @param periods how many are to be paid at most; fewer than in its schedule once it is stopped
 * @param removals how often the payer had been removed when it agreed, plus 256 times the same of the payee. The
 *     next removal of either stops the order
 */
public record Progress(Stage stage, int paid, int periods, int removals) {
    /** Of a request that is not in the state. */
    public static final Progress NONE = new Progress(Stage.NONE, 0, 0, 0);

    private static final int STAGES = 8;
    private static final int REMOVALS = 256;
    private static final int COUNTS = 2_048;

    /** The state stores the position in this list. */
    private static final List<Stage> CODES =
            List.of(Stage.NONE, Stage.OPEN, Stage.AGREED, Stage.PAID, Stage.DECLINED, Stage.WITHDRAWN, Stage.STOPPED);

    public enum Stage {
        NONE,
        /** It waits for the payer. */
        OPEN,
        /** The payer has consented to an order, or enough of its signers to any request. */
        AGREED,
        /** All periods are paid. */
        PAID,
        DECLINED,
        /** The payee has given it up, with all arrears. */
        WITHDRAWN,
        /** No further periods begin; arrears stay due. */
        STOPPED
    }

    /** Of a request to which the payer has just agreed, after so many removals of each party. */
    public static Progress agreed(Schedule schedule, int ofPayer, int ofPayee) {
        return new Progress(Stage.AGREED, 0, schedule.periods(), ofPayer + REMOVALS * ofPayee);
    }

    public int payerRemovals() {
        return removals % REMOVALS;
    }

    public int payeeRemovals() {
        return removals / REMOVALS;
    }

    /** Stopped at the earliest of these times of removals; 0 is none. */
    public Progress afterRemovals(Schedule schedule, LongStream millis) {
        OptionalLong first = millis.filter(time -> time > 0).min();
        return first.isPresent() ? stopped(schedule, first.getAsLong()) : this;
    }

    /** The meaning of the number in the state. */
    public static Progress of(long stored) {
        long counts = stored / STAGES;
        return new Progress(
                CODES.get((int) (stored % STAGES)), (int) (counts % COUNTS), (int) (counts / COUNTS % COUNTS), (int)
                        (counts / COUNTS / COUNTS));
    }

    public long stored() {
        return CODES.indexOf(stage) + STAGES * (paid + COUNTS * (periods + COUNTS * (long) removals));
    }

    /**
     * Whether the payer has consented to periods that are not paid yet. From version 4 on, collecting them needs a new
     * consent after a stop or a change of keys.
     */
    public boolean isCollectable() {
        return (stage == Stage.AGREED || stage == Stage.STOPPED) && paid < periods;
    }

    /** Whether anything can still be paid. */
    public boolean isAlive() {
        return stage == Stage.OPEN || isCollectable();
    }

    /** How many periods are due and not paid at this time. A single payment is due once it is agreed. */
    public int arrears(Schedule schedule, long millis) {
        int due = isCollectable() && !schedule.isRecurring() ? 1 : schedule.dueAt(millis);
        return isAlive() ? Math.max(0, Math.min(periods, due) - paid) : 0;
    }

    /** After so many further periods are paid. */
    public Progress paying(int more) {
        boolean isComplete = stage != Stage.STOPPED && paid + more == periods;
        return new Progress(isComplete ? Stage.PAID : stage, paid + more, periods, removals);
    }

    /** Without the periods that begin after this time. */
    public Progress stopped(Schedule schedule, long millis) {
        return new Progress(Stage.STOPPED, paid, paid + arrears(schedule, millis), 0);
    }

    /** With nothing left to pay. */
    public Progress ended(Stage end) {
        return new Progress(end, paid, paid, 0);
    }
}
