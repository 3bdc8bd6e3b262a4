package org.kindling.cli.peer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.peer.shell.seed.SeedOptions;
import org.kindling.protocol.identity.Endpoint;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Sources of peers besides trackers, and the proxy for outbound connections. */
public final class SeedOption {
    private static final Pattern SOCKS5 = Pattern.compile("socks5h?://([^/@]+)/?");

    @Option(
            names = "--lan",
            description = "Find peers on the local network and be found there; needs --listen with an address on it.")
    private boolean isLan;

    @Option(
            names = "--dns-seed",
            split = Settings.LIST,
            splitSynopsisLabel = ",",
            paramLabel = "NAME[:PORT]",
            description =
                    "Domain that lists peers in DNS; PORT is that of plain address records. Several are separated by commas.")
    private @Nullable List<String> dnsSeeds;

    @Option(
            names = "--dns-server",
            paramLabel = "HOST:PORT",
            description = "DNS server for --dns-seed (default: the system's DNS server).")
    private @Nullable String dnsServer;

    @Option(
            names = "--dht",
            description = "Find peers in the BitTorrent distributed hash table (BEP 5) and be found there.")
    private boolean isDht;

    @Option(
            names = "--dht-node",
            split = Settings.LIST,
            splitSynopsisLabel = ",",
            paramLabel = "HOST:PORT",
            description =
                    "Node of the hash table to begin with, such as a running peer with --dht. Several are separated by commas.")
    private @Nullable List<String> dhtNodes;

    @Option(
            names = "--proxy",
            paramLabel = "URL",
            description =
                    "Connect through this SOCKS5 proxy only. Does not listen unless --listen is given, and does not use"
                            + " sources of peers that would bypass the proxy. Not for 'kindling host', which is public.")
    private @Nullable String proxy;

    void apply(PeerRun.Choices choices) {
        isLan = choices.isLan().orElse(isLan);
    }

    public SeedOptions seeds() {
        List<Seed> seeds = new ArrayList<>();
        if (isLan) {
            seeds.add(Seed.LAN);
        }
        for (String name : dnsSeeds == null ? List.<String>of() : dnsSeeds) {
            seeds.add(seed(name));
        }
        List<Endpoint> nodes = (dhtNodes == null ? List.<String>of() : dhtNodes)
                .stream().map(SeedOption::node).toList();
        if (isDht || !nodes.isEmpty()) {
            seeds.add(Seed.DHT);
        }
        return new SeedOptions(seeds, Optional.ofNullable(dnsServer).map(SeedOption::server), nodes);
    }

    void warnAboutIgnored(CommandSpec command) {
        if (isProxied()) {
            Stream.of("--lan", "--dht", "--dht-node", "--dns-seed", "--dns-server")
                    .forEach(option -> IgnoredOption.warn(command, option, "it would bypass --proxy"));
        } else if (dnsSeeds == null) {
            IgnoredOption.warn(command, "--dns-server", "it belongs to --dns-seed NAME");
        }
    }

    private static Endpoint node(String text) {
        return HostPort.server(text)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.USAGE,
                        "--dht-node is '" + text + "', which is not a host and a port like 192.0.2.7:7000"));
    }

    private static Seed seed(String name) {
        try {
            Seed seed = Seed.dns(name);
            if (name.indexOf(':') >= 0) {
                Endpoint.parse(name);
            }
            return seed;
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--dns-seed is '" + name
                            + "', which is not a domain name such as seed.example or seed.example:7000",
                    e);
        }
    }

    private static Endpoint server(String text) {
        return HostPort.server(text)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.USAGE,
                        "--dns-server is '" + text + "', which is not a host and a port like 192.0.2.53:53"));
    }

    public boolean isProxied() {
        return proxy != null;
    }

    public WayOut wayOut() {
        return wayOut(proxy);
    }

    /** @param proxy value of {@code --proxy}, if given */
    public static WayOut wayOut(@Nullable String proxy) {
        if (proxy == null) {
            return WayOut.DIRECT;
        }
        Matcher url = SOCKS5.matcher(proxy);
        Optional<Endpoint> endpoint = url.matches() ? HostPort.server(url.group(1)) : Optional.empty();
        return endpoint.map(WayOut::through)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.USAGE,
                        "--proxy is '" + proxy + "', which is not a SOCKS5 proxy such as socks5://127.0.0.1:9050"));
    }
}
