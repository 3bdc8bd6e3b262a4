package org.kindling.peer.core.chain.trie;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * Transactions without effect, which only peers can compute. In a block on a masked state, one is the sibling of each
 * of the first transactions, so that neither their root nor a path confirms a guess of them.
 */
public final class Salts {
    /** In one block. Rationale: each costs as much as a payment. */
    private static final int COUNT_MAX = 64;

    /** The room that a block keeps for them. */
    public static final int BYTES_MAX = COUNT_MAX * 192;

    private final Bytes secret;
    private final KeyPair key;

    Salts(Bytes secret) {
        this.secret = secret;
        this.key = KeyPair.fromSeed(
                Hash.tagged(Domain.MASK, new byte[] {1}, secret.toArray()).bytes());
    }

    /** Whether the second transaction is the salt of the first. */
    public boolean isPair(Transaction first, Transaction second) {
        return !Payloads.isSalt(first) && second.body().equals(of(first));
    }

    /** The transactions for a block. */
    public List<Transaction> addTo(List<Transaction> chosen) {
        List<Transaction> all = new ArrayList<>();
        for (int i = 0; i < chosen.size() && all.size() < Block.TRANSACTIONS_MAX; i++) {
            all.add(chosen.get(i));
            if (i < COUNT_MAX) {
                all.add(of(chosen.get(i)).sign(key));
            }
        }
        return all;
    }

    /** Also finds the salts among the short ids of a compact block, which saves a round trip. */
    public LongFunction<Optional<Transaction>> completing(
            List<Long> shortIds, LongFunction<Optional<Transaction>> known) {
        Map<Long, Transaction> salts = new TreeMap<>();
        for (int i = 0; i < Math.min(shortIds.size(), 2 * COUNT_MAX); i += 2) {
            known.apply(shortIds.get(i))
                    .map(first -> of(first).sign(key))
                    .ifPresent(salt -> salts.put(salt.shortId(), salt));
        }
        return id -> known.apply(id).or(() -> Optional.ofNullable(salts.get(id)));
    }

    private TransactionBody of(Transaction first) {
        Hash content = Hash.tagged(
                Domain.MASK, new byte[] {2}, secret.toArray(), first.id().toArray());
        return new TransactionBody(
                first.body().network(),
                first.body().branch(),
                key.publicKey(),
                /* nonce= */ 0,
                Amount.ZERO,
                /* expiry= */ Height.GENESIS,
                new Payload.Inscription(content.bytes()));
    }
}
