package org.kindling.api.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.api.books.BookingSummary;
import org.kindling.api.file.FileRecordSummary;
import org.kindling.api.ledger.KeysSummary;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.api.member.JoinSummary;
import org.kindling.api.member.RoleChange;
import org.kindling.api.member.RoleName;
import org.kindling.api.pledge.PledgeSummary;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.internal.PayloadCases;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberName;

/**
 * Summarises a transaction: for the answers of a peer, and for commands that describe one without a peer.
 *
 * @param prefix of the addresses of its network
 */
public record PayloadSummaries(String prefix, Transaction transaction) implements PayloadCases<PayloadSummary> {
    /** @param reference what the payment is for, if another transaction says that */
    public TransactionSummary whole(Optional<String> reference) {
        Optional<PaymentReference> stored = PaymentReference.in(transaction);
        return new TransactionSummary(
                transaction.id(),
                address(transaction.sender()),
                transaction.body().nonce(),
                transaction.body().fee().units(),
                transaction.body().expiry().value(),
                transaction.sizeBytes(),
                transaction.body().payload().fold(this),
                PaymentReference.within(transaction).or(() -> reference).or(() -> stored.map(PaymentReference::text)),
                transaction.body().validUntil().time(),
                transaction.body().signers().map(any -> approvers(transaction.approvals())),
                BookingSummary.of(transaction.body()));
    }

    private String address(Address address) {
        return address.text(prefix);
    }

    @Override
    public PayloadSummary transfer(Payload.Transfer payload) {
        return paying(payload.payments());
    }

    private PayloadSummary paying(List<Payment> payments) {
        return new PayloadSummary.Transfer(payments.stream()
                .map(payment -> new PayloadSummary.Payment(
                        address(payment.to()), payment.amount().units()))
                .toList());
    }

    @Override
    public PayloadSummary inscription(Payload.Inscription payload) {
        return new PayloadSummary.Inscription(
                PaymentReference.in(transaction).map(PaymentReference::payment),
                payload.content().hex(),
                FileRecord.in(transaction)
                        .map(record ->
                                FileRecordSummary.of(record, transaction.body().sender())));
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
        Grant grant = payload.credential().grant();
        Grant.Content content = grant.content();
        return new PayloadSummary.Join(new JoinSummary(
                transaction.body().sender(),
                RoleName.of(content.role()),
                content.invitation(),
                MemberName.shown(content.name()),
                approvers(grant.approvals())));
    }

    @Override
    public PayloadSummary changeMember(Payload.ChangeMember payload) {
        return new PayloadSummary.ChangeMember(change(payload.change()));
    }

    @Override
    public PayloadSummary setKeys(PayloadV2.SetKeys payload) {
        return new PayloadSummary.SetKeys(KeysSummary.of(payload.keys()));
    }

    @Override
    public PayloadSummary recoverKeys(PayloadV2.RecoverKeys payload) {
        KeyRecovery.Content content = payload.recovery().content();
        return new PayloadSummary.RecoverKeys(new PayloadSummary.RecoveredAccount(
                address(Address.of(content.account())),
                content.signers().needed(),
                content.signers().keys(),
                approvers(payload.recovery().approvals())));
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

    @Override
    public PayloadSummary booking(Payload.Booking payload) {
        return paying(payload.payments());
    }

    @Override
    public PayloadSummary ask(Payload.Ask payload) {
        return new PayloadSummary.Ask(payload.requests(transaction.sender()).stream()
                .map(request -> new PayloadSummary.Asked(
                        request.id(), address(request.from()), request.amount().units()))
                .toList());
    }

    @Override
    public PayloadSummary answer(Payload.Answer payload) {
        return payload.pays()
                ? paying(List.of(
                        new Payment(payload.request().payee(), payload.request().amount())))
                : new PayloadSummary.Answer(Slug.of(payload.action()));
    }

    @Override
    public PayloadSummary collect(Payload.Collect payload) {
        Request order = payload.order();
        return new PayloadSummary.Collect(new PayloadSummary.Collected(
                address(order.from()),
                address(order.payee()),
                payload.amount().units(),
                Optional.of(order.schedule())
                        .filter(Schedule::isRecurring)
                        .map(schedule -> schedule.day(payload.first()).toString()),
                payload.periods()));
    }

    @Override
    public PayloadSummary configure(Payload.Configure payload) {
        return new PayloadSummary.Configure(
                Slug.of(payload.setting()),
                payload.member(),
                payload.value().stream().boxed().findFirst());
    }

    @Override
    public PayloadSummary cosign(Payload.Cosign payload) {
        return new PayloadSummary.Cosign(
                address(Address.of(payload.account())),
                payload.answer().map(answer -> Slug.of(answer.action())).orElse("ask"),
                payload.requests().stream().map(Request::id).toList());
    }

    @Override
    public PayloadSummary pledging(Payload.Pledging payload) {
        return new PayloadSummary.Pledging(summary(payload.act()));
    }

    public PledgeSummary summary(PledgeAct act) {
        List<Movement> movements = Movement.of(transaction.body());
        List<PledgeSummary.Move> moves = new ArrayList<>();
        for (Movement movement : movements) {
            Optional<PledgeAct.Foreigner> foreign = act.foreigner(moves.size());
            moves.add(new PledgeSummary.Move(
                    address(movement.from()),
                    address(movement.to()),
                    movement.amount().units(),
                    Optional.of(movement.purpose().reference()).filter(text -> !text.isEmpty()),
                    foreign.map(other -> other.address().bytes().hex()),
                    foreign.map(other -> MemberName.shown(other.name())).filter(name -> !name.isEmpty())));
        }
        return new PledgeSummary(
                act.word(), act.pledge().id(), address(act.pledge().address()), moves);
    }

    public static RoleChange change(MemberChange change) {
        return new RoleChange(
                change.content().member(),
                RoleName.of(change.content().role()),
                approvers(change.approvals()),
                Optional.of(true).filter(any -> change.content().isNotice()));
    }

    public static List<PublicKey> approvers(List<Recovery.Approval> approvals) {
        return approvals.stream().map(Recovery.Approval::operator).toList();
    }
}
