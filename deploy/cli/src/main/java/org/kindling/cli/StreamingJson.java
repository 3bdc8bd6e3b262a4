package org.kindling.cli;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.jackson.JacksonCodec;
import io.vertx.core.json.jackson.JacksonFactory;
import io.vertx.core.spi.JsonFactory;
import io.vertx.core.spi.json.JsonCodec;
import java.util.function.Function;

/**
 * Lets Vert.x read and write plain JSON values with Jackson's streaming API. Everything else, invalid input included,
 * goes to its default codec.
 *
 * <p>Vert.x finds this class as a service. Rationale: the default codec uses data binding, whose classes take 5 MiB in
 * every peer and tracker.
 */
public final class StreamingJson implements JsonFactory, JsonCodec {
    private final JsonCodec streaming = new JacksonCodec();

    @Override
    public JsonCodec codec() {
        return this;
    }

    @Override
    public <T> T fromString(String json, Class<T> type) {
        return convert(codec -> codec.fromString(json, type));
    }

    @Override
    public <T> T fromBuffer(Buffer json, Class<T> type) {
        return convert(codec -> codec.fromBuffer(json, type));
    }

    @Override
    public <T> T fromValue(Object json, Class<T> type) {
        return usual().fromValue(json, type);
    }

    @Override
    public String toString(Object value, boolean isPretty) {
        return convert(codec -> codec.toString(value, isPretty));
    }

    @Override
    public Buffer toBuffer(Object value, boolean isPretty) {
        return convert(codec -> codec.toBuffer(value, isPretty));
    }

    /** Rationale: the field that holds it has another type in the classes that Vert.x has for Java 21 and later. */
    private static JsonCodec usual() {
        JsonFactory factory = JacksonFactory.INSTANCE;
        return factory.codec();
    }

    private <T> T convert(Function<JsonCodec, T> conversion) {
        try {
            return conversion.apply(streaming);
        } catch (RuntimeException notPlain) {
            return conversion.apply(usual());
        }
    }
}
