package org.kindling.cli.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.key.ValidatorKey;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import picocli.CommandLine;

/** Options for making blocks, and the messages about those that the network does not support. */
final class ProductionOptionTest {
    private static final PublicKey KEY = DevKeys.key("any", 1).publicKey();

    @TempDir
    private Path directory;

    @BeforeEach
    void createOneNetworkOfEachKind() {
        create("village");
        create("town");
        create("mine", "--consensus", "pow");
    }

    private void create(String name, String... more) {
        List<String> line = new ArrayList<>(List.of("network", "create", name, "--out"));
        line.add(directory.resolve(name).toString());
        line.addAll(Arrays.asList(more));
        assertThat(CommandOutput.by(line.toArray(String[]::new)).exitCode()).isZero();
    }

    private CommandOutput peer(String network, String... more) {
        List<String> line = new ArrayList<>(List.of("peer", "--network"));
        line.addAll(List.of(
                directory.resolve(network).toString(),
                "--data",
                directory.resolve("me").toString()));
        line.addAll(Arrays.asList(more));
        return CommandOutput.by(line.toArray(String[]::new));
    }

    private String key(String network) {
        return directory.resolve(network).resolve("validator-1.wallet").toString();
    }

    @Test
    void miningIsRejectedWithProofOfStake() {
        CommandOutput output = peer("village", "--mine");

        assertThat(output.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(output.err()).contains("'village' uses proof of stake", "--validator FILE");
    }

    @Test
    void validatorIsRejectedWithProofOfWork() {
        CommandOutput output = peer("mine", "--validator", key("village"));

        assertThat(output.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(output.err()).contains("'mine' uses proof of work", "--mine");
    }

    @Test
    void lockedValidatorKeyIsRejected() {
        try (ValidatorKey held = ValidatorKey.open(Path.of(key("village")))) {
            CommandOutput output = peer("village", "--validator", key("village"));

            assertThat(held.key()).isNotNull();
            assertThat(output.exitCode()).isEqualTo(ExitCode.REFUSED.code());
            assertThat(output.err()).contains("another peer on this machine", "validator-1.wallet");
        }
    }

    @Test
    void takeOverNeedsAValidator() {
        CommandOutput output = peer("village", "--take-over");

        assertThat(output.exitCode()).isEqualTo(ExitCode.USAGE.code());
        assertThat(output.err()).contains("--take-over", "--validator FILE");
    }

    @Test
    void validatorSeesItsShareOrHowToStake() {
        NetworkSpec village = NetworkFiles.read(directory.resolve("village"));
        ProductionOption own = CommandLine.populateCommand(new ProductionOption(), "--validator", key("village"));
        ProductionOption otherKey = CommandLine.populateCommand(new ProductionOption(), "--validator", key("town"));

        assertThat(own.describe(village, standing(1_000, 0.25), directory, false))
                .contains("25 % of the stake");
        assertThat(own.describe(village, standing(0, 0), directory, false))
                .contains("it has no stake", "kindling wallet stake " + key("village"))
                .doesNotContain("another network");
        assertThat(otherKey.describe(village, standing(0, 0), directory, false))
                .contains("belongs to another network, 'town'");
    }

    @Test
    void removedValidatorSeesHowToStakeAgain() {
        NetworkSpec village = NetworkFiles.read(directory.resolve("village"));
        ProductionOption own = CommandLine.populateCommand(new ProductionOption(), "--validator", key("village"));

        assertThat(own.describe(village, idle(1_000, false), directory, false))
                .contains(
                        "continued without it",
                        "1000 units",
                        "wallet unstake " + key("village") + " all",
                        "to stake them again");
        assertThat(own.describe(village, idle(1_000, true), directory, false))
                .contains("voted twice", "wallet unstake")
                .doesNotContain("wallet stake");
    }

    private static PeerView.OwnValidator standing(long stake, double share) {
        return new PeerView.OwnValidator(KEY, Amount.of(stake), Amount.of(stake), false, share, false, false, 0);
    }

    private static PeerView.OwnValidator idle(long tied, boolean isGuilty) {
        return new PeerView.OwnValidator(KEY, Amount.ZERO, Amount.of(tied), isGuilty, 0, false, false, 0);
    }
}
