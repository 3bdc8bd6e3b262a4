package org.kindling.peer.lab.scenario.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MemberRole;

/** The steps of {@code kindling move}, in a club without a tracker whose members cannot be dialled. */
public final class ClubMoves extends PrivateScenario {
    private static final int MEMBERS = 3;
    private static final Duration STEP_MAX = Duration.ofMinutes(3);

    /** After this the members ask for peers only once a minute. */
    private static final Duration SETTLED = Duration.ofMinutes(2);

    public ClubMoves() {
        super(
                "club-moves",
                MEMBERS + 2,
                "A server takes the place of the only validator, which is switched off at once; members behind routers must find the server without a tracker.");
    }

    @Override
    public int founders(int peers) {
        return 1;
    }

    @Override
    ConsensusSetup openSetup(int peers) {
        return new ConsensusSetup(1, Slots.MILLIS, Voting.Stall.WAIT);
    }

    @Override
    public List<String> trackers() {
        return List.of();
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        LabPeer laptop = simulation.peers().getFirst();
        simulation.start(laptop);
        List<Door> doors = List.of(new Door(laptop.node(), laptop.plan().endpoint()));
        List<LabPeer> members = new ArrayList<>();
        for (int index = 1; index <= MEMBERS; index++) {
            members.add(join(run, run.participants().unreachable(index, doors)));
        }
        simulation.run(SETTLED);

        LabPeer server = join(run, run.participants().newcomer(MEMBERS + 1, doors));
        PublicKey next = server.plan().key().publicKey();
        PublicKey old = laptop.plan().validator().publicKey();
        change(run, laptop, next, Optional.of(MemberRole.VALIDATOR), 0);
        await(run, "the appointment", () -> LabClub.view(server).ownValidator().share() > 0);
        change(run, laptop, old, Optional.of(MemberRole.MEMBER), 0);
        await(run, "the exit", () -> LabClub.view(laptop).exit(old).stage() == PeerView.Exit.Stage.DONE);
        simulation.crash(laptop);

        await(run, "linking to the server", () -> linked(members, server) == MEMBERS);
        run.expectAgreement();
    }

    private static LabPeer join(ScenarioRun run, PeerPlan plan) {
        LabPeer member = run.add(plan, Peer::new);
        run.simulation().start(member);
        await(run, "the join of " + member, () -> role(member).isPresent());
        return member;
    }

    private static void await(ScenarioRun run, String what, BooleanSupplier condition) {
        run.expect(run.simulation().runUntil(condition, Slots.of(1), STEP_MAX), what + " takes more than " + STEP_MAX);
    }
}
