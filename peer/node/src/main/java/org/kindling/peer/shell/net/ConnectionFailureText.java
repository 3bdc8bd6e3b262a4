package org.kindling.peer.shell.net;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import org.kindling.protocol.Printable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes a failed connection to people; {@link ConnectionFailure} does so for programs. */
public final class ConnectionFailureText {
    private static final int CHARACTERS_MAX = 300;

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionFailureText.class);

    private ConnectionFailureText() {}

    /** Printable, because the message may quote the other end. */
    public static String of(Throwable failure) {
        // Netty hands errors to the handlers of a connection, too.
        if (failure instanceof Error || failure.getCause() instanceof Error) {
            LOG.error("a connection has failed", failure);
        }
        return Printable.of(text(failure), CHARACTERS_MAX);
    }

    private static String text(Throwable failure) {
        return switch (ConnectionFailure.Reason.of(failure)) {
            case UNKNOWN_HOST -> "unknown host";
            case UNREACHABLE -> "no route to this host";
            case REFUSED -> "connection refused";
            case TIMEOUT -> "no answer in time";
            case PROXY_REFUSED -> "the proxy could not connect to it";
            case CLOSED -> "the other end closed the connection during the handshake";
            case TLS -> "handshake failed: " + failure.getMessage();
            case CERTIFICATE -> "its certificate is not accepted: " + certificateMessage(failure);
            case WRONG_KEY, BYPASSES_PROXY, OTHER ->
                failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
        };
    }

    private static String certificateMessage(Throwable failure) {
        if (ConnectionFailure.Reason.cause(failure, CertPathBuilderException.class) != null) {
            return "Java does not trust the authority that signed it";
        }
        CertificateException certificate = ConnectionFailure.Reason.cause(failure, CertificateException.class);
        return certificate == null ? "" : String.valueOf(certificate.getMessage());
    }
}
