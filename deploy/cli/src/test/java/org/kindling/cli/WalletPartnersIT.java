package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** Members pay another club, and leave a child ledger, with their phones. */
@Tag("ui")
final class WalletPartnersIT {
    private static final String CAMP_VALIDATOR = "--validator ~/camp/validator-1.wallet";

    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    @AutoClose
    private TestNetwork club;

    @AutoClose
    private TestNetwork rowing;

    @Test
    void aMemberPaysAPartnerByNameAndBringsTheBalancesOfASilentChildBack() throws Exception {
        club = Networks.forWallets(Files.createDirectory(directory.resolve("chess")), "127.0.0.1");
        addPartner();
        Phone anna = phone().join(Treasurer.invitation(club, "Anna", "member"));
        Treasurer.pay(club, "Anna=100", "start");
        anna.hasBalance("100.00 EUR");

        paysPartner(anna);
        Phone theo = phone().join(Treasurer.invitation(club, "Theo", "admin"));
        theo.sees("Owed to rowing: 12.00 EUR");
        theo.seesTotal("88.00 EUR");
        theo.inspect("partner-totals");
        theo.page.context().close();
        rowing.me().stop();

        leavesChild(anna);
        assertThat(browser.complaints()).isEmpty();
    }

    private void addPartner() throws Exception {
        rowing = TestNetwork.found(
                Files.createDirectory(directory.resolve("rowing")),
                "rowing",
                "--profile private --slot 500ms --idle 1h --reward 0 --vote-reward 0 --unit EUR --decimals 2");
        rowing.me().servingWalletsAt("127.0.0.1").start(rowing.asFounder());
        rowing.awaitRole("me", "member");
        rowing.play("""
                $ wallet new ~/ben.wallet
                admin@me$ member promote ~/ben.wallet --role member --wait available:1
                admin@me$ member rename ~/ben.wallet Ben --wait final
                """);
        String offer = club.me().run("partner offer --limit 50").text();
        String reply = rowing.me()
                .run("partner add chess %s %s --limit 50", rowing.founder(), offer)
                .text();
        club.play("me$ partner add rowing %s %s --limit 50", club.founder(), reply);
        Patience.until(
                "the partnership is open",
                () -> club.me().run("partner list").out().contains("partner, open"));
    }

    private void paysPartner(Phone anna) throws Exception {
        anna.page.reload();
        anna.tap("More", "Other clubs");
        anna.sees("Can be sent now");
        anna.inspect("partner-list");
        anna.tap("Back");
        anna.sees("This wallet");
        anna.tap("Back");
        review(anna, "Ben@rowing", "51");
        anna.sees("At most 50.00 EUR can go to that club");
        anna.inspect("partner-limit");
        anna.tap("Back");
        review(anna, "Zoe@rowing", "1");
        anna.sees("No member has this name");
        anna.tap("Back");
        review(anna, "ben@rowing", "12");
        anna.sees("The other club learns your name");
        anna.inspect("partner-confirm");
        anna.tap("Pay 12.00 EUR");

        anna.shows(anna.line("To Ben@rowing").getByText("Arrived"));
        anna.hasBalance("88.00 EUR");
        rowing.play("""
                me$ wallet send ~/ben.wallet --to Anna@chess=2 --reference Change --until-arrived
                me$ wallet balance Ben
                out: 10.00 EUR
                """);
        anna.open("From Ben@rowing");
        anna.sees("Save a proof");
        // It would go to the address of the pledge, and be lost.
        assertThat(anna.text()).doesNotContain("Pay back");
        anna.tap("Back");
        anna.hasBalance("90.00 EUR");
        review(anna, "Ben@rowing", "2");
        anna.tap("Pay 2.00 EUR");
        anna.shows(anna.line("−2.00 EUR").getByText("Arrived"));
    }

    private void leavesChild(Phone anna) throws Exception {
        club.play("me$ child create camp %s --out ~/camp --notice 5s --silence 10s", club.founder());
        TestPeer camp = club.peer("camp/data").servingWalletsAt("127.0.0.1").start(CAMP_VALIDATOR);
        club.play("me$ partner locate camp %s %s --wait final", club.founder(), camp.url());
        Phone guest = phone().join(camp.run("invite create --phone --name Guest --admin-key ~/camp/founder.wallet")
                .text());
        anna.shortenPauses();
        review(anna, "Guest@camp", "20");
        anna.tap("Pay 20.00 EUR");
        guest.hasBalance("20.00 EUR");
        anna.shows(anna.line("To Guest@camp").getByText("Arrived"));

        // To this phone, the validators have confirmed nothing for three hours.
        guest.page.clock().setSystemTime(Instant.now().plus(Duration.ofHours(3)).toEpochMilli());
        guest.page.reload();
        guest.sees("No payments are confirmed here any more");
        guest.inspect("child-stopped");
        guest.tap("Claim my balance");
        guest.field("Your name or address").fill("Anna");
        guest.tap("Review");
        guest.sees("cannot be taken back");
        guest.tap("Claim my balance");
        guest.sees("Your claim is handed in");
        guest.inspect("child-claimed");
        camp.stop();

        anna.sees("Nothing has been heard from it");
        anna.tap("Other clubs", "Bring the balances back");
        anna.sees("This ends that ledger for good");
        anna.tap("Bring the balances back");
        anna.isFinal("Partnership ended");
        camp.start(CAMP_VALIDATOR);
        anna.isFinal("The last balance there");
        anna.hasBalance("88.00 EUR");
        anna.photograph("partner-history");
    }

    private static void review(Phone payer, String payee, String amount) {
        payer.tap("Pay");
        payer.field("To").fill(payee);
        payer.field("Amount").fill(amount);
        payer.tap("Review");
    }

    private Phone phone() {
        return new Phone(browser.phone(ColorScheme.LIGHT));
    }
}
