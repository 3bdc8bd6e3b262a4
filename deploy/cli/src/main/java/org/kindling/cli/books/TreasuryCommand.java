package org.kindling.cli.books;

import java.time.Duration;
import java.util.List;
import org.kindling.api.books.BooksAnswer;
import org.kindling.api.books.KeptAnswer;
import org.kindling.api.json.JsonInline;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.member.KeptAccounts;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.KeysText;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Charging;
import org.kindling.cli.transaction.Club;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Signers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kindling treasury}: what the club owes and is owed, and who signs for it. */
@Command(
        name = "treasury",
        description = "Show what the club owes, book deposits and expenses, or hand the treasury over.",
        mixinStandardHelpOptions = true,
        subcommands = {
            TreasuryBookings.Deposit.class,
            TreasuryBookings.Expense.class,
            TreasuryBookings.WriteOff.class,
            TreasuryCharges.Reverse.class,
            TreasuryCharges.Close.class,
            KeptAccounts.Keep.class,
            TreasuryCharges.Debit.class,
            KeptAccounts.Invite.class,
            TreasurySignersCommand.class,
            TreasuryHandoverCommand.class,
            TreasuryAdoptCommand.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling treasury --data me",
            "  kindling treasury deposit club/founder.wallet --to Anna=50 --data me"
        })
public final class TreasuryCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    /** @param replaced the signers that their members no longer use for their own accounts */
    private record Output(
            @JsonInline BooksAnswer.Treasury treasury,
            int needed,
            List<PublicKey> signers,
            List<PublicKey> replaced,
            List<PartnerAnswer> ledgers) {}

    /** The removed member from which a place has come to this key; otherwise the key. */
    private static PublicKey barring(Club club, PublicKey key) {
        return PresentKeys.places(new Preview(club.state()), club.treasury().key()).stream()
                .filter(place -> place.key().equals(key))
                .flatMap(place -> place.passed().stream())
                .filter(member ->
                        club.member(member).isPresent() && club.role(member).isEmpty())
                .findFirst()
                .orElse(key);
    }

    @Override
    public void run() {
        Club club = Club.of(peer, "a treasury");
        BooksAnswer.Treasury treasury = club.treasury();
        Signers signers = club.signers(treasury.key());
        KeysText.warning(club.account(treasury.key())).ifPresent(printer::message);
        List<PublicKey> replaced =
                signers.keys().stream().filter(club::isReplaced).toList();
        if (!replaced.isEmpty()) {
            printer.message("warning: the replaced key of " + club.names(replaced)
                    + (Feature.PRESENT_KEYS.isIn(club.network().versionOfRules())
                            ? " no longer signs for the treasury, and no key has its place"
                            : " still signs for the treasury, and the new one does not")
                    + "; a present signer changes that with: " + club.renewalOfSigners());
        }
        signers.keys().stream()
                .filter(key ->
                        club.isBarred(key, treasury.key()) && !club.state().isReplaced(key))
                .forEach(key -> printer.message("warning: " + club.names(List.of(key)) + " cannot sign, because that"
                        + " key belongs to a removed member; unless it is lost or stolen, admit it: kindling member promote "
                        + barring(club, key).hex()
                        + " --role member --admin-key FILE"));
        if (printer.isJson()) {
            printer.json(new Output(
                    treasury,
                    signers.needed(),
                    signers.keys(),
                    replaced,
                    club.words().ledgers()));
            return;
        }
        printer.line("the club owes its members " + club.text(treasury.owedToMembers()));
        printer.line("members owe the club " + club.text(treasury.owedByMembers()));
        club.words().ledgers().stream()
                .filter(other -> other.state() != PartnerAnswer.State.ENDED
                        || other.relation() == PartnerAnswer.Relation.PARTNER && other.owed() != 0)
                .forEach(other -> printer.line(LedgerWords.debt(
                                other, club.words().unit())
                        + (other.state() == PartnerAnswer.State.ENDED ? " as of the end of that partnership" : "")
                        + (other.underWay() > 0 ? "; " + club.text(other.underWay()) + " is under way to it" : "")));
        printer.line("");
        printer.line("account   " + club.words().label(treasury.address()));
        printer.line("signers   " + club.describe(signers));
        List<PublicKey> kept = Charging.kept(club.network(), peer).accounts().stream()
                .map(KeptAnswer.Entry::key)
                .toList();
        if (!kept.isEmpty()) {
            printer.line("keeps     " + club.names(kept));
        }
        printer.line("recovery  by the administrators, after "
                + Durations.approximate(Duration.ofMillis(treasury.recoveryMillis())));
    }
}
