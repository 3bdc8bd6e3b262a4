package org.kindling.cli.topic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.kindling.api.json.Answer;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.protocol.Check;
import org.kindling.protocol.internal.PostBatch;

/** A line of the input of {@code topic post}. */
record PostLine(Optional<String> text, Optional<String> id) {
    static final String FORM = "{\"text\":\"…\"} or {\"data\":JSON}, with \"id\":\"…\" if wanted";

    private static final String DATA = "{\"data\":";

    /** What {@code topic read} prints beside the text; all but the id are ignored. */
    private static final List<String> PRINTED = List.of("id", "number", "sender", "time", "transaction", "index");

    /** @throws IllegalArgumentException if it is no post */
    static PostBatch.Entry parse(byte[] bytes, boolean isPlain) {
        String decoded = new String(bytes, UTF_8);
        Check.argument(
                Arrays.equals(decoded.getBytes(UTF_8), bytes),
                "the line is not UTF-8; convert the input, as with iconv");
        String line = decoded.startsWith("\uFEFF") ? decoded.substring(1) : decoded;
        if (isPlain) {
            return new PostBatch.Entry(line, Optional.empty());
        }
        String remedy = "; write " + FORM + ", or add --lines to post each line as it is";
        try {
            Answer<PostLine> read = Json.readAnswer(line, PostLine.class).without(PRINTED);
            String others = read.without(List.of("text", "data")).text();
            Check.argument(others.equals("{}"), "the line has the unknown field \"%s\"%s", firstName(others), remedy);
            Optional<String> text = read.value().text();
            String data = read.without(List.of("text")).text();
            Check.argument(
                    text.isPresent() != data.startsWith(DATA), "the line needs either \"text\" or \"data\"%s", remedy);
            return new PostBatch.Entry(
                    text.orElseGet(() -> data.substring(DATA.length(), data.length() - 1)),
                    read.value().id());
        } catch (MalformedJsonException e) {
            throw new IllegalArgumentException("the line is no post: " + e.getMessage() + remedy, e);
        }
    }

    private static String firstName(String object) {
        return object.replaceFirst("(?s)\\{\"([\\p{L}\\w -]{0,32}).*", "$1");
    }
}
