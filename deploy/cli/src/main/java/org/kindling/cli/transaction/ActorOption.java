package org.kindling.cli.transaction;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.PublicKey;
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

    /** As {@link #actor}, also under rules without books, where only {@code --account} names another account. */
    public Wallet signer(PeerOption peer) {
        return Club.ifAny(peer).map(club -> actor(club).wallet()).orElseGet(() -> asNamed(peer));
    }

    /** A key that is no member's first one acts for the only account for which it signs. */
    public Actor actor(Club club) {
        PublicKey own = wallet.key().publicKey();
        if (account != null) {
            PublicKey first = club.firstKey(club.words().address(account)).orElse(null);
            return Actor.of(
                    club,
                    wallet.file(),
                    wallet.key(),
                    first == null ? club.words().accounts().key(account) : first);
        }
        List<PublicKey> others = club.member(own).isPresent() ? List.of() : club.signedBy(own);
        if (others.size() > 1) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "this wallet signs for " + club.names(others) + "; name one of them with --account");
        }
        return Actor.of(club, wallet.file(), wallet.key(), others.isEmpty() ? own : others.get(0));
    }
}
