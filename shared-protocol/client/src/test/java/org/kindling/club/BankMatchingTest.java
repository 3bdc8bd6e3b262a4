package org.kindling.club;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;

/**
 * A row reads {@code day:member:amount:mark}, with {@code r} for a return, and {@code !}, {@code +} or {@code =} for
 * assigned, new or same. An entry has {@code hand} or {@code back} in place of a mark; a debit corrects the
 * first one. Answers name entries by number. A fork is on day 10, and inherits the mark {@code old}. A finding
 * with {@code ?} may have been taken back since.
 */
final class BankMatchingTest {
    private static final Request BEGUN =
            new Request(ExampleClub.CLUB, ExampleClub.address("Ben"), Amount.of(9), Purpose.NONE, Schedule.ONCE, 0);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # ledger                      | file                          | findings
        5:Ben:9:a                     | 5:Ben:9:b 5:Ben:9:a           | new marked
        5:Ben:9:a                     | 5:Ben:9:b 5:Ben:9:c           | maybe-same maybe-same
        5:Ben:9:id1                   | 5:Ben:9:id2                   | new
        5:Ben:9:a                     | 5:Ben:9:id2                   | maybe-same
        5:Ben:9:a                     | 5:?:9:b 5:?:8:c               | maybe-same waits
        5:Ben:9:a                     | 5:Anna:9:a!                   | with-other-member
        5:Ben:9:a 6:Ben:-9:hand       | 5:Anna:9:a!                   | to-rebook
        5:Ben:9:a 6:Ben:-9:back       | 5:Anna:9:a!                   | with-other-member
        36:Ben:9:hand                 | 5:Ben:9:a 35:Ben:9:b          | maybe-same maybe-same
        36:Ben:9:hand                 | 5:Ben:9:a= 35:Ben:9:b         | same new
        36:Ben:9:hand                 | 35:Ben:9:a+ 65:Ben:9:b        | new maybe-same
        6:Ben:90:hand 7:Ben:-81:hand  | 5:Ben:9:a                     | maybe-same
        6:Ben:9:hand 8:Ben:-9:back    | 5:Ben:9:a= 8:Ben:-9:r         | same same
        5:Ben:9:a                     | 8:Ben:-9:r 9:Ben:-9:r         | to-reverse return-without-deposit
        5:Ben:9:a                     | 8:Ben:-12:r                   | maybe-return
        5:Ben:9:a                     | 8:Ben:-12:r!                  | to-reverse
        5:Ben:9:a                     | 8:Ben:-9:b 9:Ben:-4:c         | maybe-return refund
        5:Ben:9:a                     | 4:Ben:-9:r 99:Ben:-9:b        | return-without-deposit refund
        5:Ben:9:a 8:Ben:-9:back       | 1:Ben:9:b 8:Ben:-12:r         | maybe-same maybe-same
        16:Ben:9:a 18:Ben:-9:back     | 1:Ben:9:b 18:Ben:-12:r=       | new same
        5:Anna:9:a                    | 5:Ben:9:b! 5:Ben:8:c 6:Ben:9:d | maybe-same waits maybe-same
        5:Anna:9:a 5:Ben:9:c          | 5:Anna:9:b 5:Ben:9:c          | maybe-same marked
        6:Anna:9:hand                 | 5:Ben:9:a 5:?:9:b             | maybe-same no-member
        5:Ben:9:a                     | 99:Ben:-9:r                   | maybe-return
        5:Ben:9:a                     | 99:Ben:-9:r!                  | to-reverse
        5:Ben:9:a                     | 8:Ben:-12:r 8:Ben:-9:r        | return-without-deposit to-reverse
        16:Ben:9:a 19:Ben:-9:hand     | 1:Ben:9:b 18:Ben:-9:r=        | new same
        9:Ben:9:hand 9:Ben:-9:hand    | 8:Ben:-9:r 8:Ben:-9:b         | maybe-same maybe-same
        9:Ben:9:hand 9:Ben:-9:hand    | 8:Anna:9:a                    | maybe-same
        40:Ben:9:hand                 | 8:Anna:9:a 38:Anna:9:b        | maybe-same maybe-same
        1:Ben:32:a 95:Ben:30:b        | 99:Ben:-33:r! 99:Ben:-31:r!   | to-reverse return-without-deposit
        70:Ben:32:a 95:Ben:30:b       | 99:Ben:-33:r!                 | unclear-return
        40:Ben:9:hand                 | 1:Ben:3:a 5:Ben:4:b 35:Ben:5:c | waits waits waits
        40:Ben:9:hand                 | 5:Ben:4:b=0 35:Ben:5:c=       | same same
        5:Ben:9:a                     | 11:Ben:9:b 12:Ben:9:c         | maybe-same new
        5:Ben:9:a                     | 1:?:1:b 15:Ben:9:c            | waits maybe-same
        fork                          | 24:Ben:9:a 6:Ben:9:b+ 25:Ben:9:c | maybe-same new maybe-same
        31:Anna:9:hand                | 21:Ben:9:a                    | maybe-same
        9:Ben:8:hand 9:Anna:60:hand 10:Anna:-54:hand | 5:Ben:14:a                    | maybe-same
        9:Ben:7:hand 10:Anna:5:hand   | 5:Ben:12:a                    | maybe-same
        9:Ben:7:hand 10:Anna:5:hand   | 5:Ben:12:a=                   | same
        9:Ben:7:hand 10:Anna:5:hand   | 5:Ben:12:a+                   | new
        9:Ben:1:hand 10:Ben:9:hand    | 5:Ben:10:a                    | maybe-same
        9:Ben:7:hand 10:Anna:5:hand   | 12:Ben:-12:r                  | unclear-return
        9:Ben:8:hand 9:Anna:60:hand 10:Anna:-54:hand | 12:Ben:-14:r!                 | waits
        1:Ben:12:a 9:Ben:7:hand 9:Anna:5:hand | 12:Ben:-12:r                  | unclear-return
        5:Ben:9:a                     | 5:?:9:b 5:Ben:9:a 8:Ben:-9:r  | no-member marked maybe-return
        9:Ben:7:hand 9:Anna:5:hand 13:Ben:-7:hand | 12:Ben:-12:r=                 | refused
        9:Ben:7:hand 9:Anna:5:hand 13:Ben:-7:hand 13:Anna:-5:hand | 12:Ben:-12:r=                 | same
        1:Ben:9:b 31:Anna:9:hand      | 1:Ben:9:b 21:Ben:9:a          | marked maybe-same
        5:Ben:9:a 5:Anna:9:b          | 8:Ben:-9:r                    | maybe-return
        9:Ben:7:hand 9:Anna:5:hand    | 12:Ben:-12:r!                 | unclear-return
        9:Ben:4:hand 9:Anna:5:hand    | 5:Ben:9:a                     | maybe-same
        9:Ben:4:hand 9:Anna:5:hand    | 5:Ben:9:a=                    | same
        5:Ben:9:a 35:Anna:9:b         | 38:Ben:-9:r                   | maybe-return
        5:Ben:9:a 35:Anna:9:b         | 38:Anna:-9:r!                 | to-reverse
        1:Ben:9:a 30:Ben:-2:hand      | 5:Anna:-9:r=                  | refused
        fork                          | 5:Ben:9:old 8:Ben:-9:r        | marked maybe-same
        fork                          | 5:Ben:9:a=fork 8:Ben:-9:r=fork | same same
        fork                          | 41:Ben:9:a 42:Ben:9:b         | maybe-same new
        script 5:Anna:20:hand         | 5:Anna:50:a 5:Ben:30:b        | new new
        script 5:Anna:40:hand         | 5:Anna:20:a 6:Anna:-7:b       | new refund
        script 90:Anna:20:hand        | 5:Ben:20:a 5:Ben:30:b         | maybe-same new
        script 5:Anna:9:hand          | 5:Anna:4:a 6:Ben:3:b 7:?:5:c   | waits new no-member
        script 5:Anna:4:hand 6:Ben:1:hand 40:Cleo:5:hand | 5:Ben:9:a 5:Ben:8:b | waits new
        script 6:Ben:90:hand 7:Ben:-81:hand | 5:Ben:9:a 8:Ben:-9:r    | maybe-same waits
        script 5:Ben:9:a              | 5:Ben:8:b                     | new
        5:Ben:9:a                     | 5:Ben:8:b                     | waits
        script 5:Anna:50:hand         | 5:Ben:20:a 6:Ben:30:b         | new new
        script 5:Ben:9:a              | 9:Ben:9:b 5:Anna:9:c          | new new
        script 5:Ben:9:id1            | 6:Ben:9:id1                   | maybe-same
        5:Ben:9:id1                   | 6:Anna:9:id1                  | maybe-same
        5:Ben:4:a 5:Anna:5:b          | 6:?:9:c                       | maybe-same
        5:Ben:4:a 5:Anna:5:b          | 5:?:9:c=                      | same
        9:Anna:9:hand 9:Anna:-9:hand  | 5:Ben:9:a=0                   | paid-back
        5:Ben:9:a 6:Ben:-9:hand       | 5:Anna:9:a                    | paid-back
        5:Ben:9:a 6:Ben:-9:hand       | 5:Ben:9:a!                    | paid-back
        5:Ben:9:a 6:Ben:-9:hand       | 5:Ben:9:a+                    | to-rebook
        5:Ben:9:a 6:Ben:-9:hand       | 5:Ben:9:a+ 6:Ben:-9:r=1       | marked same
        5:Ben:9:a 6:Ben:-9:cash       | 5:Ben:9:a                     | marked
        script 5:Ben:9:a 6:Ben:-9:hand | 5:Ben:9:a                    | marked
        5:Ben:9:a 6:Ben:-4:hand       | 5:Ben:9:a+                    | taken-back
        5:Ben:9:a 5:Ben:9:b           | 5:Ben:9:b=                    | with-other-member
        5:Ben:9:a 5:Ben:9:begun       | 5:Ben:9:begun=0               | refused
        fork                          | 5:?:9:a 5:?:-9:b 42:?:9:c     | maybe-same no-member no-member
        script fork                   | 5:?:9:a                       | no-member
        1:Ben:4:b 9:Ben:5:hand 9:Anna:5:hand | 5:?:10:a=1+2 8:Ben:-5:r | same maybe-return
        9:Ben:9:cash                  | 5:Ben:9:a                     | new
        300:Anna:1:hand               | 5:Ben:9:a                     | waits
        5:Anna:9:hand                 | 36:Ben:9:a 37:Ben:9:b         | maybe-same new
        5:Ben:9:a 5:Ben:9:begun       | 5:Ben:9:begun                 | contested
        5:Ben:9:a 6:Ben:9:hand        | 5:Ben:9:a=1                   | with-other-member
        5:Ben:9:a 6:Ben:-9:hand 7:Anna:9:hand | 5:Anna:9:a!                   | replaced
        9:Ben:9:hand                  | 5:Ben:9:a=0 6:Ben:9:b=0       | refused
        9:Ben:1:hand                  | 5:Ben:9:a=0                   | refused
        9:Ben:90:hand                 | 5:Ben:9:a=0 6:Anna:4:b        | same waits
        9:Ben:7:hand 9:Anna:5:hand 13:Ben:-7:hand | 5:Ben:12:a=0+1 12:Ben:-15:r=2 | refused
        9:Ben:7:hand 9:Anna:5:hand 13:Ben:-7:hand 13:Anna:-5:hand | 5:Ben:12:a= 12:Ben:-15:r=     | same same
        fork                          | 5:Ben:9:old 12:Ben:-9:r       | marked unclear-return
        fork 11:Ben:8:a               | 12:Ben:-9:r!                  | unclear-return
        fork 11:Ben:9:a               | 12:Ben:-9:r                   | maybe-return
        fork 12:Ben:-9:hand           | 5:Ben:9:old                   | marked?
        fork 12:Anna:-4:hand          | 5:Ben:9:old 6:Ben:3:a=fork    | marked? same?
        fork                          | 5:Ben:9:old+                  | refused
        fork                          | 5:Anna:9:old!                 | refused
        fork                          | 5:Ben:9:old=fork              | refused
        fork                          | 5:Anna:9:a=fork!              | refused
        fork                          | 5:Anna:-9:r=fork!             | refused
        script fork                   | 5:Anna:9:old!                 | marked
        fork 12:Ben:-10:hand          | 5:Ben:9:old                   | marked
        fork 12:Ben:-9:back           | 5:Ben:9:old                   | marked
        fork 12:Ben:-9:cash           | 5:Ben:9:old                   | marked
        fork 12:Ben:-9:hand           | 5:Ben:9:old 12:Ben:-9:r=0     | marked same
        fork 11:Ben:9:a 12:Ben:-9:hand | 5:Ben:9:old                  | marked
        fork 12:Anna:9:hand           | 5:Ben:9:old=0                 | refused
        script fork 12:Ben:-9:hand    | 5:Ben:9:old                   | marked
        5:Ben:9:hand                  | 300:Ben:9:a 300:Ben:8:b       | maybe-same new
        5:Ben:9:hand                  | 300:Ben:9:a= 330:Ben:9:b      | same new
        5:Ben:9:hand 6:Ben:-9:hand    | 300:Ben:9:a                   | new
        script 5:Ben:9:hand           | 300:Ben:9:a                   | new
        """)
    void aBookingExplainsOneTransfer(String ledger, String file, String findings) {
        List<BankEntry> entries = new ArrayList<>();
        LocalDate forkDay = LocalDate.MIN;
        for (String text : ledger.replace("script ", "").split(" ", -1)) {
            if (text.equals("fork")) {
                forkDay = LocalDate.ofYearDay(2021, 10);
                continue;
            }
            BankMatching.Transfer row = row(0, text);
            boolean isDeposit = row.units() > 0;
            BankDate date = new BankDate(row.date());
            String reference = text.matches(".*(hand|cash)")
                    ? text.substring(text.length() - 4)
                    : isDeposit ? date.transferReference() : date.returnReference();
            entries.add(new BankEntry(
                    hash(isDeposit && text.endsWith("hand") ? date.toString() : text),
                    Integer.toString(entries.size()),
                    row.date().atStartOfDay(ZoneOffset.UTC).toInstant(),
                    row.member().orElseThrow(),
                    row.units(),
                    Purpose.of(isDeposit ? Purpose.Kind.DEPOSIT : Purpose.Kind.CORRECTION, reference),
                    entries.stream().findFirst().map(BankEntry::id).filter(any -> !isDeposit),
                    Optional.of(row.mark()).filter(any -> isDeposit),
                    Optional.of(BEGUN).filter(any -> text.endsWith("begun"))));
        }
        String[] rows = file.split(" ", -1);

        BankMatching.Ledger books = new BankMatching.Ledger(entries, List.of(), hash("old")::equals, forkDay);
        Supplier<BankMatching.Result> matching = () -> BankMatching.of(
                IntStream.range(0, rows.length)
                        .mapToObj(line -> row(line, rows[line]))
                        .toList(),
                books,
                new BankMatching.Wish(List.of(), List.of(), List.of(), !ledger.startsWith("script")));

        if (findings.equals("refused")) {
            assertThatIllegalArgumentException().isThrownBy(matching::get).withMessageContaining("line");
        } else {
            assertThat(new TreeMap<>(matching.get().matches())
                            .values().stream()
                                    .map(match -> Slug.of(match.finding())
                                            + (match.isInherited()
                                                            && !match.names().isEmpty()
                                                    ? "?"
                                                    : ""))
                                    .collect(Collectors.joining(" ")))
                    .as("%s | %s", ledger, file)
                    .isEqualTo(findings);
        }
    }

    @Test
    void anAnswerCountsOnlyWithAllItsPieces() {
        Random random = new Random(1);
        Map<String, Long> parts = new TreeMap<>();
        for (int count = 0; count < 40; count++) {
            BankAnswer answer = new BankAnswer(
                    BankAnswer.Choice.SAME, hash("row"), LocalDate.ofEpochDay(random.nextInt(99_999)), parts);
            List<Request> pieces = new ArrayList<>();
            answer.asks(count).forEach(ask -> pieces.addAll(ask.requests(BEGUN.from())));

            assertThat(BankAnswer.in(pieces)).containsExactly(answer);
            pieces.remove(random.nextInt(pieces.size()));
            assertThat(BankAnswer.in(pieces)).isEmpty();
            parts.put(BankEntry.nameOf(hash("booking" + count)), (long) random.nextInt(99_999));
        }
    }

    @Test
    void aYearIsClosedAfterTheFollowingMarch() {
        BankDate date = new BankDate(LocalDate.of(2020, 12, 30));

        assertThat(date.isOpenAt(Instant.parse("2021-03-31T23:59:59Z"))).isTrue();
        assertThat(date.isOpenAt(Instant.parse("2021-04-01T00:00:00Z"))).isFalse();
    }

    private static BankMatching.Transfer row(int line, String text) {
        String[] cells = text.split("[:!=+]", -1);
        Optional<Address> member =
                Optional.of(cells[1]).filter(name -> !name.equals("?")).map(ExampleClub::address);
        return new BankMatching.Transfer(
                line,
                LocalDate.ofYearDay(2021, Integer.parseInt(cells[0])),
                Long.parseLong(cells[2]),
                cells[3].equals("r"),
                new BankMatching.Traces(
                        List.of(
                                cells[3].startsWith("id")
                                        ? BankMatching.markWithSource(
                                                hash(cells[0] + cells[3]), hash(cells[3]), Hash.ZERO)
                                        : hash(cells[3])),
                        List.of(LocalDate.ofYearDay(2021, Integer.parseInt(cells[0]))),
                        List.of(Math.abs(Long.parseLong(cells[2])))),
                new BankMatching.Party(member, member, text.endsWith("!")),
                new BankMatching.Reply(
                        text.endsWith("+")
                                ? BankAnswer.Choice.NEW
                                : text.contains("=") ? BankAnswer.Choice.SAME : BankAnswer.Choice.NONE,
                        Stream.of(cells).skip(4).filter(name -> !name.isEmpty()).toList()));
    }

    private static Hash hash(String text) {
        return Hash.sha256(text.getBytes(StandardCharsets.UTF_8));
    }
}
