package org.kindling.peer.shell.acme;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.kindling.files.FileFailure;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.shell.acme.OrderFailed.Reason;
import org.kindling.protocol.identity.IpAddress;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Certificate;
import org.shredzone.acme4j.Identifier;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.OrderBuilder;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.TlsAlpn01Challenge;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;
import org.shredzone.acme4j.util.KeyPairUtils;

/** Orders one certificate at a time from an ACME server. Blocks. */
final class CertificateAuthority {
    private static final Duration WAIT_MAX = Duration.ofMinutes(2);

    /** Let's Encrypt certifies IP addresses only with this profile. */
    private static final String SHORT_LIVED = "shortlived";

    /** acme4j signs the certificate of a challenge with RSA, and stores such keys without a provider of its own. */
    private static final int RSA_BITS = 2_048;

    private final AcmeOptions options;
    private final Path accountFile;
    private final ValidationKeys validation;

    /** Rationale for keeping it: a small machine needs many seconds for an RSA key, and this one protects nothing. */
    private @Nullable KeyPair challengeKey;

    /** @param pem the key, then the chain */
    record Issued(String pem, Duration lifetime) {}

    CertificateAuthority(AcmeOptions options, Path accountFile, ValidationKeys validation) {
        this.options = options;
        this.accountFile = accountFile;
        this.validation = validation;
    }

    Issued order() throws OrderFailed, InterruptedException {
        KeyPair account = accountKey();
        Session session = session();
        try {
            Order order = create(session, account);
            for (Authorization authorization : order.getAuthorizations()) {
                if (authorization.getStatus() != Status.VALID) {
                    validate(authorization);
                }
            }
            order.waitUntilReady(WAIT_MAX);
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair key = generator.generateKeyPair();
            order.execute(key);
            if (order.waitForCompletion(WAIT_MAX) != Status.VALID) {
                throw new OrderFailed(Reason.REFUSED, "the authority refuses the order: " + detail(order.getError()));
            }
            return issued(key, order.getCertificate());
        } catch (AcmeLazyLoadingException e) {
            throw failure(e.getCause() instanceof AcmeException cause ? cause : e);
        } catch (AcmeException | AcmeProtocolException | GeneralSecurityException | IOException e) {
            throw failure(e);
        }
    }

    private Order create(Session session, KeyPair account) throws AcmeException {
        OrderBuilder order = new AccountBuilder()
                .agreeToTermsOfService()
                .useKeyPair(account)
                .createLogin(session)
                .newOrder();
        if (IpAddress.parse(options.name()).isEmpty()) {
            return order.domain(options.name()).create();
        }
        if (session.getMetadata().isProfileAllowed(SHORT_LIVED)) {
            order.profile(SHORT_LIVED);
        }
        return order.identifier(Identifier.ip(options.name())).create();
    }

    private void validate(Authorization authorization) throws AcmeException, OrderFailed, InterruptedException {
        TlsAlpn01Challenge challenge = authorization
                .findChallenge(TlsAlpn01Challenge.class)
                .orElseThrow(() ->
                        new OrderFailed(Reason.REFUSED, "the authority does not offer the challenge TLS-ALPN-01"));
        KeyPair key = challengeKey == null ? KeyPairUtils.createKeyPair(RSA_BITS) : challengeKey;
        challengeKey = key;
        validation.open(key.getPrivate(), challenge.createCertificate(key, authorization.getIdentifier()));
        try {
            challenge.trigger();
            if (challenge.waitForCompletion(WAIT_MAX) != Status.VALID) {
                throw new OrderFailed(
                        Reason.NOT_VALIDATED,
                        "the authority does not find this peer at " + options.name() + ": "
                                + detail(challenge.getError()));
            }
        } finally {
            validation.close();
        }
    }

    private static Issued issued(KeyPair key, Certificate certificate) throws IOException {
        StringWriter pem = new StringWriter()
                .append("-----BEGIN PRIVATE KEY-----\n")
                .append(Base64.getMimeEncoder(64, new byte[] {'\n'})
                        .encodeToString(key.getPrivate().getEncoded()))
                .append("\n-----END PRIVATE KEY-----\n");
        certificate.writeCertificate(pem);
        X509Certificate own = certificate.getCertificate();
        return new Issued(
                pem.toString(),
                Duration.between(
                        own.getNotBefore().toInstant(), own.getNotAfter().toInstant()));
    }

    private static String detail(Optional<Problem> problem) {
        return problem.map(Problem::toString).orElse("it names no reason");
    }

    private OrderFailed failure(Exception failure) {
        if (failure instanceof AcmeNetworkException) {
            return failure.getCause() instanceof SSLHandshakeException
                    ? new OrderFailed(Reason.UNTRUSTED, "the HTTPS of " + options.authority() + " is not trusted")
                    : new OrderFailed(Reason.UNREACHABLE, options.authority() + " does not answer");
        }
        return new OrderFailed(
                Reason.REFUSED,
                "the order at " + options.authority() + " has failed: " + failure.getMessage(),
                failure instanceof AcmeRateLimitedException limited
                        ? limited.getRetryAfter().orElse(null)
                        : null);
    }

    /** An account owns nothing that a new one could not get, so a damaged key is replaced. */
    private KeyPair accountKey() throws OrderFailed {
        try {
            return KeyPairUtils.readKeyPair(new StringReader(Files.readString(accountFile, US_ASCII)));
        } catch (IOException | RuntimeException missingOrDamaged) {
            return newAccountKey();
        }
    }

    private KeyPair newAccountKey() throws OrderFailed {
        try {
            KeyPair key = KeyPairUtils.createKeyPair(RSA_BITS);
            StringWriter pem = new StringWriter();
            KeyPairUtils.writeKeyPair(key, pem);
            store(accountFile, pem.toString());
            return key;
        } catch (IOException e) {
            throw new IllegalStateException("an RSA key cannot be encoded", e);
        }
    }

    /** Replaces a file that only its owner may read. */
    static void store(Path file, String pem) throws OrderFailed {
        try {
            PrivateFiles.createDirectory(file.resolveSibling(""));
            PrivateFiles.rewrite(file, pem.getBytes(US_ASCII));
        } catch (IOException e) {
            throw new OrderFailed(Reason.STORAGE, "'" + file + "' cannot be written: " + FileFailure.reason(e));
        }
    }

    private Session session() throws OrderFailed {
        if (options.root().isEmpty()) {
            Session session = new Session(options.authority(), new GenericAcmeProvider());
            // The library would ignore the proxy of the JVM, which the client below uses.
            session.networkSettings().setProxySelector(ProxySelector.getDefault());
            return session;
        }
        SSLContext trust = trusting(options.root().get());
        return new Session(options.authority(), new GenericAcmeProvider() {
            @Override
            public HttpClient createHttpClient(NetworkSettings settings) {
                return HttpClient.newBuilder()
                        .connectTimeout(settings.getTimeout())
                        .sslContext(trust)
                        .build();
            }
        });
    }

    private static SSLContext trusting(Path file) throws OrderFailed {
        try (InputStream pem = Files.newInputStream(file)) {
            KeyStore roots = KeyStore.getInstance("PKCS12");
            roots.load(null, null);
            for (var root : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                roots.setCertificateEntry("root-" + roots.size(), root);
            }
            if (roots.size() == 0) {
                throw new OrderFailed(Reason.UNTRUSTED, "'" + file + "' has no certificate");
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(roots);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new OrderFailed(Reason.UNTRUSTED, "'" + file + "' is missing, or is no PEM file with certificates");
        }
    }
}
