package org.kindling.peer.shell.api.request;

import java.util.List;
import java.util.Set;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.JournalPage;

/**
 * What a request may read of the books. docs/trust.md states the rules.
 *
 * @param isRestricted whether debts are private, and the reader is a plain member
 * @param own the accounts for which the key of a restricted reader signs
 * @param isFormer whether it reads only because of a notice of closing; it is restricted and can only decline
 */
public record Visibility(boolean isRestricted, Set<Address> own, boolean isFormer) {
    public static final Visibility ALL = new Visibility(false, Set.of());

    public Visibility {
        own = Set.copyOf(own);
    }

    public Visibility(boolean isRestricted, Set<Address> own) {
        this(isRestricted, own, /* isFormer= */ false);
    }

    /** Ends a request that asks for the account of another member. */
    public void require(Address account) {
        if (!shows(account)) {
            throw ApiError.PRIVATE_DEBTS.rejection();
        }
    }

    public boolean shows(Address account) {
        return !isRestricted || own.contains(account);
    }

    public boolean shows(Request request) {
        return shows(request.from()) || shows(request.payee());
    }

    /** A transaction is shown whole or not at all, so none is shown that has an amount between two others. */
    public boolean shows(Transaction transaction) {
        if (!isRestricted) {
            return true;
        }
        Payload payload = transaction.body().payload();
        boolean isSent = shows(transaction.sender());
        return switch (PayloadKind.of(payload)) {
            case TRANSFER, BOOKING ->
                isSent
                        || Movement.of(transaction.body()).stream()
                                .map(Movement::to)
                                .allMatch(this::shows);
            case ASK, ANSWER, COLLECT -> showsRequestsIn(transaction);
            case COSIGN -> isSent || showsRequestsIn(transaction);
            case PLEDGING -> shows(((Payload.Pledging) payload).act(), isSent);
            case CONFIGURE -> isSent || shows((Payload.Configure) payload);
            case INHERIT -> hasOnlyNames(((PayloadV2.Inherit) payload).part());
            case RECOVER_KEYS ->
                isSent
                        || shows(Address.of(((PayloadV2.RecoverKeys) payload)
                                .recovery()
                                .content()
                                .account()));
            case INSCRIPTION -> isSent || !isFormer && PostBatch.in(payload).isPresent();
            case STAKE, UNSTAKE, WITHDRAWAL, SET_KEYS, RENEW_SECRET -> isSent;
            case NOTARISATION -> isSent || transaction.failed().map(this::shows).orElse(true);
            case JOIN, RENAME, CHANGE_MEMBER, READY, EXCLUSION -> true;
        };
    }

    /** Rationale: the reason for a refusal can tell a balance, or whether a request is paid. */
    public boolean letsSubmit(Transaction transaction) {
        TransactionBody body = transaction.body();
        if (isFormer
                && Payloads.answer(body.payload())
                        .filter(answer -> answer.action() == Payload.Answer.Action.DECLINE)
                        .isEmpty()) {
            return false;
        }
        // A signer votes with a key that need not have an account, and spends nothing.
        boolean isVote = body.payload() instanceof Payload.Cosign vote
                && shows(Address.of(vote.account()))
                && transaction.cost().isZero();
        boolean isOwnTab = Payloads.pledgeAct(body.payload())
                .flatMap(PledgeAct::tabConcerned)
                .filter(tab -> body.payload().isFree() && shows(tab))
                .isPresent();
        return !isRestricted || (shows(transaction.sender()) || isVote || isOwnTab) && showsRequestsIn(transaction);
    }

    private boolean showsRequestsIn(Transaction transaction) {
        return Payloads.requests(transaction.body()).stream().allMatch(this::shows);
    }

    public boolean shows(Tab tab) {
        return shows(Address.of(tab.payer())) || shows(tab.payee());
    }

    private boolean shows(PledgeAct act, boolean isSent) {
        return act.tabConcerned()
                .map(this::shows)
                .orElseGet(() -> isSent
                        || act instanceof PledgeAct.Withdraw taken
                                && shows(taken.payment().payer())
                        || !act.payouts().isEmpty()
                                && act.payouts().stream()
                                        .map(PledgeAct.Payout::to)
                                        .allMatch(this::shows)
                                && hasOnlyPayouts(act));
    }

    /** A report of a checked child may also have the payments between its accounts. */
    private static boolean hasOnlyPayouts(PledgeAct act) {
        return Evidence.journal(act).stream()
                .allMatch(each -> JournalPage.remittance(each).isPresent());
    }

    private boolean shows(Payload.Configure vote) {
        return vote.setting() == Setting.TREASURY
                || vote.member().map(Address::of).stream().allMatch(this::shows);
    }

    private static boolean hasOnlyNames(Inheritance.Part part) {
        Inheritance.Books removed =
                new Inheritance.Books(List.of(), part.books().removed(), List.of(), List.of());
        return part.equals(new Inheritance.Part(List.of(), part.members(), List.of(), removed));
    }
}
