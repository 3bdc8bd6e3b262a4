package org.kindling.peer.shell.diagnosis;

import java.util.Optional;
import java.util.function.Supplier;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;

/**
 * Warns once if this peer mines without ever having had a link although it was given a way into a network.
 *
 * <p>Rationale: two peers meant to found one network that cannot reach each other both see a growing chain, and one of
 * the chains is discarded when they meet. (Where validators take turns, both see that nothing becomes final.) A peer
 * that was given no way in is the first of its network, and is alone by design.
 */
public final class LoneMinerWarning {
    /** Fewer blocks may be mined while the first connection attempt is still under way. */
    private static final int BLOCKS = 3;

    private int mined;
    private boolean isSettled;

    /**
     * The warning, if this fact triggers it.
     *
     * @param neighbourhood read only at the block in question
     */
    public Optional<String> warning(Fact fact, Supplier<PeerView.Neighbourhood> neighbourhood) {
        if (fact instanceof Fact.LinkOpened) {
            isSettled = true;
        } else if (!isSettled && fact instanceof Fact.BlockProduced && ++mined == BLOCKS) {
            isSettled = true;
            return hasWayIn(neighbourhood.get())
                    ? Optional.of(
                            "mining alone: no other peer has this chain; no link since the start blocks=" + BLOCKS)
                    : Optional.empty();
        }
        return Optional.empty();
    }

    private static boolean hasWayIn(PeerView.Neighbourhood neighbourhood) {
        return neighbourhood.known() > 0
                || neighbourhood.sources().stream().anyMatch(source -> PeerView.Source.isConfigured(source.kind()));
    }
}
