package org.kindling.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.Networks;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.TestPeer;
import org.kindling.client.KindlingClient;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.payment.Outcome;
import org.kindling.client.wallet.Wallet;
import org.kindling.peer.club.books.statement.AuditReader;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** Members pay at the peer {@code home} while the validator is off, which then makes their first payments void. */
final class FailedPaymentsIT {
    /** Adds a payment for each argument, and flushes until these are pending, or without any until none is open. */
    private static final String OUTBOX = """
            import {existsSync, readFileSync, writeFileSync} from 'node:fs';
            const [release, ...amounts] = process.argv.slice(2);
            const {Client, Outbox, isOpen, keyOfWords} = await import(release === 'present' ? 'kindling-client' : `./${release}/index.js`);
            const key = await keyOfWords(process.env.WORDS);
            const client = await Client.connect(process.env.LINK, {key});
            const file = `${release}.json`;
            const read = () => (existsSync(file) ? JSON.parse(readFileSync(file)) : []);
            const outbox = new Outbox(client, key, {read, write: all => writeFileSync(file, JSON.stringify(all))});
            const to = client.parseAddress(process.env.ANNA);
            for (const amount of amounts) outbox.add({transfer: {payments: [{to, amount: Number(amount)}]}});
            while (read().some(amounts.length ? entry => entry.state === 'waiting' : isOpen)) {
              await outbox.flush(final => console.log(`made ${final.body.transfer.payments[0].amount}`));
              await new Promise(resolve => setTimeout(resolve, 100));
            }
            console.log(read().map(entry => entry.state).join());
            process.exit();
            """;

    @TempDir
    private Path directory;

    private final Map<String, String> words = new LinkedHashMap<>();
    private final String atHome = "--public-listen 127.0.0.1:" + FreePort.take();
    private TestNetwork club;
    private TestPeer home;

    @AfterEach
    void stop() {
        club.close();
    }

    @Test
    void aWithdrawnRequestHoldsUpNoPayment() throws Exception {
        start(4, "Anna", "Ben");
        String request = ask();
        club.me().stop();
        String answer = home.run("request pay ~/Ben.wallet %s", request).text();
        Wallet ben = Wallet.open(directory.resolve("Ben.wallet"));
        long nonce = home.read("/v1/txs/" + answer).path("nonce").asLong();
        Transaction large = new TransactionBody(
                        club.spec().id(),
                        club.spec().rulesId(),
                        ben.publicKey(),
                        nonce + 1,
                        Amount.ZERO,
                        Height.of(10_000),
                        Payload.Transfer.to(ben.address(), Amount.of(55)))
                .sign(ben.key());
        KindlingClient.connect(home.directory()).submit(large);
        String rent = home.run("wallet send ~/Ben.wallet --to Anna=30").text();

        whileHomeIsOff("admin@me$ credit set 40\nme$ request withdraw ~/Anna.wallet " + request);

        club.play("""
                home$ tx %s --wait final
                home$ tx %s --wait final
                exit: 1
                err: dropped … answered or ended
                home$ wallet history ~/Ben.wallet
                out: not made
                me$ wallet balance Anna
                out: 30
                """, rent, answer);
        Patience.until(
                "the validator knows of the failure",
                () -> club.me().run("tx %s", answer).out().contains("recorded its failure"));
        String failure = home.read("/v1/notarisations/" + answer).findPath("id").asText();
        assertThat(home.run("tx %s", failure).out()).contains(answer + " has failed");
        VerifiedClient verifying =
                VerifiedClient.connect(WalletLink.parse(home.run("wallet link").text()), ben);
        Patience.until("the failure is proven", () -> verifying.outcome(large) == Outcome.NOT_MADE);
        assertThat(verifying.transaction(large.id())).isEmpty();
        assertThat(KindlingClient.connect(home.directory()).outcome(large)).isEqualTo(Outcome.NOT_MADE);
        assertThat(home.run("prove %s", answer).err()).contains("was not made");
        assertThat(statementProof())
                .contains(large.id().hex())
                .doesNotContain(large.encoded().hex());
        Transaction recorded = large.failure(/* paysFee= */ false).orElseThrow();
        assertThat(new Visibility(true, Set.of()).shows(recorded))
                .as("shown to others under private debts")
                .isFalse();

        Payload.Booking next =
                Payload.Booking.to(Wallet.generate().address(), Amount.of(1), Purpose.of(Purpose.Kind.PAYMENT, ""));
        Hash paid = verifying
                .sendOnceAsync("after-the-failure", next)
                .join()
                .transaction()
                .orElseThrow();
        assertThat(verifying.sendOnce("after-the-failure", next).transaction()).contains(paid);
    }

    /** Its frames in hex. */
    private String statementProof() throws IOException {
        home.run("statement --since 2020-01-01 --file ~/club.csv --with-proof").ok();
        try (InputStream file = Files.newInputStream(directory.resolve("club.csv.proof"))) {
            assertThat(AuditReader.begins(file)).isTrue();
            return HexFormat.of().formatHex(new GZIPInputStream(file).readAllBytes());
        }
    }

    @Test
    void underVersion3APaymentDoesNotReleaseItsTwin() throws IOException {
        start(3, "Anna", "Ben");
        String request = ask();
        club.me().stop();
        home.run("request pay ~/Ben.wallet %s", request).ok();
        String rent = home.run("wallet send ~/Ben.wallet --to Anna=30").text();

        whileHomeIsOff("me$ request withdraw ~/Anna.wallet " + request);

        club.play("""
                home$ wallet send ~/Ben.wallet --to Anna=30
                exit: 4
                err: would take that nonce … --another … wallet cancel WALLET --nonce 0
                home$ network upgrade --dry-run
                err: (Anna) … also after the upgrade … wallet cancel WALLET --nonce 0
                home$ wallet cancel ~/Ben.wallet --nonce 0
                home$ tx %s --wait available:1
                home$ wallet send ~/Ben.wallet --to Anna=1 --nonce 3
                home$ wallet send ~/Ben.wallet --to Anna=1 --another --wait final
                err: warning … paid too
                home$ wallet balance Anna
                out: 32
                """, rent);
    }

    @Test
    @Tag("processes")
    void aPaymentBehindAnExpiredOneSaysWhatEndsTheRest() throws IOException {
        start(4, "Anna", "Ben");
        String later = behindAnExpiredPayment("~/Ben.wallet", "wallet send ~/Ben.wallet --to Anna=30")
                .text();

        Patience.until(
                "the delay is explained", () -> home.run("tx %s", later).out().contains("nonce 0 has expired"));
        club.play("""
                home$ tx %s
                out: any transaction of another account
                me$ wallet send ~/Anna.wallet --to ~/Ben.wallet=1 --wait final
                home$ tx %s --wait final
                home$ wallet balance ~/Ben.wallet
                out: -29
                """, later, later);
    }

    @Test
    @Tag("processes")
    void underVersion3AFileIsNotCalledRestoredWhileItsRemovalIsHeldUp() throws IOException {
        start(3, "Anna", "Ben");
        Files.writeString(directory.resolve("scan"), "a receipt");
        club.play("home$ file add ~/Ben.wallet ~/scan --wait final");
        assertThat(behindAnExpiredPayment("~/Ben.wallet", "file remove ~/Ben.wallet scan --timeout 0")
                        .err())
                .contains("may count");

        club.play("""
                home$ wallet send ~/Ben.wallet --to Anna=30 --nonce 3
                home$ wallet send ~/Anna.wallet --to ~/Ben.wallet=1 --wait final
                home$ file restore ~/Ben.wallet scan
                exit: 4
                err: to remove files … nothing was signed … to withdraw it … wallet cancel WALLET --nonce 1
                err: warning: a payment of 30 … (Anna) … unless you cancel it first
                home$ wallet cancel ~/Ben.wallet --nonce 1 --wait final
                err: warning: a payment of 30 … (Anna) … paid too
                home$ file restore ~/Ben.wallet scan --wait final
                no err: nothing was signed
                home$ file list
                out: scan
                """);
    }

    @Test
    @Tag("processes")
    void thePrintedCommandsWithdrawAHeldUpRemovalOfAnAccountWithANewKey() throws IOException {
        start(3, "Anna", "Ben");
        Files.writeString(directory.resolve("scan"), "a receipt");
        club.play("""
                $ wallet new ~/new.wallet
                home$ file add ~/Anna.wallet ~/scan --wait final
                home$ wallet set-keys ~/Anna.wallet --signer ~/new.wallet --wait final
                """);
        String anna = "~/new.wallet --account Anna";
        behindAnExpiredPayment(anna, "file remove " + anna + " scan --timeout 0");
        club.play("home$ wallet send ~/Ben.wallet --to Anna=1 --wait final");

        List<String> remedies = remedies(home.run("file restore " + anna + " scan"), "~/new.wallet");
        assertThat(remedies).hasSize(2);
        String withdrawal = home.run(remedies.get(0)).text();
        assertThat(home.run("tx %s", withdrawal).out()).contains("--nonce 2 --account kd1");
        home.run(remedies.get(1)).ok();

        club.play("""
                home$ tx %s --wait final
                home$ file list
                out: scan
                no out: removed
                """, withdrawal);
    }

    @Test
    @Tag("processes")
    void thePrintedCommandWithdrawsAnErasureBehindAnExpiredPayment() throws IOException {
        start(4, "Anna", "Ben");
        Files.writeString(directory.resolve("scan"), "a receipt");
        String founder = "~/club/founder.wallet";
        club.play("home$ file add " + founder + " ~/scan --wait final");
        behindAnExpiredPayment(founder, "file remove " + founder + " scan --now --timeout 0");

        List<String> remedies = remedies(home.run("file restore " + founder + " scan --timeout 0"), founder);
        assertThat(remedies).as("before the wait and after it").hasSize(2);
        String withdrawal = home.run(remedies.get(0)).text();

        club.play("""
                home$ wallet send ~/Ben.wallet --to Anna=1 --wait final
                home$ tx %s --wait final
                home$ file list
                out: scan
                no out: erased
                """, withdrawal);
    }

    private static List<String> remedies(CommandOutput output, String wallet) {
        return Pattern.compile("kindling (wallet cancel WALLET .*)")
                .matcher(output.err())
                .results()
                .map(found -> found.group(1).replace("WALLET", wallet))
                .toList();
    }

    @Test
    @Tag("processes")
    void aFileThatReleasesAPaymentWarnsOfIt() throws IOException {
        start(4, "Anna", "Ben");
        Files.writeString(directory.resolve("scan"), "a receipt");

        club.play("""
                me$ wallet send ~/Ben.wallet --to Anna=11 --nonce 1
                me$ file add ~/Ben.wallet ~/scan --wait final
                err: warning: a payment of 11 … (Anna) … paid too
                """);
    }

    @Test
    @Tag("processes")
    void aPaymentThatReleasesARemovalWarnsOfIt() throws IOException {
        start(3, "Anna", "Ben");
        Files.writeString(directory.resolve("scan"), "a receipt");
        club.play("home$ file add ~/Ben.wallet ~/scan --wait final");
        behindAnExpiredPayment("~/Ben.wallet", "file remove ~/Ben.wallet scan --timeout 0");

        club.play("""
                home$ wallet send ~/Anna.wallet --to ~/Ben.wallet=1 --wait final
                no err: warning
                home$ wallet send ~/Ben.wallet --to Anna=2 --wait final
                err: warning: an order to remove or erase files waits … for good … to withdraw it … wallet cancel WALLET
                """);
    }

    @Test
    @Tag("processes")
    void aFillOfAnotherNonceThanTheFirstMissingOnePromisesNoPayment() throws IOException {
        start(4, "Anna", "Ben");

        club.play("""
                me$ wallet send ~/Ben.wallet --to Anna=11 --nonce 1
                me$ wallet cancel ~/Ben.wallet --nonce 1 --valid-for 1h
                err: warning: the first free nonce is 0 … with nonce 1 … not made
                no err: paid too
                """);
    }

    @Test
    @Tag("processes")
    void aChosenNonceAndTheLastSignerAreWarnedOfAnEqualPayment() throws IOException {
        start(4, "Anna", "Ben");

        club.play("""
                me$ wallet send ~/Ben.wallet --to Anna=11 --nonce 1
                no err: paid too
                me$ wallet send ~/Ben.wallet --to Anna=11 --nonce 0 --wait final
                err: warning: a payment of 11 … (Anna) … paid too
                $ wallet new ~/second.wallet
                me$ wallet set-keys ~/Anna.wallet --signer ~/Anna.wallet --signer ~/second.wallet --needed 2 --wait final
                me$ wallet send ~/Anna.wallet --to ~/Ben.wallet=5 --save ~/first.tx
                me$ wallet send ~/Anna.wallet --to ~/Ben.wallet=5 --nonce 2 --save ~/later.tx
                err: void if … another transaction with its nonce, 2
                me$ wallet cosign ~/second.wallet ~/later.tx
                no err: paid too
                me$ wallet cosign ~/second.wallet ~/first.tx --dry-run
                err: warning: a payment of 5 … paid too
                me$ wallet cosign ~/second.wallet ~/first.tx --wait final
                err: warning: a payment of 5 … paid too
                """);
    }

    @Test
    @Tag("processes")
    void aReferenceReplacesNothingThatIsHeldUp() throws IOException {
        start(4, "Anna", "Ben");
        club.play("me$ wallet send ~/club/founder.wallet --to ~/Ben.wallet=50 --wait final");
        String held = club.me()
                .run("wallet send ~/Ben.wallet --to Anna=6 --nonce 1 --reference dues")
                .text();

        club.play("""
                me$ wallet send ~/Ben.wallet --to Anna=2 --nonce 0 --reference rent --valid-for 1h --wait final
                me$ tx %s --wait final
                me$ wallet balance Anna
                out: 8
                me$ wallet history ~/Ben.wallet
                out: rent
                out: dues
                """, held);
    }

    @Test
    @Tag("processes")
    void whatWasSignedElsewhereIsSubmittedWithTheSameWarnings() throws IOException {
        start(4, "Anna", "Ben");
        club.play("me$ wallet send ~/club/founder.wallet --to ~/Ben.wallet=50 --wait final");

        club.play("""
                me$ wallet send ~/Ben.wallet --to Anna=4 --nonce 1
                $ wallet sign ~/Ben.wallet --to ~/Anna.wallet=4 --network ~/club --nonce 0 --save ~/equal.tx
                me$ wallet submit ~/equal.tx --wait final
                err: warning: a payment of 4 … (Anna) … paid too
                me$ wallet send ~/Ben.wallet --to Anna=5 --nonce 3
                $ wallet sign ~/Ben.wallet --to ~/Anna.wallet=1 --network ~/club --nonce 2 --reference rent --valid-for 1h --save ~/two.tx
                me$ wallet submit ~/two.tx
                err: the reference in this file has the nonce 3, so it can replace the waiting transaction
                """);
    }

    /** Runs a command while the validator is off. A payment before it expires meanwhile. */
    private CommandOutput behindAnExpiredPayment(String payer, String command) throws IOException {
        catchUp();
        home.await("the network rests", status -> status.path("rules").has("restsUntil"));
        club.me().stop();
        club.play("home$ wallet send " + payer + " --to treasury=5 --valid-for 10m");
        CommandOutput output = home.run(command);
        club.skip(Duration.ofMinutes(11));
        club.me().start(club.asFounder());
        return output;
    }

    /** The archive has the JavaScript packages as they were released. */
    @Test
    @Tag("ui")
    void noOutboxOfAnyReleaseTakesAFailedPaymentForMade() throws IOException {
        unpackReleases();
        start(4, "Anna", "e06d6fb", "a34d8bc", "present");
        catchUp();
        club.me().stop();
        for (String release : List.of("e06d6fb", "a34d8bc", "present")) {
            assertThat(outbox(release, "60", "30")).containsExactly("pending,pending");
        }

        whileHomeIsOff("admin@me$ credit set 40");
        Patience.until(
                "the second payments are made",
                () -> home.run("wallet balance Anna --json")
                                .json()
                                .path("balance")
                                .asLong()
                        == 90);
        catchUp();

        assertThat(outbox("e06d6fb")).containsExactly("made 30", "unproven");
        assertThat(outbox("a34d8bc")).containsExactly("made 30", "refused");
        assertThat(outbox("present")).containsExactly("made 30", "expired");
    }

    /** Each member may owe 100. */
    private void start(int rules, String... members) throws IOException {
        club = Networks.club(directory, "--admins 1 --reward 0 --vote-reward 0 --idle 1h --rules " + rules);
        for (String name : members) {
            words.put(
                    name,
                    club.run("wallet new ~/%s.wallet --words --json", name)
                            .json()
                            .path("words")
                            .asText());
            club.play("admin@me$ member promote ~/%s.wallet --role member", name);
        }
        home = club.join("home");
        club.play("admin@me$ member rename ~/Anna.wallet Anna\nadmin@me$ credit set 100 --wait final");
        home.stop();
        home.start(atHome);
    }

    private String ask() throws IOException {
        String request = club.me()
                .run("request new ~/Anna.wallet 12 ~/Ben.wallet --json --wait final")
                .json()
                .at("/requests/0")
                .asText();
        catchUp();
        return request;
    }

    private void whileHomeIsOff(String commands) throws IOException {
        home.stop();
        club.me().start(club.asFounder());
        club.play(commands + " --wait final");
        home.start(atHome);
        catchUp();
        // Just after its start, a peer waits for missing funds.
        club.skip(Duration.ofSeconds(20));
    }

    private void catchUp() throws IOException {
        long height = club.me().finalHeight();
        Patience.until("home has the final blocks", () -> home.finalHeight() >= height);
    }

    private List<String> outbox(String... arguments) throws IOException {
        Map<String, String> variables = Map.of(
                "WORDS",
                String.valueOf(words.get(arguments[0])),
                "LINK",
                home.run("wallet link").text(),
                "ANNA",
                home.run("wallet balance Anna --json").json().path("address").asText());
        return Script.node(directory, variables, OUTBOX, arguments)
                .finish()
                .lines()
                .toList();
    }

    private void unpackReleases() throws IOException {
        try (ZipInputStream zip =
                new ZipInputStream(getClass().getResourceAsStream("/org/kindling/cli/released-packages.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
        for (String release : List.of("e06d6fb", "a34d8bc")) {
            Files.writeString(directory.resolve(release + "/package.json"), "{\"type\": \"module\"}");
            Files.createSymbolicLink(
                    directory.resolve(release + "/node_modules"),
                    Path.of("../../shared-protocol/web/node_modules").toRealPath());
        }
    }
}
