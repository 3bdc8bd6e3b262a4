package org.kindling.club;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.kindling.api.books.ChargesAnswer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;

/**
 * Takes units from a member's account as far as the treasury may. The payload is the vote of one of its signers; all
 * who have the same wish get the same one.
 */
public final class ChargePlan {
    /**
     * @param booking the transaction that has moved the units
     * @param amount empty for all that was not paid back
     * @param category that of the booking
     */
    public record Reversal(Hash booking, Optional<Amount> amount, String category, String reference) {}

    public enum Reason implements Objection {
        /** No deposit or expense to this member under rules with reversals. */
        NOT_REVERSIBLE,
        /** It was reversed or paid back. */
        ALREADY_RETURNED,
        TOO_LATE,
        /** More than is left of the booking, or than the balance of a kept account. */
        TOO_MUCH,
        /** A warning: the member has spent some of it. */
        LEAVES_DEBT,
        NO_BALANCE,
        /** A warning: the vote only begins the notice. */
        GIVES_NOTICE,
        /** The notice runs, or the member is not removed. */
        NOT_CLOSABLE,
        /** A warning: what returns from a tab or another ledger needs a further closing. */
        MORE_MAY_RETURN,
        NOT_KEPT;

        @Override
        public boolean refuses() {
            return this != LEAVES_DEBT && this != GIVES_NOTICE && this != MORE_MAY_RETURN;
        }
    }

    private ChargePlan() {}

    /** @param account as it was read for the booking of the wish */
    public static Plan<Reason> reversal(BooksView books, ChargesAnswer account, Reversal wish) {
        if (account.reversible().isEmpty()) {
            return Plan.against(account.returned() ? Reason.ALREADY_RETURNED : Reason.NOT_REVERSIBLE);
        }
        ChargesAnswer.Reversible rest = account.reversible().get();
        Amount amount = wish.amount().orElse(Amount.of(rest.amount()));
        if (rest.amount() == 0 || amount.units() > rest.amount()) {
            return Plan.against(rest.amount() == 0 ? Reason.TOO_LATE : Reason.TOO_MUCH);
        }
        Purpose booked = new Purpose(Purpose.Kind.valueOf(rest.kind().name()), wish.category(), wish.reference());
        return vote(
                books,
                account,
                Charge.reversal(payment(account, amount), wish.booking(), booked),
                amount.units() > account.balance() ? List.of(Reason.LEAVES_DEBT) : List.of(),
                any -> true);
    }

    /** Gives notice, or after it takes the whole balance. */
    public static Plan<Reason> closing(BooksView books, ChargesAnswer account) {
        if (account.balance() <= 0) {
            return Plan.against(Reason.NO_BALANCE);
        }
        List<Reason> reasons = new ArrayList<>();
        if (!account.closable()) {
            reasons.add(account.closingDue().isEmpty() ? Reason.GIVES_NOTICE : Reason.NOT_CLOSABLE);
        }
        Address member = Address.of(account.member());
        if (!books.tabs(member).isEmpty() || !WriteOffPlan.abroad(books, member).isEmpty()) {
            reasons.add(Reason.MORE_MAY_RETURN);
        }
        return vote(
                books, account, Charge.closing(payment(account, Amount.of(account.balance()))), reasons, any -> true);
    }

    /**
     * Books what a kept account pays the club. Cash is not paid out on credit.
     *
     * @param isMeant whether the vote is for an equal request that waits, and not for a further one
     */
    public static Plan<Reason> fromKept(
            BooksView books, ChargesAnswer account, Amount amount, Purpose purpose, Predicate<Request> isMeant) {
        if (!account.kept()) {
            return Plan.against(Reason.NOT_KEPT);
        }
        boolean isTooMuch = purpose.kind() == Purpose.Kind.WITHDRAWAL && amount.units() > account.balance();
        return vote(
                books,
                account,
                Payload.Booking.to(payment(account, amount).to(), amount, purpose),
                isTooMuch ? List.of(Reason.TOO_MUCH) : List.of(),
                isMeant);
    }

    private static Payment payment(ChargesAnswer account, Amount amount) {
        return new Payment(Address.of(account.treasury().orElseThrow()), amount);
    }

    /** The serial counts the equal requests that are over. One with a mark is not over before it is collected. */
    private static Plan<Reason> vote(
            BooksView books,
            ChargesAnswer account,
            Payload.Booking booking,
            List<Reason> reasons,
            Predicate<Request> isMeant) {
        for (long serial = 0; ; serial++) {
            Request counted = Request.of(account.member(), booking, serial);
            // The serial of a reversal can name a row of the bank.
            Request request = booking.corrects().isPresent() ? counted : books.blinded(counted);
            Progress progress = books.progress(request);
            if (progress.equals(Progress.NONE)
                    || progress.stage() == Progress.Stage.OPEN && isMeant.test(request)
                    || progress.isAlive() && booking.once().isPresent()) {
                return new Plan<>(List.of(Charge.vote(account.treasury().orElseThrow(), request)), reasons);
            }
        }
    }
}
