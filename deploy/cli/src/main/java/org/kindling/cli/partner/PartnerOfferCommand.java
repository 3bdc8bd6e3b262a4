package org.kindling.cli.partner;

import java.time.Duration;
import java.util.List;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.client.partner.Partners;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.proof.Introduction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling partner offer}. */
@Command(
        name = "offer",
        description = {
            "Print the text with which the treasurer of another club adds this one as a partner.",
            "It signs nothing. The other treasurer runs 'kindling partner add' and sends back its reply; add that here."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling partner offer --limit 500 --data me")
final class PartnerOfferCommand implements Runnable {
    @Option(
            names = "--limit",
            required = true,
            paramLabel = "AMOUNT",
            description = "The most that one club can owe the other.")
    private String limit;

    @Mixin
    private TermsOption terms;

    @Mixin
    private PeerOption peer;

    @Mixin
    private Printer printer;

    private record Output(String text, long limit, long noticeMillis, Hash fingerprint, List<String> urls) {}

    @Override
    public void run() {
        Duration notice = terms.notice();
        Club club = Club.of(peer, "a partner");
        TermsOption.requireFit(club);
        long units = club.positive(limit).units();
        long stock = club.account(club.treasury().key()).balance();
        if (units > stock) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the treasury can reserve at most " + club.text(stock) + "; choose a lower --limit");
        }
        terms.warnIfShort(club, printer);
        Introduction offer = terms.introduce(Side.of(peer), units, notice, Partners.newPassword(), printer);
        printer.message(
                "Send this text privately to the other treasurer, who runs the next command and sends you its reply. Then run it with that reply:\n  "
                        + PartnerAddCommand.line(offer));
        printer.message("fingerprint of this club, to compare by phone: "
                + offer.charter().fingerprint().hex());
        printer.result(
                new Output(
                        offer.text(),
                        units,
                        notice.toMillis(),
                        offer.charter().fingerprint(),
                        offer.contact().urls().stream().map(WalletUrl::text).toList()),
                offer.text());
    }
}
