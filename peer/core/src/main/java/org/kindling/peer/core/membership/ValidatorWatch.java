package org.kindling.peer.core.membership;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Attendance;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.voting.Finality;
import org.kindling.peer.core.voting.OwnVotes.Wait;
import org.kindling.peer.core.voting.VoteParticipation;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.message.ValidatorDistances;

/**
 * Decides the {@link Attendance} from votes and {@link ValidatorPaths}. Votes have the last word, because distances are
 * not signed. The attendance only informs operators: no block, vote or exclusion depends on it.
 */
public final class ValidatorWatch {
    /** Time between two checks after news; also the shortest one between two messages to a link. */
    private static final long NEWS_MILLIS = 250;

    private static final long CHECK_MILLIS = 1_000;

    /** A sign of life counts for so long, which covers the replacement of a link. */
    private static final long GRACE_MILLIS = 5_000;

    /** Time after a start for the first links, and for distances to the earlier run of this peer to vanish. */
    private static final long START_MILLIS = 15_000;

    /** Checkpoints at which only others have voted, after which a path to a validator no longer counts. */
    private static final int SKIPPED_WITH_PATH_MAX = 8;

    /** The same for an unknown validator: the checkpoints between two rests. */
    private static final int SKIPPED_MAX = 2;

    private final NetworkSpec spec;
    private final PublicKey self;
    private final Chain chain;
    private final Finality finality;
    private final MemberLedger ledger;
    private final VoteParticipation participation;
    private final ValidatorPaths paths;
    private final long startMillis;
    private Map<PublicKey, Signs> validators = new LinkedHashMap<>();
    private Set<Long> sought = new LinkedHashSet<>();
    private long checkedMillis;
    private long votedCheckpoint;
    private boolean isOwnAble;

    /** What has shown that one validator runs. */
    private static final class Signs {
        final long id;
        final long sinceMillis;
        long runsUntilMillis;
        Slot vote = Slot.GENESIS;
        boolean hasPath;

        /** It had a path, and has not voted without one since, so peers of earlier releases hardly hide it. */
        boolean needsPath;

        long skipped;
        long skippedWithPath;

        Signs(PublicKey key, long nowMillis) {
            this.id = ValidatorDistances.idOf(key);
            this.sinceMillis = nowMillis;
        }
    }

    public ValidatorWatch(
            PeerSetup setup,
            Chain chain,
            Finality finality,
            MemberLedger ledger,
            VoteParticipation participation,
            ValidatorPaths paths,
            long nowMillis) {
        this.spec = setup.spec();
        this.self = setup.validator().publicKey();
        this.chain = chain;
        this.finality = finality;
        this.ledger = ledger;
        this.participation = participation;
        this.paths = paths;
        this.startMillis = nowMillis;
    }

    /** Without news the heartbeat of gossip wakes the peer often enough. */
    public long nextDeadline() {
        return paths.hasNews() ? checkedMillis + NEWS_MILLIS : Long.MAX_VALUE;
    }

    /** @param canVote whether the own key could vote at a time */
    public void wake(long nowMillis, LongPredicate canVote, Supplier<Wait> ownWait) {
        if (!spec.voting().isOn() || nowMillis < Math.min(nextDeadline(), checkedMillis + CHECK_MILLIS)) {
            return;
        }
        checkedMillis = nowMillis;
        // A link that only claims more blocks delays the start, but does not hinder a validator that runs.
        isOwnAble = canVote.test(nowMillis) && (isOwnAble || !ledger.isBehind());
        Wait wait = ownWait.get();
        followVoters(wait, nowMillis);
        paths.update(sought, ownId(wait), nowMillis);
        validators.forEach((key, signs) -> observe(key, signs, nowMillis));
    }

    private Optional<Long> ownId(Wait wait) {
        long id = ValidatorDistances.idOf(self);
        if (isOwnAble && wait != Wait.BLOCKS) {
            return Optional.of(id);
        }
        return switch (wait) {
            case NOTHING -> Optional.empty();
            case COMPANY -> Optional.of(ValidatorDistances.asBeginner(id));
            case HISTORY, BLOCKS -> Optional.of(ValidatorDistances.asWaiting(id));
        };
    }

    private void followVoters(Wait wait, long nowMillis) {
        Electorate voters = chain.votesInBlocks().voters();
        Map<PublicKey, Signs> present = new LinkedHashMap<>();
        voters.keys().stream()
                .sorted(Comparator.comparingLong(
                        (PublicKey key) -> -voters.now().weightOf(key)))
                .forEachOrdered(key -> present.put(
                        key, Objects.requireNonNullElseGet(validators.get(key), () -> new Signs(key, nowMillis))));
        validators = present;
        sought = Stream.concat(Stream.of(self).filter(any -> wait == Wait.BLOCKS), present.keySet().stream())
                .limit(ValidatorDistances.VALIDATORS_MAX)
                .map(ValidatorDistances::idOf)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private void observe(PublicKey key, Signs signs, long nowMillis) {
        Optional<Vote> latest = finality.book().latestOf(key);
        Slot vote = latest.map(cast -> cast.target().slot()).orElse(Slot.GENESIS);
        boolean hasVoted = vote.isAfter(signs.vote);
        if (hasVoted) {
            // After a late block, the votes for two checkpoints can arrive between two checks.
            if (signs.vote.isAfter(Slot.GENESIS)) {
                countCheckpoint(latest.orElseThrow().source().slot(), nowMillis);
            }
            countCheckpoint(vote, nowMillis);
            signs.vote = vote;
            signs.skipped = 0;
        }
        signs.hasPath = paths.reaches(signs.id);
        signs.needsPath = signs.hasPath || (signs.needsPath && !hasVoted && paths.hasTellingLink());
        if (hasVoted || !signs.hasPath) {
            signs.skippedWithPath = 0;
        }
        if (signs.hasPath || hasVoted && spec.beginOf(vote) >= startMillis) {
            signs.runsUntilMillis = nowMillis + GRACE_MILLIS;
        }
    }

    private void countCheckpoint(Slot slot, long nowMillis) {
        long checkpoint = Math.min(slot.value(), spec.slotAt(nowMillis).value())
                / spec.voting().checkpointSlots();
        if (checkpoint > votedCheckpoint) {
            votedCheckpoint = checkpoint;
            for (Signs signs : validators.values()) {
                signs.skipped++;
                signs.skippedWithPath++;
            }
        }
    }

    /** What the links say of this validator, whatever votes have arrived. */
    public Attendance.State stateByPaths(PublicKey validator) {
        long id = ValidatorDistances.idOf(validator);
        if (paths.reaches(id)) {
            return Attendance.State.RUNNING;
        }
        return paths.isComplete() && sought.contains(id) ? Attendance.State.MISSING : Attendance.State.UNKNOWN;
    }

    public Attendance attendance(boolean isCaughtUp, long nowMillis) {
        if (!spec.voting().isOn()) {
            return Attendance.NONE;
        }
        boolean isSettled = isCaughtUp && nowMillis - startMillis >= START_MILLIS;
        Map<PublicKey, Attendance.State> states = new LinkedHashMap<>();
        validators.forEach((key, signs) -> {
            Attendance.State state = state(key, signs, nowMillis);
            boolean isEarly = !isSettled || nowMillis - signs.sinceMillis < GRACE_MILLIS;
            states.put(key, state == Attendance.State.MISSING && isEarly ? Attendance.State.UNKNOWN : state);
        });
        Electorate voters = chain.votesInBlocks().voters();
        return new Attendance(
                states,
                Attendance.tolerance(voters, key -> states.get(key) == Attendance.State.MISSING),
                isSettled,
                /* isOwnHindered= */ voters.contains(self) && !isOwnAble,
                states.keySet().stream().filter(paths::reachesBeginner).toList());
    }

    public boolean hasHeardSupermajority() {
        Predicate<PublicKey> isUnheard = key -> {
            Signs signs = validators.get(key);
            return signs == null || signs.runsUntilMillis == 0;
        };
        return Attendance.tolerance(chain.votesInBlocks().voters(), isUnheard) >= 0;
    }

    private Attendance.State state(PublicKey key, Signs signs, long nowMillis) {
        boolean votes = participation.hasVotedLately(key, spec.slotAt(nowMillis));
        // During a rest, a validator that has returned has had no occasion to vote.
        long skipped = signs.hasPath && ledger.isAllFinal() ? signs.skippedWithPath : signs.skipped;
        if (!votes && (skipped >= SKIPPED_WITH_PATH_MAX || finality.view().isStalled())) {
            return Attendance.State.MISSING;
        }
        if (nowMillis < signs.runsUntilMillis) {
            return Attendance.State.RUNNING;
        }
        if ((paths.isComplete() || signs.needsPath) && sought.contains(signs.id) || !votes && skipped >= SKIPPED_MAX) {
            return Attendance.State.MISSING;
        }
        return votes && !ledger.isAllFinal() ? Attendance.State.RUNNING : Attendance.State.UNKNOWN;
    }
}
