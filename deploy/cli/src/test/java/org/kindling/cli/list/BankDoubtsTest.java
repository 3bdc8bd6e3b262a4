package org.kindling.cli.list;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.cli.list.bank.BankFile;
import org.kindling.cli.list.bank.BankRow;
import org.kindling.cli.list.csv.Column;
import org.kindling.club.BankAnswer;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;

/** A credit that its file does not establish is a question, in any language. */
final class BankDoubtsTest {
    private static final String BEN = new Address(Hash.ZERO.bytes().slice(0, Address.SIZE)).text("kd");

    /** A row is Ben's (B), a question (?) or a stranger's (-): with --reconcile, and for a script of a34d8bc. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Date;Name;Amount/13;Ben Ott;5                                            | B   | B
            Date;Name;Amount;Jel/13;Ben Ott;5;Terhelés                               | ?   | B
            Date;Name;Amount;Jel/13;Ben Ott;5;1/14;Ben Ott;6;2                       | ??  | BB
            Date;Payer;Amount;Jel/13;Ben Ott;5;Átutalás/14;Hall;-6;Átutalás          | B-  | B-
            Date;Name;Amount;Jel/13;Ben Ott;5;Vásárlás/14;Bank;-6;Törlesztés         | ?-  | B-
            Date;Text;Amount/13;SUMUP *BEN OTT;5                                     | ?   | B
            Date;Text;Amount/13;SUMUP *BEN OTT;5/14;DE02120300000000202051;-6        | ?-  | B-
            Date;Text;Amount/13;BEN OTT DE02120300000000202051;5/14;Hall;-6          | B-  | B-
            Date;Text;Debit;Credit/13;Ben Ott;9;/14;Ben Ott;;4/15;Ben Ott dues;;4    | B?B | BBB
            Date;Name;Debit;Credit;Kredietkaart/13;Ben Ott;;4;1                      | ?   | B
            Date;Text;Credit;Nr/13;Ben Ott;4;4835-****-****-0311/14;Ben Ott;4;       | ?B  | BB
            Date;Payer;Text;Credit/13;Ben Ott;Refund of clocks;4                     | ?   | B
            Date;Text;Amount/13;From Ben Ott;5/14;Hall;-6                            | B-  | B-
            Date;Text;Amount;Balance/13;Ben Ott;5;5/14;Hall;-1;4                     | B-  | B-
            Date;Text;Amount;Balance;Merchant/13;Ben Ott;5;5;/14;From Ben Ott;1;6;   | ?B  | BB
            Date;Name;Amount;BIC;Nr/13;Ben Ott;5;GENODEF1DIK;12345678                | B   | B
            Date;Name;Amount;Balance;Jel/13;Ben Ott;5;15;Jó/14;Ben Ott;5;20;Jó       | BB  | BB
            Date;Name;Amount;Balance;Jel/13;Ben Ott;5;15;Te/14;Ben Ott;5;10;Te       | ??  | BB
            Date;Name;Debit;Credit;Balance/13;Ben Ott;;5;                            | ?   | B
            Date;Name;Debit;Credit;Balance/13;Ben Ott;;5;/28;Ben Ott;;5;             | BB  | BB
            Date;Name;Amount/13;Ben Ott;5/13;Ben Ott;5                               | B?  | BB
            Date;Payer;Amount/13;Ben Ott;5/14;Hall;-1/13;Ben Ott;5                   | B-? | B-?
            Date;Name;Amount;Time/13;Ben Ott;5;10:00/13;Ben Ott;5;10:01              | BB  | BB
            Date;Name;Amount;Balance/13;Ben Ott;5;5/13;Ben Ott;5;10                  | BB  | BB
            Date;Name;Amount;Current balance;Jel/13;Ben Ott;5;5;Jó/14;Ben Ott;5;10;Jó | BB | BB
            Date;Name;Amount/13;Ben Ott;5.00 DB/14;Ben Ott;5.00 CR                   | B?  | B?
            Date;Name;Amount;Dr Cr;Balance;Dr Cr/13;Ben Ott;5;CR;5;CR/14;Hall;2;DR;3;CR | B- | B-
            Date;Text;Credit/13;IMPS-41-BEN OTT-SBIN;5/14;2021-01-14 - Ben Ott-Berg;5 | B? | B?
            Date;Name;Amount (грн)/13;Ben Ott;5                                      | ?   | ?
            Date;Name;Amount (net)/13;Ben Ott;5                                      | ?   | B
            Date;Name;Amount;CardId/13;Ben Ott;5;1/14;Thanks;-5;1                    | ?-  | B-
            Date;Name;Amount;Card #/13;Ben Ott;5;1/14;Thanks;-5;1                    | ?-  | B-
            Date;Text;Amount/13;SUMUP *BEN OTT;5/14;PAYMENT RECEIVED;-5              | ?-  | ?-
            Date;Name;Amount (€)/13;Ben Ott;5                                        | B   | B
            Date;Name;Amount;Fél/13;Club;5;Ben Ott/14;Club;-1;Ben Ott                | ?-  | --
            Date;Text;Amount;Account name/13;Dues;5;OTT B/14;Rent;-1;Hall            | ?-  | --
            Date;Text;Amount;Account name/13;Gift;5;Ben Ott/14;Rent;-1;Ben Ott       | --  | --
            """)
    void aCreditNeedsEvidence(String rows, String reconciled, String scripted) {
        BankFile file = file(rows, Map.of());

        assertThat(found(file, List.of(), true)).isEqualTo(reconciled);
        assertThat(found(file, List.of(), false)).isEqualTo(scripted);
    }

    @Test
    void theAdvisedOptionsEndTheQuestions() {
        BankFile file = file(
                "Date;Name;Amount (net);Balance;Jel/13;Ben Ott;5;;Jóváírás",
                Map.of(Column.DIRECTION, "none", Column.BALANCE, "none", Column.CURRENCY, "none"));

        assertThat(found(file, List.of(), true)).isEqualTo("B");
    }

    @Test
    void aKnownDirectionCountsAlsoIfItsColumnIsTurnedOff() {
        BankFile file = file("Date;Name;Amount;Jel/13;Ben Ott;5;DR/14;Ben Ott;6;Be", Map.of(Column.DIRECTION, "none"));

        assertThat(found(file, List.of(), true)).isEqualTo("?B");
    }

    @Test
    void noAdviceMakesADepositOfAChargeThatItsColumnCallsADebit() {
        String rows = "Date;Text;Amount;Dr Cr/13;Ben Ott;5;Debit/14;Thanks;-9;Credit";

        assertThat(file(rows, Map.of()).rows().get(0).cause()).contains("credit card, --outgoing +");
        assertThat(ofCard(rows).transfers().map(BankRow.Transfer::units)).containsExactly(-500L, 900L);
        assertThat(found(file(rows, Map.of(Column.DIRECTION, "none")), List.of(), true))
                .isEqualTo("?-");
    }

    @Test
    void theSignsOfACardAreReversedOnRequest() {
        BankFile file = ofCard("Date;Text;Amount/13;Ben Ott;5/14;Thanks;-9/15;Thanks;2 CR/16;Shop;3 DR");

        assertThat(file.transfers().map(BankRow.Transfer::units)).containsExactly(-500L, 900L, 200L, -300L);
        assertThat(file.doubts()).containsOnlyKeys(3, 4);
        assertThat(file.doubts().values()).allMatch(doubt -> doubt.scope() == BankFile.Doubt.Scope.DEPOSIT);
    }

    @Test
    void aRefundedRowAmongTheDebitsIsTheRefund() {
        BankFile file = file(
                "Date;Name;Debit;Credit;Jel/13;Ben Ott;;5;Settled/14;Ben Ott;5;;Refunded",
                Map.of(Column.STATUS, "none"));

        assertThat(file.transfers().map(BankRow.Transfer::units)).containsExactly(500L, -500L);
        assertThat(file.rows().get(1).texts().unknownKind()).contains("Refunded");
    }

    @Test
    void aPurchaseAbroadIsInTheCurrencyOfItsHeading() {
        BankFile file = file("Date;Payer;Amount (EUR);Currency/13;Shop;-5;GBP/14;Ben Ott;7;GBP", Map.of());

        assertThat(file.transfers().map(BankRow.Transfer::units)).containsExactly(-500L);
    }

    @Test
    void rowsWithoutTextAtBothEndsAreBalancesIfTheOthersLeadFromOneToTheOther() {
        BankFile file = file("Date;Text;Amount/13;;80/14;Ben Ott;5/15;Hall;-2/16;;83", Map.of());

        assertThat(file.transfers().map(BankRow.Transfer::units)).containsExactly(500L, -200L);
        assertThat(file.closing()).contains(8_300L);
        assertThat(file("Date;Text;Amount/13;;80/14;Ben Ott;5/16;;83", Map.of()).transfers())
                .hasSize(3);
    }

    @Test
    void aProvidersKindIsNotItsDirection() {
        BankFile file = file("Date;Name;Gross;Type;Kind/13;Ben Ott;5;CREDIT;GRANT", Map.of());

        assertThat(file.rows().get(0).texts().unknownKind()).contains("GRANT");
    }

    @Test
    void aColumnWithoutDatesAsksForAnother() {
        assertThatThrownBy(() -> file("Nap;Name;Amount;Valuta;Status/13;Ben Ott;5;EUR;Booked", Map.of()))
                .hasMessageContaining("--column date=");
    }

    @Test
    void datesAreReadInFurtherLanguages() {
        BankFile file = file(
                "Date;Name;Amount\n15 giugno 2021;Ben Ott;5\n3 ott 21 09:23;Ben Ott;5\n2021.11.29.;Ben Ott;5",
                Map.of());

        assertThat(file.transfers().map(money -> money.date().toString()))
                .containsExactly("2021-06-15", "2021-10-03", "2021-11-29");
    }

    @Test
    void aColumnOfKindsThatConfirmsNoSignProvesNothing() {
        BankFile file = file("Date;Text;Amount;Type/13;Ben Ott;5;Purchase/14;Shop;-9;Credit", Map.of());

        assertThat(members(file, List.of(), false).of(file.rows().get(0)).question())
                .contains("credit card");
    }

    @Test
    void zerosAfterTheLastLineAreNoContent() {
        assertThat(file("Date;Name;Amount/13;Ben Ott;5\n\0\0", Map.of()).transfers())
                .hasSize(1);
        assertThatThrownBy(() -> file("Date;Name;Amount/13;Ben Ott;5\0\0", Map.of()))
                .hasMessageContaining("not text");
    }

    @Test
    void aPaymentOfAnEarlierFileMayComeBackFromItsDayOn() {
        BankFile first = file("Date;Name;Amount/14;B OTT;-5", Map.of());
        List<BankAnswer> stored = members(first, List.of(), true).payoutNotes().get(2);
        BankFile next = file("Date;Name;Amount/13;Ben Ott;5/14;Ben Ott;5/15;Ben Ott;6/30;Ben Ott;5", Map.of());
        BankFile own = file("Date;Counterparty;Amount/13;Hall;-1/14;Ben Ott;5/14;Ben Ott;-5", Map.of());

        assertThat(found(next, stored, false)).isEqualTo("B?B?");
        assertThat(found(own, stored, true)).isEqualTo("-BB");
    }

    @Test
    void balancesInRowsAndColumnsOfTheirOwnCount() {
        String rows = "Datetime;Name;Amount;Beginning Balance;Ending Balance\n;;;7;/13;Ben Ott;5;;\n;;;;12";

        assertThat(file(rows, Map.of()).closing()).contains(1_200L);
    }

    @Test
    void aDebitMayConcernTheMemberInAnyCellOrBelowIt() {
        BankFile file = file(
                "Date;Name;Amount;Fél/13;Transfer;-5;\n;To: Ben Ott;;\n;Refund;;/14;Transfer;-5;OTT B/15;Hall;-5;",
                Map.of());
        Assignments members = members(file, List.of(), true);

        assertThat(file.rows())
                .filteredOn(row -> row.transfer().isPresent())
                .extracting(row -> members.candidates(row).count())
                .containsExactly(1L, 1L, 0L);
    }

    @Test
    void unknownHeadingsAreNoRowAndTheirUnitCounts() {
        BankFile file = file(
                "口座 1;2021\n日;名;額（円）/13;Ben Ott;5", Map.of(Column.DATE, "1", Column.PAYER, "2", Column.CREDIT, "3"));

        assertThat(file.rows()).extracting(BankRow::line).containsExactly(3);
        assertThat(members(file, List.of(), false).of(file.rows().get(0)).question())
                .contains("says JPY");
    }

    @Test
    void allMissingColumnsAreAskedForAtOnce() {
        assertThatThrownBy(() -> file("Nap;Ki;Mennyi/13;Ben Ott;5", Map.of()))
                .hasMessageContainingAll(
                        "1 'Nap', 2 'Ki', 3 'Mennyi'",
                        "--column date=HEADING --column amount=HEADING --column payer=HEADING");
    }

    @Test
    void aQuestionAboutTheMemberAlsoTellsTheDoubtAboutTheMoney() {
        String rows = "Date;Text;Amount;Birtokos/13;Kiosk;5;Ben Ott/14;Bank;-6;Anna";
        BankFile file = file(rows, Map.of());

        assertThat(members(file, List.of(), true).of(file.rows().get(0)).question())
                .contains("names Ben Ott", "credit card");
    }

    @Test
    void amongUnknownHeadingsTheUserSaysWhichHasTheStates() {
        String rows = "Nap;Payer;Amount (euro);Jel/13;Ben Ott;5;Lezárt/14;Hall;-1;Kész";

        assertThat(found(file(rows, Map.of(Column.DATE, "1")), List.of(), true)).isEqualTo("?-");
        assertThat(found(file(rows, Map.of(Column.DATE, "1", Column.STATUS, "none")), List.of(), true))
                .isEqualTo("B-");
    }

    @Test
    void noScriptHasReadAShapeThatTheReleaseRefused() {
        assertThat(file("Date;Name;Amount/13;Ben Ott;5", Map.of()).isOfNewShape())
                .isFalse();
        assertThat(file("Dato;Navn;Beløb/13;Ben Ott;5", Map.of()).isOfNewShape())
                .isTrue();
    }

    private static BankFile file(String rows, Map<Column, String> columns) {
        return Lists.bank(Lists.utf8(rows.replace("/", "\n2021-01-")), columns);
    }

    private static BankFile ofCard(String rows) {
        return BankFile.open(Lists.utf8(rows.replace("/", "\n2021-01-")), Map.of())
                .apply(new BankFile.Terms(new Unit("EUR", 2), "EUR", Optional.empty(), Map.of("+", false)));
    }

    private static Assignments members(BankFile file, List<BankAnswer> stored, boolean isStrict) {
        Assignments members = new Assignments(new Payers(List.of(new Payers.Member("Ben Ott", BEN, true))), "kd");
        members.noteDoubts(file, stored, isStrict);
        return members;
    }

    private static String found(BankFile file, List<BankAnswer> stored, boolean isStrict) {
        return file.rows().stream()
                .map(members(file, stored, isStrict)::of)
                .map(row -> row.member().isPresent() ? "B" : row.question().isEmpty() ? "-" : "?")
                .collect(Collectors.joining());
    }
}
