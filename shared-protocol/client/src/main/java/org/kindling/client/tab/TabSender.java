package org.kindling.client.tab;

import java.io.IOException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;

/**
 * Sends ordinary transactions for {@link Tabs}.
 *
 * @param account its first key
 * @param key that of the wallet, which signs the cheques of the tabs that it opens
 */
public record TabSender(PublicKey account, PublicKey key, Send send) {
    /** Signs and submits. */
    @FunctionalInterface
    public interface Send {
        Hash of(Payload payload) throws IOException;
    }
}
