package org.kindling.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.EncryptedSeed;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;

/**
 * {@code node.key} in the data directory of a peer: the key that identifies it.
 *
 * <p>Format 1 is the seed. Format 2 is an {@link EncryptedSeed}: public key 32, mebibytes 4, passes 4, salt 16, nonce
 * 12, encrypted seed 48. Versions that know only format 1 refuse the directory.
 *
 * @param path the file
 */
public record NodeKeyFile(Path path) {
    /** The name of the file in a data directory. */
    public static final String NAME = "node.key";

    private static final int ENCRYPTED = 2;
    private static final int ENCRYPTED_BYTES = PublicKey.SIZE
            + 2 * Integer.BYTES
            + EncryptedSeed.SALT_BYTES
            + EncryptedSeed.NONCE_BYTES
            + EncryptedSeed.SEALED_BYTES;

    /** The file of the peer with this data directory. */
    public static NodeKeyFile in(Path data) {
        return new NodeKeyFile(data.resolve(NAME));
    }

    /** Whether a file is a node key by its name. */
    public static boolean isNamed(Path file) {
        return file.endsWith(NAME);
    }

    /** The key, if it is not encrypted; empty if it is, or if the file is missing or damaged. */
    public Optional<KeyPair> plain() {
        return ChecksummedFile.content(path)
                .or(() -> encrypted().isPresent() ? Optional.empty() : ChecksummedFile.content(old()))
                .filter(seed -> seed.length == KeyPair.SEED_SIZE)
                .map(seed -> KeyPair.fromSeed(Bytes.wrap(seed)));
    }

    /** The key, if it is encrypted; empty if it is not, or if the file is missing or damaged. */
    public Optional<EncryptedSeed> encrypted() {
        return ChecksummedFile.content(path, ENCRYPTED)
                .filter(content -> content.length == ENCRYPTED_BYTES)
                .map(NodeKeyFile::decode)
                .filter(seed -> seed.cost().isUsable());
    }

    /** The public key, for which an encrypted file needs no passphrase; empty if the file is missing or damaged. */
    public Optional<PublicKey> publicKey() {
        return encrypted().map(EncryptedSeed::publicKey).or(() -> plain().map(KeyPair::publicKey));
    }

    /** @throws NewerFormat if a later version wrote this file */
    public void requireKnown() throws NewerFormat {
        ChecksummedFile.requireKnown(path, ENCRYPTED);
        ChecksummedFile.requireKnown(old(), ENCRYPTED);
    }

    /**
     * Replaces the file, which then has this passphrase, or none. A crash leaves the old or the new file. No copy with
     * another passphrase is kept.
     */
    public void replace(KeyPair key, Optional<char[]> passphrase, SecureRandom random) throws IOException {
        byte[] content = passphrase
                .map(text -> ChecksummedFile.encoded(
                        ENCRYPTED, encode(EncryptedSeed.of(key, text, EncryptedSeed.Cost.STANDARD, random))))
                .orElseGet(() -> ChecksummedFile.encoded(
                        ChecksummedFile.VERSION, key.seed().toArray()));
        PrivateFiles.rewriteForOwner(path, content);
        if (Files.deleteIfExists(old())) {
            PrivateFiles.syncDirectory(path);
        }
    }

    private Path old() {
        return path.resolveSibling(path.getFileName() + ChecksummedFile.OLD);
    }

    private static byte[] encode(EncryptedSeed seed) {
        ByteBuffer out = ByteBuffer.allocate(ENCRYPTED_BYTES);
        out.put(seed.publicKey().toArray());
        out.putInt(seed.cost().mebibytes()).putInt(seed.cost().passes());
        seed.salt().writeTo(out);
        seed.nonce().writeTo(out);
        seed.sealed().writeTo(out);
        return out.array();
    }

    private static EncryptedSeed decode(byte[] content) {
        ByteBuffer in = ByteBuffer.wrap(content);
        return new EncryptedSeed(
                new PublicKey(take(in, PublicKey.SIZE)),
                new EncryptedSeed.Cost(in.getInt(), in.getInt()),
                take(in, EncryptedSeed.SALT_BYTES),
                take(in, EncryptedSeed.NONCE_BYTES),
                take(in, EncryptedSeed.SEALED_BYTES));
    }

    private static Bytes take(ByteBuffer in, int size) {
        byte[] bytes = new byte[size];
        in.get(bytes);
        return Bytes.wrap(bytes);
    }
}
