package org.kindling.peer.club.partners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.kindling.api.PeerRoutes;
import org.kindling.client.internal.LetterPart;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.proof.Letter;

final class PartialLettersTest {
    private static final Bytes PART = Bytes.wrap(new byte[LetterPart.BYTES]);

    private final PartialLetters letters = new PartialLetters();

    @Test
    void thePartsOfAnyLetterGiveThatLetter() {
        Random random = new Random(1);
        for (int size : List.of(LetterPart.BYTES + 1, random.nextInt(2 << 20, 4 << 20), Letter.BYTES_MAX)) {
            byte[] letter = new byte[size];
            random.nextBytes(letter);
            Optional<Bytes> whole = Optional.empty();
            long offset = 0;

            for (LetterPart part : LetterPart.of(PeerRoutes.LETTERS.at(), letter)) {
                assertThat(whole).isEmpty();
                whole = letters.add(new PartialLetters.Id(Hash.ZERO, Hash.ZERO, size), offset, part.body(), 0);
                offset += part.body().size();
            }

            assertThat(whole).contains(Bytes.wrap(letter));
        }
    }

    @Test
    void partsThatDoNotFitAreRefused() {
        letters.add(id(0, 0), 0, PART, 0);

        assertThatThrownBy(() -> letters.add(id(1, 0), PART.size(), PART, 0)).isInstanceOf(RequestRejected.class);
        assertThatThrownBy(() -> letters.add(id(0, 0), PART.size(), PART.slice(0, 1), 0))
                .isInstanceOf(RequestRejected.class);
        assertThatThrownBy(() ->
                        letters.add(new PartialLetters.Id(Hash.ZERO, Hash.ZERO, Letter.BYTES_MAX + 1L), 0, PART, 0))
                .isInstanceOf(RequestRejected.class);
    }

    @Test
    void unfinishedLettersAreLimitedAndExpire() {
        letters.add(id(0, 0), 0, PART, 0);
        letters.add(id(0, 1), 0, PART, 0);
        assertThatThrownBy(() -> letters.add(id(0, 2), 0, PART, 0)).isInstanceOf(RequestRejected.class);
        letters.add(id(1, 0), 0, PART, 0);
        letters.add(id(2, 0), 0, PART, 0);
        assertThatThrownBy(() -> letters.add(id(3, 0), 0, PART, 0)).isInstanceOf(RequestRejected.class);

        assertThat(letters.add(id(0, 0), PART.size(), PART, 0)).isEmpty();
        assertThat(letters.add(id(3, 0), 0, PART, PartialLetters.SILENCE_MILLIS_MAX))
                .isEmpty();
    }

    private static PartialLetters.Id id(int sender, int upload) {
        return new PartialLetters.Id(
                Hash.sha256(new byte[] {(byte) sender}), Hash.sha256(new byte[] {(byte) upload}), Letter.BYTES_MAX);
    }
}
