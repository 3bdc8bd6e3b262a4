package org.kindling.club.tab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.api.json.Json;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;

final class RunningTotalTest {
    private static final KeyPair PAYER = key(1);
    private static final Tab TAB = tab(100, 1);

    /** The till of the JavaScript package checks the same ones. */
    private record Cases(long amount, long untilMillis, long settleAfterMillis, List<Case> cases) {}

    private record Case(String name, long total, long sinceMillis, long nowMillis, boolean due) {}

    private static KeyPair key(int number) {
        return KeyPair.fromSeed(Hash.sha256(new byte[] {(byte) number}).bytes());
    }

    private static Tab tab(long units, long untilMillis) {
        return new Tab(
                PAYER.publicKey(),
                Address.of(key(2).publicKey()),
                PAYER.publicKey(),
                Amount.of(units),
                untilMillis,
                Tab.NOTICE_MILLIS,
                0);
    }

    private static Cheque cheque(Tab tab, long total, KeyPair signer) {
        return Cheque.sign(tab.id(), Amount.of(total), Amount.of(1), signer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # paid | known | cheque | signer | counts
            0      | 0     | 1      | 1      | true
            0      | 10    | 11     | 1      | true
            0      | 10    | 10     | 1      | false
            0      | 10    | 9      | 1      | false
            20     | 10    | 20     | 1      | false
            20     | 10    | 21     | 1      | true
            0      | 10    | 100    | 1      | true
            0      | 10    | 101    | 1      | false
            0      | 10    | 11     | 2      | false
            """)
    void onlyAHigherTrueChequeWithinTheTabCounts(long paid, long known, long total, int signer, boolean counts) {
        assertThat(new RunningTotal(TAB, paid, known, 0).isRaisedBy(cheque(TAB, total, key(signer))))
                .isEqualTo(counts);
    }

    @Test
    void aChequeOfAnotherTabOfTheSameSignerDoesNotCount() {
        assertThat(new RunningTotal(TAB, 0, 0, 0).isRaisedBy(cheque(tab(100, 2), 5, PAYER)))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # paid | known | price | total | left
            0      | 0     | 1     | 1     | 99
            5      | 30    | 7     | 37    | 63
            40     | 30    | 7     | 47    | 53
            5      | 30    | 70    | 100   | 0
            """)
    void aChequeContinuesFromTheHigherOfStoreAndLedger(long paid, long known, long price, long total, long left) {
        RunningTotal after = new RunningTotal(TAB, paid, known, 0).plus(price);

        assertThat(after.cheque(price, PAYER))
                .isEqualTo(Cheque.sign(TAB.id(), Amount.of(total), Amount.of(price), PAYER));
        assertThat(after.left()).isEqualTo(left);
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 0, 71, Long.MAX_VALUE})
    void aPriceIsPositiveAndCovered(long price) {
        assertThatIllegalArgumentException().isThrownBy(() -> new RunningTotal(TAB, 0, 30, 0).plus(price));
    }

    @ParameterizedTest
    @CsvSource({"9, 3", "10, 8", "11, 8"})
    void theAgeIsThatOfTheOldestChequeThatIsNotSettled(long paid, long since) {
        assertThat(new RunningTotal(TAB, paid, 10, 3).sinceMillisAfterCheque(8)).isEqualTo(since);
    }

    @Test
    void chequesAreDueAsInTheSharedCases() throws IOException {
        Cases all = Json.read(
                Files.readAllBytes(Path.of("src/test/resources/org/kindling/club/cheques.json")), Cases.class);
        Tab tab = tab(all.amount(), all.untilMillis());

        assertThat(all.cases()).isNotEmpty();
        for (Case each : all.cases()) {
            RunningTotal sum = new RunningTotal(tab, 0, each.total(), each.sinceMillis());
            assertThat(sum.isDue(all.settleAfterMillis(), each.nowMillis()))
                    .as(each.name())
                    .isEqualTo(each.due());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # paid | cheque | closes | to the payee | back to the payer
            0      | 30     | false  | 30           | 0
            29     | 30     | false  | 1            | 0
            30     | 30     | false  | 0            | 0
            40     | 30     | false  | 0            | 0
            10     |        | false  | 0            | 0
            10     | 30     | true   | 20           | 70
            40     | 30     | true   | 0            | 60
            10     |        | true   | 0            | 90
            10     | 100    | true   | 90           | 0
            """)
    void aSettlementPaysWhatIsUnpaid(long paid, Long total, boolean closes, long toPayee, long back) {
        Optional<Cheque> latest = Optional.ofNullable(total).map(units -> cheque(TAB, units, PAYER));

        Optional<PledgeAct.Settle> act = new RunningTotal(TAB, paid, 30, 0).settlement(latest, closes);

        assertThat(act.isPresent()).isEqualTo(toPayee + back > 0);
        act.ifPresent(settle -> {
            assertThat(settle.total() - settle.paid()).isEqualTo(toPayee);
            assertThat(settle.closes() ? 100 - settle.total() : 0).isEqualTo(back);
        });
    }

    @Test
    void tenThousandPurchasesAreOneSettlement() {
        RunningTotal sum = new RunningTotal(tab(12_000, 1), 0, 0, 0);

        for (int purchase = 0; purchase < 10_000; purchase++) {
            sum = sum.plus(1);
        }

        assertThat(sum.settlement(Optional.of(sum.cheque(1, PAYER)), false).map(PledgeAct.Settle::total))
                .contains(10_000L);
    }
}
