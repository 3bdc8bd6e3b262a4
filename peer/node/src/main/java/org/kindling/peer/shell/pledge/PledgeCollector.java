package org.kindling.peer.shell.pledge;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredTabs;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Transaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits the claims that need no evidence, on a validator: what is left of a tab or a partnership after its notice.
 * Confined to the peer's event loop.
 */
public final class PledgeCollector {
    private static final Logger LOG = LoggerFactory.getLogger(PledgeCollector.class);

    /** A claim that the ledger has refused is tried again after each block, and after so long. */
    private static final long RETRY_MILLIS = 10_000;

    /** Further ones follow after the next block. */
    private static final int AT_ONCE_MAX = 64;

    private final OwnLedger ledger;
    private final LongSupplier nowMillis;
    private Hash head = Hash.ZERO;
    private Ending ending = new Ending(Hash.ZERO, List.of(), List.of());
    private Optional<Attempt> tried = Optional.empty();

    /** @param block the last one with an act */
    private record Ending(Hash block, List<PledgeRegister.OpenedTab> tabs, List<PledgeRegister.Partner> partners) {
        Ending in(StateView state) {
            return new Ending(
                    block,
                    tabs.stream()
                            .filter(tab -> StoredTabs.dueMillis(state, tab.pledge()) > 0)
                            .toList(),
                    partners.stream()
                            .filter(partner -> {
                                Partnership.Status status =
                                        state.partner(partner.pledge()).status();
                                return status.hasEnded() && status.stage() != Partnership.Stage.ENDED;
                            })
                            .toList());
        }
    }

    private record Attempt(Hash head, long period, List<PledgeAct> claims) {}

    public PledgeCollector(OwnLedger ledger, LongSupplier nowMillis) {
        this.ledger = ledger;
        this.nowMillis = nowMillis;
    }

    /** Submits what is due now. It never fails. */
    public Future<?> collect() {
        return ledger.ask(PledgeCollector::headIfOwnJob)
                .compose(now -> now.isEmpty()
                        ? Future.succeededFuture(List.<Transaction>of())
                        : follow(now.get()).compose(read -> ledger.ask(this::due)))
                .compose(claims ->
                        Future.join(claims.stream().map(ledger::submit).toList()))
                .onFailure(error -> LOG.debug("no pledges are collected now: {}", error.toString()))
                .otherwiseEmpty();
    }

    private static Optional<Hash> headIfOwnJob(PeerView view) {
        boolean isOwnJob = StateView.of(view::account).pledges() > 0
                && view.sync().isCaughtUp()
                && view.unconfirmedTimeMillis() == 0
                && view.ownValidator().share() > 0;
        return Optional.of(view.head().block()).filter(any -> isOwnJob);
    }

    private Future<?> follow(Hash now) {
        if (now.equals(head)) {
            return Future.succeededFuture();
        }
        Hash known = ending.block();
        return ledger.askPledges(register -> Optional.of(ledger.pledges().lastBlock())
                        .filter(last -> !last.equals(known))
                        .map(last -> new Ending(last, register.tabs(), register.partners())))
                .compose(all -> ledger.ask(view -> {
                    all.ifPresent(changed -> ending = changed.in(view::account));
                    head = now;
                    return head;
                }));
    }

    private List<Transaction> due(PeerView view) {
        long now = nowMillis.getAsLong();
        StateView state = PledgeClaims.state(view, now);
        List<PledgeAct> claims = Stream.concat(
                        ending.partners().stream().map(partner -> PledgeClaims.due(state, partner)),
                        ending.tabs().stream().map(tab -> PledgeClaims.due(state, tab.tab())))
                .flatMap(Optional::stream)
                .limit(AT_ONCE_MAX)
                .toList();
        Optional<Attempt> attempt = Optional.of(new Attempt(view.head().block(), now / RETRY_MILLIS, claims));
        if (attempt.equals(tried)) {
            return List.of();
        }
        tried = attempt;
        return claims.stream()
                .flatMap(claim -> PledgeClaims.next(view, claim, now).stream())
                .toList();
    }
}
