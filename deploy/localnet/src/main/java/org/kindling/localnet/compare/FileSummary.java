package org.kindling.localnet.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.kindling.peer.lab.compare.Design;
import org.kindling.peer.lab.compare.FileComparison;
import org.kindling.peer.lab.compare.FileResult;
import org.kindling.peer.lab.compare.FileResult.Kill;
import org.kindling.protocol.Slug;

/** The results of a {@link FileComparison} by design. */
public final class FileSummary extends Findings {
    /** Its name among the plans. */
    public static final String PLAN = "one-file";

    private static final String TERMS = """
            <dl>
            <dt>Origin</dt><dd>The first holder of the file: the peer of the member that has added it, or the server.
            The time counts from when the origin has it; the upload from that member to the server is left out.</dd>
            <dt>Copy</dt><dd>As many bytes as the file has.</dd>
            <dt>Received</dt><dd>The share of the file that the average receiver has in whole pieces of 256 KiB, when
            no further piece arrives. A part of a file is usually of no use.</dd>
            </dl>
            """;

    /** A quantity that is measured in each run. */
    enum Measure {
        SECONDS("seconds", Samples.LOWER, 1, "shortest time until all have the file"),
        COPIES("originCopies", Samples.LOWER, 1, "least upload by the origin"),
        WHOLE("membersWithFile", Samples.HIGHER, 0, "most whole copies after the origin is killed"),
        RECEIVED("receivedPercent", Samples.HIGHER, 10, "most of the file after the origin is killed");

        private final String slug;
        private final int better;
        private final double noise;
        private final String merit;

        Measure(String slug, int better, double noise, String merit) {
            this.slug = slug;
            this.better = better;
            this.noise = noise;
            this.merit = merit;
        }

        private ToDoubleFunction<FileResult> value() {
            return switch (this) {
                case SECONDS -> FileResult::seconds;
                case COPIES -> FileResult::originCopies;
                case WHOLE -> FileResult::whole;
                case RECEIVED -> FileResult::receivedPercent;
            };
        }

        /** The median of two counts may need a decimal. */
        String format(double number) {
            boolean hasDecimal = this == COPIES || (this == WHOLE && number != Math.rint(number));
            return String.format(Locale.ROOT, hasDecimal ? "%.1f" : "%.0f", number);
        }
    }

    /** A row of the table. */
    record Line(Measure measure, int members, Kill kill) {
        private String slug() {
            return measure.slug
                    + switch (kill) {
                        case NEVER -> "With" + members;
                        case SERVER_HALFWAY -> "AfterServerHalfway";
                        case OWN_HALFWAY -> "AfterOwnHalfway";
                    };
        }

        /** What distinguishes it from the other rows of its measure. */
        String condition() {
            return switch (kill) {
                case NEVER -> members + " members";
                case SERVER_HALFWAY -> "server halfway";
                case OWN_HALFWAY -> "own halfway";
            };
        }

        private String title() {
            return switch (measure) {
                case SECONDS -> "Time until all have the file, s, " + condition();
                case COPIES -> "Copies sent by the origin, " + condition();
                case WHOLE -> "Origin killed, " + condition() + ": have the file, of " + (members - 1);
                case RECEIVED -> "Origin killed, " + condition() + ": received, %";
            };
        }
    }

    private final int members;
    private final List<FileResult> results;
    private final List<Line> lines = new ArrayList<>();

    /**
     * @param members of the largest networks
     * @param results in the order of the designs
     */
    public FileSummary(int members, List<FileResult> results) {
        this.members = members;
        this.results = List.copyOf(results);
        for (Measure measure : List.of(Measure.SECONDS, Measure.COPIES)) {
            FileComparison.sizes(members).forEach(size -> lines.add(new Line(measure, size, Kill.NEVER)));
        }
        for (Kill kill : List.of(Kill.SERVER_HALFWAY, Kill.OWN_HALFWAY)) {
            lines.add(new Line(Measure.WHOLE, members, kill));
            lines.add(new Line(Measure.RECEIVED, members, kill));
        }
    }

    @Override
    public String title() {
        return "One file for all members";
    }

    @Override
    public List<Design> designs() {
        return results.stream().map(FileResult::design).distinct().toList();
    }

    @Override
    public int seeds() {
        return (int) results.stream().mapToLong(FileResult::seed).distinct().count();
    }

    private BarChart.Column column(Measure measure, String title, String unit, int colour) {
        List<BarChart.Bar> bars = lines.stream()
                .filter(line -> line.measure() == measure)
                .map(line -> new BarChart.Bar(line.condition(), samples(line)))
                .toList();
        return new BarChart.Column(title, unit, colour, measure::format, bars);
    }

    private Samples samples(Line line) {
        return new Samples(
                designs(),
                design -> results.stream()
                        .filter(run ->
                                run.design() == design && run.members() == line.members() && run.kill() == line.kill())
                        .filter(run -> line.measure() != Measure.SECONDS || run.isComplete())
                        .map(line.measure().value()::applyAsDouble)
                        .toList());
    }

    /** Times tie within a quarter of the best one, by which peers of one design differ from seed to seed. */
    private List<Design> best(Line line) {
        Samples samples = samples(line);
        double noise = line.measure().noise;
        if (line.measure() == Measure.SECONDS) {
            noise += designs().stream()
                            .filter(samples::isMeasured)
                            .mapToDouble(samples::median)
                            .min()
                            .orElse(0)
                    / 4;
        }
        return samples.best(line.measure().better, noise);
    }

    @Override
    Stream<Score> scores() {
        return lines.stream()
                .map(line -> new Score(
                        line.slug(),
                        line.title(),
                        samples(line),
                        line.measure()::format,
                        best(line),
                        line.measure().merit));
    }

    @Override
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (results.stream().filter(run -> run.kill() == Kill.OWN_HALFWAY).count()
                < (long) seeds() * Design.values().length) {
            notes.add("The comparison was interrupted: some designs have fewer seeds, or none.");
        }
        long stuck = results.stream()
                .filter(run -> run.kill() == Kill.NEVER && !run.isComplete())
                .count();
        if (stuck > 0) {
            notes.add("In " + Summary.counted(stuck, "run")
                    + " the file did not reach all members although its origin ran;" + " the times leave that out.");
        }
        notes.add("The file has " + (FileComparison.BYTES >> 20) + " MiB. The server and each member upload "
                + FileComparison.UPLINK_BYTES_PER_SECOND * Byte.SIZE / 1_000_000
                + " Mbit/s. A rented server is usually faster, and then needs less time for the same copies.");
        notes.add("Server halfway: in all designs after " + Math.round(FileComparison.halfwaySeconds(members))
                + " s, half of the time that one uplink needs for " + (members - 1) + " copies.");
        notes.add(
                "Own halfway: when the receivers together have half of what they need. Peers then share what has left the"
                        + " origin, and the other pieces are lost until it returns.");
        notes.add(
                "The server serves all members at once. One after the other, half of them would have the file at halfway,"
                        + " and the others nothing.");
        return notes;
    }

    @Override
    List<List<String>> runRows() {
        List<List<String>> rows = new ArrayList<>();
        List<String> heads = new ArrayList<>(List.of("design", "seed", "members", "originKilled"));
        Stream.of(Measure.values()).forEach(measure -> heads.add(measure.slug));
        rows.add(heads);
        for (FileResult run : results) {
            List<String> row = new ArrayList<>(List.of(
                    run.design().slug(),
                    Long.toString(run.seed()),
                    Integer.toString(run.members()),
                    Slug.of(run.kill())));
            for (Measure measure : Measure.values()) {
                row.add(String.format(
                        Locale.ROOT,
                        measure == Measure.WHOLE ? "%.0f" : "%.2f",
                        measure.value().applyAsDouble(run)));
            }
            rows.add(row);
        }
        return rows;
    }

    @Override
    Picture picture() {
        return new BarChart(
                this,
                /* enoughPercent= */ 100,
                List.of(List.of(
                        column(Measure.SECONDS, "Time until all have the file", " s", BarChart.VIOLET),
                        column(Measure.COPIES, "Copies sent by the origin", "", BarChart.YELLOW),
                        column(Measure.RECEIVED, "Received if the origin is killed", " %", BarChart.GREEN))));
    }

    @Override
    String terms() {
        return TERMS;
    }
}
