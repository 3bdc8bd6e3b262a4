package org.kindling.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import org.kindling.api.event.PeerEvent;
import org.kindling.api.json.Answer;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;

final class AnswersFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void anyTextIsRefusedOrReadAndPassedOnUnchanged(byte[] text) throws Exception {
        for (Class<?> type : RandomAnswers.TYPES) {
            check(text, type);
        }
    }

    static void check(byte[] text, Class<?> type) throws MalformedJsonException {
        Answer<?> answer;
        try {
            answer = Json.readAnswer(text, type);
        } catch (MalformedJsonException refused) {
            return;
        }
        assertThat(Json.readAnswer(answer.text(), type)).isEqualTo(answer);
        if (answer.value() instanceof PeerEvent event) {
            assertThat(event.details()).isNotNull();
        }
    }
}
