package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a member reads in the wallet: names, its own language, and large text. */
@Tag("ui")
final class WalletReadingIT {
    /** Words and numbers that are spread over two lines, other than addresses, keys and URLs. */
    private static final String BROKEN_WORDS = """
            () => [...document.querySelectorAll('main *:not(textarea, option)')]
                .flatMap(element => [...element.childNodes].filter(node => node.nodeType === 3))
                .flatMap(node => [...node.data.matchAll(/[^ -]+/g)].filter(word => {
                  const range = new Range();
                  range.setStart(node, word.index);
                  range.setEnd(node, word.index + word[0].length);
                  return !/[0-9a-z]{30}|:[0-9]{4}/.test(word[0]) && range.getClientRects().length > 1;
                }).map(word => word[0]))
            """;

    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    @AutoClose
    private TestNetwork club;

    @AfterEach
    void noScriptHasFailed() {
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void membersFindAndPayEachOtherByNameAndSeeNoAddress() throws Exception {
        found("club.test");
        Phone anna = phone().join(Treasurer.invitation(club, "Anna Berger", "member"));
        Phone zoe = new Phone(browser.phone(ColorScheme.DARK)).join(Treasurer.invitation(club, "Zoë Martin", "member"));
        club.me()
                .admin("member rename %s 'Chess club' --wait final", club.founder())
                .ok();
        Treasurer.pay(club, "Anna Berger=120", "Prize of the winter cup");
        anna.hasBalance("120.00 EUR");
        anna.preparePayment("Chess club", "48", "Dues 2027");
        assertThat(anna.text()).contains("Chess club").doesNotContain("kd1");
        anna.inspect("club-confirm");
        anna.tap("Pay 48.00 EUR");
        anna.isFinal("Dues 2027");

        anna.tap("Pay");
        assertThat(anna.page.locator(".chips button").allTextContents()).containsExactly("Chess club", "Zoë Martin");
        anna.field("To").fill("mart ZOE");
        assertThat(anna.page.locator(".chips button").allTextContents()).containsExactly("Zoë Martin");
        anna.field("To")
                .fill(club.run("wallet address ~/chess-club/validator-1.wallet").text());
        anna.field("Amount").fill("1");
        anna.tap("Review");
        anna.sees("This is a machine of the club");

        zoe.tap("Receive");
        zoe.field("Amount").fill("7.5");
        zoe.field("Reference").fill("Train to the match");
        zoe.tap("Ask for this amount");
        Treasurer.pay(club, "Zoë Martin=1", "Train to the match");
        zoe.sees("Received, but not what you asked for");
        zoe.tap("Ask for this amount");
        anna.page.navigate(zoe.field("Request for 7.50").inputValue());
        anna.page.waitForFunction("() => document.querySelector('input')?.value === 'Zoë Martin'");
        assertThat(anna.field("Amount").inputValue()).isEqualTo("7.50");
        anna.field("Amount").clear();
        anna.field("To").clear();
        // As a hand scanner does.
        anna.field("To").pressSequentially(zoe.field("Request for 7.50").inputValue() + "\n");
        anna.tap("Pay 7.50 EUR");
        zoe.sees("From Anna Berger");
        assertThat(zoe.text()).contains("✓ Received", "7.50 EUR").doesNotContain("kd1", "1.00 EUR");
        zoe.inspect("club-received");
        anna.isFinal("Train to the match");
        anna.hasBalance("64.50 EUR");
        anna.inspect("club-home");
        Phone german = phoneIn("de-DE", anna.words(), false);
        german.sees("Train to the match");
        german.sees("An Zoë Martin");
        german.page.context().setOffline(true);
        german.tap("Zahlen", "Chess club");
        german.field("Betrag").fill("2,40");
        german.field("Betreff").fill("Kaffee");
        german.tap("Prüfen", "2,40 EUR zahlen");
        german.sees("Wartet auf eine Verbindung");
        german.inspect("club-offline");

        club.me().admin("member revoke 'Zoë Martin' --wait final").ok();
        Phone restored = phone();
        restored.page.navigate(club.me().url());
        restored.restore(anna.words()).isFinal("To Zoë Martin (former member)");
        restored.line("Dues 2027").getByText("Final").tap();
        restored.sees("Save a proof");
        assertThat(restored.text()).contains("Anna Berger", "Chess club").doesNotContain("kd1");
    }

    @Test
    void inEachLanguageNothingBreaksApartAtTwiceTheSizeOfText() throws Exception {
        found("club.test");
        Phone anna = phone().join(Treasurer.invitation(club, "Anna", "admin"));
        Treasurer.pay(club, "Anna=12345.50", "Sommerfest");
        Map<String, String> balances = Map.of(
                "en-US",
                "12,345.50 EUR",
                "de-DE",
                "12.345,50 EUR",
                "fr-FR",
                "12\u202f345,50 EUR",
                "es-ES",
                "12.345,50 EUR");

        for (Map.Entry<String, String> balance : balances.entrySet()) {
            Phone phone = phoneIn(balance.getKey(), anna.words(), true);
            phone.hasBalance(balance.getValue());
            phone.sees("Treasurer");
            assertThat(phone.page.getAttribute("html", "lang"))
                    .isEqualTo(balance.getKey().substring(0, 2));
            check(phone, "home");
            visit(phone, "receive", "askAmount");
            back(phone, "history");
            visit(phone, "pay", "review");
            phone.tap("Treasurer");
            phone.page.keyboard().type("1,000");
            phone.tap(text(phone, "review"));
            phone.page.locator(".failure").waitFor();
            check(phone, "refused");
            phone.page.locator("[inputmode=decimal]").fill("1234,50");
            visit(phone, "review", "irreversible");
            back(phone, "review");
            back(phone, "history");
            visit(phone, "more", "showWords");
            for (List<String> screen : List.of(
                    List.of("treasurer", "openInvitations"),
                    List.of("showWords", "wordsAreSecret"),
                    List.of("move", "moveHow"),
                    List.of("lostWords", "recoveryHow"),
                    List.of("otherAccount", "otherAccountHow"),
                    List.of("thisNetwork", "dependsOnOne"),
                    List.of("checkProof", "trustedFingerprint"),
                    List.of("forget", "forgetWarning"))) {
                visit(phone, screen.get(0), screen.get(1));
                back(phone, "showWords");
            }
            phone.page.context().close();
        }
    }

    private Phone phoneIn(String locale, String words, boolean isLarge) {
        Phone phone = new Phone(browser.phone(new Browser.NewContextOptions().setLocale(locale)));
        phone.page.navigate(club.me().url());
        phone.sees(text(phone, "begin"));
        if (isLarge) {
            phone.page.evaluate("document.documentElement.style.fontSize = '200%'");
        }
        check(phone, "start");
        visit(phone, "haveWords", "yourWords");
        phone.field(text(phone, "yourWords")).fill(words);
        phone.tap(text(phone, "restore"));
        return phone;
    }

    /** Taps a button, and checks the screen that then has a text. */
    private static void visit(Phone phone, String button, String awaited) {
        phone.tap(text(phone, button));
        phone.sees(text(phone, awaited));
        check(phone, button);
    }

    private static void back(Phone phone, String awaited) {
        phone.tap(text(phone, "back"));
        phone.sees(text(phone, awaited));
    }

    private static void check(Phone phone, String screen) {
        String name = phone.page.getAttribute("html", "lang") + "-" + screen;
        // German has the longest words.
        if (name.startsWith("de-")) {
            phone.photograph(name);
        }
        assertThat((List<?>) phone.page.evaluate(BROKEN_WORDS)).as(name).isEmpty();
        assertThat(PageReadability.of(phone.page).beyondTheEdge()).as(name).isEmpty();
    }

    private static String text(Phone phone, String name) {
        return (String) phone.page.evaluate("async name => (await import('/wallet/language.js')).t(name)", name);
    }

    private void found(String host) throws Exception {
        club = Networks.forWallets(directory, host);
    }

    private Phone phone() {
        return new Phone(browser.phone(ColorScheme.LIGHT));
    }
}
