package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.DatabindCodec;
import io.vertx.core.spi.json.JsonCodec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares with the default codec of Vert.x. */
final class StreamingJsonTest {
    private final JsonCodec usual = new DatabindCodec();

    @Test
    void vertxUsesIt() {
        assertThat(Json.CODEC).isInstanceOf(StreamingJson.class);
    }

    @Test
    void valuesAreWrittenAsByTheDefaultCodec() {
        JsonObject plain = new JsonObject()
                .put("text", "ä \"\n</script>")
                .put("numbers", new JsonArray(List.of(1, 1L << 53, 0.1, 1e21)))
                .put("time", Instant.EPOCH)
                .put("empty", new JsonArray())
                .putNull("none");

        for (Object value : List.of(plain, Map.of("set", Set.of(1)), Map.of(1, new int[] {2}))) {
            assertThat(Json.encode(value)).isEqualTo(usual.toString(value));
            assertThat(Json.encodePrettily(value)).isEqualTo(usual.toString(value, true));
            assertThat(Json.encodeToBuffer(value)).isEqualTo(usual.toBuffer(value));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "null",
                "1",
                "1.5",
                "true",
                "\"a\"",
                "[]",
                "[{\"a\":null}]",
                "{\"a\":1,\"a\":[1e3,99999999999999999999]}"
            })
    void valuesAreReadAsByTheDefaultCodec(String json) {
        assertThat(Json.decodeValue(Buffer.buffer(json))).isEqualTo(usual.fromString(json, Object.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{} {}", "[1]", "1", "\"a\"", "{\"a\":}"})
    void whatIsNoObjectIsRefused(String json) {
        assertThatThrownBy(() -> new JsonObject(json)).isInstanceOf(DecodeException.class);
    }
}
