package org.kindling.peer.shell.api.request;

import io.vertx.core.Future;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.membership.Credential;

/**
 * The sender of a request.
 *
 * @param id the same for all requests that share a limit
 * @param session empty unless a wallet has signed in
 * @param visibility at the time of the request; shows no account on routes for {@link Readers#admitted} and {@link
 *     Readers#anyone}
 */
public record Requester(boolean isOperator, Bytes id, Optional<Session> session, Visibility visibility) {
    public static final Requester OPERATOR = new Requester(true, Bytes.EMPTY, Optional.empty(), Visibility.ALL);

    /** A wallet that has signed in. */
    public interface Session {
        PublicKey key();

        /** The first key of the account that it has named. The key need not sign for it. */
        PublicKey account();

        Optional<Credential> credential();

        /** Whether it has not ended, and the ledger still admits its key. */
        Future<Boolean> isValid();

        /** By the state at the present head. */
        Future<Visibility> visibility();
    }
}
