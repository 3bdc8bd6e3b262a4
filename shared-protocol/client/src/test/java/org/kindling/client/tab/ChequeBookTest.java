package org.kindling.client.tab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.client.tab.Counter.refused;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.client.tab.ChequeRefused.Reason;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Tab;

final class ChequeBookTest {
    @TempDir
    private Path directory;

    @Test
    void itPaysFromATabThatCoversThePrice() throws IOException {
        Counter bar = Counter.in(directory);
        Counter.knowing(bar.book(), Counter.tab(1));

        assertThat(bar.pay(900).tab()).isEqualTo(bar.tab().id());
        assertThat(bar.pay(950).tab()).isEqualTo(Counter.tab(1).id());
        refused(Reason.OVERDRAWN, () -> bar.pay(101));
        refused(Reason.OTHER_SIGNER, () -> bar.book().pay(Counter.BAR, Counter.BAR.address(), 1));
        refused(Reason.OVER, () -> bar.book().withClock(Counter.at(30)).pay(Counter.ANNA, Counter.BAR.address(), 1));
    }

    /** 300 of the tab are spent. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # stage | day | signer | price | refusal
            OPEN    | 29  | Anna   | 700   |
            OPEN    | 29  | Anna   | 701   | OVERDRAWN
            OPEN    | 29  | Bar    | 701   | OTHER_SIGNER
            OPEN    | 30  | Bar    | 701   | OVER
            CLOSED  | 30  | Bar    | 701   | CLOSED
            UNKNOWN | 0   | Anna   | 1     | UNKNOWN_TAB
            """)
    void aNamedTabPaysOnlyWhileItCan(Tab.Stage stage, int day, String signer, long price, Reason reason)
            throws IOException {
        ChequeBook book = Counter.in(directory).book().withClock(Counter.at(day));
        Tab tab = Counter.tab(1);
        book.journal.apply(() -> book.store(HeldTab.of(tab, new Tab.Status(stage, 300))));
        Wallet wallet = signer.equals("Anna") ? Counter.ANNA : Counter.BAR;

        if (reason == null) {
            assertThat(book.pay(wallet, tab.id(), price)).isEqualTo(Counter.cheque(tab, 1_000, price));
        } else {
            refused(reason, () -> book.pay(wallet, tab.id(), price));
        }

        assertThat(book.tab(tab.id()).orElseThrow().unsettled()).isEqualTo(reason == null ? price : 0);
    }

    @Test
    void itPaysFromThePayeesTabThatEndsFirst() throws IOException {
        Counter bar = Counter.in(directory);
        Tab late = bar.tab();
        Tab early = new Tab(
                late.payer(), late.payee(), late.signer(), late.amount(), late.untilMillis() - 1, Tab.NOTICE_MILLIS, 0);
        Counter.knowing(bar.book(), early);

        assertThat(bar.pay(1).tab()).isEqualTo(early.id());
        refused(Reason.UNKNOWN_TAB, () -> bar.book().pay(Counter.ANNA, Counter.ANNA.address(), 1));
    }

    @Test
    void theChequeBeforeOneThatIsTakenBackKeepsItsTime() throws IOException {
        Counter bar = Counter.in(directory);
        bar.pay(2);
        long first = bar.book().tab(bar.tab().id()).orElseThrow().sinceMillis();
        Cheque later = bar.book().withClock(Counter.at(1)).pay(Counter.ANNA, Counter.BAR.address(), 1);

        assertThat(bar.book().tab(later.tab()).orElseThrow().sinceMillis()).isGreaterThan(first);
        assertThat(bar.book().takeBack(later).sinceMillis()).isEqualTo(first);
    }

    @Test
    void chequesAreTakenBackFromTheLatestOnDownToOneThatTheTillHas() throws IOException {
        Counter bar = Counter.in(directory);
        Cheque first = bar.pay(10);
        Cheque second = bar.pay(20);

        refused(Reason.NOT_LATEST, () -> bar.book().takeBack(first));
        bar.book().takeBack(second);

        assertThat(bar.book().takeBack(second).total()).isEqualTo(10);
        assertThat(bar.book().takeBack(first).total()).isZero();
        Cheque sold = bar.pay(1);
        assertThat(bar.till().accept(sold).tab().total()).isEqualTo(1);
        bar.book().resume(sold);
        refused(Reason.NOT_LATEST, () -> bar.book().takeBack(sold));
        refused(
                Reason.FORGED,
                () -> bar.book().resume(Cheque.sign(first.tab(), Amount.of(900), Amount.of(1), Counter.BAR.key())));
    }

    /** Cheques are withheld, accepted ones are taken back, and the book is restored from a backup. */
    @Test
    void thePayerOwesExactlyWhatTheTillHasSold() throws IOException {
        for (int seed = 0; seed < 5; seed++) {
            Random random = new Random(seed);
            Path own = Files.createDirectory(directory.resolve("seed-" + seed));
            Counter bar = Counter.in(own);
            byte[] backup = Files.readAllBytes(own.resolve("book"));
            long sold = 0;
            for (int step = 0; step < 60; step++) {
                Cheque cheque = bar.pay(1 + random.nextInt(15));
                int deed = random.nextInt(6);
                if (deed == 0) {
                    bar.book().takeBack(cheque);
                    continue;
                }
                sold += sell(bar, cheque).amount().units();
                switch (deed) {
                    case 1 -> bar.book().takeBack(bar.inTill().latest().orElseThrow());
                    case 2 -> backup = Files.readAllBytes(own.resolve("book"));
                    case 3 -> Files.write(own.resolve("book"), backup);
                    default -> {}
                }
                assertThat(bar.inTill().total())
                        .as("seed %s, step %s", seed, step)
                        .isEqualTo(sold);
            }
        }
    }

    private static Cheque sell(Counter bar, Cheque cheque) throws IOException {
        try {
            bar.till().accept(cheque);
            return cheque;
        } catch (ChequeRefused refused) {
            bar.book().resume(refused.latest().orElseThrow());
            Cheque again = bar.pay(cheque.amount().units());
            bar.till().accept(again);
            return again;
        }
    }
}
