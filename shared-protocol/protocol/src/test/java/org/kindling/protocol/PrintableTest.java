package org.kindling.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PrintableTest {
    @Test
    void textOfAnyLanguageIsUnchanged() {
        String text = "zu früh – 早すぎる, \ud83d\udd25 (a flame)";

        assertThat(Printable.isPrintable(text)).isTrue();
        assertThat(Printable.of(text, 100)).isEqualTo(text);
    }

    @Test
    void controlAndFormatCharactersBecomeQuestionMarks() {
        String text = "a\r\nb\u001b[31m\u007f\u0085\u2028\u2029\u202e\u200b\ufeff";

        assertThat(Printable.isPrintable(text)).isFalse();
        assertThat(Printable.of(text, 100)).isEqualTo("a??b?[31m???????");
    }

    @Test
    void unpairedSurrogatesAreNotPrintable() {
        assertThat(Printable.isPrintable("\ud83d")).isFalse();
        assertThat(Printable.of("\ud83dx\udd25", 100)).isEqualTo("?x?");
    }

    @Test
    void longTextIsTruncatedBetweenCharactersWithAnEllipsis() {
        assertThat(Printable.of("x".repeat(100_000), 10)).isEqualTo("x".repeat(9) + "…");
        assertThat(Printable.of("x".repeat(8) + "\ud83d\udd25 and more", 10)).isEqualTo("x".repeat(8) + "…");
        assertThat(Printable.of("x".repeat(10), 10)).isEqualTo("x".repeat(10));
    }

    @Test
    void everyCodePointBecomesPrintableAndEncodable() throws CharacterCodingException {
        for (int character = 0; character <= Character.MAX_CODE_POINT; character++) {
            String printable = Printable.of(Character.toString(character), 2);

            assertThat(Printable.isPrintable(printable)).isTrue();
            ByteBuffer sent = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(printable));
            assertThat(sent.hasRemaining()).isTrue();
        }
    }

    @Test
    void aLineKeepsJoinersAndFlags() {
        String scotland = "\ud83c\udff4\udb40\udc67\udb40\udc62\udb40\udc73\udb40\udc63\udb40\udc74\udb40\udc7f";
        String text = "می\u200cخواهم ශ්\u200dරී \ud83d\udc69\u200d\ud83c\udfeb " + scotland;

        assertThat(Printable.line(text)).isEqualTo(text);
        assertThat(Printable.isPrintable(text)).as("the rule of the ledger").isFalse();
    }

    @Test
    void aLineHasNoEscapesOverridesBreaksOrHiddenText() {
        String text = "a\r\nb\u001b[2J\u009b\u202e\u2066\u2028\udb40\udc67\ud83d$1\\";

        assertThat(Printable.line(text)).isEqualTo("a??b?[2J??????$1\\");
        assertThat(Printable.lines("a\r\n\tb\rc\u001b")).isEqualTo("a\n\tb?c?");
    }

    @Test
    void whatIsPrintableIsThatOfUnicode13InEveryJava() {
        Pattern unprintable = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");
        List<Integer> refused = IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
                .filter(character -> !Printable.isPrintable(Character.toString(character)))
                .boxed()
                .toList();

        assertThat(refused)
                .hasSize(65 + 161 + 2_048 + 2)
                .doesNotContain(0x890, 0x891, 0x13439, 0x1343F)
                .allMatch(character ->
                        unprintable.matcher(Character.toString(character)).matches());
    }

    @Test
    void typedTextLosesWhatItsUserCannotSee() {
        assertThat(Printable.typed("\u00a0\u200fZoe\u0308\u00ad B.\u3000\r\n")).isEqualTo("Zoë B.");
    }
}
