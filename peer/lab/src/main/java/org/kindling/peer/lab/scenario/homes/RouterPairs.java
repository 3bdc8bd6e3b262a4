package org.kindling.peer.lab.scenario.homes;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Partitions;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.Crashes;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.nat.HomeKind;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.identity.Door;

/** Each pair is a network of its own: no other peer knows its introducer. */
public final class RouterPairs extends HomeScenario {
    private static final Duration LINKED_MAX = Duration.ofSeconds(60);
    private static final List<List<HomeKind>> PAIRS = Arrays.stream(HomeKind.values())
            .flatMap(one -> Arrays.stream(HomeKind.values())
                    .filter(other -> one.compareTo(other) <= 0)
                    .map(other -> List.of(one, other)))
            .toList();

    private final boolean isByNeighbour;

    private RouterPairs(String name, boolean isByNeighbour) {
        super(
                name,
                PAIRS.size() * groupSize(isByNeighbour),
                "Each pair of kinds of homes is introduced by " + (isByNeighbour ? "a public peer" : "a tracker")
                        + " of its own; every pair without a port per destination must link directly within a minute.");
        this.isByNeighbour = isByNeighbour;
    }

    public static RouterPairs byTracker() {
        return new RouterPairs("router-pairs", /* isByNeighbour= */ false);
    }

    public static RouterPairs byNeighbour() {
        return new RouterPairs("router-pairs-by-neighbour", /* isByNeighbour= */ true);
    }

    /** The introducing peer, if any, and then the two homes. */
    private static int groupSize(boolean isByNeighbour) {
        return isByNeighbour ? 3 : 2;
    }

    /** Fewer peers give the first pairs only. */
    @Override
    public int founders(int peers) {
        int size = groupSize(isByNeighbour);
        return Math.max(1, Math.min(PAIRS.size(), peers / size)) * size;
    }

    @Override
    public NetworkConditions networkConditions() {
        return new NetworkConditions(
                /* latencyMillisMin= */ 20,
                /* latencyMillisMax= */ 80,
                /* jitter= */ 0.1,
                /* loss= */ 0.001,
                /* retransmitMillis= */ 200,
                /* bytesPerSecond= */ 0);
    }

    @Override
    public PeerPlan place(PeerPlan usual, int index, ScenarioRun run) {
        int size = groupSize(isByNeighbour);
        int pair = index / size;
        int side = index % size - (size - 2);
        PeerPlan alone = usual.with(to -> {
            to.isMining = false;
            to.trackers = isByNeighbour ? List.of() : List.of(tracker(pair));
        });
        if (side < 0) {
            return alone.punching();
        }
        PeerPlan home = alone.atHome(PAIRS.get(pair).get(side));
        if (!isByNeighbour) {
            return home;
        }
        LabPeer door = run.simulation().peers().get(pair * size);
        return home.withDoors(List.of(new Door(door.node(), door.plan().endpoint())));
    }

    private static String tracker(int pair) {
        return "http://tracker-" + pair + ".lab";
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        int size = groupSize(isByNeighbour);
        int pairs = run.founders() / size;
        IntStream.range(0, pairs).forEach(pair -> simulation.addTracker(tracker(pair)));
        // After a failed first dial to its introducer, a home needs minutes to learn which port its router uses.
        run.startPeers(simulation.peers().stream()
                .filter(peer -> peer.home().isEmpty())
                .toList());
        run.startPeers(Crashes.shuffledStopped(simulation), Duration.ofSeconds(1));
        simulation.run(LINKED_MAX);

        Map<HomeKind, Integer> partners = new LinkedHashMap<>();
        Arrays.stream(HomeKind.values()).forEach(kind -> partners.put(kind, 0));
        for (int pair = 0; pair < pairs; pair++) {
            LabPeer one = simulation.peers().get((pair + 1) * size - 2);
            LabPeer other = simulation.peers().get((pair + 1) * size - 1);
            List<HomeKind> kinds = PAIRS.get(pair);
            if (Partitions.count(simulation, List.of(one, other)) == 1) {
                kinds.stream().distinct().forEach(kind -> partners.merge(kind, 1, Integer::sum));
            } else {
                run.expect(!mustLink(kinds.get(0), kinds.get(1)), describe(one) + " has no link to " + describe(other));
            }
        }
        partners.forEach((kind, linked) -> run.measure(kind.label(), linked));
    }

    /** A public peer of the lab has no IPv6, so it cannot introduce homes by those addresses. */
    private boolean mustLink(HomeKind one, HomeKind other) {
        boolean needsIpv6 = one.hasIpv6() && other == HomeKind.DUAL_STACK_RANDOM_PORTS;
        return one.isSureToLink(other) && !(isByNeighbour && needsIpv6);
    }
}
