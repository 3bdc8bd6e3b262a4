package org.kindling.peer.core.voting;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.session.ClockWatch;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Whether the local clock is trusted enough to sign a vote.
 *
 * <p>A validator without any peer waits longer. One whose clock is disputed by all reference peers waits until the
 * clock is right, unless it has a supermajority alone. Rationale: with a clock that is hours ahead it would sign for a
 * future slot, and could not sign again before that time. One inbound peer with the same time is enough to sign, even
 * if it could not be dialled yet: a false confirmation only ends the wait early.
 *
 * <p>A few reference peers, linked or gone, do not count if the linked validators that agree with the local clock
 * outweigh those that do not. At a tie they count, because a needless pause can be ended and a vote cannot be undone.
 * Inbound peers select themselves, so they dispute the clock only if there is no reference peer and none agrees.
 */
public final class VotingClock {
    private static final int ISOLATED_INTERVALS = 10;

    private final Chain chain;
    private final ClockWatch clock;
    private final TimeWitness witness;
    private final Function<Session, PublicKey> keyAt;
    private final BiPredicate<Session, PublicKey> isValidatorAt;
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
     * @param isValidatorAt whether the remote end says that it could vote, with the given key
     */
    public VotingClock(
            PeerSetup setup,
            Chain chain,
            ClockWatch clock,
            TimeWitness witness,
            Function<Session, PublicKey> keyAt,
            BiPredicate<Session, PublicKey> isValidatorAt,
            Outbox out,
            long nowMillis) {
        this.keyAt = keyAt;
        this.isValidatorAt = isValidatorAt;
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
            long offset = clock.likelyOffsetMillis();
            judge(Math.abs(offset) > isolatedWaitMillis && isConfirmedByValidators() ? 0 : offset);
            isContradictedByInbound = false;
        } else if (!isContradicted || isContradictedByInbound || isConfirmedByValidators()) {
            clock.smallestOffsetMillis().ifPresent(this::judge);
            isContradictedByInbound = isContradicted;
        }
    }

    /** Compares now, which otherwise happens only before a vote. */
    boolean passesComparison() {
        compare();
        return !isDisputed();
    }

    private boolean isConfirmedByValidators() {
        return clock.hasFewReferences() && weightAt(clock::agrees) > weightAt(link -> !clock.agrees(link));
    }

    /** The weight of the other validators at such links; during a change, by the set in which they have more. */
    private long weightAt(Predicate<Session> links) {
        Electorate voters = chain.votesInBlocks().voters();
        List<PublicKey> linked = voters.keys().stream()
                .filter(key -> !key.equals(validator))
                .filter(key -> clock.isComparedWith(links.and(link -> isValidatorAt.test(link, key))))
                .toList();
        return Math.max(voters.now().weightOf(linked), voters.before().weightOf(linked));
    }

    private void judge(long offset) {
        boolean wasContradicted = isContradicted;
        isContradicted = Math.abs(offset) > isolatedWaitMillis;
        if (isDisputed() && !wasContradicted && !clock.isOff()) {
            out.report(new Fact.ClockOff(offset));
        }
    }

    /**
     * Whether the last links have shown that the local clock is far behind, and other votes are needed.
     *
     * <p>Validators cannot outweigh them here. Rationale: they may share the slow clock, and while
     * {@link #behindMillis} explains the votes of a second signer away, only this wait keeps the key silent.
     */
    boolean isBehind() {
        return clock.behindMillis() > isolatedWaitMillis && !isSupermajorityAlone();
    }

    /** Whether the key is no voter here, but may be one in blocks that are still in the future for the local clock. */
    boolean mayHideAppointment() {
        return !isVoter(validator) && isBehind();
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
