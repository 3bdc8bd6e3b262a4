package org.kindling.cli.support;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.Answer;
import org.kindling.api.json.Json;
import org.kindling.api.json.JsonInline;
import org.kindling.client.RefusedException;
import org.kindling.client.http.ProblemException;
import org.kindling.files.FileFailure;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Slug;

/** A command failed; the message is one sentence that says what happened, to what, and what to do next. */
public final class CommandFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;
    /** Members of a problem document that concern the HTTP response, not the reason. */
    private static final List<String> ABOUT_RESPONSE = List.of("type", "title", "status", "detail", "fault", "attempt");

    private final ExitCode exitCode;
    private String reason;
    private transient @Nullable WriteReport report;

    public CommandFailed(ExitCode exitCode, String message) {
        this(exitCode, message, null);
    }

    public CommandFailed(ExitCode exitCode, String message, @Nullable Throwable cause) {
        super(Redaction.of(message), cause);
        this.exitCode = exitCode;
        this.reason = Slug.of(exitCode);
    }

    /** For a file that the user has named. */
    public static CommandFailed unreadable(Path file, IOException cause) {
        return new CommandFailed(ExitCode.USAGE, "'" + file + "' cannot be read: " + FileFailure.reason(cause), cause);
    }

    public static CommandFailed unwritable(Path file, IOException cause) {
        return new CommandFailed(
                ExitCode.FAILED, "'" + file + "' cannot be written: " + FileFailure.reason(cause), cause);
    }

    /** The failure of a request to a peer or a tracker. */
    public static CommandFailed ofRequest(IOException error) {
        if (error instanceof RefusedException refused) {
            return of(refused);
        }
        if (error instanceof ProblemException refused && refused.isUnknownPath()) {
            return new CommandFailed(
                            ExitCode.REFUSED,
                            "the running release is too old to answer this; update it and start it again, or ask another one")
                    .because("peer-too-old");
        }
        return error instanceof ProblemException refused
                ? new CommandFailed(
                        exitCode(refused.status()), error.getMessage() + " (" + refused.fault() + ")", error)
                : new CommandFailed(ExitCode.NOT_READY, String.valueOf(error.getMessage()), error);
    }

    private static CommandFailed of(RefusedException refused) {
        RefusedException.Reason reason = refused.reason();
        String remedy = reason == RefusedException.Reason.WRONG_SIGNERS ? "; " + Fault.WRONG_SIGNERS.remedy() : "";
        CommandFailed failure = new CommandFailed(ExitCode.REFUSED, refused.getMessage() + remedy, refused);
        // Released scripts see the reason "refused" for a fee above the limit.
        return reason == RefusedException.Reason.FEE_TOO_HIGH ? failure : failure.because(Slug.of(reason));
    }

    private static ExitCode exitCode(int httpStatus) {
        if (httpStatus == HttpURLConnection.HTTP_UNAVAILABLE) {
            return ExitCode.NOT_READY;
        }
        return httpStatus >= HttpURLConnection.HTTP_INTERNAL_ERROR ? ExitCode.FAILED : ExitCode.REFUSED;
    }

    /** Names the reason more exactly than the exit code does; a refusal by an API has one already. */
    public CommandFailed because(String exactReason) {
        this.reason = exactReason;
        return this;
    }

    /** The same failure of a command that writes, in other words. */
    public CommandFailed with(String message, WriteReport effect) {
        CommandFailed reported = new CommandFailed(exitCode, message, getCause()).because(reason);
        reported.report = effect;
        return reported;
    }

    public CommandFailed with(WriteReport effect) {
        return with(String.valueOf(getMessage()), effect);
    }

    public boolean is(Fault fault) {
        return is(fault.slug());
    }

    public boolean is(String exactReason) {
        return reason.equals(exactReason);
    }

    public boolean hasReport() {
        return report != null;
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    /**
     * For programs, on one line: the reason with its values, the exit code and the message.
     *
     * @param detail the message as it may be shown
     */
    public String json(String detail) {
        String exact = reason;
        Optional<Answer<?>> values = Optional.empty();
        for (@Nullable Throwable cause = getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof ProblemException refused) {
                exact = refused.code();
                values = Optional.of(refused.answer().without(ABOUT_RESPONSE));
            }
        }
        return Json.write(new Report(exact, values, Optional.ofNullable(report), exitCode.code(), detail));
    }

    private record Report(
            String reason,
            @JsonInline Optional<Answer<?>> values,
            @JsonInline Optional<WriteReport> effect,
            int exitCode,
            String detail) {}
}
