package org.kindling.cli.partner;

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
import org.kindling.protocol.ledger.Payload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling partner settle}. */
@Command(
        name = "settle",
        description = {
            "Book the bank transfer with which a partner has paid what it owes this club.",
            "The treasurer of the club that is owed runs this once the money is there. Both ledgers then show the lower debt."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling partner settle rowing club/founder.wallet 120 --data me")
final class PartnerSettleCommand implements Runnable {
    @Mixin
    private PartnerArguments given;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "AMOUNT",
            description = "What the bank has received (default: the whole debt).")
    private @Nullable String amount;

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
        String debt = LedgerWords.debt(other, club.words().unit());
        if (other.relation() != PartnerAnswer.Relation.PARTNER) {
            throw refusal(
                    "'" + other.name() + "' is no partner",
                    "a parent and its child move units with: kindling wallet send WALLET --to NAME@" + other.name()
                            + "=AMOUNT");
        }
        if (LedgerLists.hasEnded(other)) {
            throw refusal("the partnership has ended, and " + debt, "the clubs settle that by bank alone");
        }
        if (other.owed() > 0) {
            throw refusal(
                    debt,
                    "pay that by bank; then the treasurer of '" + other.name() + "' runs 'kindling partner settle'");
        }
        // What is under way lowers the debt when it arrives, so a repetition books nothing twice.
        long open = Math.max(0, -other.owed() - other.underWay());
        long units = amount == null ? open : club.positive(amount).units();
        if (open == 0 || units > open) {
            throw refusal(
                    debt + (other.underWay() > 0 ? ", and " + club.text(other.underWay()) + " is under way to it" : ""),
                    open == 0 ? "nothing is left to settle" : "at most " + club.text(open) + " can be settled");
        }
        given.printer()
                .message("this books that '" + other.name() + "' has paid " + club.text(units)
                        + " by bank; it then owes " + club.text(open - units));
        Sending.confirm("Has the money arrived?");
        return dispatch.peer()
                .query(client -> Partners.of(client).settle(other.id().hex(), units, "Settled by bank"));
    }

    private static CommandFailed refusal(String what, String remedy) {
        return new CommandFailed(ExitCode.REFUSED, what + "; nothing was signed; " + remedy).because("no-such-debt");
    }
}
