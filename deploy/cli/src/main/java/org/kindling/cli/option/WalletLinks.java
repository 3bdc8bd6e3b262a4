package org.kindling.cli.option;

import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.proof.WalletLink;

/** Gets the link that opens a network in the wallet of a phone. */
public final class WalletLinks {
    private WalletLinks() {}

    /** The link of a peer, without an invitation; warns if phones cannot open it. */
    public static WalletLink of(PeerOption peer, Printer printer) {
        WalletsAnswer wallets = peer.read(PeerRoutes.WALLETS);
        Optional<String> warning = wallets.listener()
                .flatMap(WalletsAnswer.Listener::warning)
                .map(problem -> problem.words() + "; " + problem.remedy());
        String text = wallets.link()
                .orElseThrow(() -> new CommandFailed(
                                ExitCode.NOT_READY,
                                warning.orElse(
                                        "neither this peer nor a linked one serves wallets; start one with --public-listen 0.0.0.0:8080"))
                        .because("no-public-listener"));
        warning.ifPresent(words -> printer.message("warning: " + words));
        try {
            WalletLink link = WalletLink.parse(text);
            if (link.peers().get(0).isLoopback()) {
                printer.message(
                        "warning: this wallet link works only on this machine; for phones, start the peer with --public-listen 0.0.0.0:8080");
            }
            if (wallets.listener().flatMap(WalletsAnswer.Listener::url).isEmpty()
                    && peer.command().findOption("--page") == null) {
                printer.message(
                        "the page comes from another peer, " + link.peers().get(0)
                                + "; use the link only if you trust its operator with the keys of phones");
            }
            return link;
        } catch (MalformedException e) {
            throw new CommandFailed(
                    ExitCode.FAILED, "the peer answers with an invalid wallet link: " + e.getMessage(), e);
        }
    }

    /** The invitation in a link that the user has given. */
    public static Invitation invitationIn(String text) {
        try {
            return WalletLink.parse(text)
                    .invitation()
                    .orElseThrow(() -> new CommandFailed(ExitCode.USAGE, "this wallet link has no invitation"));
        } catch (MalformedException e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }
}
