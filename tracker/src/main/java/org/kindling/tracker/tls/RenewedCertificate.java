package org.kindling.tracker.tls;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;
import org.kindling.tracker.tls.ServerCertificate.Content;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate of a running HTTPS server, replaced when its files change. New connections use the new one; an
 * invalid one never replaces a valid one.
 *
 * <p>Files are read on a worker thread, everything else runs on the context of the server.
 */
public final class RenewedCertificate {
    private static final Logger LOG = LoggerFactory.getLogger(RenewedCertificate.class);

    /** Rationale: reading two small files costs nothing, and works with links and all file systems. */
    private static final long LOOK_MILLIS = 10_000;

    private final Vertx vertx;
    private final CertificateFiles files;
    private final InstantSource clock;
    private final UnaryOperator<X509KeyManager> keys;
    private final boolean isRequired;
    private final long timer;
    private Optional<ServerCertificate> current = Optional.empty();
    private @Nullable HttpServer server;
    private boolean isConfigured;
    private boolean usesAlpn;
    private Optional<Throwable> failure = Optional.empty();
    private String loggedFailure = "";
    private boolean hasWarnedOfEnd;

    private RenewedCertificate(
            Vertx vertx,
            CertificateFiles files,
            InstantSource clock,
            UnaryOperator<X509KeyManager> keys,
            boolean isRequired) {
        this.vertx = vertx;
        this.files = files;
        this.clock = clock;
        this.keys = keys;
        this.isRequired = isRequired;
        this.timer = vertx.setPeriodic(LOOK_MILLIS, look -> watch());
    }

    /** Reads the files; fails with {@link InvalidCertificate} if they cannot be used. Logs later problems. */
    public static Future<RenewedCertificate> open(Vertx vertx, CertificateFiles files, InstantSource clock) {
        RenewedCertificate opened = new RenewedCertificate(vertx, files, clock, UnaryOperator.identity(), true);
        return opened.renew().map(opened).onFailure(invalid -> opened.close());
    }

    /**
     * Reads the files, and never fails: without a certificate all handshakes fail until there is one, and one that is
     * not valid by this clock is used for lack of a better one. The caller reports {@link #failure} and the dates.
     *
     * @param keys may add further keys to those of the certificate
     */
    public static Future<RenewedCertificate> openOrAwait(
            Vertx vertx, CertificateFiles files, InstantSource clock, UnaryOperator<X509KeyManager> keys) {
        RenewedCertificate opened = new RenewedCertificate(vertx, files, clock, keys, false);
        return opened.renew().map(opened).otherwise(opened);
    }

    /** Has a server that is about to be created use the certificate. */
    public void configure(HttpServerOptions options) {
        isConfigured = true;
        usesAlpn = options.isUseAlpn();
        options.setSsl(true)
                .setKeyCertOptions(wrapped(current.map(ServerCertificate::keys).orElseGet(ServerCertificate::noKeys)));
    }

    private KeyCertOptions wrapped(X509KeyManager own) {
        return KeyCertOptions.wrap(keys.apply(own));
    }

    /** Has the server use later certificates. */
    public void renewIn(HttpServer running) {
        server = running;
    }

    /** A host name for which the certificate is valid. */
    public Optional<String> name() {
        return hosts().flatMap(CertifiedHosts::name);
    }

    /** Of the certificate in use. */
    public Optional<CertifiedHosts> hosts() {
        return current.map(ServerCertificate::hosts);
    }

    /** Why the present content of the files is not used. */
    public Optional<String> failure() {
        return failure.map(Throwable::getMessage);
    }

    /** Whether the reason is that only one file is named, and that it lacks the key. */
    public boolean isKeyUnnamed() {
        return failure.filter(reason -> reason instanceof InvalidCertificate invalid && invalid.isKeyUnnamed())
                .isPresent();
    }

    /**
     * Reads the files now.
     *
     * @return a description of the certificate in use; fails with {@link InvalidCertificate} if the old one stays
     */
    public Future<String> renew() {
        Optional<ServerCertificate> known = current;
        return vertx.executeBlocking(() -> read(known))
                .compose(next -> use(next).map(next.hosts()))
                .onComplete(used -> failure = Optional.ofNullable(used.cause()))
                .map(used -> "the certificate of " + subject(used) + " is valid until " + used.until());
    }

    private ServerCertificate read(Optional<ServerCertificate> known) throws InvalidCertificate {
        Content content = Content.of(files);
        if (known.isPresent() && content.equals(known.get().content())) {
            return known.get();
        }
        Instant now = clock.instant();
        boolean mustBeValid =
                isRequired || known.filter(old -> old.hosts().isValid(now)).isPresent();
        return ServerCertificate.of(vertx, files, content, Optional.of(now).filter(any -> mustBeValid));
    }

    private Future<?> use(ServerCertificate next) {
        HttpServer running = server;
        if (!isConfigured) {
            current = Optional.of(next);
        }
        if (running == null || current.map(ServerCertificate::content).equals(Optional.of(next.content()))) {
            return Future.succeededFuture();
        }
        return running.updateSSLOptions(new ServerSSLOptions()
                        .setKeyCertOptions(wrapped(next.keys()))
                        .setUseAlpn(usesAlpn))
                .onSuccess(updated -> {
                    current = Optional.of(next);
                    hasWarnedOfEnd = false;
                    LOG.info(
                            "uses the new certificate of {}, valid until {}",
                            subject(next.hosts()),
                            next.hosts().until());
                });
    }

    private static String subject(CertifiedHosts hosts) {
        return hosts.preferring("").orElse("this server");
    }

    private void watch() {
        Future<String> renewed = renew();
        if (!isRequired) {
            return;
        }
        renewed.onSuccess(same -> loggedFailure = "").onFailure(invalid -> {
            String reason = String.valueOf(invalid.getMessage());
            if (!reason.equals(loggedFailure)) {
                loggedFailure = reason;
                hosts().ifPresent(
                                old -> LOG.warn("keeps the old certificate, valid until {}: {}", old.until(), reason));
            }
        });
        List<String> warnings = warnings(clock.instant());
        if (!hasWarnedOfEnd && !warnings.isEmpty()) {
            hasWarnedOfEnd = true;
            warnings.forEach(LOG::warn);
        }
    }

    /** What the operator should correct. */
    public List<String> warnings(Instant now) {
        return hosts().filter(own -> own.isNearEnd(now)).stream()
                .map(own -> "The TLS certificate " + (now.isAfter(own.until()) ? "expired at " : "expires at ")
                        + own.until() + " and has not been renewed.")
                .toList();
    }

    public void close() {
        vertx.cancelTimer(timer);
    }
}
