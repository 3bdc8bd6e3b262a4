package org.kindling.cli.key;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.SecretFile;
import org.kindling.cli.support.ShellWord;
import org.kindling.client.wallet.NodeKey;
import org.kindling.client.wallet.Passphrase;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.TextFile;
import org.kindling.protocol.crypto.EncryptedSeed;
import org.kindling.protocol.crypto.KeyPair;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code --passphrase-file}: opens encrypted wallets and node keys. A passphrase is never an argument, because other
 * users can read those.
 */
public final class PassphraseOption {
    /** Earlier releases accepted 64 MiB as a passphrase. A small heap is needed for deriving the key. */
    private static final int EXISTING_BYTES_MAX = Runtime.getRuntime().maxMemory() < 256 << 20 ? 1 << 20 : 64 << 20;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "File with the passphrase of an encrypted wallet or node key; - is standard input,"
                    + " /dev/fd/3 an open descriptor"
                    + " (default: ask on the terminal).")
    private @Nullable Path file;

    /** Content of the file. Rationale: a descriptor can be read only once, and a peer may have two encrypted keys. */
    private @Nullable Passphrase content;

    /** The key in this wallet; asks for the passphrase only if it is encrypted. */
    public KeyPair read(Path wallet) {
        KeyPair key = WalletFile.read(wallet, this::decrypt);
        SecretFile.warnIfReadableByAll(wallet);
        return key;
    }

    /** The key in this {@code node.key}; asks for the passphrase only if it is encrypted. */
    public KeyPair readNodeKey(Path file) {
        KeyPair key = NodeKey.read(file, this::decrypt);
        SecretFile.warnIfReadableByAll(file);
        return key;
    }

    /** The key in this wallet, or the node key of the peer with this data directory. */
    public KeyPair readAny(Path path) {
        return NodeKey.isMeant(path) ? readNodeKey(NodeKey.file(path)) : read(path);
    }

    /** The node key of the peer with this data directory, if it is encrypted. */
    public Optional<KeyPair> unlock(Path data) {
        return NodeKey.isEncrypted(data) ? Optional.of(readNodeKey(NodeKey.file(data))) : Optional.empty();
    }

    /** Whether a key has needed the file of this option. */
    public boolean hasReadFile() {
        return content != null;
    }

    private KeyPair decrypt(Path locked, EncryptedSeed seed) {
        return passphrase(locked)
                .open(seed, outdated -> warn(locked, outdated))
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.REFUSED,
                        "the passphrase of '" + locked + "' is wrong; the file is intact, try again"));
    }

    private void warn(Path locked, Passphrase.Outdated outdated) {
        String fault = switch (outdated) {
            case SPELLING -> "with blanks around the passphrase or another encoding of its letters";
            case LETTERS_LOST ->
                "under a locale that lost all letters outside ASCII, so other words of the same length open it too";
        };
        new Printer(command)
                .message("warning: '" + locked + "' was encrypted " + fault + "; set its passphrase anew, and replace"
                        + " its copies: kindling wallet passphrase " + ShellWord.of(locked));
    }

    private Passphrase passphrase(Path locked) {
        if (file == null) {
            Passphrase typed = Terminal.open("'" + locked + "' is encrypted", "--passphrase-file")
                    .passphrase("Passphrase of " + locked + ": ");
            if (typed.isEmpty()) {
                throw new CommandFailed(ExitCode.REFUSED, "the passphrase is empty; nothing was changed");
            }
            return typed;
        }
        if (content == null) {
            content = content(file, EXISTING_BYTES_MAX, "--passphrase-file");
        }
        return content;
    }

    /** A passphrase for a new file, from the named file or typed twice. */
    public static char[] choose(@Nullable Path from, String option) {
        if (from != null) {
            return content(from, TextFile.VALUE_BYTES_MAX, option).forEncryption();
        }
        Terminal terminal = Terminal.open("a new passphrase is needed", option);
        char[] first = terminal.passphrase("New passphrase: ").forEncryption();
        if (terminal.losesCharacters() && new String(first).contains("?")) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the passphrase has a question mark, which this console also sends for letters that it lacks;"
                            + " nothing was changed; choose another one, or add " + option + " FILE");
        }
        if (!Arrays.equals(first, terminal.passphrase("The same again: ").forEncryption())) {
            throw new CommandFailed(ExitCode.REFUSED, "the two passphrases differ; nothing was changed");
        }
        return first;
    }

    private static Passphrase content(Path file, int bytesMax, String option) {
        SecretFile.recommendPrivate(file);
        String text = SecretFile.text(file, bytesMax, option, ExitCode.FAILED).strip();
        if (text.isEmpty()) {
            throw new CommandFailed(ExitCode.REFUSED, "'" + file + "' contains no passphrase");
        }
        return Passphrase.of(text);
    }
}
