package org.kindling.peer.club.tabs.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.club.tab.RunningTotal;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.club.claims.step.ClaimSource;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;

/** Settles the cheques of this peer. Each look judges them anew, and so repeats a refused claim. */
public final class RentClaims implements ClaimSource<RentCheques, RentCheques.Kept> {
    /** Rationale: the free claims of a tab then last for more than four years. */
    private static final long SETTLE_MILLIS = 7 * 86_400_000L;

    @Override
    public boolean isOwnJob(PeerView view) {
        return ClaimSource.isCurrent(view);
    }

    @Override
    public Object edition(PeerView view, long nowMillis) {
        return nowMillis;
    }

    @Override
    public List<RentCheques.Kept> entries(RentCheques cheques) {
        return cheques.all();
    }

    @Override
    public boolean isCandidate(StateView state, RentCheques.Kept kept) {
        Tab.Status status = kept.status(state);
        return status.stage() == Tab.Stage.OPEN && kept.rent().cheque().total().units() > status.paid();
    }

    @Override
    public Object occasion(PeerView view, List<RentCheques.Kept> candidates, long nowMillis) {
        return nowMillis;
    }

    @Override
    public List<Transaction> due(PeerView view, List<RentCheques.Kept> candidates, long nowMillis) {
        List<Transaction> claims = new ArrayList<>();
        for (RentCheques.Kept kept : candidates) {
            RunningTotal total = kept.total(kept.status(view::account).paid());
            if (total.isDue(SETTLE_MILLIS, nowMillis)) {
                total.settlement(Optional.of(kept.rent().cheque()), /* closes= */ total.left() == 0)
                        .flatMap(claim -> PledgeClaims.next(view, claim, nowMillis))
                        .ifPresent(claims::add);
            }
        }
        return claims;
    }
}
