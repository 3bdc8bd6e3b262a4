package org.kindling.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.cli.Namespaces.nft;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.nat.PortMapping;

/**
 * A simulated internet with public hosts, and with homes behind routers, made of network namespaces. Needs root.
 *
 * <p>It has no link to the machine of the test, so its addresses can be public ones; each host and each home is in a
 * network group of its own. No router has hairpinning. All machines share one directory.
 */
public final class Homes implements AutoCloseable {

    private static final String UPLINK = "uplink";
    private static final String LAN = "lan";
    private static final String TUN = "delay";
    private static final String DELAY_TABLE = "100";
    private static final String HOME_NETWORK = "192.168.1.";
    private static final String CARRIER_NETWORK = "100.64.0.";
    private static final int FIRST_SITE = 60;
    private static final int FIRST_MACHINE = 11;
    private static final int PORT_BIT = 0x400;

    private static final String RULES = """
            table inet router {
                chain forwarded { type nat hook prerouting priority dstnat; }
                chain translated {
                    type nat hook postrouting priority srcnat;
                    meta nfproto ipv4 oifname uplink jump outbound
                }
                chain outbound { %s; }
                chain own {
                    type filter hook input priority filter;
                    iifname uplink meta l4proto != ipv6-icmp ct state new,invalid jump unsolicited
                }
                chain passing {
                    type filter hook forward priority filter;
                    iifname uplink ct state new,invalid jump opened
                    iifname uplink ct state new,invalid jump unsolicited
                }
                chain opened { ct status dnat accept; }
                chain unsolicited { %s; }
            }
            """;

    private final Namespaces namespaces = new Namespaces();
    private final List<Kindling> programs = new ArrayList<>();
    private final List<Home> homes = new ArrayList<>();
    private final List<Miniupnpd> daemons = new ArrayList<>();
    private final Path directory;
    private final String internet;
    private int nextSite = FIRST_SITE;
    private @Nullable Process delayLine;

    /** The kinds of router. Unless stated otherwise: IPv4 only, keeps ports, drops unsolicited packets silently. */
    public enum Router {
        SILENT,
        /** Answers an unsolicited SYN with RST. */
        RESETTING,
        /** Translates each TCP port to another one, the same for all destinations: {@link Homes#otherPort}. */
        OTHER_PORT,
        /** Chooses a random port for each connection. */
        RANDOM_PORTS,
        /** Has an address in 100.64.0.0/10, behind a second router that belongs to the provider. */
        TWO_LAYERS,
        /** No IPv4; a stateful firewall. */
        IPV6_ONLY,
        /** {@link #SILENT} and {@link #IPV6_ONLY} together. */
        DUAL_STACK
    }

    /** Creates an empty internet, whose commands run in this directory. */
    public Homes(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        internet = addRouter("internet");
    }

    /** The port to which {@link Router#OTHER_PORT} translates this one. */
    public static int otherPort(int port) {
        return port ^ PORT_BIT;
    }

    /** Creates the network {@code club} in the shared directory, and returns what the command prints. */
    JsonNode createClub(String... options) throws IOException {
        List<String> line = List.of("network", "create", "club", "--json", "--out=" + directory.resolve("club"));
        return CommandOutput.by(Namespaces.concat(line, options).toArray(String[]::new))
                .json();
    }

    /** Adds a machine with a public IPv4 address. */
    public Machine host() throws IOException, InterruptedException {
        int site = nextSite++;
        String name = namespaces.add("host" + site);
        plugIn(site, name);
        addIpv4(name, site + ".0.1.", 2);
        return new Machine(name, site + ".0.1.2", ipv6Prefix(site, 0) + 2);
    }

    /** Adds a machine with a public IPv4 and a public IPv6 address. */
    public Machine dualStackHost() throws IOException, InterruptedException {
        int site = nextSite;
        Machine host = host();
        addIpv6(host.name, ipv6Prefix(site, 0), 2);
        return host;
    }

    /** Adds a home with one machine. */
    public Home home(Router kind) throws IOException, InterruptedException {
        return home(kind, 1);
    }

    /** Adds a home with several machines on one LAN. All homes use the same private addresses. */
    public Home home(Router kind, int machines) throws IOException, InterruptedException {
        Home home = new Home(nextSite++, kind);
        for (int i = 0; i < machines; i++) {
            home.addMachine();
        }
        if (kind == Router.IPV6_ONLY || kind == Router.DUAL_STACK) {
            home.addIpv6();
        }
        homes.add(home);
        return home;
    }

    /** Delays each packet that crosses the internet from now on, also for later hosts and homes. */
    public void delay(Duration oneWay) throws IOException, InterruptedException {
        boolean isFirst = delayLine == null;
        if (isFirst) {
            ip(internet, "tuntap add mode tun name " + TUN);
            ip(internet, "link set dev " + TUN + " txqueuelen 10000 up");
            try (InputStream script = Homes.class.getResourceAsStream("delay.py")) {
                String text = new String(script.readAllBytes(), UTF_8);
                delayLine = new ProcessBuilder(
                                Namespaces.concat(Namespaces.in(internet), "/usr/bin/python3", "-c", text, TUN))
                        .redirectErrorStream(true)
                        .start();
            }
        }
        delayLine.getOutputStream().write((oneWay.toMillis() + "\n").getBytes(UTF_8));
        delayLine.getOutputStream().flush();
        assertThat(delayLine.inputReader(UTF_8).readLine())
                .as("answer of delay.py")
                .isEqualTo("set");
        if (isFirst) {
            ip(internet, "-4 route add default dev " + TUN + " table " + DELAY_TABLE);
            ip(internet, "-6 route add default dev " + TUN + " table " + DELAY_TABLE);
        }
    }

    /** Adds to a failure what the routers track and what the programs have said. */
    public void explain(AssertionError failure) throws IOException, InterruptedException {
        for (Home home : homes) {
            failure.addSuppressed(
                    new AssertionError("conntrack -L at " + home.publicAddress() + ":\n" + home.connections()));
        }
        for (Kindling program : programs) {
            failure.addSuppressed(new AssertionError(program.story()));
        }
    }

    /** Kills all programs that were started on the machines, and deletes the namespaces. */
    @Override
    public void close() throws InterruptedException {
        programs.forEach(Kindling::kill);
        daemons.forEach(Miniupnpd::close);
        if (delayLine != null) {
            delayLine.destroyForcibly().waitFor();
        }
        namespaces.close();
    }

    /** A public host, or a computer in a home. */
    public final class Machine {
        private final String name;
        private final String address;
        private final String ipv6Address;

        private Machine(String name, String address, String ipv6Address) {
            this.name = name;
            this.address = address;
            this.ipv6Address = ipv6Address;
        }

        /** The IPv4 address of its interface: a private one in a home. */
        public String address() {
            return address;
        }

        /** Its public IPv6 address without brackets, if it has IPv6. */
        public String ipv6Address() {
            return ipv6Address;
        }

        /** Command prefix that runs a command on this machine. */
        public List<String> on() {
            return Namespaces.in(name);
        }

        /** Starts a {@code kindling} command, which ends with the fixture at the latest. */
        public Kindling start(String... arguments) throws IOException {
            return kept(Kindling.start(on(), directory, arguments));
        }

        /** Starts another program of these tests in the same way. */
        public Kindling startOther(Class<?> program, String... arguments) throws IOException {
            return kept(Kindling.startOther(on(), directory, program, arguments));
        }

        /** Runs a {@code kindling} command and waits for its end. */
        Kindling.Said run(String... arguments) throws Exception {
            return start(arguments).end();
        }

        /** Runs a {@code kindling} command that must succeed, and returns the JSON object that it prints. */
        public JsonNode ask(String... arguments) throws Exception {
            Kindling.Said said = run(arguments);
            assertThat(said.exitCode())
                    .as("exit code of '%s', which said: %s", said.line(), said.err())
                    .isZero();
            return said.json();
        }

        /** Output of any other command, which must succeed. */
        public String exec(String... words) throws IOException, InterruptedException {
            return Namespaces.runIn(name, words);
        }

        /** The JSON at this URL, or a missing node if the request fails. Much cheaper than a command. */
        public JsonNode get(String url) throws IOException, InterruptedException {
            return Curl.get(on(), url);
        }

        /** {@link #get} of a route, such as {@code /v1/status}, of the peer with this data directory. */
        public JsonNode api(String data, String route) throws IOException, InterruptedException {
            return Curl.api(on(), directory.resolve(data), route);
        }
    }

    /** A router and the machines behind it. */
    public final class Home {
        private final List<Machine> machines = new ArrayList<>();
        private final int site;
        private final boolean hasIpv4;
        private final String router;
        /** The router that has the public address. */
        private final String edge;

        private int publicHost = 2;

        private Home(int site, Router kind) throws IOException, InterruptedException {
            this.site = site;
            hasIpv4 = kind != Router.IPV6_ONLY;
            router = addRouter("router" + site);
            edge = kind == Router.TWO_LAYERS ? addRouter("carrier" + site) : router;
            plugIn(site, edge);
            if (kind == Router.TWO_LAYERS) {
                cable(edge, LAN, router);
                ip(edge, "address add " + CARRIER_NETWORK + "1/24 dev " + LAN);
                addIpv4(router, CARRIER_NETWORK, 2);
                nft(edge, rules(Router.SILENT));
            }
            ip(router, "link add name " + LAN + " up type bridge mcast_snooping 0");
            if (hasIpv4) {
                addIpv4(edge, site + ".0.1.", publicHost);
                ip(router, "address add " + HOME_NETWORK + "1/24 dev " + LAN);
            }
            nft(router, rules(kind));
        }

        private void addMachine() throws IOException, InterruptedException {
            int number = FIRST_MACHINE + machines.size();
            String name = namespaces.add("home" + site + "-" + number);
            cable(router, "port" + number, name);
            ip(router, "link set dev port" + number + " master " + LAN);
            if (hasIpv4) {
                addIpv4(name, HOME_NETWORK, number);
            }
            machines.add(new Machine(name, HOME_NETWORK + number, ipv6Prefix(site, 1) + number));
        }

        /** Gives a home with one layer also IPv6, behind a stateful firewall. */
        public void addIpv6() throws IOException, InterruptedException {
            Homes.addIpv6(router, ipv6Prefix(site, 0), 2);
            ip(internet, "route add " + ipv6Prefix(site, 1) + "/64 via " + ipv6Prefix(site, 0) + 2);
            ip(router, "address add " + ipv6Prefix(site, 1) + "1/64 dev " + LAN + " nodad");
            for (int i = 0; i < machines.size(); i++) {
                Homes.addIpv6(machines.get(i).name, ipv6Prefix(site, 1), FIRST_MACHINE + i);
            }
        }

        /** The first machine. */
        public Machine machine() {
            return machine(0);
        }

        /** A machine, counted from 0. */
        public Machine machine(int index) {
            return machines.get(index);
        }

        /** The router itself, with its address on the LAN. Its interfaces are {@code uplink} and {@code lan}. */
        public Machine router() {
            return new Machine(router, HOME_NETWORK + 1, ipv6Prefix(site, 1) + 1);
        }

        /** The IPv4 address at which the internet sees this home. */
        public String publicAddress() {
            return site + ".0.1." + publicHost;
        }

        /** Opens a TCP port of a machine, as a member can: a provider's router in front of it stays closed. */
        public void forward(int port, Machine to) throws IOException, InterruptedException {
            nft(
                    router,
                    "add rule inet router forwarded iifname uplink meta nfproto ipv4 tcp dport %d dnat ip to %s"
                            .formatted(port, to.address));
            nft(router, "add rule inet router opened ip6 daddr %s tcp dport %d accept".formatted(to.ipv6Address, port));
        }

        /** Lets the router map ports, by this protocol only. */
        public Miniupnpd startPortMapping(PortMapping.Protocol protocol) throws IOException, InterruptedException {
            Miniupnpd daemon = new Miniupnpd(router, protocol, Files.createTempDirectory(directory, "miniupnpd-"));
            daemons.add(daemon);
            daemon.restart();
            return daemon;
        }

        /** Gives the home a new public IPv4 address, which breaks its connections silently, and returns it. */
        public String changeAddress() throws IOException, InterruptedException {
            ip(edge, "address delete " + publicAddress() + "/24 dev " + UPLINK);
            publicHost++;
            addIpv4(edge, site + ".0.1.", publicHost);
            flushConnections();
            return publicAddress();
        }

        /** The TCP connections that the router tracks, one a line. */
        private String connections() throws IOException, InterruptedException {
            return Namespaces.runIn(router, "/usr/sbin/conntrack", "-L", "-p", "tcp");
        }

        /**
         * Ends the router's entries of simultaneous opens that were not completed. Linux keeps one for two minutes,
         * which no setting shortens, and meanwhile takes new requests between its two ports for invalid.
         */
        public void expireHalfOpenPunches() throws IOException, InterruptedException {
            // An entry of the last ten seconds may still succeed. The command fails if the entry has just expired.
            if (connections().matches("(?s).* (10|\\d)?\\d SYN_SENT2 .*")) {
                Namespaces.runIn(router, "sh", "-c", "/usr/sbin/conntrack -D -p tcp --state SYN_SENT2 || true");
            }
        }

        /** Makes the routers forget all connections, as a restart does. Outbound packets create them anew. */
        public void flushConnections() throws IOException, InterruptedException {
            for (String name : List.of(router, edge)) {
                Namespaces.runIn(name, "/usr/sbin/conntrack", "--flush");
            }
        }
    }

    private static String rules(Router kind) {
        String outbound = switch (kind) {
            case OTHER_PORT -> "meta l4proto tcp masquerade to :tcp sport ^ " + PORT_BIT + "; masquerade";
            case RANDOM_PORTS -> "masquerade fully-random";
            case SILENT, RESETTING, TWO_LAYERS, IPV6_ONLY, DUAL_STACK -> "masquerade";
        };
        return RULES.formatted(
                outbound, kind == Router.RESETTING ? "meta l4proto tcp reject with tcp reset; drop" : "drop");
    }

    private Kindling kept(Kindling program) {
        programs.add(program);
        return program;
    }

    private String addRouter(String what) throws IOException, InterruptedException {
        String name = namespaces.add(what);
        Namespaces.set(name, "ipv4/ip_forward", 1);
        Namespaces.set(name, "ipv6/conf/all/forwarding", 1);
        // Without a usable link-local address a router cannot look for its neighbours.
        Namespaces.set(name, "ipv6/conf/default/accept_dad", 0);
        // Delayed packets arrive on another interface than the one that leads to their sender.
        Namespaces.set(name, "ipv4/conf/all/rp_filter", 0);
        Namespaces.set(name, "ipv4/conf/default/rp_filter", 0);
        return name;
    }

    /** Connects a host or a router to the internet. */
    private void plugIn(int site, String name) throws IOException, InterruptedException {
        String port = "site" + site;
        cable(internet, port, name);
        ip(internet, "address add " + site + ".0.1.1/24 dev " + port);
        ip(internet, "address add " + ipv6Prefix(site, 0) + "1/64 dev " + port + " nodad");
        ip(internet, "-4 rule add iif " + port + " lookup " + DELAY_TABLE);
        ip(internet, "-6 rule add iif " + port + " lookup " + DELAY_TABLE);
    }

    private static void cable(String upper, String port, String lower) throws IOException, InterruptedException {
        ip(upper, "link add name " + port + " up type veth peer name " + UPLINK + " netns " + lower);
        ip(lower, "link set dev " + UPLINK + " up");
    }

    private static void addIpv4(String name, String network, int host) throws IOException, InterruptedException {
        ip(name, "address add " + network + host + "/24 dev " + UPLINK);
        ip(name, "route replace default via " + network + 1);
    }

    private static void addIpv6(String name, String prefix, int host) throws IOException, InterruptedException {
        ip(name, "address add " + prefix + host + "/64 dev " + UPLINK + " nodad");
        ip(name, "-6 route replace default via " + prefix + 1);
    }

    /** Subnet 0 is the cable to the internet, subnet 1 the LAN. */
    private static String ipv6Prefix(int site, int subnet) {
        return "2a00:" + site + ":" + (subnet + 1) + "::";
    }

    private static void ip(String name, String line) throws IOException, InterruptedException {
        Namespaces.ip(
                Namespaces.concat(List.of("-n", name), line.split(" ", -1)).toArray(String[]::new));
    }
}
