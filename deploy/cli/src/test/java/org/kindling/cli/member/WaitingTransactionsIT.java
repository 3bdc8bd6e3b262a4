package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.Networks;
import org.kindling.cli.TestNetwork;

/** Records of a member without units that wait behind a missing nonce. */
final class WaitingTransactionsIT {
    @TempDir
    private Path directory;

    @Test
    void aWaitingRecordIsExplainedReplacedAndCancelled() throws IOException {
        try (TestNetwork club = Networks.club(directory)) {
            String wallet = club.path("club/admin-2.wallet");
            CommandOutput sent = send(club, wallet, "mistake");
            String mistake = sent.json().path("id").asText();
            assertThat(sent.json().path("missingNonce").asLong(-1)).isZero();
            assertThat(club.me().run("tx %s", mistake).out())
                    .contains("nonce 0, which is missing", "wallet cancel WALLET --nonce 0");

            JsonNode corrected = send(club, wallet, "correction").json();
            String correction = corrected.path("id").asText();
            assertThat(corrected.path("replaces").asText()).isEqualTo(mistake);
            assertThat(club.me().run("tx %s", mistake).out()).contains("may count until its rival is final");
            assertThat(club.me()
                            .run("wallet cancel ~/club/founder.wallet %s", correction)
                            .err())
                    .contains("only that wallet can cancel it");

            String cancellation =
                    club.me().run("wallet cancel %s %s", wallet, correction).text();
            club.play("""
                    me$ wallet cancel %s --nonce 0
                    me$ tx %s --wait final
                    me$ wallet history %s
                    out: fills a missing nonce
                    no out: notarises 00000000
                    """, wallet, cancellation, wallet);

            assertThat(club.me()
                            .run("wallet cancel %s %s", wallet, cancellation)
                            .err())
                    .contains("cannot be cancelled");
            assertThat(club.me().run("tx %s", mistake).out()).contains("dropped: it was replaced");
            assertThat(club.me().run("tx %s", correction).out()).contains("dropped: it was replaced");
        }
    }

    private CommandOutput send(TestNetwork club, String wallet, String text) throws IOException {
        Path record = Files.writeString(directory.resolve(text + ".txt"), text);
        return club.me().run("wallet send %s --record %s --nonce 1 --json", wallet, record);
    }
}
