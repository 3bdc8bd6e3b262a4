package org.kindling.cli.key;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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

    /** What one start has changed. It holds only if the peer gets to write its history. */
    public static final class Taken {
        private final Path wallet;
        private final Consumer<String> messages;
        private final Optional<SignerFile> historyBefore;
        private final Deque<Path> created = new ArrayDeque<>();
        private @Nullable Path copy;
        private boolean replacesLost;

        private Taken(Path wallet, Consumer<String> messages) {
            this.wallet = wallet;
            this.messages = messages;
            this.historyBefore = history(wallet);
        }

        /** It has the same encryption as the wallet. */
        public Optional<Path> copy() {
            return Optional.ofNullable(copy).filter(Files::isRegularFile);
        }

        /** Confirms or undoes the changes, once the peer has stopped and the key is unlocked. */
        public void release() {
            Optional<Path> used = copy().filter(KeptKey::isOfLastUser);
            if (used.isPresent()) {
                // Without the mark, it also counts after a move.
                delete(markOf(used.get()));
            } else if (Files.isRegularFile(wallet)) {
                if (copy != null && created.contains(copy)) {
                    messages.accept("the peer has not used the copy of its key, and removes it; '" + wallet
                            + "' must stay where it is until the next start");
                }
                created.forEach(Taken::delete);
                if (replacesLost && !history(wallet).equals(historyBefore)) {
                    // The take-over has taken effect, where no copy can be written.
                    delete(markOf(wallet));
                }
            }
        }

        private void mark(Path file) throws IOException {
            if (!Files.exists(markOf(file))) {
                PrivateFiles.write(markOf(file), MARK.getBytes(StandardCharsets.US_ASCII));
                created.push(markOf(file));
            }
        }

        private static void delete(Path file) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException keepsTheDoubt) {
                // The next start says so.
            }
        }
    }

    /**
     * Copies the wallet if it needs a copy, or has one. It must not be locked yet ({@link ValidatorKey}).
     *
     * @param isLasting whether later starts use this wallet, too
     */
    public Taken take(Path wallet, boolean isLasting, Consumer<String> messages) {
        Taken taken = new Taken(wallet, messages);
        if (!Files.isRegularFile(wallet)) {
            return taken;
        }
        taken.replacesLost = isCopyLost(wallet);
        boolean needsCopy = taken.replacesLost || (isLasting && isAmongKeysOfFounder(wallet));
        if (!needsCopy && !Files.isDirectory(directory())) {
            return taken;
        }
        Path copy = file(WalletFile.publicKey(wallet));
        boolean isNew = !Files.exists(copy);
        if (isNew && !needsCopy) {
            return taken;
        }
        taken.copy = copy;
        try {
            if (isNew) {
                create(copy, taken);
                messages.accept("the peer keeps a copy of its validator key in '" + directory()
                        + "', so the keys of the founder can be moved to a safe place");
            } else if (Files.mismatch(wallet, copy) >= 0) {
                PrivateFiles.rewrite(copy, Files.readAllBytes(wallet));
            }
            for (Path each : withCopies(wallet)) {
                if (!real(each).equals(real(copy))) {
                    taken.mark(each);
                }
            }
        } catch (IOException e) {
            messages.accept("warning: '" + wallet + "' must stay where it is, because '" + directory()
                    + "' cannot be written: " + FileFailure.reason(e));
        }
        return taken;
    }

    /** If the process is killed before the peer signs, the copy knows as much as the wallet, or does not count. */
    private void create(Path copy, Taken taken) throws IOException {
        if (!Files.exists(directory())) {
            PrivateFiles.createDirectory(directory());
            taken.created.push(directory());
        }
        // Later starts find, and mark, only the copy of a directory that a history names.
        boolean isFound = taken.historyBefore
                .map(last ->
                        real(new KeptKey(Path.of(last.directory())).directory()).equals(real(directory())))
                .orElse(true);
        if (!(isFound && isLatest(taken.wallet)) && !isUnused(taken.wallet)) {
            taken.mark(copy);
        } else if (taken.historyBefore.isPresent() && !Files.exists(Production.signerRecordOf(copy))) {
            taken.historyBefore.get().write(Production.signerRecordOf(copy));
            taken.created.push(Production.signerRecordOf(copy));
        }
        PrivateFiles.rewrite(copy, Files.readAllBytes(taken.wallet));
        taken.created.push(copy);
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
        return !Files.exists(markOf(wallet)) || isOfLastUser(wallet);
    }

    private static boolean isOfLastUser(Path copy) {
        return ofLastUser(copy).map(KeptKey::real).equals(Optional.of(real(copy)));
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
