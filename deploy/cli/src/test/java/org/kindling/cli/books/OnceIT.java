package org.kindling.cli.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.TestNetwork;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.ledger.Request;
import org.kindling.tracker.Patience;

/** What is meant once is booked once: by two signers, after a change of them, after an interruption, and in a fork. */
@Tag("processes")
final class OnceIT {
    private static final String SET = "dues set ~/club/founder.wallet ";

    @TempDir
    private Path directory;

    @Test
    void twoSignersPayARowAndAMistakeOnceAlsoInAFork() throws Exception {
        String bank = "Date,Payer,Reference,Amount\n2021-01-13,Cleo,Dues,20.00\n2021-01-14,Anna Schmidt,Rent,250.00\n";
        Files.writeString(directory.resolve("bank.csv"), bank);
        Files.writeString(directory.resolve("reworded.csv"), bank.replace("Dues", "SVWZ Dues"));
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            club.play("""
                    me$ treasury signers ~/club/founder.wallet Anna Ben --needed 2 --wait final
                    me$ import deposits ~/bank.csv ~/anna.wallet --yes
                    out: unmatched … Anna? If so, add --assign 'Anna Schmidt=Anna'
                    err: 1 begun
                    me$ import deposits ~/bank.csv ~/anna.wallet --assign 'Anna Schmidt=Anna' --dry-run
                    err: 1 new
                    me$ import deposits ~/reworded.csv ~/ben.wallet --yes
                    out: from another file
                    me$ import deposits ~/bank.csv ~/ben.wallet --category Other --yes
                    err: nothing was booked
                    me$ import deposits ~/bank.csv ~/ben.wallet --yes
                    err: 1 booked
                    me$ treasury expense ~/anna.wallet --to Cleo=3
                    me$ treasury expense ~/anna.wallet --to Cleo=3
                    err: has signed it already … --another
                    me$ treasury expense ~/ben.wallet --to Cleo=3 --wait final
                    err: Anna began the same … enough signers
                    """);
            Clubs.awaitBalance(club, "Cleo", "23.00 EUR");
            assertThat(Clubs.requests(club, "treasury expense ~/anna.wallet --to Ben=1"))
                    .isNotEqualTo(Clubs.requests(club, "treasury expense ~/ben.wallet --to Ben=1 --another"));
            String mistake = club.me()
                    .run("wallet send ~/cleo.wallet --to treasury=2 --wait final")
                    .text();
            club.play("""
                    me$ wallet pay-back ~/anna.wallet %s
                    me$ wallet pay-back ~/ben.wallet %s --wait final
                    """, mistake, mistake);
            Clubs.awaitBalance(club, "Cleo", "23.00 EUR");
            club.play("""
                    me$ treasury signers ~/anna.wallet Anna --save ~/change.txt
                    me$ wallet cosign ~/ben.wallet ~/change.txt --wait final
                    err: recovery by the administrators, after 14 days
                    me$ wallet pay-back ~/anna.wallet %s
                    exit: 4
                    me$ statement Cleo
                    out: pays back %s
                    me$ treasury signers ~/anna.wallet Anna Ben --needed 2 --wait final
                    me$ network fork next --out ~/next
                    """.formatted(mistake, mistake.substring(0, 8)));

            club.peer("fork").spawn("--network ~/next --validator ~/next/validator-1.wallet");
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
                    fork$ import deposits ~/reworded.csv ~/anna.wallet --dry-run
                    err: booked before the fork
                    fork$ request new ~/cleo.wallet 1 --everyone
                    err: without a name … asks Anna
                    err: asks Ben
                    no err: asks kd1
                    fork$ dues list
                    no out: kd1
                    """);
        }
    }

    @Test
    void aReplacedKeyOfASignerIsNamedUntilTheTreasuryHasTheNewOne() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);

            club.play("""
                    me$ treasury signers ~/club/founder.wallet Anna Cleo --needed 2 --wait final
                    $ wallet new ~/new.wallet
                    me$ wallet set-keys ~/cleo.wallet --signer ~/new.wallet --wait final
                    err: still signs for the treasury … treasury signers WALLET Anna Cleo --needed 2
                    me$ treasury
                    out: 2 of Anna, Cleo (replaced key)
                    me$ treasury handover ~/anna.wallet --to Cleo --dry-run
                    exit: 4
                    err: the successor signs already
                    me$ treasury signers ~/anna.wallet Anna Cleo --needed 2 --save ~/change.txt
                    me$ wallet cosign ~/cleo.wallet ~/change.txt --wait final
                    me$ treasury
                    no out: replaced
                    """);
        }
    }

    @Test
    void duesLeaveNoGapAndUndoNoWaiver() throws Exception {
        int year = LocalDate.now(ZoneId.systemDefault()).getYear() + 2;
        String whole = " --every month --first " + year + "-01-01 --last " + year + "-12-31";
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            List<String> asked = Clubs.requests(club, SET + "4" + whole.replace("-01-01", "-06-01"));
            club.play("me$ request withdraw ~/club/founder.wallet %s", asked.get(1));
            assertThat(club.me().run(SET + "4" + whole).ok().err())
                    .contains("Anna for 4.00 EUR a month from " + year + "-01-01 to " + year + "-05-31", "so for Ben")
                    .doesNotContain("asks Ben");
            assertThat(Clubs.requests(club, SET + "4 Ben" + whole.replace("-01-01", "-06-01")))
                    .hasSize(1)
                    .doesNotContain(asked.get(1));

            club.play("""
                    me$ dues set ~/club/founder.wallet 50 Anna --every year --first THIS-12-15 --last NEXT-12-01
                    exit: 4
                    err: from NEXT-01-01 to NEXT-12-14 have no dues for Anna … --first NEXT-01-01 --last NEXT-12-01
                    me$ dues set ~/club/founder.wallet 50 Anna --every year --first NEXT-01-01 --last NEXT-12-01
                    err: asks Anna for 50.00 EUR a year from NEXT-01-01 to NEXT-12-31
                    """.replace("THIS", Integer.toString(year)).replace("NEXT", Integer.toString(year + 1)));
        }
    }

    @Test
    void aForkKnowsWhichDuesHaveReplacedWhich() throws Exception {
        int year = LocalDate.now(ZoneId.systemDefault()).getYear() + 2;
        String whole = " --every month --first " + year + "-01-01 --last " + year + "-12-31 --replace";
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            for (String amount : List.of("10", "12", "15")) {
                club.play("me$ " + SET + amount + whole + " --wait final");
            }
            club.play("me$ network fork next --out ~/next");
            club.me().stop();
            club.peer("fork").spawn("--network ~/next --validator ~/next/validator-1.wallet");
            Patience.until(
                    "the fork has its inheritance",
                    () -> club.peer("fork").run("order list").out().contains("15.00 EUR")
                            && club.peer("fork")
                                            .read("/v1/network")
                                            .at("/forkOf/partsMissing")
                                            .asInt(1)
                                    == 0);

            assertThat(club.peer("fork").run(SET + "18" + whole).ok().err())
                    .contains("for 18.00 EUR a month")
                    .doesNotContain("stay so");
        }
    }

    @Test
    void runningDuesStayIfAYearlyPeriodWouldLeaveOutTheirComingMonths() throws Exception {
        LocalDate month = LocalDate.now(ZoneId.systemDefault()).withDayOfMonth(1);
        String last = " --last " + month.plusMonths(17);
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            String order = Clubs.requests(club, SET + "4 Anna --every month --first " + month.minusMonths(2) + last)
                    .get(0);
            club.play("me$ request pay ~/anna.wallet %s --wait final", order);

            club.play("""
                    me$ dues set ~/club/founder.wallet 50 Anna --every year --first %s%s
                    exit: 4
                    err: to %s have no dues for Anna … nothing was signed
                    """.formatted(
                            month.minusMonths(5), last, month.plusMonths(7).minusDays(1)));
        }
    }

    @Test
    void equalCommandsMakeTheSameRequestAndOldDuesEndLast() throws Exception {
        LocalDate first =
                LocalDate.now(ZoneId.systemDefault()).withDayOfMonth(1).minusMonths(3);
        String last = " --every month --last " + first.plusMonths(11);
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            Clubs.requests(club, SET + "4 Anna --first " + first + last);
            String terms = club.me()
                    .run("order list --json")
                    .json()
                    .at("/requests/0/termsHex")
                    .asText();
            assertThat(Request.decode(Bytes.fromHex(terms).toArray()).serial()).isZero();
            String old = club.me()
                    .run("order list --json")
                    .json()
                    .at("/requests/0/id")
                    .asText();

            List<String> sent = Clubs.requests(club, SET + "6 Anna --first " + first.plusMonths(3) + last);

            assertThat(sent).hasSize(3).endsWith(old.substring(0, 8));
            club.play("""
                    me$ order list Anna
                    out: 6.00 EUR a month from %s … 4.00 EUR a month from %s … 12.00 EUR
                    """.formatted(first.plusMonths(3), first));
        }
    }
}
