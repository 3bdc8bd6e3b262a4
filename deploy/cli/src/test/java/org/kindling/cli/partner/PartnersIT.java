package org.kindling.cli.partner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.TestNetwork;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.partner.Partners;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.proof.Introduction;
import org.kindling.protocol.proof.WalletLink;

/** Two clubs that accept each other's money. */
class PartnersIT {
    private static final String LISTENING = "--public-listen 127.0.0.1:0";

    @TempDir
    private Path directory;

    private static void introduce(TestNetwork chess, TestNetwork rowing, String terms) throws Exception {
        String offer = chess.me().run("partner offer " + terms).text();
        String reply = rowing.me()
                .run("partner add chess ~/rowing/founder.wallet %s " + terms, offer)
                .text();
        chess.play("me$ partner add rowing ~/chess/founder.wallet %s " + terms, reply);
        Ledgers.await(chess.me(), "partner list", "partner, open");
        Ledgers.await(rowing.me(), "partner list", "partner, open");
        chess.play("me$ statement --since 2020-01-01 --file ~/opened.csv --with-proof");
        byte[] proof = Files.readAllBytes(chess.directory().resolve("opened.csv.proof"));
        try (InputStream frames = new GZIPInputStream(
                new ByteArrayInputStream(proof, "kindling statement proof 1\n".length(), proof.length))) {
            Introduction theirs = Introduction.parse(reply);
            assertThat(Bytes.wrap(frames.readAllBytes()).hex())
                    .contains(theirs.treasury().bytes().hex())
                    .doesNotContain(theirs.password().hex());
        }
    }

    @Test
    void twoClubsPayEachOtherByNameUpToTheLimitAndSettle() throws Exception {
        try (TestNetwork chess = Ledgers.club(directory, "chess", LISTENING, "Anna", "Bar@home");
                TestNetwork rowing = Ledgers.club(directory, "rowing", LISTENING, "Ben")) {
            introduce(chess, rowing, "--limit 50");

            chess.play("""
                    me$ wallet send ~/anna.wallet --to Ben@rowing=12 --reference Boat --wait final --until-arrived
                    err: arrived: 12.00 EUR to Ben@rowing
                    me$ wallet send ~/anna.wallet --to treasury@rowing=30 --to Bar@home=1 --to ben@rowing=3 --until-arrived
                    err: sent: 1.00 EUR to Bar@home … sent: 30.00 EUR to treasury@rowing … sent: 3.00 EUR to Ben@rowing
                    me$ wallet send ~/anna.wallet --to Ben@rowing=6
                    exit: 4
                    err: only 5.00 EUR can be sent
                    me$ wallet send ~/anna.wallet --to Zoe@rowing=1
                    exit: 4
                    err: Zoe
                    me$ wallet balance Anna
                    out: 54.00 EUR
                    me$ wallet history Anna
                    out: treasury@rowing … Ben@rowing … Boat
                    me$ partner payments rowing
                    out: arrived … 12.00 … Anna … Ben@rowing … Boat
                    me$ treasury
                    out: the club owes its members 155.00 EUR … the club owes rowing 45.00 EUR
                    me$ partner settle rowing ~/chess/founder.wallet
                    exit: 4
                    err: pay that by bank
                    """);
            rowing.play("""
                    me$ wallet history Ben
                    out: +12.00 … Anna@chess … Boat
                    me$ wallet send ~/ben.wallet --to Anna@chess=5 --until-arrived
                    me$ partner settle chess ~/rowing/founder.wallet 46
                    exit: 4
                    err: at most 45.00 EUR
                    me$ partner settle chess ~/rowing/founder.wallet
                    err: has paid 40.00 EUR
                    me$ partner settle chess ~/rowing/founder.wallet
                    exit: 4
                    err: nothing is left to settle
                    """);

            Ledgers.await(chess.me(), "partner list", "owe each other nothing");
            Ledgers.await(rowing.me(), "partner list", "owe each other nothing");
            assertAVerifyingClientPaysByName(chess, rowing);
        }
    }

    @Test
    @Tag("processes")
    void aBankTransferIsBookedAfterLaterPaymentsBeyondTheLimitAndAfterTheEnd() throws Exception {
        try (TestNetwork chess = Ledgers.club(directory, "chess", LISTENING, "Anna");
                TestNetwork rowing = Ledgers.club(directory, "rowing", LISTENING, "Ben")) {
            introduce(chess, rowing, "--limit 50");

            chess.play("me$ wallet send ~/anna.wallet --to Ben@rowing=20 --until-arrived");
            rowing.play(
                    """
                    me$ wallet pay-back ~/ben.wallet %s
                    exit: 4
                    err: another ledger … wallet send
                    me$ wallet send ~/ben.wallet --to Anna@chess=3 --until-arrived
                    me$ partner settle chess ~/rowing/founder.wallet 20
                    err: the club then owes it 3.00 EUR
                    me$ partner settle chess ~/rowing/founder.wallet 20
                    exit: 4
                    err: --force
                    me$ wallet send ~/ben.wallet --to Anna@chess=40 --until-arrived
                    me$ partner settle chess ~/rowing/founder.wallet 10 --force --wait final
                    err: the limit has no room
                    me$ partner list
                    out: the club owes chess 53.00 EUR … 10.00 EUR came beyond the limit
                    me$ partner settle chess ~/rowing/founder.wallet 53 --paid
                    exit: 4
                    err: except for 10.00 EUR
                    me$ partner settle chess ~/rowing/founder.wallet --paid
                    err: was paid 10.00 EUR
                    me$ partner end chess ~/rowing/founder.wallet --wait final
                    me$ partner settle chess ~/rowing/founder.wallet --paid --wait final
                    err: was paid 43.00 EUR
                    """,
                    rowing.me()
                            .run("statement Ben --since 2020-01-01 --json")
                            .json()
                            .at("/rows/1/id")
                            .asText());
            rowing.play("""
                    me$ statement --since 2020-01-01 --file ~/all.journal --with-proof
                    me$ statement --since 2020-01-01 --format journal
                    out: outside the partnership … assets:cash  -43.00 EUR … ledgers:chess  0.00 EUR = 0.00 EUR
                    """);
            Ledgers.await(chess.me(), "partner list", "partner, ended");
            chess.play("""
                    me$ partner settle rowing ~/chess/founder.wallet 22
                    me$ partner settle rowing ~/chess/founder.wallet 22
                    exit: 4
                    err: at most 21.00 EUR
                    me$ partner settle %s ~/chess/founder.wallet
                    err: has paid 21.00 EUR
                    me$ partner settle rowing ~/chess/founder.wallet 43
                    exit: 4
                    err: nothing is left to settle
                    """, chess.me().read("/v1/partners/rowing").path("id").asText());

            Ledgers.await(chess.me(), "partner list", "owe each other nothing");
            Ledgers.await(rowing.me(), "partner list", "owe each other nothing");
        }
    }

    @Test
    @Tag("processes")
    void aPaymentToAPartnerThatIsGoneComesBackAfterTheNotice() throws Exception {
        try (TestNetwork chess = Ledgers.club(directory, "chess", "", "Anna");
                TestNetwork rowing = Ledgers.club(directory, "rowing", LISTENING)) {
            introduce(chess, rowing, "--limit 50 --notice 10s");
            rowing.me().kill();

            chess.play("""
                    admin@me$ credit set 20 --wait final
                    me$ wallet send ~/anna.wallet --to treasury@rowing=20 --wait final
                    me$ wallet send ~/anna.wallet --to treasury=90 --wait final
                    admin@me$ member revoke Anna --write-off
                    exit: 4
                    err: 20.00 EUR to 'rowing' is under way … can still come back
                    me$ partner end rowing ~/anna.wallet
                    exit: 4
                    err: not the key of an administrator
                    me$ partner end rowing ~/chess/founder.wallet --dry-run
                    err: under way: 20.00 EUR … nothing was signed
                    me$ partner end rowing ~/chess/founder.wallet --wait final
                    me$ partner end rowing ~/chess/founder.wallet
                    err: it was ended before
                    me$ wallet send ~/anna.wallet --to treasury@rowing=1
                    exit: 4
                    err: has ended
                    """);

            Ledgers.await(chess.me(), "partner list", "partner, ended");
            chess.play("""
                    me$ wallet balance Anna
                    out: 10.00 EUR
                    me$ wallet history Anna
                    out: back from rowing
                    me$ partner payments rowing
                    out: returned
                    """);
        }
    }

    @Test
    @Tag("processes")
    void aTreasuryWithTwoSignersAddsOnlyTheTermsThatItNames() throws Exception {
        try (TestNetwork chess = Ledgers.club(directory, "chess", "", "Anna", "Cleo");
                TestNetwork rowing = Ledgers.club(directory, "rowing", "");
                TestNetwork plain = TestNetwork.found(directory, "plain", "--profile private --slot 500ms")) {
            plain.me().start(plain.asFounder()).awaitNewFinalBlock();
            String offer = rowing.me().run("partner offer --limit 50").text();
            String second =
                    rowing.me().run("partner offer --limit 50 --notice 1d").text();
            chess.play("me$ treasury signers ~/chess/founder.wallet Anna Cleo --needed 2 --wait final");

            rowing.play("""
                    me$ partner add us ~/rowing/founder.wallet %s --limit 50
                    exit: 4
                    err: introduces this club itself
                    """, offer);
            plain.play("""
                    me$ partner add rowing ~/plain/founder.wallet %s --limit 50
                    exit: 4
                    err: the same unit
                    """, offer);
            chess.play("""
                    me$ partner add rowing ~/anna.wallet %s --limit 500
                    exit: 4
                    err: a limit of 50.00 EUR
                    me$ partner add rowing ~/anna.wallet %s --limit 50
                    exit: 4
                    err: --limit 50.00 --notice 1d
                    me$ partner add rowing ~/anna.wallet %s --limit 50
                    exit: 4
                    err: cut or changed
                    me$ partner add rowing ~/anna.wallet %s --limit 50 --save ~/add.tx
                    me$ wallet cosign ~/cleo.wallet ~/add.tx --wait final
                    err: reserves 50.00 EUR … adds     the partner 'rowing' … 14 days
                    me$ partner add rowing ~/anna.wallet %s --limit 50
                    err: was added before
                    out: kindling-partner:
                    me$ partner add rowing ~/anna.wallet %s --limit 50 --notice 1d
                    exit: 4
                    err: is in use
                    me$ partner locate rowing ~/chess/founder.wallet http://127.0.0.1:1 --wait final
                    me$ partner list
                    out: partner, waiting … http://127.0.0.1:1 … the other treasurer adds the reply
                    """, offer, second, offer.substring(0, offer.length() - 9), offer, offer, second);
        }
    }

    private static void assertAVerifyingClientPaysByName(TestNetwork chess, TestNetwork rowing) throws Exception {
        Wallet anna = Wallet.of(chess.keyPair("anna.wallet"));
        VerifiedClient client = VerifiedClient.connect(
                WalletLink.parse(chess.me().run("wallet link").text()), anna);
        Partners partners = client.partners();

        Hash id = client.send(partners.pay(anna.address(), "Ben@rowing", 700, ""));

        assertThat(partners.awaitArrival("rowing", id, Duration.ofMinutes(2)).payeeName())
                .contains("Ben");
        assertThat(partners.payee("treasury@rowing").address())
                .isEqualTo(Wallet.open(Path.of(rowing.founder())).address());
        rowing.play("""
                me$ wallet history Ben --count 1
                out: +7.00 … Anna@chess
                """);
    }
}
