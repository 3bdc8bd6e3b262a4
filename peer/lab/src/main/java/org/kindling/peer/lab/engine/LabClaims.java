package org.kindling.peer.lab.engine;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.club.claims.step.ClaimSource;
import org.kindling.peer.club.claims.step.StandingOrders;
import org.kindling.peer.club.claims.step.Submitter;
import org.kindling.peer.core.books.RequestRegister;

/**
 * Runs a {@link Submitter} on each peer. It gets a tick after each new block, and whenever the scenario asks.
 * Rationale: a timer would make weeks expensive.
 */
public final class LabClaims<R, T> implements StepListener {
    private final Simulation simulation;
    private final ClaimSource<R, T> source;
    private final Function<LabPeer, Optional<R>> register;
    private final Map<LabPeer, Submitter<R, T>> submitters = new HashMap<>();
    private final Set<LabPeer> scheduled = new HashSet<>();

    public LabClaims(Simulation simulation, ClaimSource<R, T> source, Function<LabPeer, Optional<R>> register) {
        this.simulation = simulation;
        this.source = source;
        this.register = register;
        simulation.addListener(this);
    }

    /** Collects the standing orders of a network with validators. */
    public static LabClaims<?, ?> ofOrders(Simulation simulation) {
        return new LabClaims<>(
                simulation,
                new StandingOrders(() -> false),
                new LabRegister<>(RequestRegister::new, RequestRegister::add)::of);
    }

    public void look() {
        simulation.peers().forEach(this::tick);
    }

    @Override
    public void started(LabPeer peer) {
        submitters.remove(peer);
    }

    @Override
    public void reported(ObservedStep step, Fact fact) {
        if (fact instanceof Fact.TipChanged && scheduled.add(step.peer())) {
            simulation.after(Duration.ofMillis(Submitter.TICK_MILLIS), () -> {
                scheduled.remove(step.peer());
                tick(step.peer());
            });
        }
    }

    void tick(LabPeer peer) {
        peer.view().filter(any -> !peer.isSuspended()).ifPresent(view -> {
            Submitter<R, T> submitter = submitters.computeIfAbsent(peer, first -> new Submitter<>(source));
            Submitter.Step<R, T> step = submitter.tick(peer.clockMillis(), view);
            step.query()
                    .flatMap(query -> register.apply(peer).map(query))
                    .map(listing -> submitter.listed(peer.clockMillis(), view, listing))
                    .orElse(step)
                    .claims()
                    .forEach(claim -> simulation.submit(peer, claim));
        });
    }
}
