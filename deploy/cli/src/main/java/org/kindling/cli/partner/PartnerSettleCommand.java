package org.kindling.cli.partner;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.wallet.send.CosignOption;
import org.kindling.client.partner.Partners;
import org.kindling.club.SettlementPlan;
import org.kindling.peer.club.books.statement.format.ClubAccounts;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.BankTransfer;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling partner settle}. */
@Command(
        name = "settle",
        description = {
            "Book the bank transfer with which a partner has paid what it owes this club.",
            "The treasurer of the club that is owed runs this once the money is there. Both ledgers then show the lower debt.",
            "After the end of a partnership each club books the transfer itself, the payer with --paid."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling partner settle rowing club/founder.wallet 120 --data me")
final class PartnerSettleCommand implements Runnable {
    private static final int PAYMENTS_MAX = 500;

    @Mixin
    private PartnerArguments given;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "AMOUNT",
            description = "What the bank has received (default: the whole debt).")
    private @Nullable String amount;

    @Option(
            names = "--paid",
            description = "Book a transfer that this club has made, and that the other ledger cannot report.")
    private boolean isPaid;

    @Option(names = "--force", description = "Book AMOUNT although the books show no such debt.")
    private boolean isForced;

    @Mixin
    private CosignOption cosign;

    @Override
    public void run() {
        Dispatch dispatch = given.dispatch();
        Club club = dispatch.club("a partner");
        Actor treasury = given.treasury(club);
        Payload payload = dispatch.continuation().plan(Payload.class, () -> settlement(treasury, club, dispatch));
        if (cosign.send(treasury, payload, club, dispatch)) {
            dispatch.finish();
        }
    }

    private Payload settlement(Actor treasury, Club club, Dispatch dispatch) {
        club.awaitBlock(treasury.account());
        PartnerAnswer other = Side.of(dispatch.peer()).other(given.name());

        if (other.relation() != PartnerAnswer.Relation.PARTNER) {
            throw refusal(
                    "'" + other.name() + "' is no partner",
                    "a parent and its child move units with: kindling wallet send WALLET --to NAME@" + other.name()
                            + "=AMOUNT");
        }
        String id = other.id().hex();
        long spent = SettlementPlan.spentSinceSettlement(
                other,
                dispatch.peer().query(client -> Partners.of(client).payments(id, PAYMENTS_MAX)),
                club.treasury().address());
        Optional<Long> typed =
                Optional.ofNullable(amount).map(text -> club.positive(text).units());
        SettlementPlan plan = SettlementPlan.of(other, spent, new SettlementPlan.Wish(!isPaid, typed, isForced));
        Payload payload = switch (plan.way()) {
            case PAYMENT ->
                dispatch.peer().query(client -> Partners.of(client).settle(id, plan.units(), ClubAccounts.SETTLED));
            case HERE_ONLY -> hereOnly(other, plan, club);
            case BY_THE_OTHER ->
                throw refusal(
                        debt(other, club),
                        "the treasurer of '" + other.name()
                                + "' books that transfer for both with 'kindling partner settle'"
                                + (plan.most() > 0 ? ", except for " + club.text(plan.most()) : ""));
            case UNEXPLAINED ->
                throw refusal(
                        debt(other, club),
                        unexplained(other, plan, club)
                                + "; to book another transfer nevertheless, give its amount and --force");
        };
        long after = other.owed() + other.underWay() + (isPaid ? -plan.units() : plan.units());
        other.divergence().or(other::doubt).ifPresent(problem -> given.printer().message("warning: " + problem));
        given.printer()
                .message("this books that '" + other.name() + (isPaid ? "' was paid " : "' has paid ")
                        + club.text(plan.units()) + " by bank; "
                        + (after > 0 ? "the club then owes it " : "it then owes ")
                        + club.text(Math.abs(after)));
        Sending.confirm("Has the money arrived?");
        return payload;
    }

    private Payload hereOnly(PartnerAnswer other, SettlementPlan plan, Club club) {
        Sending.require(
                Feature.BANK_TRANSFERS,
                club.network(),
                other.hasEnded() ? "a bank transfer after the end" : "a bank transfer beyond the limit");
        if (other.hasEnded()) {
            given.printer().message("the partnership has ended, so the other club books this transfer itself");
        } else if (!isPaid) {
            given.printer()
                    .message("the limit has no room, so the other ledger does not learn of this transfer; pay it"
                            + " back with the club's debt, and book that part with --paid");
        }
        return Sending.checked(() -> new BankTransfer(new Pledge(other.id()), !isPaid, plan.units()).payload());
    }

    private String unexplained(PartnerAnswer other, SettlementPlan plan, Club club) {
        if (plan.most() > 0) {
            return "at most " + club.text(plan.most()) + " can be settled";
        }
        if (isPaid || other.owed() <= 0) {
            return "nothing is left to settle";
        }
        return "pay that by bank; then "
                + (other.hasEnded()
                        ? "book it with --paid"
                        : "the treasurer of '" + other.name() + "' runs 'kindling partner settle'");
    }

    private static String debt(PartnerAnswer other, Club club) {
        return LedgerWords.debt(other, club.words().unit())
                + (other.underWay() > 0 ? ", and " + club.text(other.underWay()) + " is under way to it" : "");
    }

    private static CommandFailed refusal(String what, String remedy) {
        return new CommandFailed(ExitCode.REFUSED, what + "; nothing was signed; " + remedy).because("no-such-debt");
    }
}
