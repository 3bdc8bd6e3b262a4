package org.kindling.protocol.ledger;

import java.util.List;

/**
 * What has become of a {@link Request}.
 *
 * @param paid how many periods are paid
 * @param periods how many are to be paid at most; fewer than in its schedule once it is stopped
 * @param removals how often the payer had been removed when it agreed. The next removal stops the order
 */
public record Progress(Stage stage, int paid, int periods, int removals) {
    /** Of a request that the ledger does not know. */
    public static final Progress NONE = new Progress(Stage.NONE, 0, 0, 0);

    private static final int STAGES = 8;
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

    /** Whether the payer has consented to periods that are not paid yet. */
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
