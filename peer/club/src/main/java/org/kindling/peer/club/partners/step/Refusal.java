package org.kindling.peer.club.partners.step;

import org.kindling.protocol.Slug;

/** An answer of the other ledger's peer with another status than 200. */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String code;

    /** @param code the error of the API; empty if the answer names none */
    public Refusal(int status, String code) {
        super("it answers with status " + status + (code.isEmpty() ? "" : " (" + code + ")"), null, false, false);
        this.code = code;
    }

    public static boolean is(Throwable failure, PostFailure.Reason reason) {
        return is(failure, Slug.of(reason));
    }

    public static boolean is(Throwable failure, String code) {
        return failure instanceof Refusal refusal && refusal.code.equals(code);
    }
}
