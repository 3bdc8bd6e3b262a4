package org.kindling.cli.tab;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.ActorOption;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Sending;
import org.kindling.client.KindlingClient;
import org.kindling.client.tab.TabStore;
import org.kindling.client.tab.Tabs;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Tab;
import picocli.CommandLine.Option;

/** {@code --account}: the account whose tabs a wallet handles. Finding it needs no passphrase. */
public final class TabAccount {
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

    /** The terms of a tab, checked against its id. */
    public static Tab terms(TabAnswer tab) {
        try {
            return tab.terms();
        } catch (MalformedException e) {
            throw new CommandFailed(ExitCode.FAILED, "the peer answers with an invalid tab: " + e.getMessage(), e);
        }
    }

    static Tabs tabs(PeerOption peer) {
        return peer.query(KindlingClient::connect)
                .withRetryTimeout(Duration.ZERO)
                .tabs();
    }

    /**
     * Its first key, as in other commands.
     *
     * @param store names the account, unless the option does
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    PublicKey firstKey(Club club, TabWallet wallet, Optional<? extends TabStore> store) {
        return store.filter(any -> account == null)
                .flatMap(
                        found -> club.firstKey(found.account().text(club.words().prefix())))
                .orElseGet(() -> ActorOption.firstKey(club, wallet.publicKey(), account));
    }
}
