package org.kindling.protocol.crypto;

import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.InvariantBroken;

/**
 * Bytes encrypted and authenticated with AES-256-GCM: the nonce, then the ciphertext with its tag.
 *
 * <p>The nonce is derived from key and content, as in SIV (RFC 5297). Rationale: no random generator is needed, and
 * different contents never share a nonce; equal contents give equal bytes.
 */
public final class SealedBytes {
    /** How much longer the result is than the content. */
    public static final int OVERHEAD = 28;

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private SealedBytes() {}

    public static Bytes seal(Hash key, byte[] content) {
        Bytes nonce = Hash.sha256(key.toArray(), content).bytes().slice(0, NONCE_BYTES);
        try {
            return nonce.concat(
                    Bytes.wrap(cipher(Cipher.ENCRYPT_MODE, key, nonce).doFinal(content)));
        } catch (GeneralSecurityException e) {
            throw lacking(e);
        }
    }

    /** The content; empty unless these bytes were made with this key. */
    public static Optional<byte[]> open(Hash key, Bytes sealed) {
        if (sealed.size() < OVERHEAD) {
            return Optional.empty();
        }
        try {
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, key, sealed.slice(0, NONCE_BYTES));
            return Optional.of(
                    cipher.doFinal(sealed.slice(NONCE_BYTES, sealed.size()).toArray()));
        } catch (AEADBadTagException wrong) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw lacking(e);
        }
    }

    private static Cipher cipher(int mode, Hash key, Bytes nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key.toArray(), "AES"), new GCMParameterSpec(TAG_BITS, nonce.toArray()));
        return cipher;
    }

    private static InvariantBroken lacking(GeneralSecurityException e) {
        return new InvariantBroken("this Java runtime lacks AES-GCM: " + e.getMessage());
    }
}
