package org.kindling.protocol.ledger;

import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

/**
 * The keys that sign for an account.
 *
 * @param needed how many of them must sign a transaction
 * @param keys in ascending order
 */
public record Signers(int needed, List<PublicKey> keys) {
    /** The maximum number of keys. */
    public static final int KEYS_MAX = 16;

    /** Those of an account that the treasury keeps for a member: a hash, for which no secret key is known. */
    public static final Signers KEPT =
            of(new PublicKey(Hash.tagged(Domain.BOOKS, new byte[] {(byte) 242}).bytes()));

    public Signers {
        keys = Recovery.ascending(keys, KEYS_MAX, "signers");
        Check.argument(needed >= 1 && needed <= keys.size(), "%s of %s signers", needed, keys.size());
    }

    /** One key alone. */
    public static Signers of(PublicKey key) {
        return new Signers(1, List.of(key));
    }

    /** Whether these are the signatures of different signers, in ascending order. They are not verified. */
    public boolean mayHaveMade(List<Recovery.Approval> approvals) {
        List<PublicKey> named =
                approvals.stream().map(Recovery.Approval::operator).toList();
        return keys.stream().filter(named::contains).toList().equals(named);
    }
}
