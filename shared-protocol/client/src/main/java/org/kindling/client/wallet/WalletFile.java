package org.kindling.client.wallet;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.kindling.client.wallet.WalletException.Reason;
import org.kindling.files.Draft;
import org.kindling.files.FileFailure;
import org.kindling.files.PrivateFiles;
import org.kindling.files.ShellQuoting;
import org.kindling.files.TextFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.EncryptedSeed;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;

/**
 * A wallet file: one line with a key and a checksum.
 *
 * <ul>
 *   <li>{@code kindling-wallet-1 SEED CHECKSUM}: a program that reads the file, or a copy of it, can spend all units of
 *       the key.
 *   <li>{@code kindling-wallet-2 PUBLICKEY COST SALT NONCE SEALED CHECKSUM}: an {@link EncryptedSeed}. The address
 *       needs no passphrase.
 * </ul>
 *
 * <p>All fields are in hex, except COST. Only its owner may read the file.
 */
public final class WalletFile {
    private static final String MAGIC = "kindling-wallet-1";
    private static final String MAGIC_ENCRYPTED = "kindling-wallet-2";
    private static final Pattern ENCRYPTED =
            Pattern.compile(MAGIC_ENCRYPTED + " ([0-9a-f]{64}) (\\S+) ([0-9a-f]{32}) ([0-9a-f]{24}) ([0-9a-f]{96})");
    private static final Pattern ANY_VERSION = Pattern.compile("kindling-wallet-[0-9]+ .*", Pattern.DOTALL);
    private static final int CHECK_DIGITS = 8;
    /** Beyond the end of the file, and not the byte that a running validator locks. */
    private static final long LOCK_POSITION = Long.MAX_VALUE - 2;

    /** Refuses an encrypted file. */
    static final Decryption NO_PASSPHRASE = (wallet, seed) -> {
        throw new WalletException(
                Reason.PASSPHRASE, "'" + wallet + "' is encrypted, and its key cannot be used without the passphrase");
    };

    private WalletFile() {}

    /** Obtains the passphrase of an encrypted file and opens its key; fails if the passphrase is wrong. */
    @FunctionalInterface
    public interface Decryption {
        KeyPair open(Path file, EncryptedSeed seed);
    }

    /** What a wallet file contains; exactly one of the two is present. */
    private record Content(
            PublicKey publicKey,
            @Nullable KeyPair plain,
            @Nullable EncryptedSeed encrypted) {}

    /** Creates a file that is not encrypted; it is either complete and on disk, or does not exist. */
    public static void create(Path file, KeyPair key) {
        write(file, plain(key));
    }

    /** @param passphrase from {@link Passphrase#forEncryption} */
    public static void create(Path file, KeyPair key, char[] passphrase) {
        write(file, encrypted(key, passphrase));
    }

    private static void write(Path file, byte[] content) {
        try (Draft draft = Draft.beside(file)) {
            PrivateFiles.write(draft.of(file), content);
            draft.publish();
        } catch (Draft.NameTaken e) {
            throw new WalletException(Reason.EXISTS, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new WalletException(Reason.IO, "'" + file + "' cannot be written: " + FileFailure.reason(e), e);
        }
    }

    /** Replaces the file, which then has this passphrase, or none. A crash leaves the old or the new file. */
    public static void replace(Path file, KeyPair key, Optional<char[]> passphrase) {
        try {
            PrivateFiles.rewriteForOwner(
                    file, passphrase.map(text -> encrypted(key, text)).orElseGet(() -> plain(key)));
        } catch (IOException e) {
            throw new WalletException(Reason.IO, "'" + file + "' cannot be written: " + FileFailure.reason(e), e);
        }
    }

    private static byte[] plain(KeyPair key) {
        String seed = key.seed().hex();
        return line(MAGIC + " " + seed, checksum(seed));
    }

    private static byte[] encrypted(KeyPair key, char[] passphrase) {
        EncryptedSeed seed = EncryptedSeed.of(key, passphrase, EncryptedSeed.Cost.STANDARD, new SecureRandom());
        String text = String.join(
                " ",
                MAGIC_ENCRYPTED,
                key.publicKey().hex(),
                seed.cost().text(),
                seed.salt().hex(),
                seed.nonce().hex(),
                seed.sealed().hex());
        return line(text, checksum(text));
    }

    private static byte[] line(String text, String checksum) {
        return (text + " " + checksum + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    /** The public key, for which an encrypted wallet needs no passphrase. */
    public static PublicKey publicKey(Path file) {
        return content(file).publicKey();
    }

    /** Whether the key needs a passphrase. */
    public static boolean isEncrypted(Path file) {
        return content(file).encrypted() != null;
    }

    /** The key of a wallet that is not encrypted. */
    public static KeyPair read(Path file) {
        return read(file, NO_PASSPHRASE);
    }

    /** The key of any wallet. */
    public static KeyPair read(Path file, Decryption decryption) {
        Content content = content(file);
        if (content.plain() != null) {
            return content.plain();
        }
        KeyPair key = decryption.open(file, Objects.requireNonNull(content.encrypted()));
        if (!key.publicKey().equals(content.publicKey())) {
            throw invalid(file);
        }
        return key;
    }

    private static Content content(Path file) {
        try {
            // Editors and mail programs change the case, break the line and insert other kinds of blanks.
            String line = TextFile.value(file).toLowerCase(Locale.ROOT).replaceAll("(?U)\\s+", " ");
            if (!line.startsWith(MAGIC + " ")
                    && !line.startsWith(MAGIC_ENCRYPTED + " ")
                    && ANY_VERSION.matcher(line).matches()) {
                throw new WalletException(
                        Reason.INVALID,
                        "wallet '" + file + "' has a newer format than " + MAGIC_ENCRYPTED
                                + ", the last one that this version of kindling reads; use the version that created it");
            }
            if (!ANY_VERSION.matcher(line).matches()) {
                throw invalid(file);
            }
            requirePrivate(file);
            return line.startsWith(MAGIC_ENCRYPTED) ? parseEncrypted(file, line) : parse(file, line);
        } catch (TextFile.NotText e) {
            throw new WalletException(
                    Reason.INVALID,
                    "'" + file + "' is not a wallet, or is damaged; restore it from a backup (" + e.getMessage() + ")",
                    e);
        } catch (NoSuchFileException e) {
            throw new WalletException(
                    Reason.MISSING,
                    "wallet '" + file
                            + "' does not exist; if it was moved, name its new place. Another key, without units and rights, is made by: kindling wallet new "
                            + ShellQuoting.word(file.toString()),
                    e);
        } catch (IOException e) {
            throw new WalletException(Reason.IO, "'" + file + "' cannot be read: " + FileFailure.reason(e), e);
        }
    }

    /**
     * Runs an action that signs and submits a transaction while no other process does so with this wallet.
     *
     * <p>Rationale: a peer tells the next nonce from the transactions it has, so two payments at the same time would
     * get the same one, and only one would be executed. A wallet on a read-only disk is not locked.
     *
     * @param action must not open the wallet file, which would release the lock (POSIX, fcntl)
     */
    public static <T> T exclusively(Path file, Supplier<T> action) {
        try {
            return locked(file, action::get);
        } catch (IOException e) {
            throw notLocked(file, e);
        }
    }

    /** As {@link #exclusively}; an {@link IOException} is one of the action. */
    static <T> T locked(Path file, Wallet.Action<T> action) throws IOException {
        if (!Files.isWritable(file)) {
            return action.run();
        }
        FileChannel channel = lock(file);
        try (channel) {
            return action.run();
        }
    }

    /** Closing the channel releases the lock. */
    private static FileChannel lock(Path file) {
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
            try {
                channel.lock(LOCK_POSITION, 1, false);
                return channel;
            } catch (IOException | RuntimeException e) {
                channel.close();
                throw e;
            }
        } catch (IOException e) {
            throw notLocked(file, e);
        }
    }

    private static WalletException notLocked(Path file, IOException cause) {
        return new WalletException(Reason.IO, "'" + file + "' cannot be locked: " + FileFailure.reason(cause), cause);
    }

    private static void requirePrivate(Path file) {
        try {
            PrivateFiles.requirePrivate(file);
        } catch (IOException e) {
            throw new WalletException(Reason.NOT_PRIVATE, FileFailure.reason(e), e);
        }
    }

    private static Content parseEncrypted(Path file, String line) {
        int end = Math.max(0, line.lastIndexOf(' '));
        String text = line.substring(0, end);
        Matcher fields = ENCRYPTED.matcher(text);
        if (!fields.matches()
                || !checksum(text).equalsIgnoreCase(line.substring(end).strip())) {
            throw invalid(file);
        }
        EncryptedSeed.Cost cost = EncryptedSeed.Cost.parse(fields.group(2)).orElseThrow(() -> invalid(file));
        return new Content(
                PublicKey.fromHex(fields.group(1)),
                null,
                new EncryptedSeed(
                        PublicKey.fromHex(fields.group(1)),
                        cost,
                        Bytes.fromHex(fields.group(3)),
                        Bytes.fromHex(fields.group(4)),
                        Bytes.fromHex(fields.group(5))));
    }

    private static Content parse(Path file, String line) {
        String[] fields = line.split("\\s+", -1);
        boolean isWallet = fields.length == 3 && fields[0].equals(MAGIC) && fields[1].matches("[0-9a-fA-F]{64}");
        if (!isWallet || !checksum(fields[1]).equalsIgnoreCase(fields[2])) {
            throw invalid(file);
        }
        KeyPair key = KeyPair.fromSeed(Bytes.fromHex(fields[1]));
        return new Content(key.publicKey(), key, null);
    }

    private static WalletException invalid(Path file) {
        return new WalletException(
                Reason.INVALID, "'" + file + "' is not a wallet, or is damaged; restore it from a backup");
    }

    private static String checksum(String seed) {
        return Hash.sha256(seed.getBytes(StandardCharsets.US_ASCII)).hex().substring(0, CHECK_DIGITS);
    }
}
