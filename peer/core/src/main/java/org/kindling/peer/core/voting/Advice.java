package org.kindling.peer.core.voting;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Attendance;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Remedy;
import org.kindling.peer.boundary.Remedy.Kind;
import org.kindling.peer.boundary.Voter;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Role;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;

/** Chooses the remedies that {@code status} and {@code doctor} print, and that the lab's operator follows. */
public final class Advice {
    /** A longer wait is no remedy. */
    private static final long WAIT_MILLIS_MAX = 2 * 86_400_000L;

    /** On overloaded machines, votes can be this late. */
    private static final long LATE_MILLIS_MAX = 30_000;

    private Advice() {}

    /** As {@link PeerView#remedies}. */
    public static List<Remedy> of(PeerView view, boolean isClockInDoubt, long nowMillis) {
        List<Remedy> remedies = of(view, nowMillis).stream()
                .map(remedy -> afterChosenStall(view, remedy, nowMillis))
                .toList();
        return isClockInDoubt && !remedies.isEmpty()
                ? Stream.concat(Stream.of(Remedy.of(Kind.CORRECT_CLOCK)), remedies.stream())
                        .distinct()
                        .toList()
                : remedies;
    }

    /** From when on an exclusion takes effect if nothing becomes final, Unix time; 0 without a chosen stall. */
    public static long exclusionMillis(PeerView view, long nowMillis) {
        StateView state = view::account;
        if (state.stallMillis() == 0) {
            return 0;
        }
        ActiveRules active = ActiveRules.of(state);
        Slot last = view.finalInBlocks().slot();
        // The block that ends a rest begins the count.
        Slot begin = active.isAllFinal(last) ? view.spec().slotAt(nowMillis) : last.orLater(active.woken());
        long slotMillis = view.spec().voting().slotMillis();
        return view.spec().beginOf(begin.plus((state.stallMillis() + slotMillis - 1) / slotMillis));
    }

    private static Remedy afterChosenStall(PeerView view, Remedy remedy, long nowMillis) {
        boolean excludes = remedy.kind() == Kind.EXCLUDE
                || remedy.kind() == Kind.REPLACE_VALIDATOR && view.finality().isStalled();
        long untilMillis = excludes ? exclusionMillis(view, nowMillis) : 0;
        return untilMillis > nowMillis ? new Remedy(Kind.WAIT, remedy.validators(), untilMillis) : remedy;
    }

    private static List<Remedy> of(PeerView view, long nowMillis) {
        if (view.finality().hasConflict()) {
            return steps(Kind.REJOIN);
        }
        if (view.pausedUntilMillis() > 0) {
            return forTimeAhead(view, view.pausedUntilMillis(), nowMillis);
        }
        if (view.unconfirmedTimeMillis() > 0) {
            return steps(Kind.CORRECT_CLOCK, Kind.CONFIRM_CLOCK);
        }
        List<Remedy> own = forOwnValidator(view, nowMillis);
        // A peer that the members refuse receives no votes, which says nothing about the validators.
        boolean isShutOut = view.spec().membership().isPrivate()
                && view.membership().refusal().isPresent();
        if (!own.isEmpty() || !view.finality().isStalled() || isShutOut) {
            return own;
        }
        if (lacksBlockOfCapsule(view)
                && view.presence(view.ownValidator().key()).isValidator()) {
            return steps(Kind.LINK, Kind.TAKE_OVER);
        }
        boolean isCatchingUp = !view.sync().isCaughtUp()
                && (knowsLaterHeaders(view)
                        ? fetchesLaterBlocks(view)
                        : !view.links().isEmpty());
        boolean isResuming = isCatchingUp || view.turnout(0).votedLately() > 2.0 / 3;
        return isResuming ? steps(Kind.WAIT) : forStall(view, nowMillis);
    }

    /** Whether this peer has not reached a block that it must have, although its links have nothing more. */
    private static boolean lacksBlockOfCapsule(PeerView view) {
        return view.history().vouched().isPresent() && !view.links().isEmpty() && !fetchesLaterBlocks(view);
    }

    /** Headers stay known after the link that sent them has ended. */
    private static boolean fetchesLaterBlocks(PeerView view) {
        Height own = view.sync().height();
        return knowsLaterHeaders(view)
                && view.links().stream().anyMatch(link -> link.height().isAbove(own));
    }

    private static boolean knowsLaterHeaders(PeerView view) {
        return view.sync().target().isAbove(view.sync().height());
    }

    private static List<Remedy> forOwnValidator(PeerView view, long nowMillis) {
        PeerView.OwnValidator own = view.ownValidator();
        if (!view.presence(own.key()).isValidator()) {
            return List.of();
        }
        if (own.isClockOff()) {
            return steps(Kind.CORRECT_CLOCK);
        }
        if (own.hasTwin()) {
            // To a slow clock, the forgotten votes of a restored disk look like those of a second signer.
            return own.historyWait() == PeerView.HistoryWait.NONE
                    ? steps(Kind.TAKE_OVER)
                    : steps(Kind.CORRECT_CLOCK, Kind.TAKE_OVER);
        }
        if (own.silentUntilMillis() > 0) {
            return forTimeAhead(view, own.silentUntilMillis(), nowMillis);
        }
        return switch (own.historyWait()) {
            case NONE -> List.of();
            case OWN_VOTES -> steps(Kind.WAIT);
            case LINK, OPERATOR -> orTakeOver(view, Remedy.of(Kind.LINK));
            case FIRST_START -> {
                Remedy start = startOthers(view);
                yield start.validators().isEmpty() && view.head().height().isGenesis()
                        ? steps(Kind.LINK, Kind.TAKE_OVER)
                        : List.of(start, Remedy.of(Kind.LINK), Remedy.of(Kind.TAKE_OVER));
            }
            case VALIDATORS -> orTakeOver(view, startOthers(view));
        };
    }

    /** A take-over confirms that no other peer has later blocks. */
    private static List<Remedy> orTakeOver(PeerView view, Remedy first) {
        return fetchesLaterBlocks(view) ? List.of(first) : List.of(first, Remedy.of(Kind.TAKE_OVER));
    }

    private static Remedy startOthers(PeerView view) {
        Attendance attendance = view.attendance();
        List<PublicKey> running = attendance.all(Attendance.State.RUNNING);
        return new Remedy(
                Kind.START_VALIDATORS,
                view.voters().stream()
                        .map(Voter::key)
                        .filter(key -> !key.equals(view.ownValidator().key()))
                        .filter(key -> !running.contains(key)
                                && !attendance.beginners().contains(key))
                        .toList());
    }

    /** As long as nothing in the future is final, the other validators can go on without this one. */
    private static List<Remedy> forTimeAhead(PeerView view, long untilMillis, long nowMillis) {
        if (untilMillis - nowMillis <= WAIT_MILLIS_MAX) {
            return steps(Kind.CORRECT_CLOCK, Kind.WAIT);
        }
        boolean isFinalPast = view.spec().beginOf(view.finality().last().slot()) <= nowMillis;
        return Stream.concat(steps(Kind.CORRECT_CLOCK).stream(), withoutOwnKey(view, isFinalPast).stream())
                .toList();
    }

    private static List<Remedy> withoutOwnKey(PeerView view, boolean isFinalPast) {
        PublicKey own = view.ownValidator().key();
        boolean isReplaceable = isFinalPast
                && view.presence(own).isValidator()
                && view.voters().size() > 1
                && (canExclude(view) || !view.finality().isStalled());
        return isReplaceable
                ? List.of(new Remedy(Kind.REPLACE_VALIDATOR, List.of(own)), Remedy.of(Kind.FORK))
                : steps(Kind.FORK);
    }

    private static boolean canExclude(PeerView view) {
        return view.spec().voting().stall() == Voting.Stall.OPERATOR
                || view.spec().membership().isOn()
                        && Feature.EXCLUSION_BY_ADMINISTRATORS.isIn(view.rules().active());
    }

    private static List<Remedy> forStall(PeerView view, long nowMillis) {
        List<Voter> voters = view.voters();
        PublicKey own = view.ownValidator().key();
        boolean isProducer = view.self().content().roles().contains(Role.PRODUCER);
        List<PublicKey> lost = Voter.lost(voters).stream()
                .filter(key -> !(isProducer && key.equals(own)))
                .toList();
        List<PublicKey> hindered = voters.stream()
                .filter(voter -> voter.isMissed() && !lost.contains(voter.key()))
                .map(Voter::key)
                .toList();
        List<Remedy> remedies = new ArrayList<>();
        if (!lost.isEmpty()) {
            remedies.add(new Remedy(Kind.START_VALIDATORS, lost));
            remedies.add(Remedy.of(Kind.LINK));
        }
        if (isProducer && hindered.equals(List.of(own))) {
            // It listens for a few slots after its start, but never votes from an earlier source again.
            boolean isBeyond = view.ownValidator()
                    .signed()
                    .source()
                    .isAfter(view.finality().justified().slot());
            remedies.addAll(isBeyond ? withoutOwnKey(view, /* isFinalPast= */ true) : steps(Kind.WAIT));
        } else if (!hindered.isEmpty()) {
            remedies.add(new Remedy(Kind.CHECK_VALIDATORS, hindered));
        } else {
            Remedy last = lastResort(view, voters, lost);
            boolean mayBeLate =
                    voters.stream().anyMatch(voter -> lost.contains(voter.key()) && wasJustSeen(voter, nowMillis));
            if (last.kind() != Kind.FORK || !mayBeLate) {
                remedies.add(last);
            }
        }
        return remedies;
    }

    /** A sign that a fast clock has dated is shown as the present, perhaps for years, and tells nothing. */
    private static boolean wasJustSeen(Voter voter, long nowMillis) {
        long agoMillis = nowMillis - voter.lastSeenMillis();
        return agoMillis > 0 && agoMillis < LATE_MILLIS_MAX;
    }

    private static Remedy lastResort(PeerView view, List<Voter> voters, List<PublicKey> lost) {
        Voting.Stall rule = view.spec().voting().stall();
        if (!Voter.suffice(voters, lost)) {
            return Remedy.of(Kind.FORK);
        }
        if (lost.isEmpty()) {
            return Remedy.of(Kind.WAIT);
        }
        // A leak cannot help a set of which no validator is left.
        if (rule == Voting.Stall.LEAK && view.turnout(0).votedLately() > 0) {
            return Remedy.of(Kind.WAIT);
        }

        return canExclude(view) ? new Remedy(Kind.EXCLUDE, lost) : Remedy.of(Kind.FORK);
    }

    private static List<Remedy> steps(Kind... kinds) {
        return Stream.of(kinds).map(Remedy::of).toList();
    }
}
