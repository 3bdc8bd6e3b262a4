package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.FirstLinks;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.protocol.identity.AnchoredRecord;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Payload;

/**
 * These peers are behind NAT, and every other source of addresses is recorded. Rationale: the others remember a peer
 * that left and would soon dial it, and then the run would prove nothing about the ledger.
 */
public final class JoinsByLedgerRecordsAlone extends Scenario {
    private static final int PUBLISHERS = 3;
    private static final int NAT_PEERS = 5;
    private static final int BLOCKS = 5;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration JOIN_MAX = Duration.ofMinutes(2);
    private static final double SECONDS_MAX = 10;

    public JoinsByLedgerRecordsAlone() {
        super(
                "joins-by-ledger-records-alone",
                20,
                "Peers behind NAT lose their address books while the tracker is down; peer records in the chain must lead them back within 10 seconds.");
    }

    @Override
    public void execute(ScenarioRun run) {
        run.bootstrap(3, 1);
        List<LabPeer> publishers = List.copyOf(run.honest().subList(0, PUBLISHERS));
        List<LabPeer> natPeers = joinFromBehindNat(run);
        publishers.forEach(peer -> publish(run, peer));
        long height = run.height() + BLOCKS;
        boolean isOnDisk =
                run.simulation().runUntil(() -> heightOfAll(natPeers) >= height, POLL, ScenarioRun.longestFor(BLOCKS));
        run.expect(isOnDisk, "some peers behind NAT lack the blocks with the published records");

        FirstLinks links = restartWithoutAddressBooks(run, natPeers);
        run.simulation().runUntil(() -> natPeers.stream().allMatch(links::isLinked), POLL, JOIN_MAX);

        Distribution seconds =
                new Distribution(natPeers.stream().map(links::seconds).toList());
        run.measure("joinedSeconds", seconds.max());
        run.expect(
                seconds.max() <= SECONDS_MAX,
                "the last peer joined after " + seconds.max() + " s, at most " + SECONDS_MAX);
        List<Endpoint> doors =
                publishers.stream().map(peer -> peer.plan().endpoint()).toList();
        List<String> otherSources = natPeers.stream()
                .flatMap(peer -> links.otherSource(peer, doors).stream())
                .toList();
        run.measure("joinedByLedgerAlone", NAT_PEERS - otherSources.size());
        run.expect(otherSources.isEmpty(), String.join(", ", otherSources));
        run.expectAgreement();
        run.expectFault("address-book-lost");
        run.expectFault("tracker-silent");
    }

    /** Starts peers behind NAT that know only the tracker. */
    private static List<LabPeer> joinFromBehindNat(ScenarioRun run) {
        List<LabPeer> newcomers = new ArrayList<>();
        for (int i = 0; i < NAT_PEERS; i++) {
            int index = run.simulation().peers().size();
            PeerPlan plan = run.participants().unreachable(index, List.of(ScenarioRun.TRACKER), List.of());
            newcomers.add(run.add(plan, Peer::new));
        }
        run.startPeers(newcomers);
        return newcomers;
    }

    /** Takes the tracker down and restarts these peers without their address books. */
    private static FirstLinks restartWithoutAddressBooks(ScenarioRun run, List<LabPeer> natPeers) {
        run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
        for (LabPeer peer : natPeers) {
            run.simulation().crash(peer);
            peer.disk().deleteAddressBook();
        }
        run.simulation().run(Duration.ofMinutes(1));
        FirstLinks links = new FirstLinks(run.simulation());
        run.simulation().addListener(links);
        natPeers.forEach(run.simulation()::start);
        return links;
    }

    private static long heightOfAll(List<LabPeer> peers) {
        return peers.stream()
                .mapToLong(peer -> peer.view().orElseThrow().head().height().value())
                .min()
                .orElse(0);
    }

    /** Pays for a transaction that puts the record of this peer into the ledger. */
    private static void publish(ScenarioRun run, LabPeer peer) {
        PeerRecord record = peer.view().orElseThrow().self();
        boolean isPaid = run.simulation()
                .runUntil(
                        () -> run.paymentLoad().submit(peer, new Payload.Inscription(AnchoredRecord.content(record))),
                        POLL,
                        JOIN_MAX);
        run.expect(isPaid, peer + " could not publish its record");
    }
}
