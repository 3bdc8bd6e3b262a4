package org.kindling.peer.lab.scenario.files;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.peer.lab.scenario.setup.SimulatedFile;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;

/** There are two validators, so that nothing becomes final without the one on the busy line. */
public final class SaturatedLine extends FileScenario {

    /** Rationale: on an idle line, too, a quarter take some slots longer, which can tip the median of a few. */
    private static final int PAYMENTS = 30;

    private static final double USE_MIN = 0.6;

    private final boolean isReceiver;

    private SaturatedLine(String name, int peers, boolean isReceiver, String sentence) {
        super(name, peers, 2, sentence);
        this.isReceiver = isReceiver;
    }

    public static SaturatedLine ofOrigin() {
        return new SaturatedLine(
                "saturated-origin",
                2,
                /* isReceiver= */ false,
                "A validator sends a file to the other one over 4 Mbit/s and uses most of that line; payments become final at most one slot later than before.");
    }

    public static SaturatedLine ofOriginOfTen() {
        return new SaturatedLine(
                "saturated-origin-of-ten", 11, /* isReceiver= */ false, "The same with ten receivers.");
    }

    public static SaturatedLine ofReceiver() {
        return new SaturatedLine(
                "saturated-receiver",
                8,
                /* isReceiver= */ true,
                "The same for a validator that fetches from seven fast peers at once over a downlink of 4 Mbit/s.");
    }

    @Override
    public NetworkConditions networkConditions() {
        return NetworkConditions.fair().withBandwidth(isReceiver ? 0 : SLOW_BYTES_PER_SECOND);
    }

    @Override
    void execute(ScenarioRun run, FileClub club) {
        LabPeer busy = club.peer(0);
        if (isReceiver) {
            run.simulation().network().limitDownlink(busy, SLOW_BYTES_PER_SECOND);
        }
        run.simulation().run(Duration.ofSeconds(10));
        Distribution idle = slotsToFinal(run, club);

        SimulatedFile file = club.add(isReceiver ? club.peer(2) : busy, club.file("film", 36 * MIB));
        Duration from = run.simulation().elapsed();
        Distribution loaded = slotsToFinal(run, club);
        FileStatus.Activity activity = FileClub.status(busy).activity();
        double use = (isReceiver ? activity.receivedBytes() : activity.sentBytes())
                / ScenarioRun.seconds(run.simulation().elapsed().minus(from))
                / SLOW_BYTES_PER_SECOND;

        run.measure("slotsIdleMedian", idle.median());
        run.measure("slotsIdleMax", idle.max());
        run.measure("slotsBusyMedian", loaded.median());
        run.measure("slotsBusyMax", loaded.max());
        run.measure("useOfLine", use);
        run.expect(!club.from(0).stream().allMatch(file::isWholeAt), "the transfer ends before the payments");
        run.expect(use >= USE_MIN, "the transfer uses " + use + " of the line");
        run.expect(
                loaded.median() <= idle.median() + 1,
                "payments take " + loaded.median() + " slots, and " + idle.median() + " on an idle line");
    }

    /** From the submission at the busy peer until it is final there. */
    private static Distribution slotsToFinal(ScenarioRun run, FileClub club) {
        Simulation simulation = run.simulation();
        LabPeer at = club.peer(0);
        List<Double> slots = new ArrayList<>();
        for (int i = 0; i < PAYMENTS; i++) {
            // Both series meet the same phases of the slots.
            long phase = SLOT.toMillis() * i / PAYMENTS;
            simulation.run(
                    Duration.ofMillis(Math.floorMod(phase - simulation.elapsed().toMillis(), SLOT.toMillis())));
            Duration from = simulation.elapsed();
            club.send(at, club.admin(), Payload.Transfer.to(at.plan().rewardTo(), Amount.of(1)));
            Height height = FileClub.view(at).head().height();
            club.await(
                    "finality",
                    Duration.ofMinutes(1),
                    () -> !height.isAbove(FileClub.view(at).finality().lastHeight()));
            slots.add((double) simulation.elapsed().minus(from).toMillis() / SLOT.toMillis());
        }
        return new Distribution(slots);
    }
}
