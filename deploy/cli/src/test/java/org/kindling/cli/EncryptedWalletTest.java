package org.kindling.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.cli.support.ExitCode;

/** Wallets with a passphrase, and backups on paper. */
final class EncryptedWalletTest {
    @TempDir
    private Path directory;

    private Path wallet;
    private Path secret;

    @BeforeEach
    void choosePassphrase() throws IOException {
        wallet = directory.resolve("alice.wallet");
        secret = Files.writeString(directory.resolve("secret"), "correct horse\r\n");
    }

    @Test
    void theAddressNeedsNoPassphraseAndTheKeyDoes() throws Exception {
        String address = created("--passphrase-file", secret.toString());
        Path wrong = Files.writeString(directory.resolve("wrong"), "battery staple");

        assertThat(Files.getPosixFilePermissions(wallet)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(CommandOutput.by("wallet", "address", wallet.toString())
                        .out()
                        .strip())
                .isEqualTo(address);
        CommandOutput refused = passphrase("--passphrase-file", wrong.toString(), "--remove");
        assertThat(refused.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(refused.err()).contains("the passphrase").contains("is wrong");
        assertThat(passphrase("--remove").err()).contains("is encrypted; run the command on a terminal, or add");
        assertThat(passphrase("--passphrase-file", secret.toString(), "--remove")
                        .exitCode())
                .isZero();
        assertThat(Files.readString(wallet)).startsWith("kindling-wallet-1 ");
        assertThat(CommandOutput.by("wallet", "address", wallet.toString())
                        .out()
                        .strip())
                .isEqualTo(address);
    }

    @Test
    void aPlainWalletCanBeEncryptedLater() throws Exception {
        String address = created();

        assertThat(passphrase("--new-passphrase-file", secret.toString()).exitCode())
                .isZero();

        assertThat(Files.readString(wallet)).startsWith("kindling-wallet-2 ");
        assertThat(Files.getPosixFilePermissions(wallet)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(CommandOutput.by("wallet", "address", wallet.toString())
                        .out()
                        .strip())
                .isEqualTo(address);
    }

    @Test
    void aDamagedFileIsNotTakenForAWrongPassphrase() throws Exception {
        created("--passphrase-file", secret.toString());
        byte[] content = Files.readAllBytes(wallet);
        content[content.length - 40] ^= 1;
        Files.write(wallet, content);

        assertThat(passphrase("--passphrase-file", secret.toString(), "--remove")
                        .err())
                .contains("is damaged; restore it from a backup");
    }

    @Test
    void theWordsRestoreTheWallet() throws Exception {
        CommandOutput created = CommandOutput.by("wallet", "new", wallet.toString(), "--words", "--json");
        String address =
                new ObjectMapper().readTree(created.out()).path("address").asText();
        String words = new ObjectMapper().readTree(created.out()).path("words").asText();
        Path paper = Files.write(directory.resolve("paper"), words.getBytes(US_ASCII));
        Path again = directory.resolve("again.wallet");

        CommandOutput restored =
                CommandOutput.by("wallet", "restore", again.toString(), "--words-file", paper.toString());

        assertThat(restored.out().strip()).isEqualTo(address);
        assertThat(again).hasSameTextualContentAs(wallet);
    }

    private String created(String... more) {
        CommandOutput created = CommandOutput.by(join(new String[] {"wallet", "new", wallet.toString()}, more));
        assertThat(created.exitCode()).as(created.err()).isZero();
        return created.out().strip();
    }

    private CommandOutput passphrase(String... more) {
        return CommandOutput.by(join(new String[] {"wallet", "passphrase", wallet.toString()}, more));
    }

    private static String[] join(String[] first, String[] second) {
        String[] all = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, all, first.length, second.length);
        return all;
    }
}
