package org.kindling.cli;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.tracker.Patience;

/** The status page of a peer with hostile texts, without answers, and for screen readers. */
@Tag("ui")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StatusPageInputIT {
    private static final String SCRIPT = "<script>document.title='executed'</script>";
    private static final String IMAGE = "<img src=x onerror=\"document.title='executed'\">";

    @AutoClose
    private TestNetwork network;

    @AutoClose
    private BrowserPage browserPage;

    private DevAccount account;

    @BeforeAll
    void startTwoMiners(@TempDir Path directory) throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(60_000);
        network = Networks.mined(directory);
        account = new DevAccount(network.spec());
        network.startTracker();
        network.peer("a").start(network.entrance() + " --mine");
        network.peer("b").start(network.entrance() + " --mine");
        browserPage = new BrowserPage();
        Patience.until("block 1 is mined", () -> network.peer("a").height() > 0);
    }

    @AfterEach
    void closePages() {
        browserPage.reset();
    }

    @Test
    void textsOfOthersAreShownAndNeverExecuted() throws Exception {
        long nonce = account.nextNonce(network.peer("a"));
        Transaction payment = account.payment(nonce, 7);
        Payload reference = new PaymentReference(payment.id(), SCRIPT).inscription();
        String content = IMAGE.repeat(Payload.Inscription.BYTES_MAX / IMAGE.length());
        Transaction record =
                account.transaction(nonce + 2, 1_000, new Payload.Inscription(Bytes.wrap(content.getBytes(UTF_8))));
        network.peer("a").api().submit(payment);
        network.peer("a").api().submit(account.transaction(nonce + 1, 7, reference));
        network.peer("a").api().submit(record);
        network.peer("a").api().ban("192.0.2.7", 60, SCRIPT);
        Page page = open(ColorScheme.LIGHT);
        Locator found = page.locator("#found");

        find(page, payment.id().hex());
        assertThat(found).containsText(SCRIPT);
        find(page, record.id().hex());
        assertThat(found).containsText(IMAGE);
        assertThat(found).containsText("(" + content.length() + " bytes)");
        page.getByText("Manage peers").click();
        assertThat(page.locator("#bans")).containsText(SCRIPT);
        page.route("**/v1/peers", StatusPageInputIT::renamePrograms);
        page.locator("#peers").getByRole(AriaRole.LINK).first().click();
        assertThat(found).containsText(SCRIPT);
        page.unrouteAll();

        assertThat(page.locator("img")).hasCount(0);
        assertThat(page.locator("script")).hasCount(1);
        assertThat(page).hasTitle(Pattern.compile("\\d+ · hamlet · Kindling peer"));
        assertThat(PageReadability.of(page).beyondTheEdge()).isEmpty();
        assertThat(browserPage.complaints()).isEmpty();
    }

    /** Another program may call itself anything. */
    private static void renamePrograms(Route route) {
        String answer = route.fetch().text();
        route.fulfill(new Route.FulfillOptions()
                .setContentType("application/json")
                .setBody(answer.replaceAll("\"agent\":\"[^\"]*\"", "\"agent\":\"" + SCRIPT + "\"")));
    }

    @Test
    void aBlockOpenedDuringAnOutageAppearsAfterIt() throws Exception {
        Page page = open(ColorScheme.LIGHT);
        Locator found = page.locator("#found");
        page.route("**/v1/**", Route::abort);

        find(page, "1");

        assertThat(found).containsText("The peer does not answer. This page retries automatically.");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("The peer has not answered since");
        page.unroute("**/v1/**");
        assertThat(found).containsText("Block 1");
        assertThat(found).containsText("Made");
        assertThat(page.getByRole(AriaRole.ALERT)).isHidden();
    }

    @ParameterizedTest
    @EnumSource(
            value = ColorScheme.class,
            names = {"LIGHT", "DARK"})
    void thePageIsAccessible(ColorScheme scheme) throws Exception {
        Page page = open(scheme);
        for (String part : List.of("Known peers", "Manage peers", "Invite a newcomer", "Failed connections")) {
            page.locator("summary").getByText(part).click();
        }
        find(page, "1");
        assertThat(page.locator("#found")).containsText("Block 1");
        assertThat(page.getByRole(AriaRole.LOG)).containsText("accepted");

        assertThat(BrowserPage.seriousViolations(page)).isEmpty();
    }

    private Page open(ColorScheme scheme) throws Exception {
        Page page = browserPage.open(network.peer("a").api().base(), BrowserPage.Screen.DESKTOP, scheme);
        assertThat(page.getByRole(AriaRole.STATUS).first()).hasText("✓ Ready");
        return page;
    }

    private static void find(Page page, String text) {
        page.getByRole(AriaRole.SEARCHBOX).fill(text);
        page.keyboard().press("Enter");
    }
}
