package org.kindling.peer.lab.scenario.rules;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.books.Claims;
import org.kindling.peer.core.books.RequestRegister;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Request;

/** Submits the {@link Claims} of each validator half a second after a new block, as its shell does. */
public final class SimulatedCollector implements StepListener {
    private static final Duration DELAY = Duration.ofMillis(500);

    private final Simulation simulation;
    private final RequestRegister register = new RequestRegister();
    private final Set<Hash> read = new HashSet<>();
    private final Set<LabPeer> scheduled = new HashSet<>();
    private final Map<LabPeer, Orders> known = new HashMap<>();

    /** @param agreed how many the state counted when they were listed */
    private record Orders(long agreed, List<Request> collectable) {}

    private SimulatedCollector(Simulation simulation) {
        this.simulation = simulation;
    }

    public static SimulatedCollector of(Simulation simulation) {
        SimulatedCollector collector = new SimulatedCollector(simulation);
        simulation.addListener(collector);
        return collector;
    }

    /** What a shell does each minute, also without a new block. Rationale: a timer would make weeks expensive. */
    public void look() {
        known.clear();
        simulation.living().forEach(this::collect);
    }

    @Override
    public void reported(ObservedStep step, Fact fact) {
        LabPeer peer = step.peer();
        if (fact instanceof Fact.TipChanged
                && peer.view().filter(view -> agreed(view) > 0).isPresent()
                && scheduled.add(peer)) {
            simulation.after(DELAY, () -> {
                scheduled.remove(peer);
                collect(peer);
            });
        }
    }

    private static long agreed(PeerView view) {
        return StateView.of(view::account).orders();
    }

    private void collect(LabPeer peer) {
        peer.view()
                .filter(view -> !peer.isSuspended()
                        && agreed(view) > 0
                        && view.sync().isCaughtUp()
                        && view.unconfirmedTimeMillis() == 0
                        && view.ownValidator().share() > 0)
                .ifPresent(view -> Claims.due(view, orders(peer, view), peer.clockMillis())
                        .forEach(claim -> simulation.submit(peer, claim)));
    }

    private List<Request> orders(LabPeer peer, PeerView view) {
        Orders orders = known.get(peer);
        if (orders == null || orders.agreed() != agreed(view)) {
            Optional<Block> block = view.block(view.head().block());
            while (block.isPresent() && read.add(block.get().id())) {
                register.add(block.get());
                block = view.block(block.get().header().parent());
            }
            StateView state = view::account;
            orders = new Orders(
                    agreed(view),
                    register.entries().stream()
                            .map(RequestRegister.Entry::request)
                            .filter(request -> state.progress(request).isCollectable())
                            .toList());
            known.put(peer, orders);
        }
        return orders.collectable();
    }
}
