package org.kindling.cli.transaction.journal;

import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** An unsigned transaction of no network, for code that stores or reads a payload only within a transaction. */
public final class BareTransaction {
    private BareTransaction() {}

    public static boolean isBare(TransactionBody body) {
        return body.network().hash().equals(Hash.ZERO);
    }

    public static Transaction of(PublicKey sender, Payload payload) {
        return new Transaction(
                new TransactionBody(new NetworkId(Hash.ZERO), 0, sender, 0, Amount.ZERO, Height.of(0), payload),
                Signature.of(new byte[Signature.SIZE]));
    }
}
