package org.kindling.tracker.directory.lease;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The networks whose ids begin with the same info-hash, and which BitTorrent therefore treats as one swarm. Usually
 * one, but an attacker can announce an id with a chosen beginning.
 *
 * <p>Each reply uses one network, drawn with a probability proportional to its number of reached peers. Rationale: the
 * tracker cannot know which network a client means, and a network that comes later, or announces many ids, must not
 * displace the existing one.
 */
public final class CollidingNetworks {
    private final Set<Swarm> swarms = new LinkedHashSet<>();

    public void add(Swarm swarm) {
        swarms.add(swarm);
    }

    public void remove(Swarm swarm) {
        swarms.remove(swarm);
    }

    public boolean isEmpty() {
        return swarms.isEmpty();
    }

    /** The number of peers in all networks. */
    public int peers() {
        return swarms.stream().mapToInt(Swarm::size).sum();
    }

    /** Draws one network; there must be at least one. */
    public Swarm any(RandomGenerator random) {
        Swarm drawn = swarms.iterator().next();
        if (swarms.size() == 1) {
            return drawn;
        }
        boolean areReached = swarms.stream().anyMatch(swarm -> swarm.vettedSize() > 0);
        int before = 0;
        for (Swarm swarm : swarms) {
            int weight = areReached ? swarm.vettedSize() : swarm.size();
            before += weight;
            // Reservoir sampling: each candidate replaces the current one with its share of the weights so far.
            if (weight > 0 && random.nextInt(before) < weight) {
                drawn = swarm;
            }
        }
        return drawn;
    }
}
