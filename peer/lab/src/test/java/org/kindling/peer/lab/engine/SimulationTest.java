package org.kindling.peer.lab.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.ComputationResult;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.message.Message;

final class SimulationTest {
    @Test
    void theFirstEventAfterAStartIsTimerFired() {
        SimulationFixture fixture = new SimulationFixture(1, 1);

        assertThat(fixture.scripted(0).log)
                .containsExactly(new ScriptedPeer.Received(Simulation.ORIGIN, new Event.TimerFired()));
    }

    @Test
    void aPeerWakesAtTheTimeSetByItsLastStep() {
        SimulationFixture fixture = new SimulationFixture(1, 1);
        ScriptedPeer scripted = fixture.scripted(0);

        scripted.wakeAt(Simulation.ORIGIN.plusSeconds(10));
        fixture.now(0);
        scripted.wakeAt(Simulation.ORIGIN.plusSeconds(5));
        fixture.now(0);
        scripted.wakeAt(Simulation.ORIGIN.plusSeconds(20));
        fixture.now(0);
        scripted.handler((now, event) -> {
            scripted.wakeAt(Instant.MAX);
            return List.of();
        });
        fixture.simulation.run(Duration.ofMinutes(1));

        assertThat(scripted.log.stream()
                        .filter(received -> received.event() instanceof Event.TimerFired)
                        .map(ScriptedPeer.Received::at))
                .containsExactly(Simulation.ORIGIN, Simulation.ORIGIN.plusSeconds(20));
    }

    @Test
    void tasksForTheSameInstantRunInTheOrderOfScheduling() {
        Simulation simulation = new Simulation(1, NetworkConditions.fair());
        StringBuilder seen = new StringBuilder();

        simulation.after(Duration.ofSeconds(2), () -> seen.append('c'));
        simulation.after(Duration.ofSeconds(1), () -> seen.append('a'));
        simulation.after(Duration.ofSeconds(1), () -> seen.append('b'));
        simulation.run(Duration.ofSeconds(2));

        assertThat(seen).hasToString("abc");
    }

    @Test
    void theSameSeedGivesTheSameFingerprintAndAnotherSeedAnother() {
        assertThat(runPingPong(5)).isEqualTo(runPingPong(5)).isNotEqualTo(runPingPong(6));
    }

    @Test
    void equalComputationsRunOnceForAllPeers() {
        SimulationFixture fixture = new SimulationFixture(1, 3);

        for (int i = 0; i < 3; i++) {
            fixture.now(i, new Action.Compute(new Token(1), new Addition(2, 3)));
        }
        fixture.now(0, new Action.Compute(new Token(2), new Addition(3, 3)));
        fixture.simulation.run(Duration.ofSeconds(1));

        assertThat(fixture.simulation.computations()).isEqualTo(2);
        assertThat(fixture.scripted(2).all(Event.Computed.class))
                .containsExactly(new Event.Computed(new Token(1), new Sum(5)));
    }

    @Test
    void aStoppedPeerGetsNoEvents() {
        SimulationFixture fixture = new SimulationFixture(1, 2);
        fixture.link(0, 1);
        fixture.now(
                0,
                SimulationFixture.ping(SimulationFixture.FIRST_OUT, 1),
                new Action.Compute(new Token(1), new Addition(1, 1)));
        int before = fixture.scripted(0).log.size();

        fixture.simulation.crash(fixture.peer(0));
        fixture.now(0);
        fixture.simulation.run(Duration.ofMinutes(1));

        assertThat(fixture.scripted(0).log).hasSize(before);
        assertThat(fixture.simulation.living()).containsExactly(fixture.peer(1));
    }

    @Test
    void aPeerThatSpinsOrThrowsEndsTheRunAndIsNamed() {
        SimulationFixture fixture = new SimulationFixture(4, 2);
        fixture.scripted(1).wakeAt(Simulation.ORIGIN);
        fixture.now(1);

        assertThatThrownBy(() -> fixture.simulation.run(Duration.ofSeconds(1)))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("never spins broken by peer 1")
                .hasMessageContaining("seed 4");

        fixture.scripted(0).handler((now, event) -> {
            throw new IllegalStateException("lost count");
        });
        assertThatThrownBy(() -> fixture.now(0))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("never crashes broken by peer 0")
                .hasMessageContaining("lost count");
    }

    /** Runs four peers that answer every ping with another one on a lossy network. @return the fingerprint */
    private static String runPingPong(long seed) {
        SimulationFixture fixture =
                new SimulationFixture(seed, 4, NetworkConditions.fair().withLoss(0.05));
        for (ScriptedPeer scripted : fixture.actors) {
            scripted.handler((now, event) ->
                    event instanceof Event.MessageReceived received && received.message() instanceof Message.Ping ping
                            ? List.of(SimulationFixture.ping(received.link(), ping.nonce() + 1))
                            : List.of());
        }
        for (int i = 1; i < 4; i++) {
            fixture.link(i, 0);
            fixture.now(i, SimulationFixture.ping(SimulationFixture.FIRST_OUT, 0));
        }
        fixture.simulation.run(Duration.ofMinutes(1));
        assertThat(fixture.simulation.steps()).isGreaterThan(1_000);
        return fixture.simulation.fingerprint();
    }

    private record Sum(int value) implements ComputationResult {}

    private record Addition(int one, int other) implements Computation {
        @Override
        public ComputationResult run(SignatureRule rule) {
            return new Sum(one + other);
        }

        @Override
        public Object memoKey() {
            return this;
        }
    }
}
