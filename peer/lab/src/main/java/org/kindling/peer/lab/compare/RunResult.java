package org.kindling.peer.lab.compare;

import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import org.kindling.peer.lab.scenario.measure.Distribution;

/**
 * What happened in one run of one design.
 *
 * @param seconds numbers of payments by the second of their submission, each in the order of {@link Outcome}
 * @param outageSeconds longest time without an accepted payment
 * @param newcomers that knew only the server or tracker
 * @param newcomersJoined of these, how many had the ledger within ten seconds
 * @param invited new members with an invitation
 * @param invitedJoined of these, how many had the ledger within ten seconds
 * @param joinSeconds median time from the start of these new members until they had the ledger; 0 if there are none
 * @param conflicts heights at which different blocks were final
 * @param messagesPerMember received in a second, on average, before the first incident: until then all designs have
 *     the same members
 * @param bytesPerMember in the same way
 * @param trackerRequests to the tracker or the entry node of the hash table, in all
 * @param serverRequests payments that were sent to the server of a client-server network
 * @param refusedAsBusy failed payments that an overloaded peer or server refused
 * @param together members in the largest group that is linked at the end, or that reach the server; empty if it was not
 *     measured
 */
public record RunResult(
        Design design,
        long seed,
        List<int[]> seconds,
        int outageSeconds,
        int newcomers,
        int newcomersJoined,
        int invited,
        int invitedJoined,
        double joinSeconds,
        int conflicts,
        double messagesPerMember,
        double bytesPerMember,
        long trackerRequests,
        long serverRequests,
        int refusedAsBusy,
        Finality finality,
        DoubleSpends.Counts doubleSpends,
        Lies lies,
        OptionalInt together,
        Censored censored) {
    /**
     * The accepted payments that a payer made while censors left it out.
     *
     * @param waitSeconds of each, until it was final or the run ended
     * @param unfinished those that were not final at the end
     */
    public record Censored(List<Double> waitSeconds, int unfinished) {
        public static final Censored NONE = new Censored(List.of(), 0);

        public double percentWithinFourSlots() {
            return 100.0
                    * waitSeconds.stream()
                            .filter(wait -> 1_000 * wait <= 4 * Comparison.SLOT_MILLIS)
                            .count()
                    / Math.max(1, waitSeconds.size());
        }
    }

    /**
     * How long finality took. A payment that is not final at the end counts with the time that it has waited.
     *
     * @param longestGapSeconds longest time in which no block became final anywhere
     * @param medianWaitSeconds from the submission of an accepted payment until it was final
     * @param waitSeconds the longest such wait, by the second of the submission
     * @param unfinished accepted payments that were not final at the end
     */
    public record Finality(
            double longestGapSeconds, double medianWaitSeconds, List<Double> waitSeconds, int unfinished) {
        public double longestWaitSeconds() {
            return waitSeconds.stream().mapToDouble(wait -> wait).max().orElse(0);
        }
    }

    /**
     * What a lying tracker achieved.
     *
     * @param misled members that received peers which do not exist
     * @param suspecting members whose peer reported the tracker as false
     */
    public record Lies(int misled, int suspecting) {}

    /** The median; 0 if there are no values. */
    public static double median(Collection<Double> values) {
        return values.isEmpty() ? 0 : new Distribution(List.copyOf(values)).median();
    }

    /** What became of a payment. */
    public enum Outcome {
        /** Final within ten seconds. */
        FINAL(0),
        /** In a block within ten seconds, but final only later. */
        INCLUDED(1),
        /** Accepted, but in no block within ten seconds. */
        WAITING(2),
        /** Not accepted by any peer or server. */
        FAILED(3);

        private final int column;

        Outcome(int column) {
            this.column = column;
        }

        /** Its place in {@link RunResult#seconds}. */
        public int column() {
            return column;
        }
    }

    /** Longest time without an accepted payment, in seconds. */
    public static int outage(List<int[]> seconds) {
        int longest = 0;
        int present = 0;
        for (int[] counts : seconds) {
            int failed = counts[Outcome.FAILED.column()];
            int accepted = -failed;
            for (int count : counts) {
                accepted += count;
            }
            present = accepted > 0 ? 0 : present + Math.min(1, failed);
            longest = Math.max(longest, present);
        }
        return longest;
    }

    /** Number of payments with this outcome. */
    public int payments(Outcome outcome) {
        return seconds.stream().mapToInt(counts -> counts[outcome.column()]).sum();
    }

    /** Number of all payments. */
    public int payments() {
        int sum = 0;
        for (Outcome outcome : Outcome.values()) {
            sum += payments(outcome);
        }
        return sum;
    }
}
