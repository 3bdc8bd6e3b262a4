package org.kindling.cli.key;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.FileFailure;
import org.kindling.protocol.crypto.KeyPair;

/**
 * The key of a running validator, read from its wallet file. The file is locked until {@link #close}, so that no second
 * peer on this machine uses it.
 *
 * <p>Rationale: two peers that sign with the same key lose half of its stake, and a command is easily run twice.
 * Against copies of the file, here or on other machines, the peer protects itself: it listens for votes of its own key
 * before it votes.
 *
 * <p>The lock covers a byte beyond the end of the file, so that other programs can read the file. While it is held,
 * this process must not open the file again: closing any descriptor of a file releases all locks that the process holds
 * on it (POSIX, fcntl).
 */
public final class ValidatorKey implements Closeable {
    private static final long LOCK_POSITION = Long.MAX_VALUE - 1;

    private final KeyPair key;
    private final List<FileChannel> channels = new ArrayList<>();

    private ValidatorKey(KeyPair key) {
        this.key = key;
    }

    /** Reads and locks the wallet file; a file that is not writable is used without a lock. */
    public static ValidatorKey open(Path file, PassphraseOption passphrase) {
        return locked(file, passphrase.read(file));
    }

    /** As {@link #open(Path, PassphraseOption)}, for a wallet that is not encrypted. */
    public static ValidatorKey open(Path file) {
        return locked(file, WalletFile.read(file));
    }

    /** Fails if a peer has locked one of these files. */
    public static void requireUnused(List<Path> files) {
        List<FileChannel> channels = new ArrayList<>();
        try {
            files.stream().filter(Files::isWritable).forEach(file -> lock(file, channels));
        } finally {
            close(channels);
        }
    }

    private static ValidatorKey locked(Path file, KeyPair key) {
        return new ValidatorKey(key).alsoLocking(List.of(file));
    }

    /** Locks these copies of the wallet, too; after a failure nothing is locked. */
    public ValidatorKey alsoLocking(List<Path> files) {
        try {
            files.stream().filter(Files::isWritable).forEach(file -> lock(file, channels));
            return this;
        } catch (CommandFailed e) {
            close();
            throw e;
        }
    }

    private static void lock(Path file, List<FileChannel> channels) {
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
            channels.add(channel);
            if (!isLocked(channel)) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "another peer on this machine uses the key in '" + file
                                + "'; stop it first, or name another key with --validator FILE");
            }
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "'" + file + "' cannot be locked: " + FileFailure.reason(e), e);
        }
    }

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            return channel.tryLock(LOCK_POSITION, 1, false) != null;
        } catch (OverlappingFileLockException heldByThisProcess) {
            return false;
        }
    }

    public KeyPair key() {
        return key;
    }

    @Override
    public void close() {
        close(channels);
    }

    private static void close(List<FileChannel> channels) {
        for (FileChannel channel : channels) {
            try {
                channel.close();
            } catch (IOException e) {
                throw new CommandFailed(
                        ExitCode.FAILED, "cannot unlock the key file of the validator: " + e.getMessage(), e);
            }
        }
    }
}
