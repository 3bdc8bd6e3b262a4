package org.kindling.tracker;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate authority of one test. Its certificates are written as ACME clients write them. */
public final class PrivateAuthority {
    private static final X500Name NAME = new X500Name("CN=Authority of a test");
    private static final AtomicLong SERIAL = new AtomicLong(1);

    private final KeyPair keys;
    private final X509Certificate certificate;

    private PrivateAuthority(KeyPair keys, X509Certificate certificate) {
        this.keys = keys;
        this.certificate = certificate;
    }

    /** The period in which a certificate is valid. */
    public record Period(Instant from, Instant until) {
        /** From a day ago for this time from now on. */
        public static Period lasting(Duration time) {
            return new Period(
                    Instant.now().minus(Duration.ofDays(1)), Instant.now().plus(time));
        }
    }

    public static PrivateAuthority create() throws GeneralSecurityException, IOException {
        KeyPair keys = newKeys();
        Period period = Period.lasting(Duration.ofDays(30));
        return new PrivateAuthority(keys, sign(keys, keys, NAME, period, new GeneralName[0]));
    }

    /** Writes {@code fullchain.pem} and {@code privkey.pem}. */
    public void issue(Path directory, Period period, String... names) throws GeneralSecurityException, IOException {
        issue(newKeys(), directory, period, names);
    }

    /** The same for a key of this kind, such as {@code Ed25519} or {@code RSA}. */
    void issueFor(String algorithm, Path directory, Period period, String... names)
            throws GeneralSecurityException, IOException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        if (algorithm.equals("RSA")) {
            generator.initialize(2_048); // as ACME clients choose; the JDK's longer keys take seconds to find
        }
        issue(generator.generateKeyPair(), directory, period, names);
    }

    private void issue(KeyPair subject, Path directory, Period period, String... names)
            throws GeneralSecurityException, IOException {
        GeneralName[] general = Stream.of(names)
                .map(name -> new GeneralName(
                        name.matches("[0-9.]+|.*:.*") ? GeneralName.iPAddress : GeneralName.dNSName, name))
                .toArray(GeneralName[]::new);
        X509Certificate issued = sign(keys, subject, new X500Name("CN=" + names[0]), period, general);
        Files.createDirectories(directory);
        Files.writeString(
                directory.resolve("fullchain.pem"),
                pem("CERTIFICATE", issued.getEncoded()) + "\n" + pem("CERTIFICATE", certificate.getEncoded()),
                US_ASCII);
        Files.writeString(
                directory.resolve("privkey.pem"),
                pem("PRIVATE KEY", subject.getPrivate().getEncoded()),
                US_ASCII);
    }

    /** A certificate for the key of a client, as PEM. */
    public String certify(PublicKey key, Period period, String name) throws GeneralSecurityException, IOException {
        GeneralName[] names = {new GeneralName(GeneralName.dNSName, name)};
        return pem(
                "CERTIFICATE",
                sign(keys, new KeyPair(key, null), new X500Name("CN=" + name), period, names)
                        .getEncoded());
    }

    /** Writes the certificate of the authority itself. */
    public void publish(Path file) throws GeneralSecurityException, IOException {
        Files.writeString(file, pem("CERTIFICATE", certificate.getEncoded()), US_ASCII);
    }

    /** Contains only this authority. */
    public KeyStore trustStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("authority", certificate);
        return store;
    }

    /** For clients that trust only this authority. */
    public SSLContext trusting() throws GeneralSecurityException, IOException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trustStore());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static X509Certificate sign(
            KeyPair issuer, KeyPair subject, X500Name name, Period period, GeneralName[] names)
            throws GeneralSecurityException, IOException {
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                NAME,
                BigInteger.valueOf(SERIAL.getAndIncrement()),
                Date.from(period.from()),
                Date.from(period.until()),
                name,
                subject.getPublic());
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(names.length == 0));
        JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
        builder.addExtension(
                Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(subject.getPublic()));
        builder.addExtension(
                Extension.authorityKeyIdentifier, false, ids.createAuthorityKeyIdentifier(issuer.getPublic()));
        if (names.length > 0) {
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(
                            builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuer.getPrivate())));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    private static String pem(String kind, byte[] content) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n";
    }
}
