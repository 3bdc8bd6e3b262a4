package org.kindling.client.wallet;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.kindling.client.wallet.WalletException.Reason;
import org.kindling.files.FileFailure;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;

/**
 * A key that signs transactions. Its file is that of {@code kindling wallet new}. Thread-safe.
 *
 * <p>The methods that create and open files throw a {@link WalletException}.
 */
public final class Wallet {
    private final KeyPair key;
    private final @Nullable Path file;
    private final Address address;

    private Wallet(KeyPair key, @Nullable Path file) {
        this(key, file, Address.of(key.publicKey()));
    }

    private Wallet(KeyPair key, @Nullable Path file, Address address) {
        this.address = address;
        this.key = key;
        this.file = file;
    }

    /** Work that needs the wallet for itself. */
    @FunctionalInterface
    public interface Action<T> {
        T run() throws IOException;
    }

    /** A wallet without a file. */
    public static Wallet of(KeyPair key) {
        return new Wallet(key, null);
    }

    /** A wallet with a new key and without a file; its units are lost when the program ends. */
    public static Wallet generate() {
        return of(KeyPair.generate(new SecureRandom()));
    }

    /** Writes a new key to a new file that only its owner may read. */
    public static Wallet create(Path file) {
        KeyPair key = generate().key;
        WalletFile.create(file, key);
        return new Wallet(key, realPath(file));
    }

    /** As {@link #create(Path)}, encrypted with a passphrase. */
    public static Wallet create(Path file, String passphrase) {
        KeyPair key = generate().key;
        WalletFile.create(file, key, Passphrase.of(passphrase).forEncryption());
        return new Wallet(key, realPath(file));
    }

    /**
     * Opens a wallet that is not encrypted.
     *
     * @param path a wallet file, or the data directory of a peer, whose node key signs in a private network
     */
    public static Wallet open(Path path) {
        return open(path, WalletFile.NO_PASSPHRASE);
    }

    /** As {@link #open(Path)}, for any wallet. Decryption takes about half a second. */
    public static Wallet open(Path path, String passphrase) {
        return open(
                path,
                (file, seed) -> Passphrase.of(passphrase)
                        .open(seed, outdated -> {})
                        .orElseThrow(() -> new WalletException(
                                Reason.PASSPHRASE, "the passphrase of '" + file + "' is wrong; the file is intact")));
    }

    private static Wallet open(Path path, WalletFile.Decryption decryption) {
        boolean isNodeKey = NodeKey.isMeant(path);
        Path file = NodeKey.file(path);
        Path real = realPath(file);
        try {
            // Closing the file would release the lock that another thread holds on it (POSIX, fcntl).
            return ProcessLock.holding(
                    real,
                    () -> new Wallet(
                            isNodeKey ? NodeKey.read(file, decryption) : WalletFile.read(file, decryption), real));
        } catch (IOException e) {
            throw new WalletException(Reason.IO, "'" + file + "' cannot be read: " + FileFailure.reason(e), e);
        }
    }

    /** Pipes and missing files have no real path. */
    private static Path realPath(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException e) {
            return file.toAbsolutePath();
        }
    }

    public KeyPair key() {
        return key;
    }

    public PublicKey publicKey() {
        return key.publicKey();
    }

    /** That of its key, unless it {@linkplain #signingFor signs for another account}. */
    public Address address() {
        return address;
    }

    /** The same key as a signer of an account that has changed its keys. */
    public Wallet signingFor(Address account) {
        return new Wallet(key, file, account);
    }

    /**
     * Runs an action while no other thread signs with this key, and no other process with this file.
     *
     * @param action must not open or lock the wallet again
     */
    public <T> T exclusively(Action<T> action) throws IOException {
        Path locked = file;
        return ProcessLock.holding(
                publicKey(),
                locked == null ? action : () -> ProcessLock.holding(locked, () -> WalletFile.locked(locked, action)));
    }

    /** Wallets are equal if they have the same key, account and file. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Wallet wallet
                && publicKey().equals(wallet.publicKey())
                && address.equals(wallet.address)
                && Objects.equals(file, wallet.file);
    }

    @Override
    public int hashCode() {
        return address.hashCode();
    }

    /** The public key only. */
    @Override
    public String toString() {
        return "Wallet[" + publicKey() + "]";
    }
}
