package org.kindling.client.wallet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.kindling.client.wallet.WalletException.Reason;
import org.kindling.files.FileFailure;
import org.kindling.files.NewerFormat;
import org.kindling.files.NodeKeyFile;
import org.kindling.files.PrivateFiles;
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

    public static boolean isEncrypted(Path data) {
        return NodeKeyFile.in(data).encrypted().isPresent();
    }

    public static KeyPair read(Path path, WalletFile.Decryption decryption) {
        NodeKeyFile file = new NodeKeyFile(path);
        requireUsable(path);
        Optional<KeyPair> plain = file.plain();
        if (plain.isPresent()) {
            return plain.get();
        }
        return file.encrypted()
                .flatMap(seed -> Optional.of(decryption.open(path, seed))
                        .filter(key -> key.publicKey().equals(seed.publicKey())))
                .orElseThrow(() -> new WalletException(
                        Reason.INVALID, "'" + path + "' is damaged; restore it from a backup of the data directory"));
    }

    /** Replaces the file, which then has this passphrase, or none. A crash leaves the old or the new file. */
    public static void replace(Path path, KeyPair key, Optional<char[]> passphrase) {
        try {
            new NodeKeyFile(path).replace(key, passphrase, new SecureRandom());
        } catch (IOException e) {
            throw new WalletException(Reason.IO, "'" + path + "' cannot be written: " + FileFailure.reason(e), e);
        }
    }

    private static void requireUsable(Path path) {
        if (!Files.exists(path)) {
            throw new WalletException(
                    Reason.MISSING, "'" + path + "' does not exist; a peer creates its key at its first start");
        }
        if (!Files.isReadable(path)) {
            throw new WalletException(Reason.IO, FileFailure.forbidden(path));
        }
        try {
            new NodeKeyFile(path).requireKnown();
            PrivateFiles.requirePrivate(path);
        } catch (NewerFormat e) {
            throw new WalletException(Reason.INVALID, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new WalletException(Reason.NOT_PRIVATE, FileFailure.reason(e), e);
        }
    }
}
