package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.WaitForSelectorState;
import com.microsoft.playwright.options.WaitUntilState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Electorate;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.Validators;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.proof.AccountPath;
import org.kindling.protocol.proof.Inclusion;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ValidatorStep;
import org.kindling.protocol.proof.WalletLink;

/** The wallet page in Chromium. A peer that is killed is a process. */
@Tag("ui")
final class WalletPageIT {
    private static final String MARKUP = "<script>alert(1)</script>";
    private static final AtomicInteger TESTS = new AtomicInteger();

    /** For the tests that need only a member of their own. */
    @AutoClose
    private static TestNetwork shared;

    private final String name = "Anna " + TESTS.incrementAndGet();

    @TempDir
    private Path directory;

    @AutoClose
    private final BrowserPage browser = new BrowserPage();

    private TestNetwork club;

    @BeforeAll
    static void found(@TempDir Path home) throws Exception {
        shared = Networks.forWallets(home, "club.test");
    }

    @AfterEach
    void closeOwnClub() {
        if (club != null) {
            club.close();
        }
    }

    @AfterEach
    void noScriptHasFailed() {
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void overPlainHttpAMemberJoinsPaysAndPaysAgainWhenItsPeerIsKilledAndWhenItIsOffline() throws Exception {
        club = Networks.forWalletsWithProcess("second", directory, "club.test");
        Phone anna = phone(ColorScheme.LIGHT).join(Treasurer.invitation(club, "Anna", "member"));
        assertThat(anna.page.evaluate("typeof crypto.subtle + location.hash")).isEqualTo("undefined");
        Treasurer.pay(club, "Anna=100", "Prize of the winter cup");
        anna.hasBalance("100.00 EUR");

        anna.preparePayment("Treasurer", "25,50", "Fee 2027");
        anna.inspect("confirm");
        anna.tap("Pay 25.50 EUR");
        anna.isFinal("Fee 2027");
        assertThat(anna.taps()).isLessThanOrEqualTo(6);

        club.peer("second").kill();
        anna.preparePayment("Treasurer", "4", "Coffee");
        anna.tap("Pay 4.00 EUR");
        anna.isFinal("Coffee");
        anna.hasBalance("70.50 EUR");
        anna.inspect("home");
        double top = anna.button("Pay").boundingBox().y;

        anna.page.context().setOffline(true);
        anna.preparePayment("Treasurer", "0.50", MARKUP);
        anna.tap("Pay 0.50 EUR");
        anna.sees("Waiting for a connection");
        anna.inspect("offline");
        assertThat(anna.button("Pay").boundingBox().y)
                .as("the place of a button, whatever the status says")
                .isEqualTo(top);
        anna.page.context().setOffline(false);
        anna.isFinal(MARKUP);
        assertThat(club.me().run("wallet balance Anna").text()).isEqualTo("70.00 EUR");

        Files.writeString(directory.resolve("words.txt"), anna.words());
        club.run("wallet restore ~/anna.wallet --words-file ~/words.txt").ok();
        assertThat(club.me().run("wallet balance ~/anna.wallet").text()).isEqualTo("70.00 EUR");
    }

    @Test
    void aPageThatLosesAFileLoadsAgainOnceAndThenAsks() throws Exception {
        String link = Treasurer.invitation(shared, name, "member");
        Phone anna = phone(ColorScheme.LIGHT);
        AtomicInteger lost = new AtomicInteger();
        anna.page.route("**/kindling/proofs.js", route -> {
            lost.incrementAndGet();
            route.abort();
        });

        anna.page.navigate(link, new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));

        anna.sees("could not be loaded");
        assertThat(lost).hasValue(2);
        anna.inspect("not-loaded");
        anna.page.unrouteAll();
        anna.tap("Try again", "Join");
        anna.sees("Write down these words");
    }

    @Test
    void aBrowserWithTheFunctionsOfSafari15JoinsAndAMistakeIsNotCalledAMissingConnection() throws Exception {
        Phone anna = phone(ColorScheme.LIGHT);
        anna.page.addInitScript("""
                delete AbortSignal.timeout; delete Array.prototype.at; delete Array.prototype.findLast;
                delete window.BroadcastChannel; delete window.structuredClone; delete Object.hasOwn;""");
        anna.join(Treasurer.invitation(shared, name, "member"));

        anna.page.addInitScript("delete Response.prototype.arrayBuffer");
        anna.page.reload();

        anna.sees("arrayBuffer is not a function");
        assertThat(anna.page.locator("main").textContent()).doesNotContain("No connection");
    }

    @Test
    void aBrowserThatCannotReadTheScriptsIsToldThatItIsTooOld() throws Exception {
        Phone anna = phone(ColorScheme.LIGHT);
        anna.page.addInitScript("addEventListener('error', event => event.preventDefault())");
        anna.page.route(
                "**/kindling/client.js",
                route -> route.fulfill(new Route.FulfillOptions()
                        .setContentType("text/javascript")
                        .setBody("syntax of a later year")));

        anna.page.navigate(shared.me().url());

        anna.sees("too old");
    }

    @Test
    void aLinkStaysInTheAddressUntilItIsUsed() throws Exception {
        String link = Treasurer.invitation(shared, name, "member");
        Phone anna = phone(ColorScheme.LIGHT);
        anna.page.navigate(link);
        anna.tap("I already have 24 words");
        assertThat(anna.page.url()).isEqualTo(link);
        anna.page.navigate("about:blank");
        anna.join(link);
        assertThat(anna.page.url()).doesNotContain("#");
        Treasurer.pay(shared, name + "=10", "start");
        anna.hasBalance("10.00 EUR");
        anna.tap("Receive");
        String request = anna.field("Request for any").inputValue() + "&units=300&for=Cake";

        Phone stranger = phone(ColorScheme.DARK);
        stranger.page.navigate(request);
        assertThat(stranger.field("Request").inputValue()).isEqualTo(request).isEqualTo(stranger.page.url());
        stranger.inspect("elsewhere");

        anna.page.navigate(request);
        anna.tap("Review");
        anna.page.reload();
        anna.tap("Review", "Pay 3.00 EUR");
        anna.isFinal("Cake");
        assertThat(anna.page.url()).doesNotContain("#");
        anna.page.goBack();
        anna.page.waitForFunction("() => location.hash === ''");
        anna.isFinal("Cake");
    }

    @Test
    void noLieOfAPeerIsShownAsVerified() throws Exception {
        Phone anna = phone(ColorScheme.LIGHT).join(Treasurer.invitation(shared, name, "member"));
        Map<String, byte[]> earlier = new HashMap<>();
        intercept(anna, "**", (accounts, bytes) -> earlier.computeIfAbsent(withoutTime(accounts), first -> bytes));
        anna.page.reload();
        anna.sees("Verified");
        anna.page.unrouteAll();
        Treasurer.pay(shared, name + "=7", "true payment");
        anna.isFinal("true payment");
        anna.hasBalance("7.00 EUR");

        List<BiFunction<String, byte[], byte[]>> lies = List.of(
                (accounts, bytes) -> changed(bytes, Lies::balance),
                (accounts, bytes) -> changed(bytes, Lies::validators),
                (accounts, bytes) -> earlier.getOrDefault(withoutTime(accounts), bytes));
        for (BiFunction<String, byte[], byte[]> lie : lies) {
            intercept(anna, "**", lie);
            anna.page.reload();
            anna.sees("This is the balance of");
            assertThat(anna.page.locator(".card").textContent())
                    .contains("7.00 EUR")
                    .doesNotContain("Verified");
            anna.page.unrouteAll();

            intercept(anna, shared.peer("second").url(), lie);
            anna.page.reload();
            anna.sees("Verified");
            assertThat(anna.page.locator(".amount").textContent()).isEqualTo("7.00 EUR");
            anna.page.unrouteAll();
        }

        intercept(anna, "**", (accounts, bytes) -> changed(bytes, Lies::payments));
        Treasurer.pay(shared, name + "=1", "altered payment");
        anna.page.reload();
        anna.sees("damaged or forged");
        assertThat(anna.line("altered payment").count()).isZero();
        // The wallet keeps asking, and the interception would fail at a peer that has stopped.
        anna.page.unrouteAll();
    }

    /** Each request for a proof ends with the time of the wallet. */
    private static String withoutTime(String query) {
        return query.replaceFirst("&time=[0-9]+", "");
    }

    @Test
    void aTreasurerInvitesRenamesExportsAndRemovesAndIsRefusedAsByTheCommands() throws Exception {
        club = Networks.forWalletsWithProcess("second", directory, "127.0.0.1");
        Phone admin = phone(ColorScheme.DARK).join(Treasurer.invitation(club, "Clara", "admin"));
        admin.tap("More", "Treasurer", "Invite");
        admin.field("Name").fill(MARKUP);
        admin.tap("Create the invitation");
        String link = admin.field("Invitation").inputValue();
        admin.inspect("invitation");
        admin.tap("Back", "Create the invitation");
        admin.sees("An open invitation has this name");
        admin.field("Name").fill("clára");
        admin.tap("Create the invitation");
        admin.sees("Another member has this name");
        Phone ben = phone(ColorScheme.LIGHT).join(link);

        openMember(admin, MARKUP);
        admin.field("Name").fill("=1+1");
        admin.tap("Rename");
        admin.isFinal("Named a member =1+1");
        Treasurer.pay(club, "=1+1=12", "welcome");
        admin.tap("More", "Treasurer");
        admin.line("=1+1").getByText("12.00 EUR").waitFor();
        admin.inspect("treasurer");
        Download export = admin.page.waitForDownload(() -> admin.tap("Export"));
        assertThat(Files.readString(export.path())).contains("\"'=1+1\",\"member\",\"12.00\"");

        admin.page.getByText("Machines and spare keys").tap();
        admin.line("validator").getByRole(AriaRole.BUTTON).tap();
        admin.tap("Remove");
        admin.sees("This is the only validator");
        openMember(admin, "=1+1");
        admin.tap("Remove");
        admin.sees("stays in their account");
        admin.tap("Remove");
        admin.isFinal("Removed");
        ben.page.reload();
        ben.sees("belongs to no present member");

        club.peer("second").kill();
        admin.page.reload();
        admin.sees("Verified");
    }

    @Test
    void membersRequestAPaymentNotariseCosignAndStopARecovery() throws Exception {
        club = Networks.forWallets(directory, "127.0.0.1");
        Phone anna = phone(ColorScheme.DARK).join(Treasurer.invitation(club, "Anna", "member"));
        String link = Treasurer.invitation(club, "Ben", "member");
        Phone ben = phone(ColorScheme.LIGHT).join(link);
        Treasurer.pay(club, "Ben=10", "start");
        ben.hasBalance("10.00 EUR");

        anna.tap("Receive");
        anna.field("Amount").fill("3");
        anna.field("Reference").fill("Cake");
        anna.tap("Ask for this amount");
        anna.inspect("receive");
        ben.page.navigate(anna.field("Request for 3.00").inputValue());
        ben.inspect("pay");
        ben.tap("Review", "Pay 3.00 EUR");
        anna.tap("Back");
        anna.isFinal("From Ben");

        Path minutes = Files.writeString(directory.resolve("minutes.pdf"), "minutes");
        anna.tap("More", "Notarise a file");
        anna.field("File").setInputFiles(minutes);
        anna.tap("Continue", "Notarise");
        anna.isFinal("Notarised");
        anna.line("Notarised").getByRole(AriaRole.BUTTON).tap();
        Path proof = anna.page.waitForDownload(() -> anna.tap("Save a proof")).path();
        String fingerprint = WalletLink.parse(link).fingerprint().hex();
        club.run("verify %s %s --fingerprint %s", proof, minutes, fingerprint).ok();
        Phone outsider = phone(ColorScheme.LIGHT);
        outsider.page.navigate(club.me().url());
        outsider.tap("Check a proof");
        outsider.field("Proof").setInputFiles(proof);
        outsider.field("The notarised file").setInputFiles(minutes);
        outsider.field("Fingerprint").fill(fingerprint);
        outsider.tap("Check");
        outsider.sees("The proof is valid");
        outsider.inspect("proof");

        ben.tap("More", "If you lose your words", "Save");
        ben.isFinal("Set the keys");
        club.me()
                .admin("member recover Ben --signer %s --wait final", club.founder())
                .ok();
        ben.sees("giving this account to a new key");
        ben.inspect("recovery");
        ben.tap("I did not ask for that: stop it");
        ben.page
                .getByText("giving this account to a new key")
                .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));

        ben.tap("More", "Another account");
        club.me()
                .run(
                        "wallet set-keys %s --signer %s --signer %s --needed 2 --wait final",
                        club.founder(), club.founder(), ben.field("Your key").inputValue())
                .ok();
        ben.field("Name or address").fill("Treasurer");
        ben.tap("Open");
        ben.sees("Verified");
        ben.preparePayment("Anna", "1", "begun on the phone");
        ben.tap("Pay 1.00 EUR");
        ben.sees("You have signed");
        Wallet founder = Wallet.open(Path.of(club.founder()));
        KindlingClient laptop = KindlingClient.connect(club.me().directory());
        Request begun = laptop.books()
                .requests(Optional.empty(), /* isOnlyAlive= */ true)
                .get(0)
                .terms();
        laptop.send(
                founder,
                new Payload.Cosign(founder.publicKey(), new Payload.Answer(begun, Payload.Answer.Action.ACCEPT)));
        ben.isFinal("To Anna");
        ben.tap("More", "Notarise a file");
        ben.field("File").setInputFiles(minutes);
        ben.tap("Continue", "Notarise it again");
        club.me()
                .run(
                        "wallet cosign %s %s --wait final",
                        club.founder(), ben.field("Request to sign").inputValue())
                .ok();
        ben.tap("Done", "More", "Co-sign");
        ben.field("The text")
                .fill(club.me()
                        .run("wallet send %s --to Anna=2 --reference 'begun by command'", club.founder())
                        .text());
        ben.tap("Review", "Sign");
        ben.isFinal("begun by command");

        Phone restored = phone(ColorScheme.LIGHT);
        restored.page.navigate(club.me().run("wallet link").text());
        restored.restore(anna.words()).hasBalance("6.00 EUR");
    }

    private Phone phone(ColorScheme scheme) {
        return new Phone(browser.phone(scheme));
    }

    private static void openMember(Phone admin, String name) {
        admin.page.reload();
        admin.tap("More", "Treasurer");
        admin.line(name)
                .getByRole(AriaRole.BUTTON)
                .filter(new Locator.FilterOptions().setHasText("member"))
                .tap();
    }

    /** Replaces the proofs of the matching peers; the change also gets the accounts that were asked for. */
    private static void intercept(Phone phone, String peers, BiFunction<String, byte[], byte[]> change) {
        phone.page.route(peers + "/v1/proof?*", route -> {
            String url = route.request().url();
            APIResponse answer = route.fetch(new Route.FetchOptions().setUrl(url.replace("club.test", "127.0.0.1")));
            byte[] body =
                    answer.ok() ? change.apply(url.substring(url.indexOf("accounts=")), answer.body()) : answer.body();
            route.fulfill(new Route.FulfillOptions()
                    .setResponse(answer)
                    .setHeaders(Map.of("Access-Control-Allow-Origin", "*"))
                    .setBodyBytes(body));
        });
    }

    private static byte[] changed(byte[] proof, UnaryOperator<LedgerProof> lie) {
        try {
            return ProofCodec.encode(lie.apply(ProofCodec.decode(proof)));
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }

    private static final class Lies {
        private static final Amount MUCH = Amount.of(99_900);

        static LedgerProof balance(LedgerProof proof) {
            List<AccountPath> accounts = new ArrayList<>(proof.accounts());
            AccountPath own = accounts.get(0);
            accounts.set(
                    0,
                    new AccountPath(
                            own.address(),
                            own.siblings(),
                            Optional.of(new AccountPath.Leaf(own.address(), new Account(MUCH, 1)))));
            return new LedgerProof(
                    proof.charter(), proof.steps(), proof.finality(), proof.header(), accounts, proof.transactions());
        }

        /** A certificate that is right in itself, by a key of the liar. */
        static LedgerProof validators(LedgerProof proof) {
            KeyPair liar = Wallet.generate().key();
            Electorate own = Electorate.of(Validators.of(Map.of(liar.publicKey(), 1L)));
            ValidatorStep.Certified real = proof.finality().orElseThrow();
            BlockHeader target = new BlockHeader(real.target()
                    .fields()
                    .with(to ->
                            to.ballot = new BlockHeader.Ballot(to.ballot.votes(), own.root(), to.ballot.finality())));
            Vote.Content voted = real.certificate().content();
            Vote.Content content = new Vote.Content(
                    voted.network(),
                    voted.rulesId(),
                    voted.source(),
                    new Checkpoint(voted.target().slot(), target.id()));
            ValidatorStep.Certified forged =
                    new ValidatorStep.Certified(target, Certificate.of(content, own, List.of(content.sign(liar))));
            return new LedgerProof(
                    proof.charter(),
                    proof.steps(),
                    Optional.of(forged),
                    proof.header(),
                    proof.accounts(),
                    proof.transactions());
        }

        static LedgerProof payments(LedgerProof proof) {
            return proof.with(
                    proof.charter(),
                    proof.steps(),
                    proof.transactions().stream()
                            .map(real -> {
                                TransactionBody body = real.body();
                                Payload more = Payload.Transfer.to(Address.of(body.sender()), MUCH);
                                return new Inclusion(
                                        new TransactionBody(
                                                body.network(),
                                                body.rulesId(),
                                                body.sender(),
                                                body.nonce(),
                                                body.fee(),
                                                body.expiry(),
                                                more),
                                        real.index(),
                                        real.siblings(),
                                        real.header(),
                                        real.history());
                            })
                            .toList());
        }
    }
}
