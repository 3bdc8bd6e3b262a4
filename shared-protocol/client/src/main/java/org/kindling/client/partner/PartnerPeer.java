package org.kindling.client.partner;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.client.http.RouteClient;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.proof.Charter;

/**
 * How {@link Partners} reaches its own ledger: through one trusted peer, or through any that proves its answers.
 *
 * @deprecated use {@code partners()} of either client
 */
@Deprecated
public interface PartnerPeer {
    /** One attempt, which may be repeated. */
    @FunctionalInterface
    interface Call<T> {
        T on(RouteClient peer) throws IOException;
    }

    <T> T call(Call<T> call) throws IOException;

    /** The charter of the own ledger if the peers are not trusted; then {@link #entries} are proven. */
    default Optional<Charter> verifiedCharter() {
        return Optional.empty();
    }

    /** Entries of the state; at most 63. */
    default Map<Address, Account> entries(List<Address> addresses) throws IOException {
        return call(peer -> LedgerAccess.asking(peer).entries(addresses));
    }

    /** Believes this peer, and asks it once. */
    static PartnerPeer of(RouteClient trusted) {
        return new PartnerPeer() {
            @Override
            public <T> T call(Call<T> call) throws IOException {
                return call.on(trusted);
            }
        };
    }
}
