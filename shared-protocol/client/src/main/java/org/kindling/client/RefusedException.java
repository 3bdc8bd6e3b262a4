package org.kindling.client;

import java.io.IOException;
import java.util.Optional;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.client.payment.Outcome;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;

/** The client refuses a request that cannot succeed, or would cost more than allowed. Nothing was sent. */
public final class RefusedException extends IOException implements Outcome.Stated {
    private static final long serialVersionUID = 1L;

    /** Why the client refuses. */
    public enum Reason {
        /** The peer asks for a higher fee than the limit. */
        FEE_TOO_HIGH,
        /** The balance does not cover both a payment and its reference. */
        BALANCE_TOO_LOW,
        /** The network has no validators, so nothing becomes final. */
        NO_VALIDATORS,
        /** The peer belongs to another network than when the client connected. */
        OTHER_NETWORK,
        /** The peer is of a release that cannot do this. */
        PEER_TOO_OLD,
        /** The wallet does not sign for the account, or not alone. */
        WRONG_SIGNERS,
        /** The rules of the network cannot do this before an upgrade. */
        RULES_TOO_OLD,
        /** The books speak against it: it could give money away, or charge a period twice. */
        OBJECTION
    }

    private final Reason reason;

    RefusedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** With the reason {@link Reason#OBJECTION}. */
    public static RefusedException ofObjection(String message) {
        return new RefusedException(Reason.OBJECTION, message);
    }

    /** Why a peer that describes itself so takes no payment ids; empty if it does. */
    public static Optional<IOException> ofPaymentIds(NetworkAnswer network) {
        if (!Feature.BOOKS.isIn(network.versionOfRules())) {
            return Optional.of(new RefusedException(
                    Reason.RULES_TOO_OLD,
                    "payment ids need version " + Feature.BOOKS.firstVersion() + " of the rules; nothing was sent; "
                            + Fault.RULES_TOO_OLD.remedy()));
        }
        return network.epoch().isPresent()
                ? Optional.empty()
                : Optional.of(new RefusedException(
                        Reason.PEER_TOO_OLD,
                        "this peer is too old for payment ids; nothing was sent; update it, or use another one"));
    }

    public Reason reason() {
        return reason;
    }

    /** A refusal to wait, or to look an id up, says nothing about the payment. */
    @Override
    public Outcome outcome() {
        return reason == Reason.NO_VALIDATORS || reason == Reason.PEER_TOO_OLD ? Outcome.UNKNOWN : Outcome.NOT_MADE;
    }
}
