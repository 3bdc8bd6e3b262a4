package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The one Playwright and the one Chromium of a JVM. They serve one thread at a time, and end with the JVM. */
final class Chromium {
    /** Keeps Chromium from seeing the addresses of its machine. */
    static final Path LAUNCHER = Path.of("src/test/sh/chromium").toAbsolutePath();

    static final double PATIENCE_MILLIS = 60_000;

    private static final List<String> OPTIONS = List.of(
            "--disable-gpu",
            "--disable-software-rasterizer",
            "--disable-quic",
            "--disable-smooth-scrolling",
            "--disable-background-networking",
            "--no-proxy-server");
    private static final Playwright PLAYWRIGHT =
            Playwright.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));

    private static Browser shared;

    private Chromium() {}

    /** It reaches only 127.0.0.1, also under two names. */
    static Browser shared() {
        if (shared == null || !shared.isConnected()) {
            String hosts = "--host-resolver-rules=MAP club.test 127.0.0.1, MAP " + BrowserPage.LOCAL_NAME
                    + " 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1";
            shared = PLAYWRIGHT
                    .chromium()
                    .launch(new BrowserType.LaunchOptions()
                            .setExecutablePath(LAUNCHER)
                            .setArgs(optionsWith(List.of(hosts))));
        }
        return shared;
    }

    /** A phone with a Chromium of its own, which keeps its storage in the directory. */
    static BrowserContext start(List<String> command, Path directory, List<String> options) throws IOException {
        Path program = directory.resolve("chromium.sh");
        Files.writeString(program, "#!/bin/sh\nexec '" + String.join("' '", command) + "' \"$@\"\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        BrowserContext phone = PLAYWRIGHT
                .chromium()
                .launchPersistentContext(
                        directory.resolve("profile"),
                        new BrowserType.LaunchPersistentContextOptions()
                                .setExecutablePath(program)
                                .setViewportSize(390, 780)
                                .setHasTouch(true)
                                .setLocale("en-US")
                                .setArgs(optionsWith(options)));
        phone.setDefaultTimeout(PATIENCE_MILLIS);
        return phone;
    }

    private static List<String> optionsWith(List<String> more) {
        return Stream.concat(OPTIONS.stream(), more.stream()).toList();
    }
}
