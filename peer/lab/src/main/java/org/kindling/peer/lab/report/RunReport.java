package org.kindling.peer.lab.report;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The result of one run.
 *
 * @param fingerprint over all steps; equal for equal runs
 * @param verdict {@value #OK}, or what failed and the command that repeats the run
 * @param virtualSeconds length of the run in virtual time
 * @param steps of all peers together
 * @param figures what the scenario measured, by name, in the order measured
 * @param faults which faults took effect, and how often
 */
public record RunReport(
        long seed,
        String fingerprint,
        String verdict,
        double virtualSeconds,
        long steps,
        Map<String, Double> figures,
        Map<String, Long> faults) {
    /** The verdict of a run without failures. */
    public static final String OK = "ok";

    public RunReport {
        figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
        faults = Collections.unmodifiableMap(new LinkedHashMap<>(faults));
    }

    public boolean isOk() {
        return verdict.equals(OK);
    }

    /** The same run with another verdict. */
    public RunReport with(String other) {
        return new RunReport(seed, fingerprint, other, virtualSeconds, steps, figures, faults);
    }

    Map<String, Object> toTree() {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("seed", seed);
        tree.put("fingerprint", fingerprint);
        tree.put("verdict", verdict);
        tree.put("virtualSeconds", rounded(virtualSeconds));
        tree.put("steps", steps);
        figures.forEach((name, figure) -> tree.put(name, rounded(figure)));
        tree.put("mishaps", faults);
        return tree;
    }

    /** Whole numbers as such, others rounded to three decimals. */
    private static Number rounded(double figure) {
        if (figure == Math.rint(figure)) {
            return (long) figure;
        }
        return Math.round(figure * 1000) / 1000.0;
    }
}
