package org.kindling.peer.core.file;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.identity.NodeId;

/** A link that exchanges files, and what it claims to hold. Sets of holdings have their indexes. */
final class Partner {

    /** The most contents of which single pieces are remembered. */
    static final int PARTIAL_MAX = 256;

    final Session session;

    final BitSet whole = new BitSet(0);
    final Map<Holding, BitSet> partial = new LinkedHashMap<>();

    /** Whole by its claim and by the latest audit. */
    final BitSet passed = new BitSet(0);

    /** Those whose latest audit it has failed, whatever it has claimed since. */
    final BitSet failed = new BitSet(0);

    /** Answers that may still come after their timeout. */
    int late;

    boolean isLost;

    Partner(Session session) {
        this.session = session;
    }

    LinkId link() {
        return session.link();
    }

    NodeId node() {
        return session.node();
    }

    boolean has(Holding holding, int piece) {
        BitSet pieces = partial.get(holding);
        return whole.get(holding.index) || (pieces != null && pieces.get(piece));
    }

    boolean hasAny(Holding holding) {
        return whole.get(holding.index) || partial.containsKey(holding);
    }

    /** Whether it claims the whole content, and no audit contradicts. */
    boolean seemsWhole(Holding holding) {
        return whole.get(holding.index) && !failed.get(holding.index);
    }

    void claimed(Holding holding, FileStep.Claim claim) {
        if (claim.extent() == FileStep.Claim.Extent.WHOLE) {
            partial.remove(holding);
            whole.set(holding.index);
            return;
        }
        if (claim.extent() == FileStep.Claim.Extent.ONLY || whole.get(holding.index)) {
            forget(holding);
        }
        for (int piece : claim.pieces()) {
            if (piece < holding.content.pieces() && (partial.size() < PARTIAL_MAX || partial.containsKey(holding))) {
                partial.computeIfAbsent(holding, first -> new BitSet()).set(piece);
            }
        }
    }

    void forget(Holding holding) {
        whole.clear(holding.index);
        passed.clear(holding.index);
        partial.remove(holding);
    }
}
