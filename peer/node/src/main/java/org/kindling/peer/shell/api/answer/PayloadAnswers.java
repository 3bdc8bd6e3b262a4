package org.kindling.peer.shell.api.answer;

import java.util.List;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;

/** Summarises the payload of a transaction. */
record PayloadAnswers(LedgerAnswers ledger, Transaction transaction) implements Payload.Cases<PayloadSummary> {
    @Override
    public PayloadSummary transfer(Payload.Transfer payload) {
        return new PayloadSummary.Transfer(payload.payments().stream()
                .map(payment -> new PayloadSummary.Payment(
                        ledger.address(payment.to()), payment.amount().units()))
                .toList());
    }

    @Override
    public PayloadSummary inscription(Payload.Inscription payload) {
        return new PayloadSummary.Inscription(
                PaymentReference.in(transaction).map(PaymentReference::payment),
                payload.content().hex());
    }

    @Override
    public PayloadSummary notarisation(Payload.Notarisation payload) {
        return new PayloadSummary.Notarisation(payload.document());
    }

    @Override
    public PayloadSummary stake(Payload.Stake payload) {
        return new PayloadSummary.Stake(payload.amount().units(), payload.validator());
    }

    @Override
    public PayloadSummary unstake(Payload.Unstake payload) {
        return new PayloadSummary.Unstake(payload.amount().units(), payload.validator());
    }

    @Override
    public PayloadSummary withdrawal(Payload.Withdrawal payload) {
        return new PayloadSummary.Withdrawal(
                payload.amount().units(), payload.unstaked().value(), payload.validator());
    }

    @Override
    public PayloadSummary goOn(Payload.GoOn payload) {
        return new PayloadSummary.Recovery(
                List.copyOf(payload.recovery().content().absent()));
    }

    @Override
    public PayloadSummary join(Payload.Join payload) {
        return new PayloadSummary.Join(MemberAnswers.joined(transaction.body().sender(), payload));
    }

    @Override
    public PayloadSummary changeMember(Payload.ChangeMember payload) {
        return new PayloadSummary.ChangeMember(MemberAnswers.change(payload.change()));
    }
}
