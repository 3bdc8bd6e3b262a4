package org.kindling.peer.shell.api.answer;

import java.util.List;
import org.kindling.api.ledger.KeysSummary;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberName;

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

    @Override
    public PayloadSummary ofVersion2(PayloadV2 payload) {
        if (payload instanceof PayloadV2.SetKeys change) {
            return new PayloadSummary.SetKeys(KeysSummary.of(change.keys()));
        }
        if (payload instanceof PayloadV2.Rename rename) {
            return new PayloadSummary.Rename(rename.member(), MemberName.shown(rename.name()));
        }
        if (payload instanceof PayloadV2.RecoverKeys recover) {
            KeyRecovery.Content content = recover.recovery().content();
            return new PayloadSummary.RecoverKeys(new PayloadSummary.RecoveredAccount(
                    ledger.address(Address.of(content.account())),
                    content.signers().needed(),
                    content.signers().keys(),
                    MemberAnswers.approvers(recover.recovery().approvals())));
        }
        if (payload instanceof PayloadV2.Inherit inherit) {
            Inheritance.Part part = inherit.part();
            return new PayloadSummary.Inherit(new PayloadSummary.InheritedPart(
                    part.balances().size(),
                    part.units().units(),
                    part.members().size(),
                    part.keys().size()));
        }
        PublicKey sender = transaction.body().sender();
        return payload instanceof PayloadV2.Ready
                ? new PayloadSummary.Ready(sender)
                : new PayloadSummary.RenewSecret(sender);
    }
}
