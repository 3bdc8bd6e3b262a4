package org.kindling.peer.lab.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.message.Message;

/**
 * Records how each peer that starts from now on gets its first link: which endpoints it dials, which other sources
 * answer it before, and how long it takes.
 *
 * <p>Rationale: a link alone does not show which source led to it. If another peer dialled this one, or another source
 * answered, the run proves nothing about the source under test.
 */
public final class FirstLinks implements StepListener {
    /** One start of a peer, until its first link. */
    private static final class Startup {
        private final Duration start;
        private final int known;
        private final List<Endpoint> dialled = new ArrayList<>();
        private final List<String> otherSources = new ArrayList<>();
        private @Nullable Duration linked;

        Startup(Duration start, int known) {
            this.start = start;
            this.known = known;
        }
    }

    private final Simulation simulation;
    private final Map<Integer, Startup> startups = new TreeMap<>();

    public FirstLinks(Simulation simulation) {
        this.simulation = simulation;
    }

    @Override
    public void started(LabPeer peer) {
        int known = peer.view().orElseThrow().neighbourhood().known();
        startups.put(peer.index(), new Startup(simulation.elapsed(), known));
    }

    @Override
    public void stepped(ObservedStep observedStep) {
        Startup startup = startups.get(observedStep.peer().index());
        if (startup == null || startup.linked != null) {
            return;
        }
        otherSourceIn(observedStep.event()).ifPresent(startup.otherSources::add);
        for (Action action : observedStep.step().actions()) {
            if (action instanceof Action.Dial dial) {
                startup.dialled.add(dial.endpoint());
            } else if (action instanceof Action.Report report && report.fact() instanceof Fact.LinkOpened opened) {
                settle(startup, opened);
                return;
            }
        }
    }

    private void settle(Startup startup, Fact.LinkOpened opened) {
        startup.linked = simulation.elapsed();
        if (opened.direction() == Direction.INBOUND) {
            startup.otherSources.add("was dialled by " + opened.node());
        }
    }

    /** A Hello describes only its sender; any other message may name other peers. */
    private static Optional<String> otherSourceIn(Event event) {
        if (event instanceof Event.TrackerAnswered || event instanceof Event.SeedAnswered) {
            return Optional.of("was answered by " + event);
        }
        return event instanceof Event.MessageReceived received && !(received.message() instanceof Message.Hello)
                ? Optional.of("heard " + received.message())
                : Optional.empty();
    }

    public boolean isLinked(LabPeer peer) {
        return startup(peer).linked != null;
    }

    /** Seconds from its start to its first link, or {@link JoinTimes#NEVER_SECONDS}. */
    public double seconds(LabPeer peer) {
        Duration linked = startup(peer).linked;
        return linked == null ? JoinTimes.NEVER_SECONDS : ScenarioRun.seconds(linked.minus(startup(peer).start));
    }

    /**
     * What else may have led to the first link of this peer, besides its dials to these endpoints; empty if nothing
     * else did.
     */
    public Optional<String> otherSource(LabPeer peer, List<Endpoint> addresses) {
        Startup startup = startup(peer);
        if (startup.known > 0) {
            return Optional.of(peer + " knew " + startup.known + " peers at its start");
        }
        if (!startup.otherSources.isEmpty()) {
            return Optional.of(peer + " " + startup.otherSources.get(0));
        }
        return startup.dialled.stream()
                .filter(endpoint -> !addresses.contains(endpoint))
                .findFirst()
                .map(other -> peer + " dialled " + other);
    }

    private Startup startup(LabPeer peer) {
        Startup startup = startups.get(peer.index());
        if (startup == null) {
            throw new IllegalArgumentException(peer + " has not been started");
        }
        return startup;
    }
}
