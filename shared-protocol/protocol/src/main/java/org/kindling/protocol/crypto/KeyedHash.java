package org.kindling.protocol.crypto;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.InvariantBroken;

/**
 * HMAC-SHA-256 (RFC 2104), for tokens that are handed out and later recognised without being stored.
 *
 * <p>Not thread-safe.
 */
public final class KeyedHash {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int SECRET_BYTES_MIN = 16;

    private final Mac mac;

    /**
     * A hash function with this key.
     *
     * @param secret at least 16 random bytes that are never published
     */
    public KeyedHash(Bytes secret) {
        Check.argument(secret.size() >= SECRET_BYTES_MIN, "a secret of %s bytes is too short", secret.size());
        try {
            mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret.toArray(), ALGORITHM));
        } catch (InvalidKeyException e) {
            throw new InvariantBroken("invalid key for " + ALGORITHM + ": " + e.getMessage());
        } catch (GeneralSecurityException e) {
            throw new InvariantBroken("this Java runtime lacks " + ALGORITHM + ": " + e.getMessage());
        }
    }

    /** The 32-byte HMAC of the concatenated parts; if their lengths vary, the caller includes them in the parts. */
    public byte[] of(byte[]... parts) {
        for (byte[] part : parts) {
            mac.update(part);
        }
        return mac.doFinal();
    }
}
