package org.kindling.protocol.crypto;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.kindling.protocol.Bytes;

/**
 * The seed of a key, encrypted with a passphrase: AES-256-GCM under a key from Argon2id (RFC 9106).
 *
 * <p>The parameters are the second recommendation of RFC 9106 with one lane, because a small machine has one core to
 * spare: 64 MiB and three passes, about half a second.
 *
 * @param publicKey of the key, readable without the passphrase
 * @param cost memory and passes of Argon2id; kept with the seed, so that later versions can raise them
 * @param salt 16 bytes for Argon2id
 * @param nonce 12 bytes for AES-GCM
 * @param sealed the encrypted seed and its tag, 48 bytes
 */
public record EncryptedSeed(PublicKey publicKey, Cost cost, Bytes salt, Bytes nonce, Bytes sealed) {
    /** Length of the salt. */
    public static final int SALT_BYTES = 16;

    /** Length of the nonce. */
    public static final int NONCE_BYTES = 12;

    /** Length of the encrypted seed with its tag. */
    public static final int SEALED_BYTES = 48;

    private static final int KEY_BYTES = 32;
    private static final int TAG_BITS = 128;

    /** A file that demands more would only occupy the machine. */
    private static final int MEBIBYTES_MAX = 1_024;

    private static final int PASSES_MAX = 64;

    /** Memory and time that each attempt to guess the passphrase takes. */
    public record Cost(int mebibytes, int passes) {
        /** The cost of new files. */
        public static final Cost STANDARD = new Cost(64, 3);

        /** Whether a file may demand this cost. */
        public boolean isUsable() {
            return mebibytes >= 1 && mebibytes <= MEBIBYTES_MAX && passes >= 1 && passes <= PASSES_MAX;
        }

        /** Reads MEBIBYTES/PASSES; empty if it is anything else, or too high. */
        public static Optional<Cost> parse(String text) {
            if (!text.matches("[0-9]{1,4}/[0-9]{1,2}")) {
                return Optional.empty();
            }
            int slash = text.indexOf('/');
            Cost cost =
                    new Cost(Integer.parseInt(text.substring(0, slash)), Integer.parseInt(text.substring(slash + 1)));
            return Optional.of(cost).filter(Cost::isUsable);
        }

        /** As {@link #parse} reads it. */
        public String text() {
            return mebibytes + "/" + passes;
        }
    }

    /** Encrypts the seed of this key. */
    public static EncryptedSeed of(KeyPair key, char[] passphrase, Cost cost, SecureRandom random) {
        Bytes salt = Bytes.random(random, SALT_BYTES);
        Bytes nonce = Bytes.random(random, NONCE_BYTES);
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, passphrase, cost, salt, nonce)
                    .doFinal(key.seed().toArray());
            return new EncryptedSeed(key.publicKey(), cost, salt, nonce, Bytes.wrap(sealed));
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every Java platform has AES-GCM", e);
        }
    }

    /** The key; empty if the passphrase is wrong. */
    public Optional<KeyPair> open(char[] passphrase) {
        try {
            byte[] seed =
                    cipher(Cipher.DECRYPT_MODE, passphrase, cost, salt, nonce).doFinal(sealed.toArray());
            return Optional.of(KeyPair.fromSeed(Bytes.wrap(seed)));
        } catch (AEADBadTagException wrong) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every Java platform has AES-GCM", e);
        }
    }

    private static Cipher cipher(int mode, char[] passphrase, Cost cost, Bytes salt, Bytes nonce)
            throws GeneralSecurityException {
        byte[] secret = new String(passphrase).getBytes(StandardCharsets.UTF_8);
        byte[] key = Argon2.key(secret, salt.toArray(), cost.mebibytes(), cost.passes(), KEY_BYTES);
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce.toArray()));
        Arrays.fill(secret, (byte) 0);
        Arrays.fill(key, (byte) 0);
        return cipher;
    }
}
