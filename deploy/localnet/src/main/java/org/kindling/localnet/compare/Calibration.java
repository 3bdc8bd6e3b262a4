package org.kindling.localnet.compare;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.kindling.peer.lab.compare.Design;
import org.kindling.peer.lab.compare.RunResult;

/**
 * Compares the figures of simulated runs with those of a run with real processes.
 *
 * @param simulated several seeds of the hybrid design
 * @param startSeconds how long each real process took until its API answered
 * @param overloaded number of processes that did not keep up
 */
public record Calibration(Summary simulated, RunResult real, List<Double> startSeconds, int overloaded) {
    private static final double TOLERANCE = 0.2;

    /**
     * A figure that both kinds of run have.
     *
     * @param least a smaller difference is none, because the figure is a small number of events or of ticks
     * @param why a difference is to be expected; the median start of a process is inserted
     */
    private record Pair(Figure figure, double least, String why) {}

    private static final String KILLED = "a killed peer fails the payments of its member until it is replaced or has"
            + " started again, which takes %s s here and no time in the simulation";
    private static final String FINALITY = "blocks become final again when two thirds of the validators run and are"
            + " linked; a process takes %s s to start here, a simulated peer none";
    private static final String LOADING =
            "on a busy machine a new peer takes longer to load the blocks (a process started in %s s)";
    private static final String RACE =
            "without a split, it depends on whether one payment reaches the other peer before the second one does";

    private static final List<Pair> PAIRS = List.of(
            new Pair(Figure.ACCEPTED, 2, KILLED),
            new Pair(Figure.FAILED, 2, KILLED),
            new Pair(Figure.FINAL, 5, FINALITY),
            new Pair(
                    Figure.OUTAGE,
                    2,
                    "it ends with the first peer that answers, and a process takes %s s to start here"),
            new Pair(Figure.FINALITY_GAP, 4, FINALITY),
            new Pair(Figure.LONGEST_WAIT, 4, FINALITY),
            new Pair(Figure.ACCEPTED_TWICE, 0, RACE),
            new Pair(Figure.UNDONE, 0, RACE),
            new Pair(Figure.NEWCOMERS, 1, LOADING),
            new Pair(Figure.INVITED, 1, LOADING),
            new Pair(Figure.JOIN, 1, "it depends on the load of this machine (a process started in %s s)"),
            new Pair(Figure.MISLED, 2, "a member is misled at its next announce, which comes at a random time"),
            new Pair(Figure.CONFLICTS, 0, "this must never differ; please report it"),
            new Pair(Figure.KILOBYTES, 0.1, "processes count only the links that stand at the first event"));

    /** One line of the result. */
    record Row(String slug, String title, double simulated, double real, String remark) {}

    List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        for (Pair pair : PAIRS) {
            Figure figure = pair.figure();
            if (!isShown(figure)) {
                continue;
            }
            double one = simulated.median(figure, Design.HYBRID);
            double other = figure.of(real);
            double difference = Math.abs(one - other);
            boolean isAlike = difference <= Math.max(pair.least(), TOLERANCE * Math.max(one, other));
            rows.add(new Row(figure.slug(), figure.title(), one, other, isAlike ? "agree" : why(pair)));
        }
        return rows;
    }

    private boolean isShown(Figure figure) {
        return switch (figure) {
            case ACCEPTED_TWICE, UNDONE, MISLED -> simulated.figures().contains(figure);
            default -> figure.isMeasured(real);
        };
    }

    private String why(Pair pair) {
        if (pair.figure() != Figure.CONFLICTS && (overloaded > 0 || real.refusedAsBusy() > 0)) {
            String sign = overloaded > 0
                    ? Summary.counted(overloaded, "peer") + " did not keep up"
                    : "peers refused " + Summary.counted(real.refusedAsBusy(), "payment") + " as busy";
            return "this machine was overloaded: " + sign + "; use fewer --peers";
        }
        String start =
                startSeconds.isEmpty() ? "several" : String.format(Locale.ROOT, "%.0f", RunResult.median(startSeconds));
        return String.format(Locale.ROOT, pair.why(), start);
    }

    public List<List<String>> table() {
        return rows().stream()
                .map(row -> List.of(row.title(), text(row.simulated()), text(row.real()), row.remark()))
                .toList();
    }

    private static String text(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }

    /** One figure in JSON. */
    public record Agreement(double simulated, double processes, boolean agree, String remark) {}

    /** By the slug of each figure. */
    public Map<String, Agreement> agreements() {
        Map<String, Agreement> all = new LinkedHashMap<>();
        for (Row row : rows()) {
            all.put(
                    row.slug(),
                    new Agreement(row.simulated(), row.real(), row.remark().equals("agree"), row.remark()));
        }
        return all;
    }
}
