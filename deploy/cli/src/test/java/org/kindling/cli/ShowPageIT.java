package org.kindling.cli;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Page.GetByRoleOptions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of {@code kindling show} in a browser, with three live networks. */
@Tag("ui")
final class ShowPageIT {
    private static final Path PICTURES = Path.of("target", "ui");

    @TempDir
    private Path directory;

    private record Network(Locator panel) {
        static Network of(Page page, String name) {
            return new Network(page.locator(".network")
                    .filter(new Locator.FilterOptions()
                            .setHas(page.getByRole(
                                    AriaRole.HEADING,
                                    new GetByRoleOptions().setName(name).setExact(true)))));
        }

        void followAdvice(String cause, String button) {
            shows(cause);
            panel.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(button))
                    .click();
        }

        void shows(String text) {
            assertThat(panel).containsText(text);
        }
    }

    @Test
    void everyNetworkShowsWhatAFailureDoesToIt() throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(120_000);
        try (Kindling show = InJvm.start(directory, "show", "--peers", "5", "--json");
                BrowserPage browser = new BrowserPage()) {
            Page page = browser.open(show.ready().path("page").asText(), BrowserPage.Screen.DESKTOP, ColorScheme.DARK);
            Network server = Network.of(page, "Client-server");
            Network pure = Network.of(page, "Pure P2P");
            Network hybrid = Network.of(page, "Hybrid");
            Locator headline = page.getByRole(AriaRole.STATUS);
            assertThat(headline).containsText("The same payments in three networks");

            page.locator("#tour button").evaluate("button => { button.click(); button.click(); }");
            assertThat(headline).containsText("Hybrid is ahead");
            pure.shows("They know no member, and there is no tracker to ask");
            assertThat(pure.panel().getByRole(AriaRole.BUTTON)).hasCount(0);
            server.shows("joined: 3 of 3 who asked");
            hybrid.shows("joined: 3 of 3 who asked");
            pure.shows("joined: 0 of 3 who asked");

            press(page, "Kill servers");
            assertThat(headline).containsText("The server and the tracker are killed");
            server.shows("Accepts no payment");
            pure.shows("100%accepted");
            hybrid.shows("100%accepted");

            press(page, "Invite");
            pure.shows("joined: 0 of 3 who asked, 3 of 3 invited");
            hybrid.shows("joined: 3 of 3 who asked, 3 of 3 invited");
            server.shows("joined: 3 of 3 who asked, 0 of 3 invited");
            picture(page, "show-invited");

            press(page, "Kill 4 of 5");
            hybrid.shows("nothing final for");
            server.shows("Accepts no payment");
            picture(page, "show-killed");

            server.followAdvice("The server is down", "Restore");
            server.shows("joined: 3 of 3 who asked, 3 of 3 invited");
            server.shows("100%accepted");
            hybrid.shows("longest time without finality");
            picture(page, "show-restored");

            press(page, "Report");
            assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Payments failed");
            assertThat(browser.complaints()).isEmpty();
            assertThat(show.interrupt().exitCode()).isZero();
        }
    }

    @Test
    void theServerWinsInASplitAndPureP2pWhenTheTrackerLies() throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(120_000);
        try (Kindling show = InJvm.start(directory, "show", "--peers", "4", "--json");
                BrowserPage browser = new BrowserPage()) {
            Page page = browser.open(show.ready().path("page").asText(), BrowserPage.Screen.DESKTOP, ColorScheme.DARK);
            Network server = Network.of(page, "Client-server");
            Network pure = Network.of(page, "Pure P2P");
            Network hybrid = Network.of(page, "Hybrid");
            Locator headline = page.getByRole(AriaRole.STATUS);
            hybrid.shows("100%final");

            press(page, "Split");
            assertThat(headline).containsText("2 of 4 members are cut off");
            hybrid.shows("2 of 4 validators are together");
            hybrid.shows("100%accepted0%final");
            server.shows("Better at finality");

            press(page, "Double spend");
            server.shows("Accepted only one payment");
            pure.shows("Accepted both payments");
            hybrid.shows("Accepted both payments");

            pure.followAdvice("Each side of the split has seen only one", "Restore");
            pure.shows("Accepted both, undid one");
            hybrid.shows("Accepted both, undid one");
            server.shows("Accepted only one payment");

            press(page, "Lying tracker");
            pure.shows("✓ 3 of 3 joined");
            assertThat(headline).containsText("got false addresses");
            assertThat(hybrid.panel().locator(".verdict")).hasText("✕ 0 of 3 joined");
            hybrid.shows("They know only the tracker, which names false peers");

            press(page, "Kill servers");
            server.shows("The server is down, and has the only ledger");
            press(page, "Newcomers");
            server.shows("The server is down, and is the only way in");
            hybrid.followAdvice("They know only the tracker, which is down", "Invite");
            assertThat(headline).containsText("3 newcomers join by invitation");
            pure.shows("✓ 3 of 3 joined");
            hybrid.shows("✓ 3 of 3 joined");
            assertThat(browser.complaints()).isEmpty();
            assertThat(show.interrupt().exitCode()).isZero();
        }
    }

    @Test
    void homesMeetOnlyAtTheTrackerAndGoOnWithoutIt() throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(120_000);
        try (Kindling show = InJvm.start(directory, "show", "--homes", "--peers", "4", "--json");
                BrowserPage browser = new BrowserPage()) {
            Page page = browser.open(show.ready().path("page").asText(), BrowserPage.Screen.DESKTOP, ColorScheme.DARK);
            Network pure = Network.of(page, "Pure P2P");
            Network hybrid = Network.of(page, "Hybrid");

            assertThat(page.getByText("Routers are simulated")).isVisible();
            hybrid.shows("6 links, 6 punched");

            press(page, "Kill servers");
            hybrid.shows("Payments go on");
            hybrid.shows("6 links, 6 punched");
            pure.shows("The homes cannot meet");
            pure.shows("nothing final for");
            pure.shows("0 links");
            pure.shows("Start with --homes --reachable 1");

            assertThat(browser.complaints()).isEmpty();
            assertThat(show.interrupt().exitCode()).isZero();
        }
    }

    @Test
    void aServerSendsACopyToEachMemberAndIsKilledHalfway() throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(120_000);
        try (Kindling show = InJvm.start(directory, "show", "--peers", "5", "--json");
                BrowserPage browser = new BrowserPage()) {
            Page page = browser.open(show.ready().path("page").asText(), BrowserPage.Screen.DESKTOP, ColorScheme.DARK);
            Network server = Network.of(page, "Client-server");
            Locator headline = page.getByRole(AriaRole.STATUS);
            assertThat(headline).containsText("The same payments in three networks");

            press(page, "Send file");
            assertThat(headline).containsText("The origin of the file is killed");
            assertThat(headline).containsText("Client-server: members cannot get the rest from each other");
            server.shows("✕ 0 of 4 have the file");
            assertThat(server.panel()).containsText(Pattern.compile("(49|[5-9]\\d)%received"));
            picture(page, "show-file");

            press(page, "Restore");
            server.shows("✓ All 4 have it");
            server.shows("100%received4.0 copies");
            for (String name : List.of("Pure P2P", "Hybrid")) {
                Network peers = Network.of(page, name);
                peers.shows("✓ All 4 have it");
                // The bytes of the last moment before a kill are not counted.
                assertThat(peers.panel()).containsText(Pattern.compile("100%received(0\\.9|[1-3]\\.\\d) copies"));
            }

            press(page, "Report");
            assertThat(page.getByRole(AriaRole.DIALOG)).containsText("16.0 MiB (4.0 copies)");
            assertThat(browser.complaints()).isEmpty();
            Kindling.Said ended = show.interrupt();
            assertThat(ended.exitCode()).isZero();
            assertThat(ended.err())
                    .contains("server: 0 of 4 have the file; the origin ")
                    .containsPattern("hybrid: . of 4 have the file");
        }
    }

    @Test
    void aTabPaysWhileAllAreKilledAndIsSettledExactly() throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(120_000);
        try (Kindling show = InJvm.start(directory, "show", "--peers", "4", "--json");
                BrowserPage browser = new BrowserPage()) {
            Page page = browser.open(show.ready().path("page").asText(), BrowserPage.Screen.DESKTOP, ColorScheme.DARK);
            Network server = Network.of(page, "Client-server");
            List<Network> peers = List.of(Network.of(page, "Pure P2P"), Network.of(page, "Hybrid"));
            peers.forEach(network -> network.shows("100%final"));

            press(page, "Blackout");
            server.shows("✕ Accepts no purchase");
            for (Network network : peers) {
                network.shows("✓ The tab still pays");
                assertThat(network.panel()).containsText(Pattern.compile("\\d\\dpurchases0refused.*settled 0"));
                assertThat(network.panel().getByRole(AriaRole.IMG))
                        .hasAccessibleName(Pattern.compile("0 of 4 members"));
            }
            picture(page, "show-blackout");

            press(page, "Restore");
            for (Network network : peers) {
                network.shows("✓ Settled exactly");
                assertThat(network.panel()).containsText(Pattern.compile("sold for (\\d+), settled \\1(?!\\d)"));
            }
            assertThat(page.getByRole(AriaRole.STATUS)).containsText("purchases took 1 settlement");
            server.shows("sold for 0, settled 0");
            picture(page, "show-settled");
            assertThat(browser.complaints()).isEmpty();
            assertThat(show.interrupt().exitCode()).isZero();
        }
    }

    @Test
    void aCensoredPayerNeedsOneHonestValidatorAndAllNeedTheVotes() throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(120_000);
        try (Kindling show = InJvm.start(directory, "show", "--peers", "4", "--json");
                BrowserPage browser = new BrowserPage()) {
            Page page = browser.open(show.ready().path("page").asText(), BrowserPage.Screen.DESKTOP, ColorScheme.DARK);
            Network server = Network.of(page, "Client-server");
            Network hybrid = Network.of(page, "Hybrid");
            Locator headline = page.getByRole(AriaRole.STATUS);
            assertThat(headline).containsText("The same payments in three networks");

            press(page, "Censor");
            hybrid.shows("✓ The payer gets through");
            server.shows("✕ The payer is shut out");
            hybrid.followAdvice("the turn of an honest validator", "Censor");
            assertThat(headline).containsText("The server and 3 of 4 validators leave out one payer");
            press(page, "Censor");
            assertThat(hybrid.panel()).containsText(Pattern.compile("shut out.*\\D0final([5-9]|\\d\\d+)waiting"));
            hybrid.followAdvice("No honest validator is left", "Restore");
            hybrid.shows("✓ The payer has caught up");
            server.shows("✓ The payer has caught up");

            press(page, "Withhold votes");
            hybrid.shows("nothing final for");
            hybrid.followAdvice("2 of 4 validators do not vote", "Restore");
            hybrid.shows("longest time without finality");
            assertThat(browser.complaints()).isEmpty();
            assertThat(show.interrupt().exitCode()).isZero();
        }
    }

    /** The page of {@code kindling up} shows what people do, and its buttons act on the real network. */
    @Test
    void theNetworkOfUpHasThePageToo() throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(120_000);
        try (Kindling up = InJvm.start(directory, "up", "--peers", "4", "--data", "net", "--json");
                BrowserPage browser = new BrowserPage()) {
            Page page = browser.open(up.ready().path("page").asText(), BrowserPage.Screen.DESKTOP, ColorScheme.LIGHT);
            Network network = Network.of(page, "Hybrid");
            network.shows("no payments at the moment");

            String payee = InJvm.ask(directory, "wallet", "address", "net/dev-2.wallet", "--json")
                    .path("address")
                    .asText();
            InJvm.ask(
                    directory,
                    "wallet",
                    "send",
                    "net/dev-1.wallet",
                    "--to",
                    payee + "=5",
                    "--data",
                    "net/peer-1",
                    "--json");
            press(page, "Report");
            assertThat(page.getByRole(AriaRole.DIALOG)).containsText("0 of 1 (0.0 %)");
            page.keyboard().press("Escape");

            press(page, "Newcomers");
            network.shows("joined: 3 of 3 who asked");
            press(page, "Kill 4 of 5");
            assertThat(page.getByRole(AriaRole.IMG, new GetByRoleOptions().setName("Hybrid: 2 of 7 members connected")))
                    .isVisible();
            press(page, "Restore");
            assertThat(page.getByRole(AriaRole.IMG, new GetByRoleOptions().setName("Hybrid: 7 of 7 members connected")))
                    .isVisible();
            assertThat(browser.complaints()).isEmpty();
            assertThat(up.interrupt().exitCode()).isZero();
        }
    }

    private static void press(Page page, String name) {
        page.locator("#controls")
                .getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name))
                .click();
    }

    private static void picture(Page page, String name) {
        page.screenshot(new Page.ScreenshotOptions().setPath(PICTURES.resolve(name + ".png")));
    }
}
