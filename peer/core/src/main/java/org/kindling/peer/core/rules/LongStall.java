package org.kindling.peer.core.rules;

import java.util.Map;
import java.util.Optional;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;

/**
 * Makes a long stall cheap in a network that rests: while too few validators run, blocks are made only for new
 * transactions, and votes only as a sign of life.
 *
 * <p>For finality this is an outage of all validators, from which it always recovers. The signs of life end it, also
 * between validators that have no direct link. A leak is exempt, because it advances with blocks.
 */
public final class LongStall {
    /** Checkpoints without finality after which a stall is long. */
    private static final long LONG_CHECKPOINTS = 160;

    /** Checkpoints between two signs of life; a multiple of those for which a vote is never skipped. */
    private static final long BEAT_CHECKPOINTS = 64;

    /** Checkpoints with blocks after a transaction, and with votes after a block or a new link. */
    private static final long ACTIVE_CHECKPOINTS = 16;

    /** The vote for the newest checkpoint may not be due yet, and a vote can get lost. */
    private static final long RECENT_CHECKPOINTS = 4;

    private static final int VALIDATORS_MAX = 4_096;

    private final NetworkSpec spec;
    private final Chain chain;
    private final Rest rest;
    private final Sessions sessions;

    /** The latest slot for which each validator has voted, on any branch. */
    private final Map<PublicKey, Slot> heard = new BoundedMap<>(VALIDATORS_MAX);

    private Slot now;
    private Slot worked;
    private Slot moved;
    private Slot sparse = Slot.GENESIS;
    private Hash head = Hash.ZERO;
    private boolean isPaused;

    public LongStall(NetworkSpec spec, Chain chain, Rest rest, Sessions sessions, long nowMillis) {
        this.spec = spec;
        this.chain = chain;
        this.rest = rest;
        this.sessions = sessions;
        this.now = spec.slotAt(nowMillis);
        this.worked = now;
        this.moved = now;
    }

    /** Notes a correctly signed vote of a validator. */
    public void heard(Vote vote) {
        heard.merge(vote.validator(), vote.target().slot(), Slot::orLater);
    }

    /** Called after each event. */
    public void wake(long nowMillis) {
        now = spec.slotAt(nowMillis);
        if (!head.equals(chain.headHeader().id())) {
            head = chain.headHeader().id();
            moved = now;
        }
        boolean isLong = rest.active().rules().rests()
                && spec.voting().stall() != Voting.Stall.LEAK
                && !rest.isAllFinal()
                && !isWithin(
                        LONG_CHECKPOINTS,
                        chain.votesInBlocks()
                                .finalised()
                                .slot()
                                .orLater(rest.active().woken()));
        if (isLong && (rest.hasWork() || areEnoughRunning())) {
            worked = now;
        }
        if (isLong && !isWithin(RECENT_CHECKPOINTS, chain.votesInBlocks().slot())) {
            sparse = now;
        }
        isPaused = isLong && !isWithin(ACTIVE_CHECKPOINTS, worked);
    }

    private boolean areEnoughRunning() {
        Electorate voters = chain.votesInBlocks().voters();
        return voters.isSupermajority(voters.keys().stream()
                .filter(key -> isHeardWithin(BEAT_CHECKPOINTS + RECENT_CHECKPOINTS, key))
                .toList());
    }

    /** Whether no block is made or expected. */
    public boolean isPaused() {
        return isPaused;
    }

    /** Whether a validator votes in this slot. */
    public boolean isVoteDue(Slot slot) {
        return !isPaused
                || isWithin(ACTIVE_CHECKPOINTS, moved)
                || slot.value() % (BEAT_CHECKPOINTS * spec.voting().checkpointSlots()) == 0
                || sessions.established().stream()
                        .anyMatch(link -> isWithin(ACTIVE_CHECKPOINTS, spec.slotAt(link.sinceMillis())));
    }

    /** Whether votes of this validator arrive as often as they are due, for any branch. */
    public boolean isHeard(PublicKey validator) {
        return isHeardWithin(RECENT_CHECKPOINTS, validator) || showsLife(validator);
    }

    /** Whether only signs of life are due, and this validator has given the last one. */
    public boolean showsLife(PublicKey validator) {
        return sparse.isAfter(Slot.GENESIS)
                && isWithin(RECENT_CHECKPOINTS, sparse)
                && isHeardWithin(BEAT_CHECKPOINTS + RECENT_CHECKPOINTS, validator);
    }

    /** The latest slot for which a vote of this validator has arrived since the start. */
    public Optional<Slot> lastHeard(PublicKey validator) {
        return Optional.ofNullable(heard.get(validator));
    }

    private boolean isHeardWithin(long checkpoints, PublicKey validator) {
        return lastHeard(validator).filter(slot -> isWithin(checkpoints, slot)).isPresent();
    }

    private boolean isWithin(long checkpoints, Slot since) {
        return now.value() - since.value() < checkpoints * spec.voting().checkpointSlots();
    }
}
