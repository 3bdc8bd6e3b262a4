package org.kindling.peer.lab.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Target;
import org.kindling.protocol.message.Message;

/** A simulation with a few scripted peers. */
final class SimulationFixture {
    static final LinkId FIRST_OUT = new LinkId(Direction.OUTBOUND, 1);
    static final LinkId FIRST_IN = new LinkId(Direction.INBOUND, 1);

    static final NetworkSpec SPEC = new NetworkSpec(
            "test",
            Simulation.ORIGIN.toEpochMilli(),
            "test",
            1,
            new NetworkSpec.Rules.ProofOfWork(10_000, Target.EASIEST.bits(), 200_000),
            Amount.of(50),
            Amount.of(1),
            List.of());

    final Simulation simulation;
    final List<ScriptedPeer> actors = new ArrayList<>();

    SimulationFixture(long seed, int actors) {
        this(seed, actors, NetworkConditions.fair());
    }

    SimulationFixture(long seed, int count, NetworkConditions networkConditions) {
        simulation = new Simulation(seed, networkConditions);
        for (int i = 0; i < count; i++) {
            add(plan(i, true));
        }
    }

    ScriptedPeer add(PeerPlan plan) {
        ScriptedPeer scripted = new ScriptedPeer();
        actors.add(scripted);
        simulation.start(simulation.add(plan, scripted.peerFactory()));
        return scripted;
    }

    static PeerPlan plan(int index, boolean isReachable) {
        byte[] seed = new byte[KeyPair.SEED_SIZE];
        seed[0] = (byte) (index + 1);
        KeyPair key = KeyPair.fromSeed(Bytes.of(seed));
        return new PeerPlan(
                SPEC,
                key,
                Limits.standard(),
                endpoint(index),
                isReachable,
                List.of(),
                List.of(),
                List.of(),
                false,
                Address.of(key.publicKey()));
    }

    static Endpoint endpoint(int index) {
        return new Endpoint("10." + index + ".1.1", 7000);
    }

    ScriptedPeer scripted(int index) {
        return actors.get(index);
    }

    LabPeer peer(int index) {
        return simulation.peers().get(index);
    }

    /** Makes a scripted peer perform actions now. */
    void now(int index, Action... actions) {
        scripted(index).performNext(actions);
        simulation.instruct(peer(index), new Instruction.StopMining());
    }

    /** Opens the first link of both peers. */
    void link(int dialler, int target) {
        now(dialler, dial(target));
        simulation.run(Duration.ofSeconds(1));
    }

    static Action.Dial dial(int target) {
        return dial(target, Optional.empty());
    }

    static Action.Dial dial(int target, Optional<NodeId> expected) {
        return new Action.Dial(FIRST_OUT, endpoint(target), expected, 5_000);
    }

    static Action.Send ping(LinkId link, long nonce) {
        return new Action.Send(link, new Message.Ping(nonce));
    }

    /** The nonces of the received pings, in order. */
    static List<Long> pings(ScriptedPeer scripted) {
        return scripted.all(Event.MessageReceived.class).stream()
                .map(received -> ((Message.Ping) received.message()).nonce())
                .toList();
    }
}
