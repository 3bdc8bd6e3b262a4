package org.kindling.peer.lab.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.PeerRecord;

final class LabTrackerTest {
    private static final String URL = "http://tracker.lab";

    private final SimulationFixture fixture = new SimulationFixture(2, 3);
    private final LabTracker tracker = fixture.simulation.addTracker(URL);

    @Test
    void announcedPeersAreListedToOthers() {
        announce(0);
        announce(1);
        announce(2);

        assertThat(answers(0)).containsExactly(List.of());
        assertThat(answers(1)).containsExactly(List.of(record(0)));
        assertThat(answers(2).get(0)).containsExactlyInAnyOrder(record(0), record(1));
        assertThat(tracker.calls()).isEqualTo(3);
    }

    @Test
    void aLeaseThatIsNotRenewedExpires() {
        announce(0);
        fixture.simulation.run(Duration.ofMinutes(3));
        announce(1);

        assertThat(answers(1)).containsExactly(List.of());
    }

    @Test
    void aTrackerThatIsDownRefusesConnectionsAndLosesItsLeases() {
        announce(0);
        tracker.setBehaviour(LabTracker.Behaviour.DOWN);
        announce(1);
        tracker.setBehaviour(LabTracker.Behaviour.HONEST);
        announce(2);

        assertThat(fixture.scripted(1).all(Event.TrackerSilent.class)).hasSize(1);
        assertThat(answers(2)).containsExactly(List.of());
        assertThat(fixture.simulation.faultCounts().of("tracker-silent")).isEqualTo(1);
    }

    @Test
    void anEmptyTrackerListsNoPeers() {
        tracker.setBehaviour(LabTracker.Behaviour.EMPTY);
        announce(0);
        announce(1);

        assertThat(answers(1)).containsExactly(List.of());
    }

    @Test
    void aForgingTrackerListsInventedPeersHalfOfThemWithInvalidSignatures() {
        tracker.setBehaviour(LabTracker.Behaviour.FORGING);
        announce(0);

        List<PeerRecord> forged = answers(0).get(0);
        assertThat(forged).hasSize(20).doesNotContain(record(1));
        assertThat(forged.stream().filter(record -> record.isTrulySigned(SignatureRule.best())))
                .hasSizeBetween(1, 19);
    }

    @Test
    void anUnknownTrackerHostIsReported() {
        fixture.now(0, new Action.AskTracker("http://elsewhere.lab", announceOf(0)));
        fixture.simulation.run(Duration.ofSeconds(1));

        assertThat(fixture.scripted(0).all(Event.TrackerSilent.class))
                .containsExactly(new Event.TrackerSilent(
                        "http://elsewhere.lab", TrackerFault.Kind.NO_ANSWER.with("no such host")));
    }

    private void announce(int index) {
        fixture.now(index, new Action.AskTracker(URL, announceOf(index)));
        fixture.simulation.run(Duration.ofSeconds(1));
    }

    private static Announce announceOf(int index) {
        PeerRecord record = record(index);
        return new Announce(record.network(), record, Announce.Occasion.STARTED, 20);
    }

    private static PeerRecord record(int index) {
        PeerPlan plan = SimulationFixture.plan(index, true);
        return PeerRecord.of(
                plan.key(),
                SimulationFixture.SPEC.id(),
                1,
                List.of(plan.endpoint()),
                Simulation.ORIGIN.toEpochMilli() + 3_600_000);
    }

    private List<List<PeerRecord>> answers(int index) {
        return fixture.scripted(index).all(Event.TrackerAnswered.class).stream()
                .map(answered -> answered.reply().records())
                .toList();
    }
}
