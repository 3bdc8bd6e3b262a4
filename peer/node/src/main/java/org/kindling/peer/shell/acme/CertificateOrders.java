package org.kindling.peer.shell.acme;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.kindling.api.wallet.WalletsAnswer.Warning;
import org.kindling.tracker.tls.CertificateFiles;
import org.kindling.tracker.tls.CertifiedHosts;
import org.kindling.tracker.tls.RenewedCertificate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a valid certificate in a file that a {@link RenewedCertificate} reads. Confined to one event loop; the {@link
 * Renewal} has a thread of its own, because an order can take minutes.
 */
public final class CertificateOrders {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateOrders.class);

    private final Context loop;
    private final Renewal renewal;
    private final ExecutorService worker = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "kindling-acme");
        thread.setDaemon(true);
        return thread;
    });
    private boolean isBusy;
    private Optional<Warning> warning = Optional.empty();

    /**
     * @param port at which the server listens that uses the certificate
     * @param data the data directory of the peer
     */
    public CertificateOrders(Context loop, AcmeOptions options, int port, Path data) {
        this.loop = loop;
        this.renewal = new Renewal(
                options, port, data, InstantSource.system(), () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    /** One file for each name and authority, so that a change of either brings a new certificate. */
    public CertificateFiles files() {
        return new CertificateFiles(renewal.certificateFile(), renewal.certificateFile());
    }

    public ValidationKeys validation() {
        return renewal.validation();
    }

    /** Why the last order has failed. */
    public Optional<Warning> warning() {
        return warning;
    }

    public void orderIfDue(RenewedCertificate certificate) {
        if (isBusy || worker.isShutdown()) {
            return;
        }
        isBusy = true;
        Optional<CertifiedHosts> inUse = certificate.hosts();
        CompletableFuture<Renewal.Outcome> result = new CompletableFuture<>();
        worker.execute(() -> {
            try {
                result.complete(renewal.advance(inUse));
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException | LinkageError e) {
                result.completeExceptionally(e);
            }
        });
        Future.fromCompletionStage(result, loop)
                .onSuccess(outcome -> warning = outcome.warning())
                .onFailure(bug -> LOG.error("the order of a certificate has failed", bug))
                .compose(outcome -> outcome.isRenewed() ? certificate.renew() : Future.succeededFuture())
                .onComplete(used -> isBusy = false);
    }

    public void close() {
        worker.shutdownNow();
    }
}
