package org.kindling.protocol.ledger;

import static org.kindling.protocol.CanonicalForm.schema;

import java.util.Arrays;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.membership.KeysCodec;
import org.kindling.protocol.membership.MembershipCodec;
import org.kindling.protocol.schema.InheritMessage;
import org.kindling.protocol.schema.NamedMemberMessage;
import org.kindling.protocol.schema.PaymentMessage;
import org.kindling.protocol.schema.PledgingMessage;
import org.kindling.protocol.schema.ReadyMessage;
import org.kindling.protocol.schema.StakeMessage;
import org.kindling.protocol.schema.TransactionBodyMessage;
import org.kindling.protocol.schema.TransferMessage;
import org.kindling.protocol.schema.WithdrawalMessage;

/** Sets the payload in the message of a transaction. */
record PayloadWriter(TransactionBodyMessage.Builder out) implements Payload.Cases<TransactionBodyMessage.Builder> {
    /** A payload as programs get it that do not know its kind: the start of its encoding. */
    static Payload.Inscription asInscription(Payload payload) {
        byte[] encoded = payload.fold(new PayloadWriter(TransactionBodyMessage.newBuilder()))
                .build()
                .toByteArray();
        return new Payload.Inscription(
                Bytes.wrap(Arrays.copyOf(encoded, Math.min(encoded.length, Payload.Inscription.BYTES_MAX))));
    }

    @Override
    public TransactionBodyMessage.Builder transfer(Payload.Transfer transfer) {
        TransferMessage.Builder list = TransferMessage.newBuilder();
        for (Payment payment : transfer.payments()) {
            list.addPayments(PaymentMessage.newBuilder()
                    .setTo(schema(payment.to().bytes()))
                    .setAmount(payment.amount().units()));
        }
        transfer.reference().ifPresent(list::setReference);
        return out.setTransfer(list);
    }

    @Override
    public TransactionBodyMessage.Builder inscription(Payload.Inscription inscription) {
        return out.setInscription(schema(inscription.content()));
    }

    @Override
    public TransactionBodyMessage.Builder notarisation(Payload.Notarisation notarisation) {
        return out.setNotarisation(schema(notarisation.document().bytes()));
    }

    @Override
    public TransactionBodyMessage.Builder stake(Payload.Stake stake) {
        return out.setStake(stake(stake.validator(), stake.amount()));
    }

    @Override
    public TransactionBodyMessage.Builder unstake(Payload.Unstake unstake) {
        return out.setUnstake(stake(unstake.validator(), unstake.amount()));
    }

    @Override
    public TransactionBodyMessage.Builder goOn(Payload.GoOn goOn) {
        return out.setRecovery(LedgerCodec.toSchema(goOn.recovery()));
    }

    @Override
    public TransactionBodyMessage.Builder join(Payload.Join join) {
        return out.setJoin(MembershipCodec.toSchema(join.credential()));
    }

    @Override
    public TransactionBodyMessage.Builder changeMember(Payload.ChangeMember change) {
        return out.setMemberChange(MembershipCodec.toSchema(change.change()));
    }

    @Override
    public TransactionBodyMessage.Builder setKeys(PayloadV2.SetKeys payload) {
        return out.setSetKeys(KeysCodec.toSchema(payload.keys()));
    }

    @Override
    public TransactionBodyMessage.Builder recoverKeys(PayloadV2.RecoverKeys payload) {
        return out.setRecoverKeys(KeysCodec.toSchema(payload.recovery()));
    }

    @Override
    public TransactionBodyMessage.Builder ready(PayloadV2.Ready payload) {
        return out.setReady(ReadyMessage.getDefaultInstance());
    }

    @Override
    public TransactionBodyMessage.Builder renewSecret(PayloadV2.RenewSecret payload) {
        return out.setNewSecret(schema(payload.secret().bytes()));
    }

    @Override
    public TransactionBodyMessage.Builder rename(PayloadV2.Rename payload) {
        return out.setRename(NamedMemberMessage.newBuilder()
                .setKey(schema(payload.member().bytes()))
                .setName(payload.name()));
    }

    @Override
    public TransactionBodyMessage.Builder inherit(PayloadV2.Inherit payload) {
        return out.setInherit(InheritMessage.newBuilder()
                .setPart(InheritanceCodec.toSchema(payload.part()))
                .addAllSiblings(payload.siblings().stream()
                        .map(hash -> schema(hash.bytes()))
                        .toList()));
    }

    @Override
    public TransactionBodyMessage.Builder booking(Payload.Booking payload) {
        return out.setBooking(BooksCodec.toSchema(payload));
    }

    @Override
    public TransactionBodyMessage.Builder ask(Payload.Ask payload) {
        return out.setAsk(BooksCodec.toSchema(payload));
    }

    @Override
    public TransactionBodyMessage.Builder answer(Payload.Answer payload) {
        return out.setAnswer(BooksCodec.toSchema(payload));
    }

    @Override
    public TransactionBodyMessage.Builder collect(Payload.Collect payload) {
        return out.setCollect(BooksCodec.toSchema(payload));
    }

    @Override
    public TransactionBodyMessage.Builder configure(Payload.Configure payload) {
        return out.setConfigure(BooksCodec.toSchema(payload));
    }

    @Override
    public TransactionBodyMessage.Builder cosign(Payload.Cosign payload) {
        return out.setCosign(BooksCodec.toSchema(payload));
    }

    @Override
    public TransactionBodyMessage.Builder pledging(Payload.Pledging payload) {
        return out.setPledging(PledgingMessage.newBuilder()
                .setAct(PledgeCodec.toSchema(payload.act()))
                .setFree(payload.isFree()));
    }

    private static StakeMessage.Builder stake(PublicKey validator, Amount amount) {
        return StakeMessage.newBuilder().setValidator(schema(validator.bytes())).setAmount(amount.units());
    }

    @Override
    public TransactionBodyMessage.Builder withdrawal(Payload.Withdrawal withdrawal) {
        return out.setWithdrawal(WithdrawalMessage.newBuilder()
                .setValidator(schema(withdrawal.validator().bytes()))
                .setUnstaked(withdrawal.unstaked().value())
                .setAmount(withdrawal.amount().units()));
    }
}
