package org.kindling.cli.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.Main;
import org.kindling.cli.option.CapsuleArgument;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.shell.disk.store.FirstStartMark;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;

final class NetworkCreateCommandTest {
    @TempDir
    private Path directory;

    @Test
    void foundersKeyIsWrittenWithTheSpec() {
        int exitCode = create();

        assertThat(exitCode).isZero();
        Address founder =
                Address.of(WalletFile.read(directory.resolve("founder.wallet")).publicKey());
        assertThat(NetworkFiles.read(directory).allocations())
                .extracting(NetworkSpec.Allocation::owner)
                .contains(founder);
    }

    @ParameterizedTest
    @CsvSource({
        "--profile private --unit EUR, 0, 0",
        "--profile community --unit h --reward 3, 3, 0",
        "--profile private --unit EUR --vote-reward 8, 0, 8",
        "--profile private, 50, 8",
        "--unit EUR, 50, 8"
    })
    void membersWhoCountMoneyGetOnlyTheRewardsThatTheyChoose(String options, long block, long vote) {
        assertThat(create(options.split(" ", -1))).isZero();

        NetworkSpec network = NetworkFiles.read(directory);
        assertThat(network.blockReward().units()).isEqualTo(block);
        assertThat(network.voting().staking().voteReward().units()).isEqualTo(vote);
    }

    @Test
    void foundersInvitationAdmitsTheChosenNumberOfPeers() {
        assertThat(create("--profile", "private", "--founding-peers", "100")).isZero();

        Capsule capsule =
                CapsuleArgument.read(directory.resolve("founders.capsule").toString());
        assertThat(capsule.invitation().orElseThrow().grant().content().uses()).isEqualTo(100);
    }

    @Test
    void existingFounderWalletPreventsANewSpec() throws Exception {
        Files.writeString(directory.resolve("founder.wallet"), "existing", StandardCharsets.US_ASCII);

        int exitCode = create();

        assertThat(exitCode).isEqualTo(ExitCode.REFUSED.code());
        assertThat(directory.resolve("network.spec")).doesNotExist();
        assertThat(directory.resolve("founder.wallet")).hasContent("existing");
    }

    @Test
    void existingSpecPreventsNewKeys() throws Exception {
        Files.writeString(directory.resolve("network.spec"), "existing", StandardCharsets.US_ASCII);

        int exitCode = create();

        assertThat(exitCode).isEqualTo(ExitCode.REFUSED.code());
        assertThat(directory.resolve("founder.wallet")).doesNotExist();
        assertThat(directory.resolve("network.spec")).hasContent("existing");
    }

    @Test
    void invalidParametersAreExplained() {
        for (String line : List.of(
                "--dev-accounts -2",
                "--dev-accounts 1000000",
                "--hash-rate 0 --consensus pow",
                "--hash-rate NaN --consensus pow",
                "--interval 0 --consensus pow",
                "--interval 86401 --consensus pow",
                "--half-life 0 --consensus pow",
                "--interval 5",
                "--slot 2s --consensus pow",
                "--slot 499ms",
                "--slot soon",
                "--validators 0",
                "--validators 257",
                "--when-stalled hope",
                "--operators 3",
                "--operators-needed 2",
                "--operators 17 --when-stalled operators",
                "--operators-needed 4 --when-stalled operators",
                "--operators 3 --consensus pow",
                "--vote-reward 3 --consensus pow",
                "--interval 0.5 --consensus pow --validators 4",
                "--unstake-delay 0s",
                "--consensus luck",
                "--reward -1")) {
            String[] words = line.split(" ", -1);

            List<String> create = new ArrayList<>(List.of("network", "create", "village", "--out"));
            create.add(directory.resolve("out").toString());
            create.addAll(List.of(words));

            CommandOutput output = CommandOutput.by(create.toArray(String[]::new));

            assertThat(output.exitCode()).as(line).isEqualTo(ExitCode.USAGE.code());
            assertThat(output.err()).as(line).contains(words[0]).doesNotContain("\tat ");
        }
        assertThat(directory.resolve("out")).doesNotExist();
    }

    @Test
    void balancesOfAllAccountsArePrinted() {
        CommandOutput output =
                CommandOutput.by("network", "create", "village", "--out", directory.toString(), "--dev-accounts", "3");

        assertThat(output.out()).contains("owns 1000000000 units", "3 accounts", "each owns 1000000000 units");
    }

    @Test
    void singleFounderCanFinaliseBlocks() {
        create();

        NetworkSpec network = NetworkFiles.read(directory);
        PublicKey key = WalletFile.read(directory.resolve("validator-1.wallet")).publicKey();
        assertThat(network.rules()).isEqualTo(new NetworkSpec.Rules.Stake());
        assertThat(network.voting().founders())
                .extracting(Voting.Founder::validator)
                .containsExactly(key);
        assertThat(network.voting().slotMillis()).isEqualTo(2_000);
        assertThat(network.voting().stall()).isEqualTo(Voting.Stall.WAIT);
    }

    @Test
    void defaultMinimumStakeAndUnstakeDelay() {
        CommandOutput.by(
                "network", "create", "village", "--out", directory.toString(), "--validators", "4", "--slot", "500ms");

        Voting voting = NetworkFiles.read(directory).voting();
        assertThat(voting.founders()).hasSize(4);
        assertThat(voting.staking().least().units()).isEqualTo(voting.stake().units() / 100);
        assertThat(voting.staking().lockedBlocks() * voting.slotMillis()).isEqualTo(86_400_000);
        assertThat(voting.staking().voteReward().units()).isPositive();
        assertThat(directory.resolve("validator-4.wallet")).exists();
    }

    @Test
    void networkWithProofOfWorkCanHaveValidators() {
        CommandOutput output = CommandOutput.by(
                "network",
                "create",
                "village",
                "--out",
                directory.toString(),
                "--consensus",
                "pow",
                "--validators",
                "4");

        NetworkSpec network = NetworkFiles.read(directory);
        Voting voting = network.voting();
        assertThat(network.rules()).isInstanceOf(NetworkSpec.Rules.ProofOfWork.class);
        assertThat(voting.founders()).hasSize(4);
        assertThat(voting.slotMillis() * voting.checkpointSlots()).isEqualTo(10_000);
        assertThat(voting.staking().lockedBlocks()).isEqualTo(24 * 60 * 6);
        assertThat(output.out()).contains("--mine --validator ");
    }

    @Test
    void everyOperatorHasAKeyAndUnitsForFees() {
        CommandOutput output = CommandOutput.by(
                "network", "create", "village", "--out", directory.toString(), "--when-stalled", "operators");

        NetworkSpec network = NetworkFiles.read(directory);
        Voting.Operators operators = network.voting().operators();
        assertThat(operators.needed()).isEqualTo(2);
        assertThat(operators.keys()).hasSize(3);
        for (int number = 1; number <= 3; number++) {
            Path file = StakeNetwork.operatorFile(directory, number);
            PublicKey key = WalletFile.read(file).publicKey();
            assertThat(operators.keys()).contains(key);
            assertThat(network.allocations())
                    .extracting(NetworkSpec.Allocation::owner)
                    .contains(Address.of(key));
            assertThat(output.out()).contains(file.toString());
        }
        assertThat(output.out()).contains("2 of 3", "kindling network recover");
    }

    @Test
    void existingOperatorKeyPreventsAnyFile() throws Exception {
        Files.writeString(directory.resolve("operator-2.wallet"), "existing", StandardCharsets.US_ASCII);

        CommandOutput output = CommandOutput.by(
                "network", "create", "village", "--out", directory.toString(), "--when-stalled", "operators");

        assertThat(output.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(directory).isDirectoryNotContaining(file -> !file.endsWith("operator-2.wallet"));
    }

    @Test
    void existingValidatorKeyPreventsAnyFile() throws Exception {
        Files.writeString(directory.resolve("validator-1.wallet"), "existing", StandardCharsets.US_ASCII);

        int exitCode = create();

        assertThat(exitCode).isEqualTo(ExitCode.REFUSED.code());
        assertThat(directory.resolve("network.spec")).doesNotExist();
        assertThat(directory.resolve("founder.wallet")).doesNotExist();
    }

    private int create(String... options) {
        return Main.commandLineFor(List.of("network", "create"))
                .setDefaultValueProvider(new Settings(Map.of(), new Properties()))
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(new StringWriter()))
                .execute(Stream.concat(
                                Stream.of("network", "create", "village", "--out", directory.toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void theValidatorKeyCountsAsUnusedWhereItWasWritten(@TempDir Path parent) throws IOException {
        Path out = parent.resolve("club");

        CommandOutput.by("network", "create", "club", "--out", out.toString());

        assertThat(FirstStartMark.isValid(out.resolve("validator-1.wallet.peer"), System.currentTimeMillis()))
                .isTrue();
    }
}
