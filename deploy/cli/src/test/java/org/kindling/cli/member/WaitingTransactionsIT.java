package org.kindling.cli.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.cli.member.Club.json;
import static org.kindling.cli.member.Club.succeeded;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;

/** Records of a member without units that wait behind a missing nonce. */
final class WaitingTransactionsIT {
    @TempDir
    private Path directory;

    @Test
    void aWaitingRecordIsExplainedReplacedAndCancelled() throws IOException {
        try (Club club = new Club(directory)) {
            String wallet = club.path("club/admin-2.wallet");
            CommandOutput sent = send(club, wallet, "mistake");
            String mistake = json(sent).path("id").asText();
            assertThat(json(sent).path("missingNonce").asLong(-1)).isZero();
            assertThat(club.at("me", "tx", mistake).out())
                    .contains("nonce 0, which is missing", "wallet cancel WALLET --nonce 0");

            JsonNode corrected = json(send(club, wallet, "correction"));
            String correction = corrected.path("id").asText();
            assertThat(corrected.path("replaces").asText()).isEqualTo(mistake);
            assertThat(club.at("me", "wallet", "cancel", club.path("club/founder.wallet"), correction)
                            .err())
                    .contains("only that wallet can cancel it");

            String cancellation = succeeded(club.at("me", "wallet", "cancel", wallet, correction))
                    .out()
                    .strip();
            succeeded(club.at("me", "wallet", "cancel", wallet, "--nonce", "0"));
            succeeded(club.at("me", "tx", cancellation, "--wait", "final"));

            assertThat(club.at("me", "wallet", "cancel", wallet, cancellation).err())
                    .contains("cannot be cancelled");
            assertThat(club.at("me", "tx", mistake).out()).contains("dropped: it was replaced");
            assertThat(club.at("me", "tx", correction).out()).contains("dropped: it was replaced");
        }
    }

    private CommandOutput send(Club club, String wallet, String text) throws IOException {
        Path record = Files.writeString(directory.resolve(text + ".txt"), text);
        return club.at("me", "wallet", "send", wallet, "--record", record.toString(), "--nonce", "1", "--json");
    }
}
