package org.kindling.club;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Purpose;

/**
 * A row reads {@code day:member:amount:mark}, with {@code r} for a return, and {@code !}, {@code +} or {@code =} for
 * assigned, new or same. An entry has {@code hand} or {@code back} in place of a mark; a debit corrects the
 * first one. A fork is on day 10, and inherits the mark {@code old}.
 */
final class BankMatchingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # ledger                      | file                          | findings
        5:Ben:9:a                     | 5:Ben:9:b 5:Ben:9:a           | new marked
        5:Ben:9:a                     | 5:Ben:9:b 5:Ben:9:c           | maybe-same maybe-same
        5:Ben:9:id1                   | 5:Ben:9:id2                   | new
        5:Ben:9:a                     | 5:Ben:9:id2                   | maybe-same
        5:Ben:9:a                     | 5:?:9:b 5:?:8:c               | maybe-same no-member
        5:Ben:9:a                     | 5:Anna:9:a!                   | with-other-member
        5:Ben:9:a 6:Ben:-9:hand       | 5:Anna:9:a!                   | to-rebook
        5:Ben:9:a 6:Ben:-9:back       | 5:Anna:9:a!                   | with-other-member
        36:Ben:9:hand                 | 5:Ben:9:a 35:Ben:9:b          | maybe-same maybe-same
        36:Ben:9:hand                 | 5:Ben:9:a= 35:Ben:9:b         | same new
        36:Ben:9:hand                 | 35:Ben:9:a+ 65:Ben:9:b        | new new
        6:Ben:90:hand 7:Ben:-81:hand  | 5:Ben:9:a                     | maybe-same
        6:Ben:9:hand 8:Ben:-9:back    | 5:Ben:9:a= 8:Ben:-9:r         | same same
        5:Ben:9:a                     | 8:Ben:-9:r 9:Ben:-9:r         | to-reverse return-without-deposit
        5:Ben:9:a                     | 8:Ben:-12:r                   | maybe-return
        5:Ben:9:a                     | 8:Ben:-12:r!                  | to-reverse
        5:Ben:9:a                     | 8:Ben:-9:b 9:Ben:-4:c         | maybe-return refund
        5:Ben:9:a                     | 4:Ben:-9:r 99:Ben:-9:b        | return-without-deposit refund
        5:Ben:9:a 8:Ben:-9:back       | 1:Ben:9:b 8:Ben:-12:r         | maybe-same maybe-same
        16:Ben:9:a 18:Ben:-9:back     | 1:Ben:9:b 18:Ben:-12:r=       | new same
        5:Anna:9:a                    | 5:Ben:9:b! 5:Ben:8:c 6:Ben:9:d | maybe-same new new
        5:Anna:9:a 5:Ben:9:c          | 5:Anna:9:b 5:Ben:9:c          | maybe-same marked
        6:Anna:9:hand                 | 5:Ben:9:a 5:?:9:b             | maybe-same no-member
        5:Ben:9:a                     | 99:Ben:-9:r                   | maybe-return
        5:Ben:9:a                     | 99:Ben:-9:r!                  | to-reverse
        5:Ben:9:a                     | 8:Ben:-12:r 8:Ben:-9:r        | return-without-deposit to-reverse
        16:Ben:9:a 19:Ben:-9:hand     | 1:Ben:9:b 18:Ben:-9:r=        | new same
        9:Ben:9:hand 9:Ben:-9:hand    | 8:Ben:-9:r 8:Ben:-9:b         | maybe-same maybe-same
        9:Ben:9:hand 9:Ben:-9:hand    | 8:Anna:9:a                    | new
        40:Ben:9:hand                 | 8:Anna:9:a 38:Anna:9:b        | new maybe-same
        1:Ben:32:a 95:Ben:30:b        | 99:Ben:-33:r! 99:Ben:-31:r!   | to-reverse return-without-deposit
        70:Ben:32:a 95:Ben:30:b       | 99:Ben:-33:r!                 | unclear-return
        40:Ben:9:hand                 | 1:Ben:3:a 5:Ben:4:b 35:Ben:5:c | new maybe-same maybe-same
        40:Ben:9:hand                 | 5:Ben:4:b= 35:Ben:5:c=        | same same
        5:Ben:9:a                     | 11:Ben:9:b 12:Ben:9:c         | maybe-same new
        5:Ben:9:a                     | 1:?:1:b 15:Ben:9:c            | no-member maybe-same
        fork                          | 24:Ben:9:a 6:Ben:9:b+ 25:Ben:9:c | maybe-same new new
            31:Anna:9:hand               | 21:Ben:9:a             | maybe-same
            9:Ben:8:hand 9:Anna:60:hand 10:Anna:-54:hand | 5:Ben:14:a             | maybe-same
            9:Ben:7:hand 10:Anna:5:hand  | 5:Ben:12:a             | maybe-same
            9:Ben:7:hand 10:Anna:5:hand  | 5:Ben:12:a=            | same
            9:Ben:7:hand 10:Anna:5:hand  | 5:Ben:12:a+            | new
            9:Ben:1:hand 10:Ben:9:hand   | 5:Ben:10:a             | maybe-same
            9:Ben:7:hand 10:Anna:5:hand  | 12:Ben:-12:r           | unclear-return
            9:Ben:8:hand 9:Anna:60:hand 10:Anna:-54:hand | 12:Ben:-14:r!          | unclear-return
            1:Ben:12:a 9:Ben:7:hand 9:Anna:5:hand | 12:Ben:-12:r           | unclear-return
            5:Ben:9:a                    | 5:?:9:b 5:Ben:9:a 8:Ben:-9:r | no-member marked maybe-return
            9:Ben:7:hand 9:Anna:5:hand 13:Ben:-7:hand | 12:Ben:-12:r=          | no-member
            9:Ben:7:hand 9:Anna:5:hand 13:Ben:-7:hand 13:Anna:-5:hand | 12:Ben:-12:r=          | same
            1:Ben:9:b 31:Anna:9:hand     | 1:Ben:9:b 21:Ben:9:a   | marked maybe-same
            5:Ben:9:a 5:Anna:9:b         | 8:Ben:-9:r             | maybe-return
            9:Ben:7:hand 9:Anna:5:hand   | 12:Ben:-12:r!          | unclear-return
            9:Ben:4:hand 9:Anna:5:hand   | 5:Ben:9:a              | maybe-same
            9:Ben:4:hand 9:Anna:5:hand   | 5:Ben:9:a=             | same
            5:Ben:9:a 35:Anna:9:b        | 38:Ben:-9:r            | maybe-return
            5:Ben:9:a 35:Anna:9:b        | 38:Anna:-9:r!          | to-reverse
            1:Ben:9:a 30:Ben:-2:hand     | 5:Anna:-9:r=           | no-member
        fork                          | 5:Ben:9:old 8:Ben:-9:r        | marked maybe-same
        fork                          | 5:Ben:9:a= 8:Ben:-9:r=        | same same
        fork                          | 5:Ben:9:old 12:Ben:-9:r       | marked unclear-return
        fork 11:Ben:8:a               | 12:Ben:-9:r!                  | unclear-return
        fork 11:Ben:9:a               | 12:Ben:-9:r                   | to-reverse
        """)
    void aBookingExplainsOneTransfer(String ledger, String file, String findings) {
        List<BankMatching.Entry> entries = new ArrayList<>();
        LocalDate forkDay = LocalDate.MIN;
        for (String text : ledger.split(" ", -1)) {
            if (text.equals("fork")) {
                forkDay = LocalDate.ofYearDay(2021, 10);
                continue;
            }
            BankMatching.Transfer row = row(0, text);
            boolean isDeposit = row.units() > 0;
            BankDate date = new BankDate(row.date());
            String reference =
                    text.endsWith("hand") ? "" : isDeposit ? date.transferReference() : date.returnReference();
            entries.add(new BankMatching.Entry(
                    hash(isDeposit && text.endsWith("hand") ? date.toString() : text),
                    entries.size(),
                    row.date().atStartOfDay(ZoneOffset.UTC).toInstant(),
                    row.member().orElseThrow(),
                    Math.abs(row.units()),
                    Purpose.of(isDeposit ? Purpose.Kind.DEPOSIT : Purpose.Kind.CORRECTION, reference),
                    entries.stream().findFirst().map(BankMatching.Entry::id).filter(any -> !isDeposit),
                    row.marks().stream().findFirst().filter(any -> isDeposit),
                    Optional.empty()));
        }
        String[] rows = file.split(" ", -1);

        Map<Integer, BankMatching.Match> matches = BankMatching.of(
                IntStream.range(0, rows.length)
                        .mapToObj(line -> row(line, rows[line]))
                        .toList(),
                entries,
                hash("old")::equals,
                forkDay);

        assertThat(new TreeMap<>(matches).values().stream().map(match -> Slug.of(match.finding())))
                .containsExactly(findings.split(" ", -1));
    }

    @Test
    void aYearIsClosedAfterTheFollowingMarch() {
        BankDate date = new BankDate(LocalDate.of(2020, 12, 30));

        assertThat(date.isOpenAt(Instant.parse("2021-03-31T23:59:59Z"))).isTrue();
        assertThat(date.isOpenAt(Instant.parse("2021-04-01T00:00:00Z"))).isFalse();
    }

    private static BankMatching.Transfer row(int line, String text) {
        String[] cells = text.split("[:!=+]", -1);
        return new BankMatching.Transfer(
                line,
                LocalDate.ofYearDay(2021, Integer.parseInt(cells[0])),
                Long.parseLong(cells[2]),
                cells[3].equals("r"),
                new BankMatching.Traces(
                        List.of(
                                cells[3].startsWith("id")
                                        ? BankMatching.markWithSource(hash(cells[3]), Hash.ZERO)
                                        : hash(cells[3])),
                        List.of(LocalDate.ofYearDay(2021, Integer.parseInt(cells[0]))),
                        List.of(Math.abs(Long.parseLong(cells[2])))),
                Optional.of(cells[1]).filter(name -> !name.equals("?")).map(ExampleClub::address),
                text.endsWith("!"),
                text.endsWith("+")
                        ? BankMatching.Choice.NEW
                        : text.endsWith("=") ? BankMatching.Choice.SAME : BankMatching.Choice.NONE);
    }

    private static Hash hash(String text) {
        return Hash.sha256(text.getBytes(StandardCharsets.UTF_8));
    }
}
