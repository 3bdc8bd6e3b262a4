package org.kindling.peer.lab.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.StoredEntry;

final class LabDiskTest {
    private final SimulationFixture fixture = new SimulationFixture(11, 1);

    @Test
    void writesSyncWithinMillisecondsAndSometimesOnlyAfterARoundTrip() {
        int slow = 0;
        for (int round = 1; round <= 300; round++) {
            fixture.now(0, sequence(round));
            fixture.simulation.run(Duration.ofMillis(5));
            slow += fixture.peer(0).disk().storedState().recordSequence() == round ? 0 : 1;
            fixture.simulation.run(Duration.ofSeconds(1));

            assertThat(fixture.peer(0).disk().storedState().recordSequence()).isEqualTo(round);
        }

        assertThat(slow).isBetween(2, 30);
        assertThat(fixture.simulation.faultCounts().of("disk-slow")).isEqualTo(slow);
    }

    @Test
    void writesSyncInOrder() {
        LongStream.rangeClosed(1, 100).forEach(i -> fixture.now(0, sequence(i)));
        fixture.simulation.run(Duration.ofSeconds(1));

        assertThat(fixture.scripted(0).all(Event.Persisted.class))
                .extracting(persisted -> persisted.token().value())
                .isEqualTo(LongStream.rangeClosed(1, 100).boxed().toList());
    }

    @Test
    void aCrashLosesOnlyUnsyncedWrites() {
        long lost = 0;
        for (int round = 1; round <= 50; round++) {
            fixture.now(0, sequence(10L * round));
            fixture.simulation.run(Duration.ofSeconds(1));
            fixture.now(0, sequence(10L * round + 1));
            fixture.simulation.crash(fixture.peer(0));
            fixture.simulation.start(fixture.peer(0));

            assertThat(fixture.scripted(0).storedState.recordSequence()).isBetween(10L * round, 10L * round + 1);
            lost += 10L * round + 1 - fixture.scripted(0).storedState.recordSequence();
        }

        assertThat(lost)
                .isBetween(1L, 49L)
                .isEqualTo(fixture.simulation.faultCounts().of("disk-tail-lost"));
    }

    @Test
    void aRestartedPeerGetsNoAcknowledgementOfEarlierWrites() {
        fixture.now(0, sequence(1));
        fixture.simulation.crash(fixture.peer(0));
        fixture.simulation.start(fixture.peer(0));
        fixture.simulation.run(Duration.ofSeconds(1));

        assertThat(fixture.scripted(0).all(Event.Persisted.class)).isEmpty();
    }

    @Test
    void aFullDiskReportsTheFailureAndStoresNothing() {
        fixture.peer(0).disk().setHealth(LabDisk.Health.REFUSING);

        fixture.now(0, sequence(5));
        fixture.simulation.run(Duration.ofSeconds(1));

        assertThat(fixture.scripted(0).all(Event.PersistFailed.class)).hasSize(1);
        assertThat(fixture.peer(0).disk().storedState().recordSequence()).isZero();
        assertThat(fixture.simulation.faultCounts().of("disk-refused")).isEqualTo(1);
    }

    @Test
    void aStalledDiskCatchesUpWhenItWorksAgain() {
        fixture.peer(0).disk().setHealth(LabDisk.Health.STALLED);

        fixture.now(0, sequence(5), sequence(6));
        fixture.simulation.run(Duration.ofMinutes(1));
        List<Event.Persisted> during = fixture.scripted(0).all(Event.Persisted.class);
        fixture.peer(0).disk().setHealth(LabDisk.Health.WORKING);
        fixture.simulation.run(Duration.ofSeconds(1));

        assertThat(during).isEmpty();
        assertThat(fixture.scripted(0).all(Event.Persisted.class))
                .containsExactly(new Event.Persisted(new Token(5)), new Event.Persisted(new Token(6)));
    }

    private static Action.Persist sequence(long number) {
        return new Action.Persist(new Token(number), List.of(new StoredEntry.RecordSequence(number)));
    }
}
