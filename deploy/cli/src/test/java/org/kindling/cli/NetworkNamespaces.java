package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.kindling.cli.Namespaces.ip;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Simulated machines on one switch: network namespaces, each connected to a hub namespace that can disconnect it.
 *
 * <p>On a {@link #lan} the only route is that to the other machines. Rationale: a feature that works there needs no
 * router, no default route and no multicast route. On an {@link #internet} every address is one hop away, so that the
 * machines can be in as many network groups as a test needs.
 */
final class NetworkNamespaces implements AutoCloseable {
    private static final String CABLE = "lan0";
    private static final String INNER = "inner";
    private static final String BRIDGE = "br0";
    private static final String DESK_PORT = "desk";
    private static final int DESK_HOST = 250;
    /** In the address block for benchmarks (RFC 2544), which is not routed. Each test process uses its own part. */
    private static final String DESK_NETWORK = "198.%d.%d."
            .formatted(
                    18 + ProcessHandle.current().pid() / 256 % 2,
                    ProcessHandle.current().pid() % 256);

    private final Namespaces namespaces = new Namespaces();
    private final List<List<String>> addresses;
    private final String hub = namespaces.name("switch");
    private boolean hasDesk;

    private NetworkNamespaces(List<List<String>> addresses) {
        this.addresses = addresses;
    }

    /** Creates machines on one local network. Needs root and iproute2, and fails with a message without them. */
    static NetworkNamespaces lan(int count) throws IOException, InterruptedException {
        List<List<String>> addresses = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            addresses.add(List.of("192.168.78." + (i + 1)));
        }
        return lan(addresses);
    }

    /** Creates machines with these IPv4 and IPv6 addresses on one local network. */
    static NetworkNamespaces lan(List<List<String>> addresses) throws IOException, InterruptedException {
        return new NetworkNamespaces(addresses).laid(machine -> {});
    }

    /**
     * Creates machines with these addresses; each connects from its first one. The test can reach them at {@link
     * #desk}. Needs root and iproute2, and fails with a message without them.
     */
    static NetworkNamespaces internet(List<List<String>> addresses) throws IOException, InterruptedException {
        NetworkNamespaces machines = new NetworkNamespaces(addresses);
        return machines.laid(machines::addDefaultRoute);
    }

    /** Creates machines on an {@link #internet}, each in its own network group. */
    static NetworkNamespaces apart(int count) throws IOException, InterruptedException {
        return internet(IntStream.range(0, count)
                .mapToObj(machine -> List.of(60 + machine + ".0.1.1"))
                .toList());
    }

    /** Configures a connected machine for one kind of network. */
    @FunctionalInterface
    private interface Finish {
        void to(int machine) throws IOException, InterruptedException;
    }

    private NetworkNamespaces laid(Finish finish) throws IOException, InterruptedException {
        boolean isLaid = false;
        try {
            createHub();
            for (int machine = 0; machine < addresses.size(); machine++) {
                connect(machine);
                finish.to(machine);
            }
            isLaid = true;
            return this;
        } finally {
            if (!isLaid) {
                close();
            }
        }
    }

    private void createHub() throws IOException, InterruptedException {
        namespaces.add("switch");
        ip("-n", hub, "link", "add", BRIDGE, "type", "bridge");
        ip("-n", hub, "link", "set", BRIDGE, "up");
    }

    private void connect(int machine) throws IOException, InterruptedException {
        String name = namespaces.add("m" + machine);
        ip("-n", hub, "link", "add", port(machine), "type", "veth", "peer", "name", CABLE, "netns", name);
        ip("-n", hub, "link", "set", port(machine), "master", BRIDGE, "up");
        ip("-n", name, "link", "set", CABLE, "up");
        for (String address : addresses.get(machine)) {
            addAddress(machine, address);
        }
    }

    private void addDefaultRoute(int machine) throws IOException, InterruptedException {
        String name = machineName(machine);
        ip("-n", name, "route", "add", "default", "dev", CABLE);
        ip("-n", name, "addr", "add", DESK_NETWORK + (machine + 1) + "/24", "dev", CABLE);
    }

    private void connectDesk() throws IOException, InterruptedException {
        String pid = String.valueOf(ProcessHandle.current().pid());
        String leg = "kd" + pid;
        ip("-n", hub, "link", "add", DESK_PORT, "type", "veth", "peer", "name", leg, "netns", pid);
        ip("-n", hub, "link", "set", DESK_PORT, "master", BRIDGE, "up");
        ip("addr", "add", DESK_NETWORK + DESK_HOST + "/24", "dev", leg);
        ip("link", "set", leg, "up");
    }

    int count() {
        return addresses.size();
    }

    /** Address of machine {@code machine}, counted from 0. */
    String address(int machine) {
        return addresses.get(machine).get(0);
    }

    /**
     * Address at which the test reaches a machine of an {@link #internet}. The first call adds an address to the test's
     * own machine, at which Chromium aborts its requests; tests that run beside a browser use {@link Curl}.
     */
    synchronized String desk(int machine) {
        if (!hasDesk) {
            assertThatCode(this::connectDesk).doesNotThrowAnyException();
            hasDesk = true;
        }
        return DESK_NETWORK + (machine + 1);
    }

    /** Command prefix that runs a command on this machine. */
    List<String> on(int machine) {
        return Namespaces.in(machineName(machine));
    }

    /** Adds an address; an IPv6 address is usable at once, without waiting for the detection of duplicates. */
    void addAddress(int machine, String address) throws IOException, InterruptedException {
        if (address.contains(":")) {
            ip("-n", machineName(machine), "addr", "add", address + "/64", "dev", CABLE, "nodad");
        } else {
            ip("-n", machineName(machine), "addr", "add", address + "/24", "dev", CABLE);
        }
    }

    void removeAddress(int machine, String address) throws IOException, InterruptedException {
        String length = address.contains(":") ? "/64" : "/24";
        ip("-n", machineName(machine), "addr", "del", address + length, "dev", CABLE);
    }

    /**
     * Moves a machine of an {@link #internet} behind another one, its router, which translates its addresses.
     *
     * @param gateway address of the router for the machine
     * @param hosts new addresses of the machine in the same /24
     */
    void hide(int machine, int router, String gateway, List<String> hosts) throws IOException, InterruptedException {
        String inside = machineName(machine);
        String outside = machineName(router);
        ip("-n", inside, "link", "delete", CABLE);
        ip("-n", inside, "link", "add", CABLE, "type", "veth", "peer", "name", INNER, "netns", outside);
        ip("-n", inside, "link", "set", CABLE, "up");
        ip("-n", outside, "link", "set", INNER, "up");
        ip("-n", outside, "addr", "add", gateway + "/24", "dev", INNER);
        for (String host : hosts) {
            addAddress(machine, host);
        }
        ip("-n", inside, "route", "add", "default", "via", gateway);
        Namespaces.set(outside, "ipv4/ip_forward", 1);
        Namespaces.nft(outside, "add table ip nat");
        Namespaces.nft(outside, "add chain ip nat out { type nat hook postrouting priority srcnat; }");
        Namespaces.nft(outside, "add rule ip nat out oifname " + CABLE + " masquerade");
    }

    /** Disconnects a machine from the switch. */
    void disconnect(int machine) throws IOException, InterruptedException {
        ip("-n", hub, "link", "set", port(machine), "down");
    }

    /** Reconnects a machine. */
    void reconnect(int machine) throws IOException, InterruptedException {
        ip("-n", hub, "link", "set", port(machine), "up");
    }

    /** Drops all packets between these two groups of machines of an {@link #internet}, in both directions. */
    void split(List<Integer> these, List<Integer> those) throws IOException, InterruptedException {
        route("add", these, those);
    }

    /** Undoes {@link #split}. */
    void join(List<Integer> these, List<Integer> those) throws IOException, InterruptedException {
        route("delete", these, those);
    }

    private void route(String change, List<Integer> these, List<Integer> those)
            throws IOException, InterruptedException {
        for (int one : these) {
            for (int other : those) {
                ip("-n", machineName(one), "route", change, "blackhole", address(other));
                ip("-n", machineName(other), "route", change, "blackhole", address(one));
            }
        }
    }

    private static String port(int machine) {
        return "port" + machine;
    }

    private String machineName(int machine) {
        return namespaces.name("m" + machine);
    }

    /** Deletes all namespaces. Processes in them must have ended before. */
    @Override
    public void close() throws InterruptedException {
        namespaces.close();
    }
}
