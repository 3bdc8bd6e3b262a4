package org.kindling.peer.lab.scenario.files;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.FalseHolder;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.SimulatedFile;

public final class HoldersLie extends FileScenario {

    private static final Duration COPIED_MAX = Duration.ofSeconds(45);

    public HoldersLie() {
        super(
                "holders-lie",
                5,
                1,
                "Four members claim files that they lack, and forge pieces, stay silent or refuse; a fifth ignores files as earlier releases do. All honest peers get the files, also one that stores none, and count no false copy.");
    }

    @Override
    void execute(ScenarioRun run, FileClub club) {
        Simulation simulation = run.simulation();
        LabPeer reader = club.peer(run.founders() - 1);
        reader.files().configure(FileSettings.of(0));
        List<LabPeer> storing = club.from(0).subList(0, reader.index());
        Map<FalseHolder.Kind, LabPeer> liars = new LinkedHashMap<>();
        for (FalseHolder.Kind kind : FalseHolder.Kind.values()) {
            liars.put(
                    kind,
                    club.addUntrusted(
                            /* isStranger= */ false, inner -> new FalseHolder(inner, kind, simulation.faultCounts())));
        }
        club.awaitMembers(List.copyOf(liars.values()));
        simulation.run(Duration.ofSeconds(20));

        for (SimulatedFile file : List.of(club.file("receipt", 900), club.file("minutes", 2 * MIB + 5))) {
            // For the second file, the false claims come before the true one.
            club.list(club.peer(0), file);
            simulation.run(Duration.ofSeconds(2));
            club.expectDone("the upload", file.upload(club.peer(0)));
            SimulatedFile.Transfer reading = file.download(reader);
            run.measure(file.entry().name() + "Seconds", club.awaitCopies(file, storing, COPIED_MAX));
            club.expectDone("reading without storing", reading);
            club.expectTrueCounts(file, Duration.ofSeconds(90));
            run.expect(!club.withTraces(file).contains(reader), "a peer without a quota stores a file");
        }
        liars.keySet().forEach(kind -> run.expectFault(FalseHolder.fault(kind)));
        LabPeer forger = Objects.requireNonNull(liars.get(FalseHolder.Kind.FORGES));
        LabPeer old = Objects.requireNonNull(liars.get(FalseHolder.Kind.IGNORES));
        run.expect(storing.stream().noneMatch(forger::isLinkedTo), "the forger keeps a link");
        run.expect(storing.stream().anyMatch(old::isLinkedTo), "the peer of an earlier release loses its links");
        long ignored = simulation.faultCounts().of(FalseHolder.fault(FalseHolder.Kind.IGNORES));
        run.expect(
                ignored <= 2L * run.founders(),
                "the peer of an earlier release gets " + ignored + " messages of files");
    }
}
