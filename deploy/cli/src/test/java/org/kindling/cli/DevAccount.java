package org.kindling.cli;

import java.io.IOException;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** Signs for the first development account of a network, with any nonce. */
record DevAccount(NetworkSpec network) {
    private KeyPair key() {
        return DevKeys.key(network.name(), 0);
    }

    long nextNonce(TestPeer peer) throws IOException {
        return peer.read("/v1/accounts/" + Address.of(key().publicKey()).text(network.addressPrefix()))
                .path("nextNonce")
                .asLong();
    }

    /** To the second development account. */
    Transaction payment(long nonce, long units) {
        Address to = Address.of(DevKeys.key(network.name(), 1).publicKey());
        return transaction(nonce, 7, Payload.Transfer.to(to, Amount.of(units)));
    }

    Transaction transaction(long nonce, long fee, Payload payload) {
        return new TransactionBody(
                        network.id(),
                        network.branch(),
                        key().publicKey(),
                        nonce,
                        Amount.of(fee),
                        Height.of(100_000),
                        payload)
                .sign(key());
    }
}
