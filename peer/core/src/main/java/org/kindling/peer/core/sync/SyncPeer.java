package org.kindling.peer.core.sync;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.message.ChainTip;

/** Sync state of one link. */
final class SyncPeer {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long DISTRUST_MILLIS = 60_000;

    private final LinkId link;
    private final Limits.Sync limits;
    private ChainTip tip;
    private long heightMax;
    private long headersDeadlineMillis = NEVER;
    private boolean isLeading;
    private boolean hasSentAllHeaders;
    private int headerTimeouts;
    private long timeoutMillis;
    private int openBlocks;
    private boolean isLate;
    private int consecutiveTimeouts;
    private long timeoutCountsFromMillis;
    private long pausedUntilMillis;
    private @Nullable Hash lastHeader;
    private long distrustedUntilMillis;

    SyncPeer(LinkId link, ChainTip tip, Limits.Sync limits) {
        this.link = link;
        this.tip = tip;
        this.heightMax = tip.height().value();
        this.limits = limits;
        this.timeoutMillis = limits.blockTimeoutMillisMin();
    }

    LinkId link() {
        return link;
    }

    ChainTip tip() {
        return tip;
    }

    /** The greatest height that it has claimed; the heaviest tip may be lower. */
    long heightMax() {
        return heightMax;
    }

    void claimed(ChainTip claim) {
        heightMax = Math.max(heightMax, claim.height().value());
        if (claim.work().compareTo(tip.work()) > 0) {
            tip = claim;
            hasSentAllHeaders = false;
        }
    }

    boolean isHeadersRequestOpen() {
        return headersDeadlineMillis != NEVER;
    }

    /**
     * @param isLeading whether the response is expected to extend the best chain, so that no other link is asked
     *     meanwhile
     */
    void requestedHeaders(boolean isLeading, long nowMillis) {
        this.isLeading = isLeading;
        headersDeadlineMillis = nowMillis + limits.headersTimeoutMillis();
    }

    /** Whether a request is open for whose response other links wait. */
    boolean isLeading() {
        return isHeadersRequestOpen() && isLeading;
    }

    void receivedHeaders() {
        headersDeadlineMillis = NEVER;
    }

    /** Notes the last header that this link has sent. */
    void sentHeader(Hash last) {
        lastHeader = last;
    }

    Optional<Hash> lastHeader() {
        return Optional.ofNullable(lastHeader);
    }

    /** Notes that no link has the blocks of the headers that this one sent. */
    void sentUnavailableHeaders(long nowMillis) {
        lastHeader = null;
        distrustedUntilMillis = nowMillis + DISTRUST_MILLIS;
    }

    /** Whether other links are to be asked for headers first. */
    boolean isDistrustedAt(long nowMillis) {
        return nowMillis < distrustedUntilMillis;
    }

    void expireHeaders() {
        headersDeadlineMillis = NEVER;
        headerTimeouts++;
    }

    int headerTimeouts() {
        return headerTimeouts;
    }

    /** Notes that the link has no more headers until it claims a heavier tip. */
    void sentAllHeaders() {
        hasSentAllHeaders = true;
    }

    boolean hasSentAllHeaders() {
        return hasSentAllHeaders;
    }

    long headersDeadlineMillis() {
        return headersDeadlineMillis;
    }

    boolean hasRoomAt(long nowMillis) {
        return nowMillis >= pausedUntilMillis && openBlocks < (isLate ? 1 : limits.blocksPerLink());
    }

    int openBlocks() {
        return openBlocks;
    }

    /** @return the deadline of this request */
    long requestedBlock(long nowMillis) {
        openBlocks++;
        return nowMillis + timeoutMillis;
    }

    void deliveredBlock() {
        openBlocks--;
        consecutiveTimeouts = 0;
        isLate = false;
        timeoutMillis = Math.max(limits.blockTimeoutMillisMin(), timeoutMillis / 2);
    }

    /**
     * Handles timed-out requests. The time-out doubles only once for all requests sent before the last change, because
     * they contain no new information.
     */
    void expireBlocks(int count, long nowMillis) {
        openBlocks -= count;
        isLate = true;
        if (nowMillis >= timeoutCountsFromMillis) {
            consecutiveTimeouts++;
            timeoutMillis = Math.min(limits.blockTimeoutMillisMax(), timeoutMillis * 2);
            timeoutCountsFromMillis = nowMillis + timeoutMillis;
        }
    }

    /**
     * Handles a block that the link does not have, and pauses requests to it, because an immediate retry would loop.
     */
    void lacksBlock(long nowMillis) {
        openBlocks--;
        pausedUntilMillis = nowMillis + limits.blockTimeoutMillisMin();
    }

    long pausedUntilMillis() {
        return pausedUntilMillis;
    }

    boolean isLate() {
        return isLate;
    }

    /** Whether a request has timed out, and no answer has made up for it. */
    boolean isSilent() {
        return isLate || !hasSentAllHeaders && headerTimeouts > 0;
    }

    /** Number of time-outs since the last delivered block. */
    int consecutiveTimeouts() {
        return consecutiveTimeouts;
    }

    @Override
    public String toString() {
        return link + " at height " + tip.height() + " with " + openBlocks + " open requests";
    }
}
