package org.kindling.peer.lab.scenario.files;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.SimulatedFile;

public final class SmallQuotas extends FileScenario {

    private static final int FILE_BYTES = 300_000;
    private static final int FILES_EACH = 4;
    private static final int COPIES_MIN = 3;
    private static final Duration COPIED_MAX = Duration.ofSeconds(150);

    public SmallQuotas() {
        super(
                "small-quotas",
                8,
                1,
                "Each peer has room for four files, and seven are added wherever there is room; each gets three copies and never has fewer again, also when all quotas drop to nothing at once.");
    }

    @Override
    void execute(ScenarioRun run, FileClub club) {
        Simulation simulation = run.simulation();
        List<LabPeer> all = club.from(0);
        long quota = (long) FILES_EACH * FILE_BYTES;
        all.forEach(peer -> peer.files().configure(FileSettings.of(quota)));
        simulation.run(Duration.ofSeconds(20));
        List<SimulatedFile> safe = new ArrayList<>();
        simulation.every(
                Duration.ofMillis(20),
                () -> safe.stream()
                        .filter(file -> copies(file, all) < COPIES_MIN && !run.hasFailed())
                        .forEach(file ->
                                run.expect(false, file.entry().name() + " falls to " + copies(file, all) + " copies")));

        double longest = 0;
        for (int number = 1; number <= 7 && !run.hasFailed(); number++) {
            SimulatedFile file = club.file("file " + number, FILE_BYTES);
            Predicate<LabPeer> hasRoom = peer -> FileClub.status(peer)
                    .refusal(club.admin().publicKey(), FILE_BYTES)
                    .isEmpty();
            club.await(
                    "room for " + file.entry().name(),
                    COPIED_MAX,
                    () -> all.stream().anyMatch(hasRoom));
            club.add(all.stream().filter(hasRoom).findFirst().orElse(club.peer(0)), file);
            longest = Math.max(
                    longest,
                    club.await("copying " + file.entry().name(), COPIED_MAX, () -> copies(file, all) >= COPIES_MIN));
            safe.add(file);
            simulation.run(Duration.ofSeconds(3));
        }
        run.measure("copiedSecondsMax", longest);
        safe.forEach(file -> club.expectTrueCounts(file, Duration.ofMinutes(5)));
        for (LabPeer peer : all) {
            run.expect(
                    peer.files().volume().usedBytes() < quota + FILE_BYTES / 100,
                    peer + " has more than its quota on disk");
        }
        safe.forEach(file -> club.expectDone("reading", file.download(club.peer(1))));

        all.forEach(peer -> peer.files().configure(FileSettings.of(0)));
        FileClub.check(all);
        club.await(
                "giving up the surplus",
                COPIED_MAX,
                () -> safe.stream().allMatch(file -> copies(file, all) == COPIES_MIN));
        simulation.run(Duration.ofSeconds(70));
    }

    private static long copies(SimulatedFile file, List<LabPeer> peers) {
        return peers.stream().filter(file::isWholeAt).count();
    }
}
