package org.kindling.api.books;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;

/**
 * The final transactions of a period, with the balance before and after. The opening balance plus the changes of all
 * rows is the closing balance. Dates are those in the zone, such as {@code 2026-01-31}.
 *
 * @param account absent for the whole club
 * @param treasury its address, if the network has one
 * @param asOf the time of the last final block, as long as that is not after the period: rows may still follow
 * @param opening of an account: its balance less its debt. Of treasury and club: the sum of those of all accounts
 *     except the treasury and the partnerships, which is what the club owes
 * @param members in the club's statement: each account with a balance or a row, except those
 * @param bankDatesAsOf if the bank's dates have moved rows within, into or out of the period: the time of the last one
 * @param summary of the club and of the treasury, if there is one; absent from earlier peers
 * @param forkDate the day on which the network began, if it is a fork
 */
public record StatementAnswer(
        String network,
        Scope scope,
        Optional<Party> account,
        Optional<String> treasury,
        String symbol,
        int decimals,
        String since,
        String until,
        String zone,
        Optional<Instant> asOf,
        long opening,
        long closing,
        List<Row> rows,
        List<Sum> sums,
        List<Month> months,
        List<Member> members,
        Optional<Instant> bankDatesAsOf,
        Optional<Summary> summary,
        Optional<String> forkDate) {
    /** Without bank dates and summary. */
    public StatementAnswer(
            String network,
            Scope scope,
            Optional<Party> account,
            Optional<String> treasury,
            String symbol,
            int decimals,
            String since,
            String until,
            String zone,
            Optional<Instant> asOf,
            long opening,
            long closing,
            List<Row> rows,
            List<Sum> sums,
            List<Month> months,
            List<Member> members) {
        this(
                network,
                scope,
                account,
                treasury,
                symbol,
                decimals,
                since,
                until,
                zone,
                asOf,
                opening,
                closing,
                rows,
                sums,
                months,
                members,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** @param ledgers partners, children and the parent */
    public record Summary(List<Item> income, List<Item> expenses, List<Ledger> ledgers) {}

    /** What the club has earned or spent with one kind and category, after corrections. */
    public record Item(Kind kind, Optional<String> category, long amount) {}

    /** What the club owes another ledger, with the payments under way; negative if it is owed. */
    public record Ledger(Party account, boolean isChild, long opening, long closing) {}

    /** Whose statement it is. */
    public enum Scope {
        ACCOUNT,
        /** The rows that change what the club owes. */
        TREASURY,
        /** All rows. */
        CLUB,
        /** A value of a later release. */
        UNKNOWN
    }

    /** The kinds of bookings, and what else changes a balance. */
    public enum Kind {
        PAYMENT,
        DEPOSIT,
        WITHDRAWAL,
        DUES,
        EXPENSE,
        CORRECTION,
        WRITE_OFF,
        /** To the producer of the block. */
        FEE,
        STAKE,
        STAKE_RETURNED,
        /** All rewards of one account on one day. */
        REWARD,
        /** A value of a later release. */
        UNKNOWN
    }

    /**
     * @param name the latest one of a present or former member; or such as {@code Tab of Anna at Bar} and
     *     {@code Ben@rowing}
     * @param ledger the name of another ledger, if this is the account of the partnership with it
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public record Party(String address, Optional<String> name, Optional<String> ledger) {
        /** An account of this ledger. */
        public Party(String address, Optional<String> name) {
            this(address, name, Optional.empty());
        }

        /** The name, or else the address. */
        public String label() {
            return name.orElse(address);
        }
    }

    /**
     * One amount from one account to another.
     *
     * @param id of the transaction; of the first block for rewards
     * @param part tells the rows with one id apart
     * @param from absent for a reward and a returned stake
     * @param to absent for a stake
     * @param change what it does to the balance; 0 for a payment between members in the club's statement
     * @param balance after this row
     * @param paysSince the first day of the periods that it pays of a standing order
     * @param paysUntil their last day
     * @param corrects the transaction that it pays back
     * @param request the request or order that it pays
     * @param receipts the oldest ten files that are attached to that request or to the transaction
     * @param reverses the kind of the corrected booking, if the treasury has reversed it
     */
    public record Row(
            Instant time,
            String date,
            Hash id,
            int part,
            Kind kind,
            Optional<Party> from,
            Optional<Party> to,
            long amount,
            long change,
            long balance,
            Optional<String> category,
            Optional<String> reference,
            Optional<String> paysSince,
            Optional<String> paysUntil,
            Optional<Hash> corrects,
            Optional<Hash> request,
            List<Attachment> receipts,
            Optional<Kind> reverses) {
        /** A row that is no reversal. */
        public Row(
                Instant time,
                String date,
                Hash id,
                int part,
                Kind kind,
                Optional<Party> from,
                Optional<Party> to,
                long amount,
                long change,
                long balance,
                Optional<String> category,
                Optional<String> reference,
                Optional<String> paysSince,
                Optional<String> paysUntil,
                Optional<Hash> corrects,
                Optional<Hash> request,
                List<Attachment> receipts) {
            this(
                    time,
                    date,
                    id,
                    part,
                    kind,
                    from,
                    to,
                    amount,
                    change,
                    balance,
                    category,
                    reference,
                    paysSince,
                    paysUntil,
                    corrects,
                    request,
                    receipts,
                    Optional.empty());
        }
    }

    /**
     * A receipt.
     *
     * @param id of the file
     * @param name without its folders, and shortened
     */
    public record Attachment(Hash id, String name, Hash sha256) {}

    /** The number, the amounts and the changes of the rows of one kind and category. */
    public record Sum(Kind kind, Optional<String> category, int rows, long amount, long change) {}

    /**
     * @param month such as {@code 2026-01}
     * @param increase the sum of the positive changes
     * @param decrease that of the negative ones, without the sign
     */
    public record Month(String month, long increase, long decrease, long closing) {}

    public record Member(Party account, long opening, long received, long paid, long closing) {}

    /** The number of rows of the whole statement, of which {@link #rows} may be a page. */
    public int rowCount() {
        return sums.stream().mapToInt(Sum::rows).sum();
    }

    /** The same statement with other rows. */
    public StatementAnswer with(List<Row> others) {
        return new StatementAnswer(
                network,
                scope,
                account,
                treasury,
                symbol,
                decimals,
                since,
                until,
                zone,
                asOf,
                opening,
                closing,
                others,
                sums,
                months,
                members,
                bankDatesAsOf,
                summary,
                forkDate);
    }

    public Unit unit() {
        return new Unit(symbol, decimals);
    }
}
