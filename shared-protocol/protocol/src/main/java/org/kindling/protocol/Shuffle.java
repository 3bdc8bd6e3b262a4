package org.kindling.protocol;

import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** Random permutation of a list, uniformly distributed (Fisher–Yates). */
public final class Shuffle {
    private Shuffle() {}

    /** Shuffles the list with the given random generator. */
    public static void inPlace(List<?> list, RandomGenerator random) {
        for (int last = list.size() - 1; last > 0; last--) {
            Collections.swap(list, last, random.nextInt(last + 1));
        }
    }
}
