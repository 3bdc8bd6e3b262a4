package org.kindling.localnet.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.kindling.peer.lab.compare.Design;
import org.kindling.peer.lab.compare.SearchComparison;
import org.kindling.peer.lab.compare.SearchComparison.Phase;
import org.kindling.peer.lab.compare.SearchComparison.Result;
import org.kindling.protocol.Slug;

/** The results of a {@link SearchComparison} by design. Table and chart show the losses of the largest network. */
public final class SearchSummary extends Findings {
    /** Its name among the plans. */
    public static final String PLAN = "search";

    private static final String TERMS = """
            <dl>
            <dt>Found</dt><dd>The searching peer has learnt the address of a running holder.</dd>
            <dt>Messages</dt><dd>All queries and answers that one search causes, also those to lost peers.</dd>
            <dt>Upkeep</dt><dd>The messages that are sent while no peer searches.</dd>
            </dl>
            """;

    private record Measure(String slug, String title, boolean isShare, Function<Result, DoubleStream> value) {}

    private static final Measure RARE = new Measure(
            "rareMessages",
            "Messages to seek a rare item",
            false,
            run -> DoubleStream.of(run.rare().messages()));
    private static final Measure COMMON = new Measure(
            "commonMessages",
            "Messages to seek a common item",
            false,
            run -> DoubleStream.of(run.common().messages()));
    private static final Measure UPKEEP =
            new Measure("upkeepMessages", "Upkeep per peer and minute", false, run -> run.upkeep().stream());
    private static final Measure RARE_HITS = new Measure(
            "rareHitPercent",
            "Rare item found",
            true,
            run -> DoubleStream.of(run.rare().hitPercent()));
    private static final Measure COMMON_HITS = new Measure(
            "commonHitPercent",
            "Common item found",
            true,
            run -> DoubleStream.of(run.common().hitPercent()));
    private static final List<Measure> MEASURES = List.of(RARE_HITS, COMMON_HITS, RARE, COMMON, UPKEEP);

    private record Line(Measure measure, int peers, Phase phase, Samples samples) {
        String slug() {
            return measure.slug() + "With" + peers
                    + switch (phase) {
                        case INTACT -> "";
                        case SERVER_LOST -> "ServerLost";
                        case PEERS_LOST -> "PeersLost";
                        case LATER -> "Later";
                    };
        }

        String state() {
            return switch (phase) {
                case INTACT -> "intact";
                case SERVER_LOST -> "server lost";
                case PEERS_LOST -> "80 % lost too";
                case LATER -> "10 min later";
            };
        }

        /** Few messages are no merit where searches fail. */
        Score score() {
            String title = measure.title() + (measure.isShare() ? ", %: " : ": ") + peers + " peers, " + state();
            int better = measure.isShare() ? Samples.HIGHER : phase == Phase.INTACT ? Samples.LOWER : Samples.NEITHER;
            String merit = measure.isShare() ? "most hits (" + state() + ")" : "fewest messages";
            return new Score(
                    slug(), title, samples, SearchSummary::format, samples.best(better, /* noise= */ 5), merit);
        }
    }

    private final int peers;
    private final List<Result> results;
    private final List<Line> lines = new ArrayList<>();

    public SearchSummary(SearchComparison comparison, List<Result> results) {
        this.peers = comparison.peers();
        this.results = List.copyOf(results);
        for (Measure measure : MEASURES) {
            for (int size : comparison.sizes()) {
                for (Phase phase : Phase.values()) {
                    Function<Design, List<Double>> values = design -> results.stream()
                            .filter(run -> run.design() == design && run.peers() == size && run.phase() == phase)
                            .flatMapToDouble(measure.value())
                            .boxed()
                            .toList();
                    lines.add(new Line(measure, size, phase, new Samples(designs(), values)));
                }
            }
        }
        lines.removeIf(line -> designs().stream().noneMatch(line.samples()::isMeasured));
    }

    private static String format(double number) {
        return String.format(Locale.ROOT, "%,.0f", number);
    }

    @Override
    public String title() {
        return "Searching for rare and common items";
    }

    @Override
    String title(Design design) {
        return switch (design) {
            case CLIENT_SERVER, TRACKER_ONLY, HYBRID -> "Central index";
            case PURE -> "Flooding";
            case STRUCTURED -> "Hash table";
        };
    }

    @Override
    public String definition(Design design) {
        return switch (design) {
            case CLIENT_SERVER, TRACKER_ONLY, HYBRID ->
                "One server knows all holders. Each peer renews its entry once a minute.";
            case PURE ->
                "Each peer dials " + SearchComparison.LINKS + " others, and a query spreads for "
                        + SearchComparison.HOPS + " hops. Links are checked once a minute, and lost ones are replaced.";
            case STRUCTURED ->
                "Kademlia (BEP 5): every five minutes a holder announces itself to the eight nodes closest to the"
                        + " key of its item. The server is only the entry node.";
        };
    }

    @Override
    public List<Design> designs() {
        return results.stream().map(Result::design).distinct().toList();
    }

    @Override
    public int seeds() {
        return (int) results.stream().mapToLong(Result::seed).distinct().count();
    }

    @Override
    Stream<Score> scores() {
        return lines.stream().map(Line::score);
    }

    @Override
    Stream<Score> shown() {
        return lines.stream()
                .filter(line -> line.peers() == peers || line.phase() == Phase.INTACT)
                .map(Line::score);
    }

    @Override
    public List<String> notes() {
        return List.of(
                "Each peer holds one item. A rare one has one holder; a quarter of the peers hold the common one.",
                "Only items with a running holder are sought: with 80 % of the peers, as many rare items are gone.",
                "The hash table runs the peers' real code. Index and flooding are models, whose messages are counted.",
                "A hash table finds only exact keys, and each further item adds upkeep. The others could match words.");
    }

    @Override
    List<List<String>> runRows() {
        List<String> heads = new ArrayList<>(List.of("design", "seed", "members", "phase"));
        MEASURES.forEach(measure -> heads.add(measure.slug()));
        List<List<String>> rows = new ArrayList<>(List.of(heads));
        for (Result run : results) {
            List<String> row = new ArrayList<>(List.of(
                    run.design().slug(),
                    Long.toString(run.seed()),
                    Integer.toString(run.peers()),
                    Slug.of(run.phase())));
            for (Measure measure : MEASURES) {
                OptionalDouble value = measure.value().apply(run).findAny();
                row.add(value.isEmpty() ? "" : String.format(Locale.ROOT, "%.2f", value.getAsDouble()));
            }
            rows.add(row);
        }
        return rows;
    }

    @Override
    Picture picture() {
        return new BarChart(
                this,
                /* enoughPercent= */ 95,
                List.of(
                        Stream.of(RARE, COMMON, UPKEEP)
                                .map(each -> column(each, true))
                                .toList(),
                        Stream.of(RARE_HITS, COMMON_HITS, RARE)
                                .map(each -> column(each, false))
                                .toList()));
    }

    /** @param isBySize whether its bars are the intact networks, or else the phases of the largest */
    private BarChart.Column column(Measure measure, boolean isBySize) {
        List<BarChart.Bar> bars = lines.stream()
                .filter(line -> line.measure().equals(measure))
                .filter(line -> isBySize ? line.phase() == Phase.INTACT : line.peers() == peers)
                .map(line ->
                        new BarChart.Bar(isBySize ? format(line.peers()) + " peers" : line.state(), line.samples()))
                .toList();
        String title = measure.title() + (measure.isShare() ? ", " + format(peers) + " peers" : "");
        int colour = measure.isShare() ? BarChart.GREEN : measure.equals(UPKEEP) ? BarChart.YELLOW : BarChart.VIOLET;
        return new BarChart.Column(title, measure.isShare() ? " %" : "", colour, SearchSummary::format, bars);
    }

    @Override
    String terms() {
        return TERMS;
    }
}
