package org.kindling.cli.tracker;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.tracker.TrackerOptions;
import org.kindling.tracker.front.AddressRange;
import org.kindling.tracker.front.TrustedProxies;
import picocli.CommandLine.Option;

/** Options of a tracker behind reverse proxies. */
public final class ProxyOption {
    @Option(
            names = "--trusted-proxy",
            paramLabel = "ADDRESS|CIDR",
            split = ",",
            description =
                    "Believe the headers X-Forwarded-For and Forwarded of this reverse proxy, such as 127.0.0.1 or"
                            + " 10.0.0.0/8; repeatable (default: none, every client has its source address).")
    private @Nullable List<String> proxies;

    @Option(
            names = "--proxy-protocol",
            description =
                    "Expect a PROXY header, version 1 or 2, at the begin of every HTTP connection; needs --trusted-proxy.")
    private boolean isSendingProxyHeader;

    /** The options with these proxies. */
    public TrackerOptions in(TrackerOptions options) {
        if (proxies == null && isSendingProxyHeader) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--proxy-protocol needs --trusted-proxy ADDRESS, the address from which the proxy connects");
        }
        return proxies == null
                ? options
                : options.behind(
                        new TrustedProxies(
                                proxies.stream().map(ProxyOption::range).toList()),
                        isSendingProxyHeader);
    }

    private static AddressRange range(String text) {
        try {
            return AddressRange.parse(text.strip());
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--trusted-proxy is '" + text + "': " + e.getMessage()
                            + "; it needs an address or a range, such as 127.0.0.1, ::1 or 10.0.0.0/8",
                    e);
        }
    }
}
