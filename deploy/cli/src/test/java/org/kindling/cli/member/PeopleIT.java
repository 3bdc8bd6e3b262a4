package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.cli.member.Club.json;
import static org.kindling.cli.member.Club.succeeded;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;

/** Names in the commands, in a club whose treasury has none, as in earlier releases. */
@Tag("processes")
final class PeopleIT {
    private static final String MACHINE = "is the key of a computer or a spare key";
    private static final String TAKEN = "has this name already";

    @TempDir
    private Path directory;

    private Club club;

    @BeforeEach
    void found() throws IOException {
        club = new Club(directory);
    }

    @AfterEach
    void stop() {
        club.close();
    }

    @Test
    void machinesAreListedApartAndPayingOneWarns() throws IOException {
        String spare = succeeded(CommandOutput.by("wallet", "address", club.path("club/admin-2.wallet")))
                .out()
                .strip();

        assertThat(succeeded(pay("founder")).err()).contains("founder " + MACHINE);
        assertThat(succeeded(pay(spare)).err()).contains(spare + " " + MACHINE);
        CommandOutput list = succeeded(club.at("me", "member", "list"));
        String[] tables = list.out().split("Machines and spare keys", -1);
        String treasury = club.key("club/founder.wallet").substring(0, 8);
        assertThat(tables[0]).contains(treasury).doesNotContain(spare, "validator", "founder");
        assertThat(tables[1]).contains(spare, "founding validator", "founder").doesNotContain(treasury);
        assertThat(club.read("me", "/v1/members").findValues("machine")).hasSize(3);

        assertThat(list.err()).contains("kindling member rename " + treasury + " club");
        succeeded(club.admin("member", "rename", treasury, "club", "--wait", "final"));
        assertThat(succeeded(pay("club")).err()).doesNotContain(MACHINE);
        assertThat(succeeded(club.at("me", "member", "list")).err()).isEmpty();
    }

    @Test
    void aNameIsNotGivenTwiceWithoutAWarning() throws IOException {
        club.join("Anna");

        assertThat(invite("--name", "Ben")).doesNotContain(TAKEN);
        assertThat(invite("--name", "ánna")).contains("Anna (", TAKEN);
        assertThat(invite("--name", "ben")).contains("the invitation for Ben", TAKEN);
        assertThat(invite("--name", "Guest", "--uses", "3")).contains("up to 3 members get the name Guest");
        assertThat(invite("--uses", "3")).doesNotContain("same name");
        assertThat(succeeded(club.admin("member", "rename", club.path("Anna"), "Ben", "--wait", "final"))
                        .err())
                .contains(TAKEN);
    }

    @Test
    void aFormerMemberKeepsItsNameButIsNotPaidByIt() throws IOException {
        club.join("Anna");
        succeeded(club.admin("member", "rename", "Anna", "Zoë Ott", "--wait", "final"));
        succeeded(pay("zoe ott"));

        succeeded(club.admin("member", "revoke", "ZOE OTT", "--wait", "final"));

        assertThat(succeeded(club.at("me", "wallet", "history", club.path("club/founder.wallet")))
                        .out())
                .contains("Zoë Ott");
        assertThat(json(club.at("me", "wallet", "balance", "zoe ott", "--json"))
                        .path("balance")
                        .asLong())
                .isEqualTo(7);
        assertThat(json(club.at("me", "member", "list", "--search", "ott", "--json"))
                        .path("members")
                        .findValuesAsText("key"))
                .containsExactly(club.key("Anna"));
        CommandOutput again = pay("Zoë Ott");
        assertThat(again.exitCode()).isNotZero();
        assertThat(again.err()).contains("Zoë Ott is no longer a member");
    }

    private CommandOutput pay(String recipient) {
        return club.at(
                "me", "wallet", "send", club.path("club/founder.wallet"), "--to", recipient + "=7", "--wait", "final");
    }

    private String invite(String... options) {
        return succeeded(club.admin(Stream.concat(Stream.of("invite", "create"), Stream.of(options))
                        .toArray(String[]::new)))
                .err();
    }
}
