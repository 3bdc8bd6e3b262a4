package org.kindling.cli.topic;

import java.util.List;
import java.util.Optional;
import org.kindling.api.json.Answer;
import org.kindling.api.json.Json;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.protocol.Check;
import org.kindling.protocol.internal.PostBatch;

/** A line of the input of {@code topic post}. Fields beside a text are ignored, as those of {@code topic read}. */
record PostLine(Optional<String> text, Optional<String> id) {
    static final String FORM = "{\"text\":\"…\"} or {\"data\":JSON}, with \"id\":\"…\" if wanted";

    private static final String DATA = "{\"data\":";

    /** @throws IllegalArgumentException if it is no post */
    static PostBatch.Entry parse(String line, boolean isPlain) {
        Check.argument(line.indexOf('\uFFFD') < 0, "the line is not UTF-8; convert the input, as with iconv");
        if (isPlain) {
            return new PostBatch.Entry(line, Optional.empty());
        }
        String remedy = "; write " + FORM + ", or add --lines to post each line as it is";
        try {
            Answer<PostLine> read = Json.readAnswer(line, PostLine.class);
            String rest = read.without(List.of("id")).text();
            boolean isData = rest.startsWith(DATA)
                    && read.without(List.of("id", "data")).text().equals("{}");
            Check.argument(isData || read.value().text().isPresent(), "the line has other fields%s", remedy);
            return new PostBatch.Entry(
                    read.value().text().orElseGet(() -> rest.substring(DATA.length(), rest.length() - 1)),
                    read.value().id());
        } catch (MalformedJsonException e) {
            throw new IllegalArgumentException("the line is not the JSON of a post" + remedy, e);
        }
    }
}
