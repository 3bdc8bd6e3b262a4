package org.kindling.localnet.compare;

import java.util.Collections;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import org.kindling.peer.lab.compare.Design;
import org.kindling.peer.lab.compare.RunResult;

/**
 * One figure of all designs, over the seeds.
 *
 * @param values none for a design in which it was not measured
 */
record Samples(List<Design> designs, Function<Design, List<Double>> values) {
    static final int HIGHER = 1;
    static final int LOWER = -1;
    static final int NEITHER = 0;

    boolean isMeasured(Design design) {
        return !values.apply(design).isEmpty();
    }

    /** 0 if it was measured in no run. */
    double median(Design design) {
        return RunResult.median(values.apply(design));
    }

    /**
     * The designs whose median is the best one or ties with it; none if all tie.
     *
     * @param better the sign of a difference that is an advantage
     * @param noise a difference up to this is a tie
     */
    List<Design> best(int better, double noise) {
        List<Design> measured = designs.stream().filter(this::isMeasured).toList();
        double top = measured.stream()
                .mapToDouble(design -> better * median(design))
                .max()
                .orElse(0);
        List<Design> best = measured.stream()
                .filter(design -> better * median(design) >= top - noise)
                .toList();
        return best.size() == measured.size() ? List.of() : best;
    }

    Findings.Row row(String title, DoubleFunction<String> format, List<Design> best) {
        return new Findings.Row(
                title,
                designs.stream()
                        .map(design -> new Findings.Cell(cell(design, format), best.contains(design)))
                        .toList());
    }

    private String cell(Design design, DoubleFunction<String> format) {
        if (!isMeasured(design)) {
            return "–";
        }
        String median = format.apply(median(design));
        String least = format.apply(Collections.min(values.apply(design)));
        String most = format.apply(Collections.max(values.apply(design)));
        return least.equals(most) ? median : median + " (" + least + "–" + most + ")";
    }
}
