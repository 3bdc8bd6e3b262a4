package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Remedy;
import org.kindling.peer.boundary.Voter;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.voting.Rejoining;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;

/**
 * Does what {@code status} and {@code doctor} advise: the first of {@link PeerView#remedies} whose condition holds.
 *
 * <p>It knows what people know, such as the date and which machines are gone for good. It cannot end an outage early,
 * and peers that reach a tracker must find each other without it, unless each side has renewed the secret.
 */
final class ClubOperator {

    /** How long the same advice must stand before a step is taken that cannot be undone. */
    static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final int MEETING_SLOTS = 60;

    private final SmallClub club;
    private final MemberCommands commands;
    private final FinalBlocks finals;
    private final Map<LabPeer, Reading> readings = new HashMap<>();
    private final Set<PublicKey> retired = new HashSet<>();
    private final Set<LabPeer> leaving = new HashSet<>();
    private Instant lastApart = Instant.MIN;
    private boolean hasForked;

    private record Reading(List<Remedy> remedies, Instant since) {}

    private enum Outcome {
        DONE,
        /** The step takes time, or other people. */
        PENDING,
        /** Its condition does not hold, or it has not helped. */
        NEXT
    }

    ClubOperator(SmallClub club, MemberCommands commands, FinalBlocks finals) {
        this.club = club;
        this.commands = commands;
        this.finals = finals;
    }

    /** Whether the club has gone on in a new network. */
    boolean hasForked() {
        return hasForked;
    }

    /** The validator of this machine is being removed. */
    void expectRemoval(LabPeer machine) {
        leaving.add(machine);
    }

    /**
     * Switches off for good each machine at which {@code member revoke --wait final} returns now.
     *
     * @return whether no running machine waits for that
     */
    boolean retireRemoved() {
        for (LabPeer machine : club.running()) {
            PublicKey key = SmallClub.validatorOf(machine);
            if (leaving.contains(machine) && (mayStop(view(machine), key) || isLockedOut(machine))) {
                leaving.remove(machine);
                retired.add(key);
                club.count("validator-retired");
                club.lose(machine);
            }
        }
        return leaving.stream().noneMatch(SmallClub::runs);
    }

    /** A removed machine that has missed a new secret is not contacted again, so only its owner can tell it. */
    private boolean isLockedOut(LabPeer machine) {
        return view(machine).links().isEmpty()
                && club.running().stream()
                        .anyMatch(other -> lacksSecretOf(machine, other)
                                && !finals.contradict(machine, other)
                                && isRemoved(view(other), SmallClub.validatorOf(machine)));
    }

    private static boolean lacksSecretOf(LabPeer machine, LabPeer other) {
        return view(other)
                .renewedSecret()
                .filter(renewed -> SmallClub.blocksOf(view(machine)).stream()
                        .flatMap(block -> block.transactions().stream())
                        .noneMatch(transaction ->
                                transaction.body().payload().equals(new PayloadV2.RenewSecret(renewed.secret()))))
                .isPresent();
    }

    /** No tracker introduces sides with their own secrets, or a removed machine that missed one (decision 36). */
    private void linkSidesWithOwnSecrets(LabPeer machine) {
        for (LabPeer other : club.running()) {
            boolean hasGoneOnAlone =
                    finals.contradict(machine, other) && isRemoved(view(other), SmallClub.validatorOf(machine));
            if (lacksSecretOf(machine, other) && (lacksSecretOf(other, machine) || hasGoneOnAlone)) {
                club.count("linked-by-hand");
                club.simulation()
                        .instruct(machine, new Instruction.Befriend(other.plan().endpoint()));
            }
        }
    }

    /** For peers that have not met by themselves, although nothing has separated them for minutes. */
    void linkByHand() {
        if (!club.isLinked()) {
            club.running().forEach(this::linkSidesWithOwnSecrets);
        }
    }

    /** A peer that was refused as removed gives no advice: it cannot know that it has the only ledger that is left. */
    void forkFromLastCopy() {
        LabPeer last = club.machines().getFirst();
        if (!hasForked
                && club.machines().size() == 1
                && view(last).membership().refusal().isPresent()
                && view(last).finality().isStalled()
                && view(last).remedies().isEmpty()) {
            club.note("the operator forks from the removed " + last);
            club.count("forked-from-removed");
            fork(last);
        }
    }

    private static boolean mayStop(PeerView view, PublicKey validator) {
        return view.membership().refusal().isPresent() || isRemoved(view, validator);
    }

    private static boolean isRemoved(PeerView view, PublicKey validator) {
        return view.memberKey(validator).role().isEmpty()
                && view.exit(validator).stage() == PeerView.Exit.Stage.DONE
                && SmallClub.blocksOf(view).stream()
                        .filter(block -> !block.height().isAbove(view.finality().lastHeight()))
                        .flatMap(block -> block.transactions().stream())
                        .flatMap(transaction -> Payloads.decision(transaction).stream())
                        .map(MemberChange::content)
                        .anyMatch(decision -> decision.member().equals(validator)
                                && decision.role().isEmpty());
    }

    private static String adviceAt(LabPeer machine) {
        return view(machine).remedies().stream()
                .map(remedy -> Slug.of(remedy.kind()))
                .toList()
                .toString();
    }

    /** @return whether it has done anything */
    boolean followAdvice() {
        retireRemoved();
        lastApart = club.isLinked() ? lastApart : club.simulation().now();
        boolean hasActed = false;
        for (LabPeer machine : club.running()) {
            hasActed |= !hasForked && followAdviceOf(machine);
        }
        return hasActed;
    }

    private boolean followAdviceOf(LabPeer machine) {
        List<Remedy> remedies = view(machine).remedies();
        Reading reading = readings.get(machine);
        if (reading == null || !reading.remedies().equals(remedies) || !club.isWhole()) {
            reading = new Reading(remedies, club.simulation().now());
            readings.put(machine, reading);
            club.note(status(machine));
        }
        expectExclusionLast(machine, remedies);
        expectChosenStall(machine, remedies);
        boolean hasLasted = hasWaitedSince(reading.since());
        for (Remedy remedy : remedies) {
            Outcome outcome = take(remedy, machine, hasLasted);
            if (outcome == Outcome.DONE) {
                club.note("the operator has followed '" + Slug.of(remedy.kind()) + "' at " + machine);
                club.count("remedy-" + Slug.of(remedy.kind()));
                readings.clear();
            }
            if (outcome != Outcome.NEXT) {
                return outcome == Outcome.DONE;
            }
        }
        return false;
    }

    private boolean hasWaitedSince(Instant begin) {
        return !club.simulation().now().isBefore(begin.plus(PATIENCE));
    }

    static String status(LabPeer machine) {
        PeerView view = view(machine);
        return machine + ": head " + view.head().height() + ", final "
                + view.finality().lastHeight() + ", links " + view.links().size() + ", advice " + adviceAt(machine);
    }

    private void expectExclusionLast(LabPeer machine, List<Remedy> remedies) {
        Set<PublicKey> toStart = new HashSet<>();
        for (Remedy remedy : remedies) {
            if (remedy.kind() == Remedy.Kind.START_VALIDATORS) {
                toStart.addAll(remedy.validators());
            } else if (remedy.kind() == Remedy.Kind.EXCLUDE && !toStart.containsAll(remedy.validators())) {
                club.fail(ClubProperty.ADVICE, machine + " advises to exclude validators before starting them");
            }
        }
    }

    private void expectChosenStall(LabPeer machine, List<Remedy> remedies) {
        PeerView view = view(machine);
        long stalledMillis =
                machine.clockMillis() - view.spec().beginOf(view.finalInBlocks().slot());
        if (remedies.stream().anyMatch(remedy -> remedy.untilMillis() > 0)) {
            club.count("chosen-stall-awaited");
        } else if (remedies.stream().anyMatch(remedy -> remedy.kind() == Remedy.Kind.EXCLUDE)
                && stalledMillis < StateView.of(view::account).stallMillis()) {
            club.fail(ClubProperty.ADVICE, machine + " advises an exclusion before the chosen stall is over");
        }
    }

    private Outcome take(Remedy remedy, LabPeer machine, boolean hasLasted) {
        return switch (remedy.kind()) {
            case WAIT, CHECK_VALIDATORS -> Outcome.PENDING;
            case CORRECT_CLOCK -> doIf(club.hasWrongClock(machine), () -> club.setClock(machine, Duration.ZERO));
            case CONFIRM_CLOCK ->
                doIf(
                        !club.hasWrongClock(machine),
                        () -> club.simulation()
                                .instruct(
                                        machine,
                                        new Instruction.ConfirmTime(OptionalLong.of(
                                                club.simulation().now().toEpochMilli()))));
            // A peer cannot know of a link that two others have opened a moment ago.
            case LINK, START_VALIDATORS ->
                hasLasted && club.isLinked() && hasWaitedSince(lastApart) ? Outcome.NEXT : Outcome.PENDING;
            case TAKE_OVER -> doIf(hasLatestBlocks(machine), () -> takeOver(machine));
            case REPLACE_VALIDATOR -> hasLasted ? replace(machine) : Outcome.PENDING;
            case EXCLUDE -> exclude(machine, remedy.validators());
            case FORK -> hasLasted ? fork(machine) : Outcome.PENDING;
            case REJOIN -> club.isWhole() && finals.unreported().isEmpty() ? rejoin() : Outcome.PENDING;
        };
    }

    private static Outcome doIf(boolean condition, Runnable step) {
        if (!condition) {
            return Outcome.NEXT;
        }
        step.run();
        return Outcome.DONE;
    }

    /** Without {@code --join} if no other peer exists any more (docs/validators.md). */
    private void takeOver(LabPeer machine) {
        club.restart(machine, () -> {
            machine.disk().takeOver();
            if (club.machines().size() == 1) {
                machine.reconfigure(machine.plan().withDoors(List.of()));
            }
        });
    }

    private boolean hasLatestBlocks(LabPeer machine) {
        return club.running().stream()
                .noneMatch(other -> view(other)
                        .finality()
                        .lastHeight()
                        .isAbove(view(machine).head().height()));
    }

    private Outcome replace(LabPeer machine) {
        List<PublicKey> key = List.of(SmallClub.validatorOf(machine));
        for (LabPeer other : club.running()) {
            PeerView view = view(other);
            if (!view.finality().isStalled() && commands.decide(other, key.get(0), Optional.of(MemberRole.MEMBER))) {
                return Outcome.DONE;
            }
            if (view.finality().isStalled() && Voter.suffice(view.voters(), key)) {
                commands.exclude(other, key);
                return Outcome.DONE;
            }
        }
        return Outcome.NEXT;
    }

    private Outcome exclude(LabPeer machine, List<PublicKey> validators) {
        for (PublicKey validator : validators) {
            if (!club.isLost(validator) && SmallClub.isLinked(machine, club.machineOf(validator))) {
                club.fail(
                        ClubProperty.ADVICE,
                        machine + " advises to exclude " + club.machineOf(validator) + ", to which it is linked");
            }
        }
        if (retired.containsAll(validators) && !finals.hasDiverged() && !finals.hasLostBlocks()) {
            club.fail(ClubProperty.ADVICE, "finality needs a validator that was told that it may stop");
        }
        return doIf(validators.stream().allMatch(club::isLost), () -> commands.exclude(machine, validators));
    }

    private Outcome fork(LabPeer machine) {
        boolean hasValidator = view(machine).voters().stream()
                .anyMatch(voter -> voter.stake() > 0
                        && !club.isLost(voter.key())
                        && mayVoteAgain(view(club.machineOf(voter.key()))));
        if (hasValidator && !finals.hadTwoClocksAhead()) {
            club.fail(ClubProperty.ADVICE, machine + " advises a fork, although a validator is left");
        }
        ForkCheck.run(club, machine);
        hasForked = true;
        return Outcome.DONE;
    }

    /** A validator that has changed sides never votes from a source before its last one on the other side. */
    private boolean mayVoteAgain(PeerView view) {
        boolean isBeyond = view.ownValidator()
                .signed()
                .source()
                .isAfter(view.finality().justified().slot());
        return view.ownValidator().silentUntilMillis() == 0 && !(isBeyond && finals.hasDiverged());
    }

    /** The side with more machines goes on, unless the command refuses that. */
    private Outcome rejoin() {
        if (!finals.hasDiverged()) {
            club.fail(ClubProperty.CONFLICT_REPORTED, "a peer reports a conflict that does not exist");
        }
        LabPeer kept = Collections.min(
                club.machines(),
                Comparator.comparing((LabPeer machine) -> opponentsOf(machine).isEmpty())
                        .thenComparing(this::isRejoinRefused)
                        .thenComparingInt(machine -> opponentsOf(machine).size()));
        if (isRejoinRefused(kept)) {
            club.fail(ClubProperty.ADVICE, "'network rejoin' refuses every direction");
        }
        List<LabPeer> others = opponentsOf(kept);
        List<Block> blocks = SmallClub.blocksOf(view(kept));
        Checkpoint last = view(kept).finalInBlocks();
        club.note(others + " rejoin " + kept);
        club.machines().forEach(club::stop);
        for (LabPeer machine : others) {
            machine.disk().replaceLedger(blocks, last);
            if (others.size() > 1 && machine.equals(others.get(0))) {
                expectShownConflict(others);
            }
        }
        club.heal();
        return Outcome.DONE;
    }

    private boolean isRejoinRefused(LabPeer kept) {
        return opponentsOf(kept).stream()
                .map(machine -> view(machine))
                .anyMatch(here -> Rejoining.wouldStall(
                        here.ownValidator().key(), here.ownValidator().signed(), here, view(kept)));
    }

    /** Only the first of these machines has rejoined, and the other side is off. */
    private void expectShownConflict(List<LabPeer> side) {
        LabPeer first = side.get(0);
        side.forEach(club::start);
        club.count("half-rejoined");
        club.await(
                () -> side.stream()
                        .skip(1)
                        .allMatch(rest -> view(rest).finality().hasConflict()),
                MEETING_SLOTS);
        side.stream()
                .filter(rest -> finals.contradict(first, rest)
                        && SmallClub.isLinked(first, rest)
                        && view(first).finality().hasConflict()
                        && !view(rest).finality().hasConflict())
                .forEach(rest -> club.fail(
                        ClubProperty.CONFLICT_REPORTED,
                        rest + " does not report its conflict with " + first + ", which has rejoined"));
        side.forEach(club::stop);
    }

    private List<LabPeer> opponentsOf(LabPeer machine) {
        return club.machines().stream()
                .filter(other -> finals.contradict(machine, other))
                .toList();
    }
}
