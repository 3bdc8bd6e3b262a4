package org.kindling.club;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.kindling.api.books.BookingKind;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;

/**
 * Gives up a debt, as far as it is certain. Rationale: units that come back from a tab or another ledger repay the
 * debt. Once that is written off, they are a gift.
 */
public final class WriteOffPlan {
    /** Without a category and a reference. */
    public static final Purpose PURPOSE = Purpose.of(Purpose.Kind.WRITE_OFF, "");

    /** @param amount empty for the whole debt */
    public record Wish(Address debtor, Optional<Amount> amount, Purpose purpose, boolean isForced) {}

    public enum Reason implements Objection {
        /** The account owes nothing, or less. */
        NO_SUCH_DEBT,
        /** More can come back than would remain of the debt. */
        DEBT_UNCERTAIN,
        /** The same, as a warning about a forced write-off. */
        MAY_BE_A_GIFT;

        @Override
        public boolean refuses() {
            return this != MAY_BE_A_GIFT;
        }
    }

    /**
     * Units that can come back from another ledger.
     *
     * @param underWay a payment that may not arrive; empty for a balance in a child, which this ledger does not know
     */
    public record Abroad(String ledger, Optional<Long> underWay) {}

    private WriteOffPlan() {}

    public static Plan<Reason> of(BooksView books, Wish wish) {
        long debt = books.debt(wish.debtor());
        Amount amount = wish.amount().orElse(Amount.of(debt));
        if (debt == 0 || amount.units() > debt) {
            return Plan.against(Reason.NO_SUCH_DEBT);
        }
        Reason doubt = wish.isForced() ? Reason.MAY_BE_A_GIFT : Reason.DEBT_UNCERTAIN;
        return new Plan<>(
                List.of(Payload.Booking.to(wish.debtor(), amount, wish.purpose())),
                amount.units() > certain(books, wish.debtor(), debt) ? List.of(doubt) : List.of());
    }

    /** What a booking, or the consent to a request, writes off. */
    public static List<Payment> in(Payload act) {
        if (act instanceof Payload.Answer answer && answer.action() == Payload.Answer.Action.ACCEPT) {
            Request request = answer.request();
            return in(Payload.Booking.to(request.payee(), request.amount(), request.purpose()));
        }
        return Payloads.booking(act)
                .filter(booking -> booking.purpose().kind() == Purpose.Kind.WRITE_OFF)
                .map(Payload.Booking::payments)
                .orElse(List.of());
    }

    /**
     * Whether an act that was not planned here can write off more than is certain. The ledger refuses what exceeds the
     * debt, but it takes the parts that fit.
     */
    public static boolean isUncertain(BooksView books, Payload act) {
        return isStanding(act)
                || sums(in(act)).entrySet().stream().anyMatch(sum -> {
                    long debt = books.debt(sum.getKey());
                    return Math.min(sum.getValue(), debt) > certain(books, sum.getKey(), debt);
                });
    }

    /** A standing order of write-offs is never certain, because it meets debts that do not exist yet. */
    public static boolean isStanding(Payload act) {
        return act instanceof Payload.Answer answer
                && answer.request().schedule().isRecurring()
                && !in(act).isEmpty();
    }

    private static Map<Address, Long> sums(List<Payment> payments) {
        Map<Address, Long> sums = new TreeMap<>();
        payments.forEach(
                each -> sums.merge(each.to(), each.amount().units(), (a, b) -> Math.min(a + b, Amount.MAX_UNITS)));
        return sums;
    }

    /** What refuses the write-offs of a list. */
    public static Optional<Reason> refusal(BooksView books, List<Payment> payments) {
        return sums(payments).entrySet().stream()
                .map(sum ->
                        new Wish(sum.getKey(), Optional.of(Amount.of(sum.getValue())), PURPOSE, /* isForced= */ false))
                .flatMap(wish -> of(books, wish).refusal().stream())
                .findFirst();
    }

    /** The part of a debt that remains if everything comes back, and the agreed write-offs are collected. */
    public static long certain(BooksView books, Address debtor, long debt) {
        long inTabs = books.tabs(debtor).stream()
                .filter(tab -> tab.payer().equals(books.text(debtor)))
                .mapToLong(tab -> tab.amount() - tab.paid())
                .sum();
        long elsewhere = abroad(books, debtor).stream()
                .mapToLong(each -> each.underWay().orElse(debt))
                .sum();
        long agreed = books.requests(debtor, /* isOnlyAlive= */ true).stream()
                .filter(each -> each.kind() == BookingKind.WRITE_OFF && !each.isPayable())
                .mapToLong(each -> Math.min(debt, each.amount()) * (each.periods() - each.paid()))
                .reduce(0, (sum, each) -> Math.min(debt, sum + each));
        // A block may have closed a tab or collected a write-off since the debt was read.
        return Math.max(0, Math.min(debt, books.debt(debtor)) - inTabs - elsewhere - agreed);
    }

    /** A state or a relation of a later release counts as one in which money can come back. */
    public static List<Abroad> abroad(BooksView books, Address account) {
        List<Abroad> found = new ArrayList<>();
        for (PartnerAnswer other : books.ledgers()) {
            if (other.state() == PartnerAnswer.State.ENDED) {
                continue;
            }
            books.sent(account, other).stream()
                    .filter(payment -> payment.state() == ForeignPaymentsAnswer.State.UNDER_WAY
                            || payment.state() == ForeignPaymentsAnswer.State.UNKNOWN)
                    .forEach(payment -> found.add(new Abroad(other.name(), Optional.of(payment.amount()))));
            // Any member can have been paid there.
            if (other.relation() == PartnerAnswer.Relation.CHILD
                    || other.relation() == PartnerAnswer.Relation.UNKNOWN) {
                found.add(new Abroad(other.name(), Optional.empty()));
            }
        }
        return found;
    }
}
