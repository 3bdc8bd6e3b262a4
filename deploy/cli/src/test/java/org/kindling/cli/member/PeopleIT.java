package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.Networks;
import org.kindling.cli.TestNetwork;

/** Names in the commands, in a club whose treasury has none, as in earlier releases. */
@Tag("processes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class PeopleIT {
    private static final String MACHINE = "is the key of a computer or a spare key";

    @TempDir
    private static Path directory;

    @AutoClose
    private static TestNetwork club;

    @BeforeAll
    static void found() throws IOException {
        club = Networks.club(directory);
    }

    @Test
    @Order(1)
    void machinesAreListedApartAndPayingOneWarns() throws IOException {
        String spare = club.run("wallet address ~/club/admin-2.wallet").text();

        assertThat(pay("founder").ok().err()).contains("founder " + MACHINE);
        assertThat(pay(spare).ok().err()).contains(spare + " " + MACHINE);
        CommandOutput list = club.me().run("member list").ok();
        String[] tables = list.out().split("Machines and spare keys", -1);
        String treasury = club.key("club/founder.wallet").substring(0, 8);
        assertThat(tables[0]).contains(treasury).doesNotContain(spare, "validator", "founder");
        assertThat(tables[1]).contains(spare, "founding validator", "founder").doesNotContain(treasury);
        assertThat(club.me().read("/v1/members").findValues("machine")).hasSize(3);

        assertThat(list.err()).contains("kindling member rename " + treasury + " club");
        club.me().admin("member rename %s club --wait final", treasury).ok();
        assertThat(pay("club").ok().err()).doesNotContain(MACHINE);
        assertThat(club.me().run("member list").ok().err()).isEmpty();
    }

    @Test
    void aNameIsNotGivenTwiceWithoutAWarning() throws IOException {
        club.join("Anna").stop();

        club.play("""
                admin@me$ invite create --name Ben
                no err: has this name already
                admin@me$ invite create --name ánna
                err: Anna (
                err: has this name already
                admin@me$ invite create --name ben
                err: the invitation for Ben
                err: has this name already
                admin@me$ invite create --name Guest --uses 3
                err: up to 3 members get the name Guest
                admin@me$ invite create --uses 3
                no err: same name
                admin@me$ member rename ~/Anna Ben --wait final
                err: has this name already
                """);
    }

    @Test
    void aFormerMemberKeepsItsNameButIsNotPaidByIt() throws IOException {
        club.join("Zoe").stop();
        club.play("""
                admin@me$ member rename Zoe 'Zoë Ott' --wait final
                me$ wallet send ~/club/founder.wallet --to 'zoe ott=7' --wait final
                admin@me$ member revoke 'ZOE OTT' --wait final
                me$ wallet history ~/club/founder.wallet
                out: Zoë Ott
                """);

        assertThat(club.me()
                        .run("wallet balance 'zoe ott' --json")
                        .json()
                        .path("balance")
                        .asLong())
                .isEqualTo(7);
        assertThat(club.me()
                        .run("member list --search ott --json")
                        .json()
                        .path("members")
                        .findValuesAsText("key"))
                .containsExactly(club.key("Zoe"));
        CommandOutput again = pay("Zoë Ott");
        assertThat(again.exitCode()).isNotZero();
        assertThat(again.err()).contains("Zoë Ott is no longer a member");
    }

    private CommandOutput pay(String recipient) {
        return club.me().run("wallet send ~/club/founder.wallet --to %s=7", recipient);
    }
}
