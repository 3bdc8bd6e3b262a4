package org.kindling.cli;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ServiceWorkerPolicy;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Topics in a browser: the JavaScript client without a bundler, and the status page of a peer. */
@Tag("ui")
final class TopicsPageIT {
    private static final String IMAGE = "<img src=x onerror=\"document.title='executed'\">";
    private static final Path PACKAGE =
            Program.ROOT.resolve("shared-protocol/web/src/main/resources/org/kindling/web/kindling");

    private static final String CONNECT = """
            async link => {
              const [{Client, Key}, {Topic}] = [await import('/kindling/index.js'), await import('/kindling/topics.js')];
              const client = await Client.connect(link, {key: new Key()});
              await client.join();
              window.topic = name => new Topic(client, name);
              const boats = topic('boats');
              await Promise.all(Array.from({length: 20}, (_, day) => boats.post({take: 'Swan', day}, {id: `d${day}`})));
            }""";

    private static final String POST_AND_READ = """
            async image => {
              const [boats, notes, seen] = [topic('boats'), topic('notes'), []];
              seen.push(await notes.count());
              const posts = [boats.post('again', {id: 'd0'}), boats.post(image, {id: 'a'}), boats.post('', {id: 'a'})];
              await Promise.all([...posts, notes.post('\\ufeff' + 'long'.repeat(4000))]);
              for await (const {data, text} of boats.read({after: 18})) seen.push(data?.day ?? text);
              for await (const {text} of notes.follow()) return [...seen, text.length];
            }""";

    @Test
    void postsFromBeforeAndAfterAnUpgradeAreReadOnceAndStayText(@TempDir Path directory) throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(60_000);
        try (TestNetwork club = Networks.club(directory, "--rules 3");
                BrowserPage browser = new BrowserPage()) {
            Page program = browser.phone(new Browser.NewContextOptions().setServiceWorkers(ServiceWorkerPolicy.BLOCK));
            program.navigate(club.me().serveWallets().text());
            program.route(
                    "**/kindling/{posts,topic*}.js",
                    route -> route.fulfill(new Route.FulfillOptions()
                            .setContentType("text/javascript")
                            .setPath(PACKAGE.resolve(route.request().url().replaceFirst(".*/", "")))));
            program.evaluate(
                    CONNECT,
                    club.me().admin("invite create --name Anna --phone").ok().out());
            club.me().admin("network upgrade --until-active").ok();
            club.me().admin("network set --private-debts on --wait final").ok();

            assertThat(program.evaluate(POST_AND_READ, IMAGE)).isEqualTo(List.of(0, 18, 19, IMAGE, 16_001));

            browser.reset();
            Page page = browser.open(club.me().api().base(), BrowserPage.Screen.DESKTOP, ColorScheme.LIGHT);
            assertThat(page.locator("#topic-rows")).containsText("Anna" + IMAGE);
            page.locator("#all-topics").click();
            page.locator("#items").getByText("boats").click();
            assertThat(page.locator("#items tr")).hasCount(19);
            assertThat(page.locator("#items tr").first()).containsText(IMAGE);
            assertThat(page.locator("img")).hasCount(0);
            page.locator("#more").click();
            assertThat(page.locator("#items tr")).hasCount(2);
            page.screenshot(
                    new Page.ScreenshotOptions().setFullPage(true).setPath(Path.of("target", "ui", "topics.png")));
            page.setViewportSize(360, 740);
            assertThat(PageReadability.of(page).beyondTheEdge()).isEmpty();
            assertThat(browser.complaints()).isEmpty();
        }
    }
}
