package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.net.ssl.X509KeyManager;
import org.kindling.api.wallet.WalletsAnswer.Warning;
import org.kindling.http.ApiHttp;
import org.kindling.peer.shell.acme.CertificateOrders;
import org.kindling.peer.shell.acme.ValidationKeys;
import org.kindling.tracker.tls.CertificateFiles;
import org.kindling.tracker.tls.CertifiedHosts;
import org.kindling.tracker.tls.RenewedCertificate;

/**
 * TLS and HTTP/2 of the public listener, with the operator's certificate or an ordered one. Confined to one event loop.
 *
 * <p>The listener also starts without a valid certificate. Rationale: the peer may be the only validator.
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
final class PublicTls {
    /** Requests at a time on one connection of HTTP/2. */
    static final int STREAMS_MAX = 32;

    private final RenewedCertificate certificate;
    private final Optional<CertificateOrders> orders;

    private PublicTls(RenewedCertificate certificate, Optional<CertificateOrders> orders) {
        this.certificate = certificate;
        this.orders = orders;
    }

    /** Empty for plain HTTP. */
    static Future<Optional<PublicTls>> open(Context loop, PublicOptions options, Path data) {
        Optional<CertificateOrders> orders =
                options.acme().map(acme -> new CertificateOrders(loop, acme, options.port(), data));
        Optional<CertificateFiles> files = orders.map(CertificateOrders::files).or(options::certificate);
        if (files.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        UnaryOperator<X509KeyManager> keys =
                usual -> orders.map(own -> own.validation().beside(usual)).orElse(usual);
        return RenewedCertificate.openOrAwait(loop.owner(), files.get(), InstantSource.system(), keys)
                .compose(certificate -> {
                    if (orders.isEmpty() && certificate.isKeyUnnamed()) {
                        certificate.close();
                        return Future.failedFuture("'" + files.get().key()
                                + "' has a certificate but no private key; name the file with the key, such as"
                                + " privkey.pem, with --public-certificate-key FILE");
                    }
                    return Future.succeededFuture(Optional.of(new PublicTls(certificate, orders)));
                });
    }

    void configure(HttpServerOptions http) {
        http.setUseAlpn(true)
                .setInitialSettings(new Http2Settings(http.getInitialSettings())
                        .setMaxConcurrentStreams(STREAMS_MAX)
                        .setMaxHeaderListSize(ApiHttp.HEADER_BYTES_MAX));
        if (orders.isPresent()) {
            http.setSslEngineOptions(ValidationKeys.engine());
        }
        certificate.configure(http);
    }

    void renewIn(HttpServer server) {
        certificate.renewIn(server);
    }

    void orderIfDue() {
        orders.ifPresent(own -> own.orderIfDue(certificate));
    }

    /** Empty without a certificate. */
    Optional<CertifiedHosts> hosts() {
        return certificate.hosts();
    }

    Optional<Warning> warning(Instant now) {
        Optional<Warning> cause = orders.isPresent()
                ? orders.get().warning()
                : certificate
                        .failure()
                        .map(words -> new Warning(words, "correct the files; the peer reads them again by itself"));
        Optional<CertifiedHosts> inUse = hosts();
        if (inUse.isEmpty()) {
            return cause.map(warning -> after("phones cannot connect without a certificate", warning));
        }
        CertifiedHosts own = inUse.get();
        if (now.isBefore(own.from())) {
            return Optional.of(new Warning(
                    "the certificate is valid only from " + own.from() + " on", "check the clock of this machine"));
        }
        String end = now.isAfter(own.until())
                ? "phones cannot connect, because the certificate expired at " + own.until()
                : "the certificate expires at " + own.until();
        if (orders.isEmpty() && own.isNearEnd(now)) {
            String remedy = "renew it, and the peer reads it by itself; or use --https NAME instead";
            return Optional.of(new Warning(end, remedy));
        }
        return cause.map(warning -> after(end, warning));
    }

    private static Warning after(String effect, Warning cause) {
        return new Warning(effect + ": " + cause.words(), cause.remedy());
    }

    void close() {
        orders.ifPresent(CertificateOrders::close);
        certificate.close();
    }
}
