package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.tracker.Patience;

/** Staking, unstaking and withdrawing units through a peer that is the only validator. */
@Tag("processes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class StakeIT {
    private static final long LEAST = 10_000_000;

    private TestNetwork club;

    @BeforeAll
    void foundAndFund(@TempDir Path directory) throws IOException {
        club = Networks.withOneValidator(directory, "--unstake-delay 3s");
        club.play("""
                $ wallet new ~/alice
                $ wallet new ~/bob
                me$ wallet send ~/club/founder.wallet --to ~/alice=%s --to ~/bob=%s --wait available:1
                """, 3 * LEAST, 3 * LEAST);
    }

    @AfterAll
    void close() {
        club.close();
    }

    @Test
    void unstakedUnitsReturnMinusFees() throws IOException {
        club.play("me$ wallet stake ~/alice %s --wait final", 2 * LEAST);
        assertThat(ofAlice("balance")).isEqualTo(LEAST - 1);
        assertThat(ofAlice("staked")).isEqualTo(2 * LEAST);

        assertRefused("less than the least stake", "unstake ~/alice " + (LEAST + 1));
        assertRefused("only " + 2 * LEAST + " units", "unstake ~/alice " + 3 * LEAST);
        assertRefused("has no unstaked units", "withdraw ~/alice");
        assertThat(club.me()
                        .run("wallet unstake ~/alice all --wait available:1")
                        .err())
                .contains(
                        "ends about 3 s after",
                        "kindling wallet withdraw " + ShellWord.of(club.path("alice")),
                        ", in block ");

        Patience.until(
                "the units are free",
                () -> club.me().run("wallet withdraw ~/alice").exitCode() == 0);
        Patience.until("alice has them again", () -> ofAlice("balance") == 3 * LEAST - 3);
    }

    @Test
    void stakeOnAnotherValidatorNeedsTheMinimumStake() throws IOException {
        assertRefused("the least stake in this network is " + LEAST, "stake ~/bob " + (LEAST - 1));

        JsonNode staked = club.me()
                .run("wallet stake ~/bob %s --on ~/club/validator-1.wallet --json", LEAST)
                .json();

        Patience.until(
                "it counts",
                () -> club.me()
                        .finality()
                        .path("validators")
                        .findValuesAsText("stake")
                        .contains(Long.toString(StakeNetwork.STAKE_UNITS + LEAST)));
        assertRefused("nothing of this wallet is staked", "unstake ~/bob all");
        club.me()
                .run(
                        "wallet unstake ~/bob all --on %s --json",
                        staked.path("validator").asText())
                .json();
    }

    @Test
    void txWithABlockIdSuggestsTheBlockCommand() throws IOException {
        String block = club.me().block(1);

        CommandOutput said = club.me().run("tx %s", block);

        assertThat(said.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(said.err()).contains("kindling block " + block);
    }

    private void assertRefused(String words, String order) {
        CommandOutput said = club.me().run("wallet " + order);
        assertThat(said.exitCode()).as(said.err()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(said.err()).contains(words);
    }

    private long ofAlice(String field) throws IOException {
        return club.me().run("wallet balance ~/alice --json").json().path(field).asLong();
    }
}
