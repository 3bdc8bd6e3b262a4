package org.kindling.peer.shell.api.request;

import org.kindling.http.Problem;
import org.kindling.protocol.Fault;

/** Ends the handling of a request with an error of the client. */
public final class RequestRejected extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient Problem problem;

    public RequestRejected(Problem problem) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
    }

    /** Refuses a reader for a reason of the ledger. */
    public static RequestRejected forbidden(Fault fault) {
        return new RequestRejected(new Problem(403, fault.slug(), "Refused", fault.text() + "; " + fault.remedy()));
    }

    public Problem problem() {
        return problem;
    }
}
