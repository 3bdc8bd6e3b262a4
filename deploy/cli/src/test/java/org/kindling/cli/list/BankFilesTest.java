package org.kindling.cli.list;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.cli.list.Lists.utf8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.Year;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.cli.list.bank.BankFile;
import org.kindling.cli.list.bank.BankRow;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.DateColumn;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;

/** What is refused of a bank's table, and the formats other than CSV. */
final class BankFilesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        # further headings | two rows     | refusal                  | remedy         | amounts
        Irany        | 5;be / 7;ki        | --incoming be            | DIRECTION=none | 500 700
        Type         | 5;Deposit / 7;Card | --outgoing Card          | DIRECTION=none | 500 700
        ""           | 5;CR / 7;          | may tell the direction   | DIRECTION=none | 500 700
        Memo         | 5 CR;a / 7;b       | marked as credits        | DIRECTION=none | 500 700
        Dr/Cr        | -5;CR / 7;DR       | different directions     | DIRECTION=none | -500 700
        Status       | 5;Posted / 7;Held  | state 'Held'             | STATUS=none    | 500 700
        Penznem      | 5;EUR / 7;HUF      | --column currency=4      | CURRENCY=4     | 500
        Balance      | 5;15 / 7;8         | balance in line 3        | BALANCE=none   | 500 700
        Balance Impact | 5;Credit / 7;    | tells no direction       | DIRECTION=none | 500 700
        Amount (USD) | 5;6 / 7;8          | --column amount=3        | AMOUNT=3       | 500 700
        """)
    void whatIsNotUnderstoodIsRefusedWithARemedy(
            String heading, String rows, String refusal, String remedy, String amounts) {
        byte[] file =
                utf8("Date;Name;Amount;" + heading + "\n2021-01-13;Anna;" + rows.replace(" / ", "\n2021-01-14;Ben;"));
        String[] column = remedy.split("=", 2);

        assertThat(told(file, Map.of())).contains(refusal);
        assertThat(told(file, Map.of(Column.valueOf(column[0]), column[1]))).isEqualTo(amounts);
    }

    @Test
    void aFileWithoutHeadingsNeedsTheNumbersOfItsColumns() {
        byte[] file = utf8(
                "AT001;Von Ben Ott;13.01.2021;13.01.2021;+1.025,50;EUR\nAT001;Miete;14.01.2021;14.01.2021;-80,00;EUR");

        assertThat(told(file, Map.of())).contains("--column date=");
        assertThat(told(file, Map.of(Column.DATE, "3", Column.AMOUNT, "5", Column.REFERENCE, "2")))
                .isEqualTo("102550 -8000");
    }

    @Test
    void theRowsAroundTheTableCount() {
        String table = "Date;Text;Amount\n2021-01-13;Anna;5\n";

        assertThat(told(utf8("Currency:;CHF\n" + table), Map.of())).isEmpty();
        assertThat(told(utf8("Opening balance;1\n" + table + "Closing balance;;7"), Map.of()))
                .contains("give 6.00 EUR");
    }

    @Test
    void aRowKeepsItsReleasedMarkIfOtherColumnsAreReadNow() {
        byte[] file = utf8(
                "Date;Amount;Counterparty;Name;Memo;Memo 2;Transaction ID\n2021-01-13;5;NL00TEST01;Anna;a;b;X12345");

        assertThat(BankList.read(Lists.bank(file, Map.of()), "").get(0).marks())
                .hasSize(3)
                .contains(
                        Hash.sha256(utf8("kindling-import-1\ndeposit\n2021-01-13\n500\nnl00test01\na\n1")),
                        Hash.sha256(utf8("kindling-import-1\ntransfer\n2021-01-13\n500\nanna\nab\n1")));
    }

    @Test
    void aRowKeepsItsReleasedMarkIfAnotherDateOrAmountIsReadNow() {
        Map.<String, Map<Column, String>>of(
                        "Entry date;Value date;Name;Amount;Net",
                        Map.of(),
                        "F. Operativa;F. Valor;Name;Importe;Net",
                        Map.of(Column.DATE, "1"),
                        "Entry date;Value date;Name;Amount;Inflow",
                        Map.of(),
                        "Entry date;Value date;Wer;Amount;Betrag",
                        Map.of(Column.AMOUNT, "5", Column.PAYER, "3"))
                .forEach((headings, chosen) -> {
                    BankList.Entry row = BankList.read(
                                    Lists.bank(utf8(headings + "\n20.04.2021;18.04.2021;Ben;5,00;4,00"), chosen), "")
                            .get(0);

                    assertThat(row.marks())
                            .as(headings)
                            .contains(Hash.sha256(utf8("kindling-import-1\ndeposit\n2021-04-18\n500\nben\n\n1")));
                    assertThat(row.traces().days()).containsOnly(LocalDate.of(2021, 4, 18), LocalDate.of(2021, 4, 20));
                    assertThat(row.traces().amounts()).containsOnly(400L, 500L);
                });
    }

    @ParameterizedTest
    @CsvSource({
        "Lisa;Ben, Ben;Lisa, Lisa, false",
        "Lisa;Ben, Lisa;Ben, Lisa, false",
        "Ben;Ben, Ben;Shop, Ben / Shop, true"
    })
    void theHolderOfTheAccountIsNotThePartyOfAReturn(String deposit, String back, String party, boolean isAsked) {
        BankRow row = Lists.bank(
                        utf8("Date;Payer;Recipient;Text;Amount\n2021-01-13;" + deposit + ";Camp;7\n2021-01-14;" + back
                                + ";Storno;-7"),
                        Map.of())
                .rows()
                .get(1);

        assertThat(row.texts().party()).isEqualTo(party);
        assertThat(row.mayNameHolder()).isEqualTo(isAsked);
    }

    @Test
    void equalPartsOfABatchAreTwoAndARepeatedBatchIsRefused() {
        String batch = entry(
                        "10",
                        "CRDT",
                        "BOOK",
                        part("<Amt Ccy='EUR'>5</Amt>", "Ben").repeat(2))
                .replace("<Ntry>", "<Ntry><AcctSvcrRef>AB1001</AcctSvcrRef>");

        assertThat(Lists.deposits(utf8(camt(batch + batch, 0).replaceAll("<Bal>.*</Bal>", ""))))
                .extracting(BookingRow::state)
                .containsExactly(RowState.UNMATCHED, RowState.UNMATCHED, RowState.BAD, RowState.BAD);
    }

    @Test
    void anEntryItsTransactionAndThePartsOfABatchHaveIdsOfDifferentSources() {
        String own = "<Refs><AcctSvcrRef>TX2002</AcctSvcrRef></Refs>";

        assertThat(Stream.of(
                                "",
                                part(own, "Ben"),
                                part("<Amt Ccy='EUR'>5</Amt>", "Ben").repeat(2))
                        .map(parts -> entry("10", "CRDT", "BOOK", parts)
                                .replace("<Ntry>", "<Ntry><AcctSvcrRef>AB1001</AcctSvcrRef>"))
                        .map(entry -> BankList.read(Lists.bank(utf8(camt(entry, 1000)), Map.of()), ""))
                        .map(rows -> rows.get(0).marks().get(0).hex().substring(56)))
                .doesNotHaveDuplicates();
    }

    @Test
    void aPendingRowMayMoveTheBalanceAndIsNotBooked() {
        byte[] file = utf8("""
            Date;Name;Status;Amount;Balance
            2021-01-13;Anna;Completed;5;15
            2021-01-14;Hold;Pending;-3;12
            2021-01-15;Shop;Pending;-3;12
            2021-01-16;Ben;Pending;7;19
            2021-01-17;Shop;Completed;-1;18
            """);

        assertThat(Lists.bank(file, Map.of()).closing()).contains(1800L);
        assertThat(Lists.items(Lists.deposits(file))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"Balance Impact, Payment;Memo", "Hatas, Payment;Memo", "Balance Impact, Shopping Cart Item;"})
    void aRowThatMovesNoMoneyIsNoDeposit(String heading, String kind) {
        byte[] file = utf8("Date;Name;Gross;Type;" + heading + "\n2021-01-13;Anna;5;" + kind
                + "\n2021-01-13;Anna;5;Payment;Credit\n2021-01-14;Hall;-3;Payment;Debit");

        assertThat(told(file, Map.of())).isEqualTo("500 -300");
        assertThat(BankList.read(Lists.bank(file, Map.of()), "").get(0).misread())
                .contains(Hash.sha256(utf8("kindling-import-1\ndeposit\n2021-01-13\n500\nanna\n\n2")));
    }

    @Test
    void aPaymentThatWasPartlyRefundedIsRefused() {
        assertThat(told(utf8("Date;Name;Amount;Amount Refunded\n2021-01-13;Anna;5;0\n2021-01-14;Ben;9;4"), Map.of()))
                .startsWith("500 column 4 ('Amount Refunded') says that money was given back");
    }

    @Test
    void releasedMoneyAndABatchAreQuestions() {
        Assignments members = new Assignments(
                new Payers(List.of(
                        new Payers.Member("Ben Ott", "kd1b", true), new Payers.Member("Ida Kern", "kd1i", true))),
                "kd");
        List<BankRow> rows = Lists.bank(utf8("""
                Date;Name;Type;Amount;Part;Fee
                2021-01-13;Ben Ott;Payment Release;48;
                2021-01-14;Credits (2);;85;
                ;Ben Ott, Way 3;;;60
                ;Ida Kern, Way 4;;;25
                2021-01-15;Ida Kern;Visszatartas;-3;
                2021-01-16;Ida Kern;Feloldas;3;
                2021-01-17;Credits (2);;9;
                ;Ben Ott;;4;
                ;Ida Kern;;5;
                """), Map.of()).rows();

        assertThat(members.of(rows.get(0)).question()).contains("has come back");
        assertThat(members.of(rows.get(1)).question()).contains("Ben Ott, Ida Kern", "--same 3=ID+ID");
        assertThat(members.of(rows.get(5)).question()).contains("has come back");
        assertThat(members.of(rows.get(6)).question()).contains("Ben Ott, Ida Kern");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Type;Amount;Fee              | Feloldas;3;0         | Feloldas
        Description;Gross;Fee;Net    | Feloldas;3;0;3       | Feloldas
        Tipus;Amount;Dij;Tiszta      | Feloldas;3;0;3       | ''
        Type;Amount;Balance Impact   | Feloldas;3;Credit    | Feloldas
        Type;Gross;Fee;Subject       | Feloldas;3;1;Payment | Feloldas
        Type;Gross;Fee               | Mobile Payment;3;0   |
        Time;Status;Gross            | 10:05;Completed;3    |
        Type;Amount                  | Feloldas;3           |
        Type;Amount;Before;Balance   | Feloldas;3;10;13     |
        """)
    void aProvidersCreditIsAPaymentOnlyByItsKind(String headings, String cells, String unknown) {
        var file = BankFile.open(utf8("Date;Name;" + headings + "\n2021-01-16;Ida Kern;" + cells), Map.of());
        var plain = new BankFile.Terms(Lists.EUROS, "EUR", Optional.empty(), Map.of());
        var told = new BankFile.Terms(Lists.EUROS, "EUR", Optional.empty(), Map.of(), Set.of("Feloldas"));

        assertThat(file.apply(plain).rows().get(0).texts().unknownKind()).isEqualTo(Optional.ofNullable(unknown));
        assertThat(file.apply(told).rows().get(0).texts().unknownKind()).isEmpty();
    }

    @Test
    void acceptingUnknownStatesBooksNothingThatHasFailedOrWasGivenBack() {
        byte[] file = utf8("""
            Date;Name;Amount;Status;Disputed Amount
            2021-01-13;Anna;1;Failed;
            2021-01-13;Anna;2;Kesz;
            2021-01-14;Ben;3;Refunded;
            2021-01-14;Ben;4;Paid;4
            """);

        BankFile read = Lists.bank(file, Map.of(Column.STATUS, "none", Column.DIRECTION, "none"));

        assertThat(read.transfers().map(BankRow.Transfer::units)).containsExactly(200L);
        assertThat(read.rows()).extracting(BankRow::isBad).containsExactly(false, false, true, true);
    }

    @ParameterizedTest
    @CsvSource({"Dij;Tiszta, -1;12, 1200", "Dij;Tiszta, 1;12, 1200", "Eredeti;Ado, 13;0, 1300", "Dij;Tiszta, 1;13, 1300"
    })
    void aFeeIsFoundByItsValues(String headings, String cells, long change) {
        BankFile file = Lists.bank(utf8("Date;Name;Amount;" + headings + "\n2021-01-13;Ben;13;" + cells), Map.of());

        assertThat(file.transfers().map(BankRow.Transfer::change)).containsExactly(change);
    }

    @Test
    void theBalancesAroundATableMustAddUp() {
        String file = "Letzter Kontostand;;10,00\nBuchungstag;Name;Betrag\n13.01.2021;Ben;5,00\nKontostand;;";

        assertThat(Lists.bank(utf8(file + "15,00"), Map.of()).opening()).contains(1_000L);
        assertThat(told(utf8(file + "16,00"), Map.of())).contains("closing balance is 16.00");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Payer;Description;Type;Fee;MCC | Ida Kern;From Savings;TRANSFER;0; | names Ida Kern
        Payee Name;Memo                | Ida Kern;Dues                     | --column payer=3
        Description;Given;Family       | Dues;Ida;Kern                     | Ida Kern? If so
        Description;Brand;Processed as | Ida Kern;VISA;DEBIT               | --payment-kind
        """)
    void aCreditWithAnUnclearPayerOrKindIsAQuestion(String headings, String cells, String question) {
        Assignments members = new Assignments(new Payers(List.of(new Payers.Member("Ida Kern", "kd1i", true))), "kd");

        BankFile file = Lists.bank(utf8("Date;Amount;" + headings + "\n2021-01-13;5;" + cells), Map.of());

        assertThat(file.transfers().map(BankRow.Transfer::units)).containsExactly(500L);
        assertThat(members.of(file.rows().get(0)).question()).contains(question);
    }

    @Test
    void aFailedRowWithoutItsDayOfCompletionKeepsItsMark() {
        String head =
                "Started Date;Completed Date;Name;Amount;State\n2021-01-12;2021-01-12;Udo;1;Completed\n2021-01-13;";

        BankFile before = Lists.bank(utf8(head + "2021-01-15;Ben;5;Completed"), Map.of());
        BankFile after = Lists.bank(utf8(head + ";Ben;5;Reverted"), Map.of());

        assertThat(BankList.read(after, "").get(1).misread())
                .contains(BankList.read(before, "").get(1).marks().get(0));
    }

    @Test
    void onlyOutgoingRowsCostTheFeeOfTheirSource() {
        byte[] file = utf8("Date;Name;Amount;Source fee amount\n2021-01-13;Ben;5;1\n2021-01-14;Hall;-3;1");

        assertThat(Lists.bank(file, Map.of()).transfers().map(BankRow.Transfer::change))
                .containsExactly(500L, -400L);
    }

    @Test
    void aCreditThatEqualsARecentPaymentToItsMemberIsAQuestion() {
        String ben = new Address(Hash.ZERO.bytes().slice(0, Address.SIZE)).text("kd");
        Assignments members = new Assignments(new Payers(List.of(new Payers.Member("Ben Ott", ben, true))), "kd");
        BankFile file = Lists.bank(utf8("""
                Date;Counterparty;Amount
                2021-01-13;Ben Ott;-5
                2021-01-13;Ben Ott;5
                2021-01-14;Ben Ott;6
                2021-03-15;Ben Ott;5
                """), Map.of());

        members.noteDoubts(file, List.of(), true);

        assertThat(file.rows())
                .extracting(row -> members.of(row).member().isPresent())
                .containsExactly(true, false, true, true);
        assertThat(members.of(file.rows().get(1)).question()).contains("line 2 may have come back");
    }

    @Test
    void aColumnOfDebitsIsOutgoingAlsoBesideOneOfAmounts() {
        byte[] file = utf8("Date;Name;Ki;Be\n2021-01-13;Ben;;5\n2021-01-14;Anna;7;");

        assertThat(told(file, Map.of(Column.AMOUNT, "4", Column.DEBIT, "3"))).isEqualTo("500 -700");
    }

    @Test
    void datedRowsOfBalancesAreNoTransfers() {
        byte[] file = utf8("""
                Date;Text;Amount
                2021-01-12;Saldo Anterior;10
                2021-01-13;Ben;5
                2021-01-13;Saldo do dia;15
                2021-01-14;S A L D O;15
                """);

        assertThat(Lists.bank(file, Map.of()).closing()).contains(1_500L);
    }

    @ParameterizedTest
    @CsvSource({"Direction;Amount;Fee;Paid, in;9;1;8, out;9;1;8, -800", "Money In;Money Out;Fee, 8;;, ;;-1, -100"})
    void aFeeCountsOnceAlsoInAPayoutOrAlone(String headings, String first, String second, long change) {
        byte[] file = utf8("Date;Name;" + headings + "\n2021-01-13;Ben;" + first + "\n2021-01-14;Bank;" + second);

        assertThat(Lists.bank(file, Map.of()).transfers().map(BankRow.Transfer::change))
                .containsExactly(800L, change);
    }

    @Test
    void aRowThatComesAgainWithItsBalanceIsRefusedUnlessThatAddsUp() {
        String head = "Date;Name;Amount;Balance\n2021-01-13;Ben;5.00;1,12,005.00\n";
        String again = "2021-01-13;Ben;5.00;1,12,005.00";

        assertThat(told(utf8(head + again), Map.of(Column.BALANCE, "none"))).startsWith("500 it repeats line 2");
        assertThat(told(utf8(head + again), Map.of())).startsWith("500 it repeats line 2");
        String twins = "2021-01-14;Udo;1.00;1,12,007.00\n".repeat(2);
        assertThat(Lists.bank(utf8(head + twins), Map.of()).closing()).contains(11_200_700L);
    }

    @Test
    void joinedExportsThatOverlapBookNothingTwice() {
        String plain = "Date;Name;Amount\n2021-01-13;Ben;5\n";
        String balanced = "Date;Name;Amount;Balance\n2021-01-13;Ben;5;15\n";

        assertThat(told(utf8(plain + plain), Map.of())).startsWith("500 it repeats line 2");
        assertThat(told(utf8(balanced + balanced), Map.of())).startsWith("500 it repeats line 2");
        assertThat(told(utf8((balanced + "2021-01-14;Udo;1;16\n").repeat(2)), Map.of()))
                .isEqualTo("500 100");
        assertThat(told(utf8(balanced + balanced + "2021-01-14;Udo;1;99"), Map.of()))
                .contains("does not follow");
    }

    @Test
    void aRowIsPendingAlsoByItsSecondDateOrItsText() {
        byte[] file = utf8("Buchung;Valuta;Name;Betrag\n14.01.2021;vorgemerkt;Ben;7\n13.01.2021;13.01.2021;Ben;5");

        assertThat(told(file, Map.of())).isEqualTo("500");
        assertThat(told(utf8("Date;Text;Amount\n2021-01-13;Pending - Ben;5"), Map.of()))
                .contains("calls it pending");
    }

    @Test
    void onlyABalanceShowsThatALateCreditIsBooked() {
        byte[] file = utf8("Date;Text;Amount;Balance\n2021-01-13;Pending: Ben;5;15\n2021-01-14;Ben;7;");

        assertThat(told(file, Map.of())).startsWith("500 it has no balance yet");
        assertThat(told(file, Map.of(Column.BALANCE, "none"))).endsWith(" 700");
        assertThat(told(
                        utf8("Date;Text;Amount;Balance\n2021-01-14;Ben;7;\n2021-01-14;Udo;1;6\n2021-01-13;Udo;5;5"),
                        Map.of()))
                .startsWith("it has no balance yet");
    }

    @ParameterizedTest
    @CsvSource({"5;-, -;7, 500 -700", "5;0, 0;7, 500 -700", "5;-, 7;-, 500 700"})
    void oneOfTwoSidesIsNotTakenForTheAmount(String first, String second, String amounts) {
        byte[] file = utf8("Date;Name;Be;Ki\n2021-01-13;Ben;" + first + "\n2021-01-14;Udo;" + second);

        assertThat(told(file, Map.of(Column.AMOUNT, "3"))).contains("two sides");
        assertThat(told(file, Map.of(Column.CREDIT, "3", Column.DEBIT, "4"))).isEqualTo(amounts);
    }

    @Test
    void oneRowMayStateBothBalances() {
        byte[] file = utf8("Saldo inicial;10;Saldo final;15\nDate;Name;Amount;Text\n2021-01-13;Ben;5;");

        assertThat(Lists.bank(file, Map.of()).opening()).contains(1_000L);
    }

    @Test
    void aRefundedFeeCountsWithoutBalances() {
        BankFile file =
                Lists.bank(utf8("Date;Name;Gross;Fee\n2021-01-13;Udo;100;-3,20\n2021-01-14;Udo;-100;2,90"), Map.of());

        assertThat(file.transfers().map(BankRow.Transfer::change)).containsExactly(9_680L, -9_710L);
    }

    @Test
    void aShortYearMayComeFirstAndItsRowKeepsItsReleasedMark() {
        byte[] file = utf8("Date;Name;Amount\n21-01-13;Ben;5\n21-01-14;Hall;-3");
        BankFile read = BankFile.open(file, Map.of())
                .apply(new BankFile.Terms(Lists.EUROS, "EUR", Optional.of(DateColumn.Order.YMD), Map.of()));

        assertThat(told(file, Map.of())).contains("--date-order ymd");
        assertThat(told(utf8("Date;Name;Amount\n13-01-21;Ben;5\n14-01-21;Hall;-3"), Map.of()))
                .isEqualTo("500 -300");
        assertThat(read.transfers().map(BankRow.Transfer::date))
                .containsExactly(LocalDate.of(2021, 1, 13), LocalDate.of(2021, 1, 14));
        assertThat(BankList.read(read, "").get(0).marks())
                .contains(Hash.sha256(utf8("kindling-import-1\ndeposit\n2013-01-21\n500\nben\n\n1")));
    }

    @ParameterizedTest
    @CsvSource({
        "26/12/02, true",
        "26-12-23, true",
        "26-10-25 26-11-25, true",
        "25-12-01 26-01-01, true",
        "25-12-27 25-12-28, true",
        "28-07-26, false",
        "23/12/26, false",
        "15/12/25 15/01/26, false"
    })
    void onlyPlausibleYearsInFrontAreAskedAbout(String dates, boolean isAsked) {
        assertThat(DateColumn.mayBeginWithYear(List.of(dates.split(" ", -1)), Year.of(2027)))
                .isEqualTo(isAsked);
    }

    @Test
    void aHoldMakesOneLaterCreditARelease() {
        BankFile file = Lists.bank(utf8("""
                Date;Name;Status;Amount;Fee;Balance
                2021-01-13;Ben;Completed;5;0;5
                2021-01-14;Ben;Pending;-5;0;0
                2021-01-15;Ben;Completed;5;0;5
                2021-01-16;Ben;Completed;5;0;10
                """), Map.of());

        assertThat(file.transfers().map(BankRow.Transfer::isReturn)).containsExactly(false, false, true, false);
    }

    @Test
    void statementsContinueEachOtherInEitherOrder() {
        String first = statement("A", 100, 600);
        String second = statement("B", 600, 1_100);

        assertThat(Lists.bank(camt(first + second), Map.of()).opening()).contains(100L);
        assertThat(Lists.bank(camt(second + first), Map.of()).opening()).contains(100L);
        assertThat(told(camt(first + statement("C", 700, 1_200)), Map.of()))
                .contains("'A' closes with 6.00 EUR, but 'C' opens with 7.00 EUR");
        assertThat(told(camt((first + first).replaceAll("<Bal>.*?</Bal>", "")), Map.of()))
                .contains("statement 'A' twice");
    }

    private static String statement(String id, long opening, long closing) {
        return "<Stmt><Id>" + id + "</Id>" + balance("OPBD", opening) + balance("CLBD", closing)
                + entry("5", "CRDT", "BOOK", part("", "Ben")) + "</Stmt>";
    }

    private static byte[] camt(String statements) {
        return utf8(camt("", 0).replaceAll("<Stmt>.*</Stmt>", statements));
    }

    @Test
    void otherFormatsAreRefusedByTheirNames() {
        Map.of(
                        "BEGIN:VCARD\nFN:Anna",
                        "vCard",
                        "TESTNL2A\n940\n:20:1\n:25:2\n",
                        "MT940",
                        "<?xml version='1.0'?><?OFX ?>",
                        "OFX",
                        "!Type:Bank",
                        "QIF",
                        "a\n".repeat(20_000),
                        "more than 10000 rows")
                .forEach((file, name) ->
                        assertThatThrownBy(() -> Lists.members(utf8(file))).hasMessageContaining(name));
    }

    @Test
    void camtHasBatchesReturnsAndBalances() {
        String entries = entry(
                        "30",
                        "CRDT",
                        "<Cd>BOOK</Cd>",
                        part("<Amt Ccy='EUR'>10</Amt>", "Anna") + part("<Amt Ccy='EUR'>20.00</Amt>", "Ben"))
                + entry(
                        "23",
                        "DBIT",
                        "BOOK",
                        part("<AmtDtls><InstdAmt><Amt Ccy='EUR'>20</Amt></InstdAmt></AmtDtls><RtrInf/>", "Ben"))
                + entry("9", "CRDT", "PDNG", "");

        BankFile file = Lists.bank(utf8(camt(entries, 700)), Map.of());

        assertThat(file.rows().stream()
                        .map(row -> row.subject()
                                + row.transfer()
                                        .map(money -> " " + money.units() + " " + money.fee() + " " + money.isReturn())
                                        .orElse(row.cause())))
                .containsExactly("Anna 1000 0 false", "Ben 2000 0 false", "Ben -2000 300 true", "pending or cancelled");
        assertThat(file.closing()).contains(700L);
        assertThat(told(utf8(camt(entries, 800)), Map.of())).contains("closing balance is 8.00 EUR");
        assertThat(told(utf8(camt(entries.replace(">10<", ">11<"), 700)), Map.of()))
                .contains("parts of this batch");
        assertThat(told(utf8(camt(entries, 700).replace("EUR", "CHF")), Map.of()))
                .isEmpty();
        assertThat(told(utf8("<!DOCTYPE a [<!ENTITY b 'c'>]>" + camt("&b;", 0)), Map.of()))
                .contains("DOCTYPE");
    }

    @Test
    void allFormatsGiveTheSameTransfersAndSurviveDamage() throws IOException {
        Random random = new Random(69);
        for (int round = 0; round < 30; round++) {
            long cents = random.nextInt(2_000_000) - 500_000;
            String camt = camt(
                    entry(Lists.EUROS.number(Math.abs(cents)), cents < 0 ? "DBIT" : "CRDT", "BOOK", part("", "Anna")),
                    cents);
            boolean is1904 = random.nextBoolean();
            String row = "<c s='1'><v>%s.75</v></c><c t='s'><v>0</v></c><c><f>1+1</f><v>%s</v></c>"
                    .replaceFirst("%s", is1904 ? "42747" : "44209")
                    .replace("%s", Double.toString(Math.nextUp(cents / 100.0)));

            for (byte[] file : List.of(utf8(camt), workbook(utf8(row), is1904))) {
                assertThat(Lists.bank(file, Map.of()).transfers())
                        .containsExactly(new BankRow.Transfer(LocalDate.of(2021, 1, 13), cents, 0, "", false));
                file[random.nextInt(file.length)] ^= (byte) (1 << random.nextInt(8));
                ListFuzzTest.check(file);
            }
        }
    }

    @Test
    void aWorkbookIsMeasuredFirstAndItsCurrencyCounts() throws IOException {
        String start = "<c s='1'><v>44209</v></c><c t='s'><v>0</v></c>";

        assertThat(Lists.members(workbook(utf8(start), false)).get(0).name()).isEqualTo("Anna");
        assertThat(Lists.payments(workbook(utf8(start + "<c s='2'><v>5</v></c>"), false))
                        .get(0)
                        .note())
                .contains("it is in USD");
        assertThat(told(workbook(utf8(start + "<c><v>1.255</v></c>"), false), Map.of()))
                .contains("too many decimals");
        for (String row :
                List.of("<c r='ZZZZZZ2'/>", "<c/>".repeat(20_000), " ".repeat(1 << 20), "\0".repeat(33 << 20))) {
            assertThat(told(workbook(utf8(row), false), Map.of())).contains("too large when unpacked");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5  | #,##0.00\\ "zł"              | ''
        5  | 0.00\\ [$Kč-405]             | .*Kč.*
        5  | \\-#,##0.00                  | -500
        5  | 0.00 "DR"                    | -500
        5  | 0.\\-                        | 500
        5  | General                      | 500
        5  | _-* #,##0.00\\ [$€-407]_-;-0 | 500
        -5 | 0.00;[Red]0.00               | -500
        -5 | "€"0.00_);\\("€"0.00\\)      | -500
        -5 | [$EUR] 0.00                  | -500
        5  | [>9]0;\\-0                   | .*unclear.*
        """)
    void aCellCountsAsItIsShownAndADateMayBeText(int value, String format, String told) throws IOException {
        String row =
                "<c t='d' s='1'><v>2021-01-13T00:00:00</v></c><c t='s'><v>0</v></c><c s='2'><v>" + value + "</v></c>";

        assertThat(told(workbook(utf8(row), false, format), Map.of())).matches(told);
    }

    /** The amounts and the refusals. */
    private static String told(byte[] file, Map<Column, String> columns) {
        try {
            return Lists.bank(file, columns).rows().stream()
                    .filter(row -> row.isBad() || row.transfer().isPresent())
                    .map(row -> row.transfer()
                            .map(money -> Long.toString(money.units()))
                            .orElse(row.cause()))
                    .collect(Collectors.joining(" "));
        } catch (IllegalArgumentException refused) {
            return refused.getMessage();
        }
    }

    static String camt(String entries, long closing) {
        return "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:camt.053.001.08'><BkToCstmrStmt><Stmt>"
                + balance("OPBD", 0) + balance("CLBD", closing) + entries + "</Stmt></BkToCstmrStmt></Document>";
    }

    private static String balance(String code, long cents) {
        return "<Bal><Tp><CdOrPrtry><Cd>" + code + "</Cd></CdOrPrtry></Tp><Amt Ccy='EUR'>"
                + Lists.EUROS.number(Math.abs(cents)) + "</Amt><CdtDbtInd>" + (cents < 0 ? "DBIT" : "CRDT")
                + "</CdtDbtInd></Bal>";
    }

    private static String entry(String amount, String direction, String state, String parts) {
        return "<Ntry><Amt Ccy='EUR'>" + amount + "</Amt><CdtDbtInd>" + direction + "</CdtDbtInd><Sts>" + state
                + "</Sts><BookgDt><Dt>2021-01-13</Dt></BookgDt><NtryDtls>" + parts + "</NtryDtls></Ntry>";
    }

    private static String part(String details, String debtor) {
        return "<TxDtls>" + details + "<RltdPties><Dbtr><Pty><Nm>" + debtor + "</Nm></Pty></Dbtr></RltdPties></TxDtls>";
    }

    /** With headings and one row. Style 1 is a date, and style 2 has dollars. */
    static byte[] workbook(byte[] row, boolean is1904) throws IOException {
        return workbook(row, is1904, "0.00 [$USD-409]");
    }

    private static byte[] workbook(byte[] row, boolean is1904, String format) throws IOException {
        Map<String, String> parts = new TreeMap<>();
        parts.put(
                "[Content_Types].xml",
                Stream.of("styles", "sharedStrings")
                        .map(part ->
                                "<Override PartName='/xl/" + part + ".xml' ContentType='application/vnd.openxmlformats-"
                                        + "officedocument.spreadsheetml." + part + "+xml'/>")
                        .collect(Collectors.joining("", "<Types>", "</Types>")));
        parts.put(
                "xl/workbook.xml",
                "<workbook xmlns:r='http://schemas.openxmlformats.org/officeDocument/2006/relationships'>"
                        + "<workbookPr date1904='" + (is1904 ? 1 : 0)
                        + "'/><sheets><sheet name='A' sheetId='1' r:id='a'/></sheets></workbook>");
        parts.put("xl/_rels/workbook.xml.rels", "<Relationships><Relationship Id='a' Target='a.xml'/></Relationships>");
        parts.put("xl/sharedStrings.xml", "<sst><si><t>Anna</t></si></sst>");
        parts.put(
                "xl/styles.xml",
                "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='" + format + "'/></numFmts><cellXfs>"
                        + "<xf numFmtId='0'/><xf numFmtId='14'/><xf numFmtId='164'/></cellXfs></styleSheet>");
        parts.put(
                "xl/a.xml",
                Stream.of("Date", "Name", "Amount")
                                .map(heading -> "<c t='inlineStr'><is><t>" + heading + "</t></is></c>")
                                .collect(Collectors.joining(
                                        "", "<worksheet><sheetData><row r='1'>", "</row><row r='2'>"))
                        + new String(row, StandardCharsets.UTF_8) + "</row></sheetData></worksheet>");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                ZipEntry entry = new ZipEntry(part.getKey());
                entry.setTimeLocal(LocalDate.of(2021, 1, 1).atStartOfDay());
                zip.putNextEntry(entry);
                zip.write(utf8(part.getValue()));
            }
        }
        return bytes.toByteArray();
    }
}
