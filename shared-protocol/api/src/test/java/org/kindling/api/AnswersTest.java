package org.kindling.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.kindling.api.event.EventDetails;
import org.kindling.api.event.PeerEvent;
import org.kindling.api.json.Json;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.wallet.NotarisationsAnswer;
import org.kindling.protocol.crypto.Hash;

final class AnswersTest {
    private static final String HASH = "ab".repeat(Hash.SIZE);
    private static final long SEED = 7;

    @Test
    void everyRecordIsReadAsItWasWritten() throws Exception {
        RandomAnswers answers = new RandomAnswers(new Random(SEED));

        for (Class<?> type : RandomAnswers.TYPES) {
            for (int i = 0; i < 30; i++) {
                Object value = answers.of(type);
                String text = Json.write(value);
                Object read = Json.read(Json.writePretty(value), type);

                assertThat(Json.write(read)).as("%s, seed %s", type, SEED).isEqualTo(text);
                // The parts of a transaction share fields, to which random values give different contents.
                if (type != TransactionAnswer.class && type != NotarisationsAnswer.class) {
                    assertThat(read).as("seed %s", SEED).isEqualTo(value);
                }
            }
        }
    }

    @Test
    void aDamagedAnswerIsRefusedOrRead() throws Exception {
        Random random = new Random(SEED);
        byte[] replacements = "\"{}[]:,-0e.n\\".getBytes(StandardCharsets.US_ASCII);

        for (Class<?> type : RandomAnswers.TYPES) {
            for (int i = 0; i < 60; i++) {
                byte[] text = Json.writeBytes(new RandomAnswers(random).of(type));
                text[random.nextInt(text.length)] = replacements[random.nextInt(replacements.length)];

                AnswersFuzzTest.check(text, type);
            }
        }
    }

    @Test
    void aTransactionWithAPayloadOfALaterReleaseIsRead() throws Exception {
        String text = """
                {"id":"%s","sender":"kl1a","nonce":3,"fee":0,"expiry":9,"sizeBytes":99,"swap":{},"status":"pending"}""".formatted(HASH);

        TransactionAnswer answer = Json.read(text, TransactionAnswer.class);

        assertThat(answer.transaction().orElseThrow().payload()).isEqualTo(new PayloadSummary.Unknown());
        assertThat(answer.inclusion()).isEmpty();
        assertThat(answer.drop()).isEmpty();
    }

    @Test
    void aDroppedTransactionHasOnlyItsReason() throws Exception {
        String text = """
                {"id":"%s","status":"dropped","reason":"expired"}""".formatted(HASH);

        TransactionAnswer answer = Json.read(text, TransactionAnswer.class);

        assertThat(answer.transaction()).isEmpty();
        assertThat(answer.drop().orElseThrow().reason()).isEqualTo("expired");
    }

    @Test
    void anEventHasTypedDetailsUnlessItsNameOrItsFieldsAreUnknown() {
        Map<String, String> fields = Map.of("slot", "8", "height", "7", "block", HASH);

        assertThat(details("finalised", fields)).isEqualTo(new EventDetails.Finalised(8, 7, Hash.fromHex(HASH)));
        assertThat(details("finalised", Map.of())).isEqualTo(new EventDetails.Other("finalised"));
        assertThat(details("upgraded", fields)).isEqualTo(new EventDetails.Other("upgraded"));
    }

    private static EventDetails details(String verb, Map<String, String> fields) {
        return new PeerEvent(verb, PeerEvent.Level.INFO, fields).details();
    }
}
