package org.kindling.client.light;

import java.io.IOException;
import java.util.List;
import org.kindling.api.ApiRoute;
import org.kindling.client.tab.TabPeer;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.Trust;

/** Reaches tabs through public listeners, and verifies what they prove. */
record ProvenTabPeer(VerifiedClient client, PublicPeers peers) implements TabPeer {
    @Override
    public <A> A read(ApiRoute.Target<Void, A> target) throws IOException {
        return peers.any(VerifiedClient.TIMEOUT, peer -> peer.call(target));
    }

    @Override
    public Trust.Proven prove(List<Address> entries) throws IOException {
        return peers.any(VerifiedClient.TIMEOUT, peer -> client.prove(peer, entries, List.of()));
    }

    @Override
    public void submit(Transaction transaction) throws IOException {
        client.submit(transaction);
    }
}
