package org.kindling.cli.option;

import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.protocol.identity.Endpoint;

/** Host and port of an option. Unlike in an {@link Endpoint}, the port may be 0. */
public record HostPort(String host, int port) {
    public static HostPort parse(String text, String option) {
        boolean isAnyPort = text.endsWith(":0");
        try {
            Endpoint endpoint = Endpoint.parse(isAnyPort ? text.substring(0, text.length() - 1) + "1" : text);
            return new HostPort(endpoint.host(), isAnyPort ? 0 : endpoint.port());
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, option + " is '" + text + "', which is not HOST:PORT", e);
        }
    }
}
