package org.kindling.peer.club.partners.step;

/** Why a letter is not written, taken or answered. The message has a remedy. */
public final class PostFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The API has an error of the same name for each, by which another peer tells them apart. */
    public enum Reason {
        /** The same may succeed later. */
        BUSY,
        NO_FINAL_STATE,
        /** Its ledger has no such partnership, or the password is another. */
        UNKNOWN_PARTNERSHIP,
        /** No peer of the other ledger has given a usable answer. */
        PARTNER_UNREACHABLE,
        UNKNOWN_MEMBER,
        AMBIGUOUS_MEMBER,
        CHOICE_REFUSED
    }

    private final Reason reason;

    public PostFailure(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    static PostFailure notFinal() {
        return new PostFailure(Reason.NO_FINAL_STATE, "this peer cannot prove a final block now");
    }

    static PostFailure unknownPartnership() {
        return new PostFailure(Reason.UNKNOWN_PARTNERSHIP, "the letter belongs to another partnership");
    }

    static PostFailure choiceRefused(String why) {
        return new PostFailure(Reason.CHOICE_REFUSED, why);
    }

    public Reason reason() {
        return reason;
    }
}
