package org.kindling.api.ledger;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.books.BookingSummary;
import org.kindling.api.pledge.PledgeSummary;
import org.kindling.protocol.crypto.Hash;

/**
 * A page of the history of an address, newest first.
 *
 * @param indexedTo the height up to which it is complete
 * @param next the parameter {@code before} of the next page; absent on the last one, and from earlier peers
 * @param opening the balance at genesis, which has no line; absent from earlier peers
 */
public record HistoryAnswer(
        String address, long indexedTo, List<Line> lines, Optional<String> next, Optional<Long> opening) {
    /** A page without the opening balance. */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public HistoryAnswer(String address, long indexedTo, List<Line> lines, Optional<String> next) {
        this(address, indexedTo, lines, next, Optional.empty());
    }

    /** What has changed the balance. */
    public enum Kind {
        REWARD,
        TRANSACTION,
        /** A value of a later release. */
        UNKNOWN
    }

    /**
     * One change of the balance. Earlier peers send none of the optional fields.
     *
     * @param id of the transaction, or of the block for a reward
     * @param cursor its position in the chain, for the parameter {@code before}
     * @param from the sender of a received payment
     * @param reference as in {@link TransactionSummary}
     * @param payment of a transaction that stores a reference: the payment it belongs to
     * @param to the recipients of sent payments, each once
     * @param pledge of an act of a tab or a partnership, with only the moves of this address
     * @param movements those of which this address is the payer or the payee
     * @param failed the transaction whose failure this one records
     */
    public record Line(
            long height,
            Optional<Instant> time,
            Hash block,
            Kind kind,
            Hash id,
            long sent,
            long received,
            Optional<String> cursor,
            Optional<String> from,
            Optional<String> reference,
            Optional<Hash> payment,
            Optional<List<String>> to,
            Optional<Hash> notarised,
            Optional<BookingSummary> booking,
            Optional<PledgeSummary> pledge,
            Optional<List<MovementSummary>> movements,
            Optional<Hash> failed) {
        /** A line without movements. */
        @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
        public Line(
                long height,
                Optional<Instant> time,
                Hash block,
                Kind kind,
                Hash id,
                long sent,
                long received,
                Optional<String> cursor,
                Optional<String> from,
                Optional<String> reference,
                Optional<Hash> payment,
                Optional<List<String>> to,
                Optional<Hash> notarised,
                Optional<BookingSummary> booking,
                Optional<PledgeSummary> pledge) {
            this(
                    height,
                    time,
                    block,
                    kind,
                    id,
                    sent,
                    received,
                    cursor,
                    from,
                    reference,
                    payment,
                    to,
                    notarised,
                    booking,
                    pledge,
                    Optional.empty(),
                    Optional.empty());
        }

        /** A line without a booking. */
        @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
        public Line(
                long height,
                Optional<Instant> time,
                Hash block,
                Kind kind,
                Hash id,
                long sent,
                long received,
                Optional<String> cursor,
                Optional<String> from,
                Optional<String> reference,
                Optional<Hash> payment,
                Optional<List<String>> to,
                Optional<Hash> notarised) {
            this(
                    height,
                    time,
                    block,
                    kind,
                    id,
                    sent,
                    received,
                    cursor,
                    from,
                    reference,
                    payment,
                    to,
                    notarised,
                    Optional.empty());
        }

        /** A line without a pledge. */
        @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
        public Line(
                long height,
                Optional<Instant> time,
                Hash block,
                Kind kind,
                Hash id,
                long sent,
                long received,
                Optional<String> cursor,
                Optional<String> from,
                Optional<String> reference,
                Optional<Hash> payment,
                Optional<List<String>> to,
                Optional<Hash> notarised,
                Optional<BookingSummary> booking) {
            this(
                    height,
                    time,
                    block,
                    kind,
                    id,
                    sent,
                    received,
                    cursor,
                    from,
                    reference,
                    payment,
                    to,
                    notarised,
                    booking,
                    Optional.empty());
        }
    }
}
