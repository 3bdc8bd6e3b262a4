package org.kindling.peer.core.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.MINER;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Purpose;

final class DisputedTextsTest {
    @Test
    void whatRelease04RefusesOnJava25WaitsForVersion4() {
        for (String text :
                List.of("a" + Character.toString(0x13439), Character.toString(0x1343F), "\u0890", "\u0891 \u200d")) {
            assertThat(payloadsWith(text))
                    .allMatch(payload -> DisputedTexts.maySplit(payload, 3))
                    .noneMatch(payload -> DisputedTexts.maySplit(payload, 4));
        }
    }

    @Test
    void whatItAcceptsOnEveryJavaDoesNotWait() {
        for (String text : List.of("Fee", "10 \u0890", Character.toString(0x13440), "a\u200db")) {
            assertThat(payloadsWith(text)).noneMatch(payload -> DisputedTexts.maySplit(payload, 3));
        }
    }

    private static List<Payload> payloadsWith(String text) {
        return List.of(
                new Payload.Transfer(List.of(new Payment(MINER, Amount.of(1))), Optional.of(text)),
                Payload.Booking.to(MINER, Amount.of(1), new Purpose(Purpose.Kind.PAYMENT, text, "")),
                Payload.Booking.to(MINER, Amount.of(1), Purpose.of(Purpose.Kind.PAYMENT, text)));
    }
}
