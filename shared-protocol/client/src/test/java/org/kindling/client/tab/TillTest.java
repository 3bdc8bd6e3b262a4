package org.kindling.client.tab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.client.tab.Counter.refused;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.client.tab.ChequeRefused.Reason;
import org.kindling.files.PrivateFiles;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;

final class TillTest {
    @TempDir
    private Path directory;

    @Test
    void replayedAlteredOverdrawnAndLateChequesAreRefused() throws IOException {
        Counter bar = Counter.in(directory);
        Till till = bar.till();
        Cheque first = bar.pay(250);
        till.accept(first.text(), 250);
        Cheque second = bar.pay(100);

        assertThat(refused(Reason.STALE, () -> till.accept(first)).latest()).contains(first);
        refused(Reason.STALE, () -> till.accept(Counter.cheque(bar.tab(), 251, 100)));
        refused(
                Reason.FORGED,
                () -> till.accept(new Cheque(first.tab(), Amount.of(500), first.amount(), first.signature())));
        refused(Reason.OVERDRAWN, () -> till.accept(Counter.cheque(bar.tab(), 1_001, 1)));
        refused(Reason.UNKNOWN_TAB, () -> till.accept(Counter.cheque(Counter.tab(1), 1, 1)));
        refused(Reason.UNREADABLE, () -> till.accept(second.text().substring(1), 100));
        refused(Reason.WRONG_PRICE, () -> till.accept(second, 101));
        refused(Reason.OVER, () -> till.withClock(Counter.at(30)).accept(second));
        refused(
                Reason.SHORT_NOTICE,
                () -> till.withNoticeMin(Duration.ofDays(8)).accept(second));
        till.beginClosing(first.tab());
        refused(Reason.CLOSED, () -> till.accept(second));

        assertThat(bar.inTill().total()).isEqualTo(250);
    }

    /** The till has a total of 250. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # total | price | unseen | refusal
            251     | 1     | 0      |
            300     | 20    | 30     |
            1000    | 750   | 0      |
            1001    | 751   |        | OVERDRAWN
            299     | 50    |        | STALE
            250     | 1     |        | STALE
            10      | 10    |        | STALE
            """)
    void aChequePaysItsPriceOnTopOfTheKnownTotal(long total, long price, Long unseen, Reason reason)
            throws IOException {
        Counter bar = Counter.in(directory);
        bar.till().accept(bar.pay(250));
        Cheque cheque = Counter.cheque(bar.tab(), total, price);

        if (reason == null) {
            assertThat(bar.till().accept(cheque)).isEqualTo(new Till.Sale(bar.inTill(), price, unseen));
        } else {
            refused(reason, () -> bar.till().accept(cheque));
        }

        assertThat(bar.inTill().unsettled()).isEqualTo(reason == null ? total : 250);
    }

    /** That release has sold for 250, and signed a further cheque for 30. */
    @Test
    void aTillAndAChequeBookOfA34d8bcGoOn() throws IOException {
        for (String name : List.of("book", "till")) {
            try (InputStream old = TillTest.class.getResourceAsStream("a34d8bc/" + name)) {
                PrivateFiles.rewrite(directory.resolve(name), old.readAllBytes());
            }
        }
        ChequeBook book = ChequeBook.open(directory.resolve("book")).withClock(Counter.at(0));
        Counter bar = new Counter(book, Till.open(directory.resolve("till")).withClock(Counter.at(0)), Counter.tab(0));

        book.takeBack(Counter.cheque(bar.tab(), 280, 30));

        refused(Reason.STALE, () -> bar.till().accept(Counter.cheque(bar.tab(), 250, 250)));
        assertThat(bar.till().accept(bar.pay(5)).tab().total()).isEqualTo(255);
    }

    @Test
    void aTabUnderNoticeIsDueAtOnce() throws IOException {
        Counter bar = Counter.in(directory);
        HeldTab tab = bar.till().accept(bar.pay(1)).tab();

        assertThat(bar.till().isDue(tab.proven(Counter.OPEN, /* hasNotice= */ true, tab.sinceMillis())))
                .isTrue();
    }

    @Test
    void aSaleLeavesNothingBehindInTheTill() throws IOException {
        Counter bar = Counter.in(directory);
        int bytes = bar.till().accept(bar.pay(1)).tab().encoded().size();
        List<Bytes> keys = bar.till().journal.apply(bar.till().journal::keys);

        assertThat(bar.till().accept(bar.pay(999)).tab().encoded().size()).isEqualTo(bytes);
        assertThat(bar.till().journal.apply(bar.till().journal::keys)).isEqualTo(keys);
    }

    @Test
    void aTabIsDueWhenItsOldestChequeIsADayOldOrItsEndIsNear() throws IOException {
        Counter bar = Counter.in(directory);
        bar.till().accept(bar.pay(1));
        Till later = bar.till().withClock(Counter.at(1));
        later.accept(bar.pay(1));
        Till patient = bar.till().withUnsettledMax(Duration.ofDays(99));

        assertThat(bar.till().isDue(bar.inTill())).isFalse();
        assertThat(later.isDue(bar.inTill())).isTrue();
        assertThat(patient.withClock(Counter.at(26)).isDue(bar.inTill())).isFalse();
        assertThat(patient.withClock(Counter.at(27)).isDue(bar.inTill())).isTrue();
    }

    @Test
    void aRestoredTillGetsItsLostSalesFromTheNextChequeOrTheLatestOne() throws IOException {
        Counter bar = Counter.in(directory);
        Cheque lost = bar.pay(300);

        assertThat(bar.till().accept(bar.pay(5)).earlier()).isEqualTo(300);
        Till afterTheEnd = bar.till().withClock(Counter.at(31));
        assertThat(afterTheEnd.resume(bar.pay(20)).total()).isEqualTo(325);
        assertThat(afterTheEnd.resume(lost).total()).isEqualTo(325);
    }

    @Test
    void aTillClosesByItselfOnlyATabThatItHasServedAndOnlyAWeekAfterItsEnd() throws IOException {
        Counter bar = Counter.in(directory);
        assertThat(Till.mayClose(bar.inTill(), Counter.at(99).millis())).isFalse();

        bar.till().accept(bar.pay(2));

        assertThat(Till.mayClose(bar.inTill(), Counter.at(37).millis())).isFalse();
        assertThat(Till.mayClose(bar.inTill(), Counter.at(38).millis())).isTrue();
    }

    @Test
    void ofThreadsWithTwoTillsOnOneFileExactlyOneAcceptsEachCheque() throws Exception {
        Counter bar = Counter.in(directory);
        List<Till> tills =
                List.of(bar.till(), Till.open(directory.resolve("till")).withClock(Counter.at(0)));
        List<Cheque> cheques = IntStream.rangeClosed(1, 100)
                .mapToObj(total -> Counter.cheque(bar.tab(), total, 1))
                .toList();
        List<Callable<Long>> clerks = IntStream.range(0, 6)
                .<Callable<Long>>mapToObj(number -> () -> sell(tills.get(number % 2), cheques))
                .toList();

        ExecutorService threads = Executors.newFixedThreadPool(clerks.size());
        long sold = 0;
        try {
            for (Future<Long> sales : threads.invokeAll(clerks)) {
                sold += sales.get();
            }
        } finally {
            threads.shutdown();
        }

        assertThat(sold).isEqualTo(100);
    }

    private static long sell(Till till, List<Cheque> cheques) throws IOException {
        long sold = 0;
        for (Cheque cheque : cheques) {
            try {
                sold += till.accept(cheque).amount();
            } catch (ChequeRefused refused) {
                assertThat(refused.reason()).isEqualTo(Reason.STALE);
            }
        }
        return sold;
    }

    @Test
    void theFileOfAnotherAccountOrKindIsRefused() throws IOException {
        Counter.in(directory);

        assertThatThrownBy(() -> Till.open(directory.resolve("till"), Counter.ANNA.address()))
                .hasMessageContaining("of another account");
        assertThatThrownBy(() -> Till.open(directory.resolve("book"))).hasMessageContaining("is no till");
        assertThatThrownBy(() -> Till.open(directory.resolve("none"))).isInstanceOf(NoSuchFileException.class);
        assertThat(PrivateFiles.isOpenToOthers(directory.resolve("till"))).isFalse();
    }
}
