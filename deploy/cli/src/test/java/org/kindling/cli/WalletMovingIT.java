package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.proof.WalletLink;

/** A wallet outlives its URL, its device and the absence of the club's machines. */
@Tag("ui")
final class WalletMovingIT {
    private static final String WORDS_OF_A_STRANGER = "abandon ".repeat(23) + "art";

    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    @AutoClose
    private TestNetwork club;

    @AfterEach
    void noScriptHasFailed() {
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void aCodeMovesAWalletWithItsWaitingPaymentsWhichAreMadeOnceByAllCopies() throws Exception {
        found("club.test");
        Phone old = withMoney(phone().join(Treasurer.invitation(club, "Anna", "member")));
        AtomicBoolean isCut = new AtomicBoolean();
        old.page.route("**/v1/**", route -> {
            if (route.request().url().endsWith("/v1/txs/next") && !isCut.getAndSet(true)) {
                route.fetch(
                        new Route.FetchOptions().setUrl(route.request().url().replace("club.test", "127.0.0.1")));
            }
            if (isCut.get()) {
                route.abort();
            } else {
                route.fallback();
            }
        });
        pay(old, "bill-without-answer");
        old.page.waitForCondition(isCut::get);
        pay(old, "bill-not-signed");

        old.tap("More", "Move this wallet", "Show the code");
        String code = old.field("Code of this wallet").inputValue();
        old.inspect("move");
        Phone moved = takeOver(code);
        moved.isFinal("bill-without-answer");
        moved.isFinal("bill-not-signed");
        pay(moved, "bill-later");
        moved.isFinal("bill-later");

        Phone late = takeOver(code);
        old.page.unrouteAll();
        old.page.reload();
        for (Phone copy : List.of(moved, late, old)) {
            copy.hasBalance("97.00 EUR");
            copy.page.waitForFunction("() => document.querySelectorAll('li').length === 5"
                    + " && document.querySelectorAll('li button.plain').length === 5");
        }
        assertThat(Treasurer.bills(club, "Anna"))
                .containsExactly("bill-later", "bill-not-signed", "bill-without-answer");
    }

    @Test
    void theWordsAloneRestoreAWalletAtAnotherUrlOfTheClubAndAStrangerLearnsNothing() throws Exception {
        club = Networks.forWalletsWithProcess("second", directory, "club.test");
        String spent = Treasurer.invitation(club, "Anna", "member");
        Phone anna = withMoney(phone().join(spent));
        club.peer("second").kill();
        Phone next = phone();
        next.page.navigate(club.me().url());

        next.restore(WORDS_OF_A_STRANGER).sees("belong to no member of this club");
        assertThat(next.text()).doesNotContain("chess-club").contains("Type them only if club.test:");
        next.tap("Back");
        next.restore(anna.words());

        next.hasBalance("100.00 EUR");
        pay(next, "bill-restored");
        next.isFinal("bill-restored");

        Path words = Files.writeString(directory.resolve("anna.words"), anna.words());
        club.run("wallet restore ~/old.wallet --words-file %s", words).ok();
        Files.writeString(words, WORDS_OF_A_STRANGER);
        club.run("wallet restore ~/new.wallet --words-file %s", words).ok();
        club.me()
                .run("wallet set-keys ~/old.wallet --signer ~/new.wallet --wait final")
                .ok();
        Phone changed = phone();
        changed.page.navigate(club.me().url());
        changed.restore(WORDS_OF_A_STRANGER).hasBalance("99.00 EUR");
        pay(changed, "bill-with-new-words");
        changed.isFinal("bill-with-new-words");

        String ofCarl = club.me().admin("invite create --phone --name Carl").text();
        Phone invited = phone();
        invited.page.navigate(ofCarl);
        invited.restore(WORDS_OF_A_STRANGER).tap("Open that account");
        invited.hasBalance("98.00 EUR");
        invited.page.navigate("about:blank");
        invited.page.navigate(ofCarl);
        invited.tap("Open that account");
        pay(invited, "bill-after-an-invitation");
        invited.isFinal("bill-after-an-invitation");
        assertThat(club.me().run("member list").text()).doesNotContain("Carl");

        invited.page.navigate("about:blank");
        invited.page.navigate(spent.replace(club.peer("second").url(), club.me().url()));
        invited.tap("Join as a new member");
        invited.page.getByRole(AriaRole.ALERT).waitFor();
        invited.tap("Open that account");
        invited.hasBalance("97.00 EUR");

        invited.page.navigate("about:blank");
        invited.page.navigate(ofCarl);
        invited.tap("Join as a new member");
        invited.isFinal("Joined");
        invited.hasBalance("0.00 EUR");
    }

    @Test
    void aNewWalletIsMadeAtTheNameOfItsPeerIfThePhoneReachesItAndNotUnwarnedInsideAnApp() throws Exception {
        found(BrowserPage.LOCAL_NAME);
        String name = club.peer("second").url();
        String address = name.replace(BrowserPage.LOCAL_NAME, "127.0.0.1");

        Phone anna = phone().join(linkOf("Anna", address, name));
        Phone ben = phone().join(linkOf("Ben", address, name.replace("0123", "ffff")));

        assertThat(anna.page.url()).isEqualTo(name + "/");
        assertThat(ben.page.url()).isEqualTo(address + "/");
        String link = Treasurer.invitation(club, "Clara", "member");
        String iphone = "Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148";
        String android = "Mozilla/5.0 (Linux; Android 14; Pixel 8%s) Chrome/126.0.0.0 Mobile Safari/537.36";
        assertThat(List.of(iphone, android.formatted("; wv")))
                .allSatisfy(app -> assertThat(welcome(app, link)).contains("inside another app"));
        assertThat(List.of(iphone + " Safari/604.1", android.formatted("")))
                .allSatisfy(real -> assertThat(welcome(real, link)).doesNotContain("inside another app"));
    }

    @Test
    void aPaymentSaysThatItWaitsForTheValidatorAndThePageOpensWithoutItsSilentHost() throws Exception {
        club = Networks.forWalletsWithProcess("me", directory, "127.0.0.1");
        Phone anna = withMoney(phone().join(Treasurer.invitation(club, "Anna", "member")));
        anna.page.evaluate("navigator.serviceWorker.ready.then(() => true)");

        club.me().kill();
        pay(anna, "bill-on-the-bus");
        anna.line("bill-on-the-bus")
                .getByText(Pattern.compile("^Waits until the club’s computer is on$"))
                .waitFor();
        anna.inspect("waits");
        club.me().start(club.asFounder());
        anna.isFinal("bill-on-the-bus");
        anna.hasBalance("99.00 EUR");

        anna.page.navigate("about:blank");
        club.peer("second").kill();
        Set<String> asked = ConcurrentHashMap.newKeySet();
        URI host = URI.create(club.peer("second").url());
        HttpServer silent = HttpServer.create(new InetSocketAddress(host.getHost(), host.getPort()), 0);
        silent.createContext("/", exchange -> asked.add(exchange.getRequestURI().getPath()));
        silent.start();
        try {
            anna.page.navigate(host.toString());
            anna.hasBalance("99.00 EUR");
            System.out.println(
                    "opened with a silent host after " + anna.page.evaluate("Math.round(performance.now())") + " ms");
            anna.sees("Verified");
            assertThat(asked).allMatch(path -> path.matches("/v1/.*|/worker.js|/favicon.ico"));
        } finally {
            silent.stop(0);
        }
    }

    private String welcome(String userAgent, String link) {
        Phone phone = new Phone(
                browser.phone(new Browser.NewContextOptions().setLocale("en-US").setUserAgent(userAgent)));
        phone.page.navigate(link);
        phone.sees("You are invited");
        String text = phone.text();
        phone.page.context().close();
        return text;
    }

    /** An invitation as a peer in a local network makes it. */
    private String linkOf(String member, String address, String name) throws Exception {
        WalletLink link = WalletLink.parse(Treasurer.invitation(club, member, "member"));
        List<WalletUrl> peers = List.of(new WalletUrl(address), new WalletUrl(name));
        return new WalletLink(link.fingerprint(), peers, link.slot(), link.electorate(), link.invitation()).text();
    }

    private Phone takeOver(String code) {
        Phone phone = phone();
        phone.page.navigate(club.me().url());
        phone.field("Or paste").fill(code);
        phone.tap("Continue");
        return phone;
    }

    private Phone withMoney(Phone anna) {
        Treasurer.pay(club, "Anna=100", "start");
        anna.hasBalance("100.00 EUR");
        return anna;
    }

    private static void pay(Phone phone, String reference) {
        phone.preparePayment("Treasurer", "1", reference);
        phone.tap("Pay 1.00 EUR");
        phone.sees("History");
    }

    private void found(String host) throws Exception {
        club = Networks.forWallets(directory, host);
    }

    private Phone phone() {
        return new Phone(browser.phone(ColorScheme.LIGHT));
    }
}
