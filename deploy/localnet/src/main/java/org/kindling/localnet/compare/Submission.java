package org.kindling.localnet.compare;

import java.io.IOException;
import org.kindling.peer.lab.compare.Comparison;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.peer.shell.api.ApiException;
import org.kindling.protocol.ledger.Transaction;

/** The answer of a real peer or server to a payment. */
public enum Submission {
    ACCEPTED,
    /** Refused because of overload. */
    BUSY,
    /** Refused for another reason, or not answered. */
    FAILED;

    /** Submits the payment and waits for the answer. */
    public static Submission of(ApiClient api, Transaction payment) {
        try {
            api.submit(payment);
            return ACCEPTED;
        } catch (ApiException refusal) {
            boolean isBusy =
                    Comparison.BUSY.stream().anyMatch(fault -> fault.slug().equals(refusal.slug()));
            return isBusy ? BUSY : FAILED;
        } catch (IOException unreachable) {
            return FAILED;
        }
    }
}
