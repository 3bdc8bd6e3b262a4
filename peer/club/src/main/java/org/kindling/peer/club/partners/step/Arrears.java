package org.kindling.peer.club.partners.step;

/**
 * Whether another ledger keeps lacking payments that it has confirmed. Rationale: a restored ledger at rest has no new
 * block that proves its loss. One such letter means nothing: it may have been overtaken, or be of a peer that lags.
 */
final class Arrears {
    private static final long SPAN_MILLIS_MIN = Post.HOLD_MILLIS * 3 / 4;
    private static final long GAP_MILLIS_MAX = 3 * Post.HOLD_MILLIS;

    private boolean isBehind;
    private long firstMillis;
    private long lastMillis;

    /** Takes what a signed letter shows. */
    void note(boolean lacksPayments, long nowMillis) {
        firstMillis = isUnbroken(nowMillis) ? firstMillis : nowMillis;
        lastMillis = nowMillis;
        isBehind = lacksPayments;
    }

    boolean persist(long nowMillis) {
        return isUnbroken(nowMillis) && lastMillis - firstMillis >= SPAN_MILLIS_MIN;
    }

    private boolean isUnbroken(long nowMillis) {
        return isBehind && nowMillis - lastMillis < GAP_MILLIS_MAX;
    }
}
