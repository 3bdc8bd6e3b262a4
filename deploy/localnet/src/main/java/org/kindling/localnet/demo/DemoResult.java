package org.kindling.localnet.demo;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Result of the demonstration, as the APIs of the peers report it.
 *
 * @param hadTracker whether a tracker was started and killed
 * @param joined peers that had links and the chain before the tracker was killed; without a tracker, peers that joined
 * from a capsule
 * @param heightBefore height when the tracker was killed, or at that point of the plan if there was none
 * @param joinedWithoutTracker new peers that synchronised after the tracker was killed
 * @param trackerCallsNeededAfterKill requests to a tracker because a peer had no other source of peers
 */
public record DemoResult(
        int peers,
        boolean hadTracker,
        int joined,
        long heightBefore,
        int joinedWithoutTracker,
        boolean restartedFromDisk,
        long heightAtEnd,
        int transactionsSubmitted,
        int transactionsOnEveryPeer,
        int distinctTips,
        int distinctStateRoots,
        long trackerCallsNeededAfterKill,
        Finality finality,
        double residentMiBPerPeer) {
    static final int NEWCOMERS = 3;

    /**
     * What was final on every peer.
     *
     * @param isOn whether the network has validators
     * @param heightBefore final height when the tracker was killed, or at that point of the plan if there was none
     * @param transactions how many submitted transactions were final at the end
     */
    record Finality(boolean isOn, long heightBefore, long heightAtEnd, int transactions) {}

    /** {@code ok}, or the failed checks. */
    public String verdict() {
        List<String> failures = new ArrayList<>();
        require(failures, joined == peers, joined + " of " + peers + " peers joined");
        require(
                failures,
                joinedWithoutTracker == NEWCOMERS,
                joinedWithoutTracker + " of " + NEWCOMERS + " new peers joined without a tracker");
        require(failures, restartedFromDisk, "the killed peer did not resume from its disk");
        require(failures, heightAtEnd > heightBefore, "the chain did not grow after the tracker was killed");
        require(failures, transactionsSubmitted > 0, "no transaction was submitted");
        require(
                failures,
                transactionsOnEveryPeer == transactionsSubmitted,
                transactionsOnEveryPeer + " of " + transactionsSubmitted + " transactions are on every peer");
        require(failures, distinctTips == 1, distinctTips + " different tips");
        require(failures, distinctStateRoots == 1, distinctStateRoots + " different state roots");
        require(
                failures,
                trackerCallsNeededAfterKill == 0,
                trackerCallsNeededAfterKill + " requests to a tracker were needed after it was killed");
        if (finality.isOn()) {
            require(
                    failures,
                    finality.heightAtEnd() > finality.heightBefore(),
                    "no block became final after the tracker was killed");
            require(
                    failures,
                    finality.transactions() == transactionsSubmitted,
                    finality.transactions() + " of " + transactionsSubmitted + " transactions are final");
        }
        return failures.isEmpty() ? "ok" : String.join("; ", failures);
    }

    private static void require(List<String> failures, boolean holds, String otherwise) {
        if (!holds) {
            failures.add(otherwise);
        }
    }

    public boolean isOk() {
        return verdict().equals("ok");
    }

    /** The result in one sentence. */
    String summary() {
        if (!isOk()) {
            return "Failed: " + verdict() + ".";
        }
        return (hadTracker ? "The tracker was killed at height " + heightBefore : "No tracker was ever started") + "; "
                + joinedWithoutTracker + " new peers joined without one, and all " + transactionsSubmitted
                + " transactions are " + (finality.isOn() ? "final" : "in the ledger") + " on every peer.";
    }

    /** The figures that the command prints; null where one does not apply. */
    public record Figures(
            int peers,
            int joinedWithTracker,
            @Nullable Long trackerKilledAtHeight,
            int joinedWithoutTracker,
            boolean restartedFromDisk,
            long heightAtEnd,
            @Nullable Long finalWhenTrackerWasKilled,
            @Nullable Long finalAtEnd,
            int transactionsSubmitted,
            int transactionsOnEveryPeer,
            @Nullable Integer transactionsFinal,
            int distinctTips,
            int distinctStateRoots,
            long trackerCallsNeededAfterKill,
            double residentMiBPerPeer,
            String verdict) {}

    public Figures figures() {
        return new Figures(
                peers,
                hadTracker ? joined : 0,
                hadTracker ? Long.valueOf(heightBefore) : null,
                joinedWithoutTracker,
                restartedFromDisk,
                heightAtEnd,
                finality.isOn() && hadTracker ? Long.valueOf(finality.heightBefore()) : null,
                finality.isOn() ? Long.valueOf(finality.heightAtEnd()) : null,
                transactionsSubmitted,
                transactionsOnEveryPeer,
                finality.isOn() ? Integer.valueOf(finality.transactions()) : null,
                distinctTips,
                distinctStateRoots,
                trackerCallsNeededAfterKill,
                residentMiBPerPeer,
                verdict());
    }
}
