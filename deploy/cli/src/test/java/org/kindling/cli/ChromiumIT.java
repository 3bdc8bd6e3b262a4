package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** The browser of the tests can run beside tests that change the addresses of its machine. */
@Tag("ui")
@Tag("interop")
final class ChromiumIT {
    /** Answers {@code /held} only once its input has ended. */
    private static final String SERVER = """
            const released = new Promise(resolve => process.stdin.on('end', resolve).resume());
            require('http').createServer(async ({url}, response) => {
              if (url.startsWith('/held')) await released;
              response.end('page');
            }).listen(8080, '127.0.0.1', () => console.log('ready'));
            """;

    /** Chromium has six connections to a host, so three of these wait for one. */
    private static final String ASK = """
            () => {
              window.aborted = 0;
              window.all = Promise.all(Array.from({length: 9}, (_, i) => fetch(`/held/${i}`).catch(() => aborted++)));
            }
            """;

    @TempDir
    private Path directory;

    @Test
    void aNewAddressAbortsTheRequestsOfAPlainChromiumButNotOurs() throws Exception {
        try (NetworkNamespaces machines = NetworkNamespaces.lan(1)) {
            Process server = new ProcessBuilder(Namespaces.concat(machines.on(0), "node", "-e", SERVER)).start();
            try (BrowserContext ours = start(machines, Chromium.LAUNCHER.toString());
                    BrowserContext plain = start(machines, "chromium-headless-shell")) {
                assertThat(server.inputReader().readLine()).isEqualTo("ready");
                Page steady = asking(ours);
                Page watching = asking(plain);

                Patience.until("a plain Chromium aborts requests", () -> {
                    machines.addAddress(0, "192.168.78.77");
                    machines.removeAddress(0, "192.168.78.77");
                    return watching.evaluate("aborted > 0").equals(true);
                });
                server.getOutputStream().close();

                assertThat(steady.evaluate("all.then(() => aborted)")).isEqualTo(0);
                assertThat(steady.evaluate("navigator.onLine")).isEqualTo(true);
            } finally {
                server.destroyForcibly().waitFor();
            }
        }
    }

    private BrowserContext start(NetworkNamespaces machines, String program) throws Exception {
        return Chromium.start(
                Namespaces.concat(machines.on(0), program), Files.createTempDirectory(directory, "browser"), List.of());
    }

    private static Page asking(BrowserContext browser) {
        Page page = browser.newPage();
        page.navigate("http://127.0.0.1:8080/");
        page.evaluate(ASK);
        return page;
    }
}
