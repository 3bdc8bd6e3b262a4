package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.SelectOption;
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
        shows(page.getByText(text).first());
    }

    void shows(Locator wanted) {
        try {
            wanted.waitFor();
        } catch (TimeoutError e) {
            throw new AssertionError("no " + wanted + " on this screen:\n" + text(), e);
        }
    }

    /** A line of the history may show the same amount before the balance is proven. */
    void hasBalance(String amount) {
        shows(page.locator(".card .amount").and(page.getByText(amount, new Page.GetByTextOptions().setExact(true))));
    }

    /** What the club owes its members, as its treasurer sees it. */
    void seesTotal(String amount) {
        shows(page.locator(".total").and(page.getByText(amount, new Page.GetByTextOptions().setExact(true))));
    }

    void choose(String label, String option) {
        field(label).selectOption(new SelectOption().setLabel(option));
    }

    void tick(String... names) {
        for (String name : names) {
            page.getByRole(
                            AriaRole.CHECKBOX,
                            new Page.GetByRoleOptions().setName(name).setExact(true))
                    .check();
        }
    }

    /** Opens the first line with this text, in any list. */
    void open(String text) {
        shows(line(text).getByRole(AriaRole.BUTTON).first());
        line(text).getByRole(AriaRole.BUTTON).first().tap();
    }

    /** The line of a request under "Waits for you". */
    Locator waiting(String text) {
        return page.locator(".waits li").filter(new Locator.FilterOptions().setHasText(text));
    }

    void openWaiting(String text) {
        shows(waiting(text));
        waiting(text).getByRole(AriaRole.BUTTON).tap();
    }

    /** From the first screen of a signer of the treasury. */
    void book(String kind, String member, String amount, String reference) {
        prepareBooking(kind, member, amount, reference);
        tap("Book it");
    }

    /** Up to the confirmation. */
    void prepareBooking(String kind, String member, String amount, String reference) {
        tap("Treasury", kind);
        choose("Member", member);
        field("Amount").fill(amount);
        field("Reference").fill(reference);
        tap("Review");
        shows(button("Book it"));
        sees("For the club’s treasury");
    }

    Locator line(String text) {
        return page.getByRole(AriaRole.LISTITEM).filter(new Locator.FilterOptions().setHasText(text));
    }

    void isFinal(String text) {
        shows(line(text).getByText("Final").first());
    }

    /** Up to the confirmation. */
    void preparePayment(String name, String amount, String reference) {
        tap("Pay", name);
        page.keyboard().type(amount);
        field("Reference").fill(reference);
        tap("Review");
        sees("cannot be taken back");
    }

    /** From its next refresh on, the wallet pauses for 2 s where it would for 30 s. Its clock stays right. */
    void shortenPauses() {
        page.evaluate("""
                () => {
                  const plain = setTimeout;
                  window.setTimeout = (task, millis) => plain(task, millis === 30_000 ? 2_000 : millis);
                }""");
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
        photograph(name);
        assertThat(BrowserPage.seriousViolations(page)).as(name).isEmpty();
        assertThat(PageReadability.of(page).scrollsSideways()).as(name).isFalse();
    }
}
