package org.kindling.cli.key;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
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
 * {@code DIR.validator} beside the data directory {@code DIR}. Each wallet or copy that a later copy has succeeded gets
 * a file {@code .copied}; see decision 43.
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
        if (!Files.isRegularFile(wallet)) {
            return Optional.empty();
        }
        boolean replacesLost = isCopyLost(wallet);
        boolean needsCopy = replacesLost || (isLasting && isAmongKeysOfFounder(wallet));
        if (!needsCopy && !Files.isDirectory(directory())) {
            return Optional.empty();
        }
        Path copy = file(WalletFile.publicKey(wallet));
        boolean isNew = !Files.exists(copy);
        if (isNew && !needsCopy) {
            return Optional.empty();
        }
        try {
            if (isNew) {
                create(copy, wallet, replacesLost);
                messages.accept("the peer keeps a copy of its validator key in '" + directory()
                        + "', so the keys of the founder can be moved to a safe place");
            } else if (Files.mismatch(wallet, copy) >= 0) {
                PrivateFiles.rewrite(copy, Files.readAllBytes(wallet));
            }
            for (Path each : withCopies(wallet)) {
                if (!real(each).equals(real(copy))) {
                    mark(each);
                }
            }
        } catch (IOException e) {
            messages.accept("warning: '" + wallet + "' must stay where it is, because '" + directory()
                    + "' cannot be written: " + FileFailure.reason(e));
            if (replacesLost && !Files.exists(copy)) {
                // No copy can ever replace the lost one here.
                unmark(wallet);
            }
        }
        return Optional.of(copy).filter(Files::isRegularFile);
    }

    /** After a run, with the key unlocked: a copy that has the latest history still counts if it is moved. */
    public void release() {
        find().filter(KeptKey::isLatest).ifPresent(KeptKey::unmark);
    }

    private static void unmark(Path wallet) {
        try {
            Files.deleteIfExists(markOf(wallet));
        } catch (IOException keepsTheDoubt) {
            // The next start says so.
        }
    }

    /** The history comes first, so that a start that fails leaves no copy which claims to know more than it does. */
    private void create(Path copy, Path wallet, boolean replacesLost) throws IOException {
        PrivateFiles.createDirectory(directory());
        Optional<SignerFile> history = history(wallet).filter(known -> !replacesLost);
        if (!isLatest(wallet) && !isUnused(wallet)) {
            mark(copy);
        }
        if (history.isPresent()) {
            history.get().write(Production.signerRecordOf(copy));
        }
        PrivateFiles.rewrite(copy, Files.readAllBytes(wallet));
    }

    /** The wallet first, then the copy of this peer and those that {@link #withCopiesOfUsers} finds; each once. */
    public List<Path> withCopies(Path wallet) {
        Stream<Path> own = Files.isRegularFile(wallet) && Files.isDirectory(directory())
                ? Stream.of(file(WalletFile.publicKey(wallet))).filter(Files::isRegularFile)
                : Stream.empty();
        Map<Path, Path> found = new LinkedHashMap<>();
        Stream.concat(Stream.of(wallet), own).forEach(each -> follow(each, found));
        return List.copyOf(found.values());
    }

    /** The wallet first, then the copy of the peer that has last used it, that of the next user, and so on. */
    public static List<Path> withCopiesOfUsers(Path wallet) {
        Map<Path, Path> found = new LinkedHashMap<>();
        follow(wallet, found);
        return List.copyOf(found.values());
    }

    private static void follow(Path wallet, Map<Path, Path> found) {
        if (found.putIfAbsent(real(wallet), wallet) == null) {
            ofLastUser(wallet).ifPresent(copy -> follow(copy, found));
        }
    }

    private static Optional<Path> ofLastUser(Path wallet) {
        return history(wallet)
                .filter(record -> Files.isRegularFile(wallet))
                .map(record -> new KeptKey(Path.of(record.directory())).file(WalletFile.publicKey(wallet)))
                .filter(Files::isRegularFile);
    }

    /** Whether the wallet has a copy, with a later history, that is not found. */
    public boolean isCopyLost(Path wallet) {
        return !isUnused(wallet) && withCopies(wallet).stream().noneMatch(KeptKey::isLatest);
    }

    /** Whether no other copy was used after this one. */
    public static boolean isLatest(Path wallet) {
        return !Files.exists(markOf(wallet))
                || ofLastUser(wallet).map(KeptKey::real).equals(Optional.of(real(wallet)));
    }

    private static Optional<SignerFile> history(Path wallet) {
        try {
            return SignerFile.read(Production.signerRecordOf(wallet)).filter(record -> !FirstStartMark.isMark(record));
        } catch (IOException reportedByTheStart) {
            return Optional.empty();
        }
    }

    private static boolean isUnused(Path wallet) {
        try {
            return FirstStartMark.isValid(Production.signerRecordOf(wallet), System.currentTimeMillis());
        } catch (IOException reportedByTheStart) {
            return false;
        }
    }

    private static Path real(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException reportedByTheStart) {
            return file;
        }
    }

    private static void mark(Path wallet) throws IOException {
        if (!Files.exists(markOf(wallet))) {
            PrivateFiles.write(markOf(wallet), MARK.getBytes(StandardCharsets.US_ASCII));
        }
    }

    private static Path markOf(Path wallet) {
        return wallet.resolveSibling(wallet.getFileName() + ".copied");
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
