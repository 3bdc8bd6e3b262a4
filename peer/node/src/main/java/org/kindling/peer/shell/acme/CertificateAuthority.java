package org.kindling.peer.shell.acme;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.kindling.files.FileFailure;
import org.kindling.files.PrivateFiles;
import org.kindling.files.TextFile;
import org.kindling.peer.shell.acme.OrderFailed.Reason;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.internal.Wait;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Certificate;
import org.shredzone.acme4j.Identifier;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.OrderBuilder;
import org.shredzone.acme4j.PollableResource;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.TlsAlpn01Challenge;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.toolbox.AcmeUtils;
import org.shredzone.acme4j.util.KeyPairUtils;

/** Orders one certificate at a time from an ACME server. Blocks. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
final class CertificateAuthority {
    private static final int ROOTS_BYTES_MAX = 1 << 20;

    private static final Duration WAIT_MAX = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofSeconds(2);

    /** A longer Retry-After ends the attempt, and becomes its stored pause. */
    private static final Duration POLL_MAX = Duration.ofSeconds(15);

    /** Let's Encrypt certifies IP addresses only with this profile. */
    private static final String SHORT_LIVED = "shortlived";

    /** acme4j signs the certificate of a challenge with RSA, and stores such keys without a provider of its own. */
    private static final int RSA_BITS = 2_048;

    private final AcmeOptions options;
    private final Path accountFile;
    private final Journal journal;
    private final ValidationKeys validation = new ValidationKeys();

    /** Rationale for keeping it: a small machine needs many seconds for an RSA key, and this one protects nothing. */
    private @Nullable KeyPair challengeKey;

    /**
     * @param pem the key, then the chain
     * @param rest for how long it needs no renewal, whatever the clock of this machine says
     */
    record Issued(String pem, Duration rest) {}

    /** Makes an order durable before its next step. */
    interface Journal {
        /** @param order empty if it can bring no certificate */
        void keep(Optional<OpenOrder> order) throws OrderFailed;
    }

    CertificateAuthority(AcmeOptions options, Path accountFile, Journal journal) {
        this.options = options;
        this.accountFile = accountFile;
        this.journal = journal;
    }

    ValidationKeys validation() {
        return validation;
    }

    /** Continues an order from the status that the authority names (RFC 8555 §7.4), or else creates one. */
    Issued order(Optional<OpenOrder> open, boolean isByOperator) throws OrderFailed, InterruptedException {
        KeyPair account = accountKey();
        AuthorityHttp http = http();
        try {
            Login login = new AccountBuilder()
                    .agreeToTermsOfService()
                    .useKeyPair(account)
                    .createLogin(new Session(options.authority(), http));
            if (open.isPresent()) {
                Order order = login.bindOrder(URI.create(open.get().url()).toURL());
                if (canContinue(order, isByOperator || open.get().key().isEmpty(), http)) {
                    return finish(order, open.get(), http);
                }
                journal.keep(Optional.empty());
            }
            Order order = create(login);
            OpenOrder created = new OpenOrder(order.getLocation().toString(), Optional.empty());
            journal.keep(Optional.of(created));
            return finish(order, created, http);
        } catch (AcmeException | GeneralSecurityException | IOException | RuntimeException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw failure(
                    e instanceof AcmeLazyLoadingException && e.getCause() instanceof AcmeException cause ? cause : e,
                    http.latest().retryAfter());
        }
    }

    private AuthorityHttp http() throws OrderFailed {
        return new AuthorityHttp(
                options.root().isEmpty()
                        ? Optional.empty()
                        : Optional.of(trusting(options.root().get())));
    }

    /**
     * @param isDue whether the window for renewal has begun, by the authority's clock. That of a revoked certificate
     *     lies in the past
     * @param retryAfter zero if the authority names none
     */
    record RenewalAdvice(boolean isDue, Duration retryAfter) {}

    /** Fetches the renewal information (RFC 9773) of a stored certificate; not due if the authority offers none. */
    RenewalAdvice advice(Path certificateFile, Instant now) throws OrderFailed {
        String pem = read(certificateFile).orElse("");
        AuthorityHttp http = http();
        Session session = new Session(options.authority(), http);
        try (Connection connection = session.connect()) {
            Optional<URL> base = session.resourceUrlOptional(Resource.RENEWAL_INFO);
            if (base.isEmpty()) {
                return new RenewalAdvice(/* isDue= */ false, Duration.ZERO);
            }
            byte[] chain = pem.substring(pem.indexOf("-----BEGIN CERTIFICATE")).getBytes(UTF_8);
            String id = AcmeUtils.getRenewalUniqueIdentifier((X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(chain)));
            connection.sendRequest(URI.create(base.get() + "/" + id).normalize().toURL(), session, null);
            Instant start = connection
                    .readJsonResponse()
                    .get("suggestedWindow")
                    .asObject()
                    .get("start")
                    .asInstant();
            return new RenewalAdvice(
                    start.isBefore(http.latest().date().orElse(now)),
                    http.latest().retryAfter());
        } catch (AcmeException | GeneralSecurityException | IOException | RuntimeException e) {
            throw failure(e, http.latest().retryAfter());
        }
    }

    /** @param endsAtRefusal true if the order cannot have cost a certificate, or the operator has asked for one */
    private static boolean canContinue(Order order, boolean endsAtRefusal, AuthorityHttp http) throws AcmeException {
        try {
            order.fetch();
        } catch (AcmeException e) {
            if (endsAtRefusal && http.latest().isRefusal()) {
                return false;
            }
            throw e;
        }
        return order.getStatus() != Status.INVALID;
    }

    private Issued finish(Order order, OpenOrder open, AuthorityHttp http)
            throws AcmeException, GeneralSecurityException, IOException, OrderFailed {
        if (order.getStatus() == Status.PENDING) {
            for (Authorization authorization : order.getAuthorizations()) {
                if (authorization.getStatus() != Status.VALID) {
                    validate(authorization, http);
                }
            }
            order.fetch();
            await(order, http);
        }
        validation.close();
        OpenOrder.Key key = open.key().isPresent() ? open.key().get() : OpenOrder.Key.generate();
        if (order.getStatus() == Status.READY) {
            journal.keep(Optional.of(new OpenOrder(open.url(), Optional.of(key))));
            order.execute(key.pair());
            pause(http.latest().retryAfter());
        }
        if (await(order, http) != Status.VALID) {
            journal.keep(Optional.empty());
            throw new OrderFailed(
                    Reason.REFUSED,
                    "the authority refuses the order: " + detail(order.getError()),
                    http.latest().retryAfter());
        }
        Certificate certificate = order.getCertificate();
        certificate.download();
        return issued(
                key, certificate, http.latest().date().filter(any -> open.key().isPresent()));
    }

    private static Status await(PollableResource resource, AuthorityHttp http)
            throws AcmeException, OrderFailed, IOException {
        long begunNanos = System.nanoTime();
        while (resource.getStatus() == Status.PENDING || resource.getStatus() == Status.PROCESSING) {
            Duration demanded = http.latest().retryAfter();
            if (System.nanoTime() - begunNanos > WAIT_MAX.toNanos()) {
                throw unfinished(demanded);
            }
            pause(demanded.isZero() ? POLL : demanded);
            resource.fetch();
        }
        return resource.getStatus();
    }

    private static void pause(Duration time) throws OrderFailed, IOException {
        if (time.compareTo(POLL_MAX) > 0) {
            throw unfinished(time);
        }
        Wait.pause(time);
    }

    private static OrderFailed unfinished(Duration demanded) {
        return new OrderFailed(Reason.UNFINISHED, "the authority still works on the order", demanded);
    }

    private Order create(Login login) throws AcmeException {
        OrderBuilder order = login.newOrder();
        if (IpAddress.parse(options.name()).isEmpty()) {
            return order.domain(options.name()).create();
        }
        if (login.getSession().getMetadata().isProfileAllowed(SHORT_LIVED)) {
            order.profile(SHORT_LIVED);
        }
        return order.identifier(Identifier.ip(options.name())).create();
    }

    /** The challenge stays open until it is decided, also between attempts. */
    private void validate(Authorization authorization, AuthorityHttp http)
            throws AcmeException, OrderFailed, IOException {
        TlsAlpn01Challenge challenge = authorization
                .findChallenge(TlsAlpn01Challenge.class)
                .orElseThrow(() ->
                        new OrderFailed(Reason.REFUSED, "the authority does not offer the challenge TLS-ALPN-01"));
        KeyPair key = challengeKey == null ? KeyPairUtils.createKeyPair(RSA_BITS) : challengeKey;
        challengeKey = key;
        validation.open(key.getPrivate(), challenge.createCertificate(key, authorization.getIdentifier()));
        if (challenge.getStatus() == Status.PENDING) {
            challenge.trigger();
        }
        if (await(challenge, http) != Status.VALID) {
            validation.close();
            journal.keep(Optional.empty());
            throw new OrderFailed(
                    Reason.NOT_VALIDATED,
                    "the authority does not find this peer at " + options.name() + ": " + detail(challenge.getError()),
                    http.latest().retryAfter());
        }
    }

    /** @param fetchedLate the authority's time, if the certificate may have aged there */
    private static Issued issued(OpenOrder.Key key, Certificate certificate, Optional<Instant> fetchedLate)
            throws IOException, GeneralSecurityException {
        X509Certificate own = certificate.getCertificate();
        if (!Arrays.equals(
                own.getPublicKey().getEncoded(), key.pair().getPublic().getEncoded())) {
            throw new GeneralSecurityException("its certificate is for another key");
        }
        StringWriter pem = new StringWriter().append(key.pem());
        certificate.writeCertificate(pem);
        Duration life = Duration.between(
                fetchedLate.orElse(own.getNotBefore().toInstant()),
                own.getNotAfter().toInstant());
        return new Issued(pem.toString(), life.dividedBy(4));
    }

    private static String detail(Optional<Problem> problem) {
        return problem.map(Problem::toString).orElse("it names no reason");
    }

    private OrderFailed failure(Exception failure, Duration retryAfter) {
        if (failure instanceof AcmeNetworkException) {
            return failure.getCause() instanceof SSLHandshakeException
                    ? new OrderFailed(Reason.UNTRUSTED, "the HTTPS of " + options.authority() + " is not trusted")
                    : new OrderFailed(Reason.UNREACHABLE, options.authority() + " does not answer", retryAfter);
        }
        return new OrderFailed(
                Reason.REFUSED,
                "the order at " + options.authority() + " has failed: " + failure.getMessage(),
                retryAfter);
    }

    /** A damaged key is replaced, which costs at most the open order. */
    private KeyPair accountKey() throws OrderFailed {
        try {
            return KeyPairUtils.readKeyPair(new StringReader(read(accountFile).orElse("")));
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
    static void store(Path file, String text) throws OrderFailed {
        try {
            PrivateFiles.createDirectory(file.resolveSibling(""));
            PrivateFiles.rewrite(file, text.getBytes(UTF_8));
        } catch (IOException e) {
            throw new OrderFailed(Reason.STORAGE, "'" + file + "' cannot be written: " + FileFailure.reason(e));
        }
    }

    /** Empty if the file is missing. */
    static Optional<String> read(Path file) throws OrderFailed {
        try {
            return Optional.of(
                    UTF_8.decode(ByteBuffer.wrap(Files.readAllBytes(file))).toString());
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        } catch (IOException e) {
            throw new OrderFailed(Reason.STORAGE, "'" + file + "' cannot be read: " + FileFailure.reason(e));
        }
    }

    private static SSLContext trusting(Path file) throws OrderFailed {
        try (InputStream pem = new ByteArrayInputStream(TextFile.bytes(file, ROOTS_BYTES_MAX))) {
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
