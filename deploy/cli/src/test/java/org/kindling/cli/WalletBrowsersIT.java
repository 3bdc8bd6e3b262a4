package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.kindling.cli.DrivenBrowser.Engine;

/** A member joins, pays and restores in each engine: over plain HTTP, and then in a secure context with WebCrypto. */
@Tag("ui")
final class WalletBrowsersIT {
    private static final String ENTER = "\ue007";

    @TempDir
    private static Path directory;

    @AutoClose
    private static TestNetwork club;

    private DrivenBrowser browser;

    @BeforeAll
    static void found() throws Exception {
        club = Networks.forWallets(directory, LoopbackProxy.HOST);
    }

    @AfterEach
    void closeBrowser() throws IOException {
        if (browser != null) {
            browser.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMemberJoinsPaysAndRestores(Engine engine) throws IOException {
        String name = "Member of " + engine;
        browser = new DrivenBrowser(Files.createDirectory(directory.resolve(engine.name())));
        browser.start(engine);

        String words = join(Treasurer.invitation(club, name, "member"));
        assertThat(browser.evaluate("isSecureContext").asBoolean()).isFalse();
        Treasurer.pay(club, name + "=€100", "start");
        awaitBalance("100.00");
        pay("25.-", "bill-before");
        awaitBalance("75.00");

        // Another origin has an empty storage.
        browser.navigate(club.me().run("wallet link").text().replace(LoopbackProxy.HOST, "127.0.0.1"));
        assertThat(browser.evaluate("isSecureContext").asBoolean()).isTrue();
        tap("I already have 24 words");
        browser.type(field("Your 24 words"), words);
        tap("Restore");
        awaitFinal("bill-before");
        awaitBalance("75.00");
        pay(",5", "bill-after");

        awaitBalance("74.50");
        // The validator's history has everything that is final before this payment.
        Treasurer.pay(club, name + "=1", "last");
        assertThat(Treasurer.bills(club, name)).containsExactly("bill-after", "bill-before");
    }

    @Test
    void theSameInChromium() {
        try (BrowserPage chromium = new BrowserPage()) {
            Phone anna =
                    new Phone(chromium.phone(ColorScheme.LIGHT)).join(Treasurer.invitation(club, "Anna", "member"));
            assertThat(anna.page.evaluate("isSecureContext")).isEqualTo(false);
            Treasurer.pay(club, "Anna=€100", "start");
            anna.hasBalance("100.00 EUR");
            anna.preparePayment("Treasurer", "25.-", "bill-before");
            anna.button("Pay 25.00 EUR").press("Enter");
            anna.isFinal("bill-before");
            anna.hasBalance("75.00 EUR");

            anna.page.navigate(club.me().run("wallet link").text().replace(LoopbackProxy.HOST, "127.0.0.1"));
            assertThat(anna.page.evaluate("isSecureContext")).isEqualTo(true);
            anna.restore(anna.words()).isFinal("bill-before");
            anna.hasBalance("75.00 EUR");
            anna.preparePayment("Treasurer", ",5", "bill-after");
            anna.tap("Pay 0.50 EUR");
            anna.isFinal("bill-after");

            anna.hasBalance("74.50 EUR");
            Treasurer.pay(club, "Anna=1", "last");
            assertThat(Treasurer.bills(club, "Anna")).containsExactly("bill-after", "bill-before");
        }
    }

    private String join(String link) throws IOException {
        browser.navigate(link);
        tap("Join");
        browser.await(button("I have written them down"));
        List<String> words = texts("li");
        tap("I have written them down");
        browser.await(button("Confirm"));
        for (String label : texts("label")) {
            browser.type(field(label), words.get(Integer.parseInt(label.replaceAll("\\D", "")) - 1));
        }
        tap("Confirm");
        awaitFinal("Joined");
        return String.join(" ", words);
    }

    private void pay(String amount, String reference) throws IOException {
        tap("Pay");
        tap("Treasurer");
        browser.type(field("Amount"), amount);
        browser.type(field("Reference"), reference);
        tap("Review");
        // A click could count as a repeated tap, since a driver scrolls each button to the same place.
        browser.type("//button[starts-with(., 'Pay ') and contains(., 'EUR')]", ENTER);
        awaitFinal(reference);
    }

    private List<String> texts(String selector) throws IOException {
        List<String> texts = new ArrayList<>();
        browser.evaluate("Array.from(document.querySelectorAll('" + selector + "'), each => each.textContent)")
                .forEach(text -> texts.add(text.asText()));
        return texts;
    }

    private void tap(String name) throws IOException {
        browser.click(button(name));
    }

    private void awaitFinal(String text) throws IOException {
        browser.await("//li[contains(., '" + text + "') and contains(., 'Final')]");
    }

    private void awaitBalance(String number) throws IOException {
        browser.await("//section//*[@class='amount'][starts-with(., '" + number + "')]");
    }

    private static String button(String name) {
        return "//button[.='" + name + "']";
    }

    private static String field(String label) {
        return "//label[starts-with(., '" + label + "')]/*[self::input or self::textarea]";
    }
}
