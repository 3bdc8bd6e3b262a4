package org.kindling.cli.member;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.KeptAnswer;
import org.kindling.cli.member.invitation.KnownInvitation;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerText;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Charging;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.peer.core.chain.entry.StoredTakeovers;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.KeyRecovery;
import org.kindling.protocol.membership.MemberName;
import org.kindling.protocol.membership.MemberRole;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that make an account for a member without a phone, and that hand it over. */
public final class KeptAccounts {
    private static final String WHAT = "a kept account";
    private static final byte[] TAG = "kindling-takeover-invitation-1".getBytes(StandardCharsets.US_ASCII);

    private KeptAccounts() {}

    /** A signer of the treasury, and the administrator that admits the member. */
    static final class Keeper {
        @Mixin
        private WalletParameter wallet;

        @Option(
                names = "--admin-key",
                paramLabel = "FILE|DIR",
                description = "Wallet file of an administrator, or the data directory of one (default: WALLET).")
        private @Nullable Path admin;

        @Mixin
        private Dispatch dispatch;

        Charging open() {
            Club club = dispatch.club(WHAT);
            Sending.require(Feature.KEPT_ACCOUNTS, club.network(), WHAT);
            return new Charging(dispatch, club, wallet.ofTreasury(club));
        }

        Capsule invitation(KeyPair key, String name, Duration lifetime, Club club) {
            if (admin == null && !club.isAdmin(wallet.key().publicKey())) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "'" + wallet.file() + "' is no administrator; nothing was signed; add --admin-key FILE");
            }
            return AdminOption.of(List.of(admin == null ? wallet.file() : admin), wallet::read)
                    .invitation(
                            AdminOption.spec(dispatch.peer()),
                            key,
                            new AdminOption.Terms(MemberRole.MEMBER, 1, lifetime, name),
                            dispatch.peer());
        }
    }

    /** {@code kindling treasury keep}. */
    @Command(
            name = "keep",
            description = {
                "Admit members without a phone, whose accounts the signers of the treasury keep.",
                "Such an account gets deposits, pays dues and has a statement. 'treasury invite' hands it over."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling treasury keep club/founder.wallet 'Otto Berg' --data me")
    public static final class Keep implements Runnable {
        @Mixin
        private Keeper keeper;

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "NAME",
                converter = LedgerText.class,
                description = "Name of a new member; all members can read it.")
        private List<String> names;

        @Override
        public void run() {
            Club club = keeper.open().club();
            Dispatch dispatch = keeper.dispatch;
            dispatch.continuation()
                    .earlier()
                    .forEach(join -> club.awaitBlock(join.body().sender()));
            List<Invitation> invitations = newNames().stream()
                    .map(name -> keeper.invitation(KeyPair.generate(new SecureRandom()), name, Duration.ofDays(7), club)
                            .invitation()
                            .orElseThrow())
                    .toList();
            for (Invitation invitation : invitations) {
                // The join replaces this key, so it is not stored.
                KeyPair key = KeyPair.fromSeed(invitation.seed());
                dispatch.send(
                        Actor.ofKey(keeper.wallet.file(), key),
                        new Payload.Join(invitation.credentialOf(key.publicKey())),
                        club);
            }
            // Otherwise a repeated command would not see the names.
            invitations.forEach(each -> club.awaitBlock(each.grant().content().invitation()));
            dispatch.printer()
                    .message("the treasury keeps the account of " + String.join(", ", names)
                            + "; if the club has dues, repeat 'kindling dues set'");
            dispatch.finish();
        }

        private List<String> newNames() {
            Roster roster = Roster.of(keeper.dispatch.peer(), keeper.dispatch.printer());
            KeptAnswer kept = keeper.dispatch.peer().read(PeerRoutes.KEPT);
            List<String> fresh = new ArrayList<>();
            for (String name : names) {
                if (name.isBlank() || fresh.stream().anyMatch(other -> MemberName.isSimilar(other, name))) {
                    throw new CommandFailed(
                            ExitCode.USAGE, "'" + name + "' is empty or repeated; give each member its own name");
                }
                Optional<PublicKey> namesake = roster.namesakes(name).stream()
                        .findFirst()
                        .or(() -> roster.invitations().stream()
                                .filter(open ->
                                        roster.state(open).isPending() && MemberName.isSimilar(open.name(), name))
                                .map(KnownInvitation::key)
                                .findFirst());
                if (namesake.isEmpty()) {
                    fresh.add(name);
                } else if (kept.account(namesake.get()).isPresent()) {
                    keeper.dispatch.printer().message(name + " has a kept account already");
                } else {
                    throw new CommandFailed(
                                    ExitCode.REFUSED,
                                    roster.label(namesake.get())
                                            + " has this name already; nothing was signed; add a surname, or withdraw an"
                                            + " unused invitation with 'kindling member revoke'")
                            .because("name-taken");
                }
            }
            return fresh;
        }
    }

    /** {@code kindling treasury invite}. */
    @Command(
            name = "invite",
            description = {
                "Create the invitation with which a member takes over the account that the treasury keeps.",
                "It is valid for 30 days. If the treasury needs several signers, the others run the same command."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  kindling treasury invite club/founder.wallet Otto --phone --qr --data me")
    public static final class Invite implements Runnable {
        @Mixin
        private Keeper keeper;

        @Parameters(
                index = "1",
                paramLabel = AccountArgument.LABEL,
                description = "The member, " + AccountArgument.FORMS + ".")
        private String member;

        @Option(names = "--replace", description = "Make a new invitation, which ends the earlier one.")
        private boolean replaces;

        @Mixin
        private InvitationOutput output;

        /** @param capsule absent if another signer has made the invitation */
        private record Output(PublicKey invitation, Optional<String> capsule, int missingApprovals) {}

        @Override
        public void run() {
            Dispatch dispatch = keeper.dispatch;
            output.check(dispatch.printer());
            Charging signer = keeper.open();
            Club club = signer.club();
            PublicKey account = club.presentMember(member);
            signer.awaitVotes();
            Optional<KeptAnswer.Takeover> open = takeover(account, club)
                    .filter(any ->
                            !replaces || !dispatch.continuation().earlier().isEmpty());
            KeyPair own = ownKey(
                    account,
                    key -> open.map(KeptAnswer.Takeover::invitation).equals(Optional.of(key))
                            || !StoredTakeovers.isReserved(club.state(), key),
                    club);
            PublicKey invitation = open.map(KeptAnswer.Takeover::invitation).orElse(own.publicKey());
            Duration lifetime = open.map(known -> Duration.between(Instant.now(), known.until()))
                    .orElse(Duration.ofMillis(StoredTakeovers.VALID_MILLIS));
            Optional<Capsule> capsule = Optional.of(own)
                    .filter(key -> key.publicKey().equals(invitation))
                    .map(key -> keeper.invitation(key, club.words().name(club.address(account)), lifetime, club));
            Optional<String> text = capsule.map(made -> output.text(made, dispatch.peer(), dispatch.printer()));
            KeyPair key = keeper.wallet.key();
            if (open.stream().noneMatch(known -> known.voters().contains(key.publicKey()))) {
                open.ifPresent(known -> Sending.confirm(
                        "Give this account to the holder of the invitation by " + club.names(known.voters()) + "?"));
                dispatch.send(
                        signer.treasury(),
                        new PayloadV2.RecoverKeys(
                                KeyRecovery.ofKept(club.network().id(), account, invitation, key)),
                        club);
                // Until then the invitation would admit a new member.
                club.awaitBlock(key.publicKey());
            }
            dispatch.transactions().forEach(dispatch::await);
            KeptAnswer.Takeover made = takeover(account, club)
                    .filter(now -> now.invitation().equals(invitation))
                    .orElseThrow(() -> new CommandFailed(
                            ExitCode.FAILED, "the ledger does not have this invitation; repeat the command"));
            print(new Output(invitation, text, made.missing()), made, club);
        }

        private Optional<KeptAnswer.Takeover> takeover(PublicKey account, Club club) {
            return keeper.dispatch
                    .peer()
                    .read(PeerRoutes.KEPT)
                    .account(account)
                    .orElseThrow(() -> new CommandFailed(
                                    ExitCode.REFUSED,
                                    "the treasury does not keep the account of " + club.name(account)
                                            + "; nothing was signed")
                            .because("not-kept"))
                    .takeover();
        }

        /** Rationale: the keys follow from the signer's secret, so a repeated command prints the same invitation. */
        private KeyPair ownKey(PublicKey account, Predicate<PublicKey> isUsable, Club club) {
            byte[] secret = keeper.wallet.key().seed().toArray();
            return Stream.iterate(
                            club.network().id().hash(),
                            last -> Hash.sha256(TAG, secret, account.toArray(), last.toArray()))
                    .skip(1)
                    .map(seed -> KeyPair.fromSeed(seed.bytes()))
                    .filter(key -> isUsable.test(key.publicKey()))
                    .findFirst()
                    .orElseThrow();
        }

        private void print(Output result, KeptAnswer.Takeover made, Club club) {
            Printer printer = keeper.dispatch.printer();
            result.capsule().ifPresent(text -> output.show(text, printer));
            if (printer.isJson()) {
                printer.json(result);
            }
            printer.message(
                    result.capsule().isEmpty()
                            ? "the invitation was made elsewhere, by "
                                    + club.names(made.voters().subList(0, 1)) + "; --replace makes a new one"
                            : "any holder gets the account with its money, so send it as you would send a password; to use it: "
                                    + (output.isForWallet()
                                            ? "open it in the browser of the phone"
                                            : "kindling wallet join WALLET INVITATION"));
            printer.message(
                    made.missing() == 0
                            ? "it is valid until " + made.until().truncatedTo(ChronoUnit.SECONDS)
                            : "not valid yet: " + Count.of(made.missing(), "more signer")
                                    + " must run: kindling treasury invite WALLET " + ShellWord.of(member));
        }
    }
}
