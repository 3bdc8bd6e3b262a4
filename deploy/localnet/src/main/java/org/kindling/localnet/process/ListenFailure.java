package org.kindling.localnet.process;

import java.net.BindException;
import java.net.UnknownHostException;
import java.util.Optional;
import org.kindling.http.SystemResolver;

/** Explains why a socket cannot listen at an address. Rationale: Java throws one exception for all reasons. */
public final class ListenFailure {
    private static final int UNPRIVILEGED_PORT_MIN = 1_024;

    private ListenFailure() {}

    /**
     * Returns the cause and a remedy; empty if the failure has another cause.
     *
     * @param option that sets the address
     */
    public static Optional<String> message(Throwable failure, String option, String host, int port) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            boolean isUnknown = cause instanceof UnknownHostException
                    && String.valueOf(cause.getMessage()).contains(host);
            if (isUnknown && host.contains("%")) {
                return Optional.of(option + " takes no address with a zone here; use another one, or [::] for all");
            }
            if (cause instanceof BindException || isUnknown) {
                return Optional.of(message(option, host, port));
            }
        }
        return Optional.empty();
    }

    private static String message(String option, String host, int port) {
        if (!isLocal(host)) {
            return host + " is not an address of this machine; choose one that is with " + option
                    + " HOST:PORT, or 0.0.0.0 for all addresses";
        }
        String reason = port > 0 && port < UNPRIVILEGED_PORT_MIN
                ? " is in use, or needs root rights, as ports below " + UNPRIVILEGED_PORT_MIN + " do"
                : " is in use";
        return "port " + port + reason + "; choose another with " + option + " HOST:PORT, or port 0 for any free port";
    }

    private static boolean isLocal(String host) {
        return SystemResolver.addresses(host).stream().anyMatch(ip -> ip.isUnspecified() || SystemResolver.isOwn(ip));
    }
}
