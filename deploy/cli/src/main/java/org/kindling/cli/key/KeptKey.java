package org.kindling.cli.key;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.FileFailure;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.shell.Production;
import org.kindling.peer.shell.disk.store.FirstStartMark;
import org.kindling.peer.shell.disk.store.SignerFile;
import org.kindling.peer.shell.disk.store.SigningKeyFile;
import org.kindling.protocol.crypto.PublicKey;

/**
 * The peer's own copy of a validator wallet that lies among the keys of a founder, which belong in a safe. It is in
 * {@code DIR.validator} beside the data directory {@code DIR}.
 *
 * <p>Rationale: its signing history lies beside it, and shows a restored data directory only if it is not restored too.
 *
 * @param data the data directory
 */
public record KeptKey(Path data) {
    private static final String MARK =
            "A peer keeps a copy of this wallet, and may have signed more than its .peer file says.\n";

    /** The copy of the key with which the directory has last run. */
    public Optional<Path> find() {
        return SigningKeyFile.in(data).map(last -> file(last.key())).filter(Files::isRegularFile);
    }

    /**
     * Copies the wallet if it needs a copy, or has one. It must not be locked yet ({@link ValidatorKey}).
     *
     * @param isLasting whether later starts use this wallet, too
     * @return the copy, which has the same encryption
     */
    public Optional<Path> take(Path wallet, boolean isLasting, Consumer<String> messages) {
        boolean needsCopy = isLasting && isAmongKeysOfFounder(wallet);
        if (!Files.isRegularFile(wallet) || (!needsCopy && !Files.isDirectory(directory()))) {
            return Optional.empty();
        }
        Path copy = file(WalletFile.publicKey(wallet));
        boolean isNew = !Files.exists(copy);
        try {
            if (isNew ? !needsCopy : Files.isSameFile(wallet, copy)) {
                return Optional.empty();
            }
            byte[] content = Files.readAllBytes(wallet);
            if (isNew || !Arrays.equals(content, Files.readAllBytes(copy))) {
                PrivateFiles.createDirectory(directory());
                PrivateFiles.rewrite(copy, content);
            }
            if (!Files.exists(markOf(wallet))) {
                PrivateFiles.write(markOf(wallet), MARK.getBytes(StandardCharsets.US_ASCII));
            }
            if (isNew) {
                messages.accept("the peer keeps a copy of its validator key in '" + directory()
                        + "', so the keys of the founder can be moved to a safe place");
            }
        } catch (IOException e) {
            messages.accept("warning: '" + wallet + "' must stay where it is, because '" + directory()
                    + "' cannot be written: " + FileFailure.reason(e));
        }
        return Optional.of(copy).filter(Files::isRegularFile);
    }

    /** The copy that the peer which has last used this wallet keeps; it may have signed since. */
    public static Optional<Path> ofLastUser(Path wallet) {
        try {
            return SignerFile.read(Production.signerRecordOf(wallet))
                    .filter(record -> !FirstStartMark.isMark(record) && Files.isRegularFile(wallet))
                    .map(record -> new KeptKey(Path.of(record.directory())).file(WalletFile.publicKey(wallet)))
                    .filter(Files::isRegularFile)
                    .filter(copy -> !copy.equals(wallet.toAbsolutePath().normalize()));
        } catch (IOException reportedByTheStart) {
            return Optional.empty();
        }
    }

    /** Whether the wallet has a copy, with a history of its own, that is not found. */
    public boolean isCopyLost(Path wallet) {
        return Files.exists(markOf(wallet))
                && !isUnused(wallet)
                && !Files.exists(file(WalletFile.publicKey(wallet)))
                && ofLastUser(wallet).isEmpty();
    }

    private static boolean isUnused(Path wallet) {
        try {
            return FirstStartMark.isValid(Production.signerRecordOf(wallet), System.currentTimeMillis());
        } catch (IOException reportedByTheStart) {
            return false;
        }
    }

    /** The operator vouches that the lost copy is out of use. */
    public static void forgetCopy(Path wallet, Consumer<String> messages) {
        try {
            Files.deleteIfExists(markOf(wallet));
        } catch (IOException e) {
            messages.accept("warning: '" + markOf(wallet) + "' cannot be removed: " + FileFailure.reason(e));
        }
    }

    private static Path markOf(Path wallet) {
        return Production.copyMarkOf(Production.signerRecordOf(wallet));
    }

    /** Only an appointed key is copied: another one owns a stake. */
    private static boolean isAmongKeysOfFounder(Path wallet) {
        return Files.exists(wallet.resolveSibling("founder.wallet"))
                && Files.exists(wallet.resolveSibling(NetworkFiles.FOUNDERS_FILE));
    }

    private Path directory() {
        Path own = data.toAbsolutePath().normalize();
        return own.resolveSibling(own.getFileName() + ".validator");
    }

    private Path file(PublicKey key) {
        return directory().resolve(key.hex().substring(0, 16) + ".wallet");
    }
}
