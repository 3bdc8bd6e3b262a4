package org.kindling.peer.shell.api.answer;

import java.util.List;
import org.kindling.api.ledger.KeysSummary;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.protocol.internal.PayloadCases;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberName;

/** Summarises the payload of a transaction. */
record PayloadAnswers(LedgerAnswers ledger, Transaction transaction) implements PayloadCases<PayloadSummary> {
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

    @Override
    public PayloadSummary setKeys(PayloadV2.SetKeys payload) {
        return new PayloadSummary.SetKeys(KeysSummary.of(payload.keys()));
    }

    @Override
    public PayloadSummary recoverKeys(PayloadV2.RecoverKeys payload) {
        KeyRecovery.Content content = payload.recovery().content();
        return new PayloadSummary.RecoverKeys(new PayloadSummary.RecoveredAccount(
                ledger.address(Address.of(content.account())),
                content.signers().needed(),
                content.signers().keys(),
                MemberAnswers.approvers(payload.recovery().approvals())));
    }

    @Override
    public PayloadSummary ready(PayloadV2.Ready payload) {
        return new PayloadSummary.Ready(transaction.body().sender());
    }

    @Override
    public PayloadSummary renewSecret(PayloadV2.RenewSecret payload) {
        return new PayloadSummary.RenewSecret(transaction.body().sender());
    }

    @Override
    public PayloadSummary rename(PayloadV2.Rename payload) {
        return new PayloadSummary.Rename(payload.member(), MemberName.shown(payload.name()));
    }

    @Override
    public PayloadSummary inherit(PayloadV2.Inherit payload) {
        Inheritance.Part part = payload.part();
        return new PayloadSummary.Inherit(new PayloadSummary.InheritedPart(
                part.balances().size(),
                part.units().units(),
                part.members().size(),
                part.keys().size()));
    }
}
