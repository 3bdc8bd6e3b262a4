package org.kindling.club;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.club.ExampleClub.CLUB;
import static org.kindling.club.ExampleClub.address;
import static org.kindling.club.ExampleClub.key;
import static org.kindling.club.ExampleClub.name;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.api.json.Json;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;

/** Dues, write-offs, removals and handovers, by the cases that the wallet's copy also passes. */
final class PlansTest {
    private static final Path CASES = Path.of("../web/src/test/resources/plans.json");
    private static final Purpose WRITE_OFF = Purpose.of(Purpose.Kind.WRITE_OFF, "");

    record Cases(List<DuesCase> dues, List<MemberCase> writeOff, List<MemberCase> removal, List<MemberCase> handover) {}

    record DuesCase(
            String name, ExampleClub.View view, DuesWish wish, List<String> payloads, List<String> objections) {}

    record DuesWish(
            List<String> payers,
            long amount,
            String first,
            int periods,
            Optional<Integer> months,
            Optional<String> category,
            Optional<Boolean> replaces,
            Optional<Boolean> asksAgain) {}

    record MemberCase(
            String name, ExampleClub.View view, MemberWish wish, List<String> payloads, List<String> objections) {}

    record MemberWish(
            String member,
            Optional<Long> amount,
            Optional<Boolean> force,
            Optional<Boolean> writeOff,
            Optional<String> successor) {}

    private static Cases cases() throws Exception {
        return Json.read(Files.readString(CASES), Cases.class);
    }

    @TestFactory
    Stream<DynamicTest> dues() throws Exception {
        return DynamicTest.stream(cases().dues().stream(), DuesCase::name, each -> {
            ExampleClub club = new ExampleClub(each.view());
            DuesWish wish = each.wish();

            Plan<DuesPlan.Finding> plan = DuesPlan.of(
                    club,
                    new DuesPlan.Wish(
                            Address.of(CLUB),
                            wish.payers().stream()
                                    .map(payer -> new Payload.Ask.Share(key(payer), Amount.of(wish.amount())))
                                    .toList(),
                            new Purpose(Purpose.Kind.DUES, wish.category().orElse(""), ""),
                            ExampleClub.schedule(wish.first(), wish.months(), wish.periods()),
                            wish.replaces().isPresent(),
                            wish.asksAgain().isPresent()));

            assertThat(payloads(plan, club)).isEqualTo(each.payloads());
            assertThat(objections(plan, PlansTest::words)).isEqualTo(each.objections());
        });
    }

    @TestFactory
    Stream<DynamicTest> writeOff() throws Exception {
        return DynamicTest.stream(cases().writeOff().stream(), MemberCase::name, each -> {
            ExampleClub club = new ExampleClub(each.view());
            MemberWish wish = each.wish();

            Plan<WriteOffPlan.Reason> plan = WriteOffPlan.of(
                    club,
                    new WriteOffPlan.Wish(
                            address(wish.member()),
                            wish.amount().map(Amount::of),
                            WRITE_OFF,
                            wish.force().isPresent()));

            assertThat(payloads(plan, club)).isEqualTo(each.payloads());
            assertThat(objections(plan, Slug::of)).isEqualTo(each.objections());
        });
    }

    @TestFactory
    Stream<DynamicTest> removal() throws Exception {
        return DynamicTest.stream(cases().removal().stream(), MemberCase::name, each -> {
            ExampleClub club = new ExampleClub(each.view());
            MemberWish wish = each.wish();

            Plan<RemovalPlan.Finding> plan = RemovalPlan.of(
                    club,
                    new RemovalPlan.Wish(
                            key(wish.member()),
                            wish.writeOff().isPresent(),
                            wish.force().isPresent()));

            assertThat(payloads(plan, club)).isEqualTo(each.payloads());
            assertThat(objections(plan, found -> Slug.of(found.reason()) + " " + name(found.account())))
                    .isEqualTo(each.objections());
        });
    }

    @TestFactory
    Stream<DynamicTest> handover() throws Exception {
        return DynamicTest.stream(cases().handover().stream(), MemberCase::name, each -> {
            ExampleClub club = new ExampleClub(each.view());
            String leaving = each.wish().member();
            String successor = each.wish().successor().orElseThrow();

            HandoverPlan plan = HandoverPlan.of(club, key(leaving), key(successor));

            List<String> steps = new ArrayList<>(payloads(plan.change(), club));
            assertThat(plan.signers().stream()).hasSameSizeAs(steps);
            plan.promotion()
                    .ifPresent(role -> steps.add(
                            0,
                            "role " + name(club.signers(key(successor)).keys().get(0)) + " " + Slug.of(role)));
            plan.demotion().ifPresent(role -> steps.add("role " + leaving + " " + Slug.of(role)));
            assertThat(steps).isEqualTo(each.payloads());
            assertThat(objections(plan.change(), found -> Slug.of(found.reason()) + " " + name(found.key())))
                    .isEqualTo(each.objections());
        });
    }

    @ParameterizedTest
    @CsvSource({"DUES, 1, true", "DUES, 0, false", "PAYMENT, 1, false"})
    void onlyRecurringDuesAreAskedForOnce(Purpose.Kind kind, int months, boolean isCovered) {
        assertThat(DuesPlan.covers(Purpose.of(kind, ""), new Schedule(1, 0, months, 1)))
                .isEqualTo(isCovered);
    }

    @Test
    void aWriteOffIsFoundInABookingAndInAConsent() {
        Payload.Booking booking = Payload.Booking.to(address("Ben"), Amount.of(5), WRITE_OFF);
        Request request = Request.of(CLUB, booking, 0);

        assertThat(WriteOffPlan.in(booking)).isEqualTo(booking.payments());
        assertThat(WriteOffPlan.in(new Payload.Answer(request, Payload.Answer.Action.ACCEPT)))
                .isEqualTo(booking.payments());
        assertThat(WriteOffPlan.in(new Payload.Answer(request, Payload.Answer.Action.DECLINE)))
                .isEmpty();
        assertThat(WriteOffPlan.in(Payload.Booking.to(address("Ben"), Amount.of(5), Purpose.NONE)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"6, 1, false", "7, 1, true", "99, 1, true", "1, 2, true"})
    void aConsentWritesOffOnlyWhatIsCertainNow(long units, int periods, boolean isUncertain) throws Exception {
        ExampleClub club = ExampleClub.of("""
                {'accounts': [{'name': 'Ben', 'debt': 10}],
                 'tabs': [{'payer': 'Ben', 'payee': 'Anna', 'amount': 4, 'paid': 0}]}""");
        Schedule schedule = periods == 1 ? Schedule.ONCE : new Schedule(20_000, 0, 1, periods);
        Function<String, Payload> consent = name -> new Payload.Answer(
                new Request(CLUB, address(name), Amount.of(units), WRITE_OFF, schedule, 0),
                Payload.Answer.Action.ACCEPT);

        assertThat(WriteOffPlan.isUncertain(club, consent.apply("Ben"))).isEqualTo(isUncertain);
        assertThat(WriteOffPlan.isUncertain(club, consent.apply("Anna")))
                .as("without a debt so far")
                .isEqualTo(periods > 1);
    }

    @ParameterizedTest
    @CsvSource({"write-off, active, 0, 1", "write-off, active, 2, 7", "write-off, open, 0, 10", "expense, active, 0, 10"
    })
    void anAgreedWriteOffCountsBeforeItIsCollected(String kind, String state, int paid, long certain) throws Exception {
        ExampleClub club = ExampleClub.of("""
                {'accounts': [{'name': 'Ben', 'debt': 10}],
                 'orders': [{'payer': 'Club', 'payee': 'Ben', 'amount': 3, 'first': '2027-01-01', 'periods': 3,
                             'kind': '%s', 'state': '%s', 'paid': %d}]}""".formatted(kind, state, paid));

        assertThat(WriteOffPlan.certain(club, address("Ben"), 10)).isEqualTo(certain);
        assertThat(WriteOffPlan.certain(club, address("Ben"), 20))
                .as("after an older reading")
                .isEqualTo(certain);
    }

    @Test
    void aLaterKeyOfAMemberIsNamedWithThePresentAccountsForWhichItSigns() throws Exception {
        ExampleClub club = ExampleClub.of("""
                {'accounts': [{'name': 'Ben', 'signers': ['Anna', 'new', 'own']},
                              {'name': 'Club', 'signers': ['new'], 'role': 'none'},
                              {'name': 'Cleo', 'signers': ['new']},
                              {'name': 'Dora', 'signers': ['new'], 'role': 'none'}]}""");

        assertThat(RemovalPlan.sharedKeys(club, key("Ben"))).isEqualTo(Map.of(key("new"), List.of(CLUB, key("Cleo"))));
        assertThat(RemovalPlan.sharedKeys(club, CLUB)).isEmpty();
        assertThat(RemovalPlan.sharedKeys(club, key("new"))).isEmpty();
    }

    private static <O extends Objection> List<String> objections(Plan<O> plan, Function<O, String> words) {
        return plan.objections().stream()
                .map(each -> words.apply(each) + (each.refuses() ? "!" : ""))
                .toList();
    }

    private static List<String> payloads(Plan<?> plan, ExampleClub club) {
        return plan.payloads().stream().map(payload -> words(payload, club)).toList();
    }

    private static String words(DuesPlan.Finding found) {
        return Slug.of(found.reason()) + " " + name(found.payer())
                + found.gap()
                        .map(gap -> " " + gap.first() + " " + gap.last() + (gap.isAvoidable() ? " avoidable" : ""))
                        .orElse("");
    }

    private static String words(Payload payload, ExampleClub club) {
        if (payload instanceof Payload.Ask ask) {
            return "ask " + words(ask.requests(Address.of(CLUB)));
        }
        if (payload instanceof Payload.Answer answer) {
            return Slug.of(answer.action()) + " " + words(List.of(answer.request()));
        }
        if (payload instanceof Payload.Booking booking) {
            return Slug.of(booking.purpose().kind()) + " "
                    + club.text(booking.payments().get(0).to()) + "="
                    + booking.units().units();
        }
        AccountKeys keys = ((PayloadV2.SetKeys) payload).keys();
        return "signers " + keys.signers().needed() + " of "
                + keys.signers().keys().stream().map(ExampleClub::name).collect(Collectors.joining(" "))
                + (keys.recoveryMillis() > 0 ? ", recovery " + keys.recoveryMillis() : "");
    }

    private static String words(List<Request> requests) {
        Schedule schedule = requests.get(0).schedule();
        return requests.stream()
                        .map(each -> name(each.payer()) + "=" + each.amount().units() + " ")
                        .collect(Collectors.joining())
                + schedule.day(0) + " " + schedule.periods() + "x" + schedule.months() + " #"
                + requests.get(0).serial();
    }
}
