package org.kindling.client.file;

import java.io.IOException;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;

/**
 * Signs and submits the records of one account. Both clients make one; a program may bring its own.
 *
 * @param owner the first key of the account
 */
public record FileSigner(PublicKey owner, Sender sender) {

    /** Signs and submits one record. */
    @FunctionalInterface
    public interface Sender {

        /** @return the id of the submitted transaction; empty if further signers must sign it, which ends the call */
        Optional<Hash> send(Payload.Inscription record) throws IOException;
    }

    Optional<Hash> send(Payload.Inscription record) throws IOException {
        return sender.send(record);
    }
}
