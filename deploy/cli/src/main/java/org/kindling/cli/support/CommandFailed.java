package org.kindling.cli.support;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.shell.api.ApiException;
import org.kindling.protocol.Slug;

/** A command failed; the message is one sentence that says what happened, to what, and what to do next. */
public final class CommandFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;
    /** Members of a problem document that concern the HTTP response, not the reason. */
    private static final List<String> ABOUT_RESPONSE = List.of("type", "title", "status", "detail", "fault");

    private final ExitCode exitCode;
    private String reason;

    public CommandFailed(ExitCode exitCode, String message) {
        this(exitCode, message, null);
    }

    public CommandFailed(ExitCode exitCode, String message, @Nullable Throwable cause) {
        super(Redaction.of(message), cause);
        this.exitCode = exitCode;
        this.reason = Slug.of(exitCode);
    }

    /** Names the reason more exactly than the exit code does; a refusal by an API has one already. */
    public CommandFailed because(String exactReason) {
        this.reason = exactReason;
        return this;
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    /** For programs: the exit code, the reason with its values, and the message. */
    public ObjectNode json() {
        ObjectNode shape = JsonNodeFactory.instance.objectNode().put("reason", reason);
        for (@Nullable Throwable cause = getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof ApiException refused) {
                shape.put("reason", refused.reason());
                refused.problem().properties().forEach(value -> shape.set(value.getKey(), value.getValue()));
                shape.remove(ABOUT_RESPONSE);
            }
        }
        return shape.put("exitCode", exitCode.code()).put("detail", getMessage());
    }
}
