package org.kindling.protocol.proof;

/** A proof does not prove what it claims. */
public final class ProofRefused extends Exception {
    private static final long serialVersionUID = 1L;

    /** Why. */
    public enum Reason {
        OTHER_NETWORK("it belongs to a network with another fingerprint"),
        FORGED("its hashes or signatures do not match, so it is damaged or forged"),
        UNTRUSTED("it is signed by validators that do not follow from the trusted ones"),
        STALE("it is too old"),
        INCOMPLETE("it lacks what was asked for"),
        UNPROVEN_ADMINISTRATOR(
                "it does not show that the administrators who excluded a validator had joined the network, so it cannot be told from a forgery; ask a member to update Kindling and its peer, and to make a new proof with 'kindling prove'");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    private final Reason reason;

    public ProofRefused(Reason reason) {
        super("the proof is refused: " + reason.text);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    static void require(boolean holds, Reason reason) throws ProofRefused {
        if (!holds) {
            throw new ProofRefused(reason);
        }
    }
}
