package org.kindling.peer.lab.scenario.membership;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.setup.SimulatedKeys;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberRole;

public final class InvitationUsedTwice extends PrivateScenario {
    private static final Duration JOINED_MAX = Duration.ofSeconds(60);

    public InvitationUsedTwice() {
        super(
                "invitation-used-twice",
                6,
                "Two peers use the same invitation for one member on the two sides of a partition; afterwards one is a member everywhere, and the other learns why it is not.");
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(5, 1);
        List<LabPeer> founders = run.honest();
        KeyPair invitation = SimulatedKeys.next(simulation);
        Grant grant = grant(run, invitation, MemberRole.MEMBER, 1);
        List<LabPeer> guests =
                List.of(invited(run, grant, invitation, founders), invited(run, grant, invitation, founders));
        guests.forEach(run.untrustedPeers()::add);
        simulation.network().split(index -> index % 2);
        run.startPeers(guests);
        boolean areBothJoined = simulation.runUntil(
                () -> guests.stream().allMatch(guest -> role(guest).isPresent()), Slots.of(1), JOINED_MAX);
        run.expect(areBothJoined, "not each side has admitted its guest");

        simulation.network().heal();
        boolean isDecided = simulation.runUntil(
                () -> guests.stream()
                                .filter(guest -> refusal(guest).isPresent())
                                .count()
                        == 1,
                Slots.of(1),
                JOINED_MAX);
        run.expect(isDecided, "it is not decided who is the member");
        for (LabPeer guest : guests) {
            boolean isMember = founders.stream()
                    .map(founder -> founder.view().orElseThrow())
                    .allMatch(view -> view.memberKey(guest.plan().key().publicKey())
                            .role()
                            .isPresent());
            run.expect(isMember == refusal(guest).isEmpty(), "peer " + guest.index() + " is wrong about itself");
        }
        run.expectFault("partition");
        run.expectAgreement();
    }

    private static Optional<Fault> refusal(LabPeer guest) {
        return guest.view()
                .map(PeerView::membership)
                .flatMap(PeerView.Membership::refusal)
                .filter(Fault.INVITATION_USED_UP::equals);
    }
}
