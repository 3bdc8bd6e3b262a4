package org.kindling.peer.shell.api.request;

import org.kindling.http.Problem;

/** Ends the handling of a request with an error of the client. */
public final class RequestRejected extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient Problem problem;

    public RequestRejected(Problem problem) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
    }

    public Problem problem() {
        return problem;
    }
}
