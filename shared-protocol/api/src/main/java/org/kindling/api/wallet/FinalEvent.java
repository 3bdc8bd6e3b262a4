package org.kindling.api.wallet;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.ledger.MovementSummary;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;

/**
 * A final transaction, or without one the position up to which a stream has sent all.
 *
 * @param cursor {@code HEIGHT.INDEX}, or {@code HEIGHT} for the end of a block; the same at every peer
 * @param movements all that the transaction moves, whatever its payload; absent from earlier peers
 * @param partial true if private debts hide the transaction. The event then has only the reader's own movements, and
 *     cannot be proven; nonce, fee, expiry and size are 0
 */
public record FinalEvent(
        String cursor,
        long height,
        Optional<Hash> block,
        Optional<Instant> time,
        Optional<Kind> kind,
        Optional<TransactionSummary> transaction,
        Optional<List<MovementSummary>> movements,
        Optional<Boolean> partial) {
    /** An event without movements. */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public FinalEvent(
            String cursor,
            long height,
            Optional<Hash> block,
            Optional<Instant> time,
            Optional<Kind> kind,
            Optional<TransactionSummary> transaction) {
        this(cursor, height, block, time, kind, transaction, Optional.empty(), Optional.empty());
    }

    /** Whether it is a payment that {@link TransactionSummary#payments} leaves out. */
    public boolean paysWithoutTransfer() {
        return kind.equals(Optional.of(Kind.PAYMENT))
                && transaction.filter(paid -> paid.payments().isEmpty()).isPresent();
    }

    public boolean isPartial() {
        return partial.orElse(false);
    }

    /** What a transaction does. */
    public enum Kind {
        PAYMENT,
        NOTARISATION,
        INSCRIPTION,
        STAKE,
        KEYS,
        /** Members, validators, the secret, other ledgers, and what a fork inherits. */
        ADMINISTRATION,
        /** A request, an answer to one or an act of a tab that moves no units. */
        REQUEST;

        public static Kind of(Payload payload) {
            return switch (PayloadKind.of(payload)) {
                case TRANSFER, BOOKING, COLLECT -> PAYMENT;
                case ASK, COSIGN -> REQUEST;
                case PLEDGING -> of(((Payload.Pledging) payload).act());
                case ANSWER -> ((Payload.Answer) payload).pays() ? PAYMENT : REQUEST;
                case NOTARISATION -> NOTARISATION;
                case INSCRIPTION -> INSCRIPTION;
                case STAKE, UNSTAKE, WITHDRAWAL -> STAKE;
                case SET_KEYS, RECOVER_KEYS -> KEYS;
                case EXCLUSION, JOIN, CHANGE_MEMBER, READY, RENEW_SECRET, RENAME, INHERIT, CONFIGURE -> ADMINISTRATION;
            };
        }

        private static Kind of(PledgeAct act) {
            if (!act.deposit().isZero() || !act.payouts().isEmpty() || act instanceof PledgeAct.Withdraw) {
                return PAYMENT;
            }
            return act.tabConcerned().isPresent() ? REQUEST : ADMINISTRATION;
        }
    }

    public static FinalEvent position(Cursor cursor) {
        return new FinalEvent(
                cursor.toString(),
                cursor.height(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
