package org.kindling.cli.books;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.TestNetwork;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

/** Reversals, a notice of closing and a kept account, by the commands. */
@Tag("processes")
final class ChargesIT {
    @TempDir
    private Path directory;

    @Test
    void mistakesAreUndoneAndAKeptAccountIsTakenOver() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            reverse(club);
            giveNotice(club);
            keep(club);
            withTwoSigners(club);
            club.play("""
                    me$ statement --since 2020-01-01 --file ~/all.csv --with-proof
                    $ verify ~/all.csv.proof ~/all.csv --fingerprint %s
                    me$ statement Otto --since 2020-01-01
                    out: deposit … withdrawal
                    admin@me$ network set --reversal-period 401d
                    exit: 2
                    admin@me$ network set --reversal-period 90d
                    err: 90 d
                    """, club.me().read("/v1/network").path("fingerprint").asText());
        }
    }

    private static void reverse(TestNetwork club) throws IOException {
        String id = club.me()
                .run(
                        "treasury deposit ~/club/founder.wallet --to Anna=5000 --to Ben=20 --category Cash --wait available:1")
                .text();
        club.play("""
                me$ wallet send ~/anna.wallet --to Cleo=60 --wait available:1
                me$ treasury reverse ~/club/founder.wallet ID
                exit: 2
                err: has paid Anna, Ben
                me$ treasury reverse ~/club/founder.wallet ID Anna --amount 5001
                exit: 4
                err: only 5000.00 EUR
                me$ treasury reverse ~/club/founder.wallet ID Anna --amount 4950 --reference Typo --wait available:1
                err: takes 4950.00 EUR from Anna (correction, Cash: Typo) … becomes a debt
                me$ wallet balance Anna
                out: -10.00 EUR
                me$ treasury reverse ~/club/founder.wallet ID Anna
                exit: 4
                err: reversed or paid back before
                me$ treasury reverse ~/club/founder.wallet ID Cleo
                exit: 4
                err: request new WALLET AMOUNT Cleo --account treasury --kind correction
                me$ request new ~/club/founder.wallet 1 Cleo --account treasury --kind correction
                """.replace("ID", id));
        PublicKey ben = Wallet.open(Path.of(club.path("ben.wallet"))).publicKey();
        Wallet founder = Wallet.open(Path.of(club.path("club/founder.wallet")));
        KindlingClient.connect(club.me().directory())
                .books()
                .reverse(founder, new Hash(Bytes.fromHex(id)), ben, 500, "Less");
        Clubs.awaitBalance(club, "Ben", "15.00 EUR");
    }

    private static String request(TestNetwork club, String command) throws IOException {
        return club.me()
                .run(command + " --wait final --json")
                .ok()
                .json()
                .at("/requests/0")
                .asText();
    }

    private static void giveNotice(TestNetwork club) throws IOException {
        club.play("""
                me$ treasury close ~/club/founder.wallet Cleo
                exit: 4
                err: lasts until … member revoke
                me$ wallet balance Cleo
                err: wants to close … request decline
                me$ request decline ~/cleo.wallet %s
                me$ treasury close ~/club/founder.wallet Anna
                exit: 4
                err: write-off
                """, request(club, "treasury close ~/club/founder.wallet Cleo"));
    }

    private static void keep(TestNetwork club) throws IOException {
        club.play("""
                me$ treasury keep ~/club/founder.wallet Otto anna
                exit: 4
                err: has this name already
                me$ treasury keep ~/club/founder.wallet Otto --wait final
                me$ treasury keep ~/club/founder.wallet Otto
                err: has a kept account already
                me$ treasury
                out: keeps     Otto
                admin@me$ member revoke Otto --wait available:1
                err: removes Otto
                admin@me$ member promote Otto --role member --wait available:1
                me$ treasury deposit ~/club/founder.wallet --to Otto=100
                me$ treasury debit ~/club/founder.wallet Otto 101
                exit: 4
                me$ treasury debit ~/club/founder.wallet Ben 1
                exit: 4
                err: does not keep
                me$ treasury handover ~/club/founder.wallet --to Otto
                exit: 4
                me$ treasury debit ~/club/founder.wallet Otto 30
                me$ dues set ~/club/founder.wallet 10 Otto --every year --first 2020-01-01 --last 2020-12-31
                err: agrees to the dues of Otto
                """);
        Clubs.awaitBalance(club, "Otto", "60.00 EUR");
        LocalDate later = LocalDate.now(ZoneOffset.UTC).plusMonths(2);
        club.play("""
                me$ dues set ~/club/founder.wallet 5 Otto --category boat --every year --first %s --last %s
                me$ treasury deposit ~/club/founder.wallet --to Otto=5 --wait available:1
                me$ treasury debit ~/club/founder.wallet Otto 5 --kind dues --category boat
                """, later, later.plusMonths(13));
        Clubs.awaitBalance(club, "Otto", "60.00 EUR");
        club.play("""
                me$ dues list
                out: 5.00 EUR by hand
                """);
    }

    private static void withTwoSigners(TestNetwork club) throws IOException {
        club.play("""
                me$ treasury signers ~/club/founder.wallet Anna Ben --needed 2 --wait available:1
                me$ treasury debit ~/anna.wallet Otto 4 --kind dues
                me$ dues set ~/ben.wallet 4 Otto --every year --first 2021-01-01 --last 2021-12-31
                err: other dues of Otto, 4.00 EUR
                no err: enough signers
                me$ treasury debit ~/anna.wallet Otto 4 --kind dues
                exit: 4
                err: --another
                me$ treasury debit ~/anna.wallet Otto 4 --kind dues --another
                me$ treasury debit ~/ben.wallet Otto 4 --kind dues
                me$ treasury debit ~/ben.wallet Otto 4 --kind dues
                err: enough signers
                me$ treasury deposit ~/anna.wallet --to Otto=8
                me$ treasury deposit ~/ben.wallet --to Otto=8
                me$ treasury expense ~/anna.wallet --to Otto=7
                """);
        String vote = club.me()
                .run("treasury expense ~/ben.wallet --to Otto=7 --wait final")
                .text();
        Clubs.awaitBalance(club, "Otto", "67.00 EUR");
        club.play("""
                me$ request pay ~/ben.wallet %s --wait available:1
                me$ treasury invite ~/anna.wallet Otto
                exit: 4
                err: add --admin-key
                admin@me$ treasury invite ~/anna.wallet Otto --save ~/otto.txt
                err: 1 more signer must run: kindling treasury invite WALLET Otto
                admin@me$ member revoke Otto --dry-run
                err: removes Otto
                $ wallet new ~/otto.wallet
                me$ wallet join ~/otto.wallet ~/otto.txt
                exit: 4
                err: too few signers
                me$ treasury invite ~/ben.wallet Otto
                err: made elsewhere, by Anna … valid until
                me$ wallet join ~/otto.wallet ~/otto.txt --wait available:1
                err: takes over the account of Otto
                me$ wallet send ~/otto.wallet --account Otto --to Cleo=1 --wait final
                me$ wallet balance Otto
                out: 59.00 EUR
                me$ treasury debit ~/ben.wallet Otto 1
                exit: 4
                """, request(club, "treasury reverse ~/anna.wallet " + vote));
    }
}
