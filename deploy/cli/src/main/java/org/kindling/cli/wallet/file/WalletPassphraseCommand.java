package org.kindling.cli.wallet.file;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.KeptKey;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.wallet.NodeKey;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling wallet passphrase}: encrypts a wallet or a node key, or changes or removes its passphrase. */
@Command(
        name = "passphrase",
        description =
                "Encrypt a wallet or the node key of a peer with a passphrase, change the passphrase, or remove it.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling wallet passphrase alice.wallet",
            "  kindling wallet passphrase me            the node key of the peer with the data directory 'me'"
        })
public final class WalletPassphraseCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Parameters(paramLabel = "FILE|DIR", description = "Wallet, or data directory of a peer, which may be running.")
    private Path file;

    @Mixin
    private PassphraseOption passphrase;

    @Option(
            names = "--new-passphrase-file",
            paramLabel = "FILE",
            description = "File with the new passphrase (default: ask on the terminal).")
    private @Nullable Path newFile;

    @Option(names = "--remove", description = "Store the key without encryption.")
    private boolean isRemoved;

    private record Result(String file, PublicKey key, boolean isEncrypted) {}

    @Override
    public void run() {
        if (isRemoved && newFile != null) {
            throw new CommandFailed(ExitCode.USAGE, "--remove needs no new passphrase; leave out one of the two");
        }
        boolean isNodeKey = NodeKey.isMeant(file);
        Path target = isNodeKey ? NodeKey.file(file) : file;
        KeyPair key = isNodeKey ? passphrase.readNodeKey(target) : passphrase.read(target);
        Optional<char[]> chosen =
                isRemoved ? Optional.empty() : Optional.of(PassphraseOption.choose(newFile, "--new-passphrase-file"));
        if (isNodeKey) {
            NodeKey.replace(target, key, chosen);
        } else {
            WalletFile.replace(target, key, chosen);
            List<Path> wallets = KeptKey.withCopiesOfUsers(target);
            for (Path copy : wallets.subList(1, wallets.size())) {
                WalletFile.replace(copy, key, chosen);
                printer.message("the peer's copy, '" + copy + "', is changed in the same way");
            }
            if (wallets.stream().noneMatch(KeptKey::isLatest)) {
                printer.message("warning: a peer keeps a copy of this key, which was not found and is unchanged; run"
                        + " this command also for the wallet in DIR.validator, beside its data directory");
            }
        }
        printer.message("'" + target + "' is " + (isRemoved ? "not encrypted any more" : encrypted(isNodeKey)));
        if (printer.isJson()) {
            printer.json(new Result(target.toString(), key.publicKey(), !isRemoved));
        }
    }

    private static String encrypted(boolean isNodeKey) {
        return "encrypted. Without the passphrase "
                + (isNodeKey ? "the peer cannot start again with this identity" : "its units are lost")
                + "; older copies of the file need none";
    }
}
