package org.kindling.client.light;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.client.partner.PartnerPeer;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.proof.Charter;

/** Reaches the own ledger through public listeners, and verifies its entries. */
record ProvenPartnerPeer(VerifiedClient client, PublicPeers peers) implements PartnerPeer {
    @Override
    public <T> T call(Call<T> call) throws IOException {
        return peers.any(VerifiedClient.TIMEOUT, call::on);
    }

    @Override
    public Optional<Charter> verifiedCharter() {
        return Optional.of(client.charter());
    }

    @Override
    public Map<Address, Account> entries(List<Address> addresses) throws IOException {
        return client.accounts(addresses);
    }
}
