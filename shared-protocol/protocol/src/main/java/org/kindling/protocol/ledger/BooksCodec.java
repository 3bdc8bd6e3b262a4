package org.kindling.protocol.ledger;

import static org.kindling.protocol.CanonicalForm.bytes;
import static org.kindling.protocol.CanonicalForm.schema;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.kindling.protocol.CanonicalForm;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.schema.AnswerRequestMessage;
import org.kindling.protocol.schema.AskMessage;
import org.kindling.protocol.schema.BookingMessage;
import org.kindling.protocol.schema.CollectMessage;
import org.kindling.protocol.schema.ConfigureMessage;
import org.kindling.protocol.schema.CosignMessage;
import org.kindling.protocol.schema.PaymentMessage;
import org.kindling.protocol.schema.PaymentRequestMessage;
import org.kindling.protocol.schema.PurposeMessage;
import org.kindling.protocol.schema.ScheduleMessage;
import org.kindling.protocol.schema.ShareMessage;

/** Converts bookings, requests and settings to and from their messages. */
final class BooksCodec {
    static final CanonicalForm<PaymentRequestMessage, Request> REQUEST = new CanonicalForm<>(
            "request", 1_024, PaymentRequestMessage.getDefaultInstance(), BooksCodec::request, Request::encoded);

    /** The code of each is its position, counted from 1. */
    private static final List<Payload.Answer.Action> ACTIONS = List.of(
            Payload.Answer.Action.ACCEPT,
            Payload.Answer.Action.DECLINE,
            Payload.Answer.Action.WITHDRAW,
            Payload.Answer.Action.STOP);

    private BooksCodec() {}

    static PaymentMessage toSchema(Payment payment) {
        return PaymentMessage.newBuilder()
                .setTo(schema(payment.to().bytes()))
                .setAmount(payment.amount().units())
                .build();
    }

    static BookingMessage toSchema(Payload.Booking booking) {
        BookingMessage.Builder out = BookingMessage.newBuilder().setPurpose(toSchema(booking.purpose()));
        booking.payments().forEach(payment -> out.addPayments(toSchema(payment)));
        booking.corrects().ifPresent(id -> out.setCorrects(schema(id.bytes())));
        booking.once().ifPresent(mark -> out.setOnce(schema(mark.bytes())));
        return out.build();
    }

    static Payload.Booking booking(BookingMessage in, List<Payment> payments) {
        return new Payload.Booking(payments, purpose(in.getPurpose()), hash(in.getCorrects()), hash(in.getOnce()));
    }

    static AskMessage toSchema(Payload.Ask ask) {
        AskMessage.Builder out = AskMessage.newBuilder()
                .setPurpose(toSchema(ask.purpose()))
                .setSchedule(toSchema(ask.schedule()))
                .setSerial(ask.serial());
        for (Payload.Ask.Share share : ask.shares()) {
            out.addShares(ShareMessage.newBuilder()
                    .setPayer(schema(share.payer().bytes()))
                    .setAmount(share.amount().units()));
        }
        return out.build();
    }

    static Payload.Ask ask(AskMessage in) {
        return new Payload.Ask(
                in.getSharesList().stream()
                        .map(share -> new Payload.Ask.Share(
                                new PublicKey(bytes(share.getPayer())), Amount.of(share.getAmount())))
                        .toList(),
                purpose(in.getPurpose()),
                schedule(in.getSchedule()),
                in.getSerial());
    }

    static AnswerRequestMessage toSchema(Payload.Answer answer) {
        return AnswerRequestMessage.newBuilder()
                .setRequest(toSchema(answer.request()))
                .setAction(ACTIONS.indexOf(answer.action()) + 1)
                .build();
    }

    static Payload.Answer answer(AnswerRequestMessage in) {
        int code = in.getAction();
        Check.argument(code >= 1 && code <= ACTIONS.size(), "no answer has the code %s", code);
        return new Payload.Answer(request(in.getRequest()), ACTIONS.get(code - 1));
    }

    static CollectMessage toSchema(Payload.Collect collect) {
        return CollectMessage.newBuilder()
                .setOrder(toSchema(collect.order()))
                .setFirst(collect.first())
                .setPeriods(collect.periods())
                .build();
    }

    static Payload.Collect collect(CollectMessage in) {
        return new Payload.Collect(request(in.getOrder()), in.getFirst(), in.getPeriods());
    }

    static ConfigureMessage toSchema(Payload.Configure vote) {
        Payload.Configure configure = vote.asEncoded();
        ConfigureMessage.Builder out = ConfigureMessage.newBuilder()
                .setSetting(configure.setting().code())
                .setValue(configure.value().orElse(-1) + 1);
        configure.member().ifPresent(key -> out.setMember(schema(key.bytes())));
        return out.build();
    }

    static Payload.Configure configure(ConfigureMessage in) {
        return new Payload.Configure(
                        Setting.of(in.getSetting()),
                        in.getMember().isEmpty() ? Optional.empty() : Optional.of(new PublicKey(bytes(in.getMember()))),
                        in.getValue() == 0 ? OptionalLong.empty() : OptionalLong.of(in.getValue() - 1))
                .asMeant();
    }

    static CosignMessage toSchema(Payload.Cosign cosign) {
        CosignMessage.Builder out =
                CosignMessage.newBuilder().setAccount(schema(cosign.account().bytes()));
        return cosign.answer()
                .map(answer -> out.setAnswer(toSchema(answer)))
                .orElseGet(() -> out.setAsk(toSchema((Payload.Ask) cosign.act())))
                .build();
    }

    static Payload.Cosign cosign(CosignMessage in) {
        return new Payload.Cosign(
                new PublicKey(bytes(in.getAccount())), in.hasAsk() ? ask(in.getAsk()) : answer(in.getAnswer()));
    }

    static PaymentRequestMessage toSchema(Request request) {
        return PaymentRequestMessage.newBuilder()
                .setPayer(schema(request.payer().bytes()))
                .setPayee(schema(request.payee().bytes()))
                .setAmount(request.amount().units())
                .setPurpose(toSchema(request.purpose()))
                .setSchedule(toSchema(request.schedule()))
                .setSerial(request.serial())
                .setCorrects(request.corrects().map(id -> schema(id.bytes())).orElse(ByteString.EMPTY))
                .setOnce(request.once().map(mark -> schema(mark.bytes())).orElse(ByteString.EMPTY))
                .build();
    }

    static Request request(PaymentRequestMessage in) {
        return new Request(
                new PublicKey(bytes(in.getPayer())),
                new Address(bytes(in.getPayee())),
                Amount.of(in.getAmount()),
                purpose(in.getPurpose()),
                schedule(in.getSchedule()),
                in.getSerial(),
                hash(in.getCorrects()),
                hash(in.getOnce()));
    }

    private static PurposeMessage toSchema(Purpose purpose) {
        return PurposeMessage.newBuilder()
                .setKind(purpose.kind().code())
                .setCategory(purpose.category())
                .setReference(purpose.reference())
                .build();
    }

    private static Purpose purpose(PurposeMessage in) {
        return new Purpose(Purpose.Kind.of(in.getKind()), in.getCategory(), in.getReference());
    }

    private static ScheduleMessage toSchema(Schedule schedule) {
        return ScheduleMessage.newBuilder()
                .setFirstDay(schedule.firstDay())
                .setZone(schedule.zoneMinutes() + Schedule.ZONE_MINUTES_MAX)
                .setMonths(schedule.months())
                .setPeriods(schedule.periods())
                .build();
    }

    private static Schedule schedule(ScheduleMessage in) {
        return new Schedule(
                in.getFirstDay(), in.getZone() - Schedule.ZONE_MINUTES_MAX, in.getMonths(), in.getPeriods());
    }

    private static Optional<Hash> hash(ByteString in) {
        return in.isEmpty() ? Optional.empty() : Optional.of(new Hash(bytes(in)));
    }
}
