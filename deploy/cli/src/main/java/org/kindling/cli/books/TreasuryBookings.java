package org.kindling.cli.books;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.list.TreasuryEntries;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.IdOption;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.club.Plan;
import org.kindling.club.WriteOffPlan;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Purpose;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that pay out of the treasury. */
final class TreasuryBookings {
    private TreasuryBookings() {}

    /** What deposits and expenses share. */
    static final class Payout {
        @Mixin
        private WalletParameter wallet;

        @Option(
                names = "--to",
                required = true,
                paramLabel = AccountArgument.LABEL + "=AMOUNT",
                description = "Member, " + AccountArgument.FORMS + ", and amount; may be repeated.")
        private List<String> payments;

        @Mixin
        private PurposeOption purpose;

        @Mixin
        private Dispatch dispatch;

        @Mixin
        private IdOption id;

        void book(Purpose.Kind kind) {
            Purpose stated = purpose.of(kind);
            Club club = dispatch.club("a booking");
            Actor treasury = wallet.ofTreasury(club);
            id.book(treasury, club, dispatch, first -> booking(stated, club, first.isPresent()));
        }

        private Payload.Booking booking(Purpose stated, Club club, boolean isPaid) {
            List<Payment> all = payments.stream()
                    .map(text -> club.words().payment(text, isPaid ? club::anyRecipient : club::recipient))
                    .toList();
            if (!isPaid) {
                Sending.confirmRecipients(all, club.words(), dispatch.printer());
                all.forEach(payment -> dispatch.printer()
                        .message("this credits "
                                + club.name(club.text(payment.to())) + " with "
                                + club.text(payment.amount().units())));
            }
            Payload.Booking booking =
                    Sending.checked(() -> new Payload.Booking(all, stated, Optional.empty(), Optional.empty()));
            if (!isPaid && TreasuryEntries.warnsOfImport(booking, club, dispatch)) {
                Sending.confirm("Is this other money?");
            }
            return booking;
        }
    }

    @Command(
            name = "deposit",
            description = "Credit a member with cash or a bank transfer that the club has received.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling treasury deposit club/founder.wallet --to Anna=50 --to Ben=20 --data me")
    static final class Deposit implements Runnable {
        @Mixin
        private Payout payout;

        @Override
        public void run() {
            payout.book(Purpose.Kind.DEPOSIT);
        }
    }

    @Command(
            name = "expense",
            description = "Credit a member with what it has paid for the club.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling treasury expense club/founder.wallet --to Anna=12.50 --category Food --data me")
    static final class Expense implements Runnable {
        @Mixin
        private Payout payout;

        @Override
        public void run() {
            payout.book(Purpose.Kind.EXPENSE);
        }
    }

    @Command(
            name = "write-off",
            description = "Give up what a present or former member owes the club.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling treasury write-off club/founder.wallet Ben --data me")
    static final class WriteOff implements Runnable {
        @Mixin
        private WalletParameter wallet;

        @Parameters(
                index = "1",
                paramLabel = AccountArgument.LABEL,
                description = "The debtor, " + AccountArgument.FORMS + ".")
        private String debtor;

        @Parameters(
                index = "2",
                arity = "0..1",
                paramLabel = "AMOUNT",
                description = "A part of the debt (default: all of it).")
        private @Nullable String amount;

        @Option(names = "--force", description = "Also what can still come back from a tab or another ledger.")
        private boolean isForced;

        @Mixin
        private PurposeOption purpose;

        @Mixin
        private Dispatch dispatch;

        @Mixin
        private IdOption id;

        @Override
        public void run() {
            Purpose stated = purpose.of(Purpose.Kind.WRITE_OFF);
            Club club = dispatch.club("a write-off");
            Actor treasury = wallet.ofTreasury(club);
            id.book(
                    treasury,
                    club,
                    dispatch,
                    first -> first.map(made -> Payload.Booking.to(
                                    Address.of(club.key(debtor)),
                                    amount == null ? made.units() : club.positive(amount),
                                    stated))
                            .orElseGet(() -> booking(stated, club)));
        }

        private Payload.Booking booking(Purpose stated, Club club) {
            PublicKey key = club.key(debtor);
            club.awaitTreasury();
            Plan<WriteOffPlan.Reason> plan = WriteOffPlan.of(
                    club,
                    new WriteOffPlan.Wish(
                            Address.of(key), Optional.ofNullable(amount).map(club::positive), stated, isForced));
            plan.objections().forEach(reason -> dispatch.printer().message(warning(reason, key, club)));
            Payload.Booking booking = (Payload.Booking) plan.payloads().get(0);
            dispatch.printer()
                    .message("this writes off " + club.text(booking.units().units()) + " that " + club.name(key)
                            + " owes");
            return booking;
        }

        /** Fails if the objection refuses. */
        private static String warning(WriteOffPlan.Reason reason, PublicKey key, Club club) {
            long debt = club.debt(Address.of(key));
            return switch (reason) {
                case NO_SUCH_DEBT ->
                    throw new CommandFailed(
                                    ExitCode.REFUSED,
                                    club.name(key) + " owes " + (debt == 0 ? "nothing" : "only " + club.text(debt))
                                            + "; nothing was signed; unpaid dues are waived with"
                                            + " 'kindling request withdraw'")
                            .because("no-such-debt");
                case DEBT_UNCERTAIN ->
                    throw Club.debtUncertain(
                            "nothing was signed; " + club.text(WriteOffPlan.certain(club, Address.of(key), debt))
                                    + " of its debt are certain; wait for the rest, or add --force"
                                    + WriteOffPlan.abroad(club, Address.of(key)).stream()
                                            .findFirst()
                                            .map(other -> ". It may have money in '" + other.ledger() + "'")
                                            .orElse(""));
                case MAY_BE_A_GIFT ->
                    "warning: money of " + club.name(key)
                            + " can still come back from a tab or another ledger, and the club then owes it";
            };
        }
    }
}
