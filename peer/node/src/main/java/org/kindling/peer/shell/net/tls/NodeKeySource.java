package org.kindling.peer.shell.net.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.BERTags;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.crypto.KeyPair;

/** Presents the same certificate in every handshake. */
public final class NodeKeySource extends X509ExtendedKeyManager {
    private static final String ALIAS = "node";

    private final NodeCertificate certificate;

    public NodeKeySource(NodeCertificate certificate) {
        this.certificate = certificate;
    }

    @Override
    public String chooseEngineClientAlias(String[] types, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return ALIAS;
    }

    @Override
    public String chooseEngineServerAlias(String type, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return ALIAS;
    }

    @Override
    public String chooseClientAlias(String[] types, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return ALIAS;
    }

    @Override
    public String chooseServerAlias(String type, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return ALIAS;
    }

    @Override
    public String[] getClientAliases(String type, Principal @Nullable [] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String[] getServerAliases(String type, Principal @Nullable [] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return new X509Certificate[] {certificate.certificate()};
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return certificate.key();
    }

    /**
     * A self-signed certificate over a fresh P-256 key that carries the {@link KeyBinding} of a node. Kept in memory
     * only.
     *
     * <p>It never expires (RFC 5280 §4.1.2.5). Rationale: it lives as long as the process, and a peer whose clock is
     * wrong must still be able to connect.
     */
    public record NodeCertificate(X509Certificate certificate, PrivateKey key) {
        private static final String CURVE = "secp256r1";
        private static final String SIGNED_BY = "SHA256withECDSA";
        private static final String NOT_BEFORE = "000101000000Z";
        private static final String NOT_AFTER = "99991231235959Z";
        private static final X500Name NAME = new X500Name("CN=kindling");
        private static final int SERIAL_BITS = 63;

        /** Creates a certificate; takes milliseconds. */
        public static NodeCertificate mint(KeyPair node, SecureRandom random) {
            try {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
                generator.initialize(new ECGenParameterSpec(CURVE), random);
                return mint(node, generator.generateKeyPair(), new BigInteger(SERIAL_BITS, random));
            } catch (GeneralSecurityException | IOException e) {
                throw new IllegalStateException("this Java runtime cannot create a P-256 certificate", e);
            }
        }

        private static NodeCertificate mint(KeyPair node, java.security.KeyPair ephemeral, BigInteger serial)
                throws GeneralSecurityException, IOException {
            byte[] publicKey = ephemeral.getPublic().getEncoded();
            AlgorithmIdentifier algorithm = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
            V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
            fields.setSerialNumber(new ASN1Integer(serial.setBit(0)));
            fields.setSignature(algorithm);
            fields.setIssuer(NAME);
            fields.setSubject(NAME);
            fields.setStartDate(time(BERTags.UTC_TIME, NOT_BEFORE));
            fields.setEndDate(time(BERTags.GENERALIZED_TIME, NOT_AFTER));
            fields.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(publicKey));
            fields.setExtensions(
                    new Extensions(Extension.create(KeyBinding.OID, true, KeyBinding.of(node, publicKey))));
            TBSCertificate content = fields.generateTBSCertificate();
            Signature signer = Signature.getInstance(SIGNED_BY);
            signer.initSign(ephemeral.getPrivate());
            signer.update(content.getEncoded(ASN1Encoding.DER));
            byte[] encoded =
                    new Certificate(content, algorithm, new DERBitString(signer.sign())).getEncoded(ASN1Encoding.DER);
            X509Certificate certificate = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
            return new NodeCertificate(certificate, ephemeral.getPrivate());
        }

        /** From its DER encoding. Rationale: the constructors for dates and texts load all locales of the JVM. */
        private static Time time(int tag, String text) throws IOException {
            String encoded = "" + (char) tag + (char) text.length() + text;
            return new Time(ASN1Primitive.fromByteArray(encoded.getBytes(StandardCharsets.US_ASCII)));
        }
    }
}
