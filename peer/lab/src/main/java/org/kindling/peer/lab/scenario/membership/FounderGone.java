package org.kindling.peer.lab.scenario.membership;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.peer.lab.scenario.setup.SimulatedKeys;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberRole;

public final class FounderGone extends PrivateScenario {
    private static final Duration SLOT = Duration.ofMinutes(10);
    private static final Duration MONTH = Duration.ofDays(30);
    private static final Duration GAP = Duration.ofHours(30);
    private static final Duration JOINED_MAX = Duration.ofHours(3);
    private static final int TIMERS_A_SLOT = 4;
    private static final int PORT = 7_000;

    public FounderGone() {
        super(
                "founder-gone",
                7,
                "For a month the tracker and the first founder of a private network are gone; members restart, change their addresses and invite others, and blocks stay final.");
    }

    @Override
    ConsensusSetup openSetup(int peers) {
        return new ConsensusSetup(peers, SLOT.toMillis(), Voting.Stall.WAIT);
    }

    @Override
    public Limits limits() {
        Limits standard = Limits.standard();
        return standard.withLinks(standard.links().with(to -> {
            to.pingMillis = 4 * SLOT.toMillis();
            to.deadMillis = 12 * SLOT.toMillis();
        }));
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        simulation.slowTimers(SLOT.dividedBy(TIMERS_A_SLOT), SLOT);
        run.bootstrap(3, 1.0 / SLOT.toSeconds());
        LabPeer founder = run.honest().get(0);
        simulation.crash(founder);
        run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
        int events = 0;
        while (simulation.elapsed().compareTo(MONTH) < 0) {
            List<LabPeer> members = run.honest();
            LabPeer peer = members.get(events % members.size());
            if (events % 5 == 4) {
                invite(run, members);
            } else if (events % 2 == 0) {
                simulation.move(peer, new Endpoint("99." + events % 200 + ".1.1", PORT));
            } else {
                simulation.crash(peer);
                simulation.run(SLOT);
                simulation.start(peer);
            }
            events++;
            simulation.run(GAP);
        }
        run.measure("events", events);
        run.expectAgreement();
    }

    private static void invite(ScenarioRun run, List<LabPeer> members) {
        KeyPair invitation = SimulatedKeys.next(run.simulation());
        Grant grant = grant(run, invitation, MemberRole.MEMBER, 1);
        LabPeer guest = invited(run, grant, invitation, members.subList(0, 2));
        run.startPeers(List.of(guest));
        boolean isJoined = run.simulation().runUntil(() -> role(guest).isPresent(), SLOT.dividedBy(2), JOINED_MAX);
        run.expect(isJoined, "peer " + guest.index() + " is no member after " + JOINED_MAX);
    }
}
