package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.ledger.Address;
import org.kindling.tracker.Patience;

/** Three tabs and a second device pay from one account at the same time. {@code -Dkindling.payments} says how often. */
@Tag("ui")
final class WalletLoadIT {
    /** A multiple of {@link #PER_ROUND}. */
    private static final int PAYMENTS = Integer.getInteger("kindling.payments", 32);

    private static final int TABS = 3;
    private static final int PER_PAGE_AND_ROUND = Math.max(2, PAYMENTS / 100);
    private static final int PER_ROUND = (TABS + 1) * PER_PAGE_AND_ROUND;

    /** Fills in the forms within the page, because Playwright would serve one page at a time. */
    private static final String START_PAYING = """
            bills => {
              const shown = async (selector, text) => {
                for (const end = Date.now() + 120_000; Date.now() < end; ) {
                  const found = [...document.querySelectorAll(selector)].find(each => text.test(each.textContent));
                  if (found) return found;
                  await new Promise(resolve => setTimeout(resolve, 20));
                }
                throw new Error(`${text} is not in: ${document.body.innerText}`);
              };
              window.paying = (async () => {
                for (const bill of bills) {
                  (await shown('button', /^Pay$/)).click();
                  (await shown('button', /^Treasurer$/)).click();
                  (await shown('label', /^Amount/)).control.value = '0.01';
                  (await shown('label', /^Reference/)).control.value = bill;
                  (await shown('button', /^Review$/)).click();
                  (await shown('button', /^Pay 0.01.EUR$/)).click();
                  await shown('h2', /^History$/);
                }
              })();
            }""";

    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    @AutoClose
    private TestNetwork club;

    @Test
    void eachPaymentIsMadeOnceDespiteIncomingPaymentsReloadsAndAKilledPeer() throws Exception {
        club = Networks.forWalletsWithProcess("second", directory, "127.0.0.1");
        List<Phone> pages = tabsAndSecondDevice();
        Address anna = addressOf(pages.get(0).words());
        PeerClient validator = PeerClient.of(Path.of(club.path("me")));
        int rounds = PAYMENTS / PER_ROUND;
        List<String> confirmed = new ArrayList<>();

        for (int round = 0; round < rounds; round++) {
            int before = confirmed.size();
            for (int index = 0; index < pages.size(); index++) {
                Phone phone = pages.get((round + index + 1) % pages.size());
                if (index == pages.size() - 1) {
                    phone.page.reload();
                    phone.sees("History");
                }
                List<String> bills = IntStream.range(0, PER_PAGE_AND_ROUND)
                        .mapToObj(next -> "bill-" + (confirmed.size() + next))
                        .toList();
                phone.page.evaluate(START_PAYING, bills);
                confirmed.addAll(bills);
            }
            club.me()
                    .run("wallet send %s --to Anna=0.02 --reference refund", club.founder())
                    .ok();
            if (round == rounds / 3) {
                club.peer("second").kill();
                club.peer("second").start();
            }
            pages.forEach(phone -> phone.page.evaluate("window.paying"));
            awaitPayments(validator, anna, before);
        }
        awaitPayments(validator, anna, PAYMENTS);

        for (Phone phone : pages) {
            Locator unsettled = phone.line("bill-").filter(new Locator.FilterOptions().setHasNotText("Final"));
            Patience.until("nothing is on its way", () -> unsettled.count() == 0);
        }
        // The validator's history has everything that is final before this payment.
        Treasurer.pay(club, "Anna=1", "last");
        assertThat(Treasurer.bills(club, "Anna")).hasSize(PAYMENTS).containsExactlyInAnyOrderElementsOf(confirmed);
        String balance = validator.network().amounts().text(10_100 + 2L * rounds - PAYMENTS);
        pages.forEach(phone -> phone.hasBalance(balance));
        assertThat(browser.complaints()).isEmpty();
    }

    /** Is patient for as long as payments keep coming. The join has the first nonce. */
    private static void awaitPayments(PeerClient validator, Address sender, int count) throws IOException {
        for (long next = validator.account(sender).nextNonce(); next <= count; next++) {
            long nonce = next;
            Patience.until(
                    "the validator has payment " + nonce,
                    () -> validator.account(sender).nextNonce() > nonce);
        }
    }

    private List<Phone> tabsAndSecondDevice() {
        Phone first = new Phone(browser.phone(ColorScheme.LIGHT)).join(Treasurer.invitation(club, "Anna", "member"));
        Treasurer.pay(club, "Anna=100", "start");
        List<Phone> pages = new ArrayList<>(List.of(first));
        while (pages.size() < TABS) {
            Phone tab = new Phone(first.page.context().newPage());
            tab.page.navigate(club.peer("second").url());
            pages.add(tab);
        }
        Phone device = new Phone(browser.phone(ColorScheme.LIGHT));
        device.page.navigate(club.me().run("wallet link").text());
        pages.add(device.restore(first.words()));
        pages.forEach(phone -> phone.hasBalance("100.00 EUR"));
        return pages;
    }

    private Address addressOf(String words) throws Exception {
        Files.writeString(directory.resolve("words.txt"), words);
        club.run("wallet restore ~/anna.wallet --words-file ~/words.txt").ok();
        return Wallet.open(directory.resolve("anna.wallet")).address();
    }
}
