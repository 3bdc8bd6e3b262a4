package org.kindling.cli.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.support.ExitCode;
import org.kindling.peer.lab.search.ClubEvent;
import org.kindling.peer.lab.search.ClubHistory;
import org.kindling.peer.lab.search.ClubSearch;
import org.kindling.protocol.ledger.Voting;

final class LabSearchCommandTest {

    @Test
    void aPrintedReplayRunsThatSequence() throws IOException {
        ClubHistory history = new ClubHistory(1, Voting.Stall.OPERATOR, 3, List.of(ClubEvent.parse("fork:1")));

        CommandOutput output = CommandOutput.by((history.replay().replace("kindling ", "") + " --json").split(" "));

        assertThat(output.exitCode()).as(output.err()).isZero();
        JsonNode result = new ObjectMapper().readTree(output.out());
        assertThat(result.path("steps").asLong())
                .isEqualTo(ClubSearch.run(history).steps());
        assertThat(result.at("/counts/fork-compared").asInt()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "nap, renew-secret",
        "pay --all, not both",
        "--of-keys, --all",
        "--validators 5, 1 to 4",
        "--when-stalled never, operators",
        "--all --length 5, 1 to 4",
        "--length 0, 1 to 100"
    })
    void wrongArgumentsAreRefusedWithWhatIsAllowed(String arguments, String hint) {
        CommandOutput output = CommandOutput.by(("lab search " + arguments).split(" "));

        assertThat(output.exitCode()).isEqualTo(ExitCode.USAGE.code());
        assertThat(output.err()).contains(hint);
    }
}
