package org.kindling.peer.club.claims;

import io.vertx.core.Future;
import java.util.function.Function;
import org.kindling.peer.club.claims.step.ClaimSource;
import org.kindling.peer.club.claims.step.Submitter;
import org.kindling.peer.shell.ServiceHost;
import org.kindling.peer.shell.disk.IndexedRegister;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link Submitter} on the peer's event loop, until the timers of the services stop. */
public final class ClaimLoop<R, T> {
    private static final Logger LOG = LoggerFactory.getLogger(ClaimLoop.class);

    private final ServiceHost host;
    private final Submitter<R, T> submitter;
    private final Reader<R, T> register;
    private final long tickMillis;

    /** Runs a query of the register. */
    public interface Reader<R, T> {
        Future<Submitter.Listing<T>> read(Function<R, Submitter.Listing<T>> query);
    }

    public ClaimLoop(ServiceHost host, ClaimSource<R, T> source, IndexedRegister<R> register) {
        this(host, source, query -> host.read(register, query), Submitter.TICK_MILLIS);
    }

    public ClaimLoop(ServiceHost host, ClaimSource<R, T> source, Reader<R, T> register, long tickMillis) {
        this.host = host;
        this.submitter = new Submitter<>(source);
        this.register = register;
        this.tickMillis = tickMillis;
    }

    public void start() {
        host.timers().after(tickMillis, () -> look().onComplete(done -> start()));
    }

    /** Submits what is due now. */
    public Future<?> look() {
        return host.peer()
                .ask(view -> submitter.tick(host.nowMillis(), view))
                .compose(this::perform)
                .onFailure(error -> LOG.debug("no claims are made now: {}", error.toString()));
    }

    private Future<Void> perform(Submitter.Step<R, T> step) {
        if (step.query().isEmpty()) {
            return Future.join(step.claims().stream().map(host.peer()::submit).toList())
                    .mapEmpty();
        }
        return register.read(step.query().get())
                .compose(listing -> host.peer().ask(view -> submitter.listed(host.nowMillis(), view, listing)))
                .compose(this::perform);
    }
}
