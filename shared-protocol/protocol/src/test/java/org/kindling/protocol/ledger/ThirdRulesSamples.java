package org.kindling.protocol.ledger;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.kindling.protocol.Samples;
import org.kindling.protocol.internal.EntryKind;

/** What version 3 of the rules adds to transactions. Key 1 is the treasury, and key 2 owes dues. */
public final class ThirdRulesSamples {
    private static final Purpose DUES = new Purpose(Purpose.Kind.DUES, "Rowing", "Dues 2027");
    private static final Schedule MONTHLY =
            Schedule.every(1, LocalDate.of(2_027, 1, 31), LocalDate.of(2_027, 12, 31), ZoneId.of("+01:00"));

    public static final Request ORDER =
            new Request(Samples.key(2).publicKey(), Samples.address(1), Amount.of(1_000), DUES, MONTHLY, 77);

    private ThirdRulesSamples() {}

    /** One transaction of each new payload, by the name of its vector. */
    public static Map<String, Transaction> payloads() {
        Map<String, Transaction> all = new LinkedHashMap<>();
        all.put(
                "booking",
                Samples.signed(
                        15,
                        new Payload.Booking(
                                List.of(new Payment(Samples.address(2), Amount.of(2_550))),
                                new Purpose(Purpose.Kind.DEPOSIT, "Bank", "Zoë, January"),
                                Optional.of(Samples.hash(29)),
                                Optional.of(Samples.hash(30)))));
        all.put(
                "ask",
                Samples.signed(
                        16,
                        new Payload.Ask(
                                List.of(
                                        new Payload.Ask.Share(ORDER.payer(), ORDER.amount()),
                                        new Payload.Ask.Share(Samples.key(3).publicKey(), Amount.of(500))),
                                DUES,
                                MONTHLY,
                                ORDER.serial())));
        all.put("answer", Samples.signed(17, new Payload.Answer(ORDER, Payload.Answer.Action.STOP)));
        all.put(
                "collect",
                new TransactionBody(
                                Samples.spec().id(),
                                Samples.spec().rulesId(),
                                ORDER.collector().publicKey(),
                                1,
                                Amount.ZERO,
                                Height.of(Samples.NOW_MILLIS),
                                new Payload.Collect(ORDER, 1, 2))
                        .sign(ORDER.collector()));
        all.put(
                "configure",
                Samples.signed(
                        18,
                        new Payload.Configure(
                                Setting.CREDIT_LIMIT, Optional.of(ORDER.payer()), OptionalLong.of(5_000))));
        all.put(
                "cosign",
                Samples.signed(
                        20,
                        new Payload.Cosign(ORDER.payer(), new Payload.Answer(ORDER, Payload.Answer.Action.ACCEPT))));
        return all;
    }

    /** A part of a fork with a debt, a former member, an order and an entry. */
    public static Transaction inheritedBooks() {
        Progress progress = new Progress(Progress.Stage.AGREED, 3, 12, 0);
        return Samples.signed(
                19,
                new PayloadV2.Inherit(
                        new Inheritance.Part(new Inheritance.Books(
                                List.of(new Payment(ORDER.from(), Amount.of(350))),
                                List.of(new Inheritance.Member(Samples.key(3).publicKey(), "Ben")),
                                List.of(ORDER),
                                List.of(new Inheritance.Entry(
                                        EntryKind.REQUEST.at(ORDER.from(), ORDER.id()), progress.stored())))),
                        List.of()));
    }
}
