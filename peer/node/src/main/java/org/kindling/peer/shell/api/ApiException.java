package org.kindling.peer.shell.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.protocol.Slug;

/** The API responded with a problem. */
public final class ApiException extends IOException {
    private static final long serialVersionUID = 1L;
    private final int status;
    private final String slug;
    private final transient JsonNode problem;

    /** @param problem the document received; without members if it was none */
    ApiException(int status, String slug, String detail, JsonNode problem) {
        super(detail);
        this.status = status;
        this.slug = slug;
        this.problem = problem;
    }

    public int status() {
        return status;
    }

    /** Code of the problem or fault, such as {@code balance-too-low}. */
    public String slug() {
        return slug;
    }

    /** The exact reason, such as {@code syncing}; the slug, if the server names none. */
    public String reason() {
        return problem.path("reason").asText(slug);
    }

    /** Whether the peer cannot answer until it has completed its index. */
    public boolean isIndexing() {
        return reason().equals(Slug.of(ApiError.INDEXING));
    }

    /** The problem document with the values of the reason, such as {@code height}. */
    public JsonNode problem() {
        return problem;
    }
}
