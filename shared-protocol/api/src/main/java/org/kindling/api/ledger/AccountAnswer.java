package org.kindling.api.ledger;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.json.JsonInline;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

/**
 * The balance and nonce of an address.
 *
 * @param nonce of the next transaction, ignoring the mempool
 * @param nextNonce of the next transaction after the pending ones, up to the first gap
 * @param keys absent if the account has never changed them
 * @param debt what it owes, while its balance is 0; otherwise absent
 * @param heldUp the first payments behind that gap, which the next transaction releases; absent if there are none
 * @param heldUpRemovals the first transactions behind that gap that remove or erase files; absent if there are none
 */
public record AccountAnswer(
        String address,
        long balance,
        long nonce,
        long nextNonce,
        Optional<Keys> keys,
        Optional<Long> debt,
        Optional<List<HeldUp>> heldUp,
        Optional<List<Hash>> heldUpRemovals) {
    /** Without transactions that are held up. */
    public AccountAnswer(
            String address, long balance, long nonce, long nextNonce, Optional<Keys> keys, Optional<Long> debt) {
        this(address, balance, nonce, nextNonce, keys, debt, Optional.empty(), Optional.empty());
    }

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

    /** @param id of its transaction */
    public record HeldUp(Hash id, String to, long amount) {}

    /** @param due from when on these signers control the account */
    public record Recovery(int needed, List<PublicKey> signers, Instant due) {}
}
