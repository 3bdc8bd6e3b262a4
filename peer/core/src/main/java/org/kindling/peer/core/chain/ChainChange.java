package org.kindling.peer.core.chain;

import java.util.List;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;

/** A change caused by blocks offered to the {@link Chain}. Changes are reported in the order in which they happen. */
public sealed interface ChainChange {
    /** A body was refused; the block too, if its header commits to the fault. The sender of the body is to blame. */
    record BodyRefused(Hash block, Fault fault) implements ChainChange {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.bodyRefused(this);
        }

        @Override
        public String toString() {
            return "refused " + block.shortHex() + ": " + fault;
        }
    }

    /** A block on any branch was applied. It is written to disk next, then confirmed by {@link Chain#persisted}. */
    record Applied(Block block) implements ChainChange {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.applied(this);
        }

        @Override
        public String toString() {
            return "applied " + block;
        }
    }

    /**
     * The head moved.
     *
     * @param abandoned blocks of the old best chain that are not on the new one, lowest first; empty unless this is a
     *     reorganisation
     * @param adopted blocks of the new best chain that were not on the old one, lowest first
     */
    record TipMoved(PeerView.Head from, PeerView.Head to, List<Block> abandoned, List<Block> adopted)
            implements ChainChange {
        public TipMoved {
            abandoned = List.copyOf(abandoned);
            adopted = List.copyOf(adopted);
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.tipMoved(this);
        }

        @Override
        public String toString() {
            return "head moved from " + name(from) + " to " + name(to) + ": " + abandoned.size() + " abandoned, "
                    + adopted.size() + " adopted";
        }

        private static String name(PeerView.Head head) {
            return head.height() + " " + head.block().shortHex();
        }
    }

    <R> R fold(Cases<R> cases);

    /** One method per change, so that a new change does not compile until each visitor handles it. */
    interface Cases<R> {
        R bodyRefused(BodyRefused change);

        R applied(Applied change);

        R tipMoved(TipMoved change);
    }
}
