package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.SybilPeers;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;

/**
 * Only the attacked peer is a production peer. Before every second restart its honest anchors are crashed, so that
 * it depends on the address book alone.
 */
public final class RestartEclipse extends Scenario {
    private static final int ADDRESSES = 10;
    private static final int NEIGHBOURS = 8;
    private static final int HONEST_FROM = 60;
    private static final int ATTACKERS_FROM = 120;
    private static final Duration CALM = Duration.ofMinutes(10);
    private static final Duration FLOOD = Duration.ofHours(1);
    private static final Duration PAUSE = Duration.ofMinutes(5);
    private static final int RESTARTS = 100;
    private static final Duration DOWNTIME = Duration.ofSeconds(5);
    private static final Duration RECOVERY = Duration.ofSeconds(30);
    /**
     * The limit is 0.2 % of all restarts, which is less than one a run; the sum over many runs is checked elsewhere.
     */
    private static final int ISOLATED_MAX = 1;

    public RestartEclipse() {
        super(
                "restart-eclipse",
                100,
                "Ten false addresses for every honest one flood the address book of a peer that restarts 100 times; while an honest anchor runs it must always get an honest outbound link.");
    }

    @Override
    public void execute(ScenarioRun run) {
        run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
        LabPeer victim = run.simulation().peers().get(0);
        int honestCount = run.simulation().peers().size();
        List<Endpoint> targets = List.of(victim.plan().endpoint());
        SybilPeers honest = new SybilPeers(run, HONEST_FROM, honestCount);
        SybilPeers attackers = new SybilPeers(run, ATTACKERS_FROM, honestCount);
        run.simulation().start(victim);
        honest.startPeers(Math.min(NEIGHBOURS, honestCount), targets, 1, 1, PAUSE);
        honest.startPeers(Math.max(0, honestCount - NEIGHBOURS));
        run.simulation().run(CALM);
        attackers.startPeers(ADDRESSES * honestCount, targets, 1, 1, PAUSE);
        run.simulation().run(FLOOD);
        measureBook(run, victim, attackers);

        Outcomes anchored = new Outcomes();
        Outcomes alone = new Outcomes();
        for (int restart = 0; restart < RESTARTS; restart++) {
            List<NodeId> anchors =
                    anchors(victim).stream().filter(honest::contains).toList();
            boolean isAnchored = restart % 2 == 0 && !anchors.isEmpty();
            restart(run, victim, honest, isAnchored ? List.of() : anchors, isAnchored ? anchored : alone);
        }

        run.measure("restarts", alone.count);
        run.measure("isolated", alone.isolated);
        run.expect(
                alone.isolated <= ISOLATED_MAX,
                alone.isolated + " of " + alone.count + " restarts led to no honest outbound link");
        run.measure("restartsWithAnchor", anchored.count);
        run.measure("isolatedWithAnchor", anchored.isolated);
        run.expect(
                anchored.isolated == 0,
                anchored.isolated + " restarts led to no honest outbound link although an anchor was running");
        run.measure("outbound", (double) alone.outbound / alone.count);
        run.measure("outboundHonestShare", (double) alone.outboundHonest / Math.max(1, alone.outbound));
        run.expectFault("peer-killed");
    }

    /** Outcomes of restarts of one kind. */
    private static final class Outcomes {
        private int count;
        private int isolated;
        private long outbound;
        private long outboundHonest;

        void add(List<NodeId> targets, SybilPeers honest) {
            long honestLinks = targets.stream().filter(honest::contains).count();
            count++;
            isolated += honestLinks == 0 ? 1 : 0;
            outbound += targets.size();
            outboundHonest += honestLinks;
        }
    }

    /** Restarts the peer while these honest peers are down. */
    private static void restart(
            ScenarioRun run, LabPeer victim, SybilPeers honest, List<NodeId> stopped, Outcomes outcomes) {
        run.simulation().crash(victim);
        List<LabPeer> crashed = honest.crash(stopped);
        run.simulation().run(DOWNTIME);
        run.simulation().start(victim);
        run.simulation().run(RECOVERY);
        outcomes.add(outbound(victim), honest);
        crashed.forEach(run.simulation()::start);
        run.simulation().run(RECOVERY);
    }

    private static void measureBook(ScenarioRun run, LabPeer victim, SybilPeers attackers) {
        List<SavedPeer> book = victim.disk().storedState().addressBook().peers();
        long known =
                book.stream().filter(peer -> attackers.contains(peer.node())).count();
        List<SavedPeer> tried =
                book.stream().filter(peer -> peer.lastAnsweredMillis() > 0).toList();
        long triedAttackers =
                tried.stream().filter(peer -> attackers.contains(peer.node())).count();
        run.measure("bookAttackerShare", book.isEmpty() ? 0 : (double) known / book.size());
        run.measure("tried", tried.size());
        run.measure("triedAttackerShare", tried.isEmpty() ? 0 : (double) triedAttackers / tried.size());
        run.expect(
                known > book.size() / 2,
                "the attacker's addresses are not the majority of the address book: " + known + " of " + book.size());
    }

    private static List<NodeId> anchors(LabPeer victim) {
        return victim.disk().storedState().addressBook().peers().stream()
                .filter(SavedPeer::isAnchor)
                .map(SavedPeer::node)
                .toList();
    }

    private static List<NodeId> outbound(LabPeer victim) {
        return victim.view().orElseThrow().links().stream()
                .filter(link -> link.direction() == Direction.OUTBOUND)
                .map(PeerView.Link::node)
                .toList();
    }
}
