package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.SnapshotFact;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.lab.engine.InvariantViolation;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Voting;

/** Follows what is final at each machine, and judges every contradiction and every final block in the future. */
final class FinalBlocks implements StepListener {

    private static final long FUTURE_MILLIS = Duration.ofDays(1).toMillis();

    /** Time in which two linked peers must have learnt of each other's branch. */
    private static final Duration MEETING = Duration.ofSeconds(5);

    /** A loss of voting share that is no rounding error. */
    private static final double LEAK_MIN = 0.01;

    private final SmallClub club;

    /** The ids of the final blocks on each machine's disk, by height. */
    private final Map<LabPeer, List<Hash>> chains = new HashMap<>();

    /** When each pair of machines was last seen without a working link. */
    private final Map<List<LabPeer>, Instant> apart = new HashMap<>();

    private List<Hash> longest = List.of();
    private boolean isForced;
    private boolean hasLeaked;
    private boolean hasDiverged;
    private boolean hadTwoClocksAhead;

    FinalBlocks(SmallClub club) {
        this.club = club;
    }

    /** Administrators have excluded validators that are not lost, which has the stated risk of a conflict. */
    void acceptRisk() {
        isForced = true;
    }

    /** Whether contradicting blocks were ever final, also on a disk that is gone. */
    boolean hasDiverged() {
        return hasDiverged;
    }

    /** The height of the latest block that was ever final. */
    int greatestHeight() {
        return longest.size() - 1;
    }

    /** Whether a final block is on no disk that is left. */
    boolean hasLostBlocks() {
        return club.machines().stream()
                .noneMatch(machine -> chains.getOrDefault(machine, List.of()).size() >= longest.size());
    }

    /** Whether two wrong clocks could confirm each other. */
    boolean hadTwoClocksAhead() {
        return hadTwoClocksAhead;
    }

    /** The first running peer that does not report its conflict with another. */
    Optional<String> unreported() {
        return club.running().stream()
                .filter(machine -> !view(machine).finality().hasConflict())
                .flatMap(machine -> club.running().stream()
                        .filter(other -> contradict(machine, other))
                        .map(other -> machine + " does not report its conflict with " + other))
                .findFirst();
    }

    boolean contradict(LabPeer one, LabPeer other) {
        return contradict(chains.getOrDefault(one, List.of()), chains.getOrDefault(other, List.of()));
    }

    private static boolean contradict(List<Hash> one, List<Hash> other) {
        int common = Math.min(one.size(), other.size()) - 1;
        return common >= 0 && !one.get(common).equals(other.get(common));
    }

    @Override
    public void started(LabPeer machine) {
        hadTwoClocksAhead |= club.clocksAhead() > 1;
        chains.put(machine, new ArrayList<>());
        extend(machine, view(machine).finality().lastHeight());
        noteLinks(machine);
    }

    @Override
    public void reported(ObservedStep step, Fact fact) {
        if (fact instanceof VotingFact.Finalised finalised) {
            judge(step.peer(), finalised);
        } else if (fact instanceof SnapshotFact) {
            extend(step.peer(), view(step.peer()).finality().lastHeight());
        } else if (fact instanceof Fact.TipChanged && club.founding().stall() == Voting.Stall.LEAK) {
            club.machines().forEach(this::noteLinks);
            hasLeaked = hasLeaked
                    || view(step.peer()).turnout(ClubEvent.MACHINES_MAX).heaviest().stream()
                            .anyMatch(validator -> validator.weight() < validator.share() - LEAK_MIN);
        } else if (fact instanceof VotingFact.Guilty guilty && !isForced && !hasDiverged && !hasLostBlocks()) {
            club.fail(ClubProperty.ONE_HISTORY, club.machineOf(guilty.validator()) + " has signed contradicting votes");
        }
    }

    private void noteLinks(LabPeer machine) {
        for (LabPeer other : club.machines()) {
            if (!SmallClub.runs(machine)
                    || !club.reaches(machine, other)
                    || !SmallClub.isLinked(machine, other)
                    || club.hasWrongClock(machine)
                    || club.hasWrongClock(other)
                    || keepsFutureBlocks(other)) {
                apart.put(List.of(machine, other), club.simulation().now());
            }
        }
    }

    /** Peers with the right time postpone these, also after the two clocks that made them final are corrected. */
    private boolean keepsFutureBlocks(LabPeer machine) {
        return hadTwoClocksAhead
                && SmallClub.runs(machine)
                && club.spec().beginOf(view(machine).finality().last().slot())
                        > club.simulation().now().toEpochMilli() + FUTURE_MILLIS;
    }

    private void judge(LabPeer machine, VotingFact.Finalised finalised) {
        if (!view(machine).isOnBestChain(finalised.block())) {
            throw new InvariantViolation(
                    "INV-011 final stays final",
                    "its final block is not on its best chain",
                    machine,
                    club.simulation(),
                    null);
        }
        List<LabPeer> agreeing = club.machines().stream()
                .filter(other -> !contradict(machine, other))
                .toList();
        boolean isNew = chains.values().stream().noneMatch(chain -> chain.contains(finalised.block()));
        extend(machine, finalised.height());
        for (LabPeer other : agreeing) {
            if (isNew && contradict(machine, other) && !isForced && !hasLeakedApart(machine, other)) {
                club.fail(
                        ClubProperty.ONE_HISTORY,
                        machine + " makes block " + finalised.height() + " final, which contradicts a final block of "
                                + other);
            }
        }
        if (club.spec().beginOf(finalised.slot()) > club.simulation().now().toEpochMilli() + FUTURE_MILLIS
                && !hadTwoClocksAhead) {
            club.fail(ClubProperty.CLOCK, "one wrong clock makes a future block final at " + machine);
        }
    }

    private boolean hasLeakedApart(LabPeer machine, LabPeer other) {
        return hasLeaked
                && apart.getOrDefault(List.of(machine, other), Instant.MIN)
                        .plus(MEETING)
                        .isAfter(club.simulation().now());
    }

    private void extend(LabPeer machine, Height last) {
        List<Hash> chain = Objects.requireNonNull(chains.get(machine));
        while (chain.size() <= last.value() && !view(machine).history().hasGap()) {
            chain.add(view(machine)
                    .headerAt(Height.of(chain.size()))
                    .orElseThrow()
                    .id());
        }
        hasDiverged |= contradict(chain, longest);
        longest = chain.size() > longest.size() ? chain : longest;
    }
}
