package org.kindling.cli.wallet.file;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.SecretFile;
import org.kindling.files.TextFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling wallet restore}: creates a wallet from the words of its backup. */
@Command(
        name = "restore",
        description = "Create a wallet from the 24 words that 'wallet new --words' printed.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling wallet restore alice.wallet")
public final class WalletRestoreCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Parameters(index = "0", paramLabel = "FILE", description = "Wallet to create.")
    private Path file;

    @Mixin
    private NewWalletOption options;

    @Option(
            names = "--words-file",
            paramLabel = "FILE",
            description = "File with the words, numbered or not; - is standard input (default: ask on the terminal).")
    private @Nullable Path wordsFile;

    /** Rationale: the message about unknown arguments would repeat the words. */
    @Parameters(index = "1..*", paramLabel = "WORD", hidden = true)
    private @Nullable List<String> misplaced;

    @Override
    public void run() {
        if (misplaced != null
                || RecoveryWords.words(String.valueOf(file.getFileName())).size() == RecoveryWords.COUNT) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the only argument is the new wallet; type the words when asked, or add --words-file FILE, because"
                            + " other users and the history of the shell can show arguments");
        }
        NewFile.requireAbsent(file);
        RecoveryWords words = wordsFile == null
                ? ask()
                : RecoveryWords.parse(
                        SecretFile.text(wordsFile, TextFile.VALUE_BYTES_MAX, "--words-file", ExitCode.FAILED));
        String address = options.create(file, words.key());
        printer.result(new WalletAddressCommand.Result(address, words.key().publicKey()), address);
    }

    /** From the terminal, or without one from standard input. */
    public static RecoveryWords typedOrPiped() {
        return Terminal.isAttached()
                ? ask()
                : RecoveryWords.parse(
                        SecretFile.text(Path.of("-"), TextFile.VALUE_BYTES_MAX, "WALLET", ExitCode.USAGE));
    }

    /** Reads all lines of a pasted text, which would otherwise reach the shell and its history. */
    private static RecoveryWords ask() {
        Terminal terminal = Terminal.open("the 24 words are needed", "--words-file");
        StringBuilder text = new StringBuilder();
        Optional<String> line = terminal.line("The 24 words, in one line or in several: ");
        while (line.isPresent() && text.length() < TextFile.VALUE_BYTES_MAX) {
            text.append(line.get()).append('\n');
            int count = RecoveryWords.words(text.toString()).size();
            boolean isLast = (count > RecoveryWords.COUNT || line.get().isBlank()) && !terminal.hasPendingLine();
            if (count == RecoveryWords.COUNT || isLast) {
                break;
            }
            line = terminal.line("Word " + (count + 1) + " and the following: ");
        }
        return RecoveryWords.parse(text.toString());
    }
}
