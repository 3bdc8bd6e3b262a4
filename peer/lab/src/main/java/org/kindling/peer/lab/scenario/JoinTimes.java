package org.kindling.peer.lab.scenario;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;

/**
 * Measures how long every honest peer takes from its latest start until it has links and the chain.
 *
 * <p>A peer has joined when it has a link and its tip is at least as high as the highest tip at its start. Rationale: a
 * link to a peer that withholds the ledger is no way in.
 */
public final class JoinTimes implements StepListener {
    /** The size that the gossip mesh aims at. */
    private static final int LINKS_ENOUGH = 8;

    /** The time of a peer that has not joined: above every limit. */
    public static final double NEVER_SECONDS = 1_000_000;

    /** One start of a peer. */
    private static final class Startup {
        private final Duration start;
        private final long heightWanted;
        private long height;
        private int links;
        private @Nullable Duration linked;
        private @Nullable Duration joined;

        Startup(Duration start, long heightWanted, long height) {
            this.start = start;
            this.heightWanted = heightWanted;
            this.height = height;
        }

        void note(Duration now, int linksEnough) {
            if (linked == null && links >= linksEnough) {
                linked = now.minus(start);
            }
            if (joined == null && links > 0 && height >= heightWanted) {
                joined = now.minus(start);
            }
        }
    }

    private final Simulation simulation;
    private final Predicate<LabPeer> isHonest;
    private final int linksEnough;
    private final Map<Integer, Startup> startups = new TreeMap<>();
    private long highest;
    private long handshakes;

    public JoinTimes(Simulation simulation, Predicate<LabPeer> isHonest, int founders) {
        this.simulation = simulation;
        this.isHonest = isHonest;
        this.linksEnough = Math.min(LINKS_ENOUGH, founders - 1);
    }

    @Override
    public void started(LabPeer peer) {
        if (isHonest.test(peer)) {
            long height = peer.view().orElseThrow().head().height().value();
            startups.put(peer.index(), new Startup(simulation.elapsed(), highest, height));
        }
    }

    @Override
    public void stepped(ObservedStep observedStep) {
        Startup startup = startups.get(observedStep.peer().index());
        if (startup == null) {
            return;
        }
        boolean isConnected = observedStep.event() instanceof Event.Connected connected
                && connected.link().direction() == Direction.OUTBOUND;
        handshakes += isConnected ? 1 : 0;
        boolean isChange = false;
        for (Action action : observedStep.step().actions()) {
            isChange |= action instanceof Action.Report report && note(startup, report.fact());
        }
        if (isChange) {
            startup.note(simulation.elapsed(), linksEnough);
        }
    }

    private boolean note(Startup startup, Fact fact) {
        switch (fact) {
            case Fact.TipChanged tip -> {
                startup.height = tip.height().value();
                highest = Math.max(highest, startup.height);
            }
            case Fact.LinkOpened opened -> startup.links = opened.links();
            case Fact.LinkClosed closed -> startup.links = closed.links();
            default -> {
                return false;
            }
        }
        return true;
    }

    /** How many links count as enough: eight, or all other peers in a smaller network. */
    public int linksEnough() {
        return linksEnough;
    }

    /** Seconds from its latest start to {@link #linksEnough} links, or {@link #NEVER_SECONDS}. */
    public double secondsToLinks(LabPeer peer) {
        return seconds(startup(peer).linked);
    }

    /** Seconds from its latest start until it has joined, or {@link #NEVER_SECONDS}. */
    public double secondsToJoin(LabPeer peer) {
        return seconds(startup(peer).joined);
    }

    /** Dials of honest peers that were answered with a proven key; each costs both ends a TLS handshake. */
    public long handshakes() {
        return handshakes;
    }

    public int links(LabPeer peer) {
        return startup(peer).links;
    }

    private Startup startup(LabPeer peer) {
        Startup startup = startups.get(peer.index());
        if (startup == null) {
            throw new IllegalArgumentException(peer + " has never been started");
        }
        return startup;
    }

    private static double seconds(@Nullable Duration taken) {
        return taken == null ? NEVER_SECONDS : ScenarioRun.seconds(taken);
    }
}
