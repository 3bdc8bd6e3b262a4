package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.Hash;

final class PaymentReferenceTest {
    private static final Hash PAYMENT = Samples.hash(1);

    @Test
    void aReferenceSurvivesARoundTripThroughTheLedger() {
        for (String text : List.of(
                "Fee class 5b",
                "Beiträge für März: 12 €",
                "会費",
                "می\u200cخواهم",
                "\ud83d\udc69\u200d\ud83c\udfeb",
                "🏫".repeat(140))) {
            PaymentReference reference = new PaymentReference(PAYMENT, text);

            assertThat(PaymentReference.in(Samples.signed(1, reference.inscription())))
                    .contains(reference);
        }
    }

    @Test
    void theStoredBytesAreThePrefixTheIdAndTheText() {
        Bytes content = new PaymentReference(PAYMENT, "ä").inscription().content();

        assertThat(content.hex()).isEqualTo("6b696e646c696e672d7265666572656e63652d313a" + PAYMENT.hex() + "c3a4");
    }

    @Test
    void onlyOneLineOfPrintableTextIsAccepted() {
        for (String text :
                List.of("", "  ", "\u200d", "a\nb", "a\tb", "a\u001b[31mb", "a\u202eb", "\ud800", "x".repeat(141))) {
            assertThatThrownBy(() -> new PaymentReference(PAYMENT, text))
                    .as(text)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("a reference");
        }
    }

    /** The figures are those of release 0.4 on Java 17. */
    @Test
    void theLedgerJudgesEachCharacterAsJava17Did() {
        assertThat(refused(character -> character)).isEqualTo(List.of(2_290L, 207_227_673L));
        assertThat(refused(character -> "a" + character)).isEqualTo(List.of(2_262L, 206_942_044L));
    }

    @Test
    void aLaterFormatCharacterIsReadAndWrittenAsItIs() throws Exception {
        for (String text : List.of("Gift " + Character.toString(0x13439), "\u0890")) {
            List<Payment> payments =
                    ((Payload.Transfer) Samples.transfer(1).body().payload()).payments();
            Transaction payment = Samples.signed(1, new Payload.Transfer(payments, Optional.of(text)));

            assertThat(LedgerReader.transaction(payment.encoded().toArray())).isEqualTo(payment);
            assertThat(Printable.line(text)).as("in a statement").isEqualTo(text);
        }
    }

    /** The number of code points whose text is refused, and their sum. */
    private static List<Long> refused(UnaryOperator<String> text) {
        IntSummaryStatistics refused = IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
                .filter(character -> !isAccepted(text.apply(Character.toString(character))))
                .summaryStatistics();
        return List.of(refused.getCount(), refused.getSum());
    }

    private static boolean isAccepted(String text) {
        try {
            return new PaymentReference(PAYMENT, text).text().equals(text);
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }

    @Test
    void anyOtherContentIsNoReference() {
        Bytes content = new PaymentReference(PAYMENT, "a").inscription().content();
        Bytes withoutText = content.slice(0, content.size() - 1);
        List<Bytes> others = List.of(
                withoutText,
                content.slice(1, content.size()),
                content.concat(Bytes.of((byte) '\n')),
                content.concat(Bytes.of((byte) 0xc3)),
                withoutText.concat(Bytes.wrap("x".repeat(141).getBytes(StandardCharsets.UTF_8))),
                withoutText.concat(Bytes.wrap(new byte[Payload.Inscription.BYTES_MAX - withoutText.size()])));

        for (Bytes other : others) {
            assertThat(PaymentReference.in(Samples.signed(1, new Payload.Inscription(other))))
                    .as(other.toString())
                    .isEmpty();
        }
        assertThat(PaymentReference.in(Samples.transfer(1))).isEmpty();
    }
}
