package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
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
