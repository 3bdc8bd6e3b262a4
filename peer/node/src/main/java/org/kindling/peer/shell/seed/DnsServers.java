package org.kindling.peer.shell.seed;

import io.netty.resolver.dns.DnsServerAddressStreamProvider;
import io.netty.resolver.dns.DnsServerAddresses;
import io.netty.resolver.dns.UnixResolverDnsServerAddressStreamProvider;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Hashtable;
import java.util.List;
import java.util.stream.Stream;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.InitialDirContext;
import org.kindling.peer.boundary.SourceReason;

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
    static InetSocketAddress address(String ip, int port) {
        return new InetSocketAddress(NetUtil.createInetAddressFromIpAddressString(ip), port);
    }
}
