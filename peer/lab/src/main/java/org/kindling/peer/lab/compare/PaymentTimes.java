package org.kindling.peer.lab.compare;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.crypto.Hash;

/**
 * Records when each payment of a run was submitted, accepted, included in a block and final. Those before second 0 do
 * not count.
 */
public final class PaymentTimes {
    private static final double PROMPT_SECONDS = 10;

    private static final class Payment {
        private final double submitted;
        private boolean isAccepted;
        private boolean isRefusedAsBusy;
        private @Nullable Double included;
        private @Nullable Double finalised;

        Payment(double submitted) {
            this.submitted = submitted;
        }

        double waitSeconds(double now) {
            return Objects.requireNonNullElse(finalised, now) - submitted;
        }

        RunResult.Outcome outcome() {
            if (finalised != null && finalised - submitted <= PROMPT_SECONDS) {
                return RunResult.Outcome.FINAL;
            }
            if (included != null && included - submitted <= PROMPT_SECONDS) {
                return RunResult.Outcome.INCLUDED;
            }
            return isAccepted ? RunResult.Outcome.WAITING : RunResult.Outcome.FAILED;
        }
    }

    private final Map<Hash, Payment> payments = new LinkedHashMap<>();
    private final List<Payment> unsent = new ArrayList<>();
    private final List<Payment> censored = new ArrayList<>();

    /** If a payment is submitted again, the earlier attempt keeps its outcome. */
    public void submitted(Hash id, double second) {
        Payment earlier = payments.put(id, new Payment(second));
        if (earlier != null) {
            unsent.add(earlier);
        }
    }

    /** A payment that could not be created, because there was no peer or server to ask for the account. */
    public void failed(double second) {
        unsent.add(new Payment(second));
    }

    /** Censors leave out this submitted payment. */
    void markCensored(Hash id) {
        censored.add(Objects.requireNonNull(payments.get(id)));
    }

    /** @param now until then a payment that is not final has waited */
    RunResult.Censored censored(double now) {
        List<Payment> accepted =
                censored.stream().filter(payment -> payment.isAccepted).toList();
        return new RunResult.Censored(
                accepted.stream().map(payment -> payment.waitSeconds(now)).toList(), (int) accepted.stream()
                        .filter(payment -> payment.finalised == null)
                        .count());
    }

    public void accepted(Hash id) {
        Payment payment = payments.get(id);
        if (payment != null) {
            payment.isAccepted = true;
        }
    }

    /** The peer or server has refused it because it is overloaded. */
    public void refusedAsBusy(Hash id) {
        Payment payment = payments.get(id);
        if (payment != null) {
            payment.isRefusedAsBusy = true;
        }
    }

    /** Number of failed payments that were refused because of overload. */
    public int refusedAsBusy() {
        return (int) Stream.concat(payments.values().stream(), unsent.stream())
                .filter(payment -> payment.submitted >= 0 && payment.isRefusedAsBusy && !payment.isAccepted)
                .count();
    }

    /**
     * How long the accepted payments waited for finality.
     *
     * @param seconds length of the run
     * @param now until then a payment that is not final has waited
     * @param longestGapSeconds without a new final block
     */
    public RunResult.Finality finality(int seconds, double now, double longestGapSeconds) {
        List<Double> longest = new ArrayList<>(Collections.nCopies(seconds, 0.0));
        List<Double> waits = new ArrayList<>();
        int unfinished = 0;
        for (Payment payment : payments.values()) {
            if (payment.isAccepted && payment.submitted >= 0 && payment.submitted < seconds) {
                double wait = payment.waitSeconds(now);
                int second = (int) payment.submitted;
                waits.add(wait);
                longest.set(second, Math.max(longest.get(second), wait));
                unfinished += payment.finalised == null ? 1 : 0;
            }
        }
        return new RunResult.Finality(longestGapSeconds, RunResult.median(waits), longest, unfinished);
    }

    public void update(ChainWatch.Progress progress, double second) {
        for (Hash id : progress.included()) {
            included(id, second);
        }
        for (Hash id : progress.newlyFinal()) {
            included(id, second);
            Payment payment = payments.get(id);
            if (payment != null) {
                payment.finalised = second;
            }
        }
    }

    private void included(Hash id, double second) {
        Payment payment = payments.get(id);
        if (payment != null && payment.included == null) {
            payment.included = second;
            payment.isAccepted = true;
        }
    }

    /** Numbers by second and {@link RunResult.Outcome}. */
    public List<int[]> bySecond(int seconds) {
        List<int[]> counts = new ArrayList<>();
        for (int i = 0; i < seconds; i++) {
            counts.add(new int[RunResult.Outcome.values().length]);
        }
        List<Payment> all = new ArrayList<>(payments.values());
        all.addAll(unsent);
        for (Payment payment : all) {
            int second = (int) payment.submitted;
            if (payment.submitted >= 0 && second < seconds) {
                counts.get(second)[payment.outcome().column()]++;
            }
        }
        return counts;
    }
}
