package org.kindling.client.file;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;

/**
 * Signs and submits the records of one account. Both clients make one; a program may bring its own.
 *
 * @param owner the first key of the account
 * @param fee the units that each record pays at least. If it is known, records that it does not pay for leave a part
 *     of the daily quota to payments
 */
public record FileSigner(PublicKey owner, Sender sender, OptionalLong fee) {
    /** With an unknown fee, so that only the ledger limits the records. */
    public FileSigner(PublicKey owner, Sender sender) {
        this(owner, sender, OptionalLong.empty());
    }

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
