package org.kindling.peer.lab.scenario.measure;

import java.util.List;
import java.util.stream.DoubleStream;
import org.kindling.protocol.Check;

/** A non-empty set of measurements of one quantity, in ascending order. */
public record Distribution(List<Double> ascending) {
    public Distribution {
        Check.argument(!ascending.isEmpty(), "nothing was measured");
        ascending = ascending.stream().sorted().toList();
    }

    /** @param values not empty, in any order */
    public static Distribution of(DoubleStream values) {
        return new Distribution(values.boxed().toList());
    }

    /** The smallest value that at least this share of all values does not exceed (nearest rank). */
    public double quantile(double share) {
        int rank = (int) Math.ceil(share * ascending.size());
        return ascending.get(Math.max(0, rank - 1));
    }

    /** The middle value, or the mean of the two middle values. */
    public double median() {
        int size = ascending.size();
        return (ascending.get((size - 1) / 2) + ascending.get(size / 2)) / 2;
    }

    public double max() {
        return ascending.getLast();
    }
}
