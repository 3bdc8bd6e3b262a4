package org.kindling.cli.wallet.send;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.client.SignedPayload;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.peer.boundary.Limits;

/** Offline signing for a network of 100 days, which may have been off for any part of them. */
final class SignedFileTest {
    private static final Duration AGE = Duration.ofDays(100);

    @TempDir
    private Path directory;

    @BeforeEach
    void createNetwork() {
        long genesis = System.currentTimeMillis() - AGE.toMillis();
        WalletFile.create(directory.resolve("w"), DevKeys.key("any", 1));
        NetworkFiles.write(
                directory,
                MinedNetwork.spec(
                        new MinedNetwork.Plan("village", "kd", genesis, 1_000, 20_000, 1_000, 50, List.of())));
    }

    @Test
    void aPeerAtAnyHeightAcceptsOneAlternativeForDays() throws Exception {
        String saved = saved("a.tx", "--nonce", "3", "--reference", "fee");
        SignedFile file = SignedFile.parse(Files.readString(directory.resolve("a.tx.alternatives")));

        assertThat(saved.lines()).as("as programs expect it").hasSize(2);
        assertThat(file.text()).startsWith(saved);

        new Random(1)
                .longs(1_000, 0, AGE.toSeconds())
                .map(height -> height % 7 == 0 ? 0 : height)
                .forEach(height -> {
                    SignedPayload chosen = file.at(height);
                    assertThat(chosen.all())
                            .hasSize(2)
                            .allSatisfy(transaction -> assertThat(
                                            transaction.body().expiry().value() - height)
                                    .isBetween(Duration.ofDays(5).toSeconds(), (long)
                                            Limits.standard().mempool().expiryAheadMax()));
                    assertThat(chosen.transaction().body().nonce()).isEqualTo(3);
                });
    }

    @Test
    void aKnownHeightAndStandardOutputGiveOneTransaction() throws Exception {
        assertThat(saved("a.tx", "--nonce", "0", "--height", "5000000").lines()).hasSize(1);
        assertThat(sign("--nonce", "0").out().lines()).hasSize(1);
    }

    @Test
    void differentPaymentsInOneFileAreRefused() throws Exception {
        String two = saved("a.tx", "--nonce", "0", "--height", "9") + saved("b.tx", "--nonce", "1", "--height", "1");

        assertThatIllegalArgumentException().isThrownBy(() -> SignedFile.parse(two));
    }

    private String saved(String name, String... options) throws Exception {
        List<String> all = new ArrayList<>(List.of(options));
        all.addAll(List.of("--save", directory.resolve(name).toString()));
        sign(all.toArray(String[]::new));
        return Files.readString(directory.resolve(name));
    }

    private CommandOutput sign(String... options) {
        String to = LedgerArguments.address(DevKeys.key("any", 2).publicKey(), "kd") + "=5";
        List<String> line = new ArrayList<>(List.of(
                "wallet", "sign", directory.resolve("w").toString(), "--network", directory.toString(), "--to", to));
        line.addAll(List.of(options));
        CommandOutput output = CommandOutput.by(line.toArray(String[]::new));
        assertThat(output.exitCode()).as(output.err()).isZero();
        return output;
    }
}
