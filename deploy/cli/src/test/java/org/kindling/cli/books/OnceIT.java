package org.kindling.cli.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.cli.TestNetwork;
import org.kindling.tracker.Patience;

/** What is meant once is booked once: by two signers, after a change of them, and in a fork. */
@Tag("processes")
final class OnceIT {
    private static final String YEAR = "--every month --first 2200-01-01 --last 2200-12-31 --replace";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void aClubBooksEachThingOnceAndSoDoesItsFork(int rules) throws Exception {
        try (TestNetwork club = Clubs.found(directory, "--rules " + rules)) {
            Clubs.admit(club);
            aMemberLeavesInDebt(club);
            duesAreReplacedAndLeaveNoGap(club);
            twoSignersPayARowAndAMistakeOnce(club);
            theForkKnowsRowsDuesAndDebts(club);
            club.peer("fork").kill();
            // Under version 4 the new key has the place at once, which PresentKeysIT tests.
            if (rules == 3) {
                aReplacedKeyOfASignerIsNamedUntilTheTreasuryHasTheNewOne(club);
            }
        }
    }

    private static void aMemberLeavesInDebt(TestNetwork club) {
        club.play("""
                $ wallet new ~/dora.wallet
                admin@me$ member promote ~/dora.wallet --role member --wait available:1
                admin@me$ member rename ~/dora.wallet Dora
                admin@me$ credit set 5 --wait available:1
                me$ wallet send ~/dora.wallet --to Anna=3 --wait available:1
                admin@me$ member revoke Dora --wait available:1
                me$ treasury deposit ~/club/founder.wallet --to Dora=0.50
                """);
    }

    private static void duesAreReplacedAndLeaveNoGap(TestNetwork club) {
        List.of(10, 12, 15).forEach(amount -> club.play("me$ dues set ~/club/founder.wallet %s " + YEAR, amount));
        club.play("""
                me$ dues set ~/club/founder.wallet 50 Anna --every year --first 2200-12-15 --last 2201-12-01
                exit: 4
                err: from 2201-01-01 to 2201-12-14 have no dues for Anna … --first 2201-01-01 --last 2201-12-01
                me$ dues set ~/club/founder.wallet 50 Anna --every year --first 2201-01-01 --last 2201-12-01
                err: asks Anna for 50.00 EUR a year from 2201-01-01 to 2201-12-31
                """);
    }

    private void twoSignersPayARowAndAMistakeOnce(TestNetwork club) throws Exception {
        String bank = "Date,Payer,Reference,Amount\n2021-01-13,Cleo,Dues,20.00\n2021-01-14,Anna Schmidt,Rent,250.00\n";
        Files.writeString(directory.resolve("bank.csv"), bank);
        Files.writeString(directory.resolve("reworded.csv"), bank.replace("Dues", "SVWZ Dues"));
        club.play("""
                me$ treasury signers ~/club/founder.wallet Anna Ben --needed 2 --wait available:1
                me$ import deposits ~/bank.csv ~/anna.wallet --yes
                out: unmatched … Anna? If so, add --assign 'Anna Schmidt=Anna'
                err: 1 begun
                exit: 1
                me$ import deposits ~/bank.csv ~/anna.wallet --assign 'Anna Schmidt=Anna' --dry-run
                err: 1 new
                me$ import deposits ~/reworded.csv ~/ben.wallet --yes
                out: from another file
                exit: 1
                me$ import deposits ~/bank.csv ~/ben.wallet --category Other --yes
                err: nothing was booked
                exit: 1
                me$ import deposits ~/bank.csv ~/ben.wallet --yes
                err: 1 booked
                exit: 1
                me$ treasury expense ~/anna.wallet --to Cleo=3
                me$ treasury expense ~/anna.wallet --to Cleo=3
                err: has signed it already … --another
                me$ treasury expense ~/ben.wallet --to Cleo=3 --wait available:1
                err: Anna began the same … enough signers
                """);
        Clubs.awaitBalance(club, "Cleo", "23.00 EUR");
        assertThat(Clubs.requests(club, "treasury expense ~/anna.wallet --to Ben=1"))
                .isNotEqualTo(Clubs.requests(club, "treasury expense ~/ben.wallet --to Ben=1 --another"));
        String mistake = club.me()
                .run("wallet send ~/cleo.wallet --to treasury=2 --wait available:1")
                .text();
        club.play("""
                me$ wallet pay-back ~/anna.wallet %s
                me$ wallet pay-back ~/ben.wallet %s --wait available:1
                """, mistake, mistake);
        Clubs.awaitBalance(club, "Cleo", "23.00 EUR");
        club.play("""
                me$ treasury signers ~/anna.wallet Anna --save ~/change.txt
                me$ wallet cosign ~/ben.wallet ~/change.txt --wait available:1
                err: recovery by the administrators, after 14 days
                me$ wallet pay-back ~/anna.wallet %s
                exit: 4
                me$ statement Cleo --since 2020-01-01
                out: pays back %s
                me$ treasury signers ~/anna.wallet Anna Ben --needed 2 --wait final
                me$ network fork next --out ~/next
                out: debts
                """.formatted(mistake, mistake.substring(0, 8)));
    }

    private static void theForkKnowsRowsDuesAndDebts(TestNetwork club) throws Exception {
        club.peer("fork").serve("--network ~/next --validator ~/next/validator-1.wallet");
        Patience.until(
                "the fork has its inheritance",
                () -> club.peer("fork")
                                        .read("/v1/network")
                                        .at("/forkOf/partsMissing")
                                        .asInt(1)
                                == 0
                        && club.peer("fork").run("treasury").out().contains("2 of Anna, Ben"));

        club.play("""
                fork$ import deposits ~/bank.csv ~/anna.wallet --category Other --assign 2=Ben --yes
                err: 1 booked before … nothing was booked
                exit: 1
                fork$ import deposits ~/reworded.csv ~/anna.wallet --dry-run
                err: booked before the fork
                fork$ request new ~/cleo.wallet 1 --everyone
                err: without a name … asks Anna
                err: asks Ben
                no err: asks kd1
                fork$ dues list
                no out: kd1
                fork$ dues set ~/anna.wallet 18 %s
                err: for 18.00 EUR a month
                no err: stay so
                fork$ member list
                out: Dora … -2.50 EUR
                fork$ member promote Dora --role member --admin-key ~/next/founder.wallet --wait available:1
                fork$ treasury write-off ~/anna.wallet Dora 1
                fork$ treasury write-off ~/ben.wallet Dora 1
                """.formatted(YEAR));
        Clubs.awaitBalance(club, "fork", "Dora", "-1.50 EUR");
        club.play("""
                fork$ credit set default Dora --admin-key ~/next/founder.wallet --admin-key ~/anna.wallet \
                --admin-key ~/ben.wallet --wait available:1
                fork$ credit list
                out: Dora … -1.50 EUR … 5.00 EUR
                """);
    }

    private static void aReplacedKeyOfASignerIsNamedUntilTheTreasuryHasTheNewOne(TestNetwork club) {

        club.play("""
                me$ treasury signers ~/anna.wallet Anna Cleo --needed 2 --save ~/cleo.txt
                me$ wallet cosign ~/ben.wallet ~/cleo.txt --wait available:1
                $ wallet new ~/new.wallet
                me$ wallet set-keys ~/cleo.wallet --signer ~/new.wallet --wait available:1
                err: still signs for the treasury … treasury signers WALLET Anna Cleo --needed 2
                me$ treasury
                out: 2 of Anna, Cleo (replaced key)
                me$ treasury handover ~/anna.wallet --to Cleo --dry-run
                exit: 4
                err: the successor signs already
                me$ treasury signers ~/anna.wallet Anna Cleo --needed 2 --save ~/renewal.txt
                me$ wallet cosign ~/cleo.wallet ~/renewal.txt --wait available:1
                me$ treasury
                no out: replaced
                """);
    }
}
