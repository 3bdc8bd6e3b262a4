package org.kindling.peer.lab.scenario.rules;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.internal.TopicTree;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Voting;

public final class TopicsAgree extends Scenario {
    private static final int SLOTS = 60;

    public TopicsAgree() {
        super(
                "topics-agree",
                4,
                "Peers post with repeated ids while they are killed and the rules are upgraded; each state commits to exactly the first post of each id since the upgrade, in the order of the chain.",
                Voting.Stall.WAIT);
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        RandomGenerator random = simulation.random().stream("posts");
        List<LabPeer> peers = simulation.peers();
        run.bootstrap(5, 0.1);
        Height from = Height.of(run.height() + SLOTS / 4);
        peers.forEach(
                peer -> RuleCommands.approve(peers.get(0), peer.plan().validator(), RuleCommands.resting(0), from));
        for (int slot = 1; slot <= SLOTS; slot++) {
            LabPeer peer = peers.get(random.nextInt(peers.size()));
            List<PostBatch.Entry> posts = random.ints(3, 0, 20)
                    .mapToObj(id -> new PostBatch.Entry("Swan", Optional.of("id" + id)))
                    .toList();
            run.paymentLoad().submit(peer, new PostBatch("boats", posts).payload());
            simulation.run(Slots.of(1));
            if (slot % 10 == 0) {
                simulation.crash(peer);
                simulation.start(peer);
            }
        }
        run.expectAgreement();
        for (LabPeer peer : run.honest()) {
            PeerView view = peer.view().orElseThrow();
            MountainRange tree = treeOfBlocks(view);
            List<Long> stored = TopicTree.entries("boats").stream()
                    .map(view::account)
                    .map(Account::nonce)
                    .toList();
            run.expect(
                    stored.equals(TopicTree.words(tree.size(), tree.root())), peer + " has " + stored + " for " + tree);
        }
    }

    private static MountainRange treeOfBlocks(PeerView view) {
        MountainRange tree = MountainRange.EMPTY;
        Set<String> used = new TreeSet<>();
        for (long height = 1; height <= view.head().height().value(); height++) {
            BlockHeader header = view.headerAt(Height.of(height)).orElseThrow();
            long clock = view.spec().beginOf(view.spec().slotAt(header.timeMillis()));
            for (Transaction each : view.block(header.id()).orElseThrow().transactions()) {
                for (PostBatch.Entry post : PostBatch.in(each.body().payload())
                        .map(PostBatch::posts)
                        .orElse(List.of())) {
                    if (Feature.TOPICS.isIn(header.version()) && used.add(each.sender() + " " + post.id())) {
                        tree = tree.append(TopicTree.leaf(each.sender(), each.id(), clock, post));
                    }
                }
            }
        }
        return tree;
    }
}
