package org.kindling.peer.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.boundary.Attendance.State.MISSING;
import static org.kindling.peer.boundary.Attendance.State.RUNNING;
import static org.kindling.peer.boundary.Attendance.State.UNKNOWN;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.Attendance;
import org.kindling.peer.boundary.Attendance.State;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.runner.Scenarios;
import org.kindling.peer.lab.scenario.rules.NetworkAtRest;
import org.kindling.peer.lab.scenario.rules.RuleCommands;
import org.kindling.peer.lab.scenario.setup.Participants;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.message.Message;

/** Four validators and two further peers in a resting network. The last peer can link only to the one before it. */
final class AttendanceTest {
    private static final Duration NOTICE = Duration.ofSeconds(15);
    private static final Duration AWAY = Duration.ofMinutes(1);
    private static final int RELAY = 4;
    private static final int FAR = 5;

    private final Simulation simulation =
            new Simulation(Long.getLong("kindling.seed", 1), new NetworkAtRest().networkConditions());
    private final Set<Integer> earlier = new HashSet<>();
    private final Set<Integer> withholding = new HashSet<>();
    private final Set<PublicKey> everMissing = new HashSet<>();
    private final List<PublicKey> keys = new ArrayList<>();
    private long distancesSent;

    /** A peer that may act as an earlier release, or keep its votes and blocks to itself. */
    private final class Observed implements Actor {
        private final Peer peer;
        private final int index;

        Observed(Peer peer, int index) {
            this.peer = peer;
            this.index = index;
        }

        @Override
        public Step step(Instant now, Event event) {
            Step step = peer.step(now, event);
            return new Step(
                    step.actions().stream()
                            .filter(action -> !(action instanceof Action.Send send) || passes(send.message()))
                            .toList(),
                    step.wakeAt());
        }

        private boolean passes(Message message) {
            if (message instanceof Message.Distances) {
                distancesSent++;
                return !earlier.contains(index);
            }
            return !withholding.contains(index) || message instanceof Message.Ping || message instanceof Message.Pong;
        }

        @Override
        public PeerView view() {
            return peer.view();
        }
    }

    /** @param restSlots the longest rest */
    private void start(long restSlots) {
        Scenario scenario = Scenarios.find("rolling-update").orElseThrow();
        Participants participants = new Participants(
                simulation.random(),
                4,
                scenario.consensusSetup(4),
                scenario.limits(),
                usual -> usual.with(RuleCommands.resting(restSlots)));
        simulation.addTracker(ScenarioRun.TRACKER);
        List<String> trackers = List.of(ScenarioRun.TRACKER);
        List<PeerPlan> plans = new ArrayList<>(participants.founders(trackers, List.of(), 0));
        plans.forEach(plan -> keys.add(plan.validator().publicKey()));
        plans.add(participants.newcomer(RELAY, trackers, List.of()));
        plans.add(participants.newcomer(FAR, trackers, List.of()));
        for (PeerPlan plan : plans) {
            int index = simulation.peers().size();
            simulation.start(
                    simulation.add(plan, (setup, stored, now) -> new Observed(new Peer(setup, stored, now), index)));
        }
        simulation.run(AWAY);
        for (int i = 0; i < RELAY; i++) {
            simulation.instruct(peer(FAR), new Instruction.Ban(peer(i).node().hex(), "", 86_400_000));
        }
        simulation.every(
                Duration.ofMillis(500),
                () -> simulation.living().stream()
                        .filter(peer -> !earlier.contains(peer.index()))
                        .forEach(peer -> everMissing.addAll(
                                view(peer.index()).attendance().all(State.MISSING))));
        simulation.run(NOTICE);
        assertThat(view(FAR).links()).hasSize(1);
    }

    private LabPeer peer(int index) {
        return simulation.peers().get(index);
    }

    private PeerView view(int index) {
        return peer(index).view().orElseThrow();
    }

    private void expect(int mayFail, State... states) {
        Attendance attendance = view(FAR).attendance();
        assertThat(keys.stream().map(attendance.validators()::get)).containsExactly(states);
        assertThat(attendance.mayFail()).isEqualTo(mayFail);
    }

    @Test
    void restsAndWakingRaiseNoAlarmAndSendNothing() {
        start(40);
        long sent = distancesSent;
        simulation.run(Slots.of(250));
        expect(1, RUNNING, RUNNING, RUNNING, RUNNING);
        assertThat(everMissing).isEmpty();
        assertThat(distancesSent).isEqualTo(sent);
    }

    @Test
    void failuresAndReturnsAreNoticedWithoutABlock() {
        start(1_800);
        Height height = view(0).head().height();
        PeerPlan withKey = peer(1).plan();
        simulation.shutDown(peer(1));
        peer(1).reconfigure(withKey.votingAs(peer(FAR).plan().key()));
        simulation.start(peer(1));
        simulation.run(NOTICE);
        expect(0, RUNNING, MISSING, RUNNING, RUNNING);

        simulation.network().split(index -> index == 2 ? 1 : 0);
        simulation.run(AWAY);
        expect(-1, RUNNING, MISSING, MISSING, RUNNING);

        simulation.network().heal();
        simulation.shutDown(peer(1));
        peer(1).reconfigure(withKey);
        simulation.start(peer(1));
        simulation.run(AWAY.multipliedBy(2));
        expect(1, RUNNING, RUNNING, RUNNING, RUNNING);
        assertThat(view(0).head().height()).isEqualTo(height);
    }

    @Test
    void whatAnEarlierReleaseHidesIsUnknownUntilVotesAreDue() {
        earlier.add(RELAY);
        start(100);
        simulation.run(Slots.of(120));
        expect(1, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN);
        assertThat(everMissing).isEmpty();

        simulation.crash(peer(3));
        simulation.run(Slots.of(100));
        expect(0, UNKNOWN, UNKNOWN, UNKNOWN, MISSING);
    }

    @Test
    void aValidatorOfAnEarlierReleaseIsMissingOnlyOnceItStops() {
        earlier.add(3);
        start(1_800);
        simulation.run(AWAY);
        assertThat(everMissing).isEmpty();

        simulation.shutDown(peer(3));
        simulation.run(NOTICE);
        expect(0, RUNNING, RUNNING, RUNNING, MISSING);
    }

    @Test
    void aMemberOfAnEarlierReleaseHidesNoLoss() {
        earlier.add(FAR);
        start(1_800);

        simulation.shutDown(peer(3));
        simulation.run(NOTICE);

        assertThat(view(0).attendance().all(MISSING)).containsExactly(keys.get(3));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 4, 10, 60})
    void twoWrongClocksThatWouldStallTheNetworkAreNoticedDuringItsRest(int seconds) {
        start(100);
        for (int wrong : List.of(2, 3)) {
            simulation.shutDown(peer(wrong));
            peer(wrong).setClockAhead(Duration.ofSeconds(seconds));
            simulation.start(peer(wrong));
        }
        simulation.run(NOTICE.multipliedBy(2));
        boolean isWarned = view(0).attendance().mayFail() < 0;
        Height before = view(0).finality().lastHeight();

        simulation.run(Slots.of(120));

        boolean hasStalled = view(0).finality().lastHeight().equals(before);

        assertThat(isWarned).isEqualTo(hasStalled);
    }

    @Test
    void clocksThatChangeWhileLinksLastAreFollowed() {
        start(1_800);

        List.of(2, 3).forEach(wrong -> peer(wrong).setClockAhead(Duration.ofSeconds(6)));
        simulation.run(AWAY.multipliedBy(3));
        assertThat(view(0).attendance().mayFail()).isEqualTo(-1);

        List.of(0, 1, RELAY, FAR).forEach(late -> peer(late).setClockAhead(Duration.ofSeconds(6)));
        simulation.run(AWAY.multipliedBy(3));
        assertThat(view(2).attendance().mayFail()).isEqualTo(1);
    }

    @Test
    void theClockOfAnEarlierReleaseMakesItsValidatorUnknown() {
        earlier.addAll(List.of(2, 3));
        start(1_800);
        simulation.peers().forEach(simulation::shutDown);
        earlier.forEach(wrong -> peer(wrong).setClockAhead(Duration.ofSeconds(6)));

        simulation.peers().forEach(simulation::start);
        simulation.run(AWAY);

        assertThat(view(0).attendance().all(UNKNOWN)).containsExactlyInAnyOrder(keys.get(2), keys.get(3));
    }

    @Test
    void aClaimToRunDoesNotReplaceVotes() {
        start(20);
        withholding.add(3);
        simulation.run(Slots.of(140));
        expect(0, RUNNING, RUNNING, RUNNING, MISSING);
    }

    @Test
    void aRestartedValidatorIsHinderedUntilItCanVoteAndNeedsNoQuorumForThat() {
        start(1_800);
        simulation.peers().forEach(simulation::shutDown);
        simulation.start(peer(0));
        simulation.run(Slots.of(1));
        assertThat(view(0).attendance().isOwnHindered()).isTrue();
        assertThat(view(0).attendance().all(MISSING)).isEmpty();

        simulation.run(AWAY);
        assertThat(view(0).attendance().isOwnHindered()).isFalse();
        assertThat(view(0).attendance().mayFail()).isEqualTo(-1);
    }

    @Test
    void theToleranceIsThatOfTheWorstFailures() {
        SplittableRandom random = new SplittableRandom(1);
        List<PublicKey> all = new Participants(simulation.random(), 8, new NetworkAtRest().consensusSetup(8))
                .owners().stream().map(KeyPair::publicKey).limit(8).toList();
        for (int round = 0; round < 100; round++) {
            Electorate voters = new Electorate(weighted(all.subList(0, 7), random), weighted(all, random));
            int missing = IntStream.range(0, 3).map(any -> random.nextInt(256)).reduce(255, (a, b) -> a & b);
            int fewestToStall = IntStream.range(0, 256)
                    .filter(failed -> !voters.isSupermajority(all.stream()
                            .filter(key -> !isIn(failed | missing, all.indexOf(key)))
                            .toList()))
                    .map(Integer::bitCount)
                    .min()
                    .orElseThrow();
            assertThat(Attendance.tolerance(voters, key -> isIn(missing, all.indexOf(key))))
                    .isEqualTo(fewestToStall - 1);
        }
    }

    private static boolean isIn(int set, int index) {
        return (set & (1 << index)) != 0;
    }

    private static Validators weighted(List<PublicKey> validators, SplittableRandom random) {
        long spread = random.nextLong(1, 30);
        return Validators.of(
                validators.stream().collect(Collectors.toMap(key -> key, key -> 5 + random.nextLong(spread))));
    }
}
