package org.kindling.cli;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.client.KindlingClient;
import org.kindling.client.file.LocalFile;
import org.kindling.client.file.SharedFiles;
import org.kindling.client.wallet.Wallet;

/** Files on the status page of a peer. */
@Tag("ui")
final class FilesPageIT {

    private static final String NAME = "minutes/<b>a-name-without-any-spaces-that-is-longer-than-a-phone-is-wide.pdf";

    @Test
    void aFileIsNamedUntilItHasASecondCopy(@TempDir Path directory) throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(60_000);
        try (TestNetwork club = Networks.club(directory);
                BrowserPage browser = new BrowserPage()) {
            KindlingClient client = KindlingClient.connect(club.me().directory());
            Path minutes = Files.write(directory.resolve("minutes"), new byte[1_536]);
            SharedFiles.Added added = client.files()
                    .add(
                            client.fileSigner(Wallet.open(Path.of(club.founder()))),
                            List.of(new LocalFile(minutes, NAME)));

            Page page = browser.open(
                    client.peer().url() + "/#transaction/"
                            + added.transactions().get(0).hex(),
                    BrowserPage.Screen.PHONE,
                    ColorScheme.LIGHT);

            assertThat(page.locator("#facts")).containsText("adds 1 file: " + NAME);
            assertThat(page.locator("#files-scarce")).containsText("1 file has fewer than 2 copies, such as " + NAME);
            assertThat(page.locator("#files-space")).hasText("1.5 KiB of 10 GiB used");
            assertThat(page.locator("#scarce")).containsText(NAME);
            assertThat(PageReadability.of(page).beyondTheEdge()).isEmpty();
            assertThat(BrowserPage.seriousViolations(page)).isEmpty();
            page.screenshot(
                    new Page.ScreenshotOptions().setFullPage(true).setPath(Path.of("target", "ui", "files.png")));

            club.join("second");

            assertThat(page.locator("#files-scarce")).isHidden();
            assertThat(page.locator("#scarce")).containsText("every file has at least 2 copies");
            assertThat(browser.complaints()).isEmpty();
        }
    }
}
