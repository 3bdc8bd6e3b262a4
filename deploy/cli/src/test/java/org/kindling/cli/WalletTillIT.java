package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.core.chain.entry.StoredTabs;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Pledge;

/** A member pays from a tab at a till, while no peer runs. */
@Tag("ui")
final class WalletTillIT {
    /** Chromium for Linux has neither a camera here nor a detector of codes; these two see the given text. */
    private static final String FILM = """
            rawValue => {
              const canvas = document.createElement('canvas');
              navigator.mediaDevices.getUserMedia = async () => {
                const stream = canvas.captureStream();
                const timer = setInterval(() => {
                  canvas.getContext('2d').fillRect(0, 0, 9, 9);
                  if (!stream.active) clearInterval(timer);
                }, 100);
                return stream;
              };
              window.BarcodeDetector = class {
                detect = async video => (video.videoWidth ? [{rawValue}] : []);
              };
            }""";

    /** Notes whether the till takes the next code in the first moment in which a verdict can be seen. */
    private static final String WATCH = """
            () => {
              const result = document.querySelector('.verdict').parentElement;
              window.isReady = new Promise(tell => new MutationObserver(() => {
                if (!result.querySelector('.refused')) return;
                setTimeout(() => tell(!document.querySelector('form [aria-disabled]')));
              }).observe(result, {childList: true}));
            }""";

    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    @AutoClose
    private TestNetwork club;

    @Test
    void purchasesWithoutAnyPeerAreSettledExactlyAfterBothBrowsersWereClosed() throws Exception {
        club = Networks.forWallets(directory, "127.0.0.1");
        Phone anna = phone().join(Treasurer.invitation(club, "Anna", "member"));
        Phone bar = phone().join(Treasurer.invitation(club, "Bar", "member"));
        Treasurer.pay(club, "Anna=100", "start");
        bar.tap("More", "Till");
        bar.sees("Only one device may be the till");
        bar.tap("Make this device the till");
        bar.sees("Everything is settled");
        close(bar);
        openTab(anna);
        Phone spare = phone();
        spare.page.navigate(club.peer("second").url());
        spare.restore(anna.words()).sees("And 20.00 EUR in tabs");
        close(anna);
        club.peer("second").stop();
        club.me().stop();

        open(anna).tap("Pay from a tab");
        open(bar).tap("Till");
        String first = firstPurchase(anna, bar);
        refusesFalseCheques(anna, bar, first);
        purchaseWithAnotherDevice(spare, bar);
        collectsAfterTheEnd(spare, bar);
        bar.tap("Back", "More", "Remove from this device");
        bar.sees("The till has 7.50 EUR that are not settled");
        close(anna);
        close(spare);
        close(bar);

        club.me().start(club.asFounder());
        club.peer("second").start();
        open(bar).hasBalance("7.50 EUR");
        bar.isFinal("Tab of Anna");
        open(anna).sees("And 12.50 EUR in tabs");
        bar.tap("Till");
        bar.sees("Everything is settled");
        bar.tap("Tabs at this till");
        bar.inspect("till-tabs");
        bar.tap("Close the tab");
        bar.sees("this rest goes back");
        bar.tap("Close the tab");
        anna.hasBalance("92.50 EUR");
        anna.isFinal("Closed; any rest went back");
        anna.page.getByText("in tabs").waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.HIDDEN));
        anna.inspect("tab-closed");
        asksForTheRest(anna);
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void overPlainHttpTheCameraAppBringsTheCodeToTheTill() throws Exception {
        club = Networks.forWallets(directory, LoopbackProxy.HOST);
        Phone anna = phone().join(Treasurer.invitation(club, "Anna", "member"));
        Phone bar = phone().join(Treasurer.invitation(club, "Bar", "member"));
        Treasurer.pay(club, "Anna=100", "start");
        openTab(anna);
        bar.tap("More", "Till", "Make this device the till");
        bar.sees("Scan with the camera app");
        assertThat(bar.page.evaluate("isSecureContext")).isEqualTo(false);
        assertThat(bar.button("Scan a code").count()).isZero();

        Phone opened = new Phone(bar.page.context().newPage());
        String code = pay(anna, "2.50");
        opened.page.navigate(code);
        opened.field("Price").fill("2.50");
        opened.tap("Check");

        isPaid(opened, "2.50 EUR");
        opened.page.close();
        anna.tap("The till has accepted it", "Pay from a tab");
        doubtsWhileTheProofIsRefused(bar, pay(anna, "1"));
    }

    private void doubtsWhileTheProofIsRefused(Phone bar, String code) throws Exception {
        String entry = StoredTabs.entry(new Pledge(Cheque.parse(code).tab()))
                .text(club.me().read("/v1/network").path("addressPrefix").asText());
        bar.page.route(
                url -> url.contains(entry),
                route -> route.fulfill(new Route.FulfillOptions()
                        .setStatus(403)
                        .setContentType("application/json")
                        .setBody("{\"reason\": \"private-debts\"}")));
        bar.page.reload();
        bar.sees("cannot tell whether 2.50 EUR of Anna were paid");
        bar.tap("Till");
        enter(bar, "1", code);
        isRefused(bar, "does not confirm this tab");
        bar.inspect("till-in-doubt");

        bar.page.unrouteAll();
        bar.page.reload();
        bar.hasBalance("2.50 EUR");
        bar.tap("Till");
        bar.sees("Everything is settled");
    }

    private static void openTab(Phone anna) throws Exception {
        anna.hasBalance("100.00 EUR");
        anna.tap("More", "Tabs", "New tab");
        anna.choose("To pay at", "Bar");
        anna.field("Amount").fill("20");
        anna.inspect("tab-new");
        anna.tap("Review", "Open the tab");
        anna.hasBalance("80.00 EUR");
        anna.sees("And 20.00 EUR in tabs");
        anna.inspect("tab-home");
        anna.tap("Pay from a tab");
        anna.shows(anna.button("Show the tab’s proof"));
        anna.inspect("tab");
    }

    /** At a till that has not been online since the tab was opened. */
    private String firstPurchase(Phone anna, Phone bar) throws Exception {
        String mistaken = pay(anna, "5");
        enter(bar, "2.50", mistaken);
        isRefused(bar, "does not know the tab");
        anna.tap("Back", "Show the tab’s proof", "Show one part at a time");
        String label = anna.page.getByText(Pattern.compile("^Part \\d")).textContent();
        for (int read = 1; read <= Integer.parseInt(label.replaceAll(".* of ", "")); read++) {
            bar.page.navigate(scanned(anna));
            bar.shows(
                    bar.page.getByText("Parts read: " + read + " of").or(bar.page.getByText("knows the tab of Anna")));
            anna.tap("Show one part at a time");
        }
        bar.sees("knows the tab of Anna");
        anna.inspect("tab-proof");
        bar.page.navigate(mistaken);
        bar.sees("Not paid yet");
        bar.field("Price").fill("2.50");
        bar.tap("Check");
        isRefused(bar, "The code is for 5.00 EUR");
        anna.tap("Back", "Show the last code again (5.00 EUR)", "Not accepted: take it back");

        String link = pay(anna, "2.50");
        anna.inspect("tab-code");
        bar.page.evaluate(FILM, link);
        bar.tap("Back", "Till");
        bar.field("Price").fill("2.50");
        bar.tap("Scan a code");
        isPaid(bar, "2.50 EUR");
        bar.sees("Not settled yet: 2.50 EUR");
        bar.inspect("till-paid");
        anna.tap("The till has accepted it");
        anna.sees("And 17.50 EUR in tabs");
        return link;
    }

    private void refusesFalseCheques(Phone anna, Phone bar, String accepted) throws Exception {
        Files.writeString(directory.resolve("words.txt"), anna.words());
        club.run("wallet restore ~/anna.wallet --words-file ~/words.txt").ok();
        Cheque real = Cheque.parse(accepted);
        Cheque altered = new Cheque(real.tab(), Amount.of(500), real.amount(), real.signature());
        Cheque overdrawn = Cheque.sign(real.tab(), Amount.of(2_001), real.amount(), club.keyPair("anna.wallet"));

        bar.page.evaluate(WATCH);
        enter(bar, "2.50", accepted);
        isRefused(bar, "accepted before");
        assertThat(bar.page.evaluate("isReady")).as("ready for the next code").isEqualTo(true);
        enter(bar, "2.50", altered.text());
        isRefused(bar, "changed or forged");
        enter(bar, "2.50", overdrawn.text());
        isRefused(bar, "more than the tab has left");
        bar.inspect("till-refused");
    }

    private void purchaseWithAnotherDevice(Phone spare, Phone bar) throws Exception {
        spare.tap("Pay from a tab");
        enter(bar, "4", pay(spare, "4"));
        isRefused(bar, "out of date");
        bar.inspect("till-hands-back");
        spare.page.navigate(scanned(bar));
        spare.tap("Continue");
        spare.sees("This tab is up to date");
        spare.hasBalance("17.50 EUR");
        enter(bar, "4", pay(spare, "4"));
        isPaid(bar, "4.00 EUR");
    }

    /** The till has missed a purchase. */
    private void collectsAfterTheEnd(Phone payer, Phone bar) throws Exception {
        payer.tap("The till has accepted it", "Pay from a tab");
        String missed = pay(payer, "1");
        bar.page.clock().setSystemTime(Instant.now().plus(Duration.ofDays(32)).toEpochMilli());
        enter(bar, "1", missed);
        isRefused(bar, "is over");
        bar.tap("Collect earlier purchases");
        bar.sees("purchases of Anna for 7.50 EUR");
        bar.page.clock().setSystemTime(Instant.now().toEpochMilli());
    }

    /** A phone whose clock is behind opens a tab that is over. */
    private static void asksForTheRest(Phone anna) throws Exception {
        anna.page.clock().setSystemTime(Instant.now().minus(Duration.ofDays(2)).toEpochMilli());
        anna.tap("More", "Tabs", "New tab");
        anna.choose("To pay at", "Treasurer");
        anna.field("Amount").fill("3");
        anna.field("Last day").fill(anna.field("Last day").getAttribute("min"));
        anna.tap("Review", "Open the tab");
        anna.sees("And 3.00 EUR in tabs");
        anna.page.clock().setSystemTime(Instant.now().toEpochMilli());
        anna.page.reload();

        anna.tap("Tabs", "Ask for the rest");
        anna.isFinal("The rest was asked for");
        anna.tap("Tabs");
        anna.sees("The rest comes back on");
    }

    /** Returns the link in the QR code. */
    private String pay(Phone payer, String price) throws Exception {
        payer.field("Price").fill(price);
        payer.tap("Show the code");
        return scanned(payer);
    }

    /** As a hand scanner does. */
    private static void enter(Phone till, String price, String code) {
        till.field("Price").fill(price);
        till.page.keyboard().press("Enter");
        till.page.keyboard().insertText(code);
        till.page.keyboard().press("Enter");
    }

    /** The text of the QR code on a screen, by a reader that shares no code with the page. */
    private String scanned(Phone phone) throws Exception {
        Path picture = Files.write(
                directory.resolve("code.png"), phone.page.locator("canvas").screenshot());
        Process reader = new ProcessBuilder(
                        "zbarimg", "--quiet", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable", picture.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String text = new String(reader.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(reader.waitFor()).as("the exit code of zbarimg").isZero();
        return text.strip();
    }

    private static void isPaid(Phone till, String amount) {
        till.shows(verdict(till, "✓ Paid"));
        assertThat(verdict(till, "✓ Paid").innerText()).contains(amount, "Anna");
    }

    private static void isRefused(Phone till, String reason) {
        till.shows(verdict(till, "✗ Refused").getByText(reason));
    }

    private static Locator verdict(Phone till, String text) {
        return till.page.locator(".verdict").filter(new Locator.FilterOptions().setHasText(text));
    }

    private static void close(Phone phone) {
        phone.page.evaluate("navigator.serviceWorker.ready.then(() => true)");
        phone.page.navigate("about:blank");
    }

    private Phone open(Phone phone) {
        phone.page.navigate(club.peer("second").url());
        return phone;
    }

    /** With enough pixels for a dense code. */
    private Phone phone() {
        return new Phone(
                browser.phone(new Browser.NewContextOptions().setLocale("en-US").setDeviceScaleFactor(1.5)));
    }
}
