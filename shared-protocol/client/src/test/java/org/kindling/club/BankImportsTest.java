package org.kindling.club;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.club.BankAnswer.Choice;
import org.kindling.club.BankMatching.Finding;
import org.kindling.club.BankMatching.Match;
import org.kindling.club.BankMatching.Reply;
import org.kindling.club.BankMatching.Result;
import org.kindling.club.BankMatching.Share;
import org.kindling.club.BankMatching.Transfer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;

/**
 * Files overlap, repeat and change their format, while signers book by hand and are interrupted. Each import has a new
 * operator, who knows no earlier option, says nothing unasked about earlier bookings, and answers truthfully.
 */
final class BankImportsTest {
    private static final List<String> MEMBERS = List.of("Anna", "Ben", "Cleo");
    private static final LocalDate START = LocalDate.of(2021, 3, 1);
    private static final Address TREASURY = ExampleClub.address("Club");

    private enum Format {
        CSV,
        CAMT,
        CAMT_BY_VALUE_DAY,
        BY_VALUE_DAY
    }

    /**
     * @param named the member that the bank names, who may pay for others
     * @param members who get equal parts
     * @param returns the deposit that it takes back
     */
    private record Event(
            int id,
            LocalDate day,
            LocalDate valueDay,
            long units,
            long fee,
            String named,
            List<String> members,
            Optional<Event> returns) {
        long part() {
            return units / members.size();
        }
    }

    @Test
    void eachMemberIsCreditedWithWhatTheBankGotAndNoQuestionReturns() {
        long reversals = 0;
        for (int seed = 0; seed < Integer.getInteger("kindling.bank.seeds", 1_300); seed++) {
            World world = new World(seed);
            for (int step = 0; step < 12; step++) {
                world.step();
                world.repeatAndRegroup();
                if (step == 8 && seed % 5 == 0) {
                    world.fork();
                }
            }
            world.new Import(world.events, Format.CSV, Integer.MAX_VALUE).run(30);

            assertThat(world.credited()).as("seed %s", seed).isEqualTo(world.due);
            Result again = world.new Import(world.events, Format.CSV, 0).match();
            assertThat(isSettled(again)).as("seed %s: %s", seed, again).isTrue();
            reversals += world.ledger.stream()
                    .filter(entry -> entry.units() < 0 && entry.isImported())
                    .count();
        }
        assertThat(reversals).isGreaterThan(500);
    }

    @Test
    void monthlyFilesAskOnlyAboutCashAndOnlyOnce() {
        World world = new World(1);
        for (int month = 0; month < 12; month++) {
            LocalDate first = START.plusMonths(month);
            List<Event> file = new ArrayList<>();
            for (String member : MEMBERS) {
                LocalDate day = member.equals("Anna") ? first.plusMonths(1).minusDays(1) : first;
                file.add(world.add(day, day, 20, member, List.of(member), Optional.empty()));
            }
            int weeks = month % 2 * 4;
            for (int week = 0; week < weeks; week++) {
                world.hand("Ben", 20, first.plusWeeks(week), Optional.empty(), List.of());
            }
            World.Import run = world.new Import(file, Format.CSV, Integer.MAX_VALUE);

            run.run(2);

            assertThat(run.notBank).hasSize(weeks);
            assertThat(run.replies).isEmpty();
            assertThat(isSettled(run.match())).isTrue();
        }
    }

    @Test
    void afterAnySeriesOfMendedMistakesMembersAndJournalsHaveTheRow() {
        for (int seed = 1; seed < 2_000; seed += 2) {
            World.Mistakes row = new World(seed).new Mistakes();
            for (int step = 0; step < 5; step++) {
                row.step();
            }
            row.divide();
        }
    }

    @Test
    void onlyTheFileWithItsRowOffsetsACorrectedBooking() {
        World.Mistakes first = new World(1).new Mistakes();
        BankEntry wrong = first.held().get(0);
        first.takeBack(wrong, 40);
        List<String> name = List.of(wrong.name());
        BankBalance silent = new BankBalance(Set.of(), List.of(), List.of(), Map.of(), List.of());

        assertThat(first.nextFile(List.of(), List.of()).differences()).hasSize(1);
        assertThat(first.nextFile(name, List.of()).offsets()).isEmpty();
        assertThat(first.nextFile(List.of(), List.of(BankMatching.ALL))).isEqualTo(silent);
        assertThat(first.run(Choice.IGNORED).balance().offsets()).hasSize(1);
        assertThat(first.nextFile(List.of(), List.of())).isEqualTo(silent);
        assertThat(first.nextFile(name, List.of())).isEqualTo(silent);
    }

    @Test
    void aRowThatAnotherFormatDatesLaterOffsetsTheBookingThatItNames() {
        World.Mistakes row = new World(1).new Mistakes();
        BankEntry wrong = row.held().get(0);
        row.takeBack(wrong, 40);
        row.format = Format.BY_VALUE_DAY;
        row.day = START.plusDays(2);
        row.run(Choice.NEW);

        assertThat(row.run(Choice.NONE).balance().differences()).hasSize(1);
        row.run(Choice.SAME, wrong.name());
        row.check(row.run(Choice.NONE), 40);
    }

    @Test
    void noAnswersMakeTwoJournalsOffsetOneBooking() {
        int refusals = 0;
        for (int seed = 1; seed < 600; seed += 2) {
            World world = new World(seed);
            World.Mistakes row = world.new Mistakes();
            BankEntry wrong = row.held().get(0);
            row.takeBack(wrong, 40);
            Map<Format, Long> journals = new HashMap<>();
            for (int step = 0; step < 8; step++) {
                row.format = world.any(List.of(Format.values()));
                row.day = START.plusDays(row.format == Format.BY_VALUE_DAY ? 4 : 0);
                row.notBank = world.any(List.of(List.of(), List.of(wrong.name())));
                Choice choice = world.any(List.of(Choice.NONE, Choice.NEW, Choice.IGNORED, Choice.SAME));

                BankBalance balance =
                        (choice == Choice.SAME ? row.run(choice, wrong.name()) : row.run(choice)).balance();

                refusals += balance.elsewhere().size();
                if (balance.elsewhere().isEmpty()) {
                    journals.put(row.format, Share.sum(balance.offsets()));
                }
                assertThat(journals.values().stream().reduce(0L, Long::sum))
                        .as("seed %s", seed)
                        .isIn(0L, 40L);
            }
        }
        assertThat(refusals).isGreaterThan(100);
    }

    @Test
    void anEqualRowOfASecondAccountOffsetsNothing() {
        World.Mistakes row = new World(1).new Mistakes();
        row.takeBack(row.held().get(0), 40);
        row.format = Format.CAMT;

        BankBalance balance = row.run(Choice.NEW).balance();

        assertThat(balance.offsets()).isEmpty();
        assertThat(balance.differences()).hasSize(1);
    }

    @Test
    void onlyAnAnswerForItsFileSettlesTheReversalOfAnInheritedRow() {
        World world = new World(1);
        World.Mistakes row = world.new Mistakes();
        BankEntry deposit = row.held().get(0);
        world.fork();
        List<String> back = List.of(row.takeBack(deposit, 40).name());
        row.notBank = back;
        row.format = Format.CAMT;
        row.run(Choice.IGNORED);
        row.notBank = List.of();
        row.format = Format.BY_VALUE_DAY;

        assertThat(row.run(Choice.IMPORTED).matches().get(0).names()).isEqualTo(back);
        row.notBank = back;
        row.run(Choice.NONE);
        row.notBank = List.of();
        assertThat(isSettled(row.run(Choice.NONE))).isTrue();
    }

    private static boolean isSettled(Result result) {
        return result.unexplained().isEmpty()
                && result.answers().isEmpty()
                && result.matches().values().stream()
                        .allMatch(match -> !match.isBegun()
                                && match.names().isEmpty()
                                && List.of(Finding.MARKED, Finding.SAME, Finding.IMPORTED)
                                        .contains(match.finding()));
    }

    private static Hash mark(Format format, Event event) {
        Hash mark = Hash.sha256((format.name() + event.id()).getBytes(StandardCharsets.UTF_8));
        return format.name().startsWith("CAMT")
                ? BankMatching.markWithSource(mark, mark(Format.CSV, event), Hash.ZERO)
                : mark;
    }

    private static final class World {
        private final int seed;
        private final Random random;
        private final List<Event> events = new ArrayList<>();
        private final Map<Address, Long> due = new HashMap<>();
        private final List<BankEntry> ledger = new ArrayList<>();
        private final List<BankEntry> inherited = new ArrayList<>();
        private final List<Request> notes = new ArrayList<>();
        private final Map<Request, Progress> withdrawn = new HashMap<>();

        /** By the name of an entry. */
        private final Map<String, List<Event>> truth = new HashMap<>();

        private LocalDate forkDay = LocalDate.MIN;
        private long serial;

        World(int seed) {
            this.seed = seed;
            this.random = new Random(seed);
            for (int count = 0; count < 6; count++) {
                LocalDate day = START.plusDays(20L * random.nextInt(3) + any(List.of(0, 0, 2)));
                long units = any(List.of(20, 20, 40, 60));
                String named = any(MEMBERS);
                List<String> own = List.of(named);
                List<String> members =
                        any(List.of(own, own, List.of(any(MEMBERS)), List.of(any(MEMBERS)), List.of("Anna", "Ben")));
                Event paid = add(day, day.minusDays(random.nextInt(7)), units, named, members, Optional.empty());
                LocalDate later = day.plusDays(any(List.of(0, 20, members.equals(own) ? 80 : 56)));
                if (random.nextBoolean()) {
                    add(later, later, -units, named, members, Optional.of(paid));
                } else if (random.nextInt(4) == 0) {
                    add(later, later, -any(List.of(5, 20)), named, own, Optional.empty());
                }
            }
        }

        Event add(
                LocalDate day,
                LocalDate valueDay,
                long units,
                String named,
                List<String> members,
                Optional<Event> returns) {
            Event event = new Event(
                    events.size(),
                    day,
                    valueDay,
                    units,
                    returns.isPresent() ? any(List.of(0, 3)) : 0,
                    named,
                    members,
                    returns);
            events.add(event);
            members.forEach(member -> due.merge(ExampleClub.address(member), event.part(), Long::sum));
            MEMBERS.forEach(member -> due.putIfAbsent(ExampleClub.address(member), 0L));
            return event;
        }

        Map<Address, Long> credited() {
            Map<Address, Long> sums = new HashMap<>();
            MEMBERS.forEach(member -> sums.put(ExampleClub.address(member), 0L));
            Stream.concat(inherited.stream(), ledger.stream())
                    .forEach(entry -> sums.merge(entry.member(), entry.units(), Long::sum));
            return sums;
        }

        void fork() {
            List.copyOf(ledger).forEach(this::collect);
            forkDay = events.stream()
                    .filter(this::isBooked)
                    .map(Event::day)
                    .max(LocalDate::compareTo)
                    .orElse(START);
            inherited.addAll(ledger);
            ledger.clear();
            notes.clear();
        }

        /** An old command is typed again; a booked batch comes itemised, and the imports of a day as one sum. */
        void repeatAndRegroup() {
            Event event = events.get((int) (serial % events.size()));
            List<BankEntry> own = entries(ledger, event);
            if (event.units() < 0 || own.isEmpty()) {
                return;
            }
            BankMatching.Ledger books = new BankMatching.Ledger(ledger, BankAnswer.in(notes), any -> false, forkDay);
            List<Transfer> file = new ArrayList<>();
            if (own.get(0).isImported()) {
                LocalDate day = own.get(0).day();
                Transfer old = plain(
                        0,
                        day,
                        event.units(),
                        own.get(0).mark().orElseThrow(),
                        Optional.of(own.get(0).member()));
                BankMatching.Wish all =
                        new BankMatching.Wish(List.of(BankMatching.ALL), List.of(), List.of(), /* isStrict= */ true);
                assertThat(BankMatching.of(List.of(old), books, all).answers())
                        .as("seed %s", seed)
                        .isEmpty();
                file.add(plain(0, day, event.units() + 20, Hash.sha256(new byte[0]), Optional.empty()));
            } else {
                event.members()
                        .forEach(member -> file.add(plain(
                                file.size(),
                                event.valueDay(),
                                event.part(),
                                Hash.sha256(new byte[file.size()]),
                                Optional.of(ExampleClub.address(member)))));
            }
            assertThat(BankMatching.of(file, books, BankMatching.Wish.STRICT)
                            .matches()
                            .values())
                    .as("seed %s: %s", seed, event)
                    .extracting(Match::finding)
                    .isSubsetOf(Finding.MAYBE_SAME, Finding.WAITS);
        }

        private static Transfer plain(int line, LocalDate day, long units, Hash mark, Optional<Address> member) {
            return new Transfer(
                    line,
                    day,
                    units,
                    /* isReturn= */ false,
                    new BankMatching.Traces(List.of(mark), List.of(day), List.of(units)),
                    new BankMatching.Party(member, member, /* isAssigned= */ false),
                    Reply.NONE);
        }

        void step() {
            Event event = any(events);
            if (random.nextInt(5) < 2) {
                List<Event> file = new ArrayList<>(events);
                int kept = 1 + random.nextInt(4);
                file.removeIf(each -> random.nextInt(5) >= kept);
                List<Event> chosen = List.copyOf(file);
                file.removeIf(each -> each.returns()
                        .filter(paid -> !isBooked(paid) && !chosen.contains(paid))
                        .isPresent());
                Collections.shuffle(file, random);
                new Import(file, any(List.of(Format.values())), random.nextInt(12)).run(1 + random.nextInt(3));
            } else if (!isBooked(event)) {
                byHand(event, /* mayMerge= */ true);
            } else if (random.nextInt(3) == 0) {
                long cash = any(List.of(20, -20, 7));
                collect(hand(event.named(), cash, event.day(), Optional.empty(), List.of()));
                due.merge(ExampleClub.address(event.named()), cash, Long::sum);
            } else if (entries(ledger, event).size() == 1) {
                BankEntry entry = entries(ledger, event).get(0);
                entry.begun().ifPresent(request -> {
                    withdrawn.put(request, new Progress(Progress.Stage.WITHDRAWN, 0, 0, 0));
                    ledger.remove(entry);
                });
            }
        }

        /** Early or late, and perhaps merged with another, mistyped, or first for a wrong member. */
        private void byHand(Event event, boolean mayMerge) {
            LocalDate day = event.day().plusDays(any(List.of(-25, 0, 3, 30, 100)));
            int way = event.units() > 0 ? random.nextInt(6) : 0;
            List<Event> meant = new ArrayList<>(List.of(event));
            events.stream()
                    .filter(other -> way == 1
                            && mayMerge
                            && event.members().size() == 1
                            && other.units() > 0
                            && other.day().isBefore(event.day())
                            && other.members().equals(event.members())
                            && !isBooked(other))
                    .limit(1)
                    .forEach(meant::add);
            long units = meant.stream().mapToLong(Event::part).sum();
            for (String member : event.members()) {
                if (way == 2) {
                    mistake(member, 10 * units, 9 * units, day, meant);
                } else if (way == 3) {
                    hand(member, 2, day, Optional.empty(), meant);
                    hand(member, units - 2, day.plusDays(9), Optional.empty(), meant);
                } else {
                    if (way == 4) {
                        mistake(any(MEMBERS), units, units, day, List.of());
                    }
                    hand(member, units, day, Optional.empty(), meant);
                }
            }
        }

        private void mistake(String member, long units, long back, LocalDate day, List<Event> meant) {
            BankEntry wrong = hand(member, units, day, Optional.empty(), meant);
            collect(wrong);
            collect(hand(member, -back, day, Optional.of(wrong.id()), List.of()));
        }

        BankEntry hand(String member, long units, LocalDate day, Optional<Hash> corrects, List<Event> meant) {
            boolean isCorrection = corrects.isPresent()
                    || meant.stream().anyMatch(event -> event.returns().isPresent());
            Purpose.Kind kind =
                    units > 0 ? Purpose.Kind.DEPOSIT : isCorrection ? Purpose.Kind.CORRECTION : Purpose.Kind.WITHDRAWAL;
            return begin(
                    new Request(
                            ExampleClub.key(units > 0 ? "Club" : member),
                            units > 0 ? ExampleClub.address(member) : TREASURY,
                            Amount.of(Math.abs(units)),
                            Purpose.of(kind, ""),
                            Schedule.ONCE,
                            serial++,
                            corrects,
                            Optional.empty()),
                    day,
                    meant);
        }

        private BankEntry begin(Request request, LocalDate day, List<Event> meant) {
            BankEntry entry = BankEntry.of(
                    request, TREASURY, day.atStartOfDay(ZoneOffset.UTC).toInstant());
            ledger.add(entry);
            truth.put(entry.name(), meant);
            // Even seeds have two signers.
            if (seed % 2 == 1) {
                collect(entry);
            }
            return entry;
        }

        private void collect(BankEntry was) {
            ledger.replaceAll(each -> !each.name().equals(was.name())
                    ? each
                    : new BankEntry(
                            was.id(),
                            was.name(),
                            was.time(),
                            was.member(),
                            was.units(),
                            was.purpose(),
                            was.corrects(),
                            was.mark(),
                            Optional.empty()));
        }

        private List<BankEntry> entries(List<BankEntry> all, Event event) {
            return all.stream()
                    .filter(entry -> truth.get(entry.name()).contains(event))
                    .toList();
        }

        private boolean isBooked(Event event) {
            return !entries(ledger, event).isEmpty()
                    || !entries(inherited, event).isEmpty();
        }

        private <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        /** One transfer of 40 is booked twice, reversed, ignored and moved, in changing formats. */
        final class Mistakes {
            private final Event event = events.get(0);
            private Format format = Format.CSV;
            private List<String> notBank = List.of();
            private List<String> offset = List.of();
            private String member = "Ben";
            private LocalDate day = START;

            Mistakes() {
                run(Choice.NONE);
            }

            void step() {
                BankEntry held = held().get(0);
                format = any(List.of(Format.values()));
                if (random.nextBoolean()) {
                    run(Choice.NEW);
                    if (held().size() > 1) {
                        assertThat(run(Choice.SAME, name(held)).matches().get(0).finding())
                                .as("seed %s", seed)
                                .isEqualTo(Finding.WITH_OTHER_MEMBER);
                        takeBack(any(held()), 40);
                    }
                } else {
                    takeBack(held, 40);
                    assertThat(isSettled(run(Choice.NONE))).as("seed %s", seed).isFalse();
                    if (random.nextBoolean()) {
                        check(replacing(run(Choice.IGNORED)), 0);
                    }
                    member = any(MEMBERS);
                    if (random.nextBoolean()) {
                        run(Choice.NEW);
                    } else {
                        hand(member, 40, START, Optional.empty(), List.of());
                    }
                }
                format = any(List.of(Format.values()));
                follow();
            }

            /** It has a stranger's equal transfer, two days later. */
            BankBalance nextFile(List<String> corrected, List<String> notHere) {
                return BankMatching.of(
                                List.of(plain(0, START.plusDays(2), 40, Hash.ZERO, Optional.empty())),
                                new BankMatching.Ledger(ledger, BankAnswer.in(notes), any -> false, forkDay),
                                new BankMatching.Wish(corrected, notHere, List.of(), /* isStrict= */ true))
                        .balance();
            }

            /** Takes each offer. */
            private void follow() {
                Match match = run(Choice.NONE).matches().get(0);
                for (int turn = 0;
                        turn < 3 && !List.of(Finding.MARKED, Finding.SAME).contains(match.finding());
                        turn++) {
                    boolean isOffer =
                            List.of(Finding.MAYBE_SAME, Finding.REPLACED).contains(match.finding());
                    assertThat(isOffer || match.finding() == Finding.IGNORED)
                            .as("seed %s: %s", seed, match)
                            .isTrue();
                    match = run(Choice.SAME, isOffer ? match.names().get(0) : name(held().get(0)))
                            .matches()
                            .get(0);
                }
                check(replacing(run(Choice.NONE)), 40);
            }

            void divide() {
                BankEntry held = held().get(0);
                BankEntry back = takeBack(held, 15);
                assertThat(run(Choice.NONE).matches().get(0).finding())
                        .as("seed %s", seed)
                        .isEqualTo(Finding.TAKEN_BACK);
                BankEntry rest = hand("Cleo", 15, START, Optional.empty(), List.of());
                if (held.mark().isPresent() && random.nextBoolean()) {
                    run(Choice.SAME, name(held), rest.name());
                } else {
                    notBank = List.of(back.name(), rest.name());
                }
                check(replacing(run(Choice.NONE)), 40);
            }

            /** Answers that this format's journal replaces that of the others. */
            private Result replacing(Result asked) {
                offset = Stream.concat(
                                asked.balance().differences().stream(), asked.balance().elsewhere().keySet().stream())
                        .map(share -> share.entry().name())
                        .toList();
                run(Choice.NONE);
                offset = List.of();
                return run(Choice.NONE);
            }

            private void check(Result result, long units) {
                Match match = result.matches().get(0);
                long inBank = ledger.stream()
                        .filter(BankEntry::isImported)
                        .mapToLong(BankEntry::units)
                        .sum();
                assertThat(match.finding()).as("seed %s", seed).isIn(Finding.MARKED, Finding.SAME, Finding.IGNORED);
                assertThat(ledger.stream().mapToLong(BankEntry::units).sum())
                        .as("seed %s", seed)
                        .isEqualTo(units)
                        .isEqualTo(Share.sum(match.shares()));
                assertThat(result.balance().differences()).as("seed %s", seed).isEmpty();
                assertThat(result.balance().elsewhere()).as("seed %s", seed).isEmpty();
                assertThat(result.balance().claims()).as("seed %s", seed).isEmpty();
                assertThat(inBank - Share.sum(result.balance().offsets()))
                        .as("seed %s", seed)
                        .isEqualTo(Share.sum(
                                match.shares().stream().filter(Share::isInBank).toList()));
            }

            private List<BankEntry> held() {
                BankBook book = new BankBook(ledger, List.of());
                return ledger.stream().filter(entry -> book.rest(entry) > 0).toList();
            }

            private String name(BankEntry entry) {
                return new BankBook(ledger, BankAnswer.in(notes))
                        .named.values().stream()
                                .filter(item -> item.open > 0 && item.entry().equals(entry))
                                .findFirst()
                                .orElseThrow()
                                .name;
            }

            private BankEntry takeBack(BankEntry deposit, long units) {
                return hand(member, -units, START, Optional.of(deposit.id()), List.of());
            }

            private Result run(Choice choice, String... names) {
                Address to = ExampleClub.address(member);
                Transfer plain = plain(0, day, 40, mark(format, event), Optional.of(to));
                Transfer row = new Transfer(
                        0,
                        day,
                        40,
                        /* isReturn= */ false,
                        plain.traces(),
                        plain.party(),
                        new Reply(choice, List.of(names)));
                Result result = BankMatching.of(
                        List.of(row),
                        new BankMatching.Ledger(ledger, BankAnswer.in(notes), any -> false, forkDay),
                        new BankMatching.Wish(notBank, List.of(), offset, /* isStrict= */ true));
                Stream.concat(result.answers().stream(), result.balance().claims().stream())
                        .forEach(answer -> answer.asks(serial++).forEach(ask -> notes.addAll(ask.requests(TREASURY))));
                Match match = result.matches().get(0);
                if (match.finding() == Finding.NEW || match.finding() == Finding.TO_REBOOK) {
                    String reference = (match.finding() == Finding.NEW ? "" : BankEntry.REBOOKED)
                            + new BankDate(day).transferReference();
                    Payload.Booking booking =
                            Payload.Booking.to(to, Amount.of(40), Purpose.of(Purpose.Kind.DEPOSIT, reference));
                    begin(Request.of(ExampleClub.CLUB, booking.onlyOnce(match.mark()), serial++), START, List.of());
                }
                return result;
            }
        }

        /** One operator repeats the command for one file, with more and more options. */
        final class Import {
            private final List<Event> file;
            private final Format format;
            private final Map<Event, Reply> replies = new HashMap<>();
            private final Set<Event> assigned = new HashSet<>();
            private final List<String> notBank = new ArrayList<>();
            private final List<String> notHere = new ArrayList<>();
            private int transactionsLeft;

            Import(List<Event> file, Format format, int transactions) {
                this.file = file;
                this.format = format;
                this.transactionsLeft = transactions;
                file.stream()
                        .filter(event -> event.units() > 0 && !isBooked(event))
                        .forEach(assigned::add);
            }

            Result match() {
                return BankMatching.of(
                        file.stream().map(this::row).toList(),
                        new BankMatching.Ledger(
                                ledger,
                                BankAnswer.in(notes),
                                mark -> inherited.stream()
                                        .anyMatch(entry -> entry.mark().equals(Optional.of(mark))),
                                forkDay),
                        new BankMatching.Wish(notBank, notHere, List.of(), /* isStrict= */ true));
            }

            private Transfer row(Event event) {
                long units = event.units() - (format == Format.CAMT ? 0 : event.fee());
                LocalDate day = format.name().endsWith("VALUE_DAY") ? event.valueDay() : event.day();
                boolean isAssigned = assigned.contains(event);
                return new Transfer(
                        event.id(),
                        day,
                        units,
                        event.returns().isPresent(),
                        new BankMatching.Traces(
                                List.of(mark(format, event)),
                                List.of(day, format == Format.CSV ? event.valueDay() : day),
                                List.of(Math.abs(units))),
                        new BankMatching.Party(
                                Optional.of(ExampleClub.address(
                                        isAssigned ? event.members().get(0) : event.named())),
                                Optional.of(ExampleClub.address(event.named())),
                                isAssigned),
                        replies.getOrDefault(event, Reply.NONE));
            }

            void run(int times) {
                for (int time = 0; time < times && transactionsLeft > 0; time++) {
                    Result result = match();
                    if (isSettled(result)) {
                        return;
                    }
                    result.answers().stream()
                            .flatMap(answer -> answer.asks(serial++).stream())
                            .filter(any -> transactionsLeft-- > 0)
                            .forEach(ask -> notes.addAll(ask.requests(TREASURY)));
                    result.unexplained().forEach(share -> explain(share.entry().name(), result));
                    file.stream().takeWhile(any -> transactionsLeft > 0).forEach(event -> act(event, result));
                }
            }

            private void explain(String name, Result result) {
                assertThat(BankAnswer.in(notes))
                        .as("seed %s", seed)
                        .noneMatch(answer -> answer.choice() == Choice.NOT_BANK
                                && answer.parts().containsKey(name));
                List<Event> open = truth.get(name).stream()
                        .filter(event -> storedName(event).isEmpty())
                        .toList();
                open.stream()
                        .filter(file::contains)
                        .filter(event -> result.matches().get(event.id()).finding() != Finding.SAME)
                        .forEach(this::answer);
                (file.containsAll(open) ? notBank : notHere).add(name);
            }

            /** The name under which the preview shows bookings by hand once a row has explained them. */
            private Optional<String> storedName(Event event) {
                List<String> names = entries(ledger, event).stream()
                        .filter(entry -> !entry.isImported())
                        .map(BankEntry::name)
                        .toList();
                return BankAnswer.in(notes).stream()
                        .filter(answer -> !Collections.disjoint(answer.parts().keySet(), names))
                        .map(BankAnswer::subject)
                        .filter(subject -> Stream.of(Format.values())
                                .anyMatch(each -> mark(each, event).equals(subject)))
                        .map(BankEntry::nameOf)
                        .findFirst();
            }

            private void answer(Event event) {
                List<String> names = new ArrayList<>(storedName(event)
                        .map(List::of)
                        .orElse(entries(ledger, event).stream()
                                .map(BankEntry::name)
                                .toList()));
                if (names.isEmpty() || event.fee() > 0) {
                    names.add(names.isEmpty() ? BankMatching.FORK : BankMatching.FEE);
                }
                replies.put(event, isBooked(event) ? new Reply(Choice.SAME, names) : new Reply(Choice.NEW, List.of()));
            }

            private void act(Event event, Result result) {
                Match match = result.matches().get(event.id());
                switch (match.finding()) {
                    case MARKED, SAME, IMPORTED ->
                        match.shares().stream().map(Share::entry).forEach(World.this::collect);
                    case MAYBE_SAME, WAITS -> {
                        if (result.unexplained().isEmpty()) {
                            answer(event);
                        }
                    }
                    case CONTESTED -> replies.put(event, new Reply(Choice.NEW, List.of()));
                    default -> {
                        if (match.isBegun()) {
                            assertThat(entries(ledger, event))
                                    .as("seed %s", seed)
                                    .containsExactly(match.entry().orElseThrow());
                            collect(match.entry().orElseThrow());
                        } else {
                            assertThat(isBooked(event))
                                    .as("seed %s: an earlier booking of %s", seed, event)
                                    .isFalse();
                            book(event, match);
                        }
                    }
                }
            }

            private void book(Event event, Match match) {
                BankDate date = new BankDate(row(event).date());
                boolean isWhole = event.members().size() == 1;
                Address member = ExampleClub.address(event.members().get(0));
                transactionsLeft--;
                if (match.finding() == Finding.NEW && isWhole) {
                    ImportPlan.Row row = new ImportPlan.Row(
                            match.mark(),
                            Amount.of(event.units()),
                            Purpose.of(Purpose.Kind.DEPOSIT, date.transferReference()),
                            Optional.empty());
                    begin(Request.of(ExampleClub.CLUB, row.booking(member), serial++), event.day(), List.of(event));
                } else if (match.finding() == Finding.TO_REVERSE
                        && (!assigned.contains(event) || match.units() == -event.units())) {
                    match.entry().ifPresent(deposit -> reverse(event, deposit, match, date));
                } else if (!isWhole || event.returns().isEmpty() || !assigned.add(event)) {
                    byHand(event, /* mayMerge= */ false);
                    replies.remove(event);
                    assigned.remove(event);
                }
            }

            private void reverse(Event event, BankEntry deposit, Match match, BankDate date) {
                String member = MEMBERS.stream()
                        .filter(each -> ExampleClub.address(each).equals(deposit.member()))
                        .findFirst()
                        .orElseThrow();
                assertThat(event.members())
                        .as("seed %s: %s takes %s%n%s%n%s", seed, event, deposit, file, truth)
                        .containsExactly(member);
                Payload.Booking booking = Charge.reversal(
                        new Payment(TREASURY, Amount.of(match.units())),
                        deposit.id(),
                        Purpose.of(Purpose.Kind.DEPOSIT, date.returnReference()));
                Request request = BankEntry.forRow(
                        Request.of(ExampleClub.key(member), booking, 0),
                        match.mark(),
                        each -> withdrawn.getOrDefault(each, Progress.NONE));
                assertThat(withdrawn).doesNotContainKey(request);
                begin(request, event.day(), List.of(event));
                assertThat(new BankBook(ledger, List.of()).rest(deposit))
                        .as("seed %s", seed)
                        .isNotNegative();
            }
        }
    }
}
