package org.kindling.peer.lab.scenario.files;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.HomeShare;
import org.kindling.peer.lab.scenario.setup.SimulatedFile;

public final class TenReceivers extends FileScenario {

    private static final int BYTES = 8 * MIB;
    private static final double COPIES_MAX = 1.5;

    /** 16 Mbit/s. */
    private static final long UPLINK_BYTES_PER_SECOND = 2_000_000;

    private static final Duration SMALL_MAX = Duration.ofSeconds(4);

    private enum Shape {
        FULL,
        PARTIAL,
        HOMES,
        STAR,
        PAIRS
    }

    private final Shape shape;

    private TenReceivers(Shape shape, String suffix, String sentence) {
        super("ten-receivers" + suffix, 11, 1, sentence);
        this.shape = shape;
    }

    public static TenReceivers inAFullMesh() {
        return new TenReceivers(
                Shape.FULL,
                "",
                "Ten peers fetch a file of 8 MiB over uplinks of 16 Mbit/s; its origin uploads at most 1.5 copies, a small file is everywhere within 4 s, and all count the copies truly.");
    }

    public static TenReceivers inAPartialMesh() {
        return new TenReceivers(
                Shape.PARTIAL,
                "-in-a-partial-mesh",
                "The same, but the receivers form a ring, in which a third of the other pairs are linked.");
    }

    public static TenReceivers atHome() {
        return new TenReceivers(
                Shape.HOMES, "-at-home", "The same with all peers behind home routers, after the tracker has died.");
    }

    public static TenReceivers inAStar() {
        return new TenReceivers(
                Shape.STAR,
                "-in-a-star",
                "Ten receivers are linked only to the origin, which uploads ten copies at two thirds of its line or more.");
    }

    public static TenReceivers inPairs() {
        return new TenReceivers(
                Shape.PAIRS,
                "-in-pairs",
                "Each receiver is linked to the origin and to one other; none waits long for a piece that another pair has got.");
    }

    @Override
    public NetworkConditions networkConditions() {
        return NetworkConditions.fair().withBandwidth(UPLINK_BYTES_PER_SECOND);
    }

    @Override
    public PeerPlan place(PeerPlan usual, int index, ScenarioRun run) {
        return shape == Shape.HOMES
                ? new HomeShare(1).place(usual, index, run.simulation().random())
                : super.place(usual, index, run);
    }

    @Override
    void execute(ScenarioRun run, FileClub club) {
        Simulation simulation = run.simulation();
        List<LabPeer> all = club.from(0);
        LabPeer origin = club.peer(0);
        for (int one = 1; one < all.size(); one++) {
            for (int other = one + 1; other < all.size(); other++) {
                if (!mayLink(one, other, run)) {
                    club.separate(all.get(one), all.get(other));
                }
            }
        }
        simulation.run(Duration.ofSeconds(shape == Shape.HOMES ? 60 : 20));
        run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
        run.measure("linksOfOrigin", (long) FileClub.view(origin).links().size());

        SimulatedFile small = club.add(origin, club.file("receipt", 40_000));
        run.measure("smallSeconds", club.awaitCopies(small, all, SMALL_MAX));

        long before = FileClub.status(origin).activity().sentBytes();
        SimulatedFile file = club.add(origin, club.file("minutes", BYTES));
        double alone = (all.size() - 1.0) * BYTES / UPLINK_BYTES_PER_SECOND;
        boolean isSwarm = shape != Shape.STAR && shape != Shape.PAIRS;
        double seconds = club.awaitCopies(file, all, Duration.ofSeconds((long) ((isSwarm ? 0.5 : 1.5) * alone)));
        double copies = (double) (FileClub.status(origin).activity().sentBytes() - before) / BYTES;
        run.measure("seconds", seconds);
        run.measure("secondsOfOneServer", alone);
        run.measure("copiesOfOrigin", copies);

        run.expect(!isSwarm || copies <= COPIES_MAX, "the origin uploads " + copies + " copies");
        club.expectTrueCounts(file, Duration.ofSeconds(10));
    }

    private boolean mayLink(int one, int other, ScenarioRun run) {
        return switch (shape) {
            case FULL, HOMES -> true;
            case PARTIAL ->
                other == one + 1
                        || other - one == run.founders() - 2
                        || run.simulation().random().stream("mesh", 1_000L * one + other)
                                        .nextInt(3)
                                == 0;
            case STAR -> false;
            case PAIRS -> one % 2 == 1 && other == one + 1;
        };
    }
}
