package org.kindling.peer.lab.scenario.files;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.SimulatedFile;
import org.kindling.protocol.file.Content;

public final class DisksRot extends FileScenario {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    public DisksRot() {
        super(
                "disks-rot",
                4,
                1,
                "Copies rot, all at once in different pieces, and a folder is deleted under a running peer; each is repaired from the others, and no client gets a wrong byte. A piece that rots everywhere is reported, until it is uploaded again.");
    }

    @Override
    void execute(ScenarioRun run, FileClub club) {
        List<LabPeer> all = club.from(0);
        SimulatedFile file = club.add(club.peer(0), club.file("minutes", 2 * MIB + 77));
        Content content = file.content();
        club.awaitCopies(file, all, MINUTE);
        club.expectTrueCounts(file, MINUTE);

        // The first pass of the scrub begins by itself.
        all.forEach(peer -> peer.files().volume().rot(content, (long) (peer.index() % 8) * Content.PIECE_BYTES + 9));
        long received = receivedBytes(all);
        run.measure("repairedSeconds", club.awaitCopies(file, all, MINUTE));
        run.measure("repairBytes", receivedBytes(all) - received);
        run.expect(
                receivedBytes(all) - received <= (long) all.size() * Content.PIECE_BYTES,
                "more than the damaged pieces is fetched");
        club.expectTrueCounts(file, MINUTE);

        club.peer(1).files().volume().rot(content, content.size() + 3);
        club.peer(2).files().volume().wipe();
        club.expectDone("reading a copy with a damaged path", file.download(club.peer(1)));
        club.expectDone("reading from a deleted folder", file.download(club.peer(2)));
        club.awaitCopies(file, all, MINUTE);
        club.expectTrueCounts(file, MINUTE);

        all.forEach(peer -> peer.files().volume().rot(content, MIB));
        FileClub.check(all);
        club.expectRefused("reading a piece that is lost", file.download(club.peer(3)), FileRefusal.UNAVAILABLE);
        club.expectTrueCounts(file, MINUTE);
        run.expect(
                all.stream().allMatch(peer -> file.copiesAt(peer).orElseThrow().areTooFew()),
                "a peer does not report the loss");
        club.expectDone("the second upload", file.upload(club.peer(3)));
        club.awaitCopies(file, all, MINUTE);
        club.expectTrueCounts(file, MINUTE.multipliedBy(2));
        run.expectFault("file-rotted");
    }

    private static long receivedBytes(List<LabPeer> peers) {
        return peers.stream()
                .mapToLong(peer -> FileClub.status(peer).activity().receivedBytes())
                .sum();
    }
}
