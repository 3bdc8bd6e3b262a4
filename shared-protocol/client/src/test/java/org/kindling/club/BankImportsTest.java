package org.kindling.club;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.kindling.club.BankMatching.Choice;
import org.kindling.club.BankMatching.Entry;
import org.kindling.club.BankMatching.Finding;
import org.kindling.club.BankMatching.Match;
import org.kindling.club.BankMatching.Transfer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;

/** Files overlap, repeat and change their format, while signers forget their options and book by hand. */
final class BankImportsTest {
    private static final List<String> MEMBERS = List.of("Anna", "Ben", "Cleo");
    private static final LocalDate START = LocalDate.of(2021, 3, 1);

    private enum Format {
        CSV,
        CAMT
    }

    /** @param named the member that the bank names, who may pay for another */
    private record Event(
            int id, LocalDate day, LocalDate valueDay, long units, long fee, String named, String member) {}

    @Test
    void noEventOfTheBankIsBookedTwiceAndAnswersBookEachDeposit() {
        long reversals = 0;
        for (int seed = 0; seed < 1_300; seed++) {
            World world = new World(seed);
            for (int step = 0; step < 12; step++) {
                world.step();
                if (step == 8 && seed >= 1_000) {
                    world.fork();
                }
            }
            world.importFile(world.events, Format.CSV, 1, 1);

            assertThat(world.ledger.keySet())
                    .as("seed %s", seed)
                    .containsAll(world.events.stream()
                            .filter(event -> event.units() > 0)
                            .toList());
            reversals += world.ledger.values().stream()
                    .filter(entry ->
                            entry.corrects().isPresent() && entry.begun().isEmpty())
                    .count();
        }
        assertThat(reversals).isGreaterThan(500);
    }

    private static final class World {
        private final int seed;
        private final Random random;
        private final boolean hasTwoSigners;
        private final List<Event> events = new ArrayList<>();
        private final Map<Event, Entry> ledger = new LinkedHashMap<>();
        private final Map<Request, Progress> withdrawn = new HashMap<>();

        private final List<Entry> inherited = new ArrayList<>();
        private LocalDate forkDay = LocalDate.MIN;

        World(int seed) {
            this.seed = seed;
            this.random = new Random(seed);
            this.hasTwoSigners = seed % 2 == 0;
            for (int count = 0; count < 6; count++) {
                LocalDate day = START.plusDays(20L * random.nextInt(3));
                long units = random.nextInt(3) == 0 ? 60 : 20;
                String named = any(MEMBERS);
                String member = random.nextBoolean() ? named : any(MEMBERS);
                events.add(new Event(events.size(), day, day.minusDays(random.nextInt(7)), units, 0, named, member));
                if (random.nextBoolean()) {
                    LocalDate later = day.plusDays(any(List.of(0, 20, 80)));
                    events.add(new Event(events.size(), later, later, -units, any(List.of(0, 3)), named, member));
                }
            }
        }

        void fork() {
            List.copyOf(ledger.keySet()).forEach(this::collect);
            inherited.addAll(ledger.values());
            forkDay = ledger.keySet().stream()
                    .map(Event::day)
                    .max(LocalDate::compareTo)
                    .orElse(START);
        }

        void step() {
            Event event = any(events);
            Entry known = ledger.get(event);
            if (random.nextBoolean()) {
                List<Event> file = new ArrayList<>(events);
                file.removeIf(each -> random.nextInt(3) == 0);
                Collections.shuffle(file, random);
                importFile(file, any(List.of(Format.values())), random.nextDouble(), any(List.of(0.0, 0.5)));
            } else if (known != null) {
                if (known.begun().isPresent() && random.nextInt(3) == 0) {
                    withdrawn.put(known.begun().get(), new Progress(Progress.Stage.WITHDRAWN, 0, 0, 0));
                    ledger.remove(event);
                } else {
                    collect(event);
                }
            } else if (event.units() > 0 && random.nextBoolean()) {
                // As a34d8bc, perhaps with columns that are not chosen again.
                deposit(event, event.member(), event.valueDay(), mark(any(List.of("released", "chosen")), event));
            } else {
                byHand(event);
            }
        }

        /** Options are given with these chances. An answer is always true. */
        void importFile(List<Event> file, Format format, double assigning, double answering) {
            List<Transfer> rows = file.stream()
                    .map(event -> row(event, format, random.nextDouble() < assigning, random.nextDouble() < answering))
                    .toList();
            // The command books deposits, and then matches again for the returns.
            for (Finding due : List.of(Finding.NEW, Finding.TO_REVERSE)) {
                Map<Integer, Match> matches = BankMatching.of(
                        rows,
                        ledger.values().stream()
                                .filter(entry -> !inherited.contains(entry))
                                .toList(),
                        mark -> inherited.stream()
                                .anyMatch(entry -> entry.mark().equals(Optional.of(mark))),
                        forkDay);
                for (Transfer row : rows) {
                    Event event = events.get(row.line());
                    Match match = matches.get(row.line());
                    String member = row.isAssigned() ? event.member() : event.named();
                    if (match.finding() == due && row.units() > 0) {
                        deposit(event, member, event.day(), match.mark());
                    } else if (match.finding() == due) {
                        match.entry().ifPresent(entry -> reverse(event, member, entry, match));
                    } else if (match.finding() == Finding.MARKED && due == Finding.NEW) {
                        collect(event);
                    }
                }
            }
        }

        private Transfer row(Event event, Format format, boolean isAssigned, boolean isAnswered) {
            long units = event.units() - (format == Format.CSV ? event.fee() : 0);
            List<Hash> marks = format == Format.CSV
                    ? List.of(mark("text", event), mark("released", event))
                    : List.of(BankMatching.markWithSource(mark("id", event), Hash.ZERO));
            boolean lacksValueDay = format == Format.CAMT && event.named().equals(event.member());
            return new Transfer(
                    event.id(),
                    event.day(),
                    units,
                    units < 0,
                    new BankMatching.Traces(
                            marks,
                            List.of(event.day(), lacksValueDay ? event.day() : event.valueDay()),
                            List.of(Math.abs(units))),
                    Optional.of(ExampleClub.address(isAssigned ? event.member() : event.named())),
                    isAssigned,
                    !isAnswered ? Choice.NONE : ledger.containsKey(event) ? Choice.SAME : Choice.NEW);
        }

        private void byHand(Event event) {
            boolean isDeposit = event.units() > 0;
            Payload.Booking booking = Payload.Booking.to(
                    ExampleClub.address(isDeposit ? event.member() : "Club"),
                    Amount.of(Math.abs(event.units())),
                    Purpose.of(isDeposit ? Purpose.Kind.DEPOSIT : Purpose.Kind.CORRECTION, ""));
            begin(event, Request.of(ExampleClub.key(isDeposit ? "Club" : event.member()), booking, event.id()));
        }

        private void deposit(Event event, String member, LocalDate day, Hash mark) {
            Purpose purpose = Purpose.of(Purpose.Kind.DEPOSIT, new BankDate(day).transferReference());
            ImportPlan.Row row = new ImportPlan.Row(mark, Amount.of(event.units()), purpose, Optional.empty());
            begin(event, Request.of(ExampleClub.CLUB, row.booking(ExampleClub.address(member)), Acts.serial(mark)));
        }

        private void reverse(Event event, String member, Entry entry, Match match) {
            assertThat(entry.member()).as("seed %s", seed).isEqualTo(ExampleClub.address(member));
            if (entry.begun().isPresent()) {
                assertThat(entry).as("seed %s", seed).isEqualTo(ledger.get(event));
                collect(event);
                return;
            }
            assertThat(ledger.values())
                    .as("seed %s", seed)
                    .noneMatch(other -> other.corrects().equals(Optional.of(entry.id())));
            Payload.Booking booking = Charge.reversal(
                    new Payment(ExampleClub.address("Club"), Amount.of(match.units())),
                    entry.id(),
                    Purpose.of(Purpose.Kind.DEPOSIT, new BankDate(event.day()).returnReference()));
            Request request = BankMatching.forRow(
                    Request.of(ExampleClub.key(member), booking, 0),
                    match.mark(),
                    each -> withdrawn.getOrDefault(each, Progress.NONE));
            assertThat(withdrawn).doesNotContainKey(request);
            begin(event, request);
        }

        private void begin(Event event, Request request) {
            // A booking by hand is offered to another member for a few days only.
            boolean isPrompt = request.once().isEmpty() && !event.named().equals(event.member());
            LocalDate today = event.day().plusDays(any(isPrompt ? List.of(0, 3, 6) : List.of(0, 3, 30, 100)));
            assertThat(ledger.put(
                            event,
                            Entry.of(request, today.atStartOfDay(ZoneOffset.UTC).toInstant())))
                    .as("seed %s: an earlier booking of %s", seed, event)
                    .isNull();
            if (!hasTwoSigners) {
                collect(event);
            }
        }

        private void collect(Event event) {
            Entry was = ledger.get(event);
            ledger.put(
                    event,
                    new Entry(
                            was.id(),
                            0,
                            was.time(),
                            was.member(),
                            was.units(),
                            was.purpose(),
                            was.corrects(),
                            was.mark(),
                            Optional.empty()));
        }

        private <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        private static Hash mark(String kind, Event event) {
            return Hash.sha256((kind + event.id()).getBytes(StandardCharsets.UTF_8));
        }
    }
}
