package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The pages of one test in the shared {@link Chromium}, each with an empty profile.
 *
 * <p>Records the messages in the browser's console, and every request to another host than the page's own peer.
 */
final class BrowserPage implements AutoCloseable {
    /** Of the form that a peer announces in a local network; this browser takes it for 127.0.0.1. */
    static final String LOCAL_NAME = "kindling-0123456789ab.local";

    /** Violations that keep people from using the page, as axe-core rates them. */
    private static final String SERIOUS_VIOLATIONS = """
            async () => (await axe.run({resultTypes: ['violations']})).violations
                .filter(rule => ['serious', 'critical'].includes(rule.impact))
                .flatMap(rule => rule.nodes.map(node => rule.id + ': ' + node.html))
            """;

    private static final Pattern LOOPBACK = Pattern.compile("(http://127\\.0\\.0\\.1:\\d+|data:).*");
    /** Without a graphics card, sixty frames a second take a whole core. */
    private static final String FEW_FRAMES =
            "window.requestAnimationFrame = paint => setTimeout(() => paint(performance.now()), 400)";

    private final Browser browser = Chromium.shared();
    private final List<String> complaints = new ArrayList<>();
    private final List<BrowserContext> screens = new ArrayList<>();

    /** Size of the viewport in CSS pixels. */
    enum Screen {
        DESKTOP(1280, 900),
        PHONE(360, 740);

        private final int width;
        private final int height;

        Screen(int width, int height) {
            this.width = width;
            this.height = height;
        }
    }

    Page open(String url) {
        return open(url, Screen.DESKTOP, ColorScheme.LIGHT);
    }

    Page open(String url, Screen screen, ColorScheme scheme) {
        BrowserContext context = browser.newContext(new Browser.NewContextOptions()
                .setViewportSize(screen.width, screen.height)
                .setHasTouch(screen == Screen.PHONE)
                .setColorScheme(scheme));
        context.addInitScript(FEW_FRAMES);
        context.setDefaultTimeout(Chromium.PATIENCE_MILLIS);
        screens.add(context);
        Page page = context.newPage();
        page.onPageError(complaints::add);
        page.onConsoleMessage(message -> {
            if (List.of("error", "warning").contains(message.type())) {
                complaints.add(message.text());
            }
        });
        context.onRequest(request -> {
            if (!LOOPBACK.matcher(request.url()).matches()) {
                complaints.add("request to " + request.url());
            }
        });
        Response answer = page.navigate(
                url.contains("#") ? url : URI.create(url).resolve("/").toString());
        assertThat(answer.headerValue("content-security-policy"))
                .startsWith("default-src 'none'")
                .doesNotContain("unsafe");
        return page;
    }

    /** All recorded problems in order. */
    List<String> complaints() {
        return List.copyOf(complaints);
    }

    /** Closes the pages and clears the recorded problems. */
    void reset() {
        screens.forEach(BrowserContext::close);
        screens.clear();
        complaints.clear();
    }

    @Override
    public void close() {
        reset();
    }

    /** A new phone of 390 px, with an empty storage. It reports only errors of scripts, because its peers may die. */
    Page phone(ColorScheme scheme) {
        return phone(new Browser.NewContextOptions().setLocale("en-US").setColorScheme(scheme));
    }

    Page phone(Browser.NewContextOptions options) {
        BrowserContext context = browser.newContext(options.setViewportSize(390, 780)
                .setHasTouch(true)
                .setTimezoneId(ZoneId.systemDefault().getId()));
        context.setDefaultTimeout(Chromium.PATIENCE_MILLIS);
        screens.add(context);
        Page page = context.newPage();
        page.onPageError(complaints::add);
        return page;
    }

    @SuppressWarnings("unchecked")
    static List<String> seriousViolations(Page page) throws IOException {
        if (page.evaluate("typeof axe").equals("undefined")) {
            try (InputStream script = BrowserPage.class.getResourceAsStream("/axe.min.js")) {
                page.evaluate(new String(script.readAllBytes(), StandardCharsets.UTF_8) + "; true");
            }
        }
        return (List<String>) page.evaluate(SERIOUS_VIOLATIONS);
    }
}
