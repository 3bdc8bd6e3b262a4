package org.kindling.club;

import java.util.List;
import java.util.Optional;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;

/**
 * Decides how a bank transfer between two partners is booked.
 *
 * @param units of the transfer
 * @param most the largest transfer that the books explain
 */
public record SettlementPlan(Way way, long units, long most) {
    public enum Way {
        /** As a payment from treasury to treasury, which both ledgers show. */
        PAYMENT,
        /** As a {@link org.kindling.protocol.ledger.BankTransfer}: the limit or the end allows no payment. */
        HERE_ONLY,
        /** Not at all, because the other club does. */
        BY_THE_OTHER,
        /** Not at all, because it looks like a repetition or a slip. */
        UNEXPLAINED
    }

    /** @param units empty for the whole debt */
    public record Wish(boolean isReceived, Optional<Long> units, boolean isForced) {}

    /** @param spent see {@link #spentSinceSettlement} */
    public static SettlementPlan of(PartnerAnswer other, long spent, Wish wish) {
        // What is under way lowers the debt when it arrives, so a repetition books nothing twice.
        long paidDebt = other.hasEnded() ? other.owed() + other.underWay() : other.banked();
        long debt = Math.max(0, wish.isReceived() ? -other.owed() - other.underWay() : paidDebt);
        // A transfer that only this ledger has booked is not among the payments, so those may be settled.
        long most = wish.isReceived() && debt > 0 && other.banked() == 0 ? debt + spent : debt;
        long units = wish.units().orElse(debt);
        if (!wish.isReceived() && !other.hasEnded() && (units == 0 || units > most)) {
            return new SettlementPlan(Way.BY_THE_OTHER, units, most);
        }
        if (units == 0 || units > most && !wish.isForced()) {
            return new SettlementPlan(Way.UNEXPLAINED, units, most);
        }
        return new SettlementPlan(
                wish.isReceived() && units <= other.sendable() ? Way.PAYMENT : Way.HERE_ONLY, units, most);
    }

    /**
     * By how much the partner's debt may have fallen while its transfer was under way.
     *
     * @param sent the payments to it, newest first
     * @param treasury the address of this club's
     */
    public static long spentSinceSettlement(
            PartnerAnswer other, List<ForeignPaymentsAnswer.Sent> sent, String treasury) {
        return sent.stream()
                .filter(payment -> payment.state() != ForeignPaymentsAnswer.State.RETURNED)
                .takeWhile(payment ->
                        !(payment.payer().equals(treasury) && payment.payee().equals(other.treasury())))
                .mapToLong(ForeignPaymentsAnswer.Sent::amount)
                .sum();
    }
}
