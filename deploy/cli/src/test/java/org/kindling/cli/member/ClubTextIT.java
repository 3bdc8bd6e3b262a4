package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.Networks;
import org.kindling.cli.TestNetwork;

/** Names, references and files of a treasurer on their way through a running network. */
final class ClubTextIT {
    private static final String TEXT = "حسن\u200cزاده \ud83d\udc69\u200d\ud83c\udfeb";

    @TempDir
    private Path directory;

    @Test
    void aNameWithJoinersIsListedAndItsInvitationIsFoundInAMail() throws Exception {
        try (TestNetwork club = Networks.club(directory)) {
            String invitation = club.me().admin("invite create --name %s", TEXT).text();
            String mail = "„" + invitation.substring(0, 70) + "\n> " + invitation.substring(70) + "“.";

            assertThat(club.me().run("invite list").out()).contains(TEXT);
            assertThat(club.me().admin("member revoke %s --dry-run", mail).ok().err())
                    .contains(TEXT);
            assertThat(club.me().admin("invite create --name J\uFFFD\uFFFDrg").err())
                    .contains("UTF-8 locale");
        }
    }

    @Test
    void theHeightThatARefusalNamesMakesAnOfflinePaymentValid() throws Exception {
        try (TestNetwork club = Networks.club(directory)) {
            String refusal = club.me()
                    .run("wallet submit %s", signed(club, "5000000"))
                    .err()
                    .strip();
            assertThat(refusal).containsPattern("--height [0-9]+$");

            String file = signed(club, refusal.substring(refusal.lastIndexOf(' ') + 1));
            String id =
                    club.me().run("wallet submit %s --wait available:1", file).text();

            assertThat(club.me().run("tx %s", id).out()).contains(TEXT);
        }
    }

    @Test
    void theAlternativesBesideAnOfflinePaymentMakeItValidOnAShorterChain() throws Exception {
        try (TestNetwork club = Networks.club(directory)) {
            Path file = Path.of(signed(club, "5000000"));
            Files.writeString(
                    Path.of(file + ".alternatives"),
                    Files.readString(file) + Files.readString(Path.of(signed(club, "0"))));

            String id =
                    club.me().run("wallet submit %s --wait available:1", file).text();

            assertThat(club.me().run("tx %s", id).out()).contains(TEXT);
        }
    }

    private String signed(TestNetwork club, String height) throws Exception {
        String to = club.run("wallet address ~/club/founder.wallet").text();
        CommandOutput signed = club.run(
                "wallet sign ~/club/founder.wallet --network=~/club --nonce=0 --height=%s --to=%s=1 --reference=%s",
                height, to, TEXT);
        return Files.writeString(directory.resolve(height + ".tx"), signed.ok().out())
                .toString();
    }
}
