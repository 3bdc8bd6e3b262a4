package org.kindling.cli.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.TestNetwork;

/** A treasurer keeps the books of a club with commands. */
final class BooksIT {
    @TempDir
    private Path directory;

    @Test
    void depositsCreditRequestsDuesAndADepartureAddUp() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            depositsAndCredit(club);
            dinner(club);
            dues(club);
            departure(club);
        }
    }

    private static void depositsAndCredit(TestNetwork club) {
        club.play("me$ treasury deposit ~/club/founder.wallet --to Anna=50 --to Cleo=5");
        String mistake = club.me()
                .run("treasury expense ~/club/founder.wallet --to Anna=12.50 --category Food --wait available:1")
                .text();

        club.play("""
                me$ tx %s
                out: pays     12.50 EUR … (Anna) … kind     expense … category Food
                me$ treasury
                out: the club owes its members 67.50 EUR … members owe the club 0.00 EUR
                me$ treasury deposit ~/anna.wallet --to Anna=1
                exit: 4
                err: does not sign for club
                me$ wallet pay-back ~/ben.wallet %s
                exit: 4
                err: has paid nothing to Ben
                me$ wallet pay-back ~/anna.wallet %s
                admin@me$ credit set 20
                admin@me$ credit set 0 Cleo --wait available:1
                me$ wallet pay-back ~/anna.wallet %s
                exit: 4
                me$ wallet send ~/ben.wallet --to Anna=20.01
                exit: 4
                err: its credit limit is 20.00 EUR
                me$ credit list
                out: default limit 20.00 EUR … Anna … 50.00 EUR … Cleo … 5.00 EUR … 0.00 EUR … own limit
                """, mistake, mistake, mistake, mistake);
    }

    private static void dinner(TestNetwork club) throws IOException {
        List<String> shares = Clubs.requests(club, "request split ~/anna.wallet 10 Ben Anna Cleo --reference Dinner");
        String bens = shares.get(0);

        club.play("""
                me$ request list Ben
                out: open … Ben … Anna … 3.34 EUR … Dinner
                no out: Cleo
                me$ request pay ~/cleo.wallet %s
                exit: 4
                err: only Ben can do that
                me$ request decline ~/cleo.wallet %s
                me$ request pay ~/ben.wallet %s --wait available:1
                me$ request pay ~/ben.wallet %s
                exit: 4
                err: is paid
                me$ request list --all
                out: declined … Cleo … 3.33 EUR
                me$ member list
                out: treasury … Ben … -3.34 EUR … the club owes its members 58.34 EUR; members owe the club 3.34 EUR
                no out: 9999
                me$ status
                out: the club owes its members 58.34 EUR
                """, bens, shares.get(1), bens, bens);
    }

    /** Three of six periods have begun, and the next one is weeks away. */
    private static void dues(TestNetwork club) throws Exception {
        LocalDate first = LocalDate.now(ZoneId.systemDefault()).minusDays(10).minusMonths(2);
        first = first.minusDays(Math.max(0, first.getDayOfMonth() - 28));
        String periods = " --every month --first " + first + " --last " + first.plusMonths(5);
        List<String> asked = Clubs.requests(club, "dues set ~/club/founder.wallet 4" + periods);
        assertThat(asked).hasSize(3);
        club.play("""
                me$ request pay ~/anna.wallet %s
                me$ request pay ~/cleo.wallet %s
                """, asked.get(0), asked.get(2));
        Clubs.awaitBalance(club, "Anna", "41.34 EUR");
        Clubs.awaitBalance(club, "Cleo", "1.00 EUR");

        club.play("""
                me$ dues list
                out: Ben … not agreed … 12.00 EUR … Cleo … not paid … 8.00 EUR … Anna … agreed … 20.00 EUR are due from 2
                err: agreed dues wait for money
                me$ dues remind
                out: Hello Ben … 12.00 EUR are due … Please agree … Hello Cleo … 8.00 EUR are due … pay some in
                no out: Anna
                """);
        assertThat(Clubs.requests(club, "dues set ~/club/founder.wallet 4" + periods))
                .isEmpty();
        assertThat(Clubs.requests(club, "dues set ~/club/founder.wallet 6" + periods))
                .as("other terms without --replace")
                .isEmpty();
        assertThat(club.me()
                        .run("dues set ~/club/founder.wallet 6 --replace --wait available:1" + periods)
                        .ok()
                        .err())
                .contains(
                        "asks Anna for 6.00 EUR a month from " + first.plusMonths(3),
                        "asks Cleo for 6.00 EUR a month from " + first.plusMonths(3),
                        "asks Ben for 6.00 EUR a month from " + first);
        assertThat(Clubs.requests(club, "dues set ~/club/founder.wallet 6 --replace" + periods))
                .isEmpty();
        club.play("""
                me$ dues end ~/club/founder.wallet Ben --wait available:1
                err: 18.00 EUR were never agreed to
                me$ dues list
                out: Cleo … stopped … 8.00 EUR … 8.00 EUR are due from 1 member
                """);
        assertThat(club.me()
                        .run("dues set ~/club/founder.wallet 6" + periods)
                        .ok()
                        .err())
                .contains("stay so for Ben")
                .doesNotContain("asks");
    }

    private static void departure(TestNetwork club) throws IOException {
        String payout = Clubs.requests(
                        club, "request new ~/club/founder.wallet 1 Cleo --kind withdrawal --account treasury")
                .get(0);

        club.play("""
                me$ request withdraw ~/club/founder.wallet %s
                admin@me$ member revoke Ben --dry-run
                err: Ben owes the club 3.34 EUR … treasury deposit WALLET --to … Ben=3.34
                admin@me$ member revoke treasury --dry-run
                err: without this signer the treasury cannot pay
                admin@me$ member revoke Cleo
                err: the club owes Cleo 1.00 EUR … --to treasury=1.00 --kind withdrawal
                err: 8.00 EUR stay due
                me$ wallet send ~/anna.wallet --to treasury=1.34 --kind withdrawal
                no err: no links
                admin@me$ member revoke Ben --write-off --wait final
                err: the write-off of 3.34 EUR
                me$ member list
                out: removed … Cleo … 1.00 EUR … the club owes its members 41.00 EUR; members owe the club 0.00 EUR
                no out: Ben
                """, payout);
    }
}
