package org.kindling.peer.club.tabs;

import io.vertx.core.Future;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.club.claims.ClaimLoop;
import org.kindling.peer.club.tabs.step.RentCheques;
import org.kindling.peer.club.tabs.step.RentClaims;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.disk.log.SmallFile;
import org.kindling.protocol.file.FileStep;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Keeps the {@link RentCheques} of this peer on disk, and has them settled. Confined to the peer's event loop. */
final class RentTill {
    private static final Logger LOG = LoggerFactory.getLogger(RentTill.class);

    /** Also bounds the signatures that a link can make this peer check. */
    private static final long PAUSE_MILLIS = 1_000;

    private static final long LOOK_MILLIS = 60_000;

    private final ServiceHost host;
    private final SmallFile file;
    private final ClaimLoop<RentCheques, RentCheques.Kept> claims;
    private RentCheques cheques = RentCheques.NONE;

    /** The end of all that was begun; one change happens at a time. */
    private Future<?> work = Future.succeededFuture();

    private boolean isStopped;

    RentTill(ServiceHost host) {
        this.host = host;
        this.file = host.files().apply(RentCheques.FILE);
        this.claims = new ClaimLoop<>(
                host, new RentClaims(), query -> forgetEnded().map(done -> query.apply(cheques)), LOOK_MILLIS);
    }

    void start() {
        work = host.work(this::read).map(stored -> cheques = stored);
        claims.start();
        collect();
    }

    /** Completes when the disk is no longer used. */
    Future<?> stop() {
        isStopped = true;
        return work;
    }

    private RentCheques read() {
        return RentCheques.decode(
                file.read().orElseGet(() -> new byte[0]),
                () -> LOG.warn("'{}' is damaged; the next cheque of each payer replaces it", file.path()));
    }

    private void collect() {
        host.peer().files(new FileRequest.Collect()).onSuccess(reply -> {
            if (reply instanceof FileReply.Cheques arrived) {
                keep(arrived.received()).onComplete(done -> {
                    claims.look();
                    host.timers().after(PAUSE_MILLIS, this::collect);
                });
            }
        });
    }

    private Future<?> keep(List<FileStep.Rent> received) {
        return change(known -> host.peer()
                .ask(view -> RentCheques.offers(view, received))
                .compose(offers -> host.work(() -> known.with(offers, host.nowMillis()))));
    }

    private Future<?> forgetEnded() {
        return change(known -> host.peer().ask(view -> known.withoutEnded(view::account, host.nowMillis())));
    }

    private Future<?> change(Function<RentCheques, Future<RentCheques>> change) {
        work = work.transform(before -> isStopped
                        ? Future.succeededFuture()
                        : change.apply(cheques).compose(this::store))
                .onFailure(error -> LOG.atLevel(error instanceof IOException ? Level.WARN : Level.DEBUG)
                        .log("rent is not stored now: {}", error.toString()))
                .otherwiseEmpty();
        return work;
    }

    private Future<RentCheques> store(RentCheques next) {
        if (next.equals(cheques)) {
            return Future.succeededFuture(next);
        }
        // If the disk fails, the cheques are still settled while the peer runs.
        cheques = next;
        return host.work(() -> {
            file.write(next.encoded());
            return next;
        });
    }
}
