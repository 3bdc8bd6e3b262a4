package org.kindling.peer.core.chain.payload.books;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.TransactionBody;

/** The payer pays, consents or declines; the payee withdraws; either one stops an order. */
public record AnswerRule(Payload.Answer payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.BOOKS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        return fault(state, context.sender(), consents());
    }

    /**
     * @param account the first key of the account that answers
     * @param consents whether it accepts without paying at once, which needs no earlier request
     */
    Optional<Fault> fault(StateView state, PublicKey account, boolean consents) {
        Request request = payload.request();
        boolean isPayer = account.equals(request.payer());
        boolean isPayee = Address.of(account).equals(request.payee());
        boolean isParty = switch (payload.action()) {
            case ACCEPT, DECLINE -> isPayer;
            case WITHDRAW -> isPayee;
            case STOP -> isPayer || isPayee;
        };
        if (!isParty) {
            return Optional.of(Fault.NOT_A_PARTY);
        }
        if (consents && state.member(request.payer()).isRemoved() && !state.isTreasury(request.payer())) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        Progress progress = state.progress(request);
        if (progress.equals(Progress.NONE)) {
            return consents
                    ? AskRule.newRequestFault(state, request).or(() -> bookingFault(state))
                    : Optional.of(Fault.UNKNOWN_REQUEST);
        }
        boolean waits = progress.stage() == Progress.Stage.OPEN || Mandates.needsConsent(state, request);
        boolean isPossible = switch (payload.action()) {
            case ACCEPT -> waits;
            // A co-signed payment that cannot be collected must not wait for ever.
            case DECLINE ->
                waits || progress.isCollectable() && !request.schedule().isRecurring();
            case WITHDRAW -> progress.isAlive();
            case STOP -> progress.stage() == Progress.Stage.AGREED;
        };
        return isPossible ? bookingFault(state) : Optional.of(Fault.REQUEST_CLOSED);
    }

    /** What would keep a booking from making the same single payment. */
    private Optional<Fault> bookingFault(StateView state) {
        Request request = payload.request();
        if (!payload.pays()) {
            return Optional.empty();
        }
        // An earlier consent has used the mark for this very request.
        return request.once()
                        .filter(mark -> state.isBooked(request.from(), mark)
                                && !state.progress(request).isCollectable())
                        .isPresent()
                ? Optional.of(Fault.ALREADY_BOOKED)
                : BookingRule.debtFault(state, request.purpose(), payments());
    }

    private boolean consents() {
        return payload.action() == Payload.Answer.Action.ACCEPT && !payload.pays();
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        Request request = payload.request();
        Progress before = state.progress(request);
        if (consents()) {
            if (state.has(Feature.MANDATES)) {
                Mandates.signersOf(context.transaction()).forEach(key -> state.cosign(request, key));
            }
            state.agree(request);
            return;
        }
        Progress after = switch (payload.action()) {
            case ACCEPT -> before.paying(1);
            case DECLINE -> before.ended(Progress.Stage.DECLINED);
            case WITHDRAW -> before.ended(Progress.Stage.WITHDRAWN);
            case STOP -> before.stopped(request.schedule(), stopMillis(state, context));
        };
        state.setProgress(request, after);
        if (payload.pays() || before.isCollectable() && !after.isCollectable()) {
            state.setBooked(request, payload.pays());
        }
    }

    /** One signer of the payee cannot waive arrears, so its stop does not reach back. */
    private long stopMillis(StateView state, RuleContext context) {
        TransactionBody body = context.transaction().body();
        return body.payload() instanceof Payload.Cosign vote
                        && !vote.account().equals(payload.request().payer())
                ? state.clockMillis()
                : Mandates.stopMillis(state, payload.request(), body.validUntil());
    }

    @Override
    public List<Payment> payments() {
        return payload.pays()
                ? List.of(
                        new Payment(payload.request().payee(), payload.request().amount()))
                : List.of();
    }
}
