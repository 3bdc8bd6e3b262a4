package org.kindling.api.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts between text and a tree of {@code Map}, {@code List}, {@code String}, {@code Boolean} and the types here.
 */
final class JsonTree {
    /** Arrays and objects within each other; the deepest answer has 7. */
    static final int DEPTH_MAX = 64;

    /** Names are not pooled, because those from the network could fill the pool or collide in it. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).build())
            .build();

    /** JSON's {@code null}. */
    enum Null {
        NULL
    }

    /** A number as it is written, so that no digit is lost. */
    record Numeral(String text) {}

    private JsonTree() {}

    static Object parse(String text) throws MalformedJsonException {
        try (JsonParser parser = FACTORY.createParser(text)) {
            Object tree = value(parser, parser.nextToken());
            if (parser.nextToken() != null) {
                throw notJson(parser.currentTokenLocation());
            }
            return tree;
        } catch (JsonProcessingException e) {
            throw notJson(e.getLocation());
        } catch (MalformedJsonException e) {
            throw e;
        } catch (IOException e) {
            throw notJson(null);
        }
    }

    private static MalformedJsonException notJson(@Nullable JsonLocation at) {
        return new MalformedJsonException(
                "is not JSON" + (at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr()));
    }

    private static Object value(JsonParser parser, @Nullable JsonToken token) throws IOException {
        if (token == JsonToken.START_OBJECT) {
            Map<String, Object> fields = new LinkedHashMap<>();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                fields.put(name, value(parser, parser.nextToken()));
            }
            return fields;
        }
        if (token == JsonToken.START_ARRAY) {
            List<Object> items = new ArrayList<>();
            for (JsonToken next = parser.nextToken(); next != JsonToken.END_ARRAY; next = parser.nextToken()) {
                items.add(value(parser, next));
            }
            return items;
        }
        if (token == null || !token.isScalarValue()) {
            throw notJson(parser.currentLocation());
        }
        if (token.isNumeric()) {
            return new Numeral(parser.getText());
        }
        if (token.isBoolean()) {
            return token == JsonToken.VALUE_TRUE;
        }
        return token == JsonToken.VALUE_NULL ? Null.NULL : parser.getText();
    }

    static String print(Object tree, boolean isPretty) {
        StringWriter text = new StringWriter();
        try (JsonGenerator generator = FACTORY.createGenerator(text)) {
            print(tree, isPretty ? generator.useDefaultPrettyPrinter() : generator);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static void print(Object tree, JsonGenerator generator) throws IOException {
        switch (tree) {
            case String text -> generator.writeString(text);
            case Numeral number -> generator.writeNumber(number.text());
            case Boolean truth -> generator.writeBoolean(truth);
            case Map<?, ?> fields -> {
                generator.writeStartObject();
                for (Map.Entry<?, ?> field : fields.entrySet()) {
                    generator.writeFieldName((String) field.getKey());
                    print(field.getValue(), generator);
                }
                generator.writeEndObject();
            }
            case List<?> items -> {
                generator.writeStartArray();
                for (Object item : items) {
                    print(item, generator);
                }
                generator.writeEndArray();
            }
            case null, default -> generator.writeNull();
        }
    }
}
