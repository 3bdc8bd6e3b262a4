package org.kindling.client.http;

import java.io.IOException;
import java.net.HttpURLConnection;
import org.kindling.api.json.Answer;
import org.kindling.api.json.JsonInline;
import org.kindling.api.json.MalformedJsonException;
import org.kindling.api.problem.ProblemDetails;
import org.kindling.protocol.Fault;

/** The server has answered with a problem (RFC 9457). The message is its {@code detail}. */
public final class ProblemException extends IOException {
    /** The code of an answer that is no problem document, as from a proxy or another program. */
    public static final String UNKNOWN = "unknown";

    private static final long serialVersionUID = 1L;

    private final int status;
    private final transient Answer<ProblemDetails> problem;

    ProblemException(int status, Answer<ProblemDetails> problem) {
        super(problem.value().detail());
        this.status = status;
        this.problem = problem;
    }

    /** The refusal of one of several items in a request. */
    public static ProblemException of(ProblemDetails problem) {
        return new ProblemException(problem.status(), Answer.of(problem));
    }

    /** A refusal that the client has established itself. */
    public static ProblemException of(Fault fault, String detail) {
        return established(Answer.of(new RouteClient.BareProblem(422, detail, fault.slug())));
    }

    /** The same with a more exact {@link #code}. */
    public static ProblemException of(Fault fault, String code, String detail) {
        record Exact(@JsonInline RouteClient.BareProblem problem, String reason) {}
        return established(Answer.of(new Exact(new RouteClient.BareProblem(422, detail, fault.slug()), code)));
    }

    private static ProblemException established(Answer<?> problem) {
        try {
            return new ProblemException(422, problem.as(ProblemDetails.class));
        } catch (MalformedJsonException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Whether it has the form of Kindling's problems; those of gateways lack the {@code fault}. */
    public boolean isOfKindling() {
        return problem().fault().filter(fault -> !fault.equals(UNKNOWN)).isPresent();
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }

    /** The kind of problem, such as {@code balance-too-low} or {@code unavailable}. */
    public String fault() {
        return problem().fault().orElseGet(this::code);
    }

    /** The most exact code that the server names, such as {@code syncing}. */
    public String code() {
        return problem().code();
    }

    /** Whether the server lacks the route, as one of an earlier release may. The first one has no code for it. */
    public boolean isUnknownPath() {
        return status == HttpURLConnection.HTTP_NOT_FOUND && problem().detail().startsWith("see /openapi.yaml");
    }

    public boolean is(Fault fault) {
        return fault().equals(fault.slug());
    }

    /** The problem with the values of its code, such as {@code missingNonce}. */
    public ProblemDetails problem() {
        return problem.value();
    }

    /** The problem with its JSON as it was received. */
    public Answer<ProblemDetails> answer() {
        return problem;
    }
}
