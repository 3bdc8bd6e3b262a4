package org.kindling.peer.lab.scenario.membership;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;

/** A scenario in a private network, whose founders are validators and whose operators are administrators. */
abstract class PrivateScenario extends Scenario {
    private static final Height LAST = Height.of(1_000_000);
    private static final Duration ORDERED_MAX = Duration.ofSeconds(30);

    PrivateScenario(String name, int peers, String sentence) {
        super(name, peers, sentence, Voting.Stall.WAIT);
    }

    @Override
    public final ConsensusSetup consensusSetup(int peers) {
        return openSetup(peers).privately();
    }

    /** Block production and finality, apart from membership. */
    ConsensusSetup openSetup(int peers) {
        return super.consensusSetup(peers);
    }

    /** A grant of the first administrator for this invitation key. */
    static Grant grant(ScenarioRun run, KeyPair invitation, MemberRole role, int uses) {
        Grant.Content content =
                new Grant.Content(run.participants().spec().id(), invitation.publicKey(), role, uses, LAST, "");
        return new Grant(content, List.of(content.sign(admin(run))));
    }

    private static KeyPair admin(ScenarioRun run) {
        return run.participants().operators().get(0);
    }

    /** Adds a peer with this invitation that knows these members; it is not started yet. */
    static LabPeer invited(ScenarioRun run, Grant grant, KeyPair invitation, List<LabPeer> known) {
        PeerPlan plan = plan(run, known);
        Credential credential = Credential.of(grant, invitation, plan.key().publicKey());
        return run.add(plan.with(to -> to.credential = Optional.of(credential)), Peer::new);
    }

    /** A peer without invitation that knows the secret, the trackers and these members. */
    static PeerPlan plan(ScenarioRun run, List<LabPeer> known) {
        List<Door> doors = known.stream()
                .map(peer -> new Door(peer.node(), peer.plan().endpoint()))
                .toList();
        int index = run.simulation().peers().size();
        return run.participants()
                .newcomer(index, List.of(ScenarioRun.TRACKER), doors)
                .with(to -> to.credential = Optional.empty());
    }

    /** Submits a decision of the first administrator at this peer. */
    static void change(ScenarioRun run, LabPeer at, PublicKey member, Optional<MemberRole> role, long sequence) {
        MemberChange.Content content =
                new MemberChange.Content(run.participants().spec().id(), member, role, sequence);
        Payload payload = new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(admin(run)))));
        boolean isSubmitted = run.simulation()
                .runUntil(() -> run.paymentLoad().submit(at, payload), Duration.ofMillis(500), ORDERED_MAX);
        run.expect(isSubmitted, "the decision could not be submitted");
    }

    static Optional<MemberRole> role(LabPeer peer) {
        return peer.view().flatMap(view -> view.membership().role());
    }

    /** How many of these members are linked to the peer. */
    static long linked(List<LabPeer> members, LabPeer peer) {
        return members.stream()
                .flatMap(member -> member.view().stream())
                .filter(view ->
                        view.links().stream().anyMatch(link -> link.node().equals(peer.node())))
                .count();
    }
}
