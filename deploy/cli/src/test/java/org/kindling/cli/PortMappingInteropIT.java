package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.kindling.cli.Homes.Home;
import org.kindling.cli.Homes.Machine;
import org.kindling.cli.Homes.Router;
import org.kindling.peer.boundary.nat.PortMapping.Protocol;
import org.kindling.tracker.Patience;

/** Port mapping against a real daemon, on routers through which no hole can be punched. */
@Tag("interop")
final class PortMappingInteropIT {
    private static final String PORT = "7000";
    private static final Pattern GRANT = Pattern.compile("external=Optional\\[(\\S+):(\\d+)]");
    private static final String DIAL = """
            import socket, sys
            try:
                socket.create_connection((sys.argv[1], int(sys.argv[2])), float(sys.argv[3]))
                print("open")
            except OSError:
                print("closed")
            """;

    @TempDir
    private Path directory;

    private Homes homes;
    private Machine host;

    @BeforeEach
    void start() throws Exception {
        homes = new Homes(directory);
        host = homes.dualStackHost();
    }

    @AfterEach
    void stop() throws Exception {
        homes.close();
    }

    @Test
    void peersAreReachedThroughTheirMappingsUntilTheyStop() throws Exception {
        homes.createClub();
        host.start("tracker", "--listen", host.address() + ":7070", "--json").ready();
        List<Member> members = new ArrayList<>();
        for (Protocol protocol : Protocol.values()) {
            Home home = homes.home(Router.RANDOM_PORTS);
            members.add(new Member(protocol, home, home.startPortMapping(protocol)));
            startPeer(home.machine(), protocol.name(), "--map-port");
        }
        for (Member member : members) {
            member.awaitConfirmedMapping();
        }

        Machine caller = homes.home(Router.RANDOM_PORTS).machine();
        startPeer(caller, "caller", "--no-punch");
        Patience.until(
                "a peer without a mapping links to all three",
                () -> caller.api("caller", "/v1/status").path("links").asInt() == members.size());
        Miniupnpd withShortLifetime = members.get(0).daemon();
        Patience.until(
                "the mapping of PCP is renewed twice",
                () -> withShortLifetime.log().split("PCP MAP: added", -1).length > 3);

        for (Member member : members) {
            if (member.protocol() == Protocol.NAT_PMP) {
                member.home().changeAddress();
            }
            member.daemon().restart();
        }
        for (Member member : members) {
            member.awaitConfirmedMapping();
        }

        for (Member member : members) {
            member.home().machine().ask("stop", "--data", member.protocol().name(), "--json");
            assertThat(member.daemon().mappings())
                    .as("mappings by %s", member.protocol())
                    .isEmpty();
        }
    }

    /** A home with one peer, whose data directory is named after the protocol. */
    private record Member(Protocol protocol, Home home, Miniupnpd daemon) {
        void awaitConfirmedMapping() throws Exception {
            Patience.until(
                    "a mapping by " + protocol, () -> daemon.mappings().equals(List.of(forward(PORT, home.machine()))));
            Patience.until("a call back confirms the mapping by " + protocol, () -> {
                JsonNode reachability =
                        home.machine().api(protocol.name(), "/v1/discovery").path("reachability");
                return reachability.path("kind").asText().equalsIgnoreCase("mapped")
                        && reachability.at("/mapping/external").asText().equals(home.publicAddress() + ":" + PORT);
            });
        }
    }

    private void startPeer(Machine machine, String data, String option) throws Exception {
        String tracker = "http://" + host.address() + ":7070";
        machine.start(
                        "peer",
                        "--network",
                        "club",
                        "--data",
                        data,
                        "--tracker",
                        tracker,
                        "--listen",
                        "0.0.0.0:" + PORT,
                        option,
                        "--json")
                .ready();
    }

    @ParameterizedTest
    @EnumSource
    void twoMachinesGetTwoPortsAndAKilledOneGetsItsOwnAgain(Protocol protocol) throws Exception {
        Home home = homes.home(Router.RANDOM_PORTS, 2);
        Miniupnpd daemon = home.startPortMapping(protocol);
        // The peers above meet a gateway device of version 2.
        daemon.restart("-1");
        assertThat(granted(map(home.machine(0)), protocol, daemon)).isEqualTo(PORT);
        Kindling second = map(home.machine(1));
        String port = granted(second, protocol, daemon);
        assertThat(dial(home.publicAddress(), port, "30")).isEqualTo("open");

        second.kill();
        Kindling restarted = map(home.machine(1));

        assertThat(granted(restarted, protocol, daemon)).isEqualTo(port);
        assertThat(daemon.mappings())
                .containsExactlyInAnyOrder(forward(PORT, home.machine(0)), forward(port, home.machine(1)));
        restarted.interrupt();
        assertThat(daemon.mappings()).containsExactly(forward(PORT, home.machine(0)));
    }

    @Test
    void pcpOpensTheFirewallForIpv6() throws Exception {
        Home home = homes.home(Router.DUAL_STACK, 2);
        Miniupnpd daemon = home.startPortMapping(Protocol.PCP);

        Kindling program = map(home.machine());

        granted(program, Protocol.PCP, daemon);
        assertThat(dial(home.machine().ipv6Address(), PORT, "30"))
                .as(daemon.log())
                .isEqualTo("open");
        program.interrupt();
        assertThat(Namespaces.run(
                        Namespaces.concat(home.router().on(), "/usr/sbin/nft", "list chain inet router mapped_open")))
                .as(daemon.log())
                .doesNotContain(PORT);

        Machine withoutIpv4 = home.machine(1);
        withoutIpv4.exec("/usr/sbin/ip", "-4", "route", "delete", "default");
        Kindling other = map(withoutIpv4);
        granted(other, Protocol.PCP, daemon);
        assertThat(other.story()).contains("[" + withoutIpv4.ipv6Address() + "]:" + PORT);
    }

    private static Kindling map(Machine machine) throws Exception {
        return machine.startOther(MappingProgram.class, PORT, machine.address());
    }

    /** Waits for the first result, and returns the external port. */
    private static String granted(Kindling program, Protocol protocol, Miniupnpd daemon) throws Exception {
        Patience.until("a result", () -> program.story().contains("]\n") || !program.isAlive());
        Matcher grant = GRANT.matcher(program.story());
        assertThat(grant.find())
                .as("a grant in %s; the daemon said: %s", program.story(), daemon.log())
                .isTrue();
        assertThat(program.story()).contains("[" + protocol + "]");
        return grant.group(2);
    }

    private static String forward(String port, Machine to) {
        return port + " -> " + to.address() + ":" + PORT;
    }

    private String dial(String address, String port, String seconds) throws Exception {
        return host.exec("/usr/bin/python3", "-c", DIAL, address, port, seconds).strip();
    }
}
