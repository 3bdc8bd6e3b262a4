package org.kindling.peer.shell.acme;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.kindling.api.wallet.WalletsAnswer.Warning;
import org.kindling.peer.shell.acme.CertificateAuthority.Issued;
import org.kindling.protocol.crypto.Hash;
import org.kindling.tracker.tls.CertificateFiles;
import org.kindling.tracker.tls.RenewedCertificate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a valid certificate in a file that a {@link RenewedCertificate} reads. Confined to one event loop; each order
 * has a thread of its own, because it can take minutes.
 */
public final class CertificateOrders {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateOrders.class);

    private final Context loop;
    private final AcmeOptions options;
    private final Path file;
    private final ValidationKeys validation = new ValidationKeys();
    private final CertificateAuthority authority;
    private final OrderSchedule schedule = new OrderSchedule();
    private @Nullable Thread ordering;
    private Optional<Warning> warning = Optional.empty();

    /** Rationale: a full disk must not use up the certificates of the week. */
    private volatile @Nullable Issued unstored;

    /** @param data the data directory of the peer */
    public CertificateOrders(Context loop, AcmeOptions options, Path data) {
        String subject = options.authority() + " " + options.name();
        String tag = Hash.sha256(subject.getBytes(StandardCharsets.UTF_8)).hex().substring(0, 12);
        this.loop = loop;
        this.options = options;
        this.file = data.resolve("https").resolve("certificate-" + tag + ".pem");
        this.authority = new CertificateAuthority(options, file.resolveSibling("account.pem"), validation);
    }

    /** One file for each name and authority, so that a change of either brings a new certificate. */
    public CertificateFiles files() {
        return new CertificateFiles(file, file);
    }

    public ValidationKeys validation() {
        return validation;
    }

    /** Why the last order has failed. */
    public Optional<Warning> warning() {
        return warning;
    }

    /** @param port at which the server listens that uses the certificate */
    public void orderIfDue(RenewedCertificate certificate, int port) {
        if (ordering != null || !schedule.isDue(Instant.now(), certificate.hosts())) {
            return;
        }
        LOG.info("orders a certificate for {} from {}", options.name(), options.authority());
        CompletableFuture<Issued> result = new CompletableFuture<>();
        Thread thread = new Thread(() -> order(result), "kindling-acme");
        thread.setDaemon(true);
        ordering = thread;
        thread.start();
        Future.fromCompletionStage(result, loop)
                .onSuccess(issued -> {
                    warning = Optional.empty();
                    schedule.succeeded(Instant.now(), issued.lifetime());
                })
                .onFailure(failure -> failed(failure, certificate, port))
                .compose(issued -> certificate.renew())
                .onComplete(used -> ordering = null);
    }

    private void order(CompletableFuture<Issued> result) {
        try {
            Issued kept = unstored;
            Issued issued = kept == null ? authority.order() : kept;
            unstored = issued;
            CertificateAuthority.store(file, issued.pem());
            unstored = null;
            result.complete(issued);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (OrderFailed | RuntimeException | LinkageError e) {
            result.completeExceptionally(e);
        }
    }

    private void failed(Throwable cause, RenewedCertificate certificate, int port) {
        LOG.debug("the order has failed", cause);
        OrderFailed failure = cause instanceof OrderFailed known
                ? known
                : new OrderFailed(OrderFailed.Reason.REFUSED, "the order has failed: " + cause);
        schedule.failed(Instant.now(), failure);
        warning = Optional.of(new Warning(
                String.valueOf(failure.getMessage()),
                remedy(failure, port) + "; the peer tries again at "
                        + schedule.next(certificate.hosts()).truncatedTo(ChronoUnit.SECONDS) + ", or when it starts"));
    }

    private String remedy(OrderFailed failure, int port) {
        return switch (failure.reason()) {
            case UNREACHABLE -> "check the connection to the internet, and --https-authority";
            case UNTRUSTED ->
                "check the clock of this machine; for an authority of your own, name its root with --https-authority-root FILE";
            case NOT_VALIDATED ->
                options.name() + " must lead to this machine, and its TCP port " + AcmeOptions.PORT + " must be "
                        + (port == AcmeOptions.PORT ? "open in the firewall" : "forwarded to port " + port);
            case REFUSED -> "check --https and --https-authority";
            case STORAGE -> "free some disk space, or correct the permissions";
        };
    }

    public void close() {
        if (ordering != null) {
            ordering.interrupt();
        }
    }
}
