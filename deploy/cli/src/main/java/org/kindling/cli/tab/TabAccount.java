package org.kindling.cli.tab;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Sending;
import org.kindling.client.KindlingClient;
import org.kindling.client.tab.TabStore;
import org.kindling.client.tab.Tabs;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import picocli.CommandLine.Option;

/** {@code --account}: the account whose tabs a wallet handles. Finding it needs no passphrase. */
final class TabAccount {
    @Option(
            names = "--account",
            paramLabel = AccountArgument.LABEL,
            description = "Account that has made this wallet one of its signers, " + AccountArgument.FORMS
                    + " (default: the wallet's own).")
    private @Nullable String account;

    /** Refuses a network without tabs. */
    static Club club(PeerOption peer) {
        Club club = Club.of(peer, "a tab");
        Sending.require(Feature.PLEDGES, club.network(), "a tab");
        return club;
    }

    static Tabs tabs(PeerOption peer) {
        return peer.query(KindlingClient::connect)
                .withRetryTimeout(Duration.ZERO)
                .tabs();
    }

    /**
     * Its first key. A key that is no member's first one acts for the only account for which it signs.
     *
     * @param store names the account, unless the option does
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    PublicKey firstKey(Club club, TabWallet wallet, Optional<? extends TabStore> store) {
        if (account != null) {
            String named = account;
            return club.firstKey(club.words().address(named))
                    .orElseGet(() -> club.words().accounts().key(named));
        }
        Optional<PublicKey> known = store.flatMap(
                found -> club.firstKey(found.account().text(club.words().prefix())));
        if (known.isPresent()) {
            return known.get();
        }
        PublicKey own = wallet.publicKey();
        List<PublicKey> others = club.member(own).isPresent() ? List.of() : club.signedBy(own);
        if (others.size() > 1) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "this wallet signs for " + club.names(others) + "; name one of them with --account");
        }
        return others.isEmpty() ? own : others.get(0);
    }
}
