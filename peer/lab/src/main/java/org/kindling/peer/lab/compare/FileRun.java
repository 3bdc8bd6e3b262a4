package org.kindling.peer.lab.compare;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.FileSettings;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.lab.compare.FileResult.Kill;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.setup.Participants;
import org.kindling.peer.lab.scenario.setup.SimulatedFile;
import org.kindling.peer.lab.scenario.setup.SimulatedPayments;
import org.kindling.protocol.Check;
import org.kindling.protocol.file.Content;

/**
 * One simulated network of one design, in which a file goes from the first machine to all others. That machine is the
 * server, or the peer of a member; the ledger runs meanwhile, without payments.
 */
final class FileRun {
    private static final Duration START_TIME = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration UPLOAD_TIME_MAX = Duration.ofMinutes(1);

    /** A run ends if no piece has arrived for so long; peers give up a request after 30 s. */
    private static final double QUIET_SECONDS = 40;

    /** Estimated size of a request for a range, and of the headers of its answer. */
    private static final int HTTP_BYTES = 350;

    private final Design design;
    private final int members;
    private final Kill kill;
    private final Simulation simulation;
    private final SimulatedFile file;

    /** What each client of a server has, by the index of its machine. */
    private final long[] downloaded;

    FileRun(Design design, long seed, int members, Kill kill) {
        this.design = design;
        this.members = members;
        this.kill = kill;
        this.simulation =
                new Simulation(seed, NetworkConditions.fair().withBandwidth(FileComparison.UPLINK_BYTES_PER_SECOND));
        this.file = SimulatedFile.of(simulation, "sample.bin", FileComparison.BYTES);
        this.downloaded = new long[members];
    }

    FileResult run() {
        addFile(start());
        if (hasServer()) {
            receivers().forEach(client -> download(client, 0));
        }
        Duration begin = simulation.elapsed();
        long needed = (long) receivers().size() * FileComparison.BYTES;
        long received = 0;
        long sent = 0;
        double progressSeconds = 0;
        for (double seconds = 0; received < needed && seconds < progressSeconds + QUIET_SECONDS; ) {
            simulation.run(POLL);
            seconds = simulation.elapsed().minus(begin).toMillis() / 1_000.0;
            long before = received;
            received = receivers().stream().mapToLong(this::received).sum();
            progressSeconds = received > before ? seconds : progressSeconds;
            if (origin().isAlive()) {
                sent = hasServer()
                        ? received
                        : origin().files().status().orElseThrow().activity().sentBytes();
                if (isKillDue(seconds, (double) received / needed)) {
                    simulation.crash(origin());
                }
            }
        }
        return new FileResult(
                design,
                simulation.seed(),
                members,
                kill,
                progressSeconds,
                (double) sent / FileComparison.BYTES,
                (int) receivers().stream().filter(this::isWhole).count(),
                100.0 * received / needed);
    }

    private boolean isKillDue(double seconds, double share) {
        return switch (kill) {
            case NEVER -> false;
            case SERVER_HALFWAY -> seconds >= FileComparison.halfwaySeconds(members);
            case OWN_HALFWAY -> share >= 0.5;
        };
    }

    private boolean hasServer() {
        return design == Design.CLIENT_SERVER;
    }

    private LabPeer origin() {
        return simulation.peers().get(0);
    }

    private List<LabPeer> receivers() {
        return simulation.peers().subList(1, members);
    }

    /** The machines of clients are where those of peers would be, and run none. */
    private Participants start() {
        DesignSetup setup = new DesignSetup(design);
        Participants participants = setup.participants(simulation, members);
        simulation.addTracker(DesignSetup.TRACKER);
        List<PeerPlan> plans = participants.founders(setup.trackers(), setup.seeds(), /* doors= */ 0);
        if (hasServer()) {
            plans.forEach(plan -> simulation.add(plan, setup.factory()));
            simulation.start(origin());
        } else {
            setup.start(simulation, plans);
        }
        simulation.living().forEach(peer -> peer.files().configure(FileSettings.of(FileComparison.BYTES)));
        simulation.run(START_TIME);
        return participants;
    }

    private void addFile(Participants participants) {
        SimulatedPayments account = new SimulatedPayments(simulation, participants.spec());
        account.add(participants.owners().get(0), origin());
        account.submit(origin(), file.addition());
        SimulatedFile.Transfer upload = file.upload(origin());
        simulation.runUntil(upload::isOver, POLL, UPLOAD_TIME_MAX);
        Check.invariant(upload.isDone(), "the origin of %s did not take the file: %s", design, upload.refusal());
    }

    /** A client asks for one piece after the other; three of them keep the uplink of the server busy. */
    private void download(LabPeer client, int piece) {
        carry(
                client,
                origin(),
                0,
                () -> origin().files().ask(new FileRequest.Read(file.content(), piece), reply -> {
                    Check.invariant(reply instanceof FileReply.Piece, "the server refuses a piece: %s", reply);
                    int bytes = ((FileReply.Piece) reply).bytes().size();
                    carry(origin(), client, bytes, () -> {
                        downloaded[client.index()] += bytes;
                        if (piece + 1 < file.content().pieces()) {
                            download(client, piece + 1);
                        }
                    });
                }));
    }

    /** What is on its way when the server is killed does not arrive. */
    private void carry(LabPeer from, LabPeer to, int bytes, Runnable arrival) {
        simulation.network().carry(from, to, HTTP_BYTES + bytes, () -> {
            if (origin().isAlive()) {
                arrival.run();
            }
        });
    }

    /** In whole pieces; a peer has the last one only once the file is on its disk. */
    private long received(LabPeer receiver) {
        if (hasServer()) {
            return downloaded[receiver.index()];
        }
        FileStatus.Copies copies = file.copiesAt(receiver).orElseThrow();
        return Math.min(copies.storedBytes(), FileComparison.BYTES - (copies.isWhole() ? 0 : Content.PIECE_BYTES));
    }

    private boolean isWhole(LabPeer receiver) {
        return hasServer() ? received(receiver) == FileComparison.BYTES : file.isOnDiskOf(receiver);
    }
}
