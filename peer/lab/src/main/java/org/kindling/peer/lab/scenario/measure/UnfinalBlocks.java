package org.kindling.peer.lab.scenario.measure;

import java.util.ArrayList;
import java.util.List;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;

/**
 * Blocks on the best chain of one peer above some height, to check later how many have been replaced.
 *
 * @param backing the largest share of the voting weight behind one of these blocks
 */
public record UnfinalBlocks(LabPeer peer, List<Hash> blocks, double backing) {
    public static UnfinalBlocks above(Height height, LabPeer peer) {
        PeerView view = peer.view().orElseThrow();
        List<Hash> blocks = new ArrayList<>();
        for (long at = height.value() + 1; at <= view.head().height().value(); at++) {
            view.headerAt(Height.of(at)).map(BlockHeader::id).ifPresent(blocks::add);
        }
        double backing = blocks.stream().mapToDouble(view::backing).max().orElse(0);
        return new UnfinalBlocks(peer, blocks, backing);
    }

    /** How many of these blocks are no longer on the peer's best chain. */
    public long takenBack() {
        PeerView view = peer.view().orElseThrow();
        return blocks.stream().filter(block -> !view.isOnBestChain(block)).count();
    }
}
