package org.kindling.peer.club.partners.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.CLEO;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.books.LinkedClub;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.proof.Letter;

/** What the letters of chess must tell rowing, and when they count as news. */
final class LetterWriterTest {
    private final List<LinkedClub> both = LinkedClub.partners();
    private final PostFixture chess = new PostFixture(both.get(0));
    private final PostFixture rowing = new PostFixture(both.get(1));

    private LetterWriter.News news() {
        return LetterWriter.news(chess.peer.view(), chess.side.partner(), chess.now());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPaymentArrivesAfterAChangeOfTheValidators(boolean isAnswer) {
        chess.side.club.remove(ClubFixture.VALIDATORS.get(1));
        for (int block = 0; block < 8; block++) {
            chess.grow(1);
            chess.ask(post -> post.prove(state -> {}))
                    .value()
                    .ifPresent(proof -> assertThat(proof.steps())
                            .allMatch(step ->
                                    proof.finality().orElseThrow().slot().isAfter(step.slot())));
        }
        assertThat(chess.side.pay(ANNA, CLEO, 12)).isEmpty();
        byte[] unasked = chess.letter();

        rowing.take(isAnswer ? chess.take(rowing.letter(), false).value().orElseThrow() : unasked, false);
        rowing.grow(2);

        assertThat(rowing.side.club.shown(CLEO)).isEqualTo(12);
    }

    @Test
    void aPaymentIsNewsOnceALetterCanProveIt() {
        assertThat(chess.side.pay(ANNA, CLEO, 12)).isEmpty();
        assertThat(news().sent()).isZero();

        chess.grow(1);

        assertThat(news().sent()).isEqualTo(12);
    }

    /** A partner takes no payments from an old state, and a silent child can be ended. */
    @ParameterizedTest
    @CsvSource({"336, 60", "4, 30"})
    void aQuietLedgerHasNewsAfterAnHourOrAnEighthOfTheNotice(long noticeHours, long minutes) throws MalformedException {
        Partnership usual = chess.side.partner().open().terms();
        Partnership terms = Partnership.between(
                usual.first(),
                usual.second(),
                usual.limit(),
                Duration.ofHours(noticeHours).toMillis(),
                0);
        Hash before = LetterWriter.mark(Letter.decode(chess.letter()), terms);

        chess.side.club.skip(Duration.ofMinutes(minutes));

        assertThat(LetterWriter.mark(Letter.decode(chess.letter()), terms)).isNotEqualTo(before);
    }
}
