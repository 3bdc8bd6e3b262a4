package org.kindling.peer.lab.scenario.files;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabVolume;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.FaultCounts;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.SimulatedFile;

public final class TransfersBreak extends FileScenario {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int ROUNDS = 16;

    public TransfersBreak() {
        super(
                "transfers-break",
                5,
                1,
                "The power fails during an upload; then peers lose power, disks fill up and disks fail at random while the file spreads. No peer touches its reserve, and in the end all have the file and count truly.");
    }

    @Override
    public NetworkConditions networkConditions() {
        return NetworkConditions.fair().withBandwidth(SLOW_BYTES_PER_SECOND);
    }

    @Override
    void execute(ScenarioRun run, FileClub club) {
        Simulation simulation = run.simulation();
        SplittableRandom random = simulation.random().stream("breaks");
        List<LabPeer> all = club.from(0);
        LabPeer origin = club.peer(1);
        SimulatedFile file = club.list(origin, club.file("photos", 6 * MIB - 11));
        file.upload(origin);
        simulation.runUntil(() -> origin.files().volume().usedBytes() > MIB, Duration.ofMillis(1), MINUTE);
        club.restart(origin);
        club.expectDone("the resumed upload", file.upload(origin));

        LabPeer tight = club.peer(2);
        leave(tight, MIB / 2);
        club.await(
                "the report of a full disk",
                MINUTE,
                () -> FileClub.status(tight).space().isDiskFull());
        for (int round = 0; round < ROUNDS; round++) {
            LabPeer peer = all.get(random.nextInt(all.size()));
            switch (round % 4) {
                case 0, 1 -> club.restart(peer);
                case 2 -> peer.files().volume().setFailing(true);
                default -> leave(peer, random.nextInt(-MIB, MIB));
            }
            simulation.run(Duration.ofMillis(random.nextInt(3_000)));
            peer.files().volume().setFailing(false);
        }
        all.forEach(peer -> leave(peer, 100 * MIB));
        run.measure("recoveredSeconds", club.awaitCopies(file, all, MINUTE.multipliedBy(3)));
        club.expectTrueCounts(file, MINUTE.multipliedBy(2));
        for (LabPeer peer : all) {
            run.expect(peer.files().volume().namesOf(file.content()).size() == 1, peer + " keeps an unfinished copy");
        }
        FaultCounts faults = simulation.faultCounts();
        run.expect(faults.of("file-page-lost") + faults.of("file-name-lost") > 0, "no power cut has lost a write");
    }

    /** Other programs fill the disk until so much is left beyond the reserve. */
    private static void leave(LabPeer peer, long bytes) {
        LabVolume volume = peer.files().volume();
        volume.setCapacity(volume.usedBytes() + peer.files().settings().reserveBytes() + bytes);
    }
}
