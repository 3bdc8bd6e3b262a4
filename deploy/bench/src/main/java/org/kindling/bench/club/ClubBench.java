package org.kindling.bench.club;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.kindling.bench.Rounding;
import org.kindling.bench.ledger.ClubChain;
import org.kindling.files.FileFailure;
import org.kindling.localnet.process.StartFailed;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.protocol.crypto.KeyPair;

/** Measures the same work in a large club and in one of a tenth of its size, in turn. */
public final class ClubBench {
    private static final int FACTOR = 10;

    private final Plan plan;
    private final Path directory;
    private final Consumer<String> progress;

    /** A person's wallet: its recovery words, and the key that follows from them. */
    public record Phone(String words, KeyPair key) {}

    /**
     * @param payments of the large club
     * @param kept where the clubs stay for later runs
     * @param browser the program of Chromium
     * @param awaitsHistory whether a newcomer also waits for all blocks and files
     */
    public record Plan(
            int payments,
            int rounds,
            Optional<Path> kept,
            String browser,
            boolean awaitsHistory,
            Phone treasurer,
            Phone member) {}

    /**
     * @param job how much there is to do, such as rows of a statement; 1 if that does not depend on the club
     * @param peerCpuSeconds of the club's peer; for a join, of the new one
     * @param failure what the wallet has said instead of doing the work
     */
    public record Figure(
            long job,
            double seconds,
            Optional<Double> peerCpuSeconds,
            Optional<Long> requests,
            Optional<Long> bytes,
            Optional<String> failure) {
        static Figure of(long job, double seconds, double peerCpuSeconds) {
            return new Figure(
                    job, seconds, Optional.of(peerCpuSeconds), Optional.empty(), Optional.empty(), Optional.empty());
        }

        static Figure medianOf(List<Figure> rounds) {
            return new Figure(
                    rounds.get(0).job(),
                    median(rounds, round -> Optional.of(round.seconds())).orElseThrow(),
                    median(rounds, Figure::peerCpuSeconds),
                    median(rounds, Figure::requests).map(Math::round),
                    median(rounds, Figure::bytes).map(Math::round),
                    rounds.stream().flatMap(round -> round.failure().stream()).findFirst());
        }

        private static Optional<Double> median(List<Figure> rounds, Function<Figure, Optional<? extends Number>> part) {
            List<Double> values = rounds.stream()
                    .flatMap(round -> part.apply(round).stream())
                    .map(Number::doubleValue)
                    .toList();
            return values.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Rounding.hundredths(new Distribution(values).median()));
        }
    }

    /**
     * The medians of one work.
     *
     * @param timeGrowth the seconds in the large club, divided by those in the small one
     * @param jobGrowth the same for the job
     */
    public record Work(Figure small, Figure large, double timeGrowth, double jobGrowth) {}

    /** The size of a club. */
    public record Shape(int members, long days, int payments, int files) {
        static Shape of(ClubChain.Size size) {
            return new Shape(
                    size.members(), Duration.ofMillis(size.ageMillis()).toDays(), size.payments(), size.files());
        }
    }

    /** @param work by name, in the order of the measurements */
    public record Result(Shape small, Shape large, int rounds, Map<String, Work> work) {}

    /** @param directory for copies of the clubs; not deleted */
    public ClubBench(Plan plan, Path directory, Consumer<String> progress) {
        this.plan = plan;
        this.directory = directory;
        this.progress = progress;
    }

    public Result run() {
        ClubChain.Size smallSize = new ClubChain.Size(plan.payments() / FACTOR);
        ClubChain.Size largeSize = new ClubChain.Size(plan.payments());
        try (Browser browser = Browser.start(plan.browser(), directory.resolve("browser"))) {
            BenchClub small = club(smallSize);
            BenchClub large = club(largeSize);
            for (int round = 0; round < plan.rounds(); round++) {
                small.measure(browser);
                large.measure(browser);
            }
            Map<String, Work> work = new LinkedHashMap<>();
            large.figures()
                    .forEach((name, rounds) -> work.put(
                            name,
                            compared(
                                    Figure.medianOf(Objects.requireNonNull(
                                            small.figures().get(name))),
                                    Figure.medianOf(rounds))));
            return new Result(Shape.of(smallSize), Shape.of(largeSize), plan.rounds(), work);
        } catch (IOException e) {
            throw new StartFailed(FileFailure.reason(e), e);
        }
    }

    private BenchClub club(ClubChain.Size size) throws IOException {
        String name = "club-" + size.payments();
        Path kept = plan.kept().orElse(directory.resolve("clubs")).resolve(name);
        return new BenchClub(size, plan, kept, directory.resolve(name), progress);
    }

    private static Work compared(Figure small, Figure large) {
        return new Work(
                small,
                large,
                Rounding.hundredths(large.seconds() / Math.max(0.01, small.seconds())),
                Rounding.hundredths((double) large.job() / small.job()));
    }
}
