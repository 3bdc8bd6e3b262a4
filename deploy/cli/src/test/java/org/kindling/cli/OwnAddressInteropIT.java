package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.Patience;

/** Which address and name a laptop puts into links, in network namespaces. */
@Tag("interop")
final class OwnAddressInteropIT {
    private static final int LAPTOP = 0;
    private static final int PHONE = 1;
    private static final String FIRST = "192.168.78.1";
    private static final String SECOND = "192.168.78.77";

    @TempDir
    private Path directory;

    @AutoClose
    private NetworkNamespaces lan;

    @BeforeEach
    void connect() throws Exception {
        lan = NetworkNamespaces.lan(2);
    }

    @Test
    void afterAChangeOfAddressLinksNameTheNewOneAndTheNameLeadsThere() throws Exception {
        try (Kindling peer = init()) {
            peer.ready();
            List<WalletUrl> before = link().peers();
            assertThat(before).hasSize(2).first().hasToString("http://" + FIRST + ":8080");
            assertThat(before.get(1).isLanName()).isTrue();
            String name = URI.create(before.get(1).text()).getHost();
            assertThat(resolve(name).path("address").asText()).isEqualTo(FIRST);

            lan.removeAddress(LAPTOP, FIRST);
            lan.addAddress(LAPTOP, SECOND);

            Patience.until(
                    "the name leads to the new address",
                    () -> resolve(name).path("address").asText().equals(SECOND));
            assertThat(resolve(name).path("seconds").asInt()).isBetween(1, 120);
            assertThat(link().peers()).containsExactly(new WalletUrl("http://" + SECOND + ":8080"), before.get(1));
            assertThat(run("doctor").out())
                    .contains("http://" + SECOND + ":8080 and " + before.get(1), "phones depend on this machine");
        }
    }

    @Test
    void theNameReturnsWithTheNetworkAndARivalIsReportedUntilItStops() throws Exception {
        lan.disconnect(LAPTOP);
        try (Kindling peer = init()) {
            peer.ready();
            lan.reconnect(LAPTOP);
            awaitListener(listener -> listener.has("lanUrl"));
            List<WalletUrl> urls = link().peers();
            assertThat(urls).hasSize(2);
            String name = URI.create(urls.get(1).text()).getHost();
            ip("link set lan0 down");
            ip("link set lan0 up");
            assertThat(resolve(name).path("address").asText()).isEqualTo(FIRST);

            String conflict = lan.address(PHONE) + " also answers for " + name;
            run("backup", "copy");
            Files.delete(directory.resolve("copy/options.properties")); // the copy is no validator
            try (Kindling copy =
                    Kindling.start(lan.on(PHONE), directory, "peer", "--data=copy", "--public-listen=0.0.0.0:8080")) {
                Patience.until(
                        "both report the conflict",
                        () -> peer.story().contains(conflict) && copy.story().contains(FIRST + " also answers"));
                assertThat(run("doctor").out()).contains(conflict);
            }
            awaitListener(listener -> !listener.toString().contains(conflict));
            assertThat(run("doctor").out()).contains("wallets").doesNotContain(conflict);
        }
    }

    /** The switch's cable is the first interface here, and stands for the bridge of containers. */
    @Test
    void linksAndInvitationsNameTheAddressOfTheDefaultRoute() throws Exception {
        ip("link add usb0 type veth peer name far");
        ip("addr add 192.168.1.20/24 dev usb0");
        ip("link set usb0 up");
        ip("link set far up");
        ip("route add default via 192.168.1.1");
        try (Kindling peer = init()) {
            peer.ready();

            Capsule invitation = Capsule.parse(run("invite", "create", "--admin-key=club/founder.wallet")
                    .out()
                    .strip());

            assertThat(link().peers().get(0)).hasToString("http://192.168.1.20:8080");
            assertThat(invitation.doors())
                    .extracting(door -> door.endpoint().host())
                    .containsExactly("192.168.1.20");
            assertThat(run("doctor").out()).contains("wallets").doesNotContain("cannot dial it");
        }
    }

    private Kindling init() throws Exception {
        return Kindling.start(
                lan.on(LAPTOP),
                directory,
                "init",
                "club",
                "--data=me",
                "--no-map-port",
                "--public-listen=0.0.0.0:8080",
                "--json");
    }

    private void ip(String command) throws Exception {
        Namespaces.run(Namespaces.concat(lan.on(LAPTOP), ("ip " + command).split(" ", -1)));
    }

    private Kindling.Said run(String... command) throws Exception {
        String[] line = Namespaces.concat(List.of(command), "--data=me").toArray(String[]::new);
        return Kindling.start(lan.on(LAPTOP), directory, line).end();
    }

    private void awaitListener(Predicate<JsonNode> condition) throws Exception {
        Curl.await(
                lan.on(LAPTOP),
                directory.resolve("me"),
                "/v1/wallets",
                wallets -> condition.test(wallets.path("listener")));
    }

    private WalletLink link() throws Exception {
        return WalletLink.parse(run("wallet", "link").out());
    }

    private JsonNode resolve(String name) throws Exception {
        return Kindling.startOther(lan.on(PHONE), directory, OneShotQuery.class, name, lan.address(PHONE))
                .end()
                .json();
    }
}
