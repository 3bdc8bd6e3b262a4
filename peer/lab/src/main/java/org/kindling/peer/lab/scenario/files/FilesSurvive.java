package org.kindling.peer.lab.scenario.files;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.SimulatedFile;

public final class FilesSurvive extends FileScenario {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    public FilesSurvive() {
        super(
                "files-survive",
                15,
                1,
                "The origin, the only validator, the tracker and 80 % of the peers die while a second file spreads; the survivors complete each file that one of them has, refill an emptied disk, and count truly.");
    }

    @Override
    public NetworkConditions networkConditions() {
        return NetworkConditions.fair().withBandwidth(SLOW_BYTES_PER_SECOND);
    }

    @Override
    void execute(ScenarioRun run, FileClub club) {
        Simulation simulation = run.simulation();
        LabPeer origin = club.peer(0);
        List<LabPeer> survivors = club.from(run.founders() - run.founders() / 5);
        SimulatedFile old = club.add(origin, club.file("statutes", MIB + 1));
        club.awaitCopies(old, club.from(0), MINUTE);
        SimulatedFile fresh = club.add(origin, club.file("photos", 3 * MIB));
        club.await(
                "a first copy", MINUTE.multipliedBy(2), () -> survivors.stream().anyMatch(fresh::isWholeAt));
        SimulatedFile lost = club.list(origin, club.file("draft", MIB));
        simulation.run(SLOT.multipliedBy(4));
        lost.upload(origin);
        club.await("the upload", MINUTE, () -> lost.isWholeAt(origin));

        run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
        club.from(0).stream().filter(peer -> !survivors.contains(peer)).forEach(simulation::crash);
        run.measure("completedSeconds", club.awaitCopies(fresh, survivors, MINUTE));

        LabPeer emptied = survivors.get(0);
        simulation.crash(emptied);
        emptied.files().volume().wipe();
        simulation.start(emptied);
        run.measure(
                "refilledSeconds",
                club.awaitCopies(old, survivors, MINUTE) + club.awaitCopies(fresh, survivors, MINUTE));
        for (SimulatedFile file : List.of(old, fresh, lost)) {
            club.expectTrueCounts(file, MINUTE);
        }
        club.expectDone("reading", fresh.download(emptied));
        run.expect(lost.copiesAt(emptied).orElseThrow().areTooFew(), "a lost file is not reported");
        run.measure(
                "refusalSeconds",
                club.expectRefused("reading a lost file", lost.download(emptied), FileRefusal.UNAVAILABLE));
    }
}
