package org.kindling.cli.transaction;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.cli.support.ShellWord;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredHolders;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A wallet, and with {@code --account} the account for which it acts. */
public final class ActorOption {
    @Mixin
    private WalletParameter wallet;

    @Option(
            names = "--account",
            paramLabel = AccountArgument.LABEL,
            description = "Account that has made this wallet one of its signers, " + AccountArgument.FORMS
                    + " (default: the wallet's own).")
    private @Nullable String account;

    private @Nullable Wallet named;

    public WalletParameter wallet() {
        return wallet;
    }

    public boolean isNamed() {
        return account != null;
    }

    /** The wallet for the account that {@code --account} names, or else for its own. */
    public Wallet asNamed(PeerOption peer) {
        if (named == null) {
            Wallet own = Wallet.of(wallet.key());
            named = account == null
                    ? own
                    : own.signingFor(LedgerWords.of(peer).accounts().address(account));
        }
        return named;
    }

    /** As {@link #asNamed}, but a later key that is a member only for its role pays from the account of its member. */
    public Wallet payer(PeerOption peer) {
        if (named == null
                && account == null
                && Memberships.hasMembers(peer.query(PeerClient::network))
                && hadRole(Club.stateOf(peer), wallet.key().publicKey())) {
            PublicKey own = wallet.key().publicKey();
            Club club = Club.underAnyRules(peer);
            if (!heldBy(club, own).isEmpty()) {
                named = actor(club).wallet();
            }
        }
        return asNamed(peer);
    }

    private static boolean hadRole(StateView state, PublicKey key) {
        return state.member(key).sequence() > 0 || StoredHolders.isPromoted(state, key);
    }

    /** As {@link #actor}, also under rules without books, where only {@code --account} names another account. */
    public Wallet signer(PeerOption peer) {
        return Club.ifAny(peer).map(club -> actor(club).wallet()).orElseGet(() -> asNamed(peer));
    }

    public Actor actor(Club club) {
        return Actor.of(
                club, wallet.file(), wallet.key(), firstKey(club, wallet.key().publicKey(), account));
    }

    /** Without {@code --account}, a key that is no member's first one acts for the only account for which it signs. */
    public static PublicKey firstKey(Club club, PublicKey own, @Nullable String account) {
        if (account != null) {
            return club.firstKey(club.words().address(account))
                    .orElseGet(() -> club.words().accounts().key(account));
        }
        List<PublicKey> others = club.member(own).isPresent() ? heldBy(club, own) : club.signedBy(own);
        if (others.size() > 1) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "this wallet signs for " + club.names(others) + "; name one of them with --account");
        }
        // Any member can name this key, and becomes its holder by the first signature.
        if (!others.isEmpty()
                && club.role(own).equals(Optional.of(MemberRole.MEMBER))
                && club.holder(own).isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    club.name(others.get(0))
                            + " has named this wallet as its key; nothing was signed; if that account is"
                            + " yours, add once: --account " + ShellWord.of(club.name(others.get(0)))
                            + "; otherwise add: --account " + club.address(own));
        }
        return others.isEmpty() ? own : others.get(0);
    }

    /** The accounts of a later key that is a member only for the role of an administrator, and has no money itself. */
    private static List<PublicKey> heldBy(Club club, PublicKey key) {
        boolean isOnlyRole = Feature.PRESENT_KEYS.isIn(club.network().versionOfRules())
                && club.isNameless(key)
                && (club.has(key, MemberRole.ADMIN) || club.holder(key).isPresent() || club.isPromoted(key))
                && club.account(key).net() == 0;
        return isOnlyRole
                ? club.memberKeys().stream()
                        .filter(other ->
                                !other.equals(key) && club.signers(other).equals(Signers.of(key)))
                        .toList()
                : List.of();
    }
}
