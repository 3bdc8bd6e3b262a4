package org.kindling.cli.wallet.send;

import java.util.List;
import java.util.Optional;
import org.kindling.api.books.BookingSummary;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.ActorOption;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling wallet pay-back}: corrects a payment that was a mistake. */
@Command(
        name = "pay-back",
        description = {
            "Return what a transaction has paid to this wallet.",
            "It is booked as a correction, which the ledger accepts once."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling wallet pay-back anna.wallet 9f86…0a08 --data me")
public final class WalletPayBackCommand implements Runnable {
    @Mixin
    private ActorOption recipient;

    @Parameters(index = "1", paramLabel = "ID", description = "The transaction, as 'wallet history' shows it.")
    private String id;

    @Mixin
    private Dispatch dispatch;

    @Override
    public void run() {
        Hash mistake = LedgerArguments.transactionId(id);
        Club club = dispatch.club("paying back");
        Optional<Actor> named =
                Optional.of(recipient).filter(ActorOption::isNamed).map(option -> option.actor(club));
        TransactionSummary paid = dispatch.peer()
                .query(client -> client.transaction(mistake))
                .filter(found -> found.inclusion().isPresent())
                .flatMap(TransactionAnswer::transaction)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.REFUSED,
                        "transaction " + mistake.hex() + " is in no block; nothing was signed; its sender may still"
                                + " stop it with 'kindling wallet cancel'"));
        String payer = paid.sender();
        List<PayloadSummary.Payment> payments = paid.payments();
        if (paid.payload() instanceof PayloadSummary.Collect order) {
            payer = order.collects().from();
            payments = List.of(new PayloadSummary.Payment(
                    order.collects().to(), order.collects().amount()));
        }
        Actor actor = named.isPresent() ? named.get() : actor(payments, club);
        long units = payments.stream()
                .filter(payment -> payment.to().equals(club.address(actor.account())))
                .mapToLong(PayloadSummary.Payment::amount)
                .sum();
        if (units == 0 && paid.payload() instanceof PayloadSummary.Pledging) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "this is a transaction of a tab or another ledger, which takes no correction; nothing was signed;"
                            + " 'kindling wallet history' names the payer, and this returns the money: kindling wallet send"
                            + " WALLET --to PAYER=AMOUNT");
        }
        if (units == 0) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "this transaction has paid nothing to " + club.name(actor.account()) + "; nothing was signed; a"
                            + " payer asks for its money with 'kindling request new --kind correction'");
        }
        Movement movement = new Movement(
                LedgerArguments.parse(club.network().addressPrefix(), payer),
                Address.of(actor.account()),
                Amount.of(units),
                PurposeOption.of(
                        Purpose.Kind.PAYMENT,
                        paid.booking().flatMap(BookingSummary::category).orElse(""),
                        paid.reference().orElse("")),
                Optional.empty());
        dispatch.printer()
                .message("this pays " + club.text(units) + " from " + club.name(actor.account()) + " back to "
                        + club.name(payer));
        dispatch.bookPlanned(actor, club, () -> Payload.Booking.payingBack(mistake, movement));
    }

    /** If there is one recipient and the wallet signs for it, that is meant. */
    private Actor actor(List<PayloadSummary.Payment> payments, Club club) {
        return payments.size() == 1
                ? recipient.wallet().actingFor(club, payments.get(0).to()).orElseGet(() -> recipient.actor(club))
                : recipient.actor(club);
    }
}
