package org.kindling.client.tab;

import java.io.IOException;
import java.util.List;
import org.kindling.api.ApiRoute;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Trust;

/**
 * How {@link Tabs} reaches a network: through one trusted peer, or through any that proves its answers.
 *
 * @deprecated use {@code tabs()} of either client
 */
@Deprecated
public interface TabPeer {
    /** An answer without a proof. */
    <A> A read(ApiRoute.Target<Void, A> target) throws IOException;

    /** Entries of the final state; fewer than a proof can have. */
    Trust.Proven prove(List<Address> entries) throws IOException;

    void submit(Transaction transaction) throws IOException;
}
