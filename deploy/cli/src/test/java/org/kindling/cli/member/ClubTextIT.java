package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.cli.member.Club.succeeded;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;

/** Names, references and files of a treasurer on their way through a running network. */
final class ClubTextIT {
    private static final String TEXT = "حسن\u200cزاده \ud83d\udc69\u200d\ud83c\udfeb";

    @TempDir
    private Path directory;

    @Test
    void aNameWithJoinersIsListedAndItsInvitationIsFoundInAMail() throws Exception {
        try (Club club = new Club(directory)) {
            String invitation = succeeded(club.admin("invite", "create", "--name", TEXT))
                    .out()
                    .strip();
            String mail = "„" + invitation.substring(0, 70) + "\n> " + invitation.substring(70) + "“.";

            assertThat(club.at("me", "invite", "list").out()).contains(TEXT);
            assertThat(succeeded(club.admin("member", "revoke", mail, "--dry-run"))
                            .err())
                    .contains(TEXT);
            assertThat(club.admin("invite", "create", "--name", "J\uFFFD\uFFFDrg")
                            .err())
                    .contains("UTF-8 locale");
        }
    }

    @Test
    void theHeightThatARefusalNamesMakesAnOfflinePaymentValid() throws Exception {
        try (Club club = new Club(directory)) {
            String refusal = club.at("me", "wallet", "submit", signed(club, "5000000"))
                    .err()
                    .strip();
            assertThat(refusal).containsPattern("--height [0-9]+$");

            String file = signed(club, refusal.substring(refusal.lastIndexOf(' ') + 1));
            String id = succeeded(club.at("me", "wallet", "submit", file, "--wait", "available:1"))
                    .out()
                    .strip();

            assertThat(club.at("me", "tx", id).out()).contains(TEXT);
        }
    }

    @Test
    void theAlternativesBesideAnOfflinePaymentMakeItValidOnAShorterChain() throws Exception {
        try (Club club = new Club(directory)) {
            Path file = Path.of(signed(club, "5000000"));
            Files.writeString(
                    Path.of(file + ".alternatives"),
                    Files.readString(file) + Files.readString(Path.of(signed(club, "0"))));

            String id = succeeded(club.at("me", "wallet", "submit", file.toString(), "--wait", "available:1"))
                    .out()
                    .strip();

            assertThat(club.at("me", "tx", id).out()).contains(TEXT);
        }
    }

    private String signed(Club club, String height) throws Exception {
        String wallet = club.path("club/founder.wallet");
        String to =
                succeeded(CommandOutput.by("wallet", "address", wallet)).out().strip() + "=1";
        String[] line = {
            "wallet",
            "sign",
            wallet,
            "--network=" + club.path("club"),
            "--nonce=0",
            "--height=" + height,
            "--to=" + to,
            "--reference=" + TEXT
        };
        return Files.writeString(
                        directory.resolve(height + ".tx"),
                        succeeded(CommandOutput.by(line)).out())
                .toString();
    }
}
