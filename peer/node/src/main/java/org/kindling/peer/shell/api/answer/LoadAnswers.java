package org.kindling.peer.shell.api.answer;

import java.util.Optional;
import org.kindling.api.status.LoadStatus;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.PeerView.Punctuality;
import org.kindling.peer.shell.PeerAccess;

/**
 * Whether a peer keeps up with its network.
 *
 * <p>It does not keep up if events wait for more than a quarter of a slot, or if blocks are applied later than half a
 * slot into it and events wait at all. Rationale: blocks may also be late because of their producers or the network,
 * which is no fault of this machine.
 */
final class LoadAnswers {
    /** A smaller sample is not significant. */
    private static final int BLOCKS_MIN = 8;

    private static final int LONG_WAIT_PARTS = 4;
    private static final int SHORT_WAIT_PARTS = 20;
    private static final int DELAY_PARTS = 2;

    private static final String REMEDY =
            "run fewer peers or other programs on this machine, give it more cores, or create the network with longer slots";

    private LoadAnswers() {}

    /** Empty while the peer catches up, and until it has followed a few blocks. */
    static Optional<LoadStatus> of(PeerView view, PeerAccess.Vitals vitals) {
        Punctuality lately = view.punctuality();
        if (!view.sync().isCaughtUp() || lately.blocks() < BLOCKS_MIN) {
            return Optional.empty();
        }
        long slotMillis = view.spec().blockIntervalMillis();
        long waitMillis = vitals.eventWaitMillis();
        boolean isKeepingUp = isKeepingUp(slotMillis, waitMillis, lately);
        String figures = "events wait up to " + waitMillis + " ms, blocks are applied " + lately.delayMillis()
                + " ms after their slot began" + turns(lately);
        String words =
                (isKeepingUp ? "keeps up with" : "cannot keep up with") + " slots of " + slotMillis + " ms: " + figures;
        return Optional.of(new LoadStatus(
                isKeepingUp,
                slotMillis,
                waitMillis,
                lately.delayMillis(),
                lately.ownTurns(),
                lately.ownTurnsMissed(),
                view.blockBytesMax(),
                words,
                isKeepingUp ? Optional.empty() : Optional.of(REMEDY)));
    }

    static boolean isKeepingUp(long slotMillis, long waitMillis, Punctuality lately) {
        return waitMillis < slotMillis / LONG_WAIT_PARTS
                && (waitMillis < slotMillis / SHORT_WAIT_PARTS || lately.delayMillis() < slotMillis / DELAY_PARTS);
    }

    private static String turns(Punctuality lately) {
        return lately.ownTurnsMissed() == 0
                ? ""
                : ", " + lately.ownTurnsMissed() + " of " + lately.ownTurns() + " own turns were missed";
    }
}
