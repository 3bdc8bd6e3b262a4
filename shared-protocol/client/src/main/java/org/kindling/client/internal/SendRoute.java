package org.kindling.client.internal;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.kindling.client.payment.Outcome;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.JournalPage;

/** The way of signed transactions to the ledger, through a trusted peer or through public listeners. */
public interface SendRoute {
    /** Requests for a transaction in doubt, even if its time is over. */
    int REQUESTS_MIN = 3;

    /** The transaction that has used the nonce of another, and whether its account has cancelled that one by it. */
    record NonceUser(Hash id, boolean cancels) {}

    /** Makes one request, and returns a reply for each. */
    List<PeerReply> submit(List<InFlight> transactions);

    /** The final transaction with the sender and the nonce of this one; empty if none is known. */
    Optional<NonceUser> finalUser(Transaction transaction) throws IOException;

    /**
     * Submits the same bytes until none is in doubt, the peer keeps refusing, or the time is over.
     *
     * @param all of one sender, in the order of their nonces
     * @param pause waits for the next request; false if the time is over
     */
    default void deliver(List<InFlight> all, BooleanSupplier pause) {
        List<InFlight> open = all;
        int refusals = 0;
        for (int requests = 1; ; requests++) {
            List<PeerReply> replies = submit(open);
            for (int i = 0; i < open.size(); i++) {
                open.get(i).replied(replies.get(i));
            }
            for (InFlight each : open) {
                if (each.isInDoubt() && !askLedger(each, requests)) {
                    break;
                }
            }
            open = open.stream().filter(InFlight::isInDoubt).toList();
            if (open.isEmpty()) {
                return;
            }
            refusals = open.get(0).reason() == PeerReply.Reason.REFUSED ? refusals + 1 : 0;
            if (refusals == REQUESTS_MIN || refusals == 0 && !pause.getAsBoolean() && requests >= REQUESTS_MIN) {
                return;
            }
        }
    }

    private boolean askLedger(InFlight inDoubt, int requests) {
        if (inDoubt.reason() == PeerReply.Reason.NO_ROOM
                || inDoubt.reason() != PeerReply.Reason.OUT_OF_TURN && requests < REQUESTS_MIN) {
            return false;
        }
        try {
            finalUser(inDoubt.transaction()).ifPresent(inDoubt::nonceUsedBy);
            return !inDoubt.isInDoubt();
        } catch (IOException stillInDoubt) {
            return false;
        }
    }

    /** Asks once, and sends nothing. */
    default Outcome outcome(Transaction transaction) throws IOException {
        return finalUser(transaction)
                .filter(user -> user.id().equals(transaction.id()) || !JournalPage.isIrrefutable(transaction))
                .map(user -> user.id().equals(transaction.id()) ? Outcome.MADE : Outcome.NOT_MADE)
                .orElse(Outcome.UNKNOWN);
    }
}
