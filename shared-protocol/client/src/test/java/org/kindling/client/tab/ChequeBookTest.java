package org.kindling.client.tab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.client.tab.Counter.refused;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.client.tab.ChequeRefused.Reason;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;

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
