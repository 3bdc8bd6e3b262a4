package org.kindling.peer.core.voting;

import java.util.function.BiPredicate;
import java.util.function.Function;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.session.ClockWatch;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Whether the local clock is trusted enough to sign a vote.
 *
 * <p>A validator without any peer waits longer. One whose clock is disputed by all reference peers waits until the
 * clock is right, unless it has a supermajority alone. Rationale: with a clock that is hours ahead it would sign for a
 * future slot, and could not sign again before that time. One inbound peer with the same time is enough to sign, even
 * if it could not be dialled yet: a false confirmation only ends the wait early.
 *
 * <p>A few reference peers do not count if all linked validators agree with the local clock. Inbound peers select
 * themselves, so they dispute it only if there is no reference peer and none of them agrees.
 */
public final class VotingClock {
    private static final int ISOLATED_INTERVALS = 10;

    private final Chain chain;
    private final ClockWatch clock;
    private final TimeWitness witness;
    private final Function<Session, PublicKey> keyAt;
    private final BiPredicate<Session, PublicKey> isOtherValidator;
    private final Outbox out;
    private final PublicKey validator;
    private final long isolatedWaitMillis;
    private long isolatedUntilMillis;
    private boolean hasSeenReference;
    private boolean isContradicted;
    /** Whether only inbound peers have contradicted, so that one of them can also confirm the clock. */
    private boolean isContradictedByInbound;

    /**
     * @param keyAt the key with which the remote end of a link would vote
     * @param isOtherValidator whether the remote end says that it could vote, with another key than the given one
     */
    public VotingClock(
            PeerSetup setup,
            Chain chain,
            ClockWatch clock,
            TimeWitness witness,
            Function<Session, PublicKey> keyAt,
            BiPredicate<Session, PublicKey> isOtherValidator,
            Outbox out,
            long nowMillis) {
        this.keyAt = keyAt;
        this.isOtherValidator = isOtherValidator;
        this.chain = chain;
        this.clock = clock;
        this.witness = witness;
        this.out = out;
        this.validator = setup.validator().publicKey();
        this.isolatedWaitMillis = toleranceMillis(setup.spec());
        this.isolatedUntilMillis = nowMillis + isolatedWaitMillis;
    }

    /** A validator does not vote while its clock differs by more from all others. */
    public static long toleranceMillis(NetworkSpec spec) {
        return (long) ISOLATED_INTERVALS
                * spec.voting().checkpointSlots()
                * spec.voting().slotMillis();
    }

    /** Discards all observations of other clocks, which refer to the previous local time. */
    void jumped(long nowMillis) {
        isContradicted = false;
        hasSeenReference = false;
        isolatedUntilMillis = nowMillis + isolatedWaitMillis;
    }

    /** Updates the comparison with other clocks. A contradiction by reference peers stays after their links end. */
    void compare() {
        if (clock.hasReference()) {
            hasSeenReference = true;
            judge(isConfirmedByValidators() ? 0 : clock.likelyOffsetMillis());
            isContradictedByInbound = false;
        } else if (!isContradicted || isContradictedByInbound) {
            clock.smallestOffsetMillis().ifPresent(this::judge);
            isContradictedByInbound = isContradicted;
        }
    }

    private boolean isConfirmedByValidators() {
        return clock.hasFewReferences() && clock.isConfirmedByAll(link -> isOtherValidator.test(link, validator));
    }

    private void judge(long offset) {
        boolean wasContradicted = isContradicted;
        isContradicted = Math.abs(offset) > isolatedWaitMillis;
        if (isDisputed() && !wasContradicted && !clock.isOff()) {
            out.report(new Fact.ClockOff(offset));
        }
    }

    /** Whether the last links have shown that the local clock is far behind, and other votes are needed. */
    boolean isBehind() {
        return clock.behindMillis() > isolatedWaitMillis && !isSupermajorityAlone();
    }

    long behindMillis() {
        return clock.behindMillis();
    }

    boolean lacksWitness() {
        return witness.isMissing();
    }

    boolean isTrusted(long nowMillis) {
        return isSupermajorityAlone()
                || (!isContradicted
                        && (hasSeenReference || clock.isConfirmedByAnyLink() || nowMillis >= isolatedUntilMillis));
    }

    /** Whether the clocks of all recent reference peers contradict the local one, and other votes are needed. */
    boolean isDisputed() {
        return isContradicted && !isSupermajorityAlone();
    }

    /** Whether the key does not vote yet, and once appointed would dispute the clocks of the other validators. */
    boolean isUnfitToBegin() {
        return !isVoter(validator) && clock.differsFrom(link -> isVoter(keyAt.apply(link)), isolatedWaitMillis);
    }

    boolean isComparedWithVoter() {
        return clock.isComparedWith(link -> isVoter(keyAt.apply(link)));
    }

    private boolean isVoter(PublicKey key) {
        return chain.votesInBlocks().voters().contains(key);
    }

    private boolean isSupermajorityAlone() {
        return chain.votesInBlocks().isSupermajorityAlone(validator);
    }
}
