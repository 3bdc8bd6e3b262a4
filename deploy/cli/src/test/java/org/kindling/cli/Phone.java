package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The wallet page, as a member uses it. */
final class Phone {
    private static final Path PICTURES = Path.of("target", "ui");

    final Page page;
    private int taps;
    private String words = "";

    Phone(Page page) {
        this.page = page;
    }

    /** Opens the link, keeps the words, and waits until the join is final. */
    Phone join(String link) {
        page.navigate(link);
        tap("Join");
        sees("Write down these words");
        List<String> written = page.getByRole(AriaRole.LISTITEM).allTextContents();
        words = String.join(" ", written);
        button("I have written them down").tap();
        sees("Check your paper");
        for (Locator label : page.locator("label").all()) {
            label.locator("input")
                    .fill(written.get(Integer.parseInt(label.textContent().split(" ", -1)[1]) - 1));
        }
        button("Confirm").tap();
        isFinal("Joined");
        return this;
    }

    /** At a page that offers it, with or without a link. */
    Phone restore(String typed) {
        tap("I already have 24 words");
        field("Your 24 words").fill(typed);
        tap("Restore");
        return this;
    }

    String words() {
        return words;
    }

    /** Without those for the words. */
    int taps() {
        return taps;
    }

    void tap(String... names) {
        for (String name : names) {
            try {
                button(name).tap();
            } catch (TimeoutError e) {
                throw new AssertionError("no button '" + name + "' on this screen:\n" + text(), e);
            }
            taps++;
        }
    }

    Locator button(String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    Locator field(String label) {
        return page.getByLabel(Pattern.compile("^" + label)).and(page.locator("input, textarea, select"));
    }

    void sees(String text) {
        page.getByText(text).first().waitFor();
    }

    /** A line of the history may show the same amount before the balance is proven. */
    void hasBalance(String amount) {
        page.locator(".card .amount")
                .and(page.getByText(amount, new Page.GetByTextOptions().setExact(true)))
                .waitFor();
    }

    Locator line(String text) {
        return page.getByRole(AriaRole.LISTITEM).filter(new Locator.FilterOptions().setHasText(text));
    }

    void isFinal(String text) {
        line(text).getByText("Final").first().waitFor();
    }

    /** Up to the confirmation. */
    void preparePayment(String name, String amount, String reference) {
        tap("Pay", name);
        page.keyboard().type(amount);
        field("Reference").fill(reference);
        tap("Review");
        sees("cannot be taken back");
    }

    /** All that the screen shows. */
    String text() {
        return page.locator("main").innerText();
    }

    /** Keeps a picture of the whole page. */
    void photograph(String name) {
        page.screenshot(
                new Page.ScreenshotOptions().setFullPage(true).setPath(PICTURES.resolve("wallet-" + name + ".png")));
    }

    /** Checks the screen with axe-core, and keeps a picture of it. */
    void inspect(String name) throws IOException {
        page.screenshot(new Page.ScreenshotOptions().setPath(PICTURES.resolve("wallet-" + name + ".png")));
        assertThat(BrowserPage.seriousViolations(page)).as(name).isEmpty();
        assertThat(PageReadability.of(page).scrollsSideways()).as(name).isFalse();
    }
}
