package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.Homes.Home;
import org.kindling.cli.Homes.Machine;
import org.kindling.cli.Homes.Router;
import org.kindling.tracker.Patience;

/** Members behind real NAT routers and firewalls, none of which lets a connection in. Needs root. */
@Tag("interop")
final class HolePunchingInteropIT {
    private static final String NFT = "/usr/sbin/nft";
    private static final String TRACKER_PORT = "7070";

    @TempDir
    Path directory;

    private record Member(String data, Machine machine, int port) {
        Kindling start(String... more) throws Exception {
            List<String> line =
                    new ArrayList<>(List.of("peer", "--data", data, "--listen", "0.0.0.0:" + port, "--json"));
            line.addAll(List.of(more));
            return machine.start(line.toArray(String[]::new));
        }

        /** How each of its links came about. */
        List<String> links() throws Exception {
            List<String> origins = new ArrayList<>();
            for (JsonNode link : machine.api(data, "/v1/peers").path("peers")) {
                origins.add(link.path("origin").asText());
            }
            return origins;
        }

        void awaitLinks(int count) throws Exception {
            Patience.until(data + " has " + count + " links", () -> links().size() >= count);
        }

        /** The record of a neighbour is checked after the link has opened, and only then remembered. */
        void awaitRemembered(int count) throws Exception {
            Patience.until(
                    data + " remembers " + count + " neighbours",
                    () -> machine.api(data, "/v1/peers/known")
                                    .findValues("lastLinked")
                                    .size()
                            >= count);
        }
    }

    @Test
    void invitedMembersLinkAndMeetAgainWithoutTheTracker() throws Exception {
        inHomes(homes -> {
            Machine host = homes.host();
            Home shared = homes.home(Router.SILENT, 2);
            Member founder = new Member("founder", shared.machine(0), 7001);
            Member housemate = new Member("housemate", shared.machine(1), 7002);
            Home distant = homes.home(Router.RESETTING);
            Member remote = new Member("remote", distant.machine(), 7003);
            homes.delay(Duration.ofMillis(20));
            Kindling tracker = host.start("tracker", "--listen", "0.0.0.0:" + TRACKER_PORT, "--json");
            String url = "http://" + host.address() + ":" + TRACKER_PORT;
            String invitation = invitationForTwo(homes, url);
            tracker.ready();
            String[] founding = {"--network", "club", "--validator", "club/validator-1.wallet", "--tracker", url};
            List<Kindling> peers = new ArrayList<>(List.of(founder.start(founding)));
            peers.get(0).ready();

            peers.add(housemate.start("--join", invitation));
            peers.get(1).ready();
            peers.add(remote.start("--join", invitation));
            peers.get(2).ready();

            remote.awaitLinks(2);
            housemate.awaitLinks(2);
            assertThat(remote.links()).allMatch(origin -> origin.startsWith("punched"));
            assertThat(housemate.links()).contains("local-network");

            for (Member member : List.of(founder, housemate, remote)) {
                member.awaitRemembered(2);
            }
            tracker.kill();
            for (Kindling peer : peers) {
                peer.interrupt();
            }
            peers.addAll(List.of(founder.start(founding), housemate.start(), remote.start()));
            peers.get(peers.size() - 1).ready();

            Patience.until("remote has 2 links again", () -> {
                distant.expireHalfOpenPunches();
                return remote.links().size() >= 2;
            });
            housemate.awaitLinks(2);
            assertThat(remote.links()).contains("punched-by-clock");
        });
    }

    @Test
    void anInvitationWorksThroughIpv6FirewallsAndNamesNatWhereNothingDoes() throws Exception {
        inHomes(homes -> {
            Machine host = homes.dualStackHost();
            Home home = homes.home(Router.RANDOM_PORTS);
            home.addIpv6();
            Member founder = new Member("founder", home.machine(), 7001);
            Member modern = new Member("modern", homes.home(Router.IPV6_ONLY).machine(), 7002);
            Member blocked = new Member("blocked", homes.home(Router.RESETTING).machine(), 7003);
            Kindling tracker = host.start("tracker", "--listen", "[::]:" + TRACKER_PORT, "--json");
            String ipv4 = "http://" + host.address() + ":" + TRACKER_PORT;
            String ipv6 = "http://[" + host.ipv6Address() + "]:" + TRACKER_PORT;
            String invitation = invitationForTwo(homes, ipv4, ipv6);
            tracker.ready();
            founder.start(
                            "--network",
                            "club",
                            "--validator",
                            "club/validator-1.wallet",
                            "--tracker",
                            ipv4,
                            "--tracker",
                            ipv6)
                    .ready();

            Kindling refused = blocked.start("--join", invitation);
            modern.start("--join", invitation).ready();

            modern.awaitLinks(1);
            assertThat(modern.links()).containsExactly("punched-by-tracker");
            Kindling.Said said = refused.end();
            assertThat(said.exitCode()).isNotZero();
            assertThat(said.out() + said.err()).contains("NAT routers let no connection through", "forward");

            Member remedy = new Member("remedy", host, 7004);
            remedy.start("--join", invitation).ready();
            remedy.awaitLinks(1);
        });
    }

    /** Each refusal renews a router's closed entry for 10 s, and that must be gone at the next rendezvous. */
    @Test
    void aRefusedPunchLetsTheRoutersForgetItBeforeTheNextRendezvous() throws Exception {
        inHomes(homes -> {
            Machine caller = homes.home(Router.SILENT).machine();
            Home refusing = homes.home(Router.RESETTING);
            homes.delay(Duration.ofMillis(100));
            refusing.router().exec(NFT, "insert rule inet router unsolicited tcp flags syn counter");

            caller.startOther(PunchProgram.class, refusing.publicAddress()).end();

            String chain = refusing.router().exec(NFT, "--json", "list chain inet router unsolicited");
            assertThat(new ObjectMapper().readTree(chain).findValue("packets").asInt())
                    .as("requests in 3 s, with round trips of 200 ms or more")
                    .isBetween(1, 16);
        });
    }

    private void inHomes(ThrowingConsumer<Homes> test) throws Exception {
        try (Homes homes = new Homes(directory)) {
            try {
                test.accept(homes);
            } catch (AssertionError failure) {
                homes.explain(failure);
                throw failure;
            }
        }
    }

    private static String invitationForTwo(Homes homes, String... trackers) throws Exception {
        List<String> options = new ArrayList<>(List.of("--profile=private", "--invite=2"));
        for (String tracker : trackers) {
            options.add("--tracker=" + tracker);
        }
        return homes.createClub(options.toArray(String[]::new))
                .findValue("invitation")
                .asText();
    }
}
