package org.kindling.peer.lab.fault;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.protocol.Shuffle;

/** Crashes several peers at once, without warning. */
public final class Crashes {
    private Crashes() {}

    /**
     * Crashes a random share of the running peers.
     *
     * @return the crashed peers
     */
    public static List<LabPeer> atRandom(Simulation simulation, double share) {
        return crashFirst(share, shuffledRunning(simulation), simulation);
    }

    /**
     * Crashes a share of the running peers, those with the most links first; ties are broken at random.
     *
     * @return the crashed peers
     */
    public static List<LabPeer> ofMostConnected(Simulation simulation, double share) {
        List<LabPeer> living = shuffledRunning(simulation);
        living.sort(Comparator.comparingInt(
                peer -> -peer.view().orElseThrow().links().size()));
        return crashFirst(share, living, simulation);
    }

    private static List<LabPeer> crashFirst(double share, List<LabPeer> living, Simulation simulation) {
        List<LabPeer> crashed = List.copyOf(living.subList(0, (int) Math.round(share * living.size())));
        crashed.forEach(simulation::crash);
        return crashed;
    }

    public static List<LabPeer> shuffledRunning(Simulation simulation) {
        List<LabPeer> living = new ArrayList<>(simulation.living());
        Shuffle.inPlace(living, simulation.random().stream("deaths"));
        return living;
    }

    /** Crashes all running peers, as a power failure does. */
    public static void ofAll(Simulation simulation) {
        simulation.living().forEach(simulation::crash);
    }

    public static List<LabPeer> shuffledStopped(Simulation simulation) {
        List<LabPeer> stopped = new ArrayList<>(
                simulation.peers().stream().filter(peer -> !peer.isAlive()).toList());
        Shuffle.inPlace(stopped, simulation.random().stream("returns"));
        return stopped;
    }
}
