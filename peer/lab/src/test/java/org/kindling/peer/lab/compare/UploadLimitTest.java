package org.kindling.peer.lab.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.scenario.setup.Participants;
import org.kindling.peer.lab.scenario.setup.SimulatedFile;
import org.kindling.peer.lab.scenario.setup.SimulatedPayments;

/** The limit that an operator sets, on lines that have none; {@code kindling show} relies on it. */
final class UploadLimitTest {
    private static final int BYTES = 2 << 20;
    private static final int PEERS = 4;
    private static final Duration POLL = Duration.ofMillis(100);

    @ParameterizedTest
    @ValueSource(longs = {FileSettings.UPLOAD_BYTES_PER_SECOND_MIN, 300_000})
    void noPeerSendsMoreThanItsLimitAndAllGetTheFile(long bytesPerSecond) {
        Simulation simulation = new Simulation(1, NetworkConditions.fair());
        DesignSetup setup = new DesignSetup(Design.PURE);
        Participants participants = setup.participants(simulation, PEERS);
        setup.start(simulation, participants.founders(List.of(), List.of(), /* doors= */ 0));
        List<LabPeer> peers = simulation.peers();
        peers.forEach(peer -> peer.files().configure(FileSettings.of(BYTES).uploading(bytesPerSecond)));
        SimulatedFile file = SimulatedFile.of(simulation, "minutes.pdf", BYTES);
        SimulatedPayments account = new SimulatedPayments(simulation, participants.spec());
        account.add(participants.owners().get(0), peers.get(0));
        simulation.run(Duration.ofSeconds(10));

        account.submit(peers.get(0), file.addition());
        simulation.runUntil(file.upload(peers.get(0))::isOver, POLL, Duration.ofMinutes(1));
        Duration begin = simulation.elapsed();
        boolean isDelivered = simulation.runUntil(
                () -> {
                    double seconds = simulation.elapsed().minus(begin).toMillis() / 1_000.0;
                    assertThat(peers)
                            .allSatisfy(peer -> assertThat(sentBytes(peer))
                                    .isLessThanOrEqualTo((long) (bytesPerSecond * (seconds + 0.1)) + (32 << 10)));
                    return peers.stream().allMatch(file::isWholeAt);
                },
                POLL,
                Duration.ofSeconds(3L * BYTES / bytesPerSecond));

        assertThat(isDelivered).as("all have it in the time of three copies").isTrue();
    }

    private static long sentBytes(LabPeer peer) {
        return peer.files().status().orElseThrow().activity().sentBytes();
    }
}
