package org.kindling.peer.lab.compare;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.model.MessageSize;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.peer.lab.scenario.setup.Participants;
import org.kindling.peer.lab.scenario.setup.SimulatedPayments;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.MessageKind;

/** Counts the bytes that the members of a simulated network receive while nothing fails. */
public final class TrafficRun {
    private static final String TRACKER = "http://tracker.lab";
    private static final int VALIDATORS_MAX = 20;
    private static final Duration WARM_UP = Duration.ofSeconds(30);
    /** After the start, peers exchange addresses more often than later. */
    private static final Duration WARM_UP_AT_REST = Duration.ofMinutes(10);

    private static final int PROGRESS_STEPS = 4;
    private static final long IDLE_MILLIS = 3_600_000;
    private static final long MONTH_SECONDS = 30 * 86_400;
    /** A TLS record, the headers of IPv4 and TCP with timestamps, and those of an acknowledgement. */
    private static final int PACKET_BYTES = 22 + 52 + 52;

    private final int peers;
    private final int rate;
    private final Simulation simulation;
    private final Map<String, Long> bytesByKind = new TreeMap<>();
    private long messages;

    /** @param rate payments per second; with 0 the network rests */
    public TrafficRun(int peers, int rate, long seed) {
        this.peers = peers;
        this.rate = rate;
        this.simulation = new Simulation(seed, NetworkConditions.fair());
    }

    /**
     * The figures; bytes are those of frames, per member and second.
     *
     * @param minimumBytes each transaction, header and vote of the blocks once
     * @param linkMegabytesAMonth in both directions, with a packet and its acknowledgement for each message
     */
    public record Result(
            int peers,
            int paymentsPerSecond,
            long linksPerPeer,
            long bytes,
            long minimumBytes,
            Map<String, Long> bytesByKind,
            long linkMegabytesAMonth) {}

    public Result run(Duration measured, Consumer<String> progress) {
        progress.accept("starting " + peers + " peers");
        PeerView witness = start();
        long from = witness.head().height().value();
        simulation.addListener(new StepListener() {
            @Override
            public void stepped(ObservedStep step) {
                if (step.event() instanceof Event.MessageReceived received) {
                    messages++;
                    bytesByKind.merge(
                            Slug.of(MessageKind.of(received.message())), (long) received.sizeBytes(), Long::sum);
                }
            }
        });
        for (int step = 0; step < PROGRESS_STEPS; step++) {
            progress.accept("measuring, " + 100 * step / PROGRESS_STEPS + " % done");
            simulation.run(measured.dividedBy(PROGRESS_STEPS));
        }

        double seconds = measured.toMillis() / 1e3;
        long bytes = bytesByKind.values().stream().mapToLong(sum -> sum).sum();
        long ends = simulation.peers().stream()
                .mapToLong(peer -> peer.view().orElseThrow().links().size())
                .sum();
        bytesByKind.replaceAll((kind, sum) -> Math.round(sum / seconds / peers));
        return new Result(
                peers,
                rate,
                Math.round((double) ends / peers),
                Math.round(bytes / seconds / peers),
                Math.round(bytesAbove(witness, from) / seconds),
                bytesByKind,
                Math.round((bytes + messages * PACKET_BYTES) / seconds / (ends / 2.0) * MONTH_SECONDS / 1e6));
    }

    private PeerView start() {
        ConsensusSetup consensus =
                new ConsensusSetup(Math.min(peers, VALIDATORS_MAX), Comparison.SLOT_MILLIS, Voting.Stall.WAIT);
        Participants participants = new Participants(
                simulation.random(),
                peers,
                consensus,
                Limits.standard(),
                spec -> spec.with(new RuleSet(RuleSet.LATEST_VERSION, IDLE_MILLIS)));
        simulation.addTracker(TRACKER);
        SimulatedPayments payments = new SimulatedPayments(simulation, participants.spec());
        for (PeerPlan plan : participants.founders(List.of(TRACKER), List.of(), /* doors= */ 0)) {
            LabPeer peer = simulation.add(plan, Peer::new);
            payments.add(participants.owners().get(peer.index()), peer);
            simulation.start(peer);
        }
        if (rate > 0) {
            simulation.addListener(payments);
            payments.start();
            simulation.every(Duration.ofSeconds(1).dividedBy(rate), payments::payOnce);
        }
        simulation.run(rate > 0 ? WARM_UP : WARM_UP_AT_REST);
        return simulation.peers().get(0).view().orElseThrow();
    }

    /** As the lab counts them in messages. */
    private static long bytesAbove(PeerView view, long height) {
        return LongStream.rangeClosed(height + 1, view.head().height().value())
                .mapToObj(above -> view.headerAt(Height.of(above)).orElseThrow().id())
                .mapToLong(id -> MessageSize.estimate(
                        new Message.FullBlock(view.block(id).orElseThrow())))
                .sum();
    }
}
