package org.kindling.cli.partner;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.SecretFile;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.EarlierNames;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.wallet.send.CosignOption;
import org.kindling.client.partner.Partners;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MailedText;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Introduction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling partner add}. */
@Command(
        name = "add",
        description = {
            "Become the partner of the club in a text, and print the reply for its treasurer.",
            "The treasury reserves the limit, which is the most that the other club can cost this one. The command can be repeated."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling partner add rowing club/founder.wallet kindling-partner:… --limit 500 --data me")
final class PartnerAddCommand implements Runnable {
    private static final int BYTES_MAX = 1 << 20;
    private static final long DAY_MILLIS = 86_400_000;

    @Mixin
    private PartnerArguments given;

    @Parameters(
            index = "2",
            paramLabel = "TEXT|FILE",
            description =
                    "The offer or the reply of the other treasurer, or a mail or file that contains it; - reads standard input.")
    private String text;

    @Option(
            names = "--limit",
            required = true,
            paramLabel = "AMOUNT",
            description = "The most that one club can owe the other; it must be that of the text.")
    private String limit;

    @Mixin
    private TermsOption terms;

    @Mixin
    private CosignOption cosign;

    /** @param transaction absent if an earlier run has added the partner */
    private record Output(Hash id, String name, Optional<Hash> transaction, String reply) {}

    /** The command that accepts a text. */
    static String line(Introduction text) {
        long notice = text.noticeMillis();
        return "kindling partner add NAME WALLET TEXT --limit "
                + text.charter().rules().unit().number(text.limit().units())
                + (notice == Partnership.NOTICE_MILLIS ? "" : " --notice " + typed(notice));
    }

    private static String typed(long millis) {
        return millis % DAY_MILLIS == 0
                ? millis / DAY_MILLIS + "d"
                : millis % 1_000 == 0 ? millis / 1_000 + "s" : millis + "ms";
    }

    @Override
    public void run() {
        String name = given.newName();
        Introduction theirs = read();
        Dispatch dispatch = given.dispatch();
        Printer printer = given.printer();
        Club club = dispatch.club("a partner");
        TermsOption.requireFit(club);
        Side own = Side.of(dispatch.peer());
        Charter charter = own.query(client -> Partners.of(client).charter());
        check(theirs, charter, club);
        terms.warnIfShort(club, printer);
        PledgeAct.Open open = Sending.checked(() -> theirs.accept(charter, name));
        Hash id = open.pledge().id();
        Actor treasury = given.treasury(club);
        club.awaitBlock(treasury.account());
        Introduction reply = terms.introduce(own, theirs.limit().units(), terms.notice(), theirs.password(), printer);
        Optional<PartnerAnswer> earlier =
                own.others().stream().filter(other -> other.id().equals(id)).findFirst();
        if (earlier.isPresent()) {
            requireSame(earlier.get(), name);
            printer.message("'" + name + "' was added before; nothing was signed");
        } else {
            own.requireFree(name, id);
            printer.message("this makes '" + theirs.charter().rules().name() + "' a partner under the name " + name
                    + "; either club can owe the other up to "
                    + club.text(theirs.limit().units())
                    + "\nits fingerprint, to compare by phone: "
                    + theirs.charter().fingerprint().hex());
            // The treasury may have been adopted in the wallet.
            EarlierNames.enter(dispatch, List.of(treasury));
            PledgeAct sealed = own.query(client -> Partners.of(client).sealed(open));
            if (!cosign.send(treasury, Payload.Pledging.of(sealed), club, dispatch)) {
                printer.message("afterwards repeat this command, which then prints the reply for the other treasurer");
                return;
            }
        }
        Optional<Hash> sent = dispatch.transactions().stream().findFirst();
        try {
            sent.ifPresent(dispatch::await);
        } finally {
            printer.message("If the other treasurer has made the offer, send this reply back; it runs: " + line(reply)
                    + "\nMembers can pay with --to NAME@" + name
                    + "=AMOUNT once 'kindling partner list' shows it as open.");
            printer.result(new Output(id, name, sent, reply.text()), reply.text());
        }
    }

    private Introduction read() {
        try {
            return Introduction.parse(
                    new MailedText(text).mentions(Introduction.PREFIX)
                            ? text
                            : SecretFile.text(Path.of(text), BYTES_MAX, "the text", ExitCode.USAGE));
        } catch (MalformedException e) {
            throw new CommandFailed(ExitCode.REFUSED, e.getMessage() + "; ask the other treasurer for a new copy", e);
        }
    }

    private void check(Introduction theirs, Charter own, Club club) {
        NetworkSpec rules = theirs.charter().rules();
        if (theirs.charter().fingerprint().equals(own.fingerprint())) {
            throw refusal(
                    "own-text",
                    "this text introduces this club itself",
                    "send it to the other treasurer, and add the reply");
        }
        if (!rules.unit().equals(own.rules().unit())) {
            throw refusal(
                    Fault.OTHER_UNIT.slug(),
                    "'" + rules.name() + "' counts in " + rules.unit().text(1) + " and this club in " + club.text(1),
                    "partners need the same unit and decimals");
        }
        if (!theirs.limit().equals(club.positive(limit))
                || theirs.noticeMillis() != terms.notice().toMillis()) {
            throw refusal(
                    "other-terms",
                    "the text has a limit of " + club.text(theirs.limit().units()) + " and a notice of "
                            + Durations.approximate(Duration.ofMillis(theirs.noticeMillis())),
                    "ask for another offer, or agree with: " + line(theirs));
        }
    }

    private static void requireSame(PartnerAnswer earlier, String name) {
        if (earlier.hasEnded()) {
            throw refusal(
                    Fault.PLEDGE_CLOSED.slug(),
                    "the partnership of this text has ended",
                    "begin a new one with 'kindling partner offer'");
        }
        if (!earlier.name().equals(name)) {
            throw refusal(
                    Fault.PLEDGE_EXISTS.slug(),
                    "this text was added under the name '" + earlier.name() + "'",
                    "use that name");
        }
    }

    private static CommandFailed refusal(String reason, String what, String remedy) {
        return new CommandFailed(ExitCode.REFUSED, what + "; nothing was signed; " + remedy).because(reason);
    }
}
