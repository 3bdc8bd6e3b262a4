package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A payment is made once, with several tabs, devices and releases; over plain HTTP, which has no Web Locks. */
@Tag("ui")
final class WalletTabsIT {
    private static final int TABS = 7;
    private static final AtomicInteger TESTS = new AtomicInteger();

    @TempDir
    private static Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    @AutoClose
    private static TestNetwork club;

    private final List<String> failures = new ArrayList<>();
    /** Each test has a member of its own. */
    private final String name = "Anna " + TESTS.incrementAndGet();

    private Phone anna;
    private BrowserContext context;

    @BeforeAll
    static void found() throws Exception {
        club = Networks.forWallets(directory, "club.test");
    }

    @BeforeEach
    void openPhone() {
        anna = new Phone(browser.phone(ColorScheme.LIGHT));
        context = anna.page.context();
        context.onWebError(failure -> failures.add(failure.error()));
    }

    @AfterEach
    void noScriptHasFailed() {
        assertThat(failures).isEmpty();
    }

    @Test
    void aWalletOfTheReleasedPageOpensWithItsWaitingPaymentsWhileItsTabIsStillOpen() throws Exception {
        serveReleasedPage(anna.page);
        joinWithMoney();
        AtomicBoolean isCut = new AtomicBoolean();
        anna.page.route("**/v1/**", route -> {
            if (route.request().url().endsWith("/v1/txs") && !isCut.getAndSet(true)) {
                route.fetch(
                        new Route.FetchOptions().setUrl(route.request().url().replace("club.test", "127.0.0.1")));
            }
            if (isCut.get()) {
                route.abort();
            } else {
                route.fallback();
            }
        });
        pay(anna, "bill-without-answer");
        context.waitForCondition(isCut::get);
        pay(anna, "bill-not-signed");
        anna.line("bill-not-signed").getByText("Waiting for a connection").waitFor();
        assertThat(localStorage(anna)).contains(anna.words());

        Phone updated = tab();
        updated.isFinal("bill-without-answer");
        updated.isFinal("bill-not-signed");

        anna.page.unroute("**/v1/**");
        anna.tap("Pay");
        anna.sees("removed from this browser");
        anna.page.unrouteAll();
        anna.page.reload();
        anna.hasBalance("98.00 EUR");
        // That is how the released page stops.
        failures.removeIf(failure -> failure.contains("removed from this browser"));
        assertThat(Treasurer.bills(club, name)).containsExactly("bill-not-signed", "bill-without-answer");
        assertThat(localStorage(anna)).doesNotContain(anna.words());
        anna.tap("More", "Show my 24 words");
        assertThat(String.join(" ", anna.page.locator(".words li").allTextContents()))
                .isEqualTo(anna.words());
    }

    @Test
    void aLateWriteOfTheReleasedPageAddsItsNewPaymentAndRepeatsNone() throws Exception {
        serveReleasedPage(anna.page);
        joinWithMoney();
        anna.page.route("**/v1/**", Route::abort);
        pay(anna, "bill-early");
        Object early = anna.page.evaluate("({...localStorage})");
        pay(anna, "bill-late");
        Object late = anna.page.evaluate("({...localStorage})");
        anna.page.navigate(club.peer("second").url() + "/wallet.css");
        anna.page.evaluate("items => { Object.assign(localStorage, items); }", early);
        Phone updated = tab();
        updated.isFinal("bill-early");

        anna.page.evaluate("items => { Object.assign(localStorage, items); }", late);
        updated.page.reload();

        updated.isFinal("bill-late");
        updated.hasBalance("98.00 EUR");
        assertThat(Treasurer.bills(club, name)).containsExactly("bill-early", "bill-late");
    }

    @Test
    void sevenTabsPayOnceEachAndOnlyOneThatIsShownHoldsAStream() {
        Set<Request> streams = new HashSet<>();
        context.onRequest(request -> {
            if (request.url().contains("/v1/events/") && request.method().equals("GET")) {
                streams.add(request);
            }
        });
        context.onRequestFailed(streams::remove);
        context.onRequestFinished(streams::remove);
        joinWithMoney();
        List<Phone> tabs = new ArrayList<>(List.of(anna));
        while (tabs.size() < TABS) {
            tabs.add(tab());
        }

        tabs.forEach(tab -> tab.preparePayment("Treasurer", "1", "bill-" + tabs.indexOf(tab)));
        tabs.forEach(tab -> tab.tap("Pay 1.00 EUR"));

        tabs.forEach(tab -> tab.hasBalance("93.00 EUR"));
        assertThat(Treasurer.bills(club, name)).hasSize(TABS).doesNotHaveDuplicates();
        context.waitForCondition(() -> streams.size() == 1);
        tabs.forEach(tab -> setHidden(tab, true));
        context.waitForCondition(streams::isEmpty);
        setHidden(anna, false);
        context.waitForCondition(() -> streams.size() == 1);
        Treasurer.pay(club, name + "=7", "refund");
        anna.isFinal("refund");
    }

    @Test
    void aPaymentThatLostItsPlaceToAnotherDeviceIsSentAgainByItself() throws Exception {
        joinWithMoney();
        Files.writeString(directory.resolve("words.txt"), anna.words());
        club.run("wallet restore ~/anna.wallet --words-file ~/words.txt").ok();
        anna.page.route("**/v1/txs/next", Route::abort);
        pay(anna, "bill-of-phone");
        anna.sees("is on and can be reached");

        club.me()
                .run("wallet send ~/anna.wallet --to Treasurer=2 --reference bill-of-pc --wait final")
                .ok();
        anna.page.unrouteAll();

        anna.isFinal("bill-of-phone");
        assertThat(Treasurer.bills(club, name)).containsExactly("bill-of-pc", "bill-of-phone");
    }

    @Test
    void aRepeatedTapConfirmsNothingAndARequestThatWasPaidInAnyTabWarns() throws Exception {
        joinWithMoney();
        Phone ben = new Phone(browser.phone(ColorScheme.LIGHT)).join(Treasurer.invitation(club, "Ben", "member"));
        ben.tap("Receive");
        ben.field("Amount").fill("3");
        ben.field("Reference").fill("bill-cake");
        ben.tap("Ask for this amount");
        String request = ben.field("Request for 3.00").inputValue();
        Phone second = tab();
        second.page.navigate(request);
        second.tap("Review");
        BoundingBox usual = second.page.getByText("Pay 3.00 EUR").boundingBox();
        anna.page.navigate(request);
        // Puts Review where the button that pays usually appears.
        anna.page
                .getByText("Review")
                .evaluate(
                        "(button, y) => { Object.assign(button.style, {position: 'fixed', top: y + 'px'}); }", usual.y);
        BoundingBox review = anna.page.getByText("Review").boundingBox();

        for (int tap = 0; tap < 3; tap++) {
            anna.page.touchscreen().tap(review.x + review.width / 2, review.y + review.height / 2);
            anna.sees("cannot be taken back");
        }
        anna.inspect("repeated-tap");
        anna.tap("Pay 3.00 EUR");
        anna.isFinal("bill-cake");

        second.sees("You have paid this already, on");
        second.inspect("paid-already");
        assertThat(Treasurer.bills(club, name)).containsExactly("bill-cake");
        second.sees("Another payment needs a new code");
        assertThat(second.page.getByText("Pay 3.00 EUR").isVisible()).isFalse();
        ben.tap("Ask for this amount");
        second.page.navigate(ben.field("Request for 3.00").inputValue());
        second.tap("Review");
        second.tap("Pay 3.00 EUR again");
        anna.hasBalance("94.00 EUR");
    }

    private void joinWithMoney() {
        anna.join(Treasurer.invitation(club, name, "member"));
        Treasurer.pay(club, name + "=100", "start");
        anna.hasBalance("100.00 EUR");
    }

    private Phone tab() {
        Phone tab = new Phone(context.newPage());
        tab.page.navigate(club.peer("second").url());
        tab.sees("Verified");
        return tab;
    }

    private static void pay(Phone phone, String reference) {
        phone.preparePayment("Treasurer", "1", reference);
        phone.tap("Pay 1.00 EUR");
        phone.sees("History");
    }

    private static String localStorage(Phone phone) {
        return (String) phone.page.evaluate("JSON.stringify({...localStorage})");
    }

    /** A headless browser shows all its tabs. */
    private static void setHidden(Phone tab, boolean isHidden) {
        tab.page.evaluate("""
                value => {
                  Object.defineProperty(document, 'hidden', {value, configurable: true});
                  document.dispatchEvent(new Event('visibilitychange'));
                }""", isHidden);
    }

    /** Gives one tab the scripts of release e06d6fb; its other files are still the same. */
    private static void serveReleasedPage(Page page) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        try (ZipInputStream zip =
                new ZipInputStream(WalletTabsIT.class.getResourceAsStream("/wallet-page-e06d6fb.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put("/" + entry.getName(), zip.readAllBytes());
            }
        }
        page.route(url -> files.containsKey(URI.create(url).getPath()), route -> {
            String path = URI.create(route.request().url()).getPath();
            route.fulfill(new Route.FulfillOptions()
                    .setContentType(path.endsWith(".js") ? "text/javascript" : "text/plain")
                    .setBodyBytes(files.get(path)));
        });
    }
}
