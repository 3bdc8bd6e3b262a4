package org.kindling.cli.key;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.SecretFile;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.FileFailure;
import org.kindling.files.NewerFormat;
import org.kindling.peer.shell.disk.store.NodeKeyFile;
import org.kindling.protocol.crypto.KeyPair;

/** The node key of a peer, which can have a passphrase like a wallet. */
public final class NodeKey {
    private NodeKey() {}

    /** Whether a user who names this path means a node key: {@code node.key}, or the data directory of a peer. */
    public static boolean isMeant(Path path) {
        return Files.isDirectory(path) || NodeKeyFile.isNamed(path);
    }

    public static Path file(Path path) {
        return Files.isDirectory(path) ? NodeKeyFile.in(path).path() : path;
    }

    static boolean isEncrypted(Path data) {
        return NodeKeyFile.in(data).encrypted().isPresent();
    }

    static KeyPair read(Path path, WalletFile.Decryption decryption) {
        NodeKeyFile file = new NodeKeyFile(path);
        requireUsable(path);
        Optional<KeyPair> plain = file.plain();
        if (plain.isPresent()) {
            return plain.get();
        }
        return file.encrypted()
                .flatMap(seed -> Optional.of(decryption.open(path, seed))
                        .filter(key -> key.publicKey().equals(seed.publicKey())))
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.REFUSED, "'" + path + "' is damaged; restore it from a backup of the data directory"));
    }

    /** Replaces the file, which then has this passphrase, or none. A crash leaves the old or the new file. */
    public static void replace(Path path, KeyPair key, Optional<char[]> passphrase) {
        try {
            new NodeKeyFile(path).replace(key, passphrase, new SecureRandom());
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "'" + path + "' cannot be written: " + FileFailure.reason(e), e);
        }
    }

    private static void requireUsable(Path path) {
        if (!Files.exists(path)) {
            throw new CommandFailed(
                    ExitCode.USAGE, "'" + path + "' does not exist; a peer creates its key at its first start");
        }
        if (!Files.isReadable(path)) {
            throw new CommandFailed(ExitCode.FAILED, FileFailure.forbidden(path));
        }
        try {
            new NodeKeyFile(path).requireKnown();
            SecretFile.requirePrivate(path);
        } catch (NewerFormat e) {
            throw new CommandFailed(ExitCode.REFUSED, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.REFUSED, FileFailure.reason(e), e);
        }
    }
}
