package org.kindling.peer.shell.api.wallet;

import java.util.Optional;
import org.kindling.peer.shell.acme.AcmeOptions;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.tracker.front.TrustedProxies;
import org.kindling.tracker.tls.CertificateFiles;

/**
 * Options of the public listener.
 *
 * @param port 0 for any free one
 * @param url under which wallets reach it; empty to derive it from the certificate or the address
 * @param certificate files of the operator; empty for plain HTTP or an ordered certificate
 * @param acme present if the peer orders its certificate
 * @param proxies whose forwarded addresses are believed
 * @param publicHost at which others reach this machine, if the operator has named it
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record PublicOptions(
        String host,
        int port,
        Optional<WalletUrl> url,
        Optional<CertificateFiles> certificate,
        Optional<AcmeOptions> acme,
        TrustedProxies proxies,
        Optional<String> publicHost) {
    /** Without a public host. */
    public PublicOptions(
            String host,
            int port,
            Optional<WalletUrl> url,
            Optional<CertificateFiles> certificate,
            Optional<AcmeOptions> acme,
            TrustedProxies proxies) {
        this(host, port, url, certificate, acme, proxies, Optional.empty());
    }

    /** Without ACME. */
    public PublicOptions(
            String host,
            int port,
            Optional<WalletUrl> url,
            Optional<CertificateFiles> certificate,
            TrustedProxies proxies) {
        this(host, port, url, certificate, Optional.empty(), proxies);
    }

    public static PublicOptions plain(String host, int port) {
        return new PublicOptions(
                host, port, Optional.empty(), Optional.empty(), Optional.empty(), TrustedProxies.none());
    }
}
