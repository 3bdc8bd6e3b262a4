package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.api.wallet.WalletsAnswer.Warning;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.seed.LanName;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.tracker.OwnAddress;
import org.kindling.tracker.gate.HostNames;
import org.kindling.tracker.tls.CertifiedHosts;

/** The present URLs of the public listener, which the peer puts into links. Confined to one event loop. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
final class ListenerUrls {
    private final PeerAccess peer;
    private final PublicOptions options;
    private final List<String> advertised;
    private final LanName lanName;
    private Optional<WalletUrl> url = Optional.empty();
    private Optional<WalletUrl> name = Optional.empty();

    /** @param advertised the hosts that the operator has stated for other peers */
    ListenerUrls(PeerAccess peer, PublicOptions options, List<String> advertised, LanName lanName) {
        this.peer = peer;
        this.options = options;
        this.advertised = advertised;
        this.lanName = lanName;
    }

    /** Empty while no host is known for which the certificate is valid. */
    Optional<WalletUrl> url() {
        return url;
    }

    /** The URL with the name that is announced in the local network. */
    Optional<WalletUrl> name() {
        return name;
    }

    /** Present while another machine answers for the name in the local network. */
    Optional<Warning> conflict() {
        return lanName.rival()
                .map(other -> new Warning(
                        "the machine at " + other + " also answers for " + lanName.host()
                                + ", so phones may open its page instead",
                        "stop the copy of this peer there, or take that machine out of the network"));
    }

    List<WalletUrl> all() {
        return Stream.concat(url.stream(), name.stream()).toList();
    }

    /** Looks for the present address, and tells the peer what has changed. */
    Future<Void> update(int port, Optional<CertifiedHosts> certified) {
        if (options.url().isPresent()) {
            return serve(options.url());
        }
        String own = ownHost(options, advertised);
        if (options.certificate().isPresent()) {
            return serve(certified
                    .flatMap(hosts -> hosts.preferring(own))
                    .filter(host -> host.matches("[A-Za-z0-9.:-]{1,180}"))
                    .map(host -> url("https", host, port)));
        }
        Future<Void> told = serve(Optional.of(url("http", own, port)));
        return lanName.announce(OwnAddress.forOthers(options.host(), advertised).flatMap(IpAddress::parse))
                .compose(isAnnounced -> {
                    if (!isAnnounced || name.isPresent()) {
                        return told;
                    }
                    name = Optional.of(url("http", lanName.host(), port));
                    return peer.instruct(new Instruction.ServeWallets(name.get()));
                });
    }

    /** The URL before the listener is open; empty if it depends on a free port or on a certificate. */
    static Optional<WalletUrl> planned(PublicOptions options, List<String> advertised) {
        return options.url().isPresent()
                        || options.port() == 0
                        || options.certificate().isPresent()
                ? options.url()
                : Optional.of(url("http", ownHost(options, advertised), options.port()));
    }

    private static String ownHost(PublicOptions options, List<String> advertised) {
        // A wallet URL cannot have an underscore.
        String listening = options.host().contains("_") ? "::" : options.host();
        return options.publicHost()
                .filter(host -> !host.contains("_") && !new Endpoint(options.host(), 1).isLoopback())
                .or(() -> OwnAddress.forOthers(listening, advertised))
                .orElseGet(() -> new HostNames(listening, List.of()).reachable());
    }

    private Future<Void> serve(Optional<WalletUrl> present) {
        if (present.isEmpty() || present.equals(url)) {
            return Future.succeededFuture();
        }
        url = present;
        return peer.instruct(new Instruction.ServeWallets(present.get()));
    }

    private static WalletUrl url(String scheme, String host, int port) {
        return WalletUrl.parse(scheme + "://" + HostNames.bracketed(host) + ":" + port);
    }

    Future<Void> close() {
        return lanName.close();
    }
}
