package org.kindling.cli.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.TestNetwork;

/** Roles and places follow the keys, and one administrator does not get around two signatures. */
final class PresentKeysIT {
    @TempDir
    private Path directory;

    @Test
    void aClubIsWarnedUnderVersion3AndProtectedAfterItsUpgrade() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "--rules 3")) {
            Clubs.admit(club);
            List.of("annas-new", "annas-third", "bens-new", "spare", "dora")
                    .forEach(name -> club.run("wallet new ~/%s.wallet", name).ok());
            earlierRulesWarn(club);
            rolesGoToPresentKeys(club);
            creditNeedsTheSigners(club);
            oneSignerStopsARecovery(club);
            aValidatorNeedsTheSigners(club);
            aRemovedKeyLocksAnAccountUntilItsReadmission(club);
            theFounderPassesItsRoleOn(club);
        }
    }

    @Test
    void aLaterKeyActsOnlyAsItsMember() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            List.of("a1", "b1", "b2", "c1")
                    .forEach(name -> club.run("wallet new ~/%s.wallet", name).ok());
            club.play("""
                    me$ treasury deposit ~/club/founder.wallet --to Ben=50
                    me$ wallet set-keys ~/ben.wallet --signer ~/b1.wallet --recovery 1d
                    me$ wallet set-keys ~/anna.wallet --signer ~/a1.wallet --wait available:1
                    me$ treasury signers ~/club/founder.wallet ~/a1.wallet
                    exit: 4
                    err: never signed alone for Anna
                    me$ treasury signers ~/club/founder.wallet Anna ~/club/founder.wallet ~/c1.wallet --needed 1
                    me$ treasury handover ~/club/founder.wallet --to Ben --wait available:1
                    me$ member revoke Anna --admin-key ~/b1.wallet --wait available:1
                    me$ treasury deposit ~/a1.wallet --to Ben=1
                    exit: 4
                    err: signer-removed
                    me$ member recover Ben --signer ~/b2.wallet --admin-key ~/club/admin-2.wallet
                    exit: 4
                    err: would stay an administrator
                    me$ wallet send ~/b1.wallet --to Cleo=4 --wait final
                    me$ wallet balance Ben
                    out: 46.00 EUR
                    me$ wallet set-keys ~/b1.wallet --account Ben --signer Ben --signer ~/b2.wallet --needed 1
                    no err: then signs for
                    me$ wallet set-keys ~/cleo.wallet --signer ~/c1.wallet --wait available:1
                    me$ treasury deposit ~/b1.wallet --to Ben=1
                    me$ member promote ~/b2.wallet --role admin --admin-key ~/b1.wallet
                    exit: 4
                    err: never signed alone for Ben
                    me$ member revoke Cleo --admin-key ~/b1.wallet
                    exit: 4
                    err: would still sign for the treasury
                    me$ member revoke ~/c1.wallet --force --admin-key ~/b1.wallet --wait available:1
                    me$ member revoke Cleo --admin-key ~/b1.wallet
                    """);
        }
    }

    @Test
    void aLaterKeyStaysWithItsMemberAfterItHasHandedTheTreasuryOn() throws Exception {
        try (TestNetwork club = Clubs.found(directory, "")) {
            Clubs.admit(club);
            club.run("wallet new ~/a1.wallet").ok();
            club.run("wallet new ~/a2.wallet").ok();
            club.play("""
                    me$ treasury deposit ~/club/founder.wallet --to Anna=50
                    me$ wallet set-keys ~/anna.wallet --signer ~/a1.wallet --wait available:1
                    me$ treasury handover ~/club/founder.wallet --to Anna --wait available:1
                    me$ treasury handover ~/a1.wallet --to Ben --wait available:1
                    me$ treasury handover ~/ben.wallet --to Anna --dry-run
                    err: Anna becomes an administrator
                    me$ treasury signers ~/ben.wallet Anna Ben --needed 1 --wait available:1
                    me$ wallet send ~/a1.wallet --to Ben=1
                    exit: 2
                    err: add once: --account Anna
                    me$ wallet send ~/a1.wallet --to Ben=1 --account Anna --wait available:1
                    me$ wallet send ~/a1.wallet --to Ben=2
                    me$ wallet set-keys ~/a1.wallet --account Anna --signer ~/a2.wallet --wait available:1
                    me$ treasury deposit ~/a1.wallet --to Ben=3
                    exit: 4
                    me$ treasury deposit ~/a2.wallet --to Ben=3
                    """);
        }
    }

    private static void earlierRulesWarn(TestNetwork club) {
        club.play("""
                admin@me$ member promote Ben --role admin
                me$ treasury signers ~/club/founder.wallet Anna Ben --needed 2 --wait available:1
                err: administrators can grant credit without the signers … network upgrade
                err: also runs the validators … hold back
                err: stays an administrator: it can … treasury handover … founder.wallet --to NAME
                me$ wallet set-keys ~/ben.wallet --signer ~/bens-new.wallet --wait available:1
                err: still signs for the treasury … keeps the role admin
                me$ network upgrade --admin-key ~/ben.wallet
                exit: 4
                err: decides nothing under the new rules
                admin@me$ invite create --role validator --name Early --force --save ~/early.txt
                me$ invite create --name Late --force --admin-key ~/ben.wallet
                admin@me$ network upgrade --until-active
                err: Early … then lacks approvals … Late … then lacks approvals
                err: the replaced key of Ben then no longer signs for club
                me$ invite list
                out: approvals-missing … Early … approvals-missing … Late
                me$ invite approve ~/early.txt --admin-key ~/anna.wallet --admin-key ~/bens-new.wallet
                err: to join with it
                me$ member list
                err: is that of a replaced key
                me$ invite create --admin-key ~/ben.wallet
                exit: 4
                err: is replaced
                admin@me$ member promote Ben --role member
                """);
    }

    private static void rolesGoToPresentKeys(TestNetwork club) {
        club.play("""
                me$ wallet set-keys ~/anna.wallet --signer Ben
                exit: 4
                err: needs the signature of the old key
                me$ wallet set-keys ~/anna.wallet --signer ~/annas-new.wallet --wait available:1
                err: the new key also signs for the treasury
                admin@me$ member promote Anna --role admin --wait available:1
                err: concerns its present one
                me$ member rename Cleo Cleo --admin-key ~/anna.wallet
                exit: 4
                me$ wallet set-keys ~/annas-new.wallet --account Anna --signer ~/annas-third.wallet --wait available:1
                err: becomes an administrator
                me$ member rename Cleo Cleo --admin-key ~/annas-new.wallet
                exit: 4
                admin@me$ member revoke ~/annas-new.wallet
                admin@me$ member revoke Anna
                exit: 4
                err: has a role of its own
                me$ member promote Anna --role member --admin-key ~/annas-third.wallet
                me$ wallet set-keys ~/club/admin-2.wallet --signer ~/spare.wallet --wait available:1
                me$ credit set 0 --admin-key ~/club/admin-2.wallet
                exit: 4
                me$ treasury
                out: 2 of Anna, Ben
                no out: replaced
                """);
    }

    private static void creditNeedsTheSigners(TestNetwork club) {
        club.play("""
                me$ credit set 50 --admin-key ~/spare.wallet --wait available:1
                err: until 2 more signers of the treasury
                me$ wallet send ~/spare.wallet --to Cleo=50
                exit: 4
                me$ credit set 50 --admin-key ~/annas-third.wallet --admin-key ~/bens-new.wallet --wait available:1
                err: decided
                me$ wallet send ~/cleo.wallet --to Ben=50
                admin@me$ member promote ~/dora.wallet --role member --wait available:1
                err: has no credit until: kindling credit set default
                me$ wallet send ~/dora.wallet --to Ben=50
                exit: 4
                admin@me$ credit set default ~/dora.wallet --admin-key ~/annas-third.wallet \
                --admin-key ~/bens-new.wallet --wait available:1
                me$ wallet send ~/dora.wallet --to Ben=50
                """);
    }

    private static void aValidatorNeedsTheSigners(TestNetwork club) {
        CommandOutput begun = club.me().admin("member promote Cleo --role validator --wait final");
        assertThat(begun.exitCode()).isEqualTo(3);
        assertThat(begun.err()).contains("2 more signers of the treasury");
        CommandOutput half = club.me().run("member approve " + begun.out().strip() + " --admin-key ~/bens-new.wallet");
        assertThat(half.exitCode()).isEqualTo(3);
        club.play("""
                me$ member promote Cleo --role validator --admin-key ~/bens-new.wallet
                exit: 4
                err: no administrator has approved
                me$ member approve %s --admin-key ~/spare.wallet --admin-key ~/annas-third.wallet --wait available:1
                err: takes effect
                admin@me$ member promote Cleo --role member --wait available:1
                admin@me$ invite create --role validator --admin-key ~/bens-new.wallet --force --save ~/half.txt
                exit: 3
                err: 1 more signer of the treasury
                me$ invite approve ~/half.txt --admin-key ~/annas-third.wallet
                err: to join with it
                me$ treasury signers ~/bens-new.wallet Ben Cleo --needed 2 --dry-run
                err: then lacks approvals
                """, half.out().strip());
    }

    private static void aRemovedKeyLocksAnAccountUntilItsReadmission(TestNetwork club) {
        club.play("""
                me$ wallet set-keys ~/dora.wallet --signer Cleo --wait available:1
                admin@me$ member rename ~/dora.wallet Dora --wait available:1
                admin@me$ member revoke Cleo --wait available:1
                err: Dora then cannot pay … member promote KEY --role member
                me$ wallet set-keys ~/cleo.wallet --account Dora --signer Ben
                exit: 4
                err: signer-removed
                admin@me$ member promote Cleo --role member --wait available:1
                me$ wallet set-keys ~/cleo.wallet --account Dora --signer Ben
                """);
    }

    private static void theFounderPassesItsRoleOn(TestNetwork club) {
        club.play("""
                me$ treasury handover ~/club/founder.wallet --to Ben --wait available:1
                admin@me$ member rename Cleo Clio
                exit: 4
                me$ member rename Cleo Clio --admin-key ~/bens-new.wallet
                """);
    }

    private static void oneSignerStopsARecovery(TestNetwork club) throws Exception {
        club.play("""
                admin@me$ member recover treasury --signer Cleo --wait available:1
                no err: the old key
                me$ wallet object ~/annas-third.wallet --account treasury --save ~/objection.txt
                me$ wallet cosign ~/bens-new.wallet ~/objection.txt --wait available:1
                me$ member recover treasury --signer ~/spare.wallet --admin-key ~/spare.wallet --wait available:1
                me$ member revoke Ben --force --admin-key ~/spare.wallet
                exit: 4
                err: the treasury needs the signature of Ben
                """);
        CommandOutput objection = club.me()
                .run("wallet object ~/bens-new.wallet --account treasury --wait available:1")
                .ok();
        assertThat(objection.err()).contains("one signer");
        assertThat(club.me().run("tx " + objection.text()).ok().out()).contains("confirms the present signers");
        String treasury = club.run("wallet address ~/club/founder.wallet").text();
        assertThat(club.me().read("/v1/accounts/" + treasury).path("keys").fieldNames())
                .toIterable()
                .contains("signers")
                .doesNotContain("recovery");
    }
}
