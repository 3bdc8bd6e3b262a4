package org.kindling.protocol.internal;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.MemberChange;

/** Finds one kind of payload, for callers that no other kind concerns; the others use {@link PayloadKind}. */
public final class Payloads {

    private Payloads() {}

    /** Whether it collects dues. The state does not know those paid by hand, so it cannot judge such a claim. */
    public static boolean collectsDues(Transaction transaction) {
        return transaction.body().payload() instanceof Payload.Collect claim
                && claim.order().purpose().kind() == Purpose.Kind.DUES;
    }

    public static Optional<Payload.Transfer> transfer(Payload payload) {
        return payload instanceof Payload.Transfer transfer ? Optional.of(transfer) : Optional.empty();
    }

    public static boolean isTransfer(Transaction transaction) {
        return transfer(transaction.body().payload()).isPresent();
    }

    /** Whether it only pays, so that other such payments of its sender affect it only by their cost and their marks. */
    public static boolean isPlainPayment(Payload payload) {
        return payload instanceof Payload.Transfer
                || payload instanceof Payload.Booking booking
                        && booking.purpose().kind() != Purpose.Kind.WRITE_OFF;
    }

    /** The mark of its sender that a payload uses up. */
    public static Optional<Hash> mark(Payload payload) {
        return payload instanceof Payload.Answer answer && answer.pays()
                ? answer.request().once()
                : booking(payload).flatMap(Payload.Booking::once);
    }

    /** The payments of a transfer; none for other transactions. */
    public static List<Payment> payments(Transaction transaction) {
        return transfer(transaction.body().payload())
                .map(Payload.Transfer::payments)
                .orElse(List.of());
    }

    /** The requests that a transaction opens, or is about. */
    public static List<Request> requests(TransactionBody body) {
        Payload payload = body.payload();
        return switch (PayloadKind.of(payload)) {
            case ASK -> ((Payload.Ask) payload).requests(Address.of(body.sender()));
            case ANSWER -> List.of(((Payload.Answer) payload).request());
            case COLLECT -> List.of(((Payload.Collect) payload).order());
            case COSIGN -> ((Payload.Cosign) payload).requests();
            case INHERIT -> ((PayloadV2.Inherit) payload).part().books().requests();
            case TRANSFER,
                    INSCRIPTION,
                    NOTARISATION,
                    STAKE,
                    UNSTAKE,
                    WITHDRAWAL,
                    EXCLUSION,
                    JOIN,
                    CHANGE_MEMBER,
                    SET_KEYS,
                    RECOVER_KEYS,
                    READY,
                    RENEW_SECRET,
                    RENAME,
                    BOOKING,
                    CONFIGURE,
                    PLEDGING -> List.of();
        };
    }

    /** The answer of an account, or of one of its signers. */
    public static Optional<Payload.Answer> answer(Payload payload) {
        if (payload instanceof Payload.Cosign vote) {
            return vote.answer();
        }
        return payload instanceof Payload.Answer answer ? Optional.of(answer) : Optional.empty();
    }

    public static Optional<Payload.Booking> booking(Payload payload) {
        return payload instanceof Payload.Booking booking ? Optional.of(booking) : Optional.empty();
    }

    /** The hash that a payload notarises. */
    public static Optional<Hash> document(Payload payload) {
        return payload instanceof Payload.Notarisation given ? Optional.of(given.document()) : Optional.empty();
    }

    /** The credential with which a payload admits its sender. */
    public static Optional<Credential> credential(Payload payload) {
        return payload instanceof Payload.Join join ? Optional.of(join.credential()) : Optional.empty();
    }

    /** What administrators decide about a member with a transaction. */
    public static Optional<MemberChange> decision(Transaction transaction) {
        return decision(transaction.body().payload());
    }

    public static Optional<MemberChange> decision(Payload payload) {
        return payload instanceof Payload.ChangeMember change ? Optional.of(change.change()) : Optional.empty();
    }

    /** The statement with which a transaction excludes validators. */
    public static Optional<Recovery> exclusion(Transaction transaction) {
        return transaction.body().payload() instanceof Payload.GoOn goOn
                ? Optional.of(goOn.recovery())
                : Optional.empty();
    }

    /** What a payload does with a tab or a partnership. */
    public static Optional<PledgeAct> pledgeAct(Payload payload) {
        return payload instanceof Payload.Pledging pledging ? Optional.of(pledging.act()) : Optional.empty();
    }

    /** The acts that describe the pledges which a fork inherits. */
    public static List<PledgeAct> inheritedPledges(Payload payload) {
        return payload instanceof PayloadV2.Inherit inherit
                ? inherit.part().books().pledges()
                : List.of();
    }

    /** Whether this transaction of a block only hides its neighbour. No other inscription can have the expiry 0. */
    public static boolean isSalt(Transaction transaction) {
        return transaction.body().expiry().isGenesis() && transaction.body().payload() instanceof Payload.Inscription;
    }
}
