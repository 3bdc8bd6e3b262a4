package org.kindling.peer.lab.scenario.files;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.SimulatedFile;
import org.kindling.protocol.file.FileRecord.Change.Kind;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;

public final class FilesErased extends FileScenario {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    public FilesErased() {
        super(
                "files-erased",
                6,
                4,
                "An erasure on an abandoned branch and a clock that is 40 days ahead delete nothing; a removed file is restored on day 29, and another is gone on day 31, also from a peer that was off; an administrator erases at once.");
    }

    @Override
    void execute(ScenarioRun run, FileClub club) {
        List<LabPeer> all = club.from(0);
        LabPeer at = club.peer(0);
        SimulatedFile restored = club.add(at, club.file("statutes", 300_000));
        SimulatedFile expiring = club.add(at, club.file("draft", 300_000));
        SimulatedFile secret = club.add(at, club.file("secret", 300_000));
        List<SimulatedFile> files = List.of(restored, expiring, secret);
        files.forEach(file -> club.awaitCopies(file, all, MINUTE));
        eraseOnAbandonedBranch(run, club, secret);

        club.change(at, restored, Kind.REMOVE);
        club.change(at, expiring, Kind.REMOVE);
        run.simulation().run(SLOT.multipliedBy(10));
        LabPeer absent = club.peer(all.size() - 1);
        absent.setClockAhead(Duration.ofDays(40));
        club.restart(absent);
        run.simulation().run(MINUTE);
        run.simulation().crash(absent);
        absent.setClockAhead(Duration.ZERO);

        pause(run, club, Duration.ofDays(29));
        club.change(at, restored, Kind.RESTORE);
        files.forEach(file ->
                run.expect(all.stream().allMatch(file::isOnDiskOf), file.entry().name() + " is erased early"));
        club.change(at, secret, Kind.ERASE);
        run.measure(
                "erasedSeconds",
                club.await(
                        "erasing at once",
                        Duration.ofSeconds(10),
                        () -> club.withTraces(secret).isEmpty()));

        pause(run, club, Duration.ofDays(2));
        club.await(
                "erasing after 30 days", MINUTE, () -> club.withTraces(expiring).isEmpty());
        club.change(at, expiring, Kind.RESTORE);
        run.simulation().start(absent);
        club.await(
                "erasing at the peer that was off",
                MINUTE,
                () -> club.withTraces(expiring).isEmpty()
                        && club.withTraces(secret).isEmpty());
        club.expectRefused("reading an erased file", expiring.download(absent), FileRefusal.UNLISTED);
        run.expect(all.stream().allMatch(restored::isOnDiskOf), "a restored file is erased");
        club.expectTrueCounts(restored, MINUTE);

        // Nothing of the old copies counts when the file is listed anew.
        club.list(at, secret);
        run.simulation().run(SLOT.multipliedBy(10));
        club.expectTrueCounts(secret, Duration.ZERO);
        club.expectDone("the upload", secret.upload(at));
        club.awaitCopies(secret, all, MINUTE);
        club.expectTrueCounts(secret, MINUTE);
    }

    /** The other side uses the same nonce for a payment. */
    private static void eraseOnAbandonedBranch(ScenarioRun run, FileClub club, SimulatedFile file) {
        Simulation simulation = run.simulation();
        LabPeer lone = club.peer(3);
        simulation.run(SLOT.multipliedBy(10));
        simulation.network().split(index -> index == lone.index() ? 1 : 0);
        club.change(lone, file, Kind.ERASE);
        club.send(club.peer(0), club.admin(), Payload.Transfer.to(lone.plan().rewardTo(), Amount.of(1)));
        club.await("withholding the file", MINUTE, () -> !file.isWholeAt(lone));
        simulation.run(SLOT.multipliedBy(10));
        simulation.network().heal();
        club.await("serving the file again", MINUTE, () -> file.isWholeAt(lone));
        run.expect(
                FileClub.status(lone).activity().receivedBytes()
                        == 3L * file.bytes().size(),
                "an erasure that was not final has deleted the file");
        club.expectTrueCounts(file, MINUTE);
    }

    /** All running peers are off for so long. */
    private static void pause(ScenarioRun run, FileClub club, Duration time) {
        List<LabPeer> running = run.simulation().living();
        running.forEach(run.simulation()::shutDown);
        run.simulation().run(time);
        run.startPeers(running, SLOT);
        long nowMillis = run.simulation().now().toEpochMilli();
        club.await(
                "finality after a pause",
                MINUTE.multipliedBy(10),
                () -> running.stream()
                        .map(FileClub::view)
                        .allMatch(view -> view.headerAt(view.finality().lastHeight())
                                        .orElseThrow()
                                        .timeMillis()
                                > nowMillis));
    }
}
