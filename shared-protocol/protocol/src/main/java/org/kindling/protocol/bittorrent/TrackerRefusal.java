package org.kindling.protocol.bittorrent;

import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;

/**
 * A BitTorrent tracker's refusal (BEP 3's {@code failure reason}, BEP 31's {@code retry in}).
 *
 * @param reason text for users, at most {@link #REASON_CHARACTERS_MAX} {@link Printable} characters
 * @param retryMinutes the time before which a retry is refused too: 1 to {@link #RETRY_MINUTES_MAX}, {@link #NEVER}, or
 *     {@link #UNSAID}
 */
public record TrackerRefusal(String reason, int retryMinutes) {
    /** The longest reason. */
    public static final int REASON_CHARACTERS_MAX = 200;

    /** One week; longer times are reduced to it. */
    public static final int RETRY_MINUTES_MAX = 7 * 24 * 60;

    /** No retry time is given. */
    public static final int UNSAID = 0;

    /** The tracker will never serve this swarm. */
    public static final int NEVER = Integer.MAX_VALUE;

    public TrackerRefusal {
        Check.argument(
                reason.length() <= REASON_CHARACTERS_MAX && Printable.isPrintable(reason),
                "the reason is not at most %s printable characters",
                REASON_CHARACTERS_MAX);
        Check.argument(
                retryMinutes == NEVER || (retryMinutes >= UNSAID && retryMinutes <= RETRY_MINUTES_MAX),
                "retry in %s minutes is outside a week",
                retryMinutes);
    }

    /** A refusal without a retry time. */
    public TrackerRefusal(String reason) {
        this(reason, UNSAID);
    }
}
