package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.books.Clubs;
import org.kindling.tracker.Patience;

/** The powers of the treasury on phones, while debts are private. */
@Tag("ui")
final class WalletChargesIT {
    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    @AutoClose
    private TestNetwork club;

    private Phone clara;

    @Test
    void aKeptAccountIsTakenOverAndItsMemberSeesWhatTheTreasuryDoes() throws Exception {
        club = Networks.forWallets(directory, "club.test");
        clara = new Phone(browser.phone(ColorScheme.LIGHT)).join(Treasurer.invitation(club, "Clara", "admin"));
        club.play("""
                admin@me$ network set --private-debts on
                me$ treasury signers ~/chess-club/founder.wallet Clara ~/chess-club/founder.wallet --needed 1 --wait final
                """);
        clara.page.reload();
        clara.tap("Treasury", "Members", "Invite", "Member without a phone");
        clara.field("Name").fill("Otto");
        clara.tap("Confirm");
        Patience.until("the account", () -> club.me().run("wallet balance Otto").exitCode() == 0);
        club.play("""
                me$ treasury deposit ~/chess-club/founder.wallet --to Otto=500 --reference Cash
                me$ request new ~/chess-club/founder.wallet 5 Otto --kind dues --wait final
                """);
        clara.openWaiting("Otto");
        clara.tap("Sign");
        forOtto("Debit this account");
        clara.field("Amount").fill("15");
        clara.tap("Review", "Sign");
        Clubs.awaitBalance(club, "Otto", "480.00 EUR");
        forOtto("Invitation to take over");
        clara.tap("Create the invitation");
        Phone otto = new Phone(browser.phone(ColorScheme.LIGHT))
                .join(clara.page.locator("textarea").inputValue());
        otto.isFinal("Account taken over");
        clara.page.reload();

        forOtto("Reverse a booking");
        clara.page.getByText("Deposit · Cash").tap();
        clara.field("Amount").fill("450");
        clara.tap("Review", "Sign");
        otto.hasBalance("30.00 EUR");
        forOtto("Closing of the account");
        clara.tap("Sign");
        otto.shows(otto.waiting("Closing of the account"));
        otto.sees("Reversal by the treasury");
        otto.inspect("charges-home");
        otto.openWaiting("Closing of the account");
        otto.sees("Object if you want to keep it");
        otto.inspect("charges-notice");
        otto.tap("Object");

        otto.isFinal("declined");
        assertThat(club.me().run("wallet balance Otto").err()).doesNotContain("close");
        objectsAfterItsRemoval(otto);
        aRemovalNamesTheAccountThatItLocks();
        aChangeOfSignersNamesTheChild();
        aSignerApprovesAValidator();
    }

    private void objectsAfterItsRemoval(Phone otto) {
        club.play("""
                admin@me$ network set --private-debts off
                admin@me$ member revoke Otto --wait available:1
                me$ treasury close ~/chess-club/founder.wallet Otto --wait final
                me$ wallet balance Otto
                err: wants to close
                """);
        otto.page.reload();
        otto.openWaiting("Closing of the account");
        otto.tap("Object");
        Patience.until(
                "the objection",
                () -> !club.me().run("wallet balance Otto").ok().err().contains("close"));
    }

    private void aRemovalNamesTheAccountThatItLocks() {
        club.run("wallet new ~/kid.wallet").ok();
        club.play("""
                admin@me$ member promote Otto --role member
                admin@me$ invite create --name Kid --force --save ~/kid.txt
                me$ wallet join ~/kid.wallet ~/kid.txt --wait final
                me$ wallet set-keys ~/kid.wallet --signer Otto --wait final
                """);
        clara.page.reload();
        forOtto("Remove");
        clara.sees("Kid needs this key");
    }

    private void aChangeOfSignersNamesTheChild() {
        club.play("me$ child create camp ~/chess-club/founder.wallet --out ~/camp --wait final");
        clara.page.reload();
        clara.tap("Treasury", "Signatures");
        clara.choose("How many must sign", "1");
        clara.tap("Review");
        clara.sees("An account in “camp” keeps its keys");
    }

    private void aSignerApprovesAValidator() throws Exception {
        club.play("""
                admin@me$ member promote Clara --role member
                me$ treasury signers ~/chess-club/founder.wallet Clara ~/chess-club/founder.wallet --needed 2 --wait final
                """);
        club.join("Server");
        CommandOutput begun = club.me().admin("member promote Server --role validator");
        assertThat(begun.exitCode()).isEqualTo(3);
        clara.page.reload();
        clara.tap("More", "Co-sign");
        clara.field("The text").fill(begun.out().strip());
        clara.tap("Review", "Approve");
        Patience.until(
                "the appointment",
                () -> club.me()
                        .run("member list")
                        .out()
                        .lines()
                        .anyMatch(line -> line.contains("Server") && line.contains("validator")));
    }

    private void forOtto(String step) {
        clara.tap("Treasury", "Members");
        clara.open("Otto");
        clara.tap(step);
    }
}
