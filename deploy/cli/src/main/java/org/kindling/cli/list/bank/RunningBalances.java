package org.kindling.cli.list.bank;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks a column of balances, in whichever order the bank lists its rows. */
final class RunningBalances {
    /** @param balance after it, or at the end of its day */
    record Step(int line, LocalDate date, long change, Optional<Long> balance) {}

    private RunningBalances() {}

    /** The balance before all steps, of which one at least has a balance; empty if they do not add up. */
    static Optional<Long> opening(List<Step> steps) {
        List<Step> ordered = oldestFirst(steps);
        return Stream.of(ordered, reversed(ordered))
                // A balance stands after the last row of its day.
                .sorted(Comparator.comparing(each -> each.getLast().balance().isEmpty()))
                .map(RunningBalances::openings)
                .filter(all -> all.size() == 1)
                .map(all -> all.keySet().iterator().next())
                .findFirst()
                .or(() -> byDays(steps));
    }

    /** The first line that does not follow from the earlier ones. */
    static int breach(List<Step> steps) {
        return List.copyOf(openings(oldestFirst(steps)).values()).get(1);
    }

    private static List<Step> oldestFirst(List<Step> steps) {
        return steps.get(0).date().isAfter(steps.getLast().date()) ? reversed(steps) : steps;
    }

    private static List<Step> reversed(List<Step> steps) {
        List<Step> reversed = new ArrayList<>(steps);
        Collections.reverse(reversed);
        return reversed;
    }

    /** Each opening balance that a step implies, with the first such line. */
    private static Map<Long, Integer> openings(List<Step> steps) {
        Map<Long, Integer> openings = new LinkedHashMap<>();
        long sum = 0;
        for (Step step : steps) {
            sum += step.change();
            if (step.balance().isPresent()) {
                openings.putIfAbsent(step.balance().get() - sum, step.line());
            }
        }
        return openings;
    }

    /** For banks that repeat the balance of a day in each row, or list its rows in another order. */
    private static Optional<Long> byDays(List<Step> steps) {
        List<Set<Long>> openings = new ArrayList<>();
        long sum = 0;
        for (List<Step> day : steps.stream()
                .collect(Collectors.groupingBy(Step::date, TreeMap::new, Collectors.toList()))
                .values()) {
            sum += day.stream().mapToLong(Step::change).sum();
            long total = sum;
            Set<Long> balances =
                    day.stream().flatMap(step -> step.balance().stream()).collect(Collectors.toSet());
            Set<Long> before = day.stream()
                    .flatMap(step -> step.balance().map(after -> after - step.change()).stream())
                    .collect(Collectors.toSet());
            Set<Long> last =
                    balances.stream().filter(after -> !before.contains(after)).collect(Collectors.toSet());
            if (last.size() > 1) {
                return Optional.empty();
            }
            if (!balances.isEmpty()) {
                openings.add((last.isEmpty() ? balances : last)
                        .stream().map(after -> after - total).collect(Collectors.toSet()));
            }
        }
        return openings.get(0).stream()
                .sorted()
                .filter(opening -> openings.stream().allMatch(day -> day.contains(opening)))
                .findFirst();
    }
}
