package org.kindling.peer.lab.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.lab.model.MessageSize;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.protocol.Fault;
import org.kindling.protocol.message.Message;

final class LabNetworkTest {
    @Test
    void bothEndsGetTheProvenKeyOfTheOtherAfterOneAndAHalfRoundTrips() {
        SimulationFixture fixture = new SimulationFixture(1, 2);

        fixture.link(0, 1);

        Event.Connected out = fixture.scripted(0).all(Event.Connected.class).get(0);
        Event.Connected in = fixture.scripted(1).all(Event.Connected.class).get(0);
        assertThat(out.key()).isEqualTo(fixture.peer(1).plan().key().publicKey());
        assertThat(out.remote()).isEqualTo(SimulationFixture.endpoint(1));
        assertThat(in.key()).isEqualTo(fixture.peer(0).plan().key().publicKey());
        assertThat(in.remote().host()).isEqualTo(SimulationFixture.endpoint(0).host());
        assertThat(Duration.between(Simulation.ORIGIN, fixture.scripted(0).whenFirst(Event.Connected.class)))
                .isBetween(Duration.ofMillis(27), Duration.ofMillis(198));
    }

    @Test
    void aDialThatExpectsAnotherNodeFails() {
        SimulationFixture fixture = new SimulationFixture(1, 3);

        fixture.now(0, SimulationFixture.dial(1, Optional.of(fixture.peer(2).node())));
        fixture.simulation.run(Duration.ofSeconds(1));

        assertThat(fixture.scripted(0).all(Event.DialFailed.class)).hasSize(1);
        assertThat(fixture.scripted(1).all(Event.Connected.class)).isEmpty();
    }

    @Test
    void messagesArriveOnceAndInOrderDespitePacketLoss() {
        SimulationFixture fixture =
                new SimulationFixture(7, 2, NetworkConditions.fair().withLoss(0.2));
        fixture.link(0, 1);

        LongStream.range(0, 500).forEach(i -> {
            fixture.now(0, SimulationFixture.ping(SimulationFixture.FIRST_OUT, i));
            fixture.simulation.run(Duration.ofMillis(1));
        });
        fixture.simulation.run(Duration.ofMinutes(1));

        assertThat(SimulationFixture.pings(fixture.scripted(1)))
                .isEqualTo(LongStream.range(0, 500).boxed().toList());
        assertThat(fixture.simulation.faultCounts().of("packet-lost")).isPositive();
    }

    @Test
    void aPartitionStallsLinksAndHealingDeliversEverythingInOrder() {
        SimulationFixture fixture = new SimulationFixture(3, 2);
        fixture.link(0, 1);

        fixture.now(0, SimulationFixture.ping(SimulationFixture.FIRST_OUT, 1));
        fixture.simulation.network().split(index -> index);
        fixture.now(0, SimulationFixture.ping(SimulationFixture.FIRST_OUT, 2));
        fixture.simulation.run(Duration.ofMinutes(1));
        List<Long> heardDuring = SimulationFixture.pings(fixture.scripted(1));
        fixture.now(0, SimulationFixture.ping(SimulationFixture.FIRST_OUT, 3));
        fixture.simulation.network().heal();
        fixture.now(0, SimulationFixture.ping(SimulationFixture.FIRST_OUT, 4));
        fixture.simulation.run(Duration.ofSeconds(1));

        assertThat(heardDuring).isEmpty();
        assertThat(SimulationFixture.pings(fixture.scripted(1))).containsExactly(1L, 2L, 3L, 4L);
        assertThat(fixture.simulation.faultCounts().of("message-stalled")).isEqualTo(2);
    }

    @Test
    void aDialIntoAPartitionTimesOut() {
        SimulationFixture fixture = new SimulationFixture(3, 2);
        fixture.simulation.network().split(index -> index);

        fixture.now(0, SimulationFixture.dial(1));
        fixture.simulation.run(Duration.ofSeconds(6));

        assertThat(fixture.scripted(0).all(Event.DialFailed.class))
                .extracting(Event.DialFailed::reason)
                .containsExactly("timed out");
        assertThat(fixture.scripted(0).whenFirst(Event.DialFailed.class)).isEqualTo(Simulation.ORIGIN.plusSeconds(5));
    }

    @Test
    void aStoppedPeerRefusesDialsAndAPeerBehindNatDoesNotAnswer() {
        SimulationFixture fixture = new SimulationFixture(3, 2);
        fixture.add(SimulationFixture.plan(2, false));
        fixture.simulation.crash(fixture.peer(1));

        fixture.now(0, SimulationFixture.dial(1));
        fixture.simulation.run(Duration.ofSeconds(1));
        fixture.now(0, SimulationFixture.dial(2));
        fixture.simulation.run(Duration.ofSeconds(6));

        assertThat(fixture.scripted(0).all(Event.DialFailed.class))
                .extracting(Event.DialFailed::reason)
                .containsExactly("connection refused", "timed out");
    }

    @Test
    void linksOfACrashedPeerResetAtTheOtherEnd() {
        SimulationFixture fixture = new SimulationFixture(3, 2);
        fixture.link(0, 1);

        fixture.simulation.crash(fixture.peer(0));
        fixture.simulation.run(Duration.ofMillis(100));

        assertThat(fixture.scripted(1).all(Event.Disconnected.class))
                .containsExactly(new Event.Disconnected(SimulationFixture.FIRST_IN, "connection reset"));
        assertThat(fixture.peer(1).links(SimulationFixture.FIRST_IN.direction()))
                .isZero();
    }

    @Test
    void aCloseDeliversEarlierMessagesAndNotifiesOnlyTheOtherEnd() {
        SimulationFixture fixture = new SimulationFixture(3, 2);
        fixture.link(0, 1);

        fixture.now(
                0,
                SimulationFixture.ping(SimulationFixture.FIRST_OUT, 9),
                new Action.Close(SimulationFixture.FIRST_OUT, Fault.LEAVING));
        fixture.now(1, SimulationFixture.ping(SimulationFixture.FIRST_IN, 10));
        fixture.simulation.run(Duration.ofSeconds(1));

        assertThat(SimulationFixture.pings(fixture.scripted(1))).containsExactly(9L);
        assertThat(fixture.scripted(1).all(Event.Disconnected.class)).hasSize(1);
        assertThat(fixture.scripted(0).all(Event.Disconnected.class)).isEmpty();
        assertThat(fixture.scripted(0).all(Event.MessageReceived.class)).isEmpty();
    }

    @Test
    void aCloseBeforeTheConnectionCancelsTheDialWithoutAnEvent() {
        SimulationFixture fixture = new SimulationFixture(3, 2);

        fixture.now(0, SimulationFixture.dial(1), new Action.Close(SimulationFixture.FIRST_OUT, Fault.REPLACED));
        fixture.simulation.run(Duration.ofSeconds(6));

        assertThat(fixture.scripted(0).log).hasSize(2);
        assertThat(fixture.scripted(1).all(Event.Connected.class)).isEmpty();
    }

    @Test
    void aSlowUplinkDelaysMessages() {
        SimulationFixture fixture =
                new SimulationFixture(3, 2, NetworkConditions.fair().withBandwidth(100));
        fixture.link(0, 1);
        int sizeBytes = MessageSize.estimate(new Message.Ping(1));

        LongStream.range(0, 50).forEach(i -> fixture.now(0, SimulationFixture.ping(SimulationFixture.FIRST_OUT, i)));
        fixture.simulation.run(Duration.ofMillis(sizeBytes * 50L * 10 - 200));
        int before = SimulationFixture.pings(fixture.scripted(1)).size();
        fixture.simulation.run(Duration.ofSeconds(1));

        assertThat(before).isBetween(40, 49);
        assertThat(SimulationFixture.pings(fixture.scripted(1))).hasSize(50);
    }
}
