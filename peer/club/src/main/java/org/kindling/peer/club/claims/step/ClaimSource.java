package org.kindling.peer.club.claims.step;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Transaction;

/**
 * One kind of claims that become due by themselves. It has no state; a {@link Submitter} keeps that.
 *
 * @param <R> the register that lists what can give a claim
 * @param <T> an entry of that register
 */
public interface ClaimSource<R, T> {
    /** Whether this peer submits such claims now. */
    boolean isOwnJob(PeerView view);

    /** The register is read again when this value changes. */
    Object edition(PeerView view, long nowMillis);

    /** If present, the candidates stay the same for as long as it does. */
    default Optional<Hash> version(R register) {
        return Optional.empty();
    }

    List<T> entries(R register);

    /** Whether the entry can give a claim before the register is read again. */
    boolean isCandidate(StateView state, T entry);

    /** Claims are signed once for each value of this, so a refused one is repeated when it changes. */
    Object occasion(PeerView view, List<T> candidates, long nowMillis);

    List<Transaction> due(PeerView view, List<T> candidates, long nowMillis);

    /** Whether the peer has the newest state, and no doubt of its clock. */
    static boolean isCurrent(PeerView view) {
        return view.sync().isCaughtUp() && view.unconfirmedTimeMillis() == 0;
    }
}
