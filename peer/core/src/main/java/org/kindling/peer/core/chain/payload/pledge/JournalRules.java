package org.kindling.peer.core.chain.payload.pledge;

import static org.kindling.peer.core.chain.payload.pledge.ActRule.unless;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.CheckedAccount;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredJournal;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.proof.JournalPage;

/** What a checked child allows and appends to its journal, and how each ledger takes a page of the other's. */
public final class JournalRules {
    /** So that a payment fits a report beside any certificate. */
    private static final int PAYMENT_BYTES_MAX = Transaction.BYTES_MAX / 4;

    private JournalRules() {}

    /** Refuses in a checked child what its parent could not repeat. */
    public static Optional<Fault> fault(StateView state, Transaction transaction) {
        return StoredJournal.checkedBy(state)
                .map(state::partner)
                .flatMap(parent -> unless(isAllowed(parent, transaction), Fault.CHECKED_CHILD)
                        .or(() -> unless(
                                transaction.cost().isZero() || parent.journal().hasRoom(), Fault.QUOTA_USED_UP)));
    }

    /** Both ledgers ask this, so the parent takes every page of an honest child. */
    private static boolean isAllowed(StoredPartner partner, Transaction transaction) {
        TransactionBody body = transaction.body();
        boolean isKnown = switch (PayloadKind.of(transaction)) {
            case TRANSFER, BOOKING, INSCRIPTION, NOTARISATION -> true;
            case JOIN, CHANGE_MEMBER, RENAME, READY, EXCLUSION, RENEW_SECRET, CONFIGURE -> true;
            case ASK, ANSWER ->
                Payloads.requests(body).stream()
                        .noneMatch(request -> request.schedule().isRecurring());
            case PLEDGING ->
                !JournalPage.pays(transaction)
                        || JournalPage.remittance(transaction).isPresent()
                                && Payloads.pledgeAct(body.payload())
                                        .orElseThrow()
                                        .pledge()
                                        .equals(partner.pledge());
            case SET_KEYS, RECOVER_KEYS, COLLECT, COSIGN, STAKE, UNSTAKE, WITHDRAWAL, INHERIT -> false;
        };
        long cost = transaction.cost().units();
        // Released clients take the payer's address for its own in the parent, where a derived key has no account.
        boolean isToItself = cost > 0
                && JournalPage.remittance(transaction)
                        .filter(sent -> sent.payee().equals(sent.payer()))
                        .isPresent();
        return isKnown
                && !isToItself
                && body.fee().isZero()
                && body.signers().isEmpty()
                && (cost == 0
                        || transaction.sizeBytes() <= PAYMENT_BYTES_MAX
                                && body.nonce() <= Pledge.TOTAL_MAX
                                && partner.account(transaction.sender()).spent() + cost <= Pledge.TOTAL_MAX);
    }

    /** Appends a payment of a checked child. */
    public static void apply(StateEditor state, Transaction transaction) {
        Optional<Pledge> pledge = StoredJournal.checkedBy(state);
        if (pledge.isPresent() && JournalPage.pays(transaction)) {
            StoredPartner parent = state.partner(pledge.get());
            parent.journal().append(state, transaction);
            parent.journal().useRoom(state, transaction);
            Movement.all(transaction.body())
                    .forEach(paid -> parent.account(paid.from())
                            .countSpent(state, paid.amount().units()));
        }
    }

    /** Whether a page, whose signatures are not verified, is the next one and can be taken whole. */
    public static boolean fits(StoredPartner partner, JournalPage page) {
        return page.before() == partner.journal().taken()
                && page.previous().equals(partner.journal().takenDigest())
                && take(new Preview(partner.state()), partner.pledge(), page);
    }

    /** Stops at the first transaction that is invalid, and returns false. */
    static boolean take(StateEditor state, Pledge pledge, JournalPage page) {
        StoredPartner partner = state.partner(pledge);
        boolean isParent = partner.keepsBalances();
        for (Transaction each : page.transactions()) {
            if (!(isParent ? repeat(state, partner, each) : takeNotice(state, partner, each))) {
                return false;
            }
        }
        return true;
    }

    private static boolean repeat(StateEditor state, StoredPartner child, Transaction transaction) {
        if (!JournalPage.pays(transaction) || !isAllowed(child, transaction)) {
            return false;
        }
        Optional<Remittance> sent = JournalPage.remittance(transaction);
        Address from = sent.map(Remittance::payer).orElse(transaction.sender());
        long units = sent.map(Remittance::amount).orElse(transaction.cost()).units();
        CheckedAccount payer = child.account(from);
        List<Movement> movements = Movement.all(transaction.body());
        boolean servesNotice = transaction.cost().isZero();
        boolean isWanted = servesNotice
                ? LeaveRules.serves(payer, sent.orElseThrow())
                : transaction.body().nonce() >= payer.nonce()
                        && from.equals(transaction.sender())
                        && movements.stream().allMatch(paid -> paid.from().equals(from));
        Optional<Address> mark = payer.markEntry(transaction.body().payload());
        if (!isWanted
                || units > payer.balance()
                || mark.filter(entry -> state.number(entry) > 0).isPresent()) {
            return false;
        }
        mark.ifPresent(entry -> state.setNumber(entry, 1));
        payer.add(state, -units);
        payer.countSpent(state, units);
        if (!servesNotice) {
            payer.useNonce(state, transaction.body().nonce());
        }
        if (sent.isEmpty()) {
            movements.forEach(
                    paid -> child.account(paid.to()).add(state, paid.amount().units()));
        }
        return true;
    }

    private static boolean takeNotice(StateEditor state, StoredPartner parent, Transaction transaction) {
        if (!(Payloads.pledgeAct(transaction.body().payload()).orElse(null) instanceof PledgeAct.Leave notice)) {
            return false;
        }
        CheckedAccount account = parent.account(notice.choice());
        account.own(state, notice.choice().payee());
        account.giveNotice(state, notice.total(), 0);
        return true;
    }
}
