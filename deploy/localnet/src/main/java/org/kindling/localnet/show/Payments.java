package org.kindling.localnet.show;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.kindling.api.json.JsonName;
import org.kindling.protocol.crypto.Hash;

/**
 * Counts the payments of a network by the second of their submission and by their present state, and keeps how long
 * they waited for finality. Keeps the last hour. Thread-safe.
 */
final class Payments {
    private static final int SECONDS_MAX = 3_600;

    private enum State {
        /** Final: it cannot be reverted. */
        FINAL,
        INCLUDED,
        /** Accepted, but in no block. */
        WAITING,
        /** No peer or server has accepted it. */
        FAILED
    }

    /**
     * The payments that were submitted in one second, by their present state.
     *
     * @param prompt those that were final in time
     * @param longestWait until one was final, in whole seconds
     */
    record Second(
            int second,
            @JsonName("final") int finalised,
            int included,
            int waiting,
            int failed,
            int prompt,
            int longestWait) {}

    private static final class Counts {
        private final Map<State, Integer> byState = new EnumMap<>(State.class);
        private int prompt;
        private int longestWait;

        Second at(int second) {
            return new Second(
                    second,
                    of(State.FINAL),
                    of(State.INCLUDED),
                    of(State.WAITING),
                    of(State.FAILED),
                    prompt,
                    longestWait);
        }

        private int of(State state) {
            return byState.getOrDefault(state, 0);
        }
    }

    private record Payment(double submitted, State state) {
        int second() {
            return (int) submitted;
        }
    }

    private final int promptSeconds;

    /** Payments that are not final. */
    private final Map<Hash, Payment> open = new LinkedHashMap<>();

    private final TreeMap<Integer, Counts> seconds = new TreeMap<>();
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
                Counts counts = count(known.second(), State.FINAL, 1);
                double waited = now - known.submitted();
                counts.prompt += waited <= promptSeconds ? 1 : 0;
                counts.longestWait = Math.max(counts.longestWait, (int) Math.round(waited));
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

    private Counts count(int second, State state, int difference) {
        Counts counts = seconds.computeIfAbsent(second, none -> new Counts());
        counts.byState.merge(state, difference, Integer::sum);
        changed.add(second);
        return counts;
    }

    /** The seconds that have changed since the last call. */
    synchronized List<Second> changes() {
        List<Second> rows = rows(changed);
        changed.clear();
        return rows;
    }

    synchronized List<Second> all() {
        return rows(seconds.keySet());
    }

    private List<Second> rows(Set<Integer> wanted) {
        return wanted.stream()
                .flatMap(second -> Stream.ofNullable(seconds.get(second)).map(counts -> counts.at(second)))
                .toList();
    }
}
