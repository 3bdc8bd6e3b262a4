package org.kindling.peer.shell.rent;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.files.PrivateFiles;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Keeps the cheques that this peer gets for holding files, and settles them. Confined to the peer's event loop.
 *
 * <p>Rationale: it is no till of the client library, because it sells nothing and has the ledger at hand. It keeps the
 * highest true cheque of each open tab, so lost, repeated and reordered ones do no harm.
 */
public final class RentTill {

    private static final Logger LOG = LoggerFactory.getLogger(RentTill.class);

    /** Also bounds the signatures that a link can make this peer check. */
    private static final long PAUSE_MILLIS = 1_000;

    private static final long LOOK_MILLIS = 60_000;

    private final Vertx vertx;
    private final Peer peer;
    private final RentCheques cheques;
    private final LongSupplier nowMillis;

    /** The end of all that was begun; one thing happens at a time. */
    private Future<?> work = Future.succeededFuture();

    private long timer = -1;
    private boolean isStopped;

    /** Runs a query between two steps of the core. */
    public interface Questions {
        <T> Future<T> ask(Function<PeerView, T> question);
    }

    /** What the till needs of its peer. */
    public record Peer(
            Questions questions,
            Function<FileRequest, Future<FileReply>> files,
            Function<Transaction, Future<Verdict>> submit) {}

    /** @param directory the data directory */
    public RentTill(Vertx vertx, Peer peer, Path directory, LongSupplier nowMillis) {
        this.vertx = vertx;
        this.peer = peer;
        this.cheques = new RentCheques(directory);
        this.nowMillis = nowMillis;
    }

    public void start() {
        then(() -> onDisk(cheques::read));
        timer = vertx.setPeriodic(LOOK_MILLIS, due -> then(this::settle));
        collect();
    }

    /** Completes when the disk is no longer used. */
    public Future<?> close() {
        isStopped = true;
        vertx.cancelTimer(timer);
        return work;
    }

    private void collect() {
        peer.files().apply(new FileRequest.Collect()).onSuccess(reply -> {
            if (reply instanceof FileReply.Cheques arrived) {
                then(() -> keep(arrived.received()).compose(kept -> settle()));
                work.onComplete(done -> vertx.setTimer(PAUSE_MILLIS, due -> collect()));
            }
        });
    }

    private void then(Supplier<Future<?>> step) {
        work = work.compose(before ->
                        isStopped ? Future.succeededFuture() : step.get().mapEmpty())
                .onFailure(error -> LOG.atLevel(error instanceof IOException ? Level.WARN : Level.DEBUG)
                        .log("rent is not stored or settled now: {}", error.toString()))
                .otherwiseEmpty();
    }

    private Future<?> keep(List<FileStep.Rent> received) {
        return peer.questions()
                .ask(view -> received.stream()
                        .distinct()
                        .filter(rent -> isForThisPeer(view, rent.tab()))
                        .collect(Collectors.toMap(
                                Function.identity(),
                                rent -> StateView.of(view::account)
                                        .tab(rent.tab().pledge())
                                        .paid())))
                .compose(own -> onDisk(() -> cheques.keep(own, nowMillis.getAsLong())));
    }

    private static boolean isForThisPeer(PeerView view, Tab tab) {
        PublicKey node = view.self().content().key();
        return isOpen(view, tab)
                && Stream.concat(Stream.of(node), view.presence(node).carries().stream())
                        .map(Address::of)
                        .anyMatch(tab.payee()::equals);
    }

    private static boolean isOpen(PeerView view, Tab tab) {
        return StateView.of(view::account).tab(tab.pledge()).stage() == Tab.Stage.OPEN;
    }

    private Future<?> settle() {
        List<RentCheques.Kept> kept = cheques.all();
        if (kept.isEmpty()) {
            return Future.succeededFuture();
        }
        long now = nowMillis.getAsLong();
        return peer.questions()
                .ask(view -> view.sync().isCaughtUp() ? Chores.of(view, kept, now) : new Chores(List.of(), List.of()))
                .compose(chores -> {
                    // A verdict may wait for the disk, and a refused claim is made again at the next look.
                    chores.claims()
                            .forEach(claim -> peer.submit()
                                    .apply(claim)
                                    .onFailure(error -> LOG.debug("rent is not settled now: {}", error.toString())));
                    return onDisk(() -> cheques.forget(chores.ended()));
                });
    }

    /** @param ended tabs that can pay nothing more */
    private record Chores(List<Transaction> claims, List<Tab> ended) {
        static Chores of(PeerView view, List<RentCheques.Kept> kept, long nowMillis) {
            StateView state = view::account;
            return new Chores(
                    kept.stream()
                            .flatMap(each -> each.due(state.tab(each.tab().pledge()), nowMillis).stream())
                            .flatMap(claim -> PledgeClaims.next(view, claim, nowMillis).stream())
                            .toList(),
                    kept.stream()
                            .map(RentCheques.Kept::tab)
                            .filter(tab -> !isOpen(view, tab) && nowMillis > tab.untilMillis() + tab.noticeMillis())
                            .toList());
        }
    }

    private Future<?> onDisk(PrivateFiles.Writing task) {
        return vertx.executeBlocking(
                () -> {
                    task.run();
                    return task;
                },
                false);
    }
}
