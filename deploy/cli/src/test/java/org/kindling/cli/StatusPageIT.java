package org.kindling.cli;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Page.GetByRoleOptions;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.tracker.Patience;

/** The status page of a peer in a browser. */
@Tag("ui")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StatusPageIT {
    /**
     * Each peer tests the connectivity of one random peer per minute, so it may take some minutes until all results
     * suffice.
     */
    private static final LocatorAssertions.ContainsTextOptions ACQUAINTANCE =
            new LocatorAssertions.ContainsTextOptions().setTimeout(600_000);

    private static final Path PICTURES = Path.of("target", "ui");
    private static final Pattern BLOCK_ACCEPTED = Pattern.compile("Block (\\d+) accepted.*");
    private static final Pattern LOST_CONNECTION = Pattern.compile(
            ".*net::ERR_(CONNECTION_(REFUSED|RESET)|INCOMPLETE_CHUNKED_ENCODING|EMPTY_RESPONSE|SOCKET_NOT_CONNECTED).*");

    @AutoClose
    private TestNetwork network;

    @AutoClose
    private BrowserPage browserPage;

    private DevAccount account;

    @BeforeAll
    void startThreeMiners(@TempDir Path directory) throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(60_000);
        network = Networks.mined(directory);
        account = new DevAccount(network.spec());
        network.startTracker();
        for (String name : List.of("a", "b", "c")) {
            network.peer(name).start(network.entrance() + " --mine");
        }
        browserPage = new BrowserPage();
    }

    @AfterEach
    void assertNoBrowserErrors() {
        List<String> complaints = browserPage.complaints();
        browserPage.reset();
        assertThat(complaints).isEmpty();
    }

    @Test
    void heightRisesAndEveryBlockIsLogged() throws Exception {
        Page page = open("a");
        long before = shownHeight(page);

        page.waitForCondition(() -> shownHeight(page) > before + 1);

        page.waitForCondition(() -> lastListedHeight(page) > before + 1);
        Locator newest = rows(page, "Newest blocks").first().getByRole(AriaRole.LINK);
        assertThat(newest).hasText(Pattern.compile("\\d+"));
        long listed = Long.parseLong(newest.textContent());
        assertThat(newest).hasAttribute("href", Pattern.compile("#block/[0-9a-f]{64}"));
        assertThat(listed).isGreaterThan(before);
        assertThat(rows(page, "Newest blocks").first()).containsText(Pattern.compile("available|justified|final"));
    }

    @Test
    void linksAndSourcesOfPeersAreListed() throws Exception {
        Page page = open("a");

        assertThat(row(page, "Links", shortNode("b"))).isVisible();
        assertThat(row(page, "Links", shortNode("c"))).isVisible();
        assertThat(row(page, "Ways to find peers", network.tracker())).containsText("tracker");
        assertThat(row(page, "Ways to find peers", "remembered peers")).isVisible();
        assertThat(page.getByText("Can the tracker be lost now?"))
                .containsText("yes: no tracker is needed any more", ACQUAINTANCE);
        assertThat(page.getByRole(AriaRole.STATUS)).hasText("✓ Ready");
        assertThat(page.getByRole(AriaRole.HEADING, new GetByRoleOptions().setLevel(1)))
                .containsText("hamlet");
    }

    @Test
    void anOpenListOfBlocksFollowsTheChain() throws Exception {
        Page page = open("a");
        long before = shownHeight(page);
        page.locator("#all-blocks").click();
        Locator newest = page.locator("#items a").first();
        long first = Math.max(before, Long.parseLong(newest.textContent()));

        page.waitForCondition(() -> Long.parseLong(newest.textContent()) > first);
    }

    @Test
    void waitingTransactionIsListedUntilItIsInABlock() throws Exception {
        long nonce = account.nextNonce(network.peer("a"));
        Transaction late = account.payment(nonce + 1, 25);
        Transaction early = account.payment(nonce, 4);
        Page page = open("a");
        assertThat(row(page, "Waiting transactions", "None")).isVisible();

        network.peer("b").api().submit(late);

        Locator waiting = row(page, "Waiting transactions", late.id().hex().substring(0, 8));
        assertThat(waiting).containsText("pays 25 to ");
        network.peer("a").api().submit(early);
        assertThat(waiting).hasCount(0);
        assertThat(row(page, "Waiting transactions", "None")).isVisible();
        assertThat(page.getByRole(AriaRole.LOG)).containsText("was handed in here");
        assertThat(page.getByRole(AriaRole.LOG)).containsText(Pattern.compile("accepted.*, [12] transactions?"));
    }

    @Test
    void stoppedPeerIsRemovedFromTheLinks() throws Exception {
        TestPeer neighbour = network.peer("passer-by").spawnAsNew("--mine");
        String node = shortNode("passer-by");
        Page page = open("a");
        assertThat(row(page, "Links", node)).isVisible();

        neighbour.kill();

        assertThat(row(page, "Links", node)).hasCount(0);
        assertThat(page.getByRole(AriaRole.LOG)).containsText("Link with " + node + " closed");
        assertThat(row(page, "Links", shortNode("b"))).isVisible();
    }

    @Test
    void pageReportsAStoppedPeerAndReconnects() throws Exception {
        TestPeer peer = network.peer("mortal").spawnAsNew("--mine");
        String api = network.peer("mortal").api().base();
        Page page = open("mortal", BrowserPage.Screen.PHONE, ColorScheme.DARK);
        Locator alert = page.getByRole(AriaRole.ALERT);
        assertThat(alert).isHidden();
        long height = shownHeight(page);
        assertThat(browserPage.complaints()).isEmpty();

        peer.kill();

        assertThat(alert).containsText("The peer has not answered since");
        assertThat(page.getByRole(AriaRole.STATUS)).containsText("No answer");
        assertThat(page).hasTitle(Pattern.compile("No answer.*"));
        assertThat(page.getByRole(AriaRole.TABLE)).hasCount(4);
        assertReadableAndWithinTheScreen(page);
        picture(page, "gone-phone-dark");
        network.peer("mortal").serve(network.entrance() + " --mine --api-listen " + api.substring("http://".length()));
        assertThat(alert).isHidden();
        page.waitForCondition(() -> shownHeight(page) > height && lastListedHeight(page) > height);
        assertThat(browserPage.complaints()).allMatch(LOST_CONNECTION.asMatchPredicate());
        browserPage.reset();
    }

    @Test
    void pageWorksWithTheKeyboardAndCanBePaused() throws Exception {
        Page page = open("a");
        Locator pause = page.getByRole(AriaRole.BUTTON, new GetByRoleOptions().setName("Pause"));

        page.keyboard().press("Tab");
        assertThat(pause).isFocused();
        page.keyboard().press("Space");

        assertThat(pause).hasAttribute("aria-pressed", "true");
        long held = shownHeight(page);
        Patience.until("two more blocks", () -> network.peer("a").height() > held + 2);
        assertThat(shownHeight(page)).isEqualTo(held);
        page.keyboard().press("Space");
        page.waitForCondition(() -> shownHeight(page) > held + 2);
        page.getByText("Invite a newcomer").focus();
        page.keyboard().press("Enter");
        assertThat(page.getByText("kindling peer --join kindling:")).isVisible();
    }

    @Test
    void blocksTransactionsAndAccountsCanBeFound() throws Exception {
        Transaction payment = account.payment(account.nextNonce(network.peer("a")), 7);
        network.peer("a").api().submit(payment);
        Page page = open("a");
        Locator found = page.locator("#found");

        find(page, payment.id().hex());
        assertThat(found).containsText("Transaction " + payment.id().hex().substring(0, 8));
        assertThat(found).containsText("pays 7 to ");
        assertThat(found.getByRole(AriaRole.LIST)).containsText(Pattern.compile("✓ In a block .*\\d\\d:\\d\\d:\\d\\d"));
        assertThat(found.getByRole(AriaRole.LIST)).containsText("no validators, so never final");
        found.getByText("kd1").first().click();
        assertThat(found).containsText("Balance");
        find(page, "1");
        assertThat(found).containsText("Block 1");
        page.goBack();
        assertThat(found).containsText("Balance");
        find(page, "<b>unknown</b>");
        assertThat(found).containsText("Not found");
        found.getByText("Close").click();
        assertThat(found).isHidden();
        browserPage.reset();
    }

    @Test
    void chartsDescribeTheLastHourInWords() throws Exception {
        Page page = open("a");

        assertThat(chart(page, "New blocks in the last 10 minutes: [1-9].*")).isVisible();
        assertThat(chart(page, "Links in the last 10 minutes: now [2-9], at least 0.*"))
                .isVisible();
        assertThat(page.locator("#new-blocks-value")).hasText(Pattern.compile("[1-9]\\d*"));
        assertThat(page.locator("#new-blocks-chart path")).hasAttribute("d", Pattern.compile("M.*V.*"));
    }

    @Test
    void peersAreAddedDisconnectedAndBannedWithTheToken() throws Exception {
        network.peer("managed").serve("--network ~/hamlet");
        String address = "127.0.0.1:" + stored("managed", "listen.port");
        Page page = open("a");
        page.getByText("Manage peers").click();
        Locator outcome = page.locator("#done");

        page.getByLabel("Address of a peer").fill(address);
        page.keyboard().press("Enter");
        assertThat(outcome).containsText("Enter the API token first");
        page.getByLabel("API token").fill(stored("a", "api.token"));
        page.getByLabel("Address of a peer").press("Enter");
        assertThat(outcome).containsText(address + " is dialled now");
        Locator link = row(page, "Links", shortNode("managed"));
        link.getByRole(AriaRole.LINK).click();
        page.getByRole(AriaRole.BUTTON, new GetByRoleOptions().setName("Disconnect"))
                .click();

        assertThat(outcome).containsText("is disconnected");
        assertThat(link).hasCount(0);
        Locator ban = row(page, "Bans", "disconnected on the status page");
        ban.getByRole(AriaRole.BUTTON).click();
        assertThat(ban).hasCount(0);
        assertThat(outcome).containsText("is lifted");
    }

    /** As the page shows it. */
    private String shortNode(String peer) throws IOException {
        return network.peer(peer).status().path("node").asText().substring(0, 8);
    }

    private String stored(String peer, String file) throws IOException {
        return Files.readString(network.peer(peer).directory().resolve(file)).strip();
    }

    private static Locator chart(Page page, String words) {
        return page.getByRole(AriaRole.IMG, new GetByRoleOptions().setName(Pattern.compile(words)));
    }

    private static void find(Page page, String text) {
        page.getByRole(AriaRole.SEARCHBOX).fill(text);
        page.keyboard().press("Enter");
    }

    @Test
    void capsuleCanBeCopied() throws Exception {
        Page page = open("a");
        page.context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
        page.getByText("Invite a newcomer").click();

        page.getByRole(AriaRole.BUTTON, new GetByRoleOptions().setName("Copy")).click();

        assertThat(page.getByRole(AriaRole.BUTTON, new GetByRoleOptions().setName("Copied")))
                .isVisible();
        assertThat(page.evaluate("navigator.clipboard.readText()").toString())
                .isEqualTo(page.locator("#capsule").textContent())
                .startsWith("kindling peer --join kindling:");
    }

    @Test
    void longWordsWrapAndNextAttemptIsRelative() throws Exception {
        Page page = open("a");
        Locator name = row(page, "Ways to find peers", "remembered peers").getByText("remembered peers");

        page.waitForCondition(() -> page.locator("#sources").textContent().contains("in "));

        assertThat(name).hasCSS("overflow-wrap", "break-word");
        assertThat(page.locator("#sources td[data-name='Next attempt']").allTextContents())
                .isNotEmpty()
                .allMatch(text -> text.matches("|now|in [0-9]+ (s|min|h)"));
    }

    @Test
    void textStaysSelectedWhileItsTableChanges() throws Exception {
        Page page = open("a");
        Locator table = page.locator("#sources");
        row(page, "Ways to find peers", network.tracker())
                .getByText(network.tracker())
                .selectText();
        String before = table.textContent();

        assertThat(table).not().hasText(before);

        assertThat(page.evaluate("getSelection().toString()").toString()).contains(network.tracker());
    }

    @ParameterizedTest
    @CsvSource({"DESKTOP, LIGHT", "DESKTOP, DARK", "PHONE, LIGHT", "PHONE, DARK"})
    void pageIsReadableAndFitsTheScreen(BrowserPage.Screen screen, ColorScheme scheme) throws Exception {
        Page page = open("a", screen, scheme);
        assertThat(row(page, "Links", shortNode("b"))).isVisible();
        assertThat(row(page, "Links", shortNode("c"))).isVisible();
        long nonce = account.nextNonce(network.peer("a"));
        network.peer("a").api().submit(account.payment(nonce + 1, 5));
        assertThat(row(page, "Waiting transactions", "pays 5 to ")).isVisible();
        page.getByText("Invite a newcomer").click();
        assertThat(page.getByText("kindling peer --join kindling:")).isVisible();
        page.waitForCondition(() -> lastListedHeight(page) > 0);

        assertReadableAndWithinTheScreen(page);

        picture(page, screen + "-" + scheme);
        network.peer("a").api().submit(account.payment(nonce, 5));
        assertThat(row(page, "Waiting transactions", "None")).isVisible();
    }

    private Page open(String peer) throws Exception {
        return open(peer, BrowserPage.Screen.DESKTOP, ColorScheme.LIGHT);
    }

    /** Opens the page of a peer and waits until it shows that the peer is ready. */
    private Page open(String peer, BrowserPage.Screen screen, ColorScheme scheme) throws Exception {
        Page page = browserPage.open(network.peer(peer).api().base(), screen, scheme);
        assertThat(page.getByRole(AriaRole.STATUS)).hasText("✓ Ready");
        return page;
    }

    private static long shownHeight(Page page) {
        return Long.parseLong(page.locator("#height").textContent());
    }

    /** Height of the newest block in the list of events; 0 if there is none. */
    private static long lastListedHeight(Page page) {
        return page.locator("#events li span").allTextContents().stream()
                .map(BLOCK_ACCEPTED::matcher)
                .filter(words -> words.matches())
                .mapToLong(words -> Long.parseLong(words.group(1)))
                .max()
                .orElse(0);
    }

    private static Locator rows(Page page, String table) {
        return page.getByRole(AriaRole.TABLE, new GetByRoleOptions().setName(table))
                .locator("tbody")
                .getByRole(AriaRole.ROW);
    }

    private static Locator row(Page page, String table, String words) {
        return rows(page, table).filter(new Locator.FilterOptions().setHasText(words));
    }

    private static void assertReadableAndWithinTheScreen(Page page) {
        PageReadability pageReadability = PageReadability.of(page);
        assertThat(pageReadability.textsSeen()).isGreaterThan(50);
        assertThat(pageReadability.tooFaint())
                .as("texts with too little contrast")
                .isEmpty();
        assertThat(pageReadability.beyondTheEdge())
                .as("elements that stick out")
                .isEmpty();
        assertThat(pageReadability.scrollsSideways()).isFalse();
    }

    private static void picture(Page page, String name) {
        page.screenshot(new Page.ScreenshotOptions()
                .setFullPage(true)
                .setPath(PICTURES.resolve(name.toLowerCase(Locale.ROOT) + ".png")));
    }
}
