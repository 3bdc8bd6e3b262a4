package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** A club that has upgraded keeps its books on phones. {@link YearTutorialIT} has dues, bills and the handover. */
@Tag("ui")
@ExtendWith(Noon.class)
final class WalletBooksIT {
    private static final Locator.WaitForOptions GONE =
            new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED);

    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    @AutoClose
    private TestNetwork club;

    private Phone clara;
    private Phone ben;
    private Phone anna;
    private Phone till;

    @Test
    void adoptsATreasuryWithTwoSignaturesAndKeepsDebtsPrivate() throws Exception {
        club = Networks.forWalletsUnderRules(2, directory, "club.test");
        clara = phone().join(Treasurer.invitation(club, "Clara", "admin"));
        ben = new Phone(browser.phone(ColorScheme.DARK)).join(Treasurer.invitation(club, "Ben", "member"));
        anna = phone().join(Treasurer.invitation(club, "Anna", "member"));
        Treasurer.pay(club, "Anna=5", "before the upgrade");
        till = phone().join(Treasurer.invitation(club, "Till", "member"));
        Treasurer.pay(club, "Till=" + club.me().run("wallet balance Treasurer").text(), "all units");
        clara.tap("More");
        assertThat(clara.text()).doesNotContain("Statement", "Standing orders", "treasury");
        club.me().admin("network upgrade --until-active").ok();

        adoptWithTwoSigners();
        twoPaymentsWaitForTheSecondSignature();
        oneSignerStopsARecovery();
        aMemberPaysOnCreditWithPrivateDebts();
        aStandingOrderHasArrearsAndIsStopped();
        duesAreNotAskedTwice();
        aDebtInAnUnspentTabIsNotWrittenOff();
        aPlainMemberHandsOverAndStillPays();

        assertThat(browser.complaints()).isEmpty();
    }

    private void adoptWithTwoSigners() throws IOException {
        // The new rules apply before their first block is final, and the wallet knows only final ones.
        Patience.until("the new rules in the wallet", () -> {
            clara.page.reload();
            clara.sees("Verified");
            clara.tap("More");
            clara.sees("This network");
            return clara.button("Choose the treasury").isVisible();
        });
        clara.tap("Choose the treasury", "Review", "Approve");
        clara.isFinal("Treasury: Till");
        till.page.reload();
        till.tap("Your account is proposed as the club’s treasury", "Approve");
        till.hasBalance("5.00 EUR");
        assertThat(till.text()).contains("The club owes its members");
        till.inspect("books-treasury-home");

        till.tap("Treasury", "Signatures");
        till.tick("Ben", "Clara");
        till.inspect("books-signatures");
        till.tap("Review", "Save");
        till.sees("belongs to no present member");
        club.me().admin("member rename Till 'Chess club' --wait final").ok();
        till.page.context().close();
    }

    private void twoPaymentsWaitForTheSecondSignature() throws IOException {
        clara.page.reload();
        ben.page.reload();
        ben.seesTotal("5.00 EUR");
        clara.sees("Verified");
        clara.book("Deposit", "Anna", "20", "Cash at the fair");
        clara.book("Expense", "Clara", "900", "A new boat");

        ben.waiting("Cash at the fair").waitFor();
        ben.waiting("A new boat").waitFor();
        ben.inspect("books-cosign");
        assertThat(clara.waiting("Cash at the fair").innerText()).contains("You have signed");
        ben.prepareBooking("Deposit", "Anna", "20", "Cash at the fair");
        ben.sees("An equal payment waits already");
        ben.tap("Go to the one that waits");
        ben.sees("Signed by");
        assertThat(ben.text()).contains("For the club’s treasury", "Signed by\nClara");
        ben.inspect("books-sign");
        ben.tap("Sign");
        ben.openWaiting("A new boat");
        ben.tap("Decline", "Decline");

        anna.hasBalance("25.00 EUR");
        clara.waiting("A new boat").waitFor(GONE);
        clara.seesTotal("25.00 EUR");
        clara.hasBalance("0.00 EUR");
        ben.isFinal("declined");
        clara.prepareBooking("Expense", "Clara", "900", "A new boat");
        assertThat(clara.text()).doesNotContain("already");
        clara.page.reload();
        clara.tap("Treasury", "Members");
        clara.open("Ben");
        clara.tap("Remove");
        clara.sees("The treasury needs this signer");
        clara.page.reload();
    }

    private void oneSignerStopsARecovery() {
        club.me().admin("member recover treasury --signer Anna --wait final").ok();
        ben.page.reload();
        ben.tap("I did not ask for that: stop it");
        ben.button("I did not ask for that: stop it").waitFor(GONE);
    }

    private void aMemberPaysOnCreditWithPrivateDebts() throws IOException {
        clara.tap("Treasury", "Members");
        clara.open("Anna");
        clara.tap("Credit limit");
        clara.field("Credit limit").fill("10");
        clara.tap("Save", "Treasury", "Private debts", "Turn on");
        clara.isFinal("Private debts: On");
        ben.tap("Treasury", "Members");
        ben.open("Anna");
        ben.tap("Credit limit");
        ben.sees("also needs 2 of the treasury’s signers");
        ben.tap("Approve");
        ben.isFinal("Credit limit");
        List<String> refused = new ArrayList<>();
        anna.page.reload();
        anna.sees("You can go down to −10.00 EUR");
        anna.page.onResponse(response -> {
            if (response.status() == 403) {
                refused.add(response.url());
            }
        });
        ben.tap("Receive");
        ben.field("Amount").fill("30");
        ben.field("Reference").fill("Oars");
        ben.tap("Ask for this amount");

        anna.page.navigate(ben.field("Request for 30.00").inputValue());
        anna.tap("Review");
        anna.sees("you will owe the rest");
        anna.tap("Pay 30.00 EUR");

        ben.sees("✓ Received");
        anna.hasBalance("−5.00 EUR");
        anna.isFinal("To Ben");
        anna.tap("More", "Statement");
        anna.sees("Bookings: 3");
        assertThat(anna.text()).contains("−5.00 EUR", "Deposit · Cash at the fair");
        anna.inspect("books-statement");
        assertThat(refused).isEmpty();
    }

    private void aStandingOrderHasArrearsAndIsStopped() throws IOException {
        anna.page.reload();
        anna.tap("More", "Standing orders", "New standing order");
        anna.choose("To", "Ben");
        anna.field("Amount").fill("8");
        anna.field("Reference").fill("Locker");
        anna.field("First payment")
                .fill(LocalDate.now(ZoneId.systemDefault()).minusDays(3).toString());
        anna.tap("Review");
        anna.sees("8.00 EUR are due at once");
        anna.tap("Agree");
        anna.openWaiting("8.00 EUR due");
        anna.inspect("books-arrears");

        anna.tap("Stop", "Stop");
        anna.waiting("Stopped · 8.00 EUR due").waitFor();
        ben.page.reload();
        ben.open("Oars");
        ben.tap("Pay back", "Pay back");

        anna.isFinal("Correction · Oars");
        anna.hasBalance("25.00 EUR");
        anna.openWaiting("Locker");
        anna.inspect("books-arrears");
        anna.tap("Pay 8.00 EUR");
        anna.hasBalance("17.00 EUR");
        anna.waiting("Locker").waitFor(GONE);
    }

    private void duesAreNotAskedTwice() {
        int year = LocalDate.now(ZoneId.systemDefault()).getYear() + 2;
        prepareDues(year, "-06-30");
        clara.tap("Send the request");
        anna.waiting("Dues").waitFor();

        prepareDues(year, "-06-30");
        clara.sees("No period is left to ask for");
        clara.field("No payment after").fill(year + "-12-31");
        clara.tap("Review");
        clara.shows(clara.button("Send the request"));
        assertThat(clara.text())
                .contains("Anna, Ben, Clara", "Jul 1, " + year, "Dec 1, " + year)
                .doesNotContain("Jan 1");

        anna.openWaiting("Dues");
        anna.tap("Decline", "Decline");
        anna.isFinal("declined");
        clara.page.reload();
        prepareDues(year, "-06-30");
        clara.sees("are left out");
        clara.tick("Anna");
        clara.tap("Review");
        clara.shows(clara.button("Send the request"));
        assertThat(clara.text()).contains("5.00 EUR from\nAnna", "Left out\nBen, Clara");
        clara.page.reload();
    }

    private void prepareDues(int year, String lastDay) {
        clara.tap("Treasury", "Dues", "Set up dues");
        clara.field("Amount").fill("5");
        clara.field("First payment").fill(year + "-01-01");
        clara.field("No payment after").fill(year + lastDay);
        clara.tap("Review");
    }

    private void aDebtInAnUnspentTabIsNotWrittenOff() throws IOException {
        anna.tap("More", "Tabs", "New tab");
        anna.choose("To pay at", "Ben");
        anna.field("Amount").fill("25");
        anna.tap("Review", "Open the tab");
        anna.hasBalance("−8.00 EUR");

        clara.page.reload();
        clara.tap("Treasury", "Members");
        clara.open("−8.00 EUR");
        clara.tap("Write-off", "Review");
        clara.sees("At most 0.00 EUR can be written off");
        clara.inspect("books-write-off");
        clara.tap("Back", "Remove");
        clara.tick("Write off the 8.00 EUR");
        clara.tap("Remove");
        clara.sees("At most 0.00 EUR can be written off");
        clara.page.reload();
    }

    private void aPlainMemberHandsOverAndStillPays() {
        ben.tap("Treasury", "Signatures");
        ben.choose("How many must sign", "1");
        ben.tap("Review", "Save");
        ben.sees("Nothing is sent yet");
        String text = ben.field("Request to sign").inputValue();
        clara.tap("More", "Co-sign");
        clara.field("The text").fill(text);
        clara.tap("Review", "Sign");
        clara.isFinal("Set the keys");
        ben.tap("Done", "Treasury", "Hand over the treasury");
        ben.choose("Next treasurer", "Clara");
        ben.tap("Review", "Hand over the treasury", "Done");
        ben.button("Treasury").waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.HIDDEN));

        ben.preparePayment("Anna", "1", "After the handover");
        ben.tap("Pay 1.00 EUR");

        ben.isFinal("After the handover");
        // Anna is still a member, and nothing was written off.
        anna.hasBalance("−7.00 EUR");
        ben.page.getByText("Being confirmed").waitFor(GONE);
        ben.page.getByText("cannot see").waitFor(GONE);
    }

    private Phone phone() {
        return new Phone(browser.phone(ColorScheme.LIGHT));
    }
}
