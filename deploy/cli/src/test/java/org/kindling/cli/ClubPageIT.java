package org.kindling.cli;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.tracker.Patience;

/** The status page in a private network. */
@Tag("ui")
final class ClubPageIT {
    private static final Path PICTURES = Path.of("target", "ui");

    @TempDir
    private Path directory;

    @Test
    void showsJoinsAndRemovalsAndGivesAdviceThatWorks() throws Exception {
        PlaywrightAssertions.setDefaultAssertionTimeout(60_000);
        try (TestNetwork club = Networks.withOneValidator(directory, "--profile private");
                BrowserPage browser = new BrowserPage()) {
            RunningPeer me = club.me().inJvm();
            RunningPeer bob = club.join("bob").inJvm();
            JsonNode membership = club.peer("bob").status().path("membership");
            String key = membership.path("key").asText();
            String address =
                    Address.of(PublicKey.fromHex(key)).text(me.node().spec().addressPrefix());
            String removal = club.me()
                    .admin("member revoke %s --json", key)
                    .json()
                    .path("id")
                    .asText();

            Page page = browser.open(me.apiUrl() + "/#transaction/" + removal);
            assertThat(page.locator("#facts")).containsText("removes member or invitation " + key.substring(0, 8));
            page.navigate(me.apiUrl() + "/#transaction/" + firstTransaction(me, address));
            assertThat(page.locator("#facts")).containsText("bob joins as a member");
            page.getByText("Invite a newcomer").click();
            assertThat(page.locator("#capsule")).containsText("kindling invite create");

            Page removed = browser.open(bob.apiUrl(), BrowserPage.Screen.PHONE, ColorScheme.LIGHT);
            assertThat(removed.locator("#state")).hasText("! Not a member");
            assertThat(removed.locator("#no-member")).containsText("kindling member promote " + key);
            removed.screenshot(new Page.ScreenshotOptions().setPath(PICTURES.resolve("club-removed.png")));

            club.me().stop();
            Page keyless = browser.open(club.me().start().inJvm().apiUrl());
            assertThat(keyless.locator("#state")).hasText("! Validator key missing");
            assertThat(keyless.locator("#missing-key"))
                    .containsText("--validator " + club.path("club/validator-1.wallet"));
            assertThat(keyless.locator("#exit")).isHidden();
            keyless.getByText("Invite a newcomer").click();
            assertThat(keyless.locator("#capsule")).isVisible();
            keyless.screenshot(
                    new Page.ScreenshotOptions().setFullPage(true).setPath(PICTURES.resolve("club-keyless.png")));
        }
    }

    private static String firstTransaction(RunningPeer peer, String address) throws IOException {
        String history = "/v1/accounts/" + address + "/history";
        Patience.until(
                "the join is indexed",
                () -> !peer.client().read(history).path("lines").isEmpty());
        return peer.client().read(history).path("lines").path(0).path("id").asText();
    }
}
