package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.support.ExitCode;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.tracker.Patience;

/** Staking, unstaking and withdrawing units through a peer that is the only validator. */
@Tag("processes")
final class StakeIT {
    private static final long LEAST = 10_000_000;

    @TempDir
    private Path directory;

    private Kindling peer;

    @BeforeEach
    void startPeerAndFundWallet() throws Exception {
        ask("network", "create", "village", "--out", "v", "--slot", "500ms", "--unstake-delay", "3s", "--json");
        peer = Kindling.start(
                directory, "peer", "--network", "v", "--data", "me", "--validator", "v/validator-1.wallet", "--json");
        peer.ready();
        String alice = ask("wallet", "new", "alice", "--json").path("address").asText();
        ask("wallet", "send", "v/founder.wallet", "--to", alice + "=" + 3 * LEAST, "--data", "me", "--json");
        Patience.until("alice has her units", () -> balance() == 3 * LEAST);
    }

    @AfterEach
    void close() {
        peer.close();
    }

    @Test
    void unstakedUnitsReturnMinusFees() throws Exception {
        ask("wallet", "stake", "alice", "" + 2 * LEAST, "--data", "me", "--wait", "final", "--json");
        assertThat(balance()).isEqualTo(LEAST - 1);
        assertThat(ask("wallet", "balance", "alice", "--data", "me", "--json")
                        .path("staked")
                        .asLong())
                .isEqualTo(2 * LEAST);
        assertRefused("less than the least stake", "unstake", "alice", "" + (LEAST + 1));
        assertRefused("only " + 2 * LEAST + " units", "unstake", "alice", "" + 3 * LEAST);
        assertRefused("has no unstaked units", "withdraw", "alice");

        Kindling.Said unstaked =
                Kindling.run(directory, "wallet", "unstake", "alice", "all", "--data", "me", "--wait", "available:1");
        assertThat(unstaked.err()).contains("ends about 3 s after", "kindling wallet withdraw alice", ", in block ");
        Patience.until(
                "the units are free",
                () -> Kindling.run(directory, "wallet", "withdraw", "alice", "--data", "me")
                                .exitCode()
                        == 0);

        Patience.until("alice has them again", () -> balance() == 3 * LEAST - 3);
    }

    @Test
    void stakeOnAnotherValidatorNeedsTheMinimumStake() throws Exception {
        assertRefused("the least stake in this network is " + LEAST, "stake", "alice", "" + (LEAST - 1));

        JsonNode staked =
                ask("wallet", "stake", "alice", "" + LEAST, "--on", "v/validator-1.wallet", "--data", "me", "--json");
        String validator = staked.path("validator").asText();
        Patience.until(
                "it counts",
                () -> Kindling.api(directory.resolve("me"))
                        .read("/v1/finality")
                        .path("validators")
                        .findValuesAsText("stake")
                        .contains(Long.toString(StakeNetwork.STAKE_UNITS + LEAST)));

        assertRefused("nothing of this wallet is staked", "unstake", "alice", "all");
        ask("wallet", "unstake", "alice", "all", "--on", validator, "--data", "me", "--json");
    }

    @Test
    void txWithABlockIdSuggestsTheBlockCommand() throws Exception {
        String block = Kindling.api(directory.resolve("me"))
                .read("/v1/blocks/1")
                .path("id")
                .asText();

        Kindling.Said said = Kindling.run(directory, "tx", block, "--data", "me");

        assertThat(said.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(said.err()).contains("kindling block " + block);
    }

    private void assertRefused(String words, String... order) throws Exception {
        String[] line = new String[order.length + 3];
        line[0] = "wallet";
        System.arraycopy(order, 0, line, 1, order.length);
        line[order.length + 1] = "--data";
        line[order.length + 2] = "me";

        Kindling.Said said = Kindling.run(directory, line);

        assertThat(said.exitCode()).as(said.err()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(said.err()).contains(words);
    }

    private long balance() throws Exception {
        return ask("wallet", "balance", "alice", "--data", "me", "--json")
                .path("balance")
                .asLong();
    }

    private JsonNode ask(String... line) throws Exception {
        return Kindling.ask(directory, line);
    }
}
