package org.kindling.cli.books;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.SettingAnswer;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.EarlierNames;
import org.kindling.cli.transaction.Votes;
import org.kindling.cli.wallet.send.CosignOption;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling treasury adopt}: makes an account of an existing club its treasury. */
@Command(
        name = "adopt",
        description = {
            "Make the account that holds the club's units its treasury, for good.",
            "Nothing moves. The administrators vote, and the signers of the account must agree. 'kindling init' has a"
                    + " treasury from the start."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling treasury adopt club/founder.wallet --data me",
            "  kindling treasury adopt club --admin-key admin-2.wallet --data me      where several must vote"
        })
final class TreasuryAdoptCommand implements Runnable {
    @Parameters(
            paramLabel = AccountArgument.LABEL,
            description = "The account, " + AccountArgument.FORMS + ". A wallet file also agrees, and votes.")
    private String account;

    @Option(names = "--admin-key", paramLabel = "FILE|DIR", description = Votes.KEYS)
    private List<Path> admins = List.of();

    @Option(
            names = "--consent",
            paramLabel = "FILE",
            description = "If the account has changed its keys: wallet of one of its present signers.")
    private @Nullable Path signer;

    @Mixin
    private CosignOption cosign;

    @Option(names = "--dry-run", description = "State the effect; sign nothing.")
    private boolean isDryRun;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private Dispatch dispatch;

    @Override
    public void run() {
        Club club = dispatch.club("a treasury");
        if (!Memberships.hasMembers(club.network())) {
            throw club.withoutTreasury();
        }
        PublicKey key = club.words().accounts().key(account);
        if (club.isTreasury(key)) {
            dispatch.printer().message(club.name(key) + " is the treasury already; nothing was signed");
        } else {
            preview(club, key);
            if (dispatch.goesOn(isDryRun, "Make " + club.name(key) + " the treasury for good?") && !adopt(club, key)) {
                return;
            }
        }
        dispatch.finish();
    }

    private void preview(Club club, PublicKey key) {
        club.totals().treasury().ifPresent(other -> {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            club.name(key) + " cannot take the place of the treasury " + club.name(other.key())
                                    + "; nothing was signed; 'kindling"
                                    + " treasury handover' gives it to another person")
                    .because(Fault.TREASURY_NAMED.slug());
        });
        if (club.role(key).isEmpty()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "'" + account + "' is not the first key of a member; nothing was signed; name the account"
                                    + " as 'kindling member list' shows it")
                    .because(Fault.NOT_A_MEMBER.slug());
        }
        long own = club.account(key).balance();
        long others = club.members().stream()
                .filter(member -> !member.key().equals(key))
                .mapToLong(member -> member.balance().orElse(0L))
                .sum();
        dispatch.printer()
                .message("this makes " + club.name(key) + " the treasury, which administrators can always recover;"
                        + " the club then owes its members " + club.text(others));
        if (others > own) {
            dispatch.printer()
                    .message("warning: this account has only " + club.text(own) + ", and a treasury can pay out no"
                            + " more than it has; adopt the one with the club's units, or move them first");
        }
    }

    /** False if further signers must agree; their text is then the result of the command. */
    private boolean adopt(Club club, PublicKey key) {
        boolean isFile = club.words().accounts().isKey(account) && !LedgerArguments.isHash(account);
        List<Actor> here = Stream.concat(isFile ? Stream.of(Path.of(account)) : Stream.empty(), admins.stream())
                .distinct()
                .map(file -> Actor.ofKey(file, passphrase.readAny(file)))
                .toList();
        Optional<Actor> consenting =
                Optional.ofNullable(signer).map(file -> Actor.of(club, file, passphrase.readAny(file), key));
        List<Actor> voters = here.stream()
                .filter(actor -> !actor.account().equals(key) || club.isAdmin(key))
                .sorted(Comparator.comparing(actor -> !actor.account().equals(key)))
                .toList();
        List<PublicKey> earlier = votesSoFar(club, key);
        if (voters.isEmpty() && earlier.isEmpty()) {
            throw new CommandFailed(ExitCode.USAGE, "an administrator must vote first; add --admin-key FILE");
        }
        EarlierNames.enter(dispatch, voters);
        Payload.Configure vote = Payload.Configure.treasury(key);
        int missing = new Votes(dispatch, club, voters)
                .cast(vote, "the administrators adopt " + club.name(key) + " as the treasury");
        // The ledger takes a consent only after the votes.
        voters.forEach(voter -> club.awaitBlock(voter.sender()));
        if (dispatch.peer().read(PeerRoutes.BOOKS).treasury().isPresent()) {
            return true;
        }
        if (!club.signers(key).equals(Signers.of(key))) {
            if (missing == 0 && consenting.isPresent()) {
                return cosign.sendSigned(consenting.get(), vote, club, dispatch);
            }
            dispatch.lacks(1);
            dispatch.printer()
                    .message("this account has changed its keys; after the votes, a present signer repeats the"
                            + " command with --consent WALLET");
        } else if (!votesSoFar(club, key).contains(key)) {
            consenting
                    .or(() -> here.stream()
                            .filter(actor -> actor.account().equals(key))
                            .findFirst())
                    .ifPresentOrElse(owner -> dispatch.send(owner, vote, club), () -> {
                        dispatch.lacks(1);
                        dispatch.printer().message("its own key must still agree: kindling treasury adopt WALLET");
                    });
        }
        return true;
    }

    private static List<PublicKey> votesSoFar(Club club, PublicKey key) {
        return club.setting(Setting.TREASURY, Optional.of(key))
                .proposal()
                .map(SettingAnswer.Proposal::voters)
                .orElse(List.of());
    }
}
