package org.kindling.cli.partner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.TestPeer;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.transaction.journal.BreakingGateway;
import org.kindling.cli.transaction.journal.BreakingGateway.Fate;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.ledger.ChildKey;
import org.kindling.tracker.Patience;

/** A checked camp, of which one member leaves while it runs, and the others after it is lost. */
class CheckedChildIT {
    @TempDir
    private Path directory;

    @Test
    void nothingIsPaidTwiceOrToAnotherOwnerOrLeftBehind() throws Exception {
        try (TestNetwork club = Ledgers.club(directory, "club", "", "Anna", "Ben")) {
            club.play("""
                    me$ child create camp ~/club/founder.wallet --out ~/camp --checked
                    me$ child wallet camp ~/anna.wallet --save ~/anna-camp.wallet
                    me$ wallet send ~/anna.wallet --to @camp=50 --wait final
                    """);
            // Unlike the command, this names no owner.
            WalletFile.create(
                    Path.of(club.path("ben-camp.wallet")),
                    ChildKey.of(
                            new PassphraseOption().read(Path.of(club.path("ben.wallet"))),
                            Side.in(club.me().directory()).other("camp").fingerprint()));
            club.peer("camp/data").start("--validator ~/camp/validator-1.wallet");
            for (String person : List.of("anna-camp", "ben-camp")) {
                club.play(
                        "$ member promote ~/%s.wallet --role member --admin-key ~/camp/founder.wallet --data ~/camp/data",
                        person);
            }
            ChildrenIT.carry(club);

            paysOnceWhateverTheCampSays(club);
            leavesAlsoWithWhatCameAfterTheLastReport(club);
            repeatsOnlyTheDeniedStep(club);
            paysNoOtherOwnerUnasked(club);
            depositsForNoKeyThatHasNotEntered(club);
        }
    }

    @Test
    @Tag("processes")
    void aSilentCampWarnsAndAForkWaitsForItsEnd() throws Exception {
        try (TestNetwork club = Ledgers.club(directory, "club", "", "Anna")) {
            club.play("""
                    me$ child create camp ~/club/founder.wallet --out ~/camp --checked --silence 10s
                    me$ child wallet camp ~/anna.wallet --save ~/anna-camp.wallet
                    me$ wallet send ~/anna.wallet --to @camp=50 --wait final
                    """);
            TestPeer camp = club.peer("camp/data").start("--validator ~/camp/validator-1.wallet");
            camp.run("member promote ~/anna-camp.wallet --role member --admin-key ~/camp/founder.wallet")
                    .ok();
            ChildrenIT.carry(club);

            Patience.until(
                    "the letter is overdue", () -> camp.run("doctor").out().contains("may not count in 'club'"));

            club.play("""
                    $ wallet send ~/anna-camp.wallet --to ~/camp/founder.wallet=3 --id tea --data ~/camp/data
                    err: without a letter, 'club' may end this ledger
                    me$ network fork next --out ~/next
                    exit: 4
                    err: has not ended: camp … child end … --even-if-running
                    me$ network fork other --out ~/other --even-if-running
                    me$ child end camp ~/club/founder.wallet --wait final
                    me$ network fork next --out ~/next
                    """);
        }
    }

    private static void paysOnceWhateverTheCampSays(TestNetwork club) throws Exception {
        try (BreakingGateway liar = new BreakingGateway(club, "camp/data")) {
            String pay = "wallet send ~/anna-camp.wallet --to ~/ben-camp.wallet=3";
            liar.with(Fate.DENIED).run(pay).ok();
            assertThat(liar.submitted()).hasSize(1);

            assertThat(liar.with(Fate.REQUEST_LOST).run(pay).err()).contains("unknown");
            Path data = club.peer("camp/data").directory();
            KindlingClient client = KindlingClient.connect(
                    liar.with(Fate.DENIED).url(),
                    Files.readString(data.resolve("api.token")).strip());
            String ben =
                    Wallet.open(Path.of(club.path("ben-camp.wallet"))).address().text("kd");
            client.awaitFinal(client.pay(Wallet.open(Path.of(club.path("anna-camp.wallet"))), ben, 100)
                    .id());
            assertThat(liar.submitted()).hasSize(1);

            String another = pay + " --wait final" + remedy(liar.with().run(pay));
            assertThat(liar.submitted()).hasSize(1);
            assertThat(liar.losingSecondTransaction().run(another).err()).contains("unknown");
            assertThat(liar.with()
                            .run("wallet cancel ~/anna-camp.wallet --nonce 2 --wait final")
                            .ok()
                            .err())
                    .contains("can still report");
            CommandOutput denied = liar.run(another);
            assertThat(denied.exitCode()).isEqualTo(4);
            assertThat(denied.err())
                    .contains("unknown", "could still report it")
                    .doesNotContain("nothing twice");
            liar.run(another + remedy(denied)).ok();
            assertThat(liar.run(pay + " --continue").err()).contains("no equal command is unfinished");
            assertThat(liar.run("wallet send ~/ben-camp.wallet --to " + ben + "@club=1")
                            .err())
                    .contains("not-made", "child leave");
            assertThat(liar.run(pay + "00").err()).contains("not-made", "can pay 43.00 EUR");
        }
    }

    private static void leavesAlsoWithWhatCameAfterTheLastReport(TestNetwork club) throws Exception {
        club.play("""
                $ wallet send ~/anna-camp.wallet --to ~/ben-camp.wallet=43 --wait final --data ~/camp/data
                $ wallet send ~/ben-camp.wallet --to ~/anna-camp.wallet=45 --wait final --data ~/camp/data
                """);
        String key = "/v1/accounts/"
                + Wallet.open(Path.of(club.path("anna-camp.wallet"))).address().text("kd");
        FutureTask<CommandOutput> leaving = new FutureTask<>(() -> club.me().run("child leave camp ~/anna.wallet"));
        new Thread(leaving).start();
        Patience.until(
                "notice is given", () -> club.me().read(key).path("nonce").asLong() > 0);
        Patience.until("Anna has left", () -> {
            ChildrenIT.carry(club);
            return leaving.isDone();
        });
        assertThat(leaving.get().ok().out()).contains("Anna now has 95.00 EUR");
    }

    private static void repeatsOnlyTheDeniedStep(TestNetwork club) throws Exception {
        try (BreakingGateway gateway = new BreakingGateway(club, "camp/data")) {
            String send = "wallet send ~/ben-camp.wallet --wait final --to ~/camp/founder.wallet=";
            String anna =
                    Wallet.open(Path.of(club.path("anna.wallet"))).address().text("kd");
            String both = send + "1 --to " + anna + "@club=0.50";
            assertThat(gateway.losingSecondTransaction().run(both).err()).contains("unknown");
            gateway.with().run(send + "0.25").ok();
            String again = both + remedy(gateway.run(both));
            gateway.with(Fate.REQUEST_LOST).run(both);

            assertThat(gateway.losingSecondTransaction().run(again).err()).contains("unknown");
            gateway.with().run(again).ok();
            assertThat(gateway.run(again).err()).contains("no equal command is unfinished");

            assertThat(gateway.run(send + "9").err()).contains("can pay 3.25 EUR");
        }
    }

    private static String remedy(CommandOutput denied) {
        assertThat(denied.err()).contains("unknown", "could still report it");
        return denied.err().replaceAll("(?s).* add( --give-up [0-9a-f]{64}).*", "$1");
    }

    private static void paysNoOtherOwnerUnasked(TestNetwork club) {
        club.play("""
                me$ child leave camp ~/ben-camp.wallet --to Anna --timeout 1
                exit: 3
                me$ wallet send ~/anna.wallet --to Ben=1 --wait final
                me$ wallet send ~/ben.wallet --to @camp=10
                exit: 4
                err: has named Anna as its owner
                me$ child leave camp ~/ben.wallet
                exit: 4
                err: belongs to Anna … --to
                """);
    }

    private static void depositsForNoKeyThatHasNotEntered(TestNetwork club) throws Exception {
        club.play(
                """
                $ wallet new ~/new.wallet
                me$ wallet set-keys ~/anna.wallet --signer ~/new.wallet --wait final
                me$ wallet send ~/new.wallet --account Anna --to Anna@camp=7
                exit: 4
                err: with another key … ADDRESS@camp
                me$ wallet send ~/new.wallet --account Anna --to %s@camp=7
                """,
                Wallet.open(Path.of(club.path("anna-camp.wallet"))).address().text("kd"));
    }

    @Test
    void membersLeaveWithoutTheChild() throws Exception {
        try (TestNetwork club = Ledgers.club(directory, "club", "", "Anna", "Ben")) {
            club.play("""
                    me$ child create camp ~/club/founder.wallet --out ~/camp --checked --notice 1s
                    out: is open … child leave
                    me$ child wallet camp ~/ben.wallet --save ~/ben-camp.wallet
                    $ wallet new ~/guest.wallet
                    me$ child wallet camp ~/guest.wallet --save ~/guest-camp.wallet
                    exit: 4
                    err: a guest joins
                    """);
            String anna = club.me()
                    .run("child wallet camp " + club.path("anna.wallet") + " --save " + club.path("anna-camp.wallet"))
                    .out()
                    .strip();
            club.play("me$ wallet send ~/anna.wallet --to %s@camp=20 --wait final", anna);
            club.peer("camp/data").start("--validator ~/camp/validator-1.wallet");
            for (String person : List.of("anna-camp", "ben-camp", "guest")) {
                club.play(
                        "$ member promote ~/%s.wallet --role member --admin-key ~/camp/founder.wallet --data ~/camp/data",
                        person);
            }
            ChildrenIT.carry(club);
            club.play("""
                    $ wallet send ~/anna-camp.wallet --to ~/ben-camp.wallet=8 --data ~/camp/data
                    $ wallet send ~/anna-camp.wallet --to ~/guest.wallet=3 --wait final --data ~/camp/data
                    me$ child leave camp ~/anna.wallet --timeout 4
                    exit: 3
                    err: 20.00 EUR goes to Anna
                    me$ wallet send ~/anna.wallet --to Ben=1 --wait final
                    """);
            Patience.until("the camp serves the notice", () -> {
                ChildrenIT.carry(club);
                return club.me().run("wallet balance Anna").out().contains("88.00");
            });
            assertThat(club.peer("camp/data")
                            .run("statement " + club.path("anna-camp.wallet"))
                            .out())
                    .contains("@club", "9.00");
            club.peer("camp/data").stop();
            club.play("""
                    me$ child list
                    out: child, open … have 11.00 EUR … 3 payments reported
                    $ wallet new ~/new.wallet
                    me$ wallet set-keys ~/ben.wallet --signer ~/new.wallet --wait final
                    me$ child leave camp ~/ben.wallet --to Anna
                    exit: 4
                    err: belongs to Ben
                    me$ child leave camp ~/new.wallet --timeout 1
                    exit: 3
                    err: 8.00 EUR goes to Ben
                    me$ child end camp ~/club/founder.wallet --wait final
                    me$ child leave camp ~/new.wallet
                    me$ child leave camp ~/new.wallet
                    out: nothing is left
                    me$ child leave camp ~/guest.wallet
                    exit: 2
                    err: --to
                    me$ child leave camp ~/guest.wallet --to Ben
                    out: paid
                    me$ wallet balance Ben
                    out: 112.00 EUR
                    me$ child exit camp
                    """);
            Ledgers.await(club.me(), "child list", "child, ended");
        }
    }
}
