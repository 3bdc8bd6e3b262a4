package org.kindling.peer.lab.compare;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.kindling.protocol.Shuffle;

/** A model of flooding: each peer passes a new query on over all its other links, and holders answer directly. */
final class FloodSearch implements SearchNetwork {
    /** For each peer: its neighbours, and whether it has dialled them. */
    private final List<Map<Integer, Boolean>> links = new ArrayList<>();

    private final SplittableRandom random;

    FloodSearch(int peers, SplittableRandom random) {
        this.random = random;
        List<Integer> all = IntStream.range(0, peers).boxed().toList();
        all.forEach(peer -> links.add(new LinkedHashMap<>()));
        all.forEach(peer -> dial(peer, all));
    }

    private int missingLinks(int peer) {
        return SearchComparison.LINKS - Collections.frequency(links.get(peer).values(), true);
    }

    /** Returns the number of new links. */
    private int dial(int peer, Collection<Integer> known) {
        List<Integer> others = new ArrayList<>(known);
        others.removeIf(other -> other == peer || links.get(peer).containsKey(other));
        Shuffle.inPlace(others, random);
        int count = Math.min(others.size(), missingLinks(peer));
        for (int other : others.subList(0, count)) {
            links.get(peer).put(other, true);
            links.get(other).put(peer, false);
        }
        return count;
    }

    /** Lost links are replaced within reach. A new link takes two messages, and each link two a minute. */
    @Override
    public long idle(int minutes) {
        long messages = 0;
        for (int peer = 0; peer < links.size(); peer++) {
            messages += missingLinks(peer) > 0 ? 2L * dial(peer, hopsFrom(peer).keySet()) : 0;
        }
        return messages + minutes * links.stream().mapToLong(Map::size).sum();
    }

    /** The distance of each peer within the hop limit. */
    private Map<Integer, Integer> hopsFrom(int origin) {
        Map<Integer, Integer> hops = new LinkedHashMap<>(Map.of(origin, 0));
        for (int hop = 1; hop <= SearchComparison.HOPS; hop++) {
            for (int peer : List.copyOf(hops.keySet())) {
                for (Integer neighbour : links.get(peer).keySet()) {
                    hops.putIfAbsent(neighbour, hop);
                }
            }
        }
        return hops;
    }

    @Override
    public List<Outcome> search(List<Query> queries) {
        return queries.stream().map(this::flood).toList();
    }

    private Outcome flood(Query query) {
        Map<Integer, Integer> hops = hopsFrom(query.peer());
        int copies = hops.entrySet().stream()
                .filter(peer -> peer.getValue() < SearchComparison.HOPS)
                .mapToInt(peer -> links.get(peer.getKey()).size() - (peer.getValue() == 0 ? 0 : 1))
                .sum();
        int answers = (int) hops.keySet().stream()
                .filter(peer -> SearchNetwork.itemOf(peer) == query.item())
                .count();
        return new Outcome(copies + answers, answers > 0);
    }

    @Override
    public void killServer() {}

    @Override
    public void kill(int peer) {
        links.get(peer).keySet().forEach(neighbour -> links.get(neighbour).remove(peer));
        links.get(peer).clear();
    }
}
