package org.kindling.peer.club.claims.step;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.entry.StoredTabs;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Transaction;

/** The claims that need no evidence: what is left of a tab or a partnership after its notice. Validators make them. */
public record EndingPledges<T>(
        Function<PledgeRegister, List<T>> all,
        BiPredicate<StateView, T> isEnding,
        BiFunction<StateView, T, Optional<PledgeAct>> claim)
        implements ClaimSource<PledgeRegister, T> {

    public static final EndingPledges<PledgeRegister.OpenedTab> TABS = new EndingPledges<>(
            PledgeRegister::tabs,
            (state, opened) -> StoredTabs.dueMillis(state, opened.pledge()) > 0,
            (state, opened) -> PledgeClaims.due(state, opened.tab()));

    public static final EndingPledges<PledgeRegister.Partner> PARTNERS = new EndingPledges<>(
            PledgeRegister::partners,
            (state, partner) -> {
                StoredPartner stored = state.partner(partner.pledge());
                return stored.status().hasEnded()
                        ? stored.stage() != Partnership.Stage.ENDED
                        : partner.owners().stream()
                                .anyMatch(choice -> stored.account(choice).demanded() > 0);
            },
            PledgeClaims::due);

    /** A claim that the ledger has refused is tried again after each block, and after so long. */
    private static final long RETRY_MILLIS = 10_000;

    /** Further ones follow after the next block. */
    private static final int AT_ONCE_MAX = 64;

    @Override
    public boolean isOwnJob(PeerView view) {
        return StateView.of(view::account).pledges() > 0
                && ClaimSource.isCurrent(view)
                && view.ownValidator().share() > 0;
    }

    @Override
    public Object edition(PeerView view, long nowMillis) {
        return view.head().block();
    }

    @Override
    public Optional<Hash> version(PledgeRegister register) {
        return Optional.of(register.lastBlock());
    }

    @Override
    public List<T> entries(PledgeRegister register) {
        return all.apply(register);
    }

    @Override
    public boolean isCandidate(StateView state, T entry) {
        return isEnding.test(state, entry);
    }

    @Override
    public Object occasion(PeerView view, List<T> candidates, long nowMillis) {
        return List.of(view.head().block(), nowMillis / RETRY_MILLIS, acts(view, candidates, nowMillis));
    }

    @Override
    public List<Transaction> due(PeerView view, List<T> candidates, long nowMillis) {
        return acts(view, candidates, nowMillis).stream()
                .flatMap(act -> PledgeClaims.next(view, act, nowMillis).stream())
                .toList();
    }

    private List<PledgeAct> acts(PeerView view, List<T> candidates, long nowMillis) {
        StateView state = PledgeClaims.state(view, nowMillis);
        return candidates.stream()
                .flatMap(entry -> claim.apply(state, entry).stream())
                .limit(AT_ONCE_MAX)
                .toList();
    }
}
