package org.kindling.cli.tracker;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.tracker.TrackerOptions;
import org.kindling.tracker.tls.CertificateFiles;
import picocli.CommandLine.Option;

/** Options of a tracker that serves HTTPS itself. */
public final class CertificateOption {
    @Option(
            names = "--tls-certificate",
            paramLabel = "FILE",
            description =
                    "Serve HTTPS instead of HTTP with the certificates in this PEM file, such as fullchain.pem of certbot;"
                            + " read again when it changes (default: HTTP).")
    private @Nullable Path certificate;

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            description =
                    "PEM file with the private key of --tls-certificate, such as privkey.pem (default: the file of --tls-certificate).")
    private @Nullable Path key;

    public boolean isGiven() {
        return certificate != null;
    }

    /** The options with this certificate. */
    public TrackerOptions in(TrackerOptions options) {
        if (certificate == null && key == null) {
            return options;
        }
        if (certificate == null) {
            throw new CommandFailed(ExitCode.USAGE, "--tls-key FILE needs --tls-certificate FILE");
        }
        return options.with(new CertificateFiles(certificate, key == null ? certificate : key));
    }
}
