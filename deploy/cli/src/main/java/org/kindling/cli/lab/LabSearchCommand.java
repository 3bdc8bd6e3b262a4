package org.kindling.cli.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.lifecycle.ReaderWatch;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.peer.lab.search.ClubEvent;
import org.kindling.peer.lab.search.ClubHistory;
import org.kindling.peer.lab.search.ClubSearch;
import org.kindling.peer.lab.search.HistoryReport;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Voting;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling lab search}: runs sequences of events in small clubs. */
@Command(
        name = "search",
        description = {
            "Run sequences of events in simulated clubs of 1 to 4 validators, whose operator follows the advice of 'status'.",
            "Without EVENT and --all, each seed gives one random sequence."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling lab search --seeds 1..100",
            "  kindling lab search --all --length 2 --validators 1,2,4",
            "  kindling lab search split exclude --validators 2 --when-stalled wait",
            "",
            "Exit codes: 0 all properties hold, 5 one is broken."
        })
final class LabSearchCommand implements Callable<Integer> {

    private static final int LENGTH_MAX = 100;
    private static final int ALL_LENGTH_MAX = 4;
    private static final int HISTORIES_MAX = 1_000_000;
    private static final int PROGRESS_EVERY = 512;

    @Mixin
    private Printer printer;

    @Parameters(
            paramLabel = "EVENT",
            arity = "0..*",
            description = "Run this one sequence, such as: off:1 renew-secret. A single run prints its log.")
    private List<String> events = new ArrayList<>();

    @Option(names = "--all", description = "Run all sequences of the basic events; the stall rules take turns.")
    private boolean isAll;

    @Option(names = "--of-keys", description = "With --all: take the events that concern keys, roles and orders.")
    private boolean isOfKeys;

    @Option(names = "--length", paramLabel = "N", description = "Events in a sequence (default: 12, with --all 3).")
    private @Nullable Integer length;

    @Option(
            names = "--validators",
            split = ",",
            defaultValue = "1,2,3,4",
            paramLabel = "N",
            description = "Numbers of validators (default: ${DEFAULT-VALUE}).")
    private List<Integer> validators;

    @Option(
            names = "--when-stalled",
            split = ",",
            defaultValue = "wait,leak,operators",
            paramLabel = "WORD",
            description = "Stall rules (default: ${DEFAULT-VALUE}).")
    private List<String> stalls;

    @Option(
            names = "--seeds",
            defaultValue = "1",
            paramLabel = "A..B",
            description = "Range of seeds, both ends included (default: ${DEFAULT-VALUE}).")
    private String seeds;

    @Option(names = "--no-shrink", description = "Report failed sequences as they are, without seeking shorter ones.")
    private boolean isUnshrunk;

    private int done;

    private record Outcome(int histories, int failed, long steps, Map<String, Long> counts, List<Failure> findings) {}

    private record Failure(String property, String failure, String replay) {}

    @Override
    @SuppressWarnings("try") // the watch acts by itself
    public Integer call() {
        List<ClubHistory> histories = histories();
        ClubSearch.Result result;
        try (ReaderWatch reader = ReaderWatch.exiting(ExitCode.FAILED)) {
            result = ClubSearch.search(histories, report -> show(report, histories.size()));
        }
        List<Failure> failures = result.findings().parallelStream()
                .map(found -> isUnshrunk ? found : ClubSearch.shrunk(found))
                .map(found -> new Failure(
                        Slug.of(found.property()),
                        found.failure(),
                        found.history().replay()))
                .distinct()
                .toList();
        if (printer.isJson()) {
            printer.json(new Outcome(result.histories(), result.failed(), result.steps(), result.counts(), failures));
        } else {
            for (Failure failure : failures) {
                printer.line(failure.property() + ": " + failure.failure());
                printer.line("  replay: " + failure.replay());
            }
            printer.line(Count.of(result.histories(), "sequence") + ", " + result.steps() + " steps: "
                    + (failures.isEmpty() ? "ok" : result.failed() + " failed"));
        }
        return failures.isEmpty() ? ExitCode.OK.code() : ExitCode.VERIFICATION_FAILED.code();
    }

    private void show(HistoryReport report, int all) {
        done++;
        if (all == 1) {
            report.log().forEach(printer::message);
        } else if (!report.isOk()) {
            report.broken()
                    .forEach((property, failure) -> printer.message(done + "/" + all + "  "
                            + report.history().replay() + "  " + Slug.of(property) + ": " + failure));
        } else if (done % PROGRESS_EVERY == 0) {
            printer.message(done + "/" + all);
        }
    }

    private List<ClubHistory> histories() {
        require(events.isEmpty() || !isAll && length == null, "name events, or use --all and --length, but not both");
        require(
                !validators.isEmpty()
                        && validators.stream().allMatch(count -> count >= 1 && count <= ClubHistory.VALIDATORS_MAX),
                "--validators is " + validators + "; each number must be from 1 to " + ClubHistory.VALIDATORS_MAX);
        require(isAll || !isOfKeys, "--of-keys chooses the events of --all; add that");
        require(!stalls.isEmpty(), "--when-stalled is empty; name wait, leak or operators");
        List<Voting.Stall> rules = stalls.stream().map(LabSearchCommand::stall).toList();
        SeedRange range = SeedRange.parse(seeds);
        List<ClubHistory> histories = LongStream.rangeClosed(range.from(), range.to())
                .boxed()
                .flatMap(seed -> histories(rules, seed))
                .limit(HISTORIES_MAX + 1)
                .toList();
        require(
                histories.size() <= HISTORIES_MAX,
                "these are more than " + HISTORIES_MAX + " sequences; use fewer --seeds");
        return histories;
    }

    private Stream<ClubHistory> histories(List<Voting.Stall> rules, long seed) {
        if (isAll) {
            return validators.stream()
                    .flatMap(count -> ClubSearch.all(
                            isOfKeys ? ClubEvent.ofKeys() : ClubEvent.basic(),
                            length(3, ALL_LENGTH_MAX),
                            count,
                            rules,
                            seed));
        }
        if (events.isEmpty()) {
            return Stream.of(ClubSearch.random(length(12, LENGTH_MAX), validators, rules, seed));
        }
        List<ClubEvent> named = events.stream().map(LabSearchCommand::event).toList();
        return validators.stream()
                .flatMap(count -> rules.stream().map(rule -> new ClubHistory(count, rule, seed, named)));
    }

    private int length(int usual, int most) {
        int chosen = length == null ? usual : length;
        require(chosen >= 1 && chosen <= most, "--length is " + chosen + "; it must be from 1 to " + most);
        return chosen;
    }

    private static ClubEvent event(String text) {
        try {
            return ClubEvent.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    private static Voting.Stall stall(String word) {
        return Stream.of(Voting.Stall.values())
                .filter(rule -> ClubHistory.wordOf(rule).equals(word))
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.USAGE, "--when-stalled is '" + word + "'; it must be wait, leak or operators"));
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new CommandFailed(ExitCode.USAGE, message);
        }
    }
}
