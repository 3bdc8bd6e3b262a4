package org.kindling.peer.core.voting;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Attendance;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.PeerView.HistoryWait;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.boundary.storage.StoredState.Signatures;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.sync.Sync;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;

/**
 * Whether this peer knows what its validator key has signed, so that it can sign without contradicting itself.
 *
 * <p>A new disk, or one restored from a backup, does not know it. The history is complete again as soon as
 *
 * <ul>
 *   <li>so many running validators have voted since the start, for blocks that this peer has, that the others are no
 *       supermajority. Rationale: whatever was justified before, one of those who voted took part in it, and the blocks
 *       below its vote contain it. The vote of one that does not run may be old, and only look new to a wrong clock.
 *       If the links cannot tell whether it runs, its vote must also be later than the blocks that they had stored;
 *   <li>and a checkpoint later than the start is justified, which is later than every source signed before, or eight
 *       checkpoints have passed, in which other peers have sent the earlier votes of this key;
 *   <li>and no source that it is known to have signed is later than the justified checkpoint. Otherwise blocks are
 *       missing here, and perhaps everywhere.
 * </ul>
 *
 * <p>The start counts by a right clock: it is no earlier than the last known vote, and is repeated after a jump of the
 * clock and while other peers show that the clock is behind. Rationale: otherwise old votes pass for new ones. Up to
 * the first vote, such a correction also shows whether the network was really young.
 *
 * <p>If nothing but an empty disk in an old network suggests a loss, eight checkpoints with a link are enough, unless a
 * vote of the key appears. Rationale: the validators of a network may be started for the first time long after it was
 * created. No time counts while a link with later blocks is silent, because these may have the first vote of the key.
 * Without evidence of a first start the key also {@link #hasCompany needs company}, and never begins if it decides
 * alone, after a download has broken off, or without blocks after the first week of the network.
 *
 * <p>A key with a supermajority never meets the first condition; its operator has to confirm that no other peer has
 * later blocks. That confirmation also helps if all validators have lost their disks. It takes effect after eight
 * checkpoints in which no peer had later blocks. If the operator has named peers, one of them must be linked; otherwise
 * a minute without any link is enough. Rationale: peers that are switched off for a night have later blocks, too.
 */
public final class SigningHistory {
    /** Age of a network up to which an empty disk is taken for a first start. */
    private static final int YOUNG_CHECKPOINTS = 32;

    /** Time after the creation of a network in which its founding validators are expected to start. */
    public static final long FOUNDING_MILLIS = 7 * 86_400_000L;

    private static final int CALM_CHECKPOINTS = 8;
    /** As long as the guard listens after a start, so that votes of a second machine with the key arrive. */
    private static final int LISTENING_CHECKPOINTS = 2;
    /** Time for the first link, if the operator has confirmed that signatures are lost. */
    private static final long FIRST_LINK_MILLIS = 60_000;

    private final Chain chain;
    private final Finality finality;
    private final Sync sync;
    private final Sessions sessions;
    private final Discovery discovery;
    private final Others others;
    private final NetworkSpec spec;
    private final PublicKey self;

    private long startMillis;
    private Slot start;
    private Signatures signatures;
    private boolean isComplete;
    /** Whether the history is complete only because the network looks young, and no vote is signed yet. */
    private boolean isPresumed;
    /** Whether the key looks unused after all calm checkpoints, and nothing proves it. */
    private boolean isBeginner;

    private Slot checked;
    /** The latest slot of a block that a link had when it began, as far as those blocks have arrived. */
    private Slot storedElsewhere = Slot.GENESIS;
    /** The first slot in which those who had voted left no supermajority; genesis before. */
    private Slot witnessed = Slot.GENESIS;
    /** The latest slot in which this peer lacked a link that it needed, or fetched old blocks. */
    private Slot calm;

    /** What the links say about the other validators. */
    public interface Others {
        /** Whether a path of links leads to a validator that could vote. */
        Attendance.State stateByPaths(PublicKey validator);

        /** Whether a path of links leads to a validator that {@link #isBeginner}. */
        boolean reachesBeginner(PublicKey validator);

        /** Whether the remote end says that it could vote, with this key. */
        boolean isValidatorAt(Session link, PublicKey key);
    }

    public SigningHistory(
            PeerSetup setup,
            StoredState recovered,
            Chain chain,
            Finality finality,
            Sync sync,
            Sessions sessions,
            Discovery discovery,
            Others others,
            long nowMillis) {
        this.chain = chain;
        this.finality = finality;
        this.sync = sync;
        this.sessions = sessions;
        this.discovery = discovery;
        this.others = others;
        this.spec = setup.spec();
        this.self = setup.validator().publicKey();
        this.signatures = recovered.signatures();
        this.startMillis = nowMillis;
        this.start = spec.slotAt(nowMillis);
        this.checked = start;
        this.calm = start;
        this.isComplete =
                signatures.isWithoutKnownLoss() && (!recovered.lastSigned().equals(LastSigned.NOTHING) || isYoung());
        this.isPresumed = isComplete && signatures == Signatures.UNKNOWN;
        if (!isComplete) {
            this.start = start.orLater(recovered.lastSigned().target());
        }
    }

    /** Whether a correction of the clock still matters, because no vote relies on the history yet. */
    boolean isOpen() {
        return !isComplete || isPresumed;
    }

    /** Rationale: only a link can show that the network is not as young as it looks, and a lone vote is of no use. */
    boolean awaitsFirstLink() {
        return isPresumed && needsLink();
    }

    void signs() {
        isPresumed = false;
    }

    /** Withdraws the presumption of a first start if the network was not young by a right clock. */
    void clockIsBehind(long millis) {
        if (isPresumed && hasPassed(YOUNG_CHECKPOINTS, Slot.GENESIS, spec.slotAt(startMillis + millis))) {
            endPresumption();
        }
    }

    private void endPresumption() {
        isPresumed = false;
        isComplete = false;
    }

    /** Discards what was seen since the start; only while the history {@link #isOpen}. */
    void startAgain(long nowMillis) {
        startMillis = nowMillis;
        calm = spec.slotAt(nowMillis);
        start = start.orLater(calm);
        witnessed = Slot.GENESIS;
        clockIsBehind(0);
    }

    /** Whether the clock of another peer may delay the history; it does not overrule the operator. */
    boolean heedsOtherClocks() {
        return !isComplete && signatures != Signatures.ABANDONED;
    }

    /** To a clock that is far behind, every network looks young. */
    private boolean isYoung() {
        return !hasPassed(YOUNG_CHECKPOINTS, Slot.GENESIS, start)
                && (signatures == Signatures.ON_DISK || startMillis >= spec.genesisTimeMillis() - FIRST_LINK_MILLIS);
    }

    void confirmFirstStart() {
        signatures = Signatures.ON_DISK;
        isBeginner = false;
    }

    private boolean hasPassed(int checkpoints, Slot since, Slot now) {
        return now.isAfter(since.plus((long) checkpoints * spec.voting().checkpointSlots()));
    }

    private Electorate voters() {
        return chain.votesInBlocks().voters();
    }

    private boolean isSupermajorityAlone() {
        return chain.votesInBlocks().isSupermajorityAlone(self);
    }

    /** The latest slot for which the key may have signed before the start, with the clock of another machine. */
    Slot lastPossible() {
        return isComplete ? start : start.plus(spec.voting().checkpointSlots());
    }

    /**
     * Moves the start behind an own vote that looks later, if it can be an earlier one by a clock that is so far ahead.
     * Rationale for waiting anew: if that clock is wrong, the votes of a second signer still keep this one silent.
     *
     * @return whether the start has moved
     */
    boolean movesStartTo(Slot target, long behindMillis) {
        boolean mayPrecede = isOpen()
                && behindMillis > 0
                && target.isAfter(lastPossible())
                && !hasPassed(1, spec.slotAt(startMillis + behindMillis), target);
        if (mayPrecede) {
            endPresumption();
            start = target;
            calm = calm.orLater(target);
            witnessed = Slot.GENESIS;
        }
        return mayPrecede;
    }

    /** False also for a key that is no validator by the blocks that this peer has so far. */
    boolean isComplete() {
        return isComplete;
    }

    /** Whether this key may vote and must not sign yet. */
    boolean isMissing() {
        return !isComplete && voters().contains(self);
    }

    /**
     * Looks once per slot whether the history is complete.
     *
     * @param known what the key has signed, as far as it is known
     * @param isTimeTrusted false while the clock may be far ahead; the start would then count as signed until that time
     * @param isClockAccepted the same by the clocks of the links; asked only when nothing else is missing
     * @return whether it has become complete
     */
    boolean completes(LastSigned known, boolean isTimeTrusted, BooleanSupplier isClockAccepted, long nowMillis) {
        Slot now = spec.slotAt(nowMillis);
        if (isComplete || !now.isAfter(checked)) {
            return false;
        }
        checked = now;
        isBeginner = false;
        if (isFetching(nowMillis)
                || needsLink()
                || isFirstLinkPending(nowMillis)
                || isUnused(known) && sync.isLeftUnanswered()) {
            calm = now;
        }
        if (!isMissing() || !isTimeTrusted) {
            return false;
        }
        boolean hasStoredBlocks = followStoredBlocks();
        if (!areEnough(key -> stateOf(key, known) != Attendance.State.MISSING)) {
            witnessed = Slot.GENESIS;
        } else if (witnessed.equals(Slot.GENESIS) && areEnough(key -> isWitness(key, known, hasStoredBlocks))) {
            witnessed = now;
        }
        boolean isCalm = hasPassed(CALM_CHECKPOINTS, calm, now);
        isBeginner = isCalm && mayBeUnused(known) && !sync.isBrokenOff();
        boolean isKnown = hasListenedEnough(now) && !lacksSource(known)
                || isCalm && isUnused(known) && (signatures == Signatures.ON_DISK || hasCompany(known, hasStoredBlocks))
                || isCalm && signatures == Signatures.ABANDONED;
        isComplete = isKnown && isClockAccepted.getAsBoolean();
        return isComplete;
    }

    /** Whether the key has found no vote of its own, and waits for other validators that know of none either. */
    boolean isBeginner() {
        return isBeginner && !isComplete;
    }

    /**
     * Whether validators that know no more than this peer make a supermajority with it, and the absent ones do not.
     * Rationale: whatever was justified before, one of the former took part in it. A peer that only lacks the votes of
     * this key proves nothing, because it may have been off since. A leak needs no supermajority to begin with.
     */
    private boolean hasCompany(LastSigned known, boolean hasStoredBlocks) {
        List<PublicKey> present = voters().keys().stream()
                .filter(key -> key.equals(self)
                        || others.reachesBeginner(key)
                        || isLinkedWithoutMoreBlocks(key)
                        || isWitness(key, known, hasStoredBlocks))
                .toList();
        return areEnough(present::contains)
                && (voters().isSupermajority(present) || spec.voting().stall() == Voting.Stall.LEAK);
    }

    /** Rationale: in a network that rests, no validator votes. */
    private boolean isLinkedWithoutMoreBlocks(PublicKey validator) {
        return sessions.established().stream()
                .anyMatch(link -> others.isValidatorAt(link, validator)
                        && chain.hasBlock(link.tip().block()));
    }

    private boolean isFetching(long nowMillis) {
        return sync.isAwaitingHeaders() || chain.isBehindBestHeader() && !lacksOnlyTheBlockOf(spec.slotAt(nowMillis));
    }

    /** Rationale: the arrival of that block may be the first event of every slot. */
    private boolean lacksOnlyTheBlockOf(Slot slot) {
        return chain.header(chain.bestHeader().block())
                .filter(best ->
                        best.parent().equals(chain.head().block()) && !slot.isAfter(spec.slotAt(best.timeMillis())))
                .isPresent();
    }

    /** Whether a peer with later blocks may still be found. */
    private boolean isFirstLinkPending(long nowMillis) {
        return signatures == Signatures.ABANDONED
                && sessions.established().isEmpty()
                && (arePeersNamed() || nowMillis < startMillis + FIRST_LINK_MILLIS);
    }

    private boolean arePeersNamed() {
        return discovery.book().manual() > 0;
    }

    private boolean needsLink() {
        return sessions.established().isEmpty()
                && (signatures == Signatures.ABANDONED ? arePeersNamed() : !isSupermajorityAlone());
    }

    /** Whether the validators that are no witnesses, this one included, could decide nothing alone. */
    private boolean areEnough(Predicate<PublicKey> isWitness) {
        List<PublicKey> silent = voters().keys().stream()
                .filter(validator -> validator.equals(self) || !isWitness.test(validator))
                .toList();
        return !voters().isSupermajority(silent);
    }

    /** Returns whether this peer has as many blocks as each link had when it began. */
    private boolean followStoredBlocks() {
        boolean hasAll = true;
        for (Session link : sessions.established()) {
            hasAll &= !link.firstTip().height().isAbove(chain.height());
            Optional<BlockHeader> header = chain.headerAt(link.firstTip().height());
            if (header.isPresent()) {
                storedElsewhere =
                        storedElsewhere.orLater(spec.slotAt(header.get().timeMillis()));
            }
        }
        return hasAll;
    }

    /**
     * Rationale: a complete history puts the alarm of a second signer on disk, where no corrected clock withdraws it.
     * Only a path to the witnesses shows that their clocks agree with this one.
     */
    private Attendance.State stateOf(PublicKey validator, LastSigned known) {
        Attendance.State state = others.stateByPaths(validator);
        return known.hasTwin() && state == Attendance.State.UNKNOWN ? Attendance.State.MISSING : state;
    }

    /** A vote beside one of the own key is no witness. Rationale: if a rest follows, a second signer stays unheard. */
    private boolean isWitness(PublicKey validator, LastSigned known, boolean hasStoredBlocks) {
        int checkpoint = spec.voting().checkpointSlots();
        Slot silent = known.hasTwin() ? start : start.orLater(known.target().plus(checkpoint));
        return switch (stateOf(validator, known)) {
            case RUNNING -> hasVotedAfter(validator, silent);
            case UNKNOWN ->
                hasStoredBlocks && hasVotedAfter(validator, silent.orLater(storedElsewhere.plus(checkpoint)));
            case MISSING -> false;
        };
    }

    private boolean hasVotedAfter(PublicKey validator, Slot slot) {
        Hash head = chain.head().block();
        return finality.book()
                .latestOf(validator)
                .filter(vote -> vote.target().slot().isAfter(slot))
                .filter(vote -> chain.checkpoints().isAncestor(vote.target().block(), head))
                .isPresent();
    }

    private boolean hasListenedEnough(Slot now) {
        Slot justified = chain.votesInBlocks().justified().slot();
        int checkpoints = justified.isAfter(lastPossible()) ? LISTENING_CHECKPOINTS : CALM_CHECKPOINTS;
        return !witnessed.equals(Slot.GENESIS) && hasPassed(checkpoints, witnessed, now);
    }

    /** Whether the key has voted from a later checkpoint than this peer can justify, so that it has no vote to give. */
    private boolean lacksSource(LastSigned known) {
        return known.source().isAfter(finality.source().slot());
    }

    /** Whether nothing shows that the key has ever signed, nor that it has not. */
    private boolean mayBeUnused(LastSigned known) {
        return signatures == Signatures.UNKNOWN && known.equals(LastSigned.NOTHING);
    }

    /** Whether nothing shows that the key has ever signed. */
    private boolean isUnused(LastSigned known) {
        return signatures.isWithoutKnownLoss() && known.equals(LastSigned.NOTHING) && !mayStartSecondHistory();
    }

    private boolean mayStartSecondHistory() {
        return signatures == Signatures.UNKNOWN
                && (isSupermajorityAlone()
                        || sync.isBrokenOff()
                        || chain.height().isGenesis() && startMillis - spec.genesisTimeMillis() > FOUNDING_MILLIS);
    }

    /**
     * What the validator waits for.
     *
     * @param known what the key has signed, as far as it is known
     */
    HistoryWait waitsFor(LastSigned known) {
        if (isComplete || signatures.isWithoutKnownLoss() && !isMissing()) {
            return HistoryWait.NONE;
        }
        if (mayStartSecondHistory() && chain.height().isGenesis()) {
            return HistoryWait.FIRST_START;
        }
        if (needsLink()) {
            return HistoryWait.LINK;
        }
        boolean isTimed = signatures == Signatures.ABANDONED
                || !witnessed.equals(Slot.GENESIS) && !lacksSource(known)
                || isUnused(known) && !isBeginner;
        if (isTimed) {
            return HistoryWait.OWN_VOTES;
        }
        if (isSupermajorityAlone()) {
            return HistoryWait.OPERATOR;
        }
        return mayBeUnused(known) ? HistoryWait.FIRST_START : HistoryWait.VALIDATORS;
    }
}
