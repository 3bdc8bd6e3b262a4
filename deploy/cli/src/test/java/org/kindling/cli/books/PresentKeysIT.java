package org.kindling.cli.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
        }
    }

    private static void earlierRulesWarn(TestNetwork club) {
        club.play("""
                admin@me$ member promote Ben --role admin
                me$ treasury signers ~/club/founder.wallet Anna Ben --needed 2 --wait available:1
                err: administrators can grant credit without the signers … network upgrade
                me$ wallet set-keys ~/ben.wallet --signer ~/bens-new.wallet --wait available:1
                err: still signs for the treasury … keeps the role admin
                me$ network upgrade --admin-key ~/ben.wallet
                exit: 4
                err: decides nothing under the new rules
                admin@me$ network upgrade --until-active
                err: the replaced key of Ben then no longer signs for club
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

    private static void oneSignerStopsARecovery(TestNetwork club) throws Exception {
        club.play("""
                admin@me$ member recover treasury --signer Cleo --wait available:1
                me$ wallet object ~/annas-third.wallet --account treasury --save ~/objection.txt
                me$ wallet cosign ~/bens-new.wallet ~/objection.txt --wait available:1
                me$ member recover treasury --signer ~/spare.wallet --admin-key ~/spare.wallet --wait available:1
                me$ member revoke Ben --force --admin-key ~/spare.wallet
                exit: 4
                err: the treasury needs the signature of Ben
                me$ wallet object ~/bens-new.wallet --account treasury --wait available:1
                err: one signer
                """);
        String treasury = club.run("wallet address ~/club/founder.wallet").text();
        assertThat(club.me().read("/v1/accounts/" + treasury).path("keys").fieldNames())
                .toIterable()
                .contains("signers")
                .doesNotContain("recovery");
    }
}
