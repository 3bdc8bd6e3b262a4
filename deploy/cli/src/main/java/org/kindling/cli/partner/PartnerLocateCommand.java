package org.kindling.cli.partner;

import java.util.List;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling partner locate}. */
@Command(
        name = "locate",
        description =
                "Replace the URLs under which peers reach a partner, a child or the parent; an administrator signs.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling partner locate rowing club/founder.wallet https://rowing.example --data me")
final class PartnerLocateCommand implements Runnable {
    @Mixin
    private PartnerArguments given;

    @Parameters(
            index = "2..*",
            paramLabel = "URL",
            description = "Up to four public listeners of that ledger; none if its peers call this one.")
    private List<String> urls = List.of();

    @Override
    public void run() {
        PledgeAct.Contact contact = TermsOption.contact(urls);
        Dispatch dispatch = given.dispatch();
        Club club = dispatch.club("another ledger");
        PartnerAnswer other = Side.of(dispatch.peer()).other(given.name());
        Actor admin = given.member();
        if (!club.isAdmin(admin.account())) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "'" + admin.file()
                                    + "' is not the key of an administrator; nothing was signed; 'kindling member list' shows them")
                    .because(Fault.PLEDGE_OF_OTHERS.slug());
        }
        given.printer()
                .message(
                        urls.isEmpty()
                                ? "peers will no longer call '" + other.name() + "'"
                                : "peers will call '" + other.name() + "' at " + String.join(" ", urls));
        if (!dispatch.continuation().isInBlocks()
                || !other.urls()
                        .equals(contact.urls().stream().map(WalletUrl::text).toList())) {
            dispatch.send(admin, Payload.Pledging.of(new PledgeAct.Locate(new Pledge(other.id()), contact)), club);
        }
        dispatch.finish();
    }
}
