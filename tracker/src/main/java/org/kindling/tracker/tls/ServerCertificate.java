package org.kindling.tracker.tls;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.IpAddress;

/**
 * A certificate with its key, checked: the key belongs to it.
 *
 * @param content of both files
 */
record ServerCertificate(Content content, X509KeyManager keys, CertifiedHosts hosts) {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final Pattern PRIVATE_KEY =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END PRIVATE KEY-----");
    /** The key store stays in memory. */
    private static final char[] NO_PASSWORD = {};

    /** The content of both files. */
    record Content(Bytes certificate, Bytes key) {
        static Content of(CertificateFiles files) throws InvalidCertificate {
            return new Content(read(files.certificate()), read(files.key()));
        }

        private static Bytes read(Path file) throws InvalidCertificate {
            try (InputStream in = Files.newInputStream(file)) {
                byte[] content = in.readNBytes(Pem.BYTES_MAX + 1);
                if (content.length > Pem.BYTES_MAX) {
                    throw new IOException("it is longer than " + (Pem.BYTES_MAX >> 20) + " MiB, so it is no PEM file");
                }
                return Bytes.wrap(content);
            } catch (NoSuchFileException e) {
                throw new InvalidCertificate("'" + file + "' does not exist", e);
            } catch (AccessDeniedException e) {
                throw new InvalidCertificate("'" + file + "' may not be read by the user of this process", e);
            } catch (IOException e) {
                throw new InvalidCertificate("'" + file + "' cannot be read: " + e.getMessage(), e);
            }
        }
    }

    /** @param now when it must be valid; empty for any time */
    static ServerCertificate of(Vertx vertx, CertificateFiles files, Content content, Optional<Instant> now)
            throws InvalidCertificate {
        List<X509Certificate> chain = chain(files.certificate(), content.certificate());
        X509Certificate own = chain.get(0);
        Instant from = own.getNotBefore().toInstant();
        Instant until = own.getNotAfter().toInstant();
        if (now.filter(until::isBefore).isPresent()) {
            throw new InvalidCertificate(
                    "the certificate in '" + files.certificate() + "' expired at " + until + "; renew it");
        }
        if (now.filter(from::isAfter).isPresent()) {
            throw new InvalidCertificate("the certificate in '" + files.certificate() + "' is valid only from " + from
                    + " on; is the clock of this machine right?");
        }
        List<String> addresses = names(own, IP_ADDRESS)
                .flatMap(text -> IpAddress.parse(text).stream())
                .map(IpAddress::text)
                .toList();
        List<String> names =
                names(own, DNS_NAME).filter(name -> !name.startsWith("*")).toList();
        return new ServerCertificate(
                content, keys(vertx, files, content, chain), new CertifiedHosts(names, addresses, from, until));
    }

    private static List<X509Certificate> chain(Path file, Bytes pem) throws InvalidCertificate {
        try {
            Collection<?> read = CertificateFactory.getInstance("X.509")
                    .generateCertificates(
                            new ByteArrayInputStream(Pem.certificates(pem).getBytes(StandardCharsets.US_ASCII)));
            if (!read.isEmpty()) {
                return read.stream().map(X509Certificate.class::cast).toList();
            }
        } catch (CertificateException e) {
            throw noCertificate(file, e);
        }
        throw noCertificate(file, null);
    }

    private static InvalidCertificate noCertificate(Path file, @Nullable Throwable cause) {
        String message = "'" + file + "' has no readable certificate; it must be a PEM file with the lines BEGIN"
                + " CERTIFICATE, such as fullchain.pem";
        return cause == null ? new InvalidCertificate(message) : new InvalidCertificate(message, cause);
    }

    private static X509KeyManager keys(
            Vertx vertx, CertificateFiles files, Content content, List<X509Certificate> chain)
            throws InvalidCertificate {
        X509Certificate own = chain.get(0);
        String text = Pem.keys(content.key());
        if (text.isEmpty() && files.key().equals(files.certificate())) {
            throw InvalidCertificate.keyUnnamed(
                    "'" + files.key() + "' has a certificate but no private key; name the file with"
                            + " the key, such as privkey.pem, with --tls-key FILE");
        }
        if (text.contains("ENCRYPTED")) {
            throw new InvalidCertificate("the key in '" + files.key()
                    + "' is encrypted; store it without a passphrase: openssl pkey -in FILE -out FILE");
        }
        X509KeyManager keys;
        PrivateKey key;
        try {
            keys = own.getPublicKey() instanceof EdECKey
                    ? manager(edwardsKeys(text, chain))
                    : manager(new PemKeyCertOptions()
                            .addCertValue(Buffer.buffer(Pem.certificates(content.certificate())))
                            .addKeyValue(Buffer.buffer(text))
                            .getKeyManagerFactory(vertx)
                            .getKeyManagers());
            key = keys.getPrivateKey(keys.getServerAliases(own.getPublicKey().getAlgorithm(), null)[0]);
        } catch (Exception e) {
            throw new InvalidCertificate(
                    "'" + files.key()
                            + "' has no readable RSA, ECDSA or Ed25519 key; it must be a PEM file with the line BEGIN PRIVATE"
                            + " KEY, such as privkey.pem",
                    e);
        }
        if (!isPair(key, own.getPublicKey())) {
            throw new InvalidCertificate("the key in '" + files.key() + "' does not belong to the certificate in '"
                    + files.certificate() + "'");
        }
        return keys;
    }

    /** Rationale: Vert.x reads only RSA and ECDSA keys, but Java's TLS also uses Ed25519 and Ed448. */
    private static KeyManager[] edwardsKeys(String pem, List<X509Certificate> chain)
            throws GeneralSecurityException, IOException {
        Matcher key = PRIVATE_KEY.matcher(pem);
        if (!key.find()) {
            throw new InvalidKeyException("no line BEGIN PRIVATE KEY");
        }
        byte[] encoded = Base64.getMimeDecoder().decode(key.group(1));
        PrivateKey known = KeyFactory.getInstance("EdDSA").generatePrivate(new PKCS8EncodedKeySpec(encoded));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("server", known, NO_PASSWORD, chain.toArray(X509Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, NO_PASSWORD);
        return factory.getKeyManagers();
    }

    private static X509KeyManager manager(KeyManager[] managers) throws GeneralSecurityException {
        for (KeyManager manager : managers) {
            if (manager instanceof X509KeyManager keys) {
                return keys;
            }
        }
        throw new GeneralSecurityException("no manager for X.509 keys");
    }

    private static boolean isPair(PrivateKey key, PublicKey publicKey) {
        String algorithm = switch (publicKey.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> publicKey.getAlgorithm();
        };
        byte[] message = publicKey.getEncoded();
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(message);
            byte[] signed = signature.sign();
            signature.initVerify(publicKey);
            signature.update(message);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static Stream<String> names(X509Certificate own, int kind) {
        try {
            Collection<List<?>> names = own.getSubjectAlternativeNames();
            return names == null
                    ? Stream.empty()
                    : names.stream().filter(name -> name.get(0).equals(kind)).map(name -> String.valueOf(name.get(1)));
        } catch (CertificateException e) {
            return Stream.empty();
        }
    }

    /** For a server that has no certificate yet. */
    static X509KeyManager noKeys() {
        try {
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(null, NO_PASSWORD);
            return manager(factory.getKeyManagers());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no TLS", e);
        }
    }
}
