package org.kindling.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.ConnectException;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.TokenOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.peer.shell.api.ApiException;
import org.kindling.protocol.ledger.Transaction;

/** Submits signed transactions to a running peer. */
public final class TransactionSender {
    private static final int ATTEMPTS_MAX = 3;
    /** Reason of an answer that comes before the verdict. */
    private static final String UNDECIDED = "undecided";

    private TransactionSender() {}

    /**
     * Submits the same transaction again if there was no answer, which is safe.
     *
     * <p>Rationale: the peer may have accepted it. A user who sees only an error repeats the command, and pays twice.
     */
    public static JsonNode send(Transaction transaction, PeerOption peer, TokenOption token) {
        boolean mayBeAccepted = false;
        for (int attempt = 1; ; attempt++) {
            try {
                return peer.change(token, client -> client.submit(transaction));
            } catch (CommandFailed e) {
                if (isAnswered(e)) {
                    throw e;
                }
                mayBeAccepted = mayBeAccepted || !isUnsent(e);
                if (!mayBeAccepted) {
                    throw e;
                }
                if (attempt == ATTEMPTS_MAX) {
                    String id = transaction.id().hex();
                    throw new CommandFailed(
                            e.exitCode(),
                            e.getMessage() + "; transaction " + id
                                    + " may still have been accepted: before you repeat the command, look at: kindling tx "
                                    + id,
                            e);
                }
            }
        }
    }

    private static boolean isUnsent(CommandFailed failure) {
        return failure.getCause() instanceof IOException noAnswer && noAnswer.getCause() instanceof ConnectException;
    }

    /** Whether the peer has accepted or refused the transaction, or the command failed before it was sent. */
    private static boolean isAnswered(CommandFailed failure) {
        return failure.getCause() instanceof ApiException answer
                ? !answer.reason().equals(UNDECIDED)
                : !(failure.getCause() instanceof IOException);
    }
}
