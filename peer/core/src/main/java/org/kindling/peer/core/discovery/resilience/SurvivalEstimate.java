package org.kindling.peer.core.discovery.resilience;

import java.util.List;
import org.kindling.protocol.Check;

/**
 * The probability that a peer, and a network, survives the simultaneous loss of {@value #LOSS_PERCENT} % of all peers
 * without a tracker.
 *
 * <p>The formulas are derived, and compared with measurements, in {@code docs/protocol/theory.md}. Of <i>n</i> peers
 * <i>s</i> survive, all subsets being equally likely. A survivor with <i>k</i> contacts is isolated with the
 * hypergeometric probability C(n−1−k, s−1) / C(n−1, s−1). The network stays connected about as often as a random graph
 * of <i>s</i> peers with the same probability of an isolated peer (E. N. Gilbert, "Random Graphs", Annals of
 * Mathematical Statistics 30, 1959, equation 3).
 */
final class SurvivalEstimate {
    /** The loss that the network is designed to survive. */
    static final int LOSS_PERCENT = 80;

    /**
     * Above this number of survivors a disconnected network almost surely has an isolated peer, so the sum is not
     * needed; Gilbert's sum takes quadratic time.
     */
    private static final int GILBERT_MAX = 400;

    private static final int PERCENT = 100;

    private SurvivalEstimate() {}

    /** The number of survivors, at least two: with one survivor there is no network to estimate. */
    static int survivors(int all) {
        return Math.max(2, rest(all));
    }

    private static int rest(int all) {
        return Math.round(all * (PERCENT - LOSS_PERCENT) / (float) PERCENT);
    }

    /**
     * The probability that a survivor has a survivor among its contacts.
     *
     * @param all number of peers, this one included
     * @param contacts how many of the others this peer can dial
     */
    static double ofOne(int all, int contacts) {
        return 1 - aloneAmong(all, contacts, survivors(all));
    }

    /**
     * The probability that a survivor has a survivor among its contacts if whole network groups are lost and only its
     * own group is certain to survive.
     *
     * @param all number of network groups, its own included
     * @param contacts number of other groups with a peer that it can dial
     */
    static double ofOneByGroup(int all, int contacts) {
        return 1 - aloneAmong(all, contacts, Math.max(1, rest(all)));
    }

    private static double aloneAmong(int all, int contacts, int survivors) {
        Check.argument(contacts >= 0 && contacts < Math.max(all, 1), "%s contacts among %s", contacts, all);
        int others = all - 1;
        int alive = Math.min(others, survivors - 1);
        double alone = 1;
        for (int i = 0; i < alive; i++) {
            alone *= Math.max(0, others - contacts - i) / (double) (others - i);
        }
        return alone;
    }

    /**
     * The probability that the network of all survivors stays connected.
     *
     * @param all number of peers
     * @param contacts for a sample of peers, how many others each can dial or be dialled by
     */
    static double ofAll(int all, List<Integer> contacts) {
        int alive = survivors(all);
        if (all < 2 || contacts.isEmpty()) {
            return all < 2 ? 1 : 0;
        }
        double alone = contacts.stream()
                .mapToDouble(count -> aloneAmong(all, Math.min(count, all - 1), alive))
                .average()
                .orElse(1);
        return alive > GILBERT_MAX ? Math.exp(-alive * alone) : connected(alive, Math.pow(alone, 1.0 / (alive - 1)));
    }

    /**
     * Gilbert's recursion: a random graph is disconnected if the component of the first peer does not contain all
     * peers.
     *
     * @param apart the probability that two given peers do not know each other
     */
    private static double connected(int peers, double apart) {
        double[] connected = new double[peers + 1];
        connected[1] = 1;
        double[] logFactorial = logFactorials(peers);
        double logApart = Math.log(apart);
        for (int size = 2; size <= peers; size++) {
            double inPieces = 0;
            for (int piece = 1; piece < size; piece++) {
                double logChoices = logFactorial[size - 1] - logFactorial[piece - 1] - logFactorial[size - piece];
                inPieces += connected[piece] * Math.exp(logChoices + (double) piece * (size - piece) * logApart);
            }
            connected[size] = Math.max(0, 1 - inPieces);
        }
        return connected[peers];
    }

    private static double[] logFactorials(int upTo) {
        double[] logs = new double[upTo + 1];
        for (int i = 1; i <= upTo; i++) {
            logs[i] = logs[i - 1] + Math.log(i);
        }
        return logs;
    }
}
