package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** The camp of {@code docs/partners.md}, in processes. Anna types its commands, and Ben has a phone. */
@Tag("ui")
final class WalletChildIT {
    private final Queue<String> tutorial = new ArrayDeque<>();

    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    @AutoClose
    private TestNetwork club;

    private TestPeer camp;

    @Test
    void membersPayWithKeysOfTheirOwnAndAreRepaidWithoutAnyCopy() throws Exception {
        found();
        Phone ben = phone().join(Treasurer.invitation(club, "Ben", "member"));
        Treasurer.pay(club, "Ben=100", "start");
        ben.shortenPauses();
        ben.hasBalance("100.00 EUR");
        String link = camp.run("invite create --phone --name Ben --admin-key ~/camp/founder.wallet")
                .text();
        depositsForNoOtherOwner(ben);
        enters(ben, link);
        annaEntersAndPays();
        ben.hasBalance("38.00 EUR");
        ben.preparePayment("Anna", "3", "Tea");
        ben.tap("Pay 3.00 EUR");
        ben.isFinal("Tea");
        ben.tap("More", "Switch to chess-club", "camp: 35.00 EUR ›");
        ben.inspect("child-balance");
        opensPageOfCamp(ben, link);
        club.me().run(tutorial.remove()).ok();
        club.play("""
                me$ wallet balance Anna
                out: 95.00 EUR
                """);

        camp.kill();
        camp.loseDisk();
        ben.tap("camp: 35.00 EUR ›", "Bring 35.00 EUR back");
        ben.inspect("child-leave");
        ben.tap("Bring 35.00 EUR back");

        ben.tap("camp: 35.00 EUR ›");
        ben.sees("Comes back by");
        ben.inspect("child-due");
        ben.tap("Back");
        ben.hasBalance("105.00 EUR");
        ben.isFinal("The last balance there");
        ben.inspect("child-repaid");
        Patience.until(
                "the wallet knows of the end", () -> ben.page.evaluate("""
                import('/wallet/storage.js').then(all => all.read(all.networks()[0]).partners[0].state)
                    .then(state => state === 'decided' || state === 'ended')
                """).equals(true));
        assertThat(browser.complaints()).isEmpty();
        ben.tap("More", "Switch to camp");
        ben.sees("No payments are confirmed here any more");
        assertThat(tutorial)
                .as("a lost camp ends without the last step")
                .singleElement()
                .asString()
                .startsWith("child end camp");
    }

    private void found() throws Exception {
        Files.readAllLines(Path.of("../../docs/partners.md")).stream()
                .dropWhile(line -> !line.equals("## A child"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .map(line -> Tutorial.withoutPrompt(line.strip()))
                .filter(line -> line.startsWith("kindling ") && !line.startsWith("kindling peer "))
                .map(line -> String.join(" ", Tutorial.words(line))
                        .replace("club/", "chess-club/")
                        .replace(" --data camp/data", "")
                        .replaceAll("\\S+\\.(wallet|txt)|(?<=--out )\\S+", "~/$0"))
                .forEach(tutorial::add);
        club = Networks.forWalletsWithProcess("me", directory, "127.0.0.1");
        club.play("""
                $ wallet new ~/anna.wallet
                admin@me$ member promote ~/anna.wallet --role member --wait available:1
                admin@me$ member rename ~/anna.wallet Anna --wait final
                admin@me$ network set --private-debts on --wait final
                """);
        club.me().run(tutorial.remove() + " --notice 20s --silence 10s").ok();
        Treasurer.pay(club, "Anna=100", "start");
        camp = club.peer("camp/data").servingWalletsAt("127.0.0.1").spawn("--validator ~/camp/validator-1.wallet");
    }

    private void depositsForNoOtherOwner(Phone ben) throws IOException {
        Phone cleo = phone().join(Treasurer.invitation(club, "Cleo", "member"));
        Treasurer.pay(club, "Cleo=10", "start");
        cleo.shortenPauses();
        cleo.hasBalance("10.00 EUR");
        String stored = "import('/wallet/storage.js').then(storage => storage.read(storage.networks()[0]))";
        ben.page.evaluate("""
                async seed => {
                  const {Client, Key, addressOf} = await import('/kindling/index.js');
                  const {childKey, listPartners, ownChildAccount} = await import('/kindling/partners.js');
                  const stored = await STORED;
                  const client = new Client(stored.client, {key: Key.of(stored.seed)});
                  const [camp] = await listPartners(client);
                  const owner = addressOf(Key.of(stored.seed).publicKey);
                  await client.send(await ownChildAccount(camp, childKey(Key.of(seed), camp), owner));
                }
                """.replace("STORED", stored), cleo.page.evaluate(stored + ".then(own => own.seed)"));
        Treasurer.pay(club, "Cleo=1", "later");
        cleo.hasBalance("11.00 EUR");
        cleo.tap("camp: 0.00 EUR ›");
        cleo.field("Amount").fill("4");
        cleo.tap("Review", "Pay 4.00 EUR");
        cleo.sees("is not in your name");
        assertThat(club.me().run("wallet balance Cleo").out()).contains("11.00 EUR");
        cleo.page.context().close();
    }

    private void enters(Phone ben, String link) throws IOException {
        ben.tap("camp: 0.00 EUR ›", "Use an invitation");
        ben.field("Invitation").fill(club.me().run("wallet link").text());
        ben.tap("Join");
        ben.sees("This is no link of camp");
        ben.field("Invitation").fill(link);
        ben.inspect("child-enter");
        // The first answer of a new process can take longer than the page waits.
        Patience.until("the camp answers", () -> {
            ben.tap("Join");
            ben.shows(ben.page.locator(".failure, .card .amount"));
            return ben.button("More").isVisible();
        });
        ben.isFinal("Joined");
        ben.tap("More", "Switch to chess-club", "camp: 0.00 EUR ›");
        ben.field("Amount").fill("30");
        ben.tap("Review", "Pay 30.00 EUR", "camp: 30.00 EUR ›", "Switch to camp");
        ben.hasBalance("30.00 EUR");
    }

    private void annaEntersAndPays() throws IOException {
        camp.run(tutorial.remove()).ok();
        club.me().run(tutorial.remove()).ok();
        club.me().run(tutorial.remove()).ok();
        camp.run(tutorial.remove()).ok();
        camp.run(tutorial.remove()).ok();
        club.play("""
                $ wallet send ~/anna-camp.wallet --to @chess-club=1 --data ~/camp/data
                exit: 2
                err: kindling child leave
                """);
        assertThat(camp.read("/v1/members").path("members").findValuesAsText("key"))
                .doesNotContainAnyElementsOf(
                        club.me().read("/v1/members").path("members").findValuesAsText("key"));
    }

    private void opensPageOfCamp(Phone ben, String link) throws IOException {
        ben.tap("Use a new link");
        ben.field("Invitation").fill(link);
        ben.page.getByText("If this page does not work there").tap();
        ben.tap("Show the code");
        ben.sees("nothing in the main club");
        ben.inspect("child-code");
        Phone there = phone();
        there.page.navigate(camp.url());
        there.field("Or paste").fill(ben.page.locator("textarea.code").inputValue());
        there.tap("Continue");
        there.hasBalance("35.00 EUR");
        there.tap("More");
        there.sees("Your wallet of the main club brings this one back");
        there.page.context().close();
        ben.page.reload();
        ben.shortenPauses();
    }

    private Phone phone() {
        return new Phone(browser.phone(ColorScheme.LIGHT));
    }
}
