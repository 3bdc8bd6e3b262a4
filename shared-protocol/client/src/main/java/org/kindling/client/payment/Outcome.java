package org.kindling.client.payment;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.UnreachableException;
import org.kindling.client.wallet.WalletException;

/** What has become of a payment, or of any other transaction. */
public enum Outcome {
    /** It is final. */
    MADE,
    /** It has not taken effect, and cannot any more. Paying anew is safe. */
    NOT_MADE,
    /** It may have taken effect, or still may. */
    UNKNOWN;

    /** A failure that knows its outcome. */
    public interface Stated {
        Outcome outcome();
    }

    /** What the failure of a client's method that pays, sends or waits says about its transaction. */
    public static Outcome of(Throwable failure) {
        Throwable cause = failure.getCause();
        if (cause != null && (failure instanceof ExecutionException || failure instanceof CompletionException)) {
            return of(cause);
        }
        if (failure instanceof Stated stated) {
            return stated.outcome();
        }
        return failure instanceof ProblemException
                        || failure instanceof UnreachableException
                        || failure instanceof WalletException
                ? NOT_MADE
                : UNKNOWN;
    }
}
