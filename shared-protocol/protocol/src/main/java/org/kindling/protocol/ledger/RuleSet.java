package org.kindling.protocol.ledger;

import org.kindling.protocol.Check;

/**
 * The rules that a network can change by its own decision.
 *
 * @param version of the ledger rules; it may be later than {@link #LATEST_VERSION} in a proposal
 * @param idleMillis the longest rest: how long no block is made while everything is final; 0 if there is a block in
 *     every slot
 * @param quotaBytes what each member may write in a day without a fee; 0 if there is no limit
 */
public record RuleSet(int version, long idleMillis, long quotaBytes) {
    /** The latest version that this release knows. It knows all earlier ones, too. */
    public static final int LATEST_VERSION = 4;

    /** The version that adds rest, changing keys, expiry by time and more (docs/protocol/theory.md). */
    public static final int SECOND_VERSION = 2;

    /** The longest rest, seven days. Rationale: only blocks and votes show which validators still run. */
    public static final long IDLE_MILLIS_MAX = 7 * 86_400_000L;

    /** The smallest quota, in which the largest transaction fits. */
    public static final long QUOTA_BYTES_MIN = Transaction.BYTES_MAX;

    /** The largest quota, 1 GiB. */
    public static final long QUOTA_BYTES_MAX = 1L << 30;

    /** The rules of a network whose spec names none. */
    public static final RuleSet FIRST = new RuleSet(1, 0);

    public RuleSet {
        Check.argument(version >= 1, "version %s of the rules is below 1", version);
        Check.argument(
                idleMillis >= 0 && idleMillis <= IDLE_MILLIS_MAX, "a rest of %s ms is outside 0..7 days", idleMillis);
        Check.argument(idleMillis == 0 || version >= SECOND_VERSION, "version 1 of the rules has no rest");
        Check.argument(
                quotaBytes == 0 || quotaBytes >= QUOTA_BYTES_MIN && quotaBytes <= QUOTA_BYTES_MAX,
                "a quota of %s bytes is outside 64 KiB..1 GiB",
                quotaBytes);
        Check.argument(quotaBytes == 0 || version >= SECOND_VERSION, "version 1 of the rules has no quota");
    }

    /** Rules without a quota. */
    public RuleSet(int version, long idleMillis) {
        this(version, idleMillis, 0);
    }

    /** Whether a network with these rules makes no blocks while it has nothing to do. */
    public boolean rests() {
        return idleMillis > 0;
    }

    /**
     * Whether the additions of {@link #SECOND_VERSION} apply.
     *
     * @deprecated it names no feature; a peer's answer about its network has a method for each that programs need
     */
    @Deprecated
    public boolean isSecondOrLater() {
        return version >= SECOND_VERSION;
    }
}
