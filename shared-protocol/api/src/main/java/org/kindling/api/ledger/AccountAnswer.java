package org.kindling.api.ledger;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.json.JsonInline;
import org.kindling.protocol.crypto.PublicKey;

/**
 * The balance and nonce of an address.
 *
 * @param nonce of the next transaction, ignoring the mempool
 * @param nextNonce of the next transaction after the pending ones, up to the first gap
 * @param keys absent if the account has never changed them
 * @param debt what it owes, while its balance is 0; otherwise absent
 */
public record AccountAnswer(
        String address, long balance, long nonce, long nextNonce, Optional<Keys> keys, Optional<Long> debt) {
    /** Without a debt. */
    public AccountAnswer(String address, long balance, long nonce, long nextNonce, Optional<Keys> keys) {
        this(address, balance, nonce, nextNonce, keys, Optional.empty());
    }

    /** The balance less the debt. */
    public long net() {
        return balance - debt.orElse(0L);
    }

    /**
     * @param firstKey gives the account its address, and is the sender of its transactions
     * @param sequence how often the keys have changed, recoveries included
     * @param recovery one that administrators have started, and to which the signers can still object
     */
    public record Keys(
            PublicKey firstKey, @JsonInline KeysSummary present, long sequence, Optional<Recovery> recovery) {}

    /** @param due from when on these signers control the account */
    public record Recovery(int needed, List<PublicKey> signers, Instant due) {}
}
