package org.kindling.club;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.club.ExampleClub.CLUB;
import static org.kindling.club.ExampleClub.address;
import static org.kindling.club.ExampleClub.key;
import static org.kindling.club.ExampleClub.name;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.api.books.RequestAnswer;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;

/**
 * A row reads {@code mark:recipient:amount}, then perhaps a kind other than deposit, and a reference. The
 * account has 100 units.
 */
final class ImportPlanTest {
    private static final String DEBTORS = """
            {'accounts': [{'name': 'Ben', 'debt': 20}, {'name': 'Cleo', 'debt': 20}],
             'tabs': [{'payer': 'Ben', 'payee': 'Anna', 'amount': 5, 'paid': 0}]}""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # account | booked       | rows                                    | sent | objections
            Club |                  | a:Anna:5 b:Anna:5                      | a b  |
            Club | a:Anna:5         | a:Anna:5 b:Anna:5                      | b    | booked-before a
            Club | a:Anna:5         | a:Ben:5                                |      | booked-before a
            Club | a:Anna:5         | a:?:5 b:?:5                            |      | booked-before a
            Club | A:Anna:5         | b:Anna:5 C:Anna:5:deposit:May          | b C  |
            Club | A:Anna:5         | B:Anna:5 A:Anna:5                      | B    | booked-before A
            Club | c:Anna:9         | a:Anna:60 b:Ben:40 c:Anna:9            | a b  | booked-before c
            Club |                  | a:Anna:60 b:Ben:41                     |      | balance-too-low b
            Club |                  | a:Anna:5 b:Club:5                      |      | pays-itself b
            Anna |                  | a:Ben:5:payment b:Club:5:dues          | a b  |
            Anna |                  | a:Ben:5:payment b:Ben:5                |      | not-from-treasury b
            Anna |                  | a:Ben:5:payment b:Ben:5:dues           |      | not-to-treasury b
            Club |                  | a:Ben:15:write-off b:Cleo:20:write-off | a b  |
            Club |                  | a:Ben:10:write-off b:Ben:6:write-off   |      | debt-uncertain b
            Club |                  | a:Ben:10 b:Ben:6:write-off             |      | debt-uncertain b
            Club |                  | a:Anna:5 b:Cleo:21:write-off           |      | no-such-debt b
            Club |                  | a:Anna:5 b:Cleo:1:write-off            | a b  |
            """)
    void eachRowIsBookedOnce(String account, String booked, String rows, String sent, String objections)
            throws Exception {
        ExampleClub club = ExampleClub.of(DEBTORS);
        rows(booked).forEach(row -> club.booked.add(booking(row)));

        check(club, key(account), rows, sent, objections);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # needed | proposed | by  | stage    | rows of Anna                  | sent | objections
            2 | A:Cleo:5         | Ben  | OPEN     | A:Cleo:5 B:Cleo:5             | A B  | agrees A
            2 | A:Cleo:5         | Anna | OPEN     | A:Cleo:5 B:Cleo:6             | B    | signed-before A
            2 | A:Cleo:5         | Ben  | OPEN     | A:Ben:5 B:Cleo:6              | B    | begun-otherwise A
            2 | A:Cleo:5         | Ben  | OPEN     | A:?:5                         |      | begun-otherwise A
            2 | A:Ben:5 A:Cleo:5 | Ben  | OPEN     | A:Cleo:5                      | A    | agrees A
            1 | A:Cleo:5         | Ben  | OPEN     | A:Cleo:5                      |      | begun-otherwise A
            2 | A:Cleo:5         | Ben  | OPEN     | b:Cleo:5 C:Cleo:5:deposit:May | b C  |
            2 | A:Cleo:5         |      | OPEN     | A:Cleo:5                      | A    |
            2 | A:Cleo:5         | Ben  | DECLINED | A:Cleo:5 B:Cleo:5             | B    | declined A
            1 | A:Cleo:5         | Ben  | DECLINED | A:Cleo:5                      | A    |
            2 | A:Cleo:101       | Ben  | OPEN     | A:Cleo:101                    |      | balance-too-low A
            """)
    void signersAgreeOnOneRequestForARow(
            int needed, String proposed, String by, String stage, String rows, String sent, String objections)
            throws Exception {
        ExampleClub club = ExampleClub.of(
                "{'accounts': [{'name': 'Club', 'signers': ['Anna', 'Ben'], 'needed': " + needed + "}]}");
        for (ImportPlan.Row row : rows(proposed)) {
            Request request = Request.of(CLUB, booking(row), Acts.serial(row.mark()));
            club.state.put(request, new Progress(Progress.Stage.valueOf(stage), 0, 1, 0));
            club.list(
                    request,
                    RequestAnswer.State.valueOf(stage),
                    0,
                    Optional.ofNullable(by).map(signer -> List.of(key(signer))));
        }

        check(club, CLUB, rows, sent, objections);
    }

    private static void check(ExampleClub club, PublicKey account, String text, String sent, String objections) {
        List<ImportPlan.Row> rows = rows(text);

        Plan<ImportPlan.Finding> plan = ImportPlan.of(club, new ImportPlan.Wish(account, key("Anna"), rows));

        assertThat(plan.payloads())
                .isEqualTo(rows.stream()
                        .filter(row -> sent != null && sent.contains(letter(row.mark())))
                        .map(ImportPlanTest::booking)
                        .toList());
        assertThat(plan.objections().stream()
                        .map(found -> Slug.of(found.reason()) + " " + letter(found.mark()))
                        .collect(Collectors.joining(", ")))
                .isEqualTo(Objects.toString(objections, ""));
    }

    private static List<ImportPlan.Row> rows(String text) {
        return Stream.ofNullable(text)
                .flatMap(all -> Stream.of(all.split(" ", -1)))
                .map(row -> row.split(":", -1))
                .map(cells -> new ImportPlan.Row(
                                new Hash(key(cells[0]).bytes()),
                                Amount.of(Long.parseLong(cells[2])),
                                Purpose.of(
                                        kind(cells.length > 3 ? cells[3] : "deposit"),
                                        cells.length > 4 ? cells[4] : ""),
                                Optional.empty())
                        .with(cells[1].equals("?") ? Optional.empty() : Optional.of(address(cells[1]))))
                .toList();
    }

    private static Purpose.Kind kind(String slug) {
        return Purpose.Kind.valueOf(slug.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    private static String letter(Hash mark) {
        return name(new PublicKey(mark.bytes()));
    }

    private static Payload.Booking booking(ImportPlan.Row row) {
        return Payload.Booking.to(row.to().orElseThrow(), row.amount(), row.purpose())
                .onlyOnce(row.mark());
    }
}
