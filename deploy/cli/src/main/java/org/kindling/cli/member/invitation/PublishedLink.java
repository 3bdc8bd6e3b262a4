package org.kindling.cli.member.invitation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.PeerRoutes;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WalletLinks;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.proof.WalletLink;

/**
 * One invitation as a wallet link, a dot and a capsule. Browsers and commands each find their part, as in a mail.
 *
 * @param forPeers empty in a private network, whose capsule contains the secret
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record PublishedLink(WalletLink forWallets, Optional<Capsule> forPeers) {
    /** @param capsule with an invitation */
    public static PublishedLink of(WalletLink wallets, Capsule capsule) {
        return new PublishedLink(
                wallets.with(capsule.invitation().orElseThrow()),
                capsule.secret().isPresent() ? Optional.empty() : Optional.of(capsule.cutToFit()));
    }

    /**
     * The wallet link of a peer, beginning with the chosen URL or else its own.
     *
     * <p>Rationale: the host of the page can take the keys of phones, and a linked peer may be that of a stranger.
     */
    public static WalletLink servedAt(Optional<String> chosen, PeerOption peer, Printer printer) {
        WalletsAnswer served = peer.read(PeerRoutes.WALLETS);
        WalletLink link = WalletLinks.of(peer, printer);
        WalletUrl page = chosen.or(() -> served.listener().flatMap(WalletsAnswer.Listener::url))
                .map(PublishedLink::url)
                .filter(url -> served.urls().contains(url.text()))
                .orElseThrow(() -> new CommandFailed(
                                ExitCode.REFUSED,
                                chosen.map(url -> "no linked peer serves wallets at " + url)
                                                .orElse("this peer serves no wallets")
                                        + "; nothing was signed; the host of the page can take the keys of phones, so"
                                        + " name one that you trust with --page URL. Known: "
                                        + String.join(", ", served.urls()))
                        .because("unknown-page"));
        // A page moves to a local name in the second place, which must therefore be that of its own host.
        Optional<String> name = served.listener()
                .filter(own -> own.url().equals(Optional.of(page.text())))
                .flatMap(WalletsAnswer.Listener::lanUrl);
        Stream<WalletUrl> others =
                link.peers().stream().filter(url -> !url.isLanName() || name.equals(Optional.of(url.text())));
        List<WalletUrl> peers = Stream.concat(Stream.of(page), others)
                .distinct()
                .limit(WalletLink.PEERS_MAX)
                .toList();
        return new WalletLink(link.fingerprint(), peers, link.slot(), link.electorate(), Optional.empty());
    }

    private static WalletUrl url(String typed) {
        try {
            return WalletUrl.parse(typed);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--page is '" + typed + "'; " + e.getMessage(), e);
        }
    }

    public String text() {
        return forWallets.text() + forPeers.map(capsule -> "." + capsule.text()).orElse("");
    }

    /** How to join, and which machines that needs besides the validators. */
    public List<String> directions() {
        WalletUrl page = forWallets.peers().get(0);
        boolean isExposed = page.text().startsWith("http:") && !page.isLoopback();
        return List.of(
                "a browser opens it while " + page + " runs"
                        + (isExposed ? "; warning: without --https, others on the way can take its key" : ""),
                forPeers.map(PublishedLink::directions).orElse("it lacks the network's secret, so it starts no peer"));
    }

    private static String directions(Capsule capsule) {
        return "'kindling join LINK' needs one of: "
                + Stream.concat(
                                capsule.doors().stream()
                                        .map(door -> door.endpoint().toString()),
                                capsule.trackers().stream())
                        .collect(Collectors.joining(", "));
    }
}
