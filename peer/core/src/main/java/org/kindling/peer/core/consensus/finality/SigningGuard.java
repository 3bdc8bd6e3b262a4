package org.kindling.peer.core.consensus.finality;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;

/**
 * Prevents a validator from signing two contradicting votes, even after restarts or with a copied key.
 *
 * <ul>
 *   <li>Targets only rise, and sources never fall. This excludes double votes and surround votes, whatever the votes
 *       are for. Rationale: two numbers on disk are enough to keep this rule over a restart.
 *   <li>A vote is on disk before it is sent (INV-001); the caller waits for that.
 *   <li>After each start the guard listens for two intervals before it signs, and never signs for a slot that began
 *       earlier. Rationale: the file may be older than the last vote, if it was restored from a backup or the disk lost
 *       a write; and votes of a second machine with the same key arrive meanwhile.
 *   <li>A received vote of the own key for a slot before the start counts as signed here, whatever the file says.
 *       Rationale: the disk is new, or was restored from a backup.
 *   <li>One for a later slot that was not signed since the start stops the guard until the operator decides which
 *       machine continues. That state and the slots of the vote are written to disk, too. Rationale: a copied key can
 *       be detected, but the other machine cannot be stopped from here.
 * </ul>
 *
 * <p>Limit: the guard does not know of votes that are neither in its file nor received before it signs; the caller
 * waits for them.
 */
public final class SigningGuard {
    private static final int OWN_MAX = 256;

    private final PublicKey self;
    private final Slot listensUntil;
    private Slot lastBeforeStart;
    private LastSigned signedBefore;
    private final Deque<Vote.Content> recentOwn = new ArrayDeque<>();
    private LastSigned signed;

    /** What a received vote of the own key shows. */
    public enum Origin {
        /** It was signed here, or is covered by what is known. */
        KNOWN,
        /** It was signed before the start, and this was not known. */
        FORGOTTEN,
        /** Another machine signs with the same key. */
        DOPPELGANGER
    }

    /** Reason for not signing. */
    public enum Silence {
        /** The listening period after the start is not over. */
        LISTENING,
        /** A vote for the same or a later target, or from a later source, is signed. */
        SIGNED_LATER,
        /** Another machine signs with the same key. */
        DOPPELGANGER
    }

    /**
     * @param self the guarded key
     * @param signed as read from disk
     * @param now slot of the start
     * @param lastBeforeStart latest slot for which this key may have signed before the start
     * @param interval slots from one checkpoint to the next
     */
    public SigningGuard(PublicKey self, LastSigned signed, Slot now, Slot lastBeforeStart, int interval) {
        this.self = self;
        this.signed = signed;
        this.signedBefore = signed;
        this.lastBeforeStart = lastBeforeStart;
        this.listensUntil = now.plus(2L * interval - 1);
    }

    /** The state to write to disk. */
    public LastSigned signed() {
        return signed;
    }

    /** Processes a received vote of the own key whose signature is valid. */
    public Origin onOwnVote(Vote vote) {
        Check.argument(vote.validator().equals(self), "vote of %s instead of the own key", vote.validator());
        if (recentOwn.contains(vote.content()) || signedBefore.covers(vote.content()) || isTooLongAgo(vote)) {
            return Origin.KNOWN;
        }
        signed = signed.and(vote.content());
        if (vote.target().slot().isAfter(lastBeforeStart)) {
            signed = signed.withTwin();
            return Origin.DOPPELGANGER;
        }
        signedBefore = signedBefore.and(vote.content());
        return Origin.FORGOTTEN;
    }

    /**
     * The clock was behind at the start, so that this key may have signed up to this slot before. Such votes no longer
     * show a second signer. Only for a guard that has signed nothing since its start.
     */
    public void startedAfter(Slot slot) {
        lastBeforeStart = lastBeforeStart.orLater(slot);
        if (!signedBefore.hasTwin() && !signed.target().isAfter(lastBeforeStart)) {
            signed = signed.withoutTwin();
            signedBefore = signed;
        }
    }

    /** Excludes all slots before the start, after everything signed for them is known. */
    public void closeHistory() {
        signed = new LastSigned(signed.source(), signed.target().orLater(lastBeforeStart), signed.hasTwin());
    }

    /** Whether the vote is older than all remembered own votes, so that it may be one of them. */
    private boolean isTooLongAgo(Vote vote) {
        return recentOwn.size() == OWN_MAX
                && !vote.target().slot().isAfter(recentOwn.getFirst().target().slot());
    }

    /** The reason against signing this vote; empty if it may be signed. */
    public Optional<Silence> silence(Vote.Content content) {
        if (signed.hasTwin()) {
            return Optional.of(Silence.DOPPELGANGER);
        }
        if (!content.target().slot().isAfter(listensUntil)) {
            return Optional.of(Silence.LISTENING);
        }
        boolean isLater = content.target().slot().isAfter(signed.target())
                && !signed.source().isAfter(content.source().slot());
        return isLater ? Optional.empty() : Optional.of(Silence.SIGNED_LATER);
    }

    /** Records this vote; must be called before it is signed. */
    public void signs(Vote.Content content) {
        Optional<Silence> silence = silence(content);
        Check.invariant(silence.isEmpty(), "signing %s although the guard refuses: %s", content, silence);
        signed = signed.and(content);
        recentOwn.addLast(content);
        if (recentOwn.size() > OWN_MAX) {
            recentOwn.removeFirst();
        }
    }
}
