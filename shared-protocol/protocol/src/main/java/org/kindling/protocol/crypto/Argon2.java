package org.kindling.protocol.crypto;

import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/** Argon2id (RFC 9106), which derives keys from passphrases. */
public final class Argon2 {
    private Argon2() {}

    /**
     * Derives a key with one lane.
     *
     * @param mebibytes memory that each attempt takes
     * @param passes over this memory
     * @param size length of the key in bytes
     */
    public static byte[] key(byte[] passphrase, byte[] salt, int mebibytes, int passes, int size) {
        Argon2BytesGenerator argon2 = new Argon2BytesGenerator();
        argon2.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withSalt(salt)
                .withMemoryAsKB(mebibytes << 10)
                .withIterations(passes)
                .withParallelism(1)
                .build());
        byte[] key = new byte[size];
        argon2.generateBytes(passphrase, key);
        return key;
    }
}
