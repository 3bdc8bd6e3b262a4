package org.kindling.tracker.directory.lease;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.kindling.protocol.Check;
import org.kindling.protocol.InvariantBroken;
import org.kindling.protocol.identity.NodeId;
import org.kindling.tracker.directory.lease.ReplySigner.NetworkSnapshot;

/** The leases of one network. Keeps those reached by a dial-back apart from the others. */
public final class Swarm {
    private final Map<NodeId, Lease> leases = new LinkedHashMap<>();
    private final SampledLeases vetted = new SampledLeases();
    private final SampledLeases unvetted = new SampledLeases();
    private NetworkSnapshot networkSnapshot = NetworkSnapshot.NONE;
    private long announces;

    public int size() {
        return leases.size();
    }

    /** The number of peers with an endpoint. */
    public int dialableSize() {
        return vetted.size() + unvetted.size();
    }

    public void countAnnounce() {
        announces++;
    }

    public long announces() {
        return announces;
    }

    NetworkSnapshot networkSnapshot() {
        return networkSnapshot;
    }

    void store(NetworkSnapshot newer) {
        networkSnapshot = newer;
    }

    public int vettedSize() {
        return vetted.size();
    }

    boolean isEmpty() {
        return leases.isEmpty();
    }

    public Optional<Lease> find(NodeId node) {
        return Optional.ofNullable(leases.get(node));
    }

    Collection<Lease> leases() {
        return List.copyOf(leases.values());
    }

    void add(Lease lease) {
        leases.put(lease.node(), lease);
        if (lease.isDialable()) {
            samplesOf(lease).add(lease);
        }
    }

    void remove(Lease lease) {
        leases.remove(lease.node());
        if (lease.isDialable()) {
            samplesOf(lease).remove(lease);
        }
    }

    List<Lease> drawVetted(int countMax, RandomGenerator random) {
        return vetted.draw(countMax, random);
    }

    List<Lease> drawUnvetted(int countMax, RandomGenerator random) {
        return unvetted.draw(countMax, random);
    }

    private SampledLeases samplesOf(Lease lease) {
        return lease.isVetted() ? vetted : unvetted;
    }

    /**
     * A set of leases with random sampling in time proportional to the sample.
     *
     * <p>The order has no meaning: a removed lease is replaced by the last one, and sampling shuffles in place.
     */
    private static final class SampledLeases {
        private final List<Lease> leases = new ArrayList<>();
        private final Map<NodeId, Integer> positions = new LinkedHashMap<>();

        int size() {
            return leases.size();
        }

        void add(Lease lease) {
            Integer before = positions.put(lease.node(), leases.size());
            Check.invariant(before == null, "%s is in the set already", lease.node());
            leases.add(lease);
        }

        void remove(Lease lease) {
            Integer position = positions.remove(lease.node());
            if (position == null) {
                throw new InvariantBroken(lease.node() + " is not in the set");
            }
            Lease last = leases.removeLast();
            if (position < leases.size()) {
                place(last, position);
            }
        }

        /** A uniform sample without repetition, in random order: the first steps of a Fisher–Yates shuffle. */
        List<Lease> draw(int countMax, RandomGenerator random) {
            int count = Math.min(countMax, leases.size());
            for (int i = 0; i < count; i++) {
                int other = i + random.nextInt(leases.size() - i);
                Lease drawn = leases.get(other);
                place(leases.get(i), other);
                place(drawn, i);
            }
            return List.copyOf(leases.subList(0, count));
        }

        private void place(Lease lease, int position) {
            leases.set(position, lease);
            positions.put(lease.node(), position);
        }
    }
}
