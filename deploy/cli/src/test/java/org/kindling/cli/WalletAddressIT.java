package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import java.net.URI;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.Patience;

/** How a phone reaches its club: a server, an authority and Chromium, each in a network namespace. */
@Tag("ui")
@Tag("interop")
final class WalletAddressIT {
    private static final int SERVER = 0;
    private static final int AUTHORITY = 1;
    private static final int PHONE = 2;

    @TempDir
    private Path directory;

    private NetworkNamespaces machines;

    @BeforeEach
    void connect() throws Exception {
        machines = NetworkNamespaces.lan(3);
    }

    @AfterEach
    void disconnect() throws Exception {
        machines.close();
    }

    @Test
    void threeCommandsLeadFromAnEmptyServerToAPaymentOverHttps() throws Exception {
        try (Pebble pebble = new Pebble(machines.on(AUTHORITY), directory, machines.address(AUTHORITY))) {
            pebble.start(machines.address(SERVER), 443, Duration.ofDays(90));
            byte[] issuer = MessageDigest.getInstance("SHA-256")
                    .digest(pebble.issuer().getPublicKey().getEncoded());
            try (Kindling server = init(pebble.options("club.test"));
                    BrowserContext browser = browser(
                            "MAP club.test " + machines.address(SERVER),
                            "--ignore-certificate-errors-spki-list="
                                    + Base64.getEncoder().encodeToString(issuer))) {
                server.ready();
                String link = invite();
                Patience.until(
                        "the server has a certificate", () -> server.story().contains("uses the new certificate"));

                Phone anna = new Phone(browser.newPage()).join(link);
                fund(anna);
                pay(anna);

                assertThat(anna.page.url()).startsWith("https://club.test/");
                assertThat(anna.page.evaluate("performance.getEntriesByType('navigation')[0].nextHopProtocol"))
                        .isEqualTo("h2");
            }
        }
    }

    /** This Chromium has no resolver for multicast DNS, so each start is told what a query from its machine finds. */
    @Test
    void aWalletMovesToTheNameAndPaysAfterTheLaptopHasGotAnotherAddress() throws Exception {
        String next = "192.168.78.77";
        try (Kindling laptop = init(List.of("--public-listen=0.0.0.0:8080"))) {
            laptop.ready();
            String link = invite();
            String url = WalletLink.parse(link).peers().get(1).text();
            String name = URI.create(url).getHost();
            try (BrowserContext browser = browser("MAP " + name + " " + resolve(name))) {
                Phone anna = new Phone(browser.newPage()).join(link);
                fund(anna);
                assertThat(anna.page.url()).startsWith(url);
            }

            machines.removeAddress(SERVER, machines.address(SERVER));
            machines.addAddress(SERVER, next);
            Patience.until(
                    "the name leads to the new address", () -> resolve(name).equals(next));

            try (BrowserContext browser = browser("MAP " + name + " " + next)) {
                Phone anna = new Phone(browser.newPage());
                anna.page.navigate(url);
                pay(anna);
            }
        }
    }

    private Kindling init(List<String> options) throws Exception {
        List<String> line = Namespaces.concat(
                List.of("init", "club", "--unit=EUR", "--no-map-port", "--json"), options.toArray(String[]::new));
        return Kindling.start(machines.on(SERVER), directory, line.toArray(String[]::new));
    }

    private String onServer(String... line) throws Exception {
        Kindling.Said said =
                Kindling.start(machines.on(SERVER), directory, line).end();
        assertThat(said.exitCode()).as(said.err()).isZero();
        return said.out().strip();
    }

    private String invite() throws Exception {
        return onServer("invite", "create", "--admin-key=club/founder.wallet", "--name=Anna", "--phone");
    }

    private void fund(Phone anna) throws Exception {
        onServer("wallet", "send", "club/founder.wallet", "--to=Anna=100", "--wait=final");
        anna.hasBalance("100.00 EUR");
    }

    private static void pay(Phone anna) {
        anna.preparePayment("club", "4", "Coffee");
        anna.tap("Pay 4.00 EUR");
        anna.isFinal("Coffee");
        anna.hasBalance("96.00 EUR");
    }

    private String resolve(String name) throws Exception {
        return Kindling.startOther(machines.on(PHONE), directory, OneShotQuery.class, name, machines.address(PHONE))
                .end()
                .json()
                .path("address")
                .asText();
    }

    /** Chromium on the phone's machine, with the storage of its last start. */
    private BrowserContext browser(String host, String... options) throws Exception {
        return Chromium.start(
                Namespaces.concat(machines.on(PHONE), Chromium.LAUNCHER.toString()),
                directory,
                Namespaces.concat(List.of("--host-resolver-rules=" + host), options));
    }
}
