package org.kindling.peer.shell.pledge;

/** Why a letter is not written, taken or answered. */
public final class PostFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public enum Reason {
        /** This peer lacks blocks in its index. */
        INDEXING,
        /** It cannot prove a final block now. */
        NOT_FINAL,
        /** Its ledger has no such partnership, or the password is another. */
        UNKNOWN_PARTNERSHIP,
        /** No peer of the other ledger has given a usable answer. */
        UNREACHABLE,
        /** The other ledger has no such member, or several. */
        UNKNOWN_MEMBER,
        CHOICE_REFUSED
    }

    private final Reason reason;

    PostFailure(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
