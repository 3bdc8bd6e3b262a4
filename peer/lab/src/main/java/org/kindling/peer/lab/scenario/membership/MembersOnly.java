package org.kindling.peer.lab.scenario.membership;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.measure.FactCount;
import org.kindling.peer.lab.scenario.setup.SimulatedKeys;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberRole;

public final class MembersOnly extends PrivateScenario {
    private static final Duration JOINED_MAX = Duration.ofSeconds(20);
    private static final int SLOTS_TO_EXPEL_MAX = 5;

    public MembersOnly() {
        super(
                "members-only",
                6,
                "In a private network an invited peer joins and a peer without invitation gets no link; a removed member loses its links within five slots and gets none after a restart.");
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(5, 1);
        List<LabPeer> founders = run.honest();
        KeyPair invitation = SimulatedKeys.next(simulation);
        Grant grant = grant(run, invitation, MemberRole.MEMBER, 1);
        LabPeer member = invited(run, grant, invitation, founders);
        LabPeer stranger = run.addUntrusted(plan(run, founders), Peer::new);
        run.startPeers(List.of(member, stranger));
        boolean isJoined = simulation.runUntil(() -> role(member).isPresent(), Slots.of(1), JOINED_MAX);
        run.expect(isJoined, "the invited peer is no member after " + JOINED_MAX);
        run.expect(linked(founders, member) > 0, "the new member has no links");
        simulation.run(Duration.ofMinutes(3));
        run.expect(linked(founders, stranger) == 0, "the stranger is linked to members");
        run.expect(role(stranger).isEmpty(), "the stranger is a member");

        change(run, founders.get(0), member.plan().key().publicKey(), Optional.empty(), 0);
        boolean isAlone =
                simulation.runUntil(() -> linked(founders, member) == 0, Slots.of(1), Slots.of(SLOTS_TO_EXPEL_MAX));
        run.expect(isAlone, "the removed member is still linked");
        simulation.crash(member);
        simulation.start(member);
        run.untrustedPeers().add(member);
        simulation.run(Duration.ofMinutes(3));
        run.expect(linked(founders, member) == 0, "the removed member is linked again");

        // The chain is now so long that a join which is signed before the first block has arrived has expired.
        FactCount dropped = FactCount.of(simulation, Fact.SubmissionDropped.class);
        KeyPair second = SimulatedKeys.next(simulation);
        LabPeer late = invited(run, grant(run, second, MemberRole.MEMBER, 1), second, founders);
        run.startPeers(List.of(late));
        boolean isLateJoined = simulation.runUntil(() -> role(late).isPresent(), Slots.of(1), JOINED_MAX);
        run.expect(isLateJoined, "the peer that was invited late is no member after " + JOINED_MAX);
        simulation.run(JOINED_MAX);
        run.expect(dropped.count() == 0, "a peer that joins warns of a submission that it has made itself");
        run.expectAgreement();
    }
}
