package org.kindling.cli.wallet.file;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.NewFile;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.crypto.KeyPair;
import picocli.CommandLine.Option;

/** Options of the commands that create a wallet file. */
final class NewWalletOption {
    @Option(
            names = "--prefix",
            defaultValue = LedgerArguments.PREFIX,
            paramLabel = "PREFIX",
            description = "Address prefix of the network (default: ${DEFAULT-VALUE}).")
    private String prefix;

    @Option(names = "--encrypt", description = "Encrypt the file with a passphrase.")
    private boolean isEncrypted;

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "With --encrypt: file with the passphrase (default: ask on the terminal).")
    private @Nullable Path passphraseFile;

    /** Writes the wallet and returns its address. */
    String create(Path file, KeyPair key) {
        NewFile.requireAbsent(file);
        String address = LedgerArguments.address(key.publicKey(), prefix);
        if (isEncrypted || passphraseFile != null) {
            WalletFile.create(file, key, PassphraseOption.choose(passphraseFile, "--passphrase-file"));
        } else {
            WalletFile.create(file, key);
        }
        return address;
    }
}
