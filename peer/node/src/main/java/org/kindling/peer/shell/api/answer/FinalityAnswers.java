package org.kindling.peer.shell.api.answer;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.kindling.api.chain.FinalityAnswer;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.api.chain.FinalitySummary.StallPolicy;
import org.kindling.api.chain.FinalitySummary.StallReason;
import org.kindling.api.chain.FinalitySummary.State;
import org.kindling.peer.boundary.Attendance;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Voter;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Voting;

/** The state of finality: final and justified checkpoints, missing votes, and a sentence that explains them. */
public final class FinalityAnswers {
    private static final int PERCENT = 100;

    private FinalityAnswers() {}

    /** Without the list of validators. */
    static FinalitySummary summary(PeerView view) {
        return summary(view, view.turnout(0));
    }

    /** @param max maximum number of validators to list */
    public static FinalityAnswer whole(PeerView view, int max) {
        PeerView.Turnout turnout = view.turnout(max);
        List<FinalityAnswer.Validator> validators = turnout.heaviest().stream()
                .map(validator -> new FinalityAnswer.Validator(
                        validator.key(),
                        Address.of(validator.key()).text(view.spec().addressPrefix()),
                        validator.stake().units(),
                        validator.share(),
                        validator.weight(),
                        validator.hasVotedLately()))
                .toList();
        return new FinalityAnswer(
                summary(view, turnout),
                turnout.validators(),
                validators,
                view.spec().voting().stall() == Voting.Stall.OPERATOR ? Optional.of(recovery(view)) : Optional.empty(),
                mayAdministratorsRecover(view)
                        ? Optional.of(new FinalityAnswer.AdministratorsRecovery(
                                recovery(view).lastFinal(),
                                view.spec().membership().adminsNeeded()))
                        : Optional.empty(),
                Optional.of(view.voters().stream()
                        .sorted(Comparator.comparingLong(Voter::stake).reversed())
                        .limit(max)
                        .map(voter -> new FinalityAnswer.Participant(
                                voter.key(),
                                Slug.of(voter.part()),
                                voter.stake(),
                                Slug.of(voter.sign()),
                                Times.ifSet(voter.lastSeenMillis())))
                        .toList()));
    }

    static boolean mayAdministratorsRecover(PeerView view) {
        return view.spec().membership().isOn()
                && Feature.EXCLUSION_BY_ADMINISTRATORS.isIn(view.rules().active());
    }

    private static FinalityAnswer.Recovery recovery(PeerView view) {
        Voting.Operators operators = view.spec().voting().operators();
        Checkpoint stuck = view.finalInBlocks();
        Height height = view.header(stuck.block()).map(BlockHeader::height).orElse(Height.GENESIS);
        return new FinalityAnswer.Recovery(
                checkpoint(view, stuck, height), operators.needed(), List.copyOf(operators.keys()));
    }

    private static State state(PeerView view) {
        PeerView.Finality finality = view.finality();
        if (!finality.isOn()) {
            return State.OFF;
        }
        if (finality.hasConflict()) {
            return State.CONFLICT;
        }
        if (view.pausedUntilMillis() > 0 || view.unconfirmedTimeMillis() > 0) {
            return State.WAITING;
        }
        if (!finality.isStalled()) {
            return State.WORKS;
        }
        return view.sync().isCaughtUp() ? State.STALLED : State.WAITING;
    }

    private static StallReason stallReason(PeerView view, double votedLately) {
        if (view.links().isEmpty()) {
            return StallReason.ISOLATED;
        }
        return isEnough(votedLately) ? StallReason.RESUMING : StallReason.VALIDATORS_OFFLINE;
    }

    private static StallPolicy stallPolicy(PeerView view) {
        return switch (view.spec().voting().stall()) {
            case WAIT -> StallPolicy.WAIT;
            case LEAK -> StallPolicy.LEAK;
            case OPERATOR -> StallPolicy.OPERATOR;
        };
    }

    private static boolean isEnough(double votedLately) {
        return votedLately > 2.0 / 3;
    }

    private static FinalitySummary summary(PeerView view, PeerView.Turnout turnout) {
        PeerView.Finality finality = view.finality();
        State state = state(view);
        boolean isStalled = state == State.STALLED;
        return new FinalitySummary(
                state,
                words(state, view, turnout),
                checkpoint(view, finality.last(), finality.lastHeight()),
                checkpoint(view, finality.justified(), finality.justifiedHeight()),
                turnout.votedLately(),
                isStalled ? Optional.of(stallReason(view, turnout.votedLately())) : Optional.empty(),
                isStalled ? Optional.of(stallPolicy(view)) : Optional.empty(),
                state == State.CONFLICT ? Optional.of(finality.agreedHeight().value()) : Optional.empty(),
                RemedyAnswers.of(view),
                margin(view));
    }

    private static Optional<FinalitySummary.Margin> margin(PeerView view) {
        Attendance attendance = view.attendance();
        if (attendance.validators().isEmpty()
                || view.spec().membership().isPrivate()
                        && view.membership().refusal().isPresent()) {
            return Optional.empty();
        }
        int running = attendance.all(Attendance.State.RUNNING).size();
        List<PublicKey> missing = attendance.all(Attendance.State.MISSING);
        List<PublicKey> unknown = attendance.all(Attendance.State.UNKNOWN);
        String words = running + " of " + attendance.validators().size() + " running"
                + (missing.isEmpty() ? "" : ", " + missing.size() + " missing")
                + (unknown.isEmpty() ? "" : ", " + unknown.size() + " unknown")
                + (attendance.beginners().isEmpty()
                        ? ""
                        : "; started, but waiting with a copied key: "
                                + attendance.beginners().size())
                + "; " + tolerance(attendance.mayFail(), missing.isEmpty() ? "" : " more")
                + (unknown.isEmpty() || attendance.mayFail() <= 0 ? "" : " if the unknown ones run");
        return Optional.of(new FinalitySummary.Margin(running, missing, unknown, attendance.mayFail(), words));
    }

    private static String tolerance(int mayFail, String more) {
        if (mayFail < 0) {
            return "too few to make blocks final";
        }
        return mayFail == 0 ? "one" + more + " failure can stop finality" : mayFail + more + " may fail";
    }

    private static FinalitySummary.Checkpoint checkpoint(PeerView view, Checkpoint checkpoint, Height height) {
        return new FinalitySummary.Checkpoint(
                checkpoint.slot().value(),
                Instant.ofEpochMilli(view.spec().beginOf(checkpoint.slot())),
                height.value(),
                checkpoint.block());
    }

    private static String words(State state, PeerView view, PeerView.Turnout turnout) {
        PeerView.Finality finality = view.finality();
        return switch (state) {
            case OFF ->
                "this network has no validators, so no block becomes final; the deeper a block, the safer it is";
            case WORKS ->
                view.rules().isResting()
                        ? "all transactions are final, and the network rests"
                        : "blocks become final as expected";
            case WAITING ->
                PauseAnswers.until(view)
                        .map(PauseAnswers::words)
                        .or(
                                () -> Times.ifSet(view.unconfirmedTimeMillis())
                                        .map(
                                                now -> "the newest block is of "
                                                        + day(Instant.ofEpochMilli(
                                                                view.head().timeMillis())) + " and this peer's date is "
                                                        + day(now)
                                                        + ", so it signs nothing until that date is confirmed: by another peer, a phone, its operator or, unless another clock has disagreed, a payment"))
                        .orElseGet(() -> "this peer is catching up, and learns which blocks are final above "
                                + finality.lastHeight());
            case STALLED ->
                (view.links().isEmpty() ? "this peer has no link and receives no votes; as far as it knows, " : "")
                        + stalled(view, turnout.votedLately());
            case CONFLICT ->
                "contradicting blocks are final, here and elsewhere: rely on no block above " + finality.agreedHeight()
                        + " until the operators have agreed which of them count";
            case UNKNOWN -> throw new IllegalArgumentException("a peer knows its own state");
        };
    }

    private static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }

    private static String stalled(PeerView view, double votedLately) {
        return "nothing above block " + view.finality().lastHeight() + " is final yet: validators with "
                + (int) (votedLately * PERCENT)
                + " % of the weight voted recently, and more than two thirds are needed"
                + (isEnough(votedLately)
                        ? "; enough are online again, and finality resumes with their next votes"
                        : "; newer blocks may be reverted; "
                                + outlook(view.spec().voting().stall())
                                + "; 'kindling doctor' says what to do");
    }

    private static String outlook(Voting.Stall stall) {
        return switch (stall) {
            case WAIT -> "finality resumes when enough validators are online again";
            case LEAK ->
                "finality resumes when enough validators are online again, or when the offline ones have lost enough weight";
            case OPERATOR ->
                "finality resumes when enough validators are online again, or when the arbiters declare the others permanently offline";
        };
    }
}
