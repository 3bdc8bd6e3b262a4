package org.kindling.peer.club.partners.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Letter;

final class CallerTest {
    private static final long START = 1_000_000_000;
    private static final WalletUrl A = new WalletUrl("http://a.invalid");
    private static final WalletUrl B = new WalletUrl("http://b.invalid");
    private static final Hash MARK = Hash.sha256(new byte[1]);

    private final Refusal down = new Refusal(502, "");
    private final Caller caller = new Caller(START);
    private List<WalletUrl> urls = List.of(A);
    private String words = "";
    private long now = START;
    private int edition;
    private int partnerships = 1;

    private Optional<Caller.Call> poll() {
        return caller.next(
                now,
                new Caller.Situation(
                        urls,
                        Standings.of(words, 0),
                        edition,
                        partnerships,
                        words.contains("over"),
                        words.contains("last copy")));
    }

    /** Lets time pass until the next call. */
    private Caller.Call next() {
        for (long end = now + 4_000_000; now < end; now += 100) {
            Optional<Caller.Call> call = poll();
            if (call.isPresent()) {
                return call.get();
            }
        }
        throw new AssertionError("no call is made");
    }

    private long waitForNext() {
        long from = now;
        answer(Arrival.Kind.SIGNED);
        return now - from;
    }

    private Caller.Call answer(Arrival.Kind kind) {
        Caller.Call call = next();
        Letter letter =
                new Letter(new Pledge(MARK), MARK, Standings.WISH, Evidence.of(List.of()), List.of(), List.of());
        caller.answered(now, call, Optional.of(new Arrival(letter, kind, 0, MARK)));
        return call;
    }

    private WalletUrl fail() {
        Caller.Call call = next();
        caller.failed(now, call, down);
        return call.url();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # peer, first call, wait for the second, which listens
            validator,                  0,     0, true
            member,                 10000, 60000, false
            member awaiting,        10000,     0, true
            member awaiting behind, 10000, 60000, false
            member last copy,           0,     0, true
            """)
    void validatorsCarryAndOthersPollOrStandIn(String peer, long firstMillis, long secondMillis, boolean listens) {
        words = peer;

        assertThat(waitForNext()).isEqualTo(firstMillis);
        assertThat(next().after()).isEqualTo(Optional.of(MARK).filter(any -> listens));
        assertThat(now - START).isEqualTo(firstMillis + secondMillis);
    }

    @Test
    void aMemberStandsInTenSecondsAfterSomethingIsAwaited() {
        words = "member";
        waitForNext();

        words = "member awaiting";

        assertThat(waitForNext()).isEqualTo(10_000);
    }

    @Test
    void newsAreToldWhileACallListensAndEachLineHasOneCall() {
        waitForNext();
        assertThat(next().tells()).isFalse();
        now += 5_000;
        assertThat(poll()).isEmpty();

        edition++;

        assertThat(poll().orElseThrow().tells()).isTrue();
        now += 5_000;
        assertThat(poll()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # stage, has news, open partnerships, time from the first to the ninth call
            open,  true,  1, 4000
            open,  true,  2, 8000
            open,  false, 1, 4000
            open,  false, 2, 8000
            ended, true,  2, 3200
            ended, false, 2, 3200
            """)
    void aRunningExchangeIsPacedAfterEightCalls(String stage, boolean hasNews, int open, long ninthMillis) {
        words = stage;
        partnerships = open;
        waitForNext();
        List<Long> times = new ArrayList<>();

        for (int i = 0; i < 9; i++) {
            edition += hasNews ? 1 : 0;
            assertThat(answer(Arrival.Kind.SIGNED).tells()).isEqualTo(hasNews);
            times.add(now);
        }

        assertThat(times.get(7) - times.get(0)).isEqualTo(7 * 400);
        assertThat(times.get(8) - times.get(0)).isEqualTo(ninthMillis);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # stage, seconds of failures, has news, pause
            open,      1, false,    1000
            open,     40, false,   10000
            open,     40, true,     5000
            open,    400, false,   60000
            ended,   400, true,   100000
            ended, 20000, false, 3600000
            """)
    void thePauseIsAQuarterOfTheOutage(String stage, long seconds, boolean hasNews, long pauseMillis) {
        words = stage;
        fail();
        now += seconds * 1_000;
        fail();
        edition += hasNews ? 1 : 0;

        assertThat(waitForNext()).isEqualTo(pauseMillis);
        fail();
        assertThat(waitForNext()).as("in a new outage").isEqualTo(1_000);
    }

    @Test
    void theNextUrlIsTriedAndOnlyTheFailureOfAllIsAProblem() {
        urls = List.of(A, B);

        assertThat(fail()).isEqualTo(A);
        assertThat(caller.problem()).isEmpty();
        assertThat(fail()).isEqualTo(B);
        assertThat(caller.problem()).contains(new Caller.Failure(A, down));
        assertThat(fail()).isEqualTo(A);
        assertThat(waitForNext()).isEqualTo(400);
        assertThat(caller.problem()).isEmpty();
        edition++;
        assertThat(next().url()).isEqualTo(B);
    }

    @Test
    void theUrlsTakeTurnsWhileTheyHaveNoUsableNews() {
        urls = List.of(A, B);
        waitForNext();

        assertThat(answer(Arrival.Kind.SIGNED).url()).isEqualTo(A);
        assertThat(answer(Arrival.Kind.UNTRUSTED).url()).isEqualTo(A);
        assertThat(fail()).isEqualTo(B);
        Caller.Call silent = next();
        caller.answered(now, silent, Optional.empty());
        assertThat(silent).isEqualTo(new Caller.Call(A, Optional.of(MARK), edition, true));
        assertThat(next()).isEqualTo(new Caller.Call(B, Optional.of(Hash.ZERO), edition, true));
    }

    @Test
    void aNewUrlIsCalledAtOnceAndALateFailureOfTheOldOneIsIgnored() {
        fail();
        Caller.Call old = next();
        urls = List.of(B);
        assertThat(poll()).isEmpty();

        caller.failed(now, old, down);

        assertThat(waitForNext()).isEqualTo(400);
        assertThat(next().url()).isEqualTo(B);
    }

    @ParameterizedTest
    @CsvSource({"false, 600000", "true, 5000"})
    void theLetterIsRepeatedAndSoonerAfterALoss(boolean isLost, long millis) {
        waitForNext();
        next();

        if (isLost) {
            caller.forget(now);
        }

        assertThat(waitForNext()).isEqualTo(millis);
    }

    @ParameterizedTest
    @CsvSource({"over, 1", "open, 0"})
    void callsAndProblemsEndWithThePartnershipOrItsUrls(String stage, int count) {
        fail();
        now += 60_000;

        words = stage;
        urls = urls.subList(0, count);

        assertThat(poll()).isEmpty();
        assertThat(caller.problem()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, -1, false, 10000", "true, -1, false, 60000", "false, 0, false, 60000", "false, -1, true, 60000"
    })
    void onlyASmallLetterThatIsNotHeldHasAShortTimeout(boolean listens, int excess, boolean awaitsExit, long millis) {
        Caller.Call call = new Caller.Call(A, Optional.of(MARK).filter(any -> listens), edition, false);

        assertThat(call.timeoutMillis(Transaction.BYTES_MAX + excess, awaitsExit))
                .isEqualTo(millis);
    }
}
