package org.kindling.cli.wallet.file;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.crypto.KeyPair;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling wallet new}: creates a key. */
@Command(
        name = "new",
        description = "Create a key in FILE, readable by its owner only.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling wallet new alice.wallet",
            "  kindling wallet new alice.wallet --encrypt --words    with a passphrase, and a backup on paper"
        })
public final class WalletNewCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Parameters(paramLabel = "FILE")
    private Path file;

    @Mixin
    private NewWalletOption options;

    @Option(
            names = "--words",
            description = "Also print the key as 24 words (BIP 39), to be written down; 'wallet restore' creates the"
                    + " wallet from them.")
    private boolean hasWords;

    private record Result(String address, Optional<String> words) {}

    @Override
    public void run() {
        SecureRandom random = new SecureRandom();
        Optional<RecoveryWords> words = hasWords ? Optional.of(RecoveryWords.random(random)) : Optional.empty();
        KeyPair key = words.map(RecoveryWords::key).orElseGet(() -> KeyPair.generate(random));
        String address = options.create(file, key);
        words.ifPresent(backup -> {
            printer.message("Write these words down, in this order, and keep them in a safe place. They are shown only"
                    + " now. With them all units of the wallet can be spent.");
            if (!printer.isJson()) {
                printer.message(backup.numbered());
            }
        });
        printer.result(new Result(address, words.map(RecoveryWords::text)), address);
    }
}
