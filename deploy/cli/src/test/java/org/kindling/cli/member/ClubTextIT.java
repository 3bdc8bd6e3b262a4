package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.Networks;
import org.kindling.cli.TestNetwork;

/** Names, references and files of a treasurer on their way through a running network. */
final class ClubTextIT {
    private static final String TEXT = "حسن\u200cزاده \ud83d\udc69\u200d\ud83c\udfeb";

    @TempDir
    private static Path directory;

    @AutoClose
    private static TestNetwork club;

    @BeforeAll
    static void found() throws IOException {
        club = Networks.club(directory);
    }

    @Test
    void aNameWithJoinersIsListedAndItsInvitationIsFoundInAMail() throws Exception {
        String invitation = club.me().admin("invite create --name %s", TEXT).text();
        String mail = "„" + invitation.substring(0, 70) + "\n> " + invitation.substring(70) + "“.";

        assertThat(club.me().run("invite list").out()).contains(TEXT);
        assertThat(club.me().admin("member revoke %s --dry-run", mail).ok().err())
                .contains(TEXT);
        assertThat(club.me().admin("invite create --name J\uFFFD\uFFFDrg").err())
                .contains("UTF-8 locale");
    }

    @Test
    void theHeightThatARefusalNamesMakesAnOfflinePaymentValid() throws Exception {
        String refusal =
                club.me().run("wallet submit %s", signed("5000000")).err().strip();
        assertThat(refusal).contains("the same --nonce").containsPattern("--height [0-9]+$");

        String file = signed(refusal.substring(refusal.lastIndexOf(' ') + 1));
        String id = club.me().run("wallet submit %s --wait available:1", file).text();

        assertThat(club.me().run("tx %s", id).out()).contains(TEXT);
    }

    @Test
    void theAlternativesBesideAnOfflinePaymentMakeItValidOnAShorterChain() throws Exception {
        Path file = Path.of(signed("5000000"));
        Files.writeString(
                Path.of(file + ".alternatives"), Files.readString(file) + Files.readString(Path.of(signed("0"))));

        String id = club.me().run("wallet submit %s --wait available:1", file).text();

        assertThat(club.me().run("tx %s", id).out()).contains(TEXT);
    }

    private static String signed(String height) throws Exception {
        String to = club.run("wallet address ~/club/founder.wallet").text();
        long nonce = club.me().read("/v1/accounts/" + to).path("nextNonce").asLong();
        CommandOutput signed = club.run(
                "wallet sign ~/club/founder.wallet --network=~/club --nonce=%s --height=%s --to=%s=1 --reference=%s",
                nonce, height, to, TEXT);
        return Files.writeString(
                        directory.resolve(nonce + "-" + height + ".tx"),
                        signed.ok().out())
                .toString();
    }
}
