package org.kindling.cli.books;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.kindling.api.books.SettingAnswer;
import org.kindling.api.member.People;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.member.Roster;
import org.kindling.cli.member.invitation.Exposure;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Votes;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Setting;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling credit}: how much members may owe. */
@Command(
        name = "credit",
        description = "Set or list how much members may owe the club.",
        mixinStandardHelpOptions = true,
        subcommands = {CreditCommand.SetLimit.class, CreditCommand.ListLimits.class},
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling credit set 20 --admin-key club/founder.wallet --data me",
            "  kindling credit list --data me"
        })
public final class CreditCommand {
    private static final String DEFAULT = "default";

    @Command(
            name = "set",
            description = {
                "Set the limit down to which balances may be negative.",
                "A limit below a debt only stops further payments. It needs as many administrators as a new validator. Where that is one and the treasury needs several signatures, a higher limit also needs those signers; each names its wallet as --admin-key."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExamples:%n",
            footer = {
                "  kindling credit set 20 --admin-key club/founder.wallet --data me",
                "  kindling credit set 100 Anna Ben --admin-key club/founder.wallet --data me",
                "  kindling credit set default Anna --admin-key club/founder.wallet --data me"
            })
    static final class SetLimit implements Runnable {
        @Parameters(
                index = "0",
                paramLabel = "AMOUNT",
                description = "The limit; '" + DEFAULT + "' ends a member's own.")
        private String amount;

        @Parameters(
                index = "1..*",
                paramLabel = AccountArgument.LABEL,
                description = "Members, " + AccountArgument.FORMS + " (default: all without a limit of their own).")
        private List<String> members = List.of();

        @Option(names = "--admin-key", required = true, paramLabel = "FILE|DIR", description = Votes.KEYS)
        private List<Path> admins;

        @Mixin
        private PassphraseOption passphrase;

        @Mixin
        private Dispatch dispatch;

        @Override
        public void run() {
            Club club = dispatch.club("credit");
            club.requireTreasury();
            OptionalLong limit = amount.equals(DEFAULT)
                    ? OptionalLong.empty()
                    : OptionalLong.of(club.words().amount(amount).units());
            if (limit.orElse(0) > Setting.CREDIT_LIMIT.most()) {
                throw new CommandFailed(ExitCode.USAGE, "a limit is at most " + club.text(Setting.CREDIT_LIMIT.most()));
            }
            List<PublicKey> keys =
                    members.stream().map(club::presentMember).distinct().toList();
            club.unguarded(club.signers(club.treasury().key())).ifPresent(dispatch.printer()::message);
            Optional<TreasuryGuard> guard =
                    TreasuryGuard.of(new Preview(club.state())).filter(any -> club.adminsNeeded() == 1);
            Votes votes = new Votes(
                    dispatch,
                    club,
                    admins.stream()
                            .map(file -> Actor.ofKey(file, passphrase.readAny(file)))
                            .toList(),
                    guard.map(TreasuryGuard::able).orElse(List.of()));
            if (keys.isEmpty()) {
                guard.ifPresent(any -> dispatch.printer()
                        .message("the club has "
                                + Count.of(
                                        club.memberKeys().stream()
                                                .filter(key -> club.role(key).isPresent() && !club.isTreasury(key))
                                                .count(),
                                        "member")
                                + " with its machines; each can borrow"));
                Roster roster = Roster.of(dispatch.peer(), dispatch.printer());
                Exposure.ofOpen(roster.openPlaces(), roster.openInvitations(), limit.orElse(0), club::text)
                        .ifPresent(dispatch.printer()::message);
                votes.cast(
                        new Payload.Configure(Setting.CREDIT_LIMIT, Optional.empty(), limit),
                        "each member without a limit of its own may owe " + club.text(limit.orElse(0)));
            }
            for (PublicKey key : keys) {
                votes.cast(
                        new Payload.Configure(Setting.CREDIT_LIMIT, Optional.of(key), limit),
                        club.name(key) + " may owe "
                                + club.text(limit.orElse(club.totals().creditLimit()))
                                + (limit.isEmpty() ? ", the default" : ""));
            }
            dispatch.finish();
        }
    }

    @Command(
            name = "list",
            description = "List the limits and balances of the members, and limits that wait for votes.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling credit list --data me")
    static final class ListLimits implements Runnable {
        @Mixin
        private Printer printer;

        @Mixin
        private PeerOption peer;

        private record Output(SettingAnswer defaultLimit, List<Row> members) {}

        /** @param net the balance less the debt */
        private record Row(String address, String name, long limit, long net, SettingAnswer ownLimit) {}

        @Override
        public void run() {
            Club club = Club.of(peer, "credit");
            club.requireTreasury();
            SettingAnswer standard = club.setting(Setting.CREDIT_LIMIT, Optional.empty());
            List<Row> rows = club.people().stream()
                    .map(member -> new Row(
                            club.address(member.key()),
                            People.name(member),
                            member.creditLimit().orElse(0L),
                            People.net(member),
                            club.setting(Setting.CREDIT_LIMIT, Optional.of(member.key()))))
                    .toList();
            if (printer.isJson()) {
                printer.json(new Output(standard, rows));
                return;
            }
            printer.line("default limit " + club.text(standard.value().orElse(0L))
                    + proposed(standard, club).map(words -> "; " + words).orElse(""));
            printer.table(
                    List.of("name", "balance", "limit", "note"),
                    rows.stream()
                            .map(row -> List.of(
                                    club.name(row.address()),
                                    club.text(row.net()),
                                    club.text(row.limit()),
                                    proposed(row.ownLimit(), club)
                                            .orElse(row.ownLimit().value().isPresent() ? "own limit" : "-")))
                            .toList());
        }

        private static Optional<String> proposed(SettingAnswer setting, Club club) {
            return setting.proposal()
                    .map(open -> open.value().map(club::text).orElse(DEFAULT) + " has "
                            + (open.voters().size() < setting.needed()
                                    ? open.voters().size() + " of " + setting.needed() + " votes"
                                    : "only the votes of " + club.names(open.voters())));
        }
    }
}
