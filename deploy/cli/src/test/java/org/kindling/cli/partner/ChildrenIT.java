package org.kindling.cli.partner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.TestPeer;
import org.kindling.client.KindlingClient;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.tracker.FreePort;

/** A camp that runs on money which is deposited in a club. */
class ChildrenIT {
    private static final String CAMP = "camp/data";
    private static final String VALIDATOR = "--validator ~/camp/validator-1.wallet";

    @TempDir
    private Path directory;

    /** From the club to the camp and back. */
    private static void carry(TestNetwork club) {
        club.play("""
                me$ partner carry camp --save ~/there
                $ partner carry club --in ~/there --save ~/back --data ~/camp/data
                me$ partner carry camp --in ~/back
                """);
    }

    @Test
    void unitsGoInAndOutByFileAndAnOrderlyEndPaysTheRest() throws Exception {
        try (TestNetwork club = Ledgers.club(directory, "club", "", "Anna", "Ben")) {
            club.play("""
                    me$ child create camp ~/club/founder.wallet --out ~/camp --members
                    out: is open, with 2 new members … kindling peer
                    me$ child create camp ~/club/founder.wallet --out ~/camp --members
                    out: is open, with 0 new members
                    me$ child create camp ~/club/founder.wallet --out ~/other
                    exit: 4
                    err: is in use
                    me$ wallet send ~/anna.wallet --to Anna@camp=20 --wait final
                    """);
            club.peer(CAMP).start(VALIDATOR);
            carry(club);

            club.play("""
                    $ wallet send ~/anna.wallet --to Ben=8 --to @club=5 --wait final --data ~/camp/data
                    me$ partner carry camp --in ~/there
                    exit: 4
                    err: a letter of this ledger
                    $ network fork second --out ~/second --data ~/camp/data
                    exit: 1
                    err: kindling child exit
                    """);
            carry(club);
            club.play("""
                    me$ wallet balance Anna
                    out: 85.00 EUR
                    me$ child list
                    out: child, open … the accounts of camp have 15.00 EUR
                    $ child end camp ~/camp/founder.wallet --wait final --data ~/camp/data
                    $ wallet send ~/anna.wallet --to Ben=1 --data ~/camp/data
                    exit: 4
                    err: has ended
                    """);
            carry(club);
            carry(club);

            Ledgers.await(club.me(), "child list", "child, ended");
            club.play("""
                    me$ wallet balance Anna
                    out: 92.00 EUR
                    me$ wallet balance Ben
                    out: 108.00 EUR
                    """);
        }
    }

    @Test
    @Tag("processes")
    void aForkPaysAChildOnlyOnceThatIsFrozen() throws Exception {
        int port = FreePort.take();
        String listener = "--public-listen 127.0.0.1:" + port + " --public-url http://127.0.0.1:" + port;
        try (TestNetwork club = Ledgers.club(directory, "club", listener, "Anna", "Ben")) {
            club.play("me$ child create camp ~/club/founder.wallet --out ~/camp --members --notice 1s");
            TestPeer camp = club.peer(CAMP).start(VALIDATOR);
            club.play("""
                    me$ wallet send ~/ben.wallet --to @camp=40 --until-arrived --timeout 120
                    me$ wallet send ~/ben.wallet --to Anna=1 --wait final
                    me$ network fork next --out ~/next
                    out: has run 'kindling child end' there
                    """);
            club.me().stop();
            TestPeer fork =
                    club.peer("fork").start("--network ~/next --validator ~/next/validator-1.wallet " + listener);
            for (String part : Files.readAllLines(club.directory().resolve("next/inheritance.txs"))) {
                fork.run("wallet submit %s --wait final", Files.writeString(directory.resolve("part"), part))
                        .ok();
            }
            Ledgers.await(camp, "child list", "if it has continued as a fork");
            club.play("""
                    $ wallet send ~/ben.wallet --to Anna=10 --to @club=5 --wait final --data ~/camp/data
                    err: warning: the letters of 'club' are not signed
                    """);
            Ledgers.await(fork, "child list", "'camp' still runs");

            club.play("""
                    fork$ child exit camp --copy ~/camp/data
                    exit: 4
                    err: still makes blocks … kindling child end camp
                    $ partner carry club --save ~/running --data ~/camp/data
                    fork$ partner carry camp --in ~/running
                    exit: 4
                    err: was not frozen … kindling child end
                    fork$ child list
                    out: child, ending … no last state of it is known
                    fork$ wallet balance Ben
                    out: 59.00 EUR
                    $ child end club ~/camp/founder.wallet --wait final --data ~/camp/data
                    """);

            Ledgers.await(fork, "child list", "child, ended");
            club.play("""
                    fork$ wallet balance Anna
                    out: 111.00 EUR
                    fork$ wallet balance Ben
                    out: 89.00 EUR
                    """);
        }
    }

    @Test
    @Tag("processes")
    void aWalletClaimsAFurtherAccountOnlyWhenItNamesIt() throws Exception {
        try (TestNetwork club = Ledgers.club(directory, "club", "--public-listen 127.0.0.1:0", "Ben")) {
            club.play("me$ child create camp ~/club/founder.wallet --out ~/camp --members");
            TestPeer camp = club.peer(CAMP).start(VALIDATOR);
            club.play("""
                    me$ wallet send ~/ben.wallet --to @camp=40 --until-arrived --timeout 120
                    $ treasury signers ~/camp/founder.wallet Ben --needed 1 --wait final --data ~/camp/data
                    $ wallet send ~/ben.wallet --to treasury=4 --wait final --data ~/camp/data
                    me$ child end camp ~/club/founder.wallet --wait final
                    """);
            String treasury = camp.read("/v1/books").at("/treasury/key").asText();
            Ledgers.await(club.me(), "wallet balance Ben", "96.00 EUR");

            club.play("""
                    me$ child exit camp ~/ben.wallet --to Ben --copy ~/camp/data
                    err: also signs for an account with 4.00 EUR; claim that with --first-key
                    me$ child exit camp ~/ben.wallet --to Ben --first-key %s --copy ~/camp/data
                    me$ wallet balance Ben
                    out: 100.00 EUR
                    """, treasury);
        }
    }

    @Test
    @Tag("processes")
    void aDepositOfAKeyThatTheChildDoesNotKnowIsPaidOrListed() throws Exception {
        try (TestNetwork club = Ledgers.club(directory, "club", "--public-listen 127.0.0.1:0", "Ben")) {
            club.play("""
                    me$ child create camp ~/club/founder.wallet --out ~/camp --silence 1m
                    err: any member can soon end a healthy child
                    $ wallet new ~/guest.wallet
                    """);
            TestPeer camp = club.peer(CAMP).start(VALIDATOR);
            assertThat(camp.status().at("/rules/idleMillis").asLong()).isEqualTo(15_000);
            String guest = club.run("wallet address ~/guest.wallet").text();
            club.play("""
                    me$ wallet send ~/ben.wallet --to @camp=20 --to %s@camp=3 --until-arrived --timeout 120
                    me$ child end camp ~/club/founder.wallet --wait final
                    """, guest);

            Ledgers.await(club.me(), "wallet balance Ben", "97.00 EUR");
            assertThat(club.me()
                            .run("child exit camp --copy ~/camp/data")
                            .ok()
                            .out()
                            .lines())
                    .filteredOn(line -> line.startsWith("unpaid"))
                    .singleElement()
                    .asString()
                    .contains(guest, "3.00 EUR");
            club.play("""
                    me$ child exit camp ~/guest.wallet --to Ben --copy ~/camp/data
                    me$ wallet balance Ben
                    out: 100.00 EUR
                    """);
        }
    }

    @Test
    @Tag("processes")
    void afterTheLossOfTheValidatorsTheNewestCopyCounts() throws Exception {
        try (TestNetwork club = Ledgers.club(directory, "club", "--public-listen 127.0.0.1:0", "Anna", "Ben")) {
            club.play("me$ child create camp ~/club/founder.wallet --out ~/camp --members --notice 30s");
            TestPeer camp = club.peer(CAMP).start(VALIDATOR);
            club.play("""
                    me$ wallet send ~/anna.wallet --to @camp=20 --until-arrived --timeout 120
                    $ wallet new ~/guest.wallet
                    $ member promote ~/guest.wallet --role member --admin-key ~/camp/founder.wallet --wait final --data ~/camp/data
                    $ backup ~/old --data ~/camp/data
                    $ wallet send ~/anna.wallet --to Ben=8 --to ~/guest.wallet=3 --to treasury=2 --wait final --data ~/camp/data
                    """);
            KeyPair treasury = club.keyPair("camp/founder.wallet");
            String ben = club.run("wallet address ~/ben.wallet").text();
            KindlingClient.connect(camp.directory())
                    .partners()
                    .chooseExit(treasury.publicKey(), List.of(treasury), ben);
            camp.run("backup ~/new").ok();
            camp.kill();

            club.play("""
                    me$ child exit camp ~/anna.wallet --copy ~/old
                    exit: 4
                    err: an administrator can end 'camp' at any time, and any member from
                    me$ child exit camp ~/club/founder.wallet --copy ~/old
                    exit: 3
                    err: the notice runs until
                    me$ child exit camp --copy ~/new
                    exit: 3
                    err: has the copy's last final state
                    """);
            Ledgers.await(club.me(), "child list", "child, decided");

            club.play("""
                    me$ child exit camp --copy ~/old
                    exit: 4
                    err: use the newest copy
                    me$ child exit camp --copy ~/new
                    out: paid now  17.00 EUR … unpaid … 3.00 EUR: its key is no member here
                    me$ child exit camp ~/guest.wallet --to Ben --copy ~/new
                    out: paid now  3.00 EUR … left      0.00 EUR
                    me$ child exit camp --copy ~/new
                    out: paid now  0.00 EUR
                    me$ wallet balance Anna
                    out: 87.00 EUR
                    me$ wallet balance Ben
                    out: 113.00 EUR
                    """);
        }
    }
}
