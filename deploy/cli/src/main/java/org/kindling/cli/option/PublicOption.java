package org.kindling.cli.option;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.peer.shell.acme.AcmeOptions;
import org.kindling.peer.shell.api.wallet.PublicOptions;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.tracker.front.AddressRange;
import org.kindling.tracker.front.TrustedProxies;
import org.kindling.tracker.gate.HostNames;
import org.kindling.tracker.tls.CertificateFiles;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the listener for wallets. */
public final class PublicOption {
    @Option(
            names = "--public-listen",
            paramLabel = "HOST:PORT",
            description =
                    "Serve the wallet for phones, proofs and events at this address, without the token (default: off).")
    private @Nullable String listen;

    @Option(
            names = "--public-url",
            paramLabel = "URL",
            description =
                    "URL under which wallets reach it, such as https://club.example (default: from the certificate or the address).")
    private @Nullable String url;

    @Option(
            names = "--public-certificate",
            paramLabel = "FILE",
            description = "Serve it with HTTPS and the certificates in this PEM file; read again when it changes.")
    private @Nullable Path certificate;

    /** The first name is the one in stored options, which earlier releases also read. */
    @Option(
            names = {"--public-key", "--public-certificate-key"},
            paramLabel = "FILE",
            description =
                    "PEM file with the private key of the certificate (default: the file of --public-certificate).")
    private @Nullable Path key;

    @Option(
            names = "--public-proxy",
            split = Settings.LIST,
            splitSynopsisLabel = ",",
            paramLabel = "ADDRESS|CIDR",
            description = "Believe the header X-Forwarded-For of this reverse proxy; needs --public-url.")
    private @Nullable List<String> proxies;

    @Mixin
    private HttpsOption https;

    private @Nullable String publicHost;

    /** Links name this host instead of an address of this machine. */
    public void reachedAt(String host) {
        publicHost = host;
    }

    /** Replaces the values of these options with those that are given. */
    public void apply(Optional<String> givenListen, Optional<String> givenUrl, HttpsOption givenHttps) {
        listen = givenListen.orElse(listen);
        url = givenUrl.orElse(url);
        https.apply(givenHttps);
    }

    /** Empty if the listener is off. */
    public Optional<PublicOptions> options() {
        require(
                listen != null || https.isGiven() || url == null && certificate == null && proxies == null,
                "the options --public-… need --public-listen HOST:PORT");
        require(key == null || certificate != null, "--public-certificate-key needs --public-certificate FILE");
        require(
                proxies == null || url != null,
                "--public-proxy needs --public-url URL, the address of the proxy for wallets");
        require(
                certificate == null || !https.isGiven(),
                "--https obtains a certificate itself; leave out --public-certificate and its key. If they are"
                        + " remembered: kindling options --forget public-certificate,public-key");
        Optional<AcmeOptions> acme = https.options();
        if (listen == null && acme.isEmpty()) {
            return Optional.empty();
        }
        HostPort at =
                listen == null ? new HostPort("0.0.0.0", AcmeOptions.PORT) : HostPort.parse(listen, "--public-listen");
        Optional<WalletUrl> reached = Optional.ofNullable(url)
                .or(() -> acme.map(own -> "https://" + HostNames.bracketed(own.name())))
                .map(text -> parsed("--public-url", text, WalletUrl::parse));
        return Optional.of(new PublicOptions(
                at.host(),
                at.port(),
                reached,
                Optional.ofNullable(certificate).map(file -> new CertificateFiles(file, key == null ? file : key)),
                acme,
                new TrustedProxies(Optional.ofNullable(proxies).orElse(List.of()).stream()
                        .map(text -> parsed("--public-proxy", text, AddressRange::parse))
                        .toList()),
                Optional.ofNullable(publicHost)));
    }

    private static <T> T parsed(String option, String text, Function<String, T> parser) {
        try {
            return parser.apply(text.strip());
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, option + " is '" + text + "': " + e.getMessage(), e);
        }
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new CommandFailed(ExitCode.USAGE, message);
        }
    }
}
