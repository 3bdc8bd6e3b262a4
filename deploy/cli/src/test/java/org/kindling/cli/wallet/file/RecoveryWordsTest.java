package org.kindling.cli.wallet.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.cli.support.CommandFailed;
import org.kindling.protocol.Bytes;

final class RecoveryWordsTest {
    private static final String ZERO = "abandon ".repeat(23) + "art";
    private static final String ONES = "zoo ".repeat(23) + "vote";

    /** Test vectors of BIP 39. */
    @Test
    void entropyBecomesTheWordsOfBip39() {
        byte[] ones = new byte[32];
        Arrays.fill(ones, (byte) 0xFF);

        assertThat(RecoveryWords.of(new byte[32]).text()).isEqualTo(ZERO);
        assertThat(RecoveryWords.of(ones).text()).isEqualTo(ONES);
    }

    /** A test vector of SLIP-0010. */
    @Test
    void keysAreDerivedAsInSlip10() throws GeneralSecurityException {
        Bytes seed = Bytes.fromHex("fffcf9f6f3f0edeae7e4e1dedbd8d5d2cfccc9c6c3c0bdbab7b4b1aeaba8a5a2"
                + "9f9c999693908d8a8784817e7b7875726f6c696663605d5a5754514e4b484542");

        byte[] key = RecoveryWords.derive(seed.toArray(), List.of(0, Integer.MAX_VALUE));

        assertThat(Bytes.wrap(key).hex()).isEqualTo("ea4f5bfe8694d8bb74b7b59404632fd5968b774ed545e810de9c32a4fb4192f4");
    }

    @Test
    void theKeyOfTheseWordsNeverChanges() {
        assertThat(RecoveryWords.parse(ONES).key().seed().hex())
                .isEqualTo("4eaececfbbdd92f08352aed75ffd4c0e5de1e9d09ad220d9b93252a60f493ed2");
    }

    @Test
    void wordsMayBeTypedShortInAnyCaseAndOnSeveralLines() {
        RecoveryWords words = RecoveryWords.random(new SecureRandom());
        String typed = Arrays.stream(words.text().toUpperCase(Locale.ROOT).split(" "))
                .map(word -> word.substring(0, Math.min(4, word.length())))
                .reduce("", (before, word) -> before + "\r\n " + word);

        assertThat(RecoveryWords.parse(typed).key().seed())
                .isEqualTo(words.key().seed());
    }

    @Test
    void aMistakeIsReportedByItsPositionOnly() {
        assertThatThrownBy(() -> RecoveryWords.parse(ZERO.replaceFirst("abandon abandon", "abandon secret7")))
                .isInstanceOf(CommandFailed.class)
                .hasMessageContaining("word 2 ")
                .hasMessageNotContaining("secret7");
        assertThatThrownBy(() -> RecoveryWords.parse(ZERO.replaceFirst("abandon", "ability")))
                .hasMessageContaining("one is wrong");
        assertThatThrownBy(() -> RecoveryWords.parse("abandon art")).hasMessageContaining("24 words");
    }

    @Test
    void wordsAreReadAsPrintedAndAsCopiedByHand() {
        for (long seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            byte[] entropy = new byte[32];
            random.nextBytes(entropy);
            RecoveryWords words = RecoveryWords.of(entropy);
            List<String> list = List.of(words.text().split(" "));
            List<String> inAnyOrder = IntStream.range(0, 24)
                    .mapToObj(i -> (i + 1) + List.of(". ", ")", ",", "\u00a0").get(random.nextInt(4)) + list.get(i))
                    .collect(Collectors.toCollection(ArrayList::new));
            Collections.shuffle(inAnyOrder, random);

            for (String text : List.of(
                    words.numbered(),
                    "My 24 words of 2026:\n" + words.numbered() + "\nkd1xgeryv3jx",
                    words.numbered().replaceAll("[0-9]", ""),
                    String.join("\t", inAnyOrder),
                    "„" + String.join("; ", list).toUpperCase(Locale.ROOT) + "“.")) {
                assertThat(RecoveryWords.parse(text).text()).as(text).isEqualTo(words.text());
            }
        }
    }
}
