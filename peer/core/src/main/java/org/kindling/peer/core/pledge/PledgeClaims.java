package org.kindling.peer.core.pledge;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.entry.StoredTabs;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.core.chain.state.PayloadRules;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** Signs the free claims of pledges, and finds those that need no evidence. */
public final class PledgeClaims {
    private static final long DAY_MILLIS = 86_400_000;

    private PledgeClaims() {}

    /** The state at the head, at the time of the next block. */
    public static StateView state(PeerView view, long nowMillis) {
        return Pauses.at(view::account, ActiveRules.clockAt(view.spec(), nowMillis));
    }

    /** The same as an immutable value, which another thread may read. */
    public static StateView lastingState(PeerView view, long nowMillis) {
        PeerView.State state = view.stateAfter(view.head().block()).orElseThrow();
        return Pauses.at(state::account, ActiveRules.clockAt(view.spec(), nowMillis));
    }

    /** Returns the rest of a tab whose notice is over. */
    public static Optional<PledgeAct> due(StateView state, Tab tab) {
        Pledge pledge = tab.pledge();
        return StoredTabs.isDue(state, pledge)
                ? Optional.of(new PledgeAct.Settle(tab, state.tab(pledge).paid(), Optional.empty(), /* closes= */ true))
                : Optional.empty();
    }

    /** Pays the owners of a checked child; returns the payments of a decided partnership, and releases its pledge. */
    public static Optional<PledgeAct> due(StateView state, PledgeRegister.Partner partner) {
        StoredPartner stored = state.partner(partner.pledge());
        Optional<PledgeAct> owed =
                stored.keepsBalances() ? exit(stored, partner.owners()) : withdrawal(stored, partner.owners());
        if (owed.isPresent() || stored.stage() != Partnership.Stage.DECIDED) {
            return owed;
        }
        if (stored.underWay() > 0) {
            return partner.outbox().batches(stored.confirmed() + stored.returned()).stream()
                    .findFirst()
                    .map(batch -> new PledgeAct.Return(partner.pledge(), batch));
        }
        return state.treasury()
                .map(key -> new PledgeAct.Release(partner.pledge(), Address.of(key), Amount.of(stored.held())));
    }

    private static Optional<PledgeAct> exit(StoredPartner child, List<PledgeAct.Choice> owners) {
        boolean isDecided = child.stage() == Partnership.Stage.DECIDED;
        List<PledgeAct.Balance> balances = owners.stream()
                .filter(choice -> isDecided
                        ? child.account(choice).balance() > 0
                        : child.account(choice).isOverdue())
                .limit(PledgeAct.Exit.BALANCES_MAX)
                .map(choice -> new PledgeAct.Balance(
                        choice, Amount.of(child.account(choice).balance())))
                .toList();
        return balances.isEmpty()
                ? Optional.empty()
                : Optional.of(new PledgeAct.Exit(child.pledge(), balances, Bytes.EMPTY));
    }

    /** Serves a notice with the whole balance, once the deposits that it counts have arrived. */
    private static Optional<PledgeAct> withdrawal(StoredPartner parent, List<PledgeAct.Choice> owners) {
        for (PledgeAct.Choice choice : owners) {
            Address account = Address.of(choice.account());
            long demanded = parent.account(account).demanded();
            Amount balance = parent.state().account(account).balance();
            if (demanded > 0 && demanded <= balance.units()) {
                return Optional.of(new PledgeAct.Withdraw(
                        parent.pledge(), new Remittance(account, "", choice.payee(), balance, "")));
            }
        }
        return Optional.empty();
    }

    /** The transaction of a claim; empty if another claim of its pledge waits, or if the ledger would refuse it. */
    public static Optional<Transaction> next(PeerView view, PledgeAct claim, long nowMillis) {
        StateView state = state(view, nowMillis);
        Address collector = Address.of(claim.pledge().collector().publicKey());
        long nonce = state.account(collector).nonce();
        // Everyone knows this key, so other transactions of it may wait.
        for (Transaction waiting : view.waitingOf(collector)) {
            if (waiting.body().nonce() == nonce) {
                if (waiting.body().payload().isFree()) {
                    return Optional.empty();
                }
                nonce++;
            }
        }
        Transaction signed = signed(view.spec(), claim, nonce, state.clockMillis());
        return new PayloadRules(view.spec())
                        .fault(state, signed, view.head().height().next())
                        .isEmpty()
                ? Optional.of(signed)
                : Optional.empty();
    }

    /** Peers sign the same transaction on the same day. */
    public static Transaction signed(NetworkSpec spec, PledgeAct claim, long nonce, long clockMillis) {
        KeyPair key = claim.pledge().collector();
        return new TransactionBody(
                        spec.id(),
                        spec.rulesId(),
                        key.publicKey(),
                        nonce,
                        Amount.ZERO,
                        Height.of((clockMillis / DAY_MILLIS + 2) * DAY_MILLIS),
                        Payload.Pledging.free(claim))
                .sign(key);
    }
}
