package org.kindling.peer.lab.search;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.peer.lab.model.RandomStreams;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Voting;

/** Makes the histories of small clubs, runs them on all cores, and shrinks those that break a property. */
public final class ClubSearch {

    /** For each property. Rationale: one fault fails thousands of histories, and shrinking one takes many runs. */
    public static final int FINDINGS_MAX = 5;

    private static final int BATCH = 256;

    /** Rationale: verifying the same signatures at each peer and in each history takes 31 % of a search. */
    private static final int VERDICTS_MAX = 65_536;

    /** A broken property, and the smallest history that was found to break it. */
    public record Finding(ClubProperty property, String failure, ClubHistory history) {}

    /**
     * @param failed number of histories that broke a property
     * @param counts how often each fault, remedy and check occurred
     */
    public record Result(int histories, int failed, long steps, Map<String, Long> counts, List<Finding> findings) {}

    private ClubSearch() {}

    /**
     * All sequences of so many basic events. The stall rules take turns, so that all events but one meet each rule, and
     * as many consecutive seeds as there are rules give each sequence with each rule.
     */
    public static Stream<ClubHistory> all(int length, int validators, List<Voting.Stall> stalls, long seed) {
        return all(ClubEvent.basic(), length, validators, stalls, seed);
    }

    /** The same with other events. */
    public static Stream<ClubHistory> all(
            List<ClubEvent> basic, int length, int validators, List<Voting.Stall> stalls, long seed) {
        return IntStream.range(0, (int) Math.pow(basic.size(), length)).mapToObj(number -> {
            List<ClubEvent> events = new ArrayList<>();
            long turn = seed + validators;
            for (int rest = number; events.size() < length; rest /= basic.size()) {
                events.add(0, basic.get(rest % basic.size()));
                turn += rest % basic.size();
            }
            return new ClubHistory(validators, stalls.get(Math.floorMod(turn, stalls.size())), seed, events);
        });
    }

    /**
     * The random history of this seed, with one of these sizes and stall rules.
     *
     * @param length its events, besides an operation of the books before two of three; one of files follows a quarter
     *     of all, and with every fourth seed one of pledges precedes a quarter; with another fourth, a plan precedes an
     *     eighth; rent precedes a sixth, and an event of powers an eighth. Two clubs of five are upgraded on the way
     */
    public static ClubHistory random(int length, List<Integer> validators, List<Voting.Stall> stalls, long seed) {
        SplittableRandom random = new RandomStreams(seed).stream("history");
        SplittableRandom books = new RandomStreams(seed).stream("operations");
        SplittableRandom files = new RandomStreams(seed).stream("operations of files");
        SplittableRandom pledges = new RandomStreams(seed).stream("operations of pledges");
        SplittableRandom plans = new RandomStreams(seed).stream("plans");
        SplittableRandom rent = new RandomStreams(seed).stream("rent");
        SplittableRandom powers = new RandomStreams(seed).stream("powers");
        int size = validators.get(random.nextInt(validators.size()));
        Voting.Stall stall = stalls.get(random.nextInt(stalls.size()));
        List<ClubEvent> events = Stream.generate(() -> ClubEvent.draw(random))
                .limit(length)
                .flatMap(event ->
                        books.nextInt(3) > 0 ? Stream.of(ClubEvent.drawOfBooks(books), event) : Stream.of(event))
                .flatMap(event ->
                        files.nextInt(4) == 0 ? Stream.of(event, ClubEvent.drawOfFiles(files)) : Stream.of(event))
                .flatMap(event -> Math.floorMod(seed, 4) == 1 && pledges.nextInt(4) == 0
                        ? Stream.of(ClubEvent.drawOfPledges(pledges), event)
                        : Stream.of(event))
                .flatMap(event -> Math.floorMod(seed, 4) == 3 && plans.nextInt(8) == 0
                        ? Stream.of(ClubEvent.drawOfPlans(plans), event)
                        : Stream.of(event))
                .flatMap(event -> rent.nextInt(6) == 0
                        ? Stream.of(new ClubEvent(ClubEvent.Kind.RENT, rent.nextInt(ClubEvent.MACHINES_MAX)), event)
                        : Stream.of(event))
                .flatMap(event ->
                        powers.nextInt(8) == 0 ? Stream.of(ClubEvent.drawOfPowers(powers), event) : Stream.of(event))
                .collect(Collectors.toCollection(ArrayList::new));
        int place = powers.nextInt(events.size() + 1);
        if (Math.floorMod(seed, 5) == 3) {
            events.add(place, new ClubEvent(ClubEvent.Kind.UPGRADE_FROM_3, 0));
        } else if (Math.floorMod(seed, 5) == 2) {
            // Early, because version 2 has no books.
            events.add(place / 4, new ClubEvent(ClubEvent.Kind.UPGRADE_FROM_2, 0));
        }
        if (Math.floorMod(seed, 3) == 1) {
            events.add(powers.nextInt(events.size() / 4 + 1), new ClubEvent(ClubEvent.Kind.PRIVACY, 0));
        }
        return new ClubHistory(size, stall, seed, ClubEvent.withCheckedChild(events, seed));
    }

    /** Runs one history on this thread. */
    public static HistoryReport run(ClubHistory history) {
        try {
            return new HistoryRun(history).execute();
        } catch (RuntimeException e) {
            throw new IllegalStateException("a run failed without a report: " + history.replay(), e);
        }
    }

    /** @param progress receives each report, in the order of the histories */
    public static Result search(List<ClubHistory> histories, Consumer<HistoryReport> progress) {
        SignatureRule.best().rememberVerdicts(VERDICTS_MAX);
        Map<String, Long> counts = new TreeMap<>();
        Map<ClubProperty, Integer> failures = new EnumMap<>(ClubProperty.class);
        List<Finding> findings = new ArrayList<>();
        int failed = 0;
        long steps = 0;
        for (int from = 0; from < histories.size(); from += BATCH) {
            List<ClubHistory> batch = histories.subList(from, Math.min(histories.size(), from + BATCH));
            for (HistoryReport report :
                    batch.parallelStream().map(ClubSearch::run).toList()) {
                progress.accept(report);
                failed += report.isOk() ? 0 : 1;
                steps += report.steps();
                report.counts().forEach((what, count) -> counts.merge(what, count, Long::sum));
                report.broken().forEach((property, failure) -> {
                    if (failures.merge(property, 1, Integer::sum) <= FINDINGS_MAX) {
                        findings.add(new Finding(property, failure, report.history()));
                    }
                });
            }
        }
        return new Result(histories.size(), failed, steps, counts, findings);
    }

    /** Leaves out events and validators for as long as the same property breaks. */
    public static Finding shrunk(Finding found) {
        return shrunk(found, history -> run(history).broken());
    }

    static Finding shrunk(Finding found, Function<ClubHistory, Map<ClubProperty, String>> broken) {
        for (ClubHistory smaller : found.history().smaller()) {
            String failure = broken.apply(smaller).get(found.property());
            if (failure != null) {
                return shrunk(new Finding(found.property(), failure, smaller), broken);
            }
        }
        return found;
    }
}
