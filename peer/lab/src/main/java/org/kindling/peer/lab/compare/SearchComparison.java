package org.kindling.peer.lab.compare;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.lab.compare.SearchNetwork.Outcome;
import org.kindling.peer.lab.compare.SearchNetwork.Query;
import org.kindling.peer.lab.model.RandomStreams;

/**
 * Makes the same searches with a central index, by flooding and in a hash table, in networks of growing size that lose
 * their server and then most peers.
 *
 * @param peers of the largest network, from {@link #PEERS_MIN}
 * @param seedTo inclusive
 */
public record SearchComparison(int peers, long seedFrom, long seedTo) {
    /** With fewer, the survivors would hold hardly any item. */
    public static final int PEERS_MIN = 20;

    /** That a flooding peer dials, as a real one does in a large network. */
    public static final int LINKS = Limits.standard().links().outbound();

    /** The fewest with which a flood reaches 1,000 peers. */
    public static final int HOPS = 3;

    /** Of each kind in each phase, but at most one for each running peer. Rationale: nodes limit a host's queries. */
    public static final int SEARCHES = 100;

    private static final List<Design> DESIGNS = List.of(Design.CLIENT_SERVER, Design.PURE, Design.STRUCTURED);

    /** The states of a network, in their order. */
    public enum Phase {
        INTACT,
        SERVER_LOST,
        PEERS_LOST,
        LATER
    }

    /** @param messages of the average search */
    public record Searches(double messages, double hitPercent) {}

    /** @param upkeep messages per running peer and minute before the searches; empty if no time has passed */
    public record Result(
            Design design, long seed, int peers, Phase phase, OptionalDouble upkeep, Searches rare, Searches common) {}

    /** The peers of the networks, ascending. */
    public List<Integer> sizes() {
        return Stream.of(PEERS_MIN, Math.min(200, peers), peers).distinct().toList();
    }

    /** @param isStopped whether to give up; then the results of the finished seeds are returned */
    public List<Result> run(Comparison.ProgressListener progress, BooleanSupplier isStopped) {
        AtomicLong done = new AtomicLong();
        List<Callable<List<Result>>> runs = new ArrayList<>();
        LongStream.rangeClosed(seedFrom, seedTo)
                .forEach(seed -> runs.add(() -> {
                    List<Result> results = new ArrayList<>();
                    sizes().forEach(size -> DESIGNS.forEach(design -> results.addAll(runOnce(design, size, seed))));
                    done.incrementAndGet();
                    return results;
                }));
        return Comparison.runAll(runs, Integer.MAX_VALUE, () -> done.doubleValue() / runs.size(), progress, isStopped)
                .stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Result::design).thenComparingLong(Result::seed))
                .toList();
    }

    /** One result for each phase. Every fifth peer survives; its links and its id are random. */
    static List<Result> runOnce(Design design, int size, long seed) {
        SplittableRandom random = new RandomStreams(seed).stream("search");
        SplittableRandom own = random.split();
        SearchNetwork network = switch (design) {
            case CLIENT_SERVER, TRACKER_ONLY, HYBRID -> new SearchNetwork.CentralIndex(size);
            case PURE -> new FloodSearch(size, own);
            case STRUCTURED -> new DhtSearch(size, own);
        };
        List<Integer> running = new ArrayList<>(IntStream.range(0, size).boxed().toList());
        List<Result> results = new ArrayList<>();
        for (Phase phase : Phase.values()) {
            OptionalDouble upkeep = OptionalDouble.empty();
            switch (phase) {
                case INTACT -> upkeep = OptionalDouble.of(network.idle(5) / 5.0 / running.size());
                case SERVER_LOST -> network.killServer();
                case PEERS_LOST -> {
                    running.stream().filter(peer -> peer % 5 != 0).forEach(network::kill);
                    running.removeIf(peer -> peer % 5 != 0);
                }
                case LATER -> upkeep = OptionalDouble.of(network.idle(10) / 10.0 / running.size());
            }
            Searches rare = search(network, running, /* isCommon= */ false, random);
            Searches common = search(network, running, /* isCommon= */ true, random);
            results.add(new Result(design, seed, size, phase, upkeep, rare, common));
        }
        return results;
    }

    /** Random peers seek items that they lack, and that a running peer holds. */
    private static Searches search(
            SearchNetwork network, List<Integer> running, boolean isCommon, SplittableRandom random) {
        List<Query> queries = new ArrayList<>();
        while (queries.size() < Math.min(SEARCHES, running.size())) {
            int peer = running.get(random.nextInt(running.size()));
            int item = SearchNetwork.itemOf(running.get(random.nextInt(running.size())));
            if (item != SearchNetwork.itemOf(peer) && (item == SearchNetwork.COMMON) == isCommon) {
                queries.add(new Query(peer, item));
            }
        }
        List<Outcome> outcomes = network.search(queries);
        return new Searches(
                outcomes.stream().mapToInt(Outcome::messages).average().orElseThrow(),
                100.0 * outcomes.stream().filter(Outcome::isHit).count() / outcomes.size());
    }
}
