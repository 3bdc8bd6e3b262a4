package org.kindling.cli;

import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A published link on a phone. */
@Tag("ui")
final class WalletCommunityIT {
    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    @ParameterizedTest
    @ValueSource(strings = {"community", "private"})
    void aStrangerPaysWithAPhoneAloneAndALateOneIsToldBeforeTheWords(String profile) throws Exception {
        try (TestNetwork town = PublishedLinkIT.town(directory, "--quota 64KiB --profile " + profile)) {
            town.me().servingWalletsAt("127.0.0.1");
            TestPeer me = town.startFounder();
            if (profile.equals("private")) {
                me.admin("network set --private-debts on").ok();
            }
            me.admin("credit set 5").ok();
            String link = me.admin("invite publish --uses 2 --force").text();
            String expired =
                    me.admin("invite publish --uses 2 --expires 1ms --force").text();
            String closed = me.admin("invite publish --uses 2 --force").text();
            town.play("""
                    $ wallet new ~/bakery.wallet
                    me$ wallet join ~/bakery.wallet %s --wait final
                    admin@me$ member rename ~/bakery.wallet Bakery
                    admin@me$ member revoke %s --wait final
                    """, link, closed);

            Phone anna = new Phone(browser.phone(ColorScheme.LIGHT)).join(link);
            anna.sees("You can go down to");
            anna.preparePayment("Bakery", "2.50", "Bread");
            anna.sees("you will owe");
            anna.tap("Pay 2.50 EUR");

            anna.isFinal("To Bakery");
            anna.shows(anna.page.locator(".card .amount.bad"));
            anna.inspect("published-" + profile);
            isRefused(link, "All places of this link are taken").inspect("published-full-" + profile);
            isRefused(expired, "has expired or was withdrawn");
            isRefused(closed, "has expired or was withdrawn");
        }
    }

    private Phone isRefused(String link, String words) {
        Phone late = new Phone(browser.phone(ColorScheme.LIGHT));
        late.page.navigate(link);
        late.tap("Join");
        late.sees(words);
        return late;
    }
}
