package org.kindling.cli.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.client.wallet.WalletFile;

final class KeptKeyTest {
    @TempDir
    private Path directory;

    @Test
    void theCopyFollowsTheEncryptionOfTheWallet() {
        Path wallet = create("private");
        Path copy = take(wallet, /* isLasting= */ true).orElseThrow();
        WalletFile.replace(wallet, WalletFile.read(wallet), Optional.of("four long words".toCharArray()));

        take(wallet, /* isLasting= */ false);

        assertThat(WalletFile.isEncrypted(copy)).isTrue();
    }

    @Test
    void neitherAKeyWithAStakeNorOneForASingleStartIsCopied() {
        assertThat(take(create("open"), /* isLasting= */ true)).isEmpty();
        assertThat(take(create("private"), /* isLasting= */ false)).isEmpty();
        assertThat(directory.resolve("me.validator")).doesNotExist();
    }

    private Path create(String profile) {
        Path keys = directory.resolve(profile);
        CommandOutput.by("network", "create", "club", "--profile", profile, "--out", keys.toString());
        return keys.resolve("validator-1.wallet");
    }

    private Optional<Path> take(Path wallet, boolean isLasting) {
        return new KeptKey(directory.resolve("me")).take(wallet, isLasting, message -> {});
    }
}
