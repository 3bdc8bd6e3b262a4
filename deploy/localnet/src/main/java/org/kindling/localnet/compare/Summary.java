package org.kindling.localnet.compare;

import static java.util.stream.Collectors.joining;
import static org.kindling.localnet.compare.Samples.HIGHER;
import static org.kindling.localnet.compare.Samples.LOWER;
import static org.kindling.localnet.compare.Samples.NEITHER;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.peer.lab.compare.Comparison;
import org.kindling.peer.lab.compare.Design;
import org.kindling.peer.lab.compare.FailurePlan;
import org.kindling.peer.lab.compare.FailurePlan.Kind;
import org.kindling.peer.lab.compare.RunResult;
import org.kindling.peer.lab.compare.RunResult.Outcome;
import org.kindling.peer.lab.nat.HomeKind;

/** The results of a comparison by design: the median of each figure over the seeds, its range, and the best designs. */
public final class Summary extends Findings {
    /**
     * A row of the table.
     *
     * @param better the sign of a difference that is an advantage
     * @param noise a difference up to this is a tie
     * @param merit what the best design has
     */
    private record Line(Figure figure, int better, double noise, String merit) {}

    private static final List<Line> LINES = List.of(
            new Line(Figure.CENSORED, NEITHER, 0, ""),
            new Line(Figure.CENSORED_UNFINISHED, LOWER, 0, "fewest payments kept out by censors"),
            new Line(Figure.CENSORED_PROMPT, HIGHER, 25, "most censored payments final within four slots"),
            new Line(Figure.CENSORED_WAIT, LOWER, 10, "shortest wait of the censored payer"),
            new Line(Figure.ACCEPTED, HIGHER, 2, "most payments accepted"),
            new Line(Figure.FINAL, HIGHER, 2, "most payments final within 10 s"),
            new Line(Figure.BUSY, LOWER, 0, "least overload"),
            new Line(Figure.UNFINISHED, LOWER, 0, "fewest payments left without finality"),
            new Line(Figure.OUTAGE, LOWER, 2, "shortest outage"),
            new Line(Figure.FINALITY_GAP, LOWER, 4, "shortest time without finality"),
            new Line(Figure.MEDIAN_WAIT, LOWER, 1, "shortest usual wait"),
            new Line(Figure.LONGEST_WAIT, LOWER, 4, "shortest worst wait"),
            new Line(Figure.ACCEPTED_TWICE, LOWER, 0, "fewest double spends accepted"),
            new Line(Figure.UNDONE, LOWER, 0, "fewest payments undone"),
            new Line(Figure.CONFLICTS, LOWER, 0, "fewest final blocks reverted"),
            new Line(Figure.TOGETHER, HIGHER, 0, "most members connected"),
            new Line(Figure.NEWCOMERS, HIGHER, 0, "most newcomers admitted"),
            new Line(Figure.INVITED, HIGHER, 0, "most invited members admitted"),
            new Line(Figure.JOIN, NEITHER, 0, ""),
            new Line(Figure.MISLED, LOWER, 0, "fewest members misled"),
            new Line(Figure.SUSPECTING, NEITHER, 0, ""),
            new Line(Figure.MESSAGES, LOWER, 1, "fewest messages"),
            new Line(Figure.KILOBYTES, LOWER, 0.2, "fewest bytes"),
            new Line(Figure.CENTRAL_REQUESTS, LOWER, 0, "fewest requests to a central service"));

    private static final String TERMS = """
            <dl>
            <dt>Accepted</dt><dd>A peer or the server has acknowledged the payment. It can still be undone.</dd>
            <dt>Final</dt><dd>The payment cannot be undone any more. The server decides that alone; among peers it takes
            the votes of more than two thirds of the validators, which are the first 20 members.</dd>
            <dt>Time without finality</dt><dd>No block became final on any peer or server. Without failures this is
            about the 2 s between two blocks.</dd>
            <dt>Double spend</dt><dd>One account pays the same money to two members. Only one payment can become final;
            the other one is undone if it was accepted.</dd>
            <dt>Newcomer</dt><dd>A new member that has no invitation and knows only the server, the tracker or the entry
            node.</dd>
            <dt>Connected</dt><dd>In the largest group of members whose peers have paths of links to each other, or able
            to reach the server.</dd>
            </dl>
            """;

    private final FailurePlan plan;
    private final int members;
    private final Map<Design, List<RunResult>> runs = new LinkedHashMap<>();
    private final RunResult any;

    /**
     * @param members at the start
     * @param results not empty
     */
    public Summary(FailurePlan plan, int members, List<RunResult> results) {
        this.plan = plan;
        this.members = members;
        this.any = results.get(0);
        results.forEach(result ->
                runs.computeIfAbsent(result.design(), none -> new ArrayList<>()).add(result));
    }

    /** Such as "1 seed" and "2 seeds". */
    public static String counted(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    @Override
    public String title() {
        return plan.title();
    }

    @Override
    Picture picture() {
        return new Timeline(this);
    }

    @Override
    String terms() {
        return TERMS;
    }

    FailurePlan plan() {
        return plan;
    }

    int members() {
        return members;
    }

    @Override
    public List<Design> designs() {
        return List.copyOf(runs.keySet());
    }

    private List<RunResult> runs(Design design) {
        return runs.getOrDefault(design, List.of());
    }

    @Override
    public int seeds() {
        return runs.values().stream().mapToInt(List::size).max().orElse(0);
    }

    /** The figures that say something about this plan. */
    List<Figure> figures() {
        return LINES.stream().map(Line::figure).filter(this::isRelevant).toList();
    }

    private boolean isRelevant(Figure figure) {
        return switch (figure) {
            case NEWCOMERS -> any.newcomers() > 0;
            case INVITED -> any.invited() > 0;
            case JOIN -> any.newcomers() + any.invited() > 0;
            case ACCEPTED_TWICE, UNDONE -> plan.has(Kind.DOUBLE_SPEND);
            case MISLED, SUSPECTING -> plan.has(Kind.LYING_TRACKER);
            case CENSORED, CENSORED_UNFINISHED, CENSORED_PROMPT, CENSORED_WAIT -> plan.has(Kind.CENSOR);
            case TOGETHER -> !plan.homes().isEmpty();
            case BUSY, UNFINISHED -> hasHappened(figure);
            default -> true;
        };
    }

    private boolean hasHappened(Figure figure) {
        return runs.values().stream().flatMap(List::stream).anyMatch(run -> figure.of(run) > 0);
    }

    @Override
    Stream<Score> scores() {
        return LINES.stream().filter(line -> isRelevant(line.figure())).map(line -> {
            Figure figure = line.figure();
            List<Design> best = samples(figure).best(line.better(), line.noise());
            return new Score(
                    figure.slug(), figure.title() + total(figure), samples(figure), figure::format, best, line.merit());
        });
    }

    /** What a count is a part of. */
    private String total(Figure figure) {
        return switch (figure) {
            case NEWCOMERS -> ", of " + any.newcomers();
            case INVITED -> ", of " + any.invited();
            case ACCEPTED_TWICE -> ", of " + any.doubleSpends().attempts();
            case MESSAGES, KILOBYTES -> ", " + members + " members";
            default -> "";
        };
    }

    private Samples samples(Figure figure) {
        return new Samples(
                designs(),
                design -> runs(design).stream()
                        .filter(figure::isMeasured)
                        .map(figure::of)
                        .toList());
    }

    /** 0 if it was measured in no run. */
    public double median(Figure figure, Design design) {
        return samples(figure).median(design);
    }

    @Override
    public Map<String, Double> medians(Design design) {
        Map<String, Double> medians = new LinkedHashMap<>();
        for (Figure figure : Figure.values()) {
            medians.put(figure.slug(), median(figure, design));
        }
        return medians;
    }

    @Override
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        IntSummaryStatistics seeds = Arrays.stream(Design.values())
                .mapToInt(design -> runs(design).size())
                .summaryStatistics();
        if (seeds.getMin() != seeds.getMax()) {
            notes.add("The comparison was interrupted: the designs have " + seeds.getMin() + " to "
                    + counted(seeds.getMax(), "finished run") + ".");
        }
        notes.add("Traffic is measured while all designs have the same " + members + " members: for "
                + (Comparison.LEAD_SECONDS + plan.calmSeconds()) + " s"
                + (plan.incidents().isEmpty() ? "." : " before the first event."));
        if (hasHappened(Figure.BUSY)) {
            notes.add("Overload made payments fail: peers refused them as busy in "
                    + designs().stream()
                            .filter(design -> runs(design).stream().anyMatch(run -> run.refusedAsBusy() > 0))
                            .map(Design::title)
                            .collect(joining(", "))
                    + ".");
        }
        if (hasHappened(Figure.UNFINISHED)) {
            notes.add("A payment that is not final at the end counts with the time that it has waited until then.");
        }
        if (plan.has(Kind.LYING_TRACKER)) {
            notes.add("Only the tracker lies. The server and the hash table stay honest.");
        }
        if (plan.has(Kind.CENSOR)) {
            notes.add(
                    "Censors leave one payer, who makes every fourth payment, out of their own blocks. They still"
                            + " relay its payments and vote for the blocks of others. Peer designs differ here only by chance.");
        }
        if (plan.hasCensors()) {
            notes.add("P2P does not help if there is only one validator, as with the server; if a third of the"
                    + " validators withholds votes; or if administrators remove the member.");
        }
        if (!plan.homes().isEmpty()) {
            notes.add(homes());
            notes.add("All peers punch holes and introduce their neighbours, and invitations name members that can be"
                    + " dialled first. Only the tracker passes offers from outside; the hash table passes none.");
            notes.add("Peers without links accept payments, make none final, and have little traffic.");
        }
        return notes;
    }

    private String homes() {
        List<HomeKind> homes = plan.homes().among(members);
        String routers = homes.stream()
                .distinct()
                .map(kind -> Collections.frequency(homes, kind) + " " + kind.label())
                .collect(joining(", "));
        return homes.size() + " of " + members + " members are at home"
                + (homes.isEmpty() ? "" : " (routers: " + routers + ")")
                + "; new members have routers in the same proportion.";
    }

    /** Average numbers of payments by second and outcome, over all seeds. */
    List<double[]> timeline(Design design) {
        List<double[]> timeline = new ArrayList<>();
        List<RunResult> of = runs(design);
        for (RunResult run : of) {
            for (int second = 0; second < run.seconds().size(); second++) {
                if (timeline.size() <= second) {
                    timeline.add(new double[Outcome.values().length]);
                }
                int[] counts = run.seconds().get(second);
                for (int outcome = 0; outcome < counts.length; outcome++) {
                    timeline.get(second)[outcome] += (double) counts[outcome] / of.size();
                }
            }
        }
        return timeline;
    }

    /** The longest wait until final by the second of the submission, as the median over all seeds. */
    double[] waits(Design design) {
        return IntStream.range(0, plan.seconds())
                .mapToDouble(second -> RunResult.median(runs(design).stream()
                        .map(run -> run.finality().waitSeconds().get(second))
                        .toList()))
                .toArray();
    }

    /** One row for each run: design, seed and all figures. */
    @Override
    List<List<String>> runRows() {
        List<List<String>> rows = new ArrayList<>();
        List<String> heads = new ArrayList<>(List.of("design", "seed", "payments"));
        Arrays.stream(Figure.values()).map(Figure::slug).forEach(heads::add);
        rows.add(heads);
        runs.forEach((design, of) -> of.forEach(run -> {
            List<String> row = new ArrayList<>(
                    List.of(design.slug(), Long.toString(run.seed()), Integer.toString(run.payments())));
            Arrays.stream(Figure.values()).forEach(figure -> row.add(figure.format(figure.of(run))));
            rows.add(row);
        }));
        return rows;
    }
}
