package org.kindling.api.json;

import java.io.IOException;

/** A text is not JSON, or not of the expected type. The message names the field, and repeats nothing of the text. */
public final class MalformedJsonException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String field;
    private final String problem;

    MalformedJsonException(String problem) {
        this("", problem);
    }

    private MalformedJsonException(String field, String problem) {
        super((field.isEmpty() ? "the text" : "the field " + field) + " " + problem);
        this.field = field;
        this.problem = problem;
    }

    /** The path of the field, such as {@code .lines[2].height}; empty if the whole text is malformed. */
    public String field() {
        return field;
    }

    /** The same problem, as seen from the enclosing value. */
    MalformedJsonException within(String step) {
        return new MalformedJsonException(step + field, problem);
    }
}
