package org.kindling.client.wallet;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.client.wallet.Passphrase.Outdated;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.EncryptedSeed;
import org.kindling.protocol.crypto.KeyPair;

final class PassphraseTest {
    private static final KeyPair KEY = KeyPair.fromSeed(Bytes.wrap(new byte[KeyPair.SEED_SIZE]));

    private final List<Outdated> warnings = new ArrayList<>();

    @Test
    void localeUnicodeFormAndBlanksDoNotMatter() {
        EncryptedSeed seed = encrypted(new String(Passphrase.of("Käse 12").forEncryption()));

        for (Passphrase typed : List.of(
                Passphrase.of("Käse 12".getBytes(UTF_8), US_ASCII),
                Passphrase.of("Käse 12".getBytes(UTF_8), ISO_8859_1),
                Passphrase.of("Käse 12".getBytes(ISO_8859_1), ISO_8859_1),
                Passphrase.of(" Ka\u0308se\u00a0１２\u200f\t"))) {
            assertThat(typed.open(seed, warnings::add)).isPresent();
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void anotherWordOfTheSameLengthDoesNotOpen() {
        EncryptedSeed seed = encrypted(
                new String(Passphrase.of("пароль".getBytes(UTF_8), US_ASCII).forEncryption()));

        assertThat(Passphrase.of("собака".getBytes(UTF_8), US_ASCII).open(seed, warnings::add))
                .isEmpty();
    }

    @Test
    void whatEarlierReleasesEncryptedOpensWithAWarning() {
        for (String earlier : List.of(" Käse ", "Ka\u0308se", "KÃ¤se", "K\uFFFD\uFFFDse")) {
            assertThat(Passphrase.of(" Käse ").open(encrypted(earlier), warnings::add))
                    .as(earlier)
                    .isPresent();
        }
        assertThat(warnings)
                .containsExactly(Outdated.SPELLING, Outdated.SPELLING, Outdated.SPELLING, Outdated.LETTERS_LOST);
    }

    @Test
    void whatJava17NormalisedOnlyInPartOpensWithAWarning() {
        assertThat(Passphrase.of("Ｐass$1\ua7f2 ｘ").open(encrypted("Pass$1\ua7f2 x"), warnings::add))
                .isPresent();
        assertThat(warnings).containsExactly(Outdated.SPELLING);
    }

    @Test
    void aNewPassphraseThatCouldNotBeEnteredAgainIsRefused() {
        assertThatThrownBy(Passphrase.of("Käse".getBytes(ISO_8859_1), US_ASCII)::forEncryption)
                .hasMessageContaining("unknown encoding");
        assertThatThrownBy(Passphrase.of("a\u001b[Db")::forEncryption).hasMessageContaining("arrow key");
        assertThatThrownBy(Passphrase.of("\u00a0 ")::forEncryption).hasMessageContaining("is empty");
    }

    private static EncryptedSeed encrypted(String reading) {
        return EncryptedSeed.of(KEY, reading.toCharArray(), new EncryptedSeed.Cost(1, 1), new SecureRandom());
    }
}
