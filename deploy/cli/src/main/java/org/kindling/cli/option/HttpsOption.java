package org.kindling.cli.option;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.peer.shell.acme.AcmeOptions;
import org.kindling.protocol.identity.IpAddress;
import picocli.CommandLine.Option;

/** The options with which a peer orders its own certificate. */
public final class HttpsOption {
    private static final URI LETS_ENCRYPT = URI.create("https://acme-v02.api.letsencrypt.org/directory");
    private static final String HOST_NAME = "(?=.{1,190}$)([a-z0-9][a-z0-9-]{0,62}\\.)*[a-z][a-z0-9-]{0,62}";

    @Option(
            names = "--https",
            paramLabel = "NAME",
            description = "Serve the wallet for phones at https://NAME, and obtain and renew its certificate. NAME is a"
                    + " host name or IP address at which the internet reaches port 443 of this machine.")
    private @Nullable String name;

    @Option(names = "--accept-terms", description = "Accept the terms of the certificate authority; --https needs it.")
    private boolean isAccepted;

    @Option(
            names = "--https-authority",
            paramLabel = "URL",
            description = "ACME directory of the certificate authority (default: that of Let's Encrypt).")
    private @Nullable String authority;

    @Option(
            names = "--https-authority-root",
            paramLabel = "FILE",
            description = "PEM file with the root certificate of that URL, if this machine does not trust it.")
    private @Nullable Path root;

    public boolean isGiven() {
        return name != null;
    }

    void apply(HttpsOption given) {
        given.options().ifPresent(acme -> {
            name = acme.name();
            authority = given.authority == null ? authority : given.authority;
            root = acme.root().orElse(root);
        });
        isAccepted |= given.isAccepted && name != null;
    }

    /** Fails if the options are wrong. */
    public void check() {
        options();
    }

    /** Empty without {@code --https}. */
    Optional<AcmeOptions> options() {
        if (name == null) {
            if (authority != null || root != null) {
                throw usage("the options --https-… need --https NAME");
            }
            return Optional.empty();
        }
        String host = host(name);
        URI directory = authority == null ? LETS_ENCRYPT : directory(authority);
        if (authority == null && !isInInternet(host)) {
            throw usage("--https is '" + name + "', which the internet cannot reach; name the public address or host"
                    + " name of this machine, or serve a local network with --public-listen 0.0.0.0:8080 instead");
        }
        if (!isAccepted) {
            throw usage("--https orders a certificate from "
                    + (authority == null
                            ? "Let's Encrypt, which publishes the name; read its terms at https://letsencrypt.org/repository/"
                            : directory + "; read its terms")
                    + " and add --accept-terms");
        }
        return Optional.of(new AcmeOptions(host, directory, Optional.ofNullable(root)));
    }

    /** Also takes the URL that members will use. */
    private static String host(String typed) {
        String host = typed.strip()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^https://", "")
                .replaceFirst("\\.?/?$", "")
                .replaceFirst("^\\[(.*)]$", "$1");
        return IpAddress.parse(host)
                .filter(address -> !address.isUnspecified())
                .map(IpAddress::text)
                .or(() -> Optional.of(host).filter(text -> text.matches(HOST_NAME)))
                .orElseThrow(() -> usage("--https is '" + typed
                        + "', which is not a host name such as club.example or an IP address, without a port"));
    }

    private static boolean isInInternet(String host) {
        return IpAddress.parse(host)
                .map(IpAddress::isPublic)
                .orElseGet(() -> host.contains(".")
                        && Stream.of(".local", ".localhost", ".lan", ".internal", ".home.arpa")
                                .noneMatch(host::endsWith));
    }

    private static URI directory(String typed) {
        String message =
                "--https-authority is '" + typed + "', which is not a URL such as https://ca.example/directory";
        try {
            URI url = new URI(typed.strip());
            if (!"https".equals(url.getScheme()) || url.getHost() == null) {
                throw usage(message);
            }
            return url;
        } catch (URISyntaxException e) {
            throw new CommandFailed(ExitCode.USAGE, message, e);
        }
    }

    private static CommandFailed usage(String message) {
        return new CommandFailed(ExitCode.USAGE, message);
    }
}
