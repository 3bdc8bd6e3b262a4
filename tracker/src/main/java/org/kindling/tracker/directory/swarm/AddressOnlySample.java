package org.kindling.tracker.directory.swarm;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import org.kindling.tracker.directory.lease.FairSample;
import org.kindling.tracker.directory.lease.FastRandom;

/**
 * Selects the address-only peers that a reply contains: half drawn at random, half from address groups that are not in
 * the reply yet; if there are no more groups, random draws fill the rest. The counterpart of {@link FairSample} for
 * slots.
 */
final class AddressOnlySample {
    /** Candidates per requested peer. */
    private static final int CANDIDATES_PER_PEER = 4;

    private AddressOnlySample() {}

    /** @param candidates draws at most the given number of slots */
    static int[] of(PeerSlots slots, Draw candidates, IntPredicate filter, int want, RandomGenerator random) {
        int[] left = candidates.draw(want * CANDIDATES_PER_PEER + 1);
        return left.length <= want ? all(left, filter, random) : sample(slots, left, filter, want, random);
    }

    /** The case of most swarms, which are small. */
    private static int[] all(int[] slots, IntPredicate filter, RandomGenerator random) {
        int[] chosen = new int[slots.length];
        int count = 0;
        for (int i = 0; i < slots.length; i++) {
            int slot = swapRandom(slots, i, random);
            if (filter.test(slot)) {
                chosen[count++] = slot;
            }
        }
        return Arrays.copyOf(chosen, count);
    }

    private static int[] sample(PeerSlots slots, int[] left, IntPredicate filter, int want, RandomGenerator random) {
        int[] groups = new int[want];
        int[] chosen = new int[want];
        int count = 0;
        int skipped = 0;
        int atRandom = (want + 1) / 2;
        for (int i = 0; i < left.length && count < want; i++) {
            int slot = swapRandom(left, i, random);
            if (!filter.test(slot)) {
                continue;
            }
            int group = slots.group(slot);
            if (count < atRandom || !contains(groups, count, group)) {
                groups[count] = group;
                chosen[count++] = slot;
            } else {
                left[skipped++] = slot;
            }
        }
        for (int i = 0; i < skipped && count < want; i++) {
            chosen[count++] = left[i];
        }
        return Arrays.copyOf(chosen, count);
    }

    private static boolean contains(int[] groups, int count, int group) {
        for (int i = 0; i < count; i++) {
            if (groups[i] == group) {
                return true;
            }
        }
        return false;
    }

    /** Draws members of a swarm uniformly, at most the given number. */
    @FunctionalInterface
    interface Draw {
        int[] draw(int countMax);
    }

    /** One step of a Fisher–Yates shuffle: swaps a random element from this position on to this position. */
    private static int swapRandom(int[] slots, int from, RandomGenerator random) {
        int other = from + FastRandom.below(slots.length - from, random);
        int slot = slots[other];
        slots[other] = slots[from];
        slots[from] = slot;
        return slot;
    }
}
