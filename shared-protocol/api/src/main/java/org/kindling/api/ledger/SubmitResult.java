package org.kindling.api.ledger;

import org.kindling.api.json.JsonInline;
import org.kindling.api.problem.ProblemDetails;

/** What the peer has done with one of several transactions. */
public sealed interface SubmitResult {
    /**
     * It is accepted.
     *
     * @param status the HTTP status that a single request would have had
     */
    record Accepted(@JsonInline SubmitAnswer answer, int status) implements SubmitResult {}

    /** It is refused, for now or for good. */
    record Refused(@JsonInline ProblemDetails problem) implements SubmitResult {}
}
