package org.kindling.cli.list;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.cli.list.Lists.deposits;
import static org.kindling.cli.list.Lists.items;
import static org.kindling.cli.list.Lists.members;
import static org.kindling.cli.list.Lists.payments;
import static org.kindling.cli.list.Lists.utf8;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.kindling.cli.list.csv.Column;
import org.kindling.club.ImportPlan;
import org.kindling.protocol.crypto.Hash;

/** The readers, with files as spreadsheets and banks save them. */
final class SavedListsTest {
    private static final List<String> NAMES = List.of("Anna Müller", "O'Neil, Ben", "Zoë \"Zed\" Ott", "=1+1");
    private static final List<String> TEXTS = List.of("dues; March", "<script>", "two\nlines", "5 € für Tee", "");

    private record Transfer(LocalDate date, String name, long cents, String text) {}

    @Test
    void aListMeansTheSameHoweverItIsSaved() {
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            List<Transfer> transfers = transfers(random);
            byte[] one = saved(transfers, random);
            byte[] other = saved(transfers, random);

            for (List<BookingRow> rows : List.of(payments(one), deposits(one))) {
                assertThat(items(rows).stream().map(item -> item.amount().units()))
                        .as("seed %s: %s", seed, rows)
                        .containsExactlyElementsOf(
                                transfers.stream().map(Transfer::cents).toList());
                assertThat(rows).as("seed %s", seed).noneMatch(row -> row.state() == RowState.BAD);
            }
            assertThat(items(payments(other))).as("seed %s", seed).isEqualTo(items(payments(one)));
            assertThat(items(deposits(other))).as("seed %s", seed).isEqualTo(items(deposits(one)));
            for (int damage = 0; damage < 3; damage++) {
                one[random.nextInt(one.length)] = (byte) "\";,\n.-0ä".charAt(random.nextInt(8));
                ListFuzzTest.check(one);
            }
        }
    }

    private static List<Transfer> transfers(Random random) {
        List<Transfer> transfers = new ArrayList<>();
        // The 13th tells the day from the month.
        transfers.add(new Transfer(LocalDate.of(2021, 1, 13), NAMES.get(0), 2_550, TEXTS.get(0)));
        for (int i = random.nextInt(6); i > 0; i--) {
            Transfer next = new Transfer(
                    LocalDate.of(2021, 1, 1).plusDays(random.nextInt(365)),
                    pick(random, NAMES),
                    1 + random.nextInt(300_000),
                    pick(random, TEXTS));
            transfers.add(random.nextInt(4) == 0 ? transfers.get(0) : next);
        }
        return transfers;
    }

    private static byte[] saved(List<Transfer> transfers, Random random) {
        String separator = pick(random, List.of(",", ";", "\t"));
        Locale locale = pick(random, List.of(Locale.US, Locale.GERMANY));
        String amount = pick(random, List.of("%.2f", "%,.2f", "%,.2f €", "+%.2f EUR"));
        DateTimeFormatter dates = DateTimeFormatter.ofPattern(
                pick(random, List.of("uuuu-MM-dd", "dd.MM.uu", "d/M/uuuu", "M/d/uu", "d MMM uuuu", "MMMM d, uuuu")),
                Locale.US);
        List<List<String>> rows = new ArrayList<>();
        if (random.nextBoolean()) {
            rows.addAll(List.of(List.of("Chess club, 2021", "", "", ""), List.of("")));
        }
        rows.add(pick(
                random,
                List.of(
                        List.of("Date", "Name", "Amount", "Reference"),
                        List.of("Buchungstag", "Name", "Betrag (EUR)", "Verwendungszweck"),
                        List.of("Date d'opération", "NOM", "Montant", "Libellé"),
                        List.of("Fecha", "Nombre", "Importe EUR", "Concepto"))));
        for (Transfer each : transfers) {
            String number = String.format(locale, amount, each.cents() / 100.0);
            rows.add(List.of(dates.format(each.date()), each.name(), number, each.text()));
            if (random.nextInt(5) == 0) {
                rows.add(List.of("", "", "", ""));
            }
        }
        if (random.nextBoolean()) {
            rows.add(List.of("Total", "", "99", ""));
        }
        boolean isAllQuoted = random.nextBoolean();
        String text = (random.nextInt(4) == 0 ? "sep=" + separator + "\n" : "")
                + rows.stream()
                        .map(row -> row.stream()
                                .map(cell -> isAllQuoted || cell.contains(separator) || cell.matches("(?s).*[\"\n].*")
                                        ? '"' + cell.replace("\"", "\"\"") + '"'
                                        : cell)
                                .collect(Collectors.joining(separator)))
                        .collect(Collectors.joining(pick(random, List.of("\n", "\r\n", "\r"))));
        String encoding = pick(random, List.of("UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252"));
        return ((encoding.startsWith("UTF") && random.nextBoolean() ? "\ufeff" : "") + text)
                .getBytes(Charset.forName(encoding));
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Test
    void marksNeverChange() {
        assertThat(items(deposits(utf8("Date;Name;Amount;Reference\n13.01.2021;Anna Müller;25,50;Dues 1/21"))))
                .extracting(ImportPlan.Row::mark)
                .containsExactly(
                        Hash.sha256(utf8("kindling-import-1\ndeposit\n2021-01-13\n2550\nannamller\ndues121\n1")));
        ImportPlan.Row paid =
                items(payments(utf8("Name;Amount;Reference\nAnna;3;Tea"))).get(0);
        assertThat(paid.mark())
                .isEqualTo(Hash.sha256(utf8("kindling-import-1\npayment\n\n\n"
                        + paid.to().orElseThrow().bytes().hex() + "\n300\ntea\n1")));
    }

    @Test
    void anotherRoundIsNewAndAnotherCategoryIsNot() {
        byte[] file = utf8("name,amount,category\nAnna,5,Tea");
        Hash mark = items(payments(file)).get(0).mark();

        assertThat(items(payments(file, "February", Map.of())).get(0).mark()).isNotEqualTo(mark);
        assertThat(items(payments(utf8("name,amount,category\nAnna,5,Food")))
                        .get(0)
                        .mark())
                .isEqualTo(mark);
    }

    @Test
    void onlyMoneyThatHasArrivedIsADeposit() {
        assertThat(told(deposits(utf8("""
                Konto;DE00 0000
                Kontostand vom 31.01.2021:;1.000,00 €

                Buchungsdatum;Status;Zahlungspflichtige*r;Zahlungsempfänger*in;Verwendungszweck;Betrag;Währung
                04.01.21;Gebucht;Anna;Verein;Beitrag;1.250;EUR
                05.01.21;Gebucht;Verein;Halle;Miete;-80,50;EUR
                06.01.21;Vorgemerkt;Ben;Verein;Beitrag;25;EUR
                07.01.21;Gebucht;Cleo;Verein;Beitrag;25;CHF
                08.01.21;Gebucht;Verein;Bank;Gebühr;3,00-;EUR
                32.01.21;Gebucht;Dora;Verein;Beitrag;25;EUR
                Alter Kontostand;;;;;9,00
                """))))
                .containsExactly(
                        "5 125000",
                        "6 outgoing",
                        "7 pending or cancelled",
                        "8 in CHF, which is not the currency of the network",
                        "9 outgoing",
                        "10 '32.01.21' is not a date; write it as in 2027-01-31",
                        "11 no transaction");
        assertThat(told(deposits(utf8("Date;Libellé;Débit euros;Crédit euros\n13/01/2021;A;;1 200,5\n2/1/21;B;7,00;"))))
                .containsExactly("2 120050", "3 outgoing");
        assertThat(told(deposits(utf8("Datum;Name;Umsatz;Soll/Haben\n1.2.2021;A;5;H\n1.2.2021;B;5;S"))))
                .containsExactly("2 500", "3 outgoing");
    }

    @Test
    void whatIsAmbiguousIsNotGuessed() {
        assertThat(told(deposits(utf8("Date,Name,Amount\n03/04/2021,Anna,5"))).get(0))
                .contains("--date-order dmy");
        assertThat(told(payments(utf8("Name;Amount\nAnna;1.250\nBen;7"))).get(0))
                .contains("'1.250' is ambiguous");
        assertThat(told(payments(utf8("Name;Amount\nAnna;1.255\nBen;7.50"))).get(0))
                .contains("too many decimals");
        assertThat(told(payments(utf8("Name,Amount,Reference\nAnna,25,50,\nBen,5,a,b\nCleo,-5\n,3\nDora,5 USD"))))
                .zipSatisfy(
                        List.of("2 4 cells", "3 4 cells", "4 '-5' is negative", "5 no recipient", "6 it is in USD"),
                        (row, start) -> assertThat(row).startsWith(start));
    }

    @Test
    void columnsCanBeNamed() {
        assertThat(told(payments(utf8("Wer;Was\nAnna;5"), "", Map.of(Column.NAME, "wer", Column.AMOUNT, "Was"))))
                .containsExactly("2 500");
        assertThat(told(payments(utf8("5,50;Anna\n6;Ben"), "", Map.of(Column.NAME, "2", Column.AMOUNT, "1"))))
                .containsExactly("1 550", "2 600");
    }

    @Test
    void aNameHasOneColumnOrTwo() {
        for (String file : List.of(
                "Anna Ott\n\nBen Berg\n",
                "Members 2021\nFirst name,Last name,Mail\nAnna,Ott,a@example.org\nBen,Berg,\nTotal: 2",
                "Name;Vorname\nOtt;Anna\nBerg;Ben",
                "Nombre\tApellidos\nAnna\tOtt\nBen\tBerg",
                "No.;Name;First name\n1;Anna Ott;Anna\n2; Ben  Berg ;Ben")) {
            assertThat(members(utf8(file)))
                    .as(file)
                    .filteredOn(person -> person.state() != RowState.SKIPPED)
                    .extracting(MemberList.Person::name)
                    .containsExactly("Anna Ott", "Ben Berg");
        }
        assertThat(members(utf8("Name\nZoë Ott\nott, zoe\nMÃ¼ller\n" + "x".repeat(65))))
                .extracting(MemberList.Person::state)
                .containsExactly(RowState.NEW, RowState.BAD, RowState.BAD, RowState.BAD);
    }

    @Test
    void anUnreadableFileIsRefusedWithTheCause() {
        Map.of(
                        "PK\3\4\24\0",
                        "workbook",
                        "%PDF-1.7",
                        "export it as CSV",
                        "\n\n",
                        "empty",
                        "Name;Amount\n\"Anna;5\n\"Ben\";6",
                        "quotation mark in line 2",
                        "Name;Was\nAnna;5",
                        "--column amount=HEADING",
                        "Name;Amount\nJÃ¶rg;5\nJörg;5",
                        "line 2 is in an unknown encoding",
                        "Name;Amount\n" + "A;1\n".repeat(10_000),
                        "more than 10000 rows")
                .forEach((file, cause) -> assertThatThrownBy(() -> payments(file.getBytes(StandardCharsets.ISO_8859_1)))
                        .hasMessageContaining(cause));
    }

    private static List<String> told(List<BookingRow> rows) {
        return rows.stream()
                .map(row -> row.line() + " "
                        + row.item()
                                .map(item -> Long.toString(item.amount().units()))
                                .orElse(row.note()))
                .toList();
    }
}
