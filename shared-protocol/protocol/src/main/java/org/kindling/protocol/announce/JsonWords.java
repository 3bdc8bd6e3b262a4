package org.kindling.protocol.announce;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;

/**
 * One flat JSON object: strings, numbers and lists of strings by name. Other values are skipped.
 *
 * <p>Depth, tokens, names, strings and digits are limited. Duplicate names are refused, because parsers disagree on
 * which one counts (RFC 8259 §4). Names are not interned. Rationale: untrusted input could fill a table that outlives
 * the document.
 */
final class JsonWords {
    /** The largest number of decimals or trailing zeros accepted. */
    private static final int SCALE_MAX = 20;

    private static final StreamReadConstraints CONSTRAINTS = StreamReadConstraints.builder()
            .maxNestingDepth(8)
            .maxTokenCount(2_000)
            .maxNameLength(64)
            .maxStringLength(2_048)
            .maxNumberLength(20)
            .build();

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(CONSTRAINTS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private final Map<String, String> texts = new LinkedHashMap<>();
    private final Map<String, String> numbers = new LinkedHashMap<>();
    private final Map<String, List<String>> lists = new LinkedHashMap<>();

    private JsonWords() {}

    /** Writes the fields of an object. */
    interface Fields {
        void writeTo(JsonGenerator out) throws IOException;
    }

    static byte[] write(Fields fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(bytes)) {
            out.writeStartObject();
            fields.writeTo(out);
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return bytes.toByteArray();
    }

    /** Writes seconds with the necessary decimals: 57312 ms as 57.312, 60000 ms as 60. */
    static void writeSeconds(JsonGenerator out, String name, long millis) throws IOException {
        out.writeFieldName(name);
        out.writeNumber(BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString());
    }

    static JsonWords read(byte[] json, int bytesMax) throws MalformedException {
        if (json.length > bytesMax) {
            throw new MalformedException(Fault.OUT_OF_RANGE, "at most " + bytesMax + " bytes, not " + json.length);
        }
        try (JsonParser in = JSON.createParser(json)) {
            JsonWords words = new JsonWords();
            words.readObject(in);
            return words;
        } catch (IOException e) {
            throw new MalformedException(Fault.UNREADABLE, "the text is not valid JSON or exceeds a limit", e);
        }
    }

    private void readObject(JsonParser in) throws IOException, MalformedException {
        require(in.nextToken() == JsonToken.START_OBJECT, "the text is not a JSON object");
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String name = in.currentName();
            JsonToken value = in.nextToken();
            if (value == JsonToken.VALUE_STRING) {
                texts.put(name, in.getText());
            } else if (value.isNumeric()) {
                numbers.put(name, in.getText());
            } else if (value == JsonToken.START_ARRAY) {
                readList(in, name);
            } else {
                in.skipChildren();
            }
        }
        require(in.currentToken() == JsonToken.END_OBJECT, "the JSON object does not end");
        require(in.nextToken() == null, "there is text after the JSON object");
    }

    /** A list with other items than strings is skipped. */
    private void readList(JsonParser in, String name) throws IOException {
        List<String> items = new ArrayList<>();
        boolean onlyStrings = true;
        while (in.nextToken() != JsonToken.END_ARRAY) {
            if (in.currentToken() == JsonToken.VALUE_STRING) {
                items.add(in.getText());
            } else {
                onlyStrings = false;
                in.skipChildren();
            }
        }
        if (onlyStrings) {
            lists.put(name, items);
        }
    }

    boolean has(String name) {
        return texts.containsKey(name) || numbers.containsKey(name) || lists.containsKey(name);
    }

    String text(String name) throws MalformedException {
        return present(texts.get(name), "'" + name + "' is missing or not a string");
    }

    String text(String name, String otherwise) throws MalformedException {
        return has(name) ? text(name) : otherwise;
    }

    int integer(String name, int otherwise) throws MalformedException {
        return has(name) ? integer(name) : otherwise;
    }

    int integer(String name) throws MalformedException {
        try {
            return number(name).intValueExact();
        } catch (ArithmeticException e) {
            throw new MalformedException(Fault.OUT_OF_RANGE, "'" + name + "' is not an integer in range", e);
        }
    }

    long millis(String name) throws MalformedException {
        try {
            return number(name).movePointRight(3).longValueExact();
        } catch (ArithmeticException e) {
            throw new MalformedException(Fault.OUT_OF_RANGE, "'" + name + "' is not whole milliseconds in range", e);
        }
    }

    List<String> texts(String name) throws MalformedException {
        return present(lists.get(name), "'" + name + "' is missing or not a list of strings");
    }

    /** Limits the scale. Rationale: 1e999999999 has a thousand million digits when written out. */
    private BigDecimal number(String name) throws MalformedException {
        String digits = present(numbers.get(name), "'" + name + "' is missing or not a number");
        try {
            BigDecimal number = new BigDecimal(digits);
            Check.argument(Math.abs((long) number.scale()) <= SCALE_MAX, "the number has too many digits");
            return number;
        } catch (IllegalArgumentException e) {
            throw new MalformedException(Fault.OUT_OF_RANGE, "'" + name + "' is not a number in range", e);
        }
    }

    private static <T> T present(@Nullable T value, String otherwise) throws MalformedException {
        if (value == null) {
            throw new MalformedException(Fault.OUT_OF_RANGE, otherwise);
        }
        return value;
    }

    private static void require(boolean holds, String otherwise) throws MalformedException {
        if (!holds) {
            throw new MalformedException(Fault.UNREADABLE, otherwise);
        }
    }
}
