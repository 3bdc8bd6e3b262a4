package org.kindling.bench;

/** Rounds figures for reports. */
public final class Rounding {
    private Rounding() {}

    public static double hundredths(double value) {
        return Math.round(value * 100) / 100.0;
    }

    public static double thousandths(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }
}
