package org.kindling.cli.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.TestNetwork;
import org.kindling.tracker.Patience;

/** The treasury belongs to the club: it is adopted, handed over, shared and recovered. */
@Tag("processes")
final class TreasuryIT {
    @TempDir
    private Path directory;

    @Test
    void anEarlierClubUpgradesAndAdoptsItsAccount() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "--rules 2")) {
            Clubs.admit(club);

            club.play("""
                    me$ wallet send ~/club/founder.wallet --to Anna=25 --wait available:1
                    me$ treasury
                    exit: 4
                    err: needs version 3 … network upgrade
                    me$ wallet send ~/anna.wallet --to Ben=1 --category Food
                    exit: 4
                    err: needs version 3
                    admin@me$ network upgrade --quota 1MiB --dry-run
                    err: to 'version 2 … network upgrade --rules 4
                    admin@me$ network upgrade --until-active
                    err: treasury adopt
                    admin@me$ credit set 5
                    exit: 4
                    err: treasury adopt WALLET
                    admin@me$ treasury adopt Anna --dry-run
                    err: warning: this account has only 25.00 EUR
                    me$ treasury adopt ~/anna.wallet
                    exit: 2
                    err: an administrator must vote first
                    me$ treasury adopt ~/club/founder.wallet --wait available:1
                    me$ treasury adopt ~/club/founder.wallet
                    err: is the treasury already
                    me$ treasury
                    out: the club owes its members 25.00 EUR
                    """);
        }
    }

    @Test
    void twoAdministratorsAndTheOwnerVoteOneAfterAnother() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "--rules 2 --admins 3")) {
            Clubs.admit(club);

            club.play("""
                    me$ wallet send ~/club/founder.wallet --to Anna=9000000
                    admin@me$ network upgrade --admin-key ~/club/admin-2.wallet --until-active
                    admin@me$ treasury adopt Anna --wait available:1
                    err: 1 more administrator
                    err: its own key must still agree
                    me$ treasury adopt ~/anna.wallet --admin-key ~/club/admin-2.wallet --wait available:1
                    admin@me$ credit set 5 --wait available:1
                    err: 1 more administrator
                    me$ credit list
                    out: default limit 0.00 EUR; 5.00 EUR has 1 of 2 votes
                    me$ credit set 5 --admin-key ~/club/admin-2.wallet --admin-key ~/club/admin-3.wallet --wait final
                    me$ credit list
                    out: default limit 5.00 EUR
                    no out: votes
                    """);
        }
    }

    @Test
    void anAccountWithOtherKeysIsAdoptedOnlyIfThoseAgree() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "--rules 2")) {
            Clubs.admit(club);

            club.play("""
                    me$ wallet set-keys ~/club/founder.wallet --signer Anna --signer Ben --needed 2 --wait available:1
                    admin@me$ network upgrade --until-active
                    me$ treasury adopt ~/club/founder.wallet
                    err: --consent WALLET
                    me$ treasury adopt ~/club/founder.wallet --consent ~/anna.wallet --save ~/consent.txt
                    me$ wallet cosign ~/ben.wallet ~/consent.txt --wait available:1
                    me$ treasury
                    out: signers   2 of Anna, Ben
                    """);
        }
    }

    @Test
    void theSuccessorBooksAndAdministersAndTheOldKeyDoesNeither() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);

            club.play("""
                    admin@me$ member recover treasury --signer Ben --dry-run
                    err: the treasury … 14 days … pauses
                    me$ treasury handover ~/club/founder.wallet --to Anna --dry-run
                    err: Anna becomes an administrator … belongs to Anna … stops being an administrator … spare key
                    admin@me$ member promote Anna --role admin
                    me$ treasury handover ~/club/founder.wallet --to Anna --wait final
                    no err: to do: Anna becomes
                    me$ treasury handover ~/club/founder.wallet --to Anna
                    err: is complete
                    me$ treasury deposit ~/club/founder.wallet --to Ben=5
                    exit: 4
                    admin@me$ credit set 5
                    exit: 4
                    me$ treasury deposit ~/anna.wallet --to Ben=5
                    me$ credit set 5 --admin-key ~/anna.wallet
                    me$ treasury handover ~/anna.wallet --to Cleo --wait final
                    me$ treasury
                    out: owes its members 5.00 EUR … signers   Cleo
                    me$ member list
                    out: member … Anna … admin … Cleo
                    """);
        }
    }

    @Test
    void twoPaymentsWaitForASecondSignatureAtOnce() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            club.play("""
                    $ wallet new ~/bens-new.wallet
                    me$ wallet set-keys ~/ben.wallet --signer ~/bens-new.wallet --wait available:1
                    me$ treasury signers ~/club/founder.wallet Anna Ben Cleo --needed 2 --wait available:1
                    me$ treasury
                    out: signers   2 of Anna, Ben, Cleo
                    """);

            String first = Clubs.requests(club, "treasury deposit ~/anna.wallet --to Cleo=7")
                    .get(0);
            String second = Clubs.requests(club, "treasury expense ~/cleo.wallet --to Anna=3")
                    .get(0);

            club.play("""
                    me$ request list Ben
                    out: signed by Cleo … 3.00 EUR … signed by Anna … 7.00 EUR
                    me$ treasury
                    out: owes its members 0.00 EUR
                    me$ request pay ~/ben.wallet %s
                    exit: 4
                    me$ request pay ~/bens-new.wallet %s
                    err: enough signers have agreed
                    me$ request pay ~/bens-new.wallet %s
                    """, second, second, first);
            Clubs.awaitBalance(club, "Anna", "3.00 EUR");
            Clubs.awaitBalance(club, "Cleo", "7.00 EUR");
            club.play("""
                    admin@me$ member revoke Ben --dry-run
                    err: also signs for the treasury
                    me$ wallet set-keys ~/bens-new.wallet --account Ben --signer ~/bens-new.wallet --wait available:1
                    admin@me$ member revoke Ben --wait available:1
                    me$ treasury deposit ~/bens-new.wallet --to Cleo=1
                    exit: 4
                    err: a key of a removed member … member promote
                    admin@me$ member promote ~/bens-new.wallet --role member --wait available:1
                    me$ treasury deposit ~/bens-new.wallet --to Cleo=1
                    me$ treasury signers ~/anna.wallet Anna --save ~/change.txt
                    err: 1 more signer
                    me$ wallet cosign ~/cleo.wallet ~/change.txt --wait available:1
                    me$ treasury
                    out: signers   Anna
                    """);
        }
    }

    @Test
    void theSettingsOfAClubTakeEffect() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            withPrivateDebtsEachRecipientGetsATransactionAndAnOrderStops(club);
            validatorsAreNotExcludedBeforeTheChosenStallIsOver(club);
        }
    }

    private static void withPrivateDebtsEachRecipientGetsATransactionAndAnOrderStops(TestNetwork club)
            throws Exception {
        club.play("""
                admin@me$ network set --block-size 1KiB
                exit: 2
                err: from 128KiB to 768KiB
                admin@me$ network set --private-debts on --stall 1d --block-size 256KiB --wait final
                me$ network set
                out: a stall of 24 h … 256 KiB … reads only its own account
                """);

        for (String command : List.of("treasury deposit", "wallet send")) {
            assertThat(club.me()
                            .run(command + " ~/club/founder.wallet --to Anna=5 --to Ben=5 --wait available:1")
                            .text()
                            .lines())
                    .hasSize(2);
        }
        club.play("""
                me$ wallet send ~/anna.wallet --to Ben=6 --to treasury=600 --wait available:1
                exit: 4
                err: add up to 606.00 EUR … nothing was sent
                me$ wallet send ~/anna.wallet --to Ben=2 --to Ben=4 --wait available:1
                err: sent: 2.00 EUR to Ben … sent: 4.00 EUR to Ben
                """);
        String order = Clubs.requests(
                        club,
                        "order new ~/anna.wallet --to Ben=1 --every year --last %s",
                        LocalDate.now(ZoneId.systemDefault()).plusYears(3))
                .get(0);
        Clubs.awaitBalance(club, "Ben", "17.00 EUR");
        club.play("""
                me$ order list Anna
                out: active … 1.00 EUR a year
                me$ order stop ~/ben.wallet %s --wait available:1
                me$ order list --all
                out: stopped
                """, order);
    }

    private static void validatorsAreNotExcludedBeforeTheChosenStallIsOver(TestNetwork club) throws Exception {

        club.join("Dora");
        club.play("admin@me$ member promote Dora --role validator --wait final");
        Patience.until(
                "both validators count",
                () -> club.me()
                        .read("/v1/finality")
                        .path("voters")
                        .findValuesAsText("part")
                        .equals(List.of("present", "present")));
        club.peer("Dora").stop();
        club.me().awaitStall();

        club.play("""
                admin@me$ network recover --exclude Dora
                exit: 4
                err: only after a stall of 24 h, of which 23 h are left
                """);
    }
}
