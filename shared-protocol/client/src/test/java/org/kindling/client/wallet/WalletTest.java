package org.kindling.client.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.client.wallet.WalletException.Reason;
import org.kindling.files.ChecksummedFile;
import org.kindling.files.NodeKeyFile;
import org.kindling.files.PrivateFiles;
import org.kindling.protocol.crypto.KeyPair;

final class WalletTest {
    @TempDir
    private Path directory;

    @Test
    void anEncryptedWalletOpensOnlyWithItsPassphrase() {
        Path file = directory.resolve("alice.wallet");
        Wallet created = Wallet.create(file, "Käse 12");

        assertThat(Wallet.open(file, "Käse 12").address()).isEqualTo(created.address());
        assertThat(reason(() -> Wallet.open(file, "other"))).isEqualTo(Reason.PASSPHRASE);
        assertThat(reason(() -> Wallet.open(file))).isEqualTo(Reason.PASSPHRASE);
    }

    @Test
    void aWalletIsNeitherReplacedNorInvented() {
        Path file = directory.resolve("alice.wallet");
        assertThat(reason(() -> Wallet.open(file))).isEqualTo(Reason.MISSING);
        Wallet created = Wallet.create(file);

        assertThat(reason(() -> Wallet.create(file))).isEqualTo(Reason.EXISTS);
        assertThat(Wallet.open(file).address()).isEqualTo(created.address());
    }

    @Test
    void theDataDirectoryOfAPeerIsAWallet() throws IOException {
        KeyPair key = KeyPair.generate(new SecureRandom());
        PrivateFiles.write(
                NodeKeyFile.in(directory).path(),
                ChecksummedFile.encoded(ChecksummedFile.VERSION, key.seed().toArray()));

        assertThat(Wallet.open(directory).publicKey()).isEqualTo(key.publicKey());
    }

    private static Reason reason(ThrowingCallable call) {
        return catchThrowableOfType(WalletException.class, call).reason();
    }
}
