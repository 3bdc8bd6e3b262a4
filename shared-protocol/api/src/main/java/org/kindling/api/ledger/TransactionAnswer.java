package org.kindling.api.ledger;

import java.time.Instant;
import java.util.Optional;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.chain.FinalityTime;
import org.kindling.api.json.JsonInline;
import org.kindling.api.json.JsonName;
import org.kindling.protocol.crypto.Hash;

/**
 * What has become of a transaction: it is pending, in a block, or dropped.
 *
 * @param transaction absent if it was dropped
 * @param inclusion present if it is in a block of the best chain
 * @param drop present if it was dropped
 */
public record TransactionAnswer(
        @JsonInline Optional<TransactionSummary> transaction,
        Hash id,
        Confirmation status,
        @JsonInline Optional<Inclusion> inclusion,
        @JsonInline Delay delay,
        @JsonInline Optional<Drop> drop) {
    /**
     * The block that contains a transaction.
     *
     * @param time absent from earlier peers
     * @param depth as in {@link org.kindling.api.chain.Assessment}
     */
    public record Inclusion(
            long height,
            Hash block,
            Optional<Instant> time,
            long depth,
            Optional<Double> backing,
            @JsonInline FinalityTime finalityTime) {}

    /**
     * What keeps a pending transaction out of the next block; everything is absent if nothing does.
     *
     * @param missingNonce the lowest earlier nonce of its sender that no pending transaction has
     * @param obstacle the fault for which the peer keeps it outside the mempool
     * @param isVoid with an obstacle: whether it violates a rule on the present chain
     * @param revertedFrom height of the abandoned block that included it
     * @param words all this as text
     */
    public record Delay(
            Optional<Long> missingNonce,
            Optional<String> obstacle,
            Optional<Boolean> isVoid,
            Optional<Long> revertedFrom,
            @JsonName("delay") Optional<String> words) {
        public static final Delay NONE =
                new Delay(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * Why a transaction was dropped. Earlier peers send only the text.
     *
     * @param reason as text
     * @param fault such as {@code transaction-expired}
     * @param contested its sender, if it was replaced: it can be made until another one with its nonce is final
     */
    public record Drop(
            String reason,
            Optional<String> fault,
            Optional<Long> nonce,
            Optional<Long> expiry,
            Optional<String> contested) {
        public Drop(String reason, Optional<String> fault, Optional<Long> nonce, Optional<Long> expiry) {
            this(reason, fault, nonce, expiry, Optional.empty());
        }
    }
}
