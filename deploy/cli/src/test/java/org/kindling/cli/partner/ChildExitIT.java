package org.kindling.cli.partner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.TestPeer;
import org.kindling.client.KindlingClient;
import org.kindling.client.partner.Partners;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** {@code kindling child exit}. The tests share a parent, and each has its own child and its own members. */
@Tag("processes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ChildExitIT {
    @TempDir
    private static Path directory;

    private static String listener;
    private static TestNetwork club;

    @BeforeAll
    static void found() throws IOException {
        int port = FreePort.take();
        listener = "--public-listen 127.0.0.1:" + port + " --public-url http://127.0.0.1:" + port;
        club = Ledgers.club(directory, "club", listener, "Anna", "Ben", "Cleo", "Dora", "Emil");
    }

    @AfterAll
    static void stop() {
        club.close();
    }

    private static TestPeer start(String child) {
        return club.peer(child + "/data").start("--validator ~/%s/validator-1.wallet", child);
    }

    private static void await(TestPeer parent, String child, Predicate<PartnerAnswer> isReached) throws IOException {
        Partners partners = KindlingClient.connect(parent.directory()).partners();
        Patience.until(parent + " gets on with " + child, () -> isReached.test(partners.get(child)));
    }

    @Test
    void aChildHasTheRulesOfItsParentAndALaterKeyClaimsItsOwnAccountFirst(@TempDir Path other) throws Exception {
        int port = FreePort.take();
        String options = "--public-listen 127.0.0.1:" + port + " --public-url http://127.0.0.1:" + port;
        try (TestNetwork earlier = Ledgers.club(3, other, "club", options, "Anna")) {
            earlier.play("""
                    me$ child create camp ~/club/founder.wallet --out ~/camp
                    $ wallet new ~/later.wallet
                    """);
            TestPeer camp = earlier.peer("camp/data").start("--validator ~/camp/validator-1.wallet");
            earlier.play("""
                    $ member promote ~/anna.wallet --role member --admin-key ~/camp/founder.wallet --wait final --data ~/camp/data
                    me$ wallet send ~/anna.wallet --to @camp=20 --until-arrived --timeout 120
                    $ wallet send ~/anna.wallet --to treasury=5 --wait final --data ~/camp/data
                    $ wallet set-keys ~/anna.wallet --signer ~/later.wallet --wait final --data ~/camp/data
                    $ treasury signers ~/camp/founder.wallet ~/later.wallet --needed 1 --wait final --data ~/camp/data
                    me$ child end camp ~/club/founder.wallet --wait final
                    """);
            await(earlier.me(), "camp", child -> child.state() == PartnerAnswer.State.DECIDED);

            earlier.play("""
                    me$ child exit camp ~/later.wallet --to Anna --copy ~/camp/data
                    out: left      5.00 EUR
                    """);

            assertThat(camp.status().at("/rules/version").asInt()).isEqualTo(3);
        }
    }

    /** The child knows neither Cleo nor the guest; its member, the host, also signs for its treasury. */
    @Test
    void unknownKeysArePaidOrListedAndAFurtherAccountIsClaimedOnlyByName() throws Exception {
        club.play("""
                me$ child create fair ~/club/founder.wallet --out ~/fair --silence 1m
                err: any member can soon end a healthy child
                $ wallet new ~/guest.wallet
                $ wallet new ~/host.wallet
                admin@me$ member promote ~/host.wallet --role member
                """);
        TestPeer fair = start("fair");
        assertThat(fair.status().at("/rules/idleMillis").asLong()).isEqualTo(15_000);
        String guest = club.run("wallet address ~/guest.wallet").text();
        String host = club.run("wallet address ~/host.wallet").text();
        club.play("""
                $ member promote ~/host.wallet --role member --admin-key ~/fair/founder.wallet --wait available:1 --data ~/fair/data
                me$ wallet send ~/cleo.wallet --to @fair=20 --to %s@fair=3 --to %s@fair=40 --until-arrived --timeout 120
                $ treasury signers ~/fair/founder.wallet ~/host.wallet --needed 1 --wait final --data ~/fair/data
                $ wallet send ~/host.wallet --to treasury=4 --wait final --data ~/fair/data
                me$ child end fair ~/club/founder.wallet --wait final
                """, guest, host);
        await(club.me(), "fair", child -> child.owed() == 700);
        Ledgers.await(club.me(), "wallet balance Cleo", "57.00 EUR");
        Ledgers.await(club.me(), "wallet balance ~/host.wallet", "36.00 EUR");

        club.play("""
                me$ child exit fair ~/host.wallet --to Cleo --copy ~/fair/data
                err: also signs for an account with 4.00 EUR; claim that with --first-key
                out: left      7.00 EUR
                me$ child exit fair ~/host.wallet --to Cleo --first-key %s --copy ~/fair/data
                """, fair.read("/v1/books").at("/treasury/key").asText());
        assertThat(club.me().run("child exit fair --copy ~/fair/data").out().lines())
                .filteredOn(line -> line.startsWith("unpaid"))
                .singleElement()
                .asString()
                .contains(guest, "3.00 EUR");
        club.play("""
                me$ child exit fair ~/guest.wallet --to Cleo --copy ~/fair/data
                me$ wallet balance Cleo
                out: 64.00 EUR
                """);
        fair.stop();
    }

    @Test
    void afterTheLossOfTheValidatorsTheNewestCopyCounts() throws Exception {
        club.play("me$ child create trip ~/club/founder.wallet --out ~/trip --members --notice 30s");
        TestPeer trip = start("trip");
        club.play("""
                me$ wallet send ~/dora.wallet --to @trip=20 --until-arrived --timeout 120
                $ wallet new ~/visitor.wallet
                $ member promote ~/visitor.wallet --role member --admin-key ~/trip/founder.wallet --wait final --data ~/trip/data
                $ backup ~/old --data ~/trip/data
                $ wallet send ~/dora.wallet --to Emil=8 --to ~/visitor.wallet=3 --to treasury=2 --wait final --data ~/trip/data
                """);
        KeyPair treasury = club.keyPair("trip/founder.wallet");
        String emil = club.run("wallet address ~/emil.wallet").text();
        KindlingClient.connect(trip.directory()).partners().chooseExit(treasury.publicKey(), List.of(treasury), emil);
        trip.run("backup ~/new").ok();
        trip.kill();

        club.play("""
                me$ child exit trip ~/dora.wallet --copy ~/old
                exit: 4
                err: an administrator can end 'trip' at any time, and any member from
                me$ child exit trip ~/club/founder.wallet --copy ~/old
                exit: 3
                err: the notice runs until
                me$ child exit trip --copy ~/new
                exit: 3
                err: has the copy's last final state
                """);
        await(club.me(), "trip", child -> child.state() == PartnerAnswer.State.DECIDED);
        assertThat(club.me().run("child list").text()).contains("trip  child, decided");

        club.play("""
                me$ child exit trip --copy ~/old
                exit: 4
                err: use the newest copy
                me$ child exit trip --copy ~/new
                out: paid now  17.00 EUR … unpaid … 3.00 EUR: its key is no member here
                exit: 1
                me$ child exit trip ~/visitor.wallet --to Emil --copy ~/new
                out: paid now  3.00 EUR … left      0.00 EUR
                me$ child exit trip --copy ~/new
                out: paid now  0.00 EUR
                me$ wallet balance Dora
                out: 87.00 EUR
                me$ wallet balance Emil
                out: 113.00 EUR
                """);
    }

    /** Last, because the fork takes the place of the club. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aForkPaysAChildOnlyOnceThatIsFrozenOrIfAsked() throws Exception {
        club.play("me$ child create camp ~/club/founder.wallet --out ~/camp --members --notice 1s");
        TestPeer camp = start("camp");
        club.play("me$ child create tour ~/club/founder.wallet --out ~/tour --notice 1s");
        TestPeer tour = start("tour");
        String there = club.me()
                .run("child wallet tour ~/anna.wallet --save ~/anna-tour.wallet")
                .text();
        club.play("me$ wallet send ~/anna.wallet --to %s@tour=7 --until-arrived --timeout 120", there);
        tour.stop();
        club.play("""
                me$ wallet send ~/ben.wallet --to @camp=40 --until-arrived --timeout 120
                me$ wallet send ~/ben.wallet --to Anna=1 --wait final
                me$ network fork next --out ~/next
                out: has run 'kindling child end' there
                """);
        club.me().stop();
        TestPeer fork = club.peer("fork").start("--network ~/next --validator ~/next/validator-1.wallet " + listener);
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
                out: camp  child, ending … no last state of it is known
                fork$ wallet balance Ben
                out: 59.00 EUR
                $ child end club ~/camp/founder.wallet --wait final --data ~/camp/data
                """);

        await(fork, "camp", child -> child.state() == PartnerAnswer.State.ENDED);
        assertThat(fork.run("child list").text()).contains("camp  child, ended");
        club.play("""
                fork$ child exit tour --copy ~/tour/data
                exit: 4
                err: add --even-if-running
                """);
        fork.run("child exit tour --copy ~/tour/data --even-if-running");
        await(fork, "tour", child -> child.state() == PartnerAnswer.State.DECIDED);
        club.play("""
                fork$ child exit tour ~/anna.wallet --to Anna --copy ~/tour/data --even-if-running
                out: paid now  7.00 EUR
                err: can spend there what they get here
                fork$ wallet balance Anna
                out: 111.00 EUR
                fork$ wallet balance Ben
                out: 89.00 EUR
                """);
    }
}
