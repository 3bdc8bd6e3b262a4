package org.kindling.cli.option;

import java.util.Optional;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.UrlHost;
import org.kindling.tracker.gate.HostNames;

/** Host and port of an option. Unlike in an {@link Endpoint}, the port may be 0. */
public record HostPort(String host, int port) {
    public static HostPort parse(String text, String option) {
        boolean isAnyPort = text.endsWith(":0");
        return endpoint(isAnyPort ? text.substring(0, text.length() - 1) + "1" : text)
                .map(endpoint -> new HostPort(endpoint.host(), isAnyPort ? 0 : endpoint.port()))
                .orElseThrow(
                        () -> new CommandFailed(ExitCode.USAGE, option + " is '" + text + "', which is not HOST:PORT"));
    }

    /** HOST:PORT in normal form; empty for another text, such as an IPv6 address without a port. */
    public static Optional<Endpoint> endpoint(String text) {
        try {
            return Optional.of(Endpoint.parse(text))
                    .filter(endpoint -> UrlHost.parse(endpoint.toString()).isPresent());
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    /** As {@link #endpoint}, for a server that only this process looks up: its name keeps a final dot. */
    public static Optional<Endpoint> server(String text) {
        return endpoint(text).map(endpoint -> text.contains(".:") ? endpoint.absolute() : endpoint);
    }

    /** HOST[:PORT] as HOST:PORT. An IPv6 address without a port needs no brackets. */
    public static String withPort(String text, int usual) {
        String host = HostNames.bracketed(text);
        return UrlHost.parse(host).filter(named -> named.port() < 0).isPresent() ? host + ":" + usual : text;
    }
}
