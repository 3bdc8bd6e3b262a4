package org.kindling.peer.shell.acme;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;

/**
 * An order whose certificate is not on disk yet.
 *
 * @param key stored before the order is finalized; from then on the authority may have issued a certificate
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
record OpenOrder(String url, Optional<Key> key) {
    /** The key of a certificate, in Base64 of X.509 and of PKCS #8. */
    record Key(String publicPart, String privatePart) {
        static Key generate() throws GeneralSecurityException {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair pair = generator.generateKeyPair();
            Base64.Encoder lines = Base64.getMimeEncoder(64, new byte[] {'\n'});
            return new Key(
                    lines.encodeToString(pair.getPublic().getEncoded()),
                    lines.encodeToString(pair.getPrivate().getEncoded()));
        }

        KeyPair pair() throws GeneralSecurityException {
            KeyFactory keys = KeyFactory.getInstance("EC");
            return new KeyPair(
                    keys.generatePublic(
                            new X509EncodedKeySpec(Base64.getMimeDecoder().decode(publicPart))),
                    keys.generatePrivate(
                            new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(privatePart))));
        }

        String pem() {
            return "-----BEGIN PRIVATE KEY-----\n" + privatePart + "\n-----END PRIVATE KEY-----\n";
        }

        /** Without the secret. */
        @Override
        public String toString() {
            return publicPart;
        }
    }
}
