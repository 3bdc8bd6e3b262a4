package org.kindling.peer.lab.scenario.general;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.JoinTimes;
import org.kindling.peer.lab.scenario.PropagationTimes;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.SybilPeers;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;

public final class SybilsSwallow extends Scenario {
    private static final int TIMES_THE_LINKS = 10;
    private static final int SYBILS_A_PEER = 4;
    private static final int FIRST_BYTE = 120;
    private static final int REDIALS = 4;
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final Duration SETTLING = Duration.ofSeconds(60);
    private static final Duration MEASURED = Duration.ofMinutes(2);
    private static final Duration DRAIN = Duration.ofSeconds(30);
    private static final Duration DOWN = Duration.ofSeconds(1);
    private static final Duration BETWEEN_RESTARTS = Duration.ofSeconds(2);
    private static final double PAYMENTS_PER_SECOND = 3;
    private static final double DELIVERY_MIN = 0.999;
    private static final double P99_TIMES_MAX = 2;

    /**
     * Whether every honest peer restarts among Sybils that are already connected. Rationale: peers favour links that
     * have lasted longer.
     */
    private final boolean areSybilsFirst;

    private SybilsSwallow(String name, String sentence, boolean areSybilsFirst) {
        super(name, 100, sentence);
        this.areSybilsFirst = areSybilsFirst;
    }

    public static SybilsSwallow arrivingLater() {
        return new SybilsSwallow(
                "sybils-swallow",
                "Sybils dial ten times for every honest link and drop every message; transactions must still arrive, in twice the time at most.",
                false);
    }

    public static SybilsSwallow connectedFirst() {
        return new SybilsSwallow(
                "sybils-outlast",
                "Sybils drop every message, and all honest peers crash and restart among them, one after the other; transactions must still arrive.",
                true);
    }

    @Override
    public void execute(ScenarioRun run) {
        ScenarioRun control = run.controlRun(this);
        begin(control);
        control.simulation().run(SETTLING);
        Distribution calm = measure(control);

        begin(run);
        surround(run);
        run.simulation().run(SETTLING);
        if (areSybilsFirst) {
            restartAll(run);
        }
        Distribution attacked = measure(run);

        measureLinks(run);
        double arrived = attacked.ascending().stream()
                        .filter(seconds -> seconds < JoinTimes.NEVER_SECONDS)
                        .count()
                / (double) attacked.ascending().size();
        run.measure("delivery", arrived);
        run.expect(arrived >= DELIVERY_MIN, "only " + arrived + " of all deliveries succeeded");
        run.measure("p50CalmSeconds", calm.median());
        run.measure("p50Seconds", attacked.median());
        run.measure("p99CalmSeconds", calm.quantile(0.99));
        run.measure("p99Seconds", attacked.quantile(0.99));
        double times = attacked.quantile(0.99) / calm.quantile(0.99);
        run.measure("p99Times", times);
        run.expect(
                areSybilsFirst || times <= P99_TIMES_MAX,
                "the 99th percentile of the delivery time is " + times + " times that of the control run");
        run.expect(run.components() == 1, "the peers form " + run.components() + " components");
        run.expectFault("message-swallowed");
    }

    private static void begin(ScenarioRun run) {
        run.bootstrap(1, PAYMENTS_PER_SECOND);
        run.simulation().run(SETTLING);
    }

    private static void surround(ScenarioRun run) {
        List<LabPeer> honest = run.honest();
        List<Endpoint> targets =
                honest.stream().map(peer -> peer.plan().endpoint()).toList();
        int links = honest.stream().mapToInt(run.joinTimes()::links).sum() / 2;
        int sybils = SYBILS_A_PEER * honest.size();
        int each = Math.min(honest.size(), TIMES_THE_LINKS * links / sybils);
        run.measure("sybilCalls", (long) each * sybils);
        new SybilPeers(run, FIRST_BYTE, honest.size()).startPeers(sybils, targets, each, REDIALS, PAUSE);
    }

    private static void restartAll(ScenarioRun run) {
        for (LabPeer peer : run.honest()) {
            run.simulation().crash(peer);
            run.simulation().run(DOWN);
            run.simulation().start(peer);
            run.simulation().run(BETWEEN_RESTARTS);
        }
        run.simulation().run(SETTLING);
    }

    private static Distribution measure(ScenarioRun run) {
        PropagationTimes propagationTimes = new PropagationTimes(run.simulation(), run::isHonest);
        run.simulation().addListener(propagationTimes);
        propagationTimes.begin();
        run.simulation().run(MEASURED);
        propagationTimes.end();
        run.simulation().run(DRAIN);
        return propagationTimes.seconds(run.honest());
    }

    /** Measures the share of honest peers among the links and in the gossip mesh. */
    private static void measureLinks(ScenarioRun run) {
        List<NodeId> honest = run.honest().stream().map(LabPeer::node).toList();
        long links = 0;
        long linksHonest = 0;
        long mesh = 0;
        long meshHonest = 0;
        long meshHonestLeast = Long.MAX_VALUE;
        for (LabPeer peer : run.honest()) {
            long meshHonestBefore = meshHonest;
            for (PeerView.Link link : peer.view().orElseThrow().links()) {
                boolean isHonest = honest.contains(link.node());
                links++;
                linksHonest += isHonest ? 1 : 0;
                mesh += link.isInMesh() ? 1 : 0;
                meshHonest += link.isInMesh() && isHonest ? 1 : 0;
            }
            meshHonestLeast = Math.min(meshHonestLeast, meshHonest - meshHonestBefore);
        }
        run.measure("honestShareOfLinks", (double) linksHonest / links);
        run.measure("honestShareOfMesh", (double) meshHonest / mesh);
        run.measure("honestInMeshLeast", meshHonestLeast);
    }
}
