package org.kindling.peer.shell.seed;

import io.netty.resolver.dns.DnsServerAddressStreamProvider;
import io.netty.resolver.dns.DnsServerAddresses;
import io.netty.resolver.dns.UnixResolverDnsServerAddressStreamProvider;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.InitialDirContext;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.protocol.identity.UrlHost;

/**
 * The DNS servers that this machine is configured to use, read anew for each seed.
 *
 * <p>Rationale: Netty's default provider reads them once, so that a laptop in another network would ask the servers of
 * the last one, and falls back to public servers that the operator has not chosen.
 */
record DnsServers(Path resolvConf) {
    private static final Path RESOLV_CONF = Path.of("/etc/resolv.conf");
    private static final String DOMAINS = "/etc/resolver";
    private static final int PORT = 53;
    private static final int DOMAINS_MAX = 6;
    private static final Pattern NDOTS = Pattern.compile("options.*\\sndots:([0-9]{1,2})");

    static DnsServers ofThisMachine() {
        return new DnsServers(RESOLV_CONF);
    }

    /** Blocks. Fails if no server is configured. */
    DnsServerAddressStreamProvider read() throws SeedFailure {
        try {
            if (Files.exists(resolvConf)) {
                return new UnixResolverDnsServerAddressStreamProvider(resolvConf.toString(), DOMAINS);
            }
            DnsServerAddresses servers = DnsServerAddresses.sequential(fromJdk());
            return name -> servers.stream();
        } catch (IOException | NamingException | IllegalArgumentException none) {
            throw new SeedFailure(SourceReason.NO_ANSWER, "this machine has no DNS server: " + none.getMessage());
        }
    }

    /** The names to ask for, in order, by the search domains and {@code ndots} of resolv.conf(5). Blocks. */
    List<String> searched(String name) {
        List<String> domains = List.of();
        int dotsMin = 1;
        for (String line : name.endsWith(".") ? List.<String>of() : lines()) {
            List<String> words = List.of(line.strip().split("\\s+"));
            Matcher ndots = NDOTS.matcher(line);
            if (words.get(0).matches("search|domain")) {
                domains = words.subList(1, words.size());
            } else if (ndots.lookingAt()) {
                dotsMin = Integer.parseInt(ndots.group(1));
            }
        }
        List<String> names = new ArrayList<>();
        domains.stream()
                .map(domain -> name + "." + domain)
                .takeWhile(full -> UrlHost.parse(full).isPresent())
                .limit(DOMAINS_MAX)
                .forEach(names::add);
        names.add(name.chars().filter(character -> character == '.').count() >= dotsMin ? 0 : names.size(), name);
        return names;
    }

    private List<String> lines() {
        try {
            return Files.readAllLines(resolvConf, StandardCharsets.ISO_8859_1);
        } catch (IOException none) {
            return List.of();
        }
    }

    /** For Windows, which has no such file. */
    @SuppressWarnings("JdkObsolete") // the constructor takes a Hashtable
    private static List<InetSocketAddress> fromJdk() throws NamingException {
        Hashtable<String, String> environment = new Hashtable<>();
        environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        environment.put(Context.PROVIDER_URL, "dns://");
        Object urls = new InitialDirContext(environment).getEnvironment().get(Context.PROVIDER_URL);
        return Stream.of(String.valueOf(urls).split(" "))
                .map(URI::create)
                .map(url -> address(url.getHost().replaceAll("[\\[\\]]", ""), url.getPort() < 0 ? PORT : url.getPort()))
                .toList();
    }

    /** @param ip an IP address without brackets */
    private static InetSocketAddress address(String ip, int port) {
        return new InetSocketAddress(NetUtil.createInetAddressFromIpAddressString(ip), port);
    }
}
