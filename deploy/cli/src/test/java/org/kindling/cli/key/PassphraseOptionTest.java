package org.kindling.cli.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.CommandOutput;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;

final class PassphraseOptionTest {
    private static final KeyPair KEY = KeyPair.fromSeed(Bytes.wrap(new byte[KeyPair.SEED_SIZE]));

    @Test
    void settingThePassphraseAnewEndsTheWarning(@TempDir Path directory) throws Exception {
        Path wallet = directory.resolve("w");
        WalletFile.create(wallet, KEY, "\uFFFD".repeat(12).toCharArray());
        String word = Files.writeString(directory.resolve("word"), "пароль\n").toString();

        CommandOutput first = CommandOutput.by(
                "wallet", "passphrase", wallet.toString(), "--passphrase-file", word, "--new-passphrase-file", word);
        CommandOutput second = CommandOutput.by(
                "wallet", "passphrase", wallet.toString(), "--passphrase-file", word, "--remove", "--json");

        assertThat(first.err()).contains("other words of the same length", "kindling wallet passphrase");
        assertThat(second.err()).doesNotContain("warning");
        assertThat(second.out()).contains("\"isEncrypted\" : false");
    }
}
