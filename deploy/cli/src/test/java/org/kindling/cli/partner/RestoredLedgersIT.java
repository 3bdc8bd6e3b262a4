package org.kindling.cli.partner;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.TestPeer;
import org.kindling.tracker.Patience;

/** A ledger whose whole directory returns to a time before a payment to or from another. */
class RestoredLedgersIT {
    private static final String VALIDATOR = "--validator ~/camp/validator-1.wallet";

    @Test
    void paymentsStopAndThePrintedRemedyRepaysEveryDeposit(@TempDir Path directory) throws Exception {
        try (TestNetwork club = Ledgers.club(directory, "club", "", "Anna")) {
            club.play("""
                    me$ child create camp ~/club/founder.wallet --out ~/camp --checked --notice 1s
                    me$ child wallet camp ~/anna.wallet --save ~/anna-camp.wallet
                    """);
            TestPeer camp = club.peer("camp/data").start(VALIDATOR);
            camp.run("member promote ~/anna-camp.wallet --role member --admin-key ~/camp/founder.wallet")
                    .ok();
            deposit(club, 50);
            camp.stop();
            club.peer("camp").copyDisk();
            camp.start(VALIDATOR);
            deposit(club, 20);
            camp.stop();
            club.peer("camp").restoreDisk();
            camp.start(VALIDATOR + " --take-over");

            club.play("me$ partner carry camp --save ~/there");
            camp.run("partner carry club --in ~/there --save ~/back").ok();
            awaitKeptLetter(camp);
            camp.stop();
            camp.start(VALIDATOR);
            Ledgers.await(camp, "child list", "disagree about past payments");
            club.play("""
                    $ wallet send ~/anna-camp.wallet --to ~/camp/founder.wallet=7 --data ~/camp/data
                    exit: 4
                    err: was not signed … child end
                    $ child end club ~/camp/founder.wallet --wait final --data ~/camp/data
                    me$ child end camp ~/club/founder.wallet --wait final
                    """);
            Ledgers.await(club.me(), "wallet balance Anna", "100.00 EUR");
        }
    }

    @Test
    @Tag("processes")
    void aRestoredPartnerRefusesAfterARestartAndWarnsAfterTheEnd(@TempDir Path directory) throws Exception {
        try (TestNetwork club = Ledgers.club(directory, "club", "", "Anna");
                TestNetwork rowing = Ledgers.club(directory, "rowing", "", "Rita")) {
            String offer = club.me().run("partner offer --limit 500").text();
            String reply = rowing.me()
                    .run("partner add club ~/rowing/founder.wallet " + offer + " --limit 500 --wait final")
                    .text();
            club.play("me$ partner add rowing ~/club/founder.wallet %s --limit 500 --wait final", reply);
            exchangeUntil(club, rowing, "partner, open");
            String pay = "me$ wallet send ~/anna.wallet --wait final --to "
                    + rowing.run("wallet address ~/rita.wallet").text() + "@rowing=20";
            club.me().stop();
            club.me().copyDisk();
            club.me().start(club.asFounder());
            club.play(pay);
            exchangeUntil(club, rowing, "owes rowing 20.00 EUR");
            club.me().stop();
            club.me().restoreDisk();
            club.me().start(club.asFounder() + " --take-over");
            // The validator first waits a minute for a peer with later blocks.
            club.skip(Duration.ofMinutes(1));
            rowing.skip(Duration.ofMinutes(1));
            club.play("admin@me$ member rename ~/anna.wallet Anne --wait final");

            exchangeUntil(club, rowing, "disagree about past payments");
            awaitKeptLetter(club.me());
            club.me().stop();
            club.me().start(club.asFounder());
            Ledgers.await(club.me(), "partner list", "disagree about past payments");
            club.play("""
                    %s
                    exit: 4
                    err: was not signed … partner end
                    me$ partner end rowing ~/club/founder.wallet --wait final
                    """.formatted(pay));
            exchangeUntil(club, rowing, "partner, ended");
            club.me().stop();
            club.me().start(club.asFounder());

            Ledgers.await(club.me(), "partner list", "so the debt may be wrong");
        }
    }

    private static void exchangeUntil(TestNetwork club, TestNetwork rowing, String listed) {
        Patience.until("the club lists " + listed, () -> {
            club.play("me$ partner carry rowing --save ~/there");
            rowing.play("me$ partner carry club --in %s --save ~/back", club.path("there"));
            club.play("me$ partner carry rowing --in %s", rowing.path("back"));
            return club.me().run("partner list").out().contains(listed);
        });
    }

    private static void awaitKeptLetter(TestPeer peer) {
        Patience.until(
                "the peer has noticed",
                () -> peer.directory().toFile().list((folder, name) -> name.endsWith(".letter")).length > 0);
    }

    private static void deposit(TestNetwork club, int euros) {
        club.play("me$ wallet send ~/anna.wallet --to @camp=%s --wait final", euros);
        Patience.until("the camp has confirmed it", () -> {
            ChildrenIT.carry(club);
            return club.me().run("child list").out().contains("under way  0.00 EUR");
        });
        // A letter proves only what is final.
        club.play("admin@me$ member rename ~/club/founder.wallet after-%s --wait final", euros);
    }
}
