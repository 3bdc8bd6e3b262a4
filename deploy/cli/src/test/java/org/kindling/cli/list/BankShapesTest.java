package org.kindling.cli.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.kindling.cli.list.bank.BankFile;
import org.kindling.cli.list.bank.BankRow;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.Table;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;

/** The layouts of banks, also with headings that are renamed, empty or in another order. */
final class BankShapesTest {
    private static final String DEPOSIT = "2021-01-13 102550";
    private static final String ADDRESS = new Address(Hash.ZERO.bytes().slice(0, Address.SIZE)).text("kd");

    /** The one layout that a credit card could have, too. */
    private static final String LIKE_A_CARD = "Monzo (GB)";

    record Shape(String bank, String currency, Optional<Long> closing, String text) {
        BankFile read(String variant) {
            return read(variant, Map.of());
        }

        BankFile read(String variant, Map<Column, String> chosen) {
            return BankFile.open(Lists.utf8(variant), chosen)
                    .apply(new BankFile.Terms(new Unit(currency, 2), currency, Optional.empty(), Map.of()));
        }

        @Override
        public String toString() {
            return bank;
        }
    }

    static Stream<Shape> shapes() throws IOException {
        try (InputStream in = BankShapesTest.class.getResourceAsStream("banks.txt")) {
            return Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n== ", -1))
                    .skip(1)
                    .map(part -> {
                        String[] lines = part.split("\n", 2);
                        String[] title = lines[0].split("; ", -1);
                        return new Shape(
                                title[0],
                                title[1],
                                Stream.of(title).skip(2).findFirst().map(Long::valueOf),
                                lines[1]);
                    });
        }
    }

    @ParameterizedTest
    @MethodSource("shapes")
    void itNeedsNoOptionUnlessItIsLikeACard(Shape shape) {
        BankFile file = shape.read(shape.text());
        if (shape.bank().equals(LIKE_A_CARD)) {
            assertThat(deposits(file)).isEmpty();
            file = shape.read(shape.text(), Map.of(Column.DIRECTION, Table.NONE));
        }

        assertThat(deposits(file)).as("%s", file).contains(List.of(DEPOSIT));
        assertThat(file.transfers().map(BankRow.Transfer::units)).containsExactlyInAnyOrder(102_550L, -8_000L);
        assertThat(file.closing()).isEqualTo(shape.closing());
    }

    @ParameterizedTest
    @MethodSource("shapes")
    void otherHeadingsGiveTheSameDepositsOrARefusal(Shape shape) {
        Table table = Table.read(Lists.utf8(shape.text()), BankFile.LAYOUT, Map.of());
        for (int seed = 0; seed < Integer.getInteger("kindling.headings.seeds", 20); seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            List<Integer> order =
                    new ArrayList<>(IntStream.range(0, table.width()).boxed().toList());
            List<String> headings =
                    new ArrayList<>(order.stream().map(table::heading).toList());
            for (int change = 0; change < seed % 4; change++) {
                headings.set(random.nextInt(headings.size()), random.nextBoolean() ? "" : "Oszlop " + change);
            }
            Collections.shuffle(order, random);
            String variant = Stream.concat(
                            Stream.of(order.stream().map(headings::get)),
                            table.rows().stream().map(row -> order.stream().map(row::at)))
                    .map(cells -> cells.collect(Collectors.joining("\";\"", "\"", "\"")))
                    .collect(Collectors.joining("\n"));

            Optional<List<String>> deposits;
            try {
                deposits = deposits(shape.read(variant));
            } catch (IllegalArgumentException refused) {
                assertThat(refused).hasMessageContaining("--column");
                deposits = Optional.empty();
            }

            assertThat(deposits.orElse(List.of(DEPOSIT)))
                    .as("seed %s:%n%s", seed, variant)
                    .containsExactly(DEPOSIT);
        }
    }

    @Test
    void theTransferOfAnInvitedPersonIsAQuestion() {
        Assignments members = new Assignments(new Payers(List.of(new Payers.Member("Ben Ott", "", false))), "kd");
        BankFile file = Lists.bank(Lists.utf8("Date,Name,Amount\n2021-01-13,Ben Ott,5"), Map.of());

        assertThat(members.of(file.rows().get(0)).question()).contains("Ben Ott is invited");
    }

    /** Empty if a row is refused, or is a question. */
    private static Optional<List<String>> deposits(BankFile file) {
        Assignments members = new Assignments(new Payers(List.of(new Payers.Member("Ben Ott", ADDRESS, true))), "kd");
        members.noteDoubts(file, List.of(), true);
        List<BankRow> incoming = file.rows().stream()
                .filter(row -> row.transfer().filter(money -> money.units() > 0).isPresent())
                .toList();
        if (file.rows().stream().anyMatch(BankRow::isBad)
                || incoming.stream().anyMatch(row -> !members.of(row).question().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(incoming.stream()
                .filter(row -> members.of(row).member().isPresent())
                .flatMap(row -> row.transfer().stream())
                .map(money -> money.date() + " " + money.units())
                .toList());
    }
}
