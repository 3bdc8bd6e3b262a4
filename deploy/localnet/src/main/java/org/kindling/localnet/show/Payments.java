package org.kindling.localnet.show;

import io.vertx.core.json.JsonArray;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.kindling.protocol.crypto.Hash;

/**
 * Counts the payments of a network by the second of their submission and by their present state, and keeps how long
 * they waited for finality. Keeps the last hour. Thread-safe.
 */
final class Payments {
    private static final int SECONDS_MAX = 3_600;

    /** In the order of the counts in {@link #changes}. */
    enum State {
        /** Final: it cannot be reverted. */
        FINAL(0),
        INCLUDED(1),
        /** Accepted, but in no block. */
        WAITING(2),
        /** No peer or server has accepted it. */
        FAILED(3);

        private final int column;

        State(int column) {
            this.column = column;
        }
    }

    /** Column of the payments that were final in time. */
    private static final int PROMPT = 4;
    /** Column of the longest time until a payment was final, in whole seconds. */
    private static final int WAIT = 5;

    private record Payment(double submitted, State state) {
        int second() {
            return (int) submitted;
        }
    }

    private final int promptSeconds;

    /** Payments that are not final. */
    private final Map<Hash, Payment> open = new LinkedHashMap<>();

    private final TreeMap<Integer, int[]> seconds = new TreeMap<>();
    private final Set<Integer> changed = new TreeSet<>();

    /** @param promptSeconds a payment that is final within this time is final in time */
    Payments(int promptSeconds) {
        this.promptSeconds = promptSeconds;
    }

    /** Call this before the payment is sent, because it may be in a block before the answer arrives. */
    synchronized void submitted(Hash payment, double second) {
        open.put(payment, new Payment(second, State.WAITING));
        count((int) second, State.WAITING, 1);
        while (seconds.size() > SECONDS_MAX) {
            int oldest = seconds.firstKey();
            seconds.remove(oldest);
            open.values().removeIf(old -> old.second() == oldest);
        }
    }

    /** The payment was refused or not answered. If it is found in a block in time, it counts as included. */
    synchronized void failed(Hash payment) {
        Payment known = open.get(payment);
        if (known != null && known.state() == State.WAITING) {
            move(payment, known, State.FAILED);
        }
    }

    /** No payment could be created, because the account could not be read. */
    synchronized void failed(double second) {
        count((int) second, State.FAILED, 1);
    }

    /** Whether a payment can still become final in time. */
    synchronized boolean hasYoung(double now) {
        return open.values().stream().anyMatch(payment -> now - payment.submitted() <= promptSeconds);
    }

    /**
     * Applies the state of the chain.
     *
     * @param included payments in blocks that are not final
     * @param newlyFinal payments in blocks that have become final since the last call
     */
    synchronized void update(Set<Hash> included, Set<Hash> newlyFinal, double now) {
        open.values().removeIf(payment -> payment.state() == State.FAILED && now - payment.submitted() > promptSeconds);
        for (Hash payment : newlyFinal) {
            Payment known = open.remove(payment);
            if (known != null) {
                count(known.second(), known.state(), -1);
                int[] counts = count(known.second(), State.FINAL, 1);
                double waited = now - known.submitted();
                counts[PROMPT] += waited <= promptSeconds ? 1 : 0;
                counts[WAIT] = Math.max(counts[WAIT], (int) Math.round(waited));
            }
        }
        for (Map.Entry<Hash, Payment> entry : open.entrySet()) {
            Payment known = entry.getValue();
            boolean isIncluded = included.contains(entry.getKey());
            if (isIncluded != (known.state() == State.INCLUDED)) {
                if (isIncluded || known.state() == State.INCLUDED) {
                    move(entry.getKey(), known, isIncluded ? State.INCLUDED : State.WAITING);
                }
            }
        }
    }

    private void move(Hash payment, Payment known, State to) {
        count(known.second(), known.state(), -1);
        count(known.second(), to, 1);
        open.put(payment, new Payment(known.submitted(), to));
    }

    private int[] count(int second, State state, int difference) {
        int[] counts = seconds.computeIfAbsent(second, none -> new int[WAIT + 1]);
        counts[state.column] += difference;
        changed.add(second);
        return counts;
    }

    /**
     * The seconds that have changed since the last call, each as
     * {@code [second, final, included, waiting, failed, final in time, longest wait]}.
     */
    synchronized JsonArray changes() {
        JsonArray rows = new JsonArray();
        for (Iterator<Integer> each = changed.iterator(); each.hasNext(); each.remove()) {
            Integer second = each.next();
            if (seconds.containsKey(second)) {
                rows.add(row(second, seconds.get(second)));
            }
        }
        return rows;
    }

    /** All seconds, in the form of {@link #changes}. */
    synchronized JsonArray all() {
        JsonArray rows = new JsonArray();
        seconds.forEach((second, counts) -> rows.add(row(second, counts)));
        return rows;
    }

    private static JsonArray row(int second, int[] counts) {
        JsonArray row = new JsonArray().add(second);
        for (int count : counts) {
            row.add(count);
        }
        return row;
    }
}
