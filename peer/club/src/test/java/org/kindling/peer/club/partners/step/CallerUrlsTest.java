package org.kindling.peer.club.partners.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Letter;

/** A caller goes on fetching letters while the two peers of the other ledger fail or move. */
final class CallerUrlsTest {
    private static final WalletUrl FIRST = new WalletUrl("http://a.invalid");
    private static final WalletUrl SECOND = new WalletUrl("http://b.invalid");
    private static final Hash MARK = Hash.sha256(new byte[1]);

    private final Caller caller = new Caller(0);
    private List<WalletUrl> urls = List.of(FIRST, SECOND);
    private long now;

    private Caller.Call next() {
        now += 5_000;
        return caller.next(now, new Caller.Situation(urls, Standings.of("", 0), 0, 1, false, false))
                .orElseThrow();
    }

    private void failNext() {
        Caller.Call call = next();
        caller.failed(now, call, new Refusal(502, ""));
    }

    private Caller.Call answerNext() {
        Caller.Call call = next();
        Letter letter =
                new Letter(new Pledge(MARK), MARK, Standings.WISH, Evidence.of(List.of()), List.of(), List.of());
        caller.answered(now, call, Optional.of(new Arrival(letter, Arrival.Kind.SIGNED, 0, MARK)));
        return call;
    }

    @Test
    void theRemainingUrlIsCalledAlthoughItHasFailed() {
        failNext();
        failNext();

        urls = List.of(SECOND);

        assertThat(next().url()).isEqualTo(SECOND);
    }

    @Test
    void afterAFailedWaitTheOtherPeerIsAsked() {
        answerNext();
        failNext();
        answerNext();

        assertThat(next().url()).isEqualTo(SECOND);
    }

    @Test
    void aLostLetterIsAskedForAgainFromEachPeer() {
        failNext();
        answerNext();
        assertThat(answerNext().url()).isEqualTo(FIRST);
        caller.abandoned(next());

        caller.forget(now);

        assertThat(answerNext().url()).isEqualTo(FIRST);
        assertThat(next()).isEqualTo(new Caller.Call(SECOND, Optional.of(Hash.ZERO), 0, true));
    }
}
