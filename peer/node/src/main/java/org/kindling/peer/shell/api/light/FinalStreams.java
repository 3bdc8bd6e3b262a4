package org.kindling.peer.shell.api.light;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.json.Json;
import org.kindling.api.wallet.Cursor;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.http.EventReaders;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.ApiReply;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.answer.LedgerAnswers;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;

/**
 * Streams final transactions as server-sent events. Confined to one event loop.
 *
 * <p>Every client reads from the index at its own cursor, so it misses nothing and a slow one costs no memory. Clients
 * take turns, one query at a time; new blocks are read once, and wake only the clients that they concern.
 */
public final class FinalStreams {
    private static final int ADDRESSES_MAX = 16;
    private static final int PER_CONNECTION_MAX = 8;
    private static final int NEW_BLOCKS_MAX = 16;
    private static final long RETRY_MILLIS = 250;
    private static final long KEEP_ALIVE_MILLIS = 10_000;

    /** How long the status may wait for the first transaction of a stream; clients wait 6 s for it. */
    private static final long STATUS_MILLIS = 4_000;

    private final Vertx vertx;
    private final PeerAccess peer;
    private final Consumer<HttpConnection> listens;
    private final PeerAccess.Subscription subscription;
    private final long keepAlive;
    private final Set<Reader> readers = new LinkedHashSet<>();
    private final Set<Reader> due = new LinkedHashSet<>();

    /** The last final block. */
    private Last last = new Last(0, Hash.ZERO);

    /** Each reader that is neither due nor waiting for its socket has everything up to this height. */
    private long announced;

    private boolean isReading;

    private record Last(long height, Hash block) {}

    private static final class Reader {
        private final RoutingContext context;
        private final HttpConnection connection;
        private final HttpServerResponse response;
        private final FinalScan scan;
        private final Supplier<Future<Optional<Visibility>>> visibility;
        private Cursor cursor;
        private boolean hasPosition;

        Reader(
                RoutingContext context,
                FinalScan scan,
                Supplier<Future<Optional<Visibility>>> visibility,
                Cursor cursor) {
            this.context = context;
            this.connection = context.request().connection();
            this.response = context.response();
            this.scan = scan;
            this.visibility = visibility;
            this.cursor = cursor;
        }

        /** Sends the status, unless that is done. */
        void begin() {
            if (!response.headWritten() && !response.closed()) {
                EventReaders.asStream(response);
                response.setChunked(true).write(": final transactions\n\n");
            }
        }
    }

    /** @param listens receives connections that will send no further requests */
    public FinalStreams(Vertx vertx, PeerAccess peer, Context loop, Consumer<HttpConnection> listens) {
        this.vertx = vertx;
        this.peer = peer;
        this.listens = listens;
        this.subscription = peer.listen(fact -> {
            if (fact instanceof VotingFact.Finalised made) {
                loop.runOnContext(now -> finalised(new Last(made.height().value(), made.block())));
            }
        });
        this.keepAlive = vertx.setPeriodic(KEEP_ALIVE_MILLIS, timer -> loop.runOnContext(now -> keepAlive()));
    }

    /** The addresses to which a request narrows its stream. */
    public List<Address> addresses(RoutingContext context) {
        return Parameters.addresses(context, "address", peer.spec().addressPrefix(), ADDRESSES_MAX);
    }

    /** A stream of the operator's API. */
    public void open(RoutingContext context) {
        open(context, /* isPublic= */ false, () -> Future.succeededFuture(Optional.of(Visibility.ALL)));
    }

    /**
     * A stream of the public listener.
     *
     * @param visibility asked before each batch, so that the stream follows roles and settings; empty ends it
     */
    public void open(RoutingContext context, Supplier<Future<Optional<Visibility>>> visibility) {
        open(context, /* isPublic= */ true, visibility);
    }

    private void open(RoutingContext context, boolean isPublic, Supplier<Future<Optional<Visibility>>> visibility) {
        FinalScan scan = new FinalScan(
                new LedgerAnswers(peer.spec()),
                Set.copyOf(addresses(context)),
                Parameters.words(context, "kind").stream()
                        .map(FinalStreams::kind)
                        .collect(Collectors.toSet()),
                StreamClient.of(context, isPublic));
        Optional<Cursor> after = Optional.ofNullable(context.request().getHeader("Last-Event-ID"))
                .or(() -> Optional.ofNullable(context.queryParams().get("after")))
                .map(text -> Cursor.parse(text)
                        .orElseThrow(() -> Parameters.bad(
                                "after",
                                "'" + Problem.printable(text)
                                        + "' is not the id of an event, such as 120.3, nor a height")));
        if (!peer.spec().voting().isOn()) {
            throw ApiError.NO_FINALITY.rejection();
        }
        peer.ask(view -> {
                    IndexAnswer.missing(view).ifPresent(gap -> {
                        throw gap;
                    });
                    after.ifPresent(cursor -> requireOwn(cursor, view));
                    return new Last(
                            view.finality().lastHeight().value(),
                            view.finality().last().block());
                })
                .onFailure(error -> ApiReply.failure(context, error))
                .onSuccess(now -> {
                    finalised(now);
                    start(context, new Reader(context, scan, visibility, after.orElse(Cursor.endOf(now.height()))));
                });
    }

    /** Rationale: with a cursor from before a fork, a shop would miss all payments up to that height in silence. */
    private static void requireOwn(Cursor cursor, PeerView view) {
        long newest = view.links().stream()
                .mapToLong(link -> link.height().value())
                .reduce(view.sync().target().value(), Math::max);
        if (view.spec().inheritance().isPresent() && cursor.height() > newest) {
            throw Parameters.bad(
                    "after",
                    "this fork has " + newest + " blocks as far as this peer knows; if the cursor " + cursor
                            + " is of the network before it, begin with after=0; else wait until the peer has caught up");
        }
    }

    private static FinalEvent.Kind kind(String word) {
        return Stream.of(FinalEvent.Kind.values())
                .filter(kind -> Slug.of(kind).equals(word))
                .findFirst()
                .orElseThrow(() -> Parameters.bad(
                        "kind",
                        "the kinds are "
                                + Stream.of(FinalEvent.Kind.values())
                                        .map(Slug::of)
                                        .collect(Collectors.joining(", "))));
    }

    private void start(RoutingContext context, Reader reader) {
        if (reader.response.closed()) {
            return;
        }
        if (connections().filter(reader.connection::equals).count() >= PER_CONNECTION_MAX) {
            new Problem(429, "too-many-requests", "Too many requests", "close other streams of this connection")
                    .answer(context);
            return;
        }
        if (context.request().method().equals(HttpMethod.HEAD)) {
            EventReaders.asStream(reader.response);
            reader.response.end();
            return;
        }
        listens.accept(reader.connection);
        if (reader.scan.client().ofUnprovable() == StreamClient.Delivery.REFUSE) {
            // Only a status makes such a client stop with an error.
            vertx.setTimer(STATUS_MILLIS, timer -> reader.begin());
        } else {
            reader.begin();
        }
        reader.response.closeHandler(closed -> remove(reader));
        reader.response.drainHandler(drained -> wake(reader));
        announced = readers.isEmpty() ? last.height() : announced;
        readers.add(reader);
        wake(reader);
    }

    /** The connection of each stream; with HTTP/2 several streams share one. */
    public Stream<HttpConnection> connections() {
        return readers.stream().map(reader -> reader.connection);
    }

    private void remove(Reader reader) {
        readers.remove(reader);
        due.remove(reader);
    }

    private void wake(Reader reader) {
        if (readers.contains(reader)) {
            due.add(reader);
            next();
        }
    }

    private void finalised(Last block) {
        last = block.height() >= last.height() ? block : last;
        next();
    }

    private void next() {
        if (isReading || readers.isEmpty() || announced >= last.height() && due.isEmpty()) {
            return;
        }
        isReading = true;
        Future<Boolean> read = announced < last.height()
                ? announce(last)
                : serve(due.iterator().next(), last);
        read.otherwise(false).onSuccess(hasWorked -> {
            if (hasWorked) {
                resume();
            } else {
                vertx.setTimer(RETRY_MILLIS, timer -> resume());
            }
        });
    }

    private void resume() {
        isReading = false;
        next();
    }

    private Future<Boolean> announce(Last until) {
        long above = announced;
        if (until.height() - above > NEW_BLOCKS_MAX) {
            announced = until.height();
            due.addAll(readers);
            return Future.succeededFuture(true);
        }
        return ask(until, index -> FinalScan.touched(index, above, until.height()))
                .map(touched -> {
                    // Without an answer every reader looks for itself.
                    readers.stream()
                            .filter(reader -> touched.map(reader.scan::concerns).orElse(true))
                            .forEach(due::add);
                    announced = Math.max(announced, until.height());
                    return true;
                });
    }

    private Future<Boolean> serve(Reader reader, Last until) {
        due.remove(reader);
        if (reader.response.writeQueueFull()) {
            return Future.succeededFuture(true);
        }
        Cursor after = reader.cursor;
        return reader.visibility
                .get()
                .compose(visibility -> {
                    // Otherwise a reader that has lost access to an account would wait for its payments in vain.
                    if (visibility.isEmpty()
                            || !reader.scan.addresses().stream().allMatch(visibility.get()::shows)) {
                        reader.begin();
                        remove(reader);
                        reader.response.end();
                        return Future.succeededFuture(Optional.of(new FinalScan.Batch(List.of(), after)));
                    }
                    return ask(until, index -> reader.scan.read(index, after, until.height(), visibility.get()));
                })
                .otherwise(Optional.empty())
                .map(batch -> {
                    if (readers.contains(reader)) {
                        batch.ifPresentOrElse(read -> send(reader, read, until), () -> due.add(reader));
                    }
                    return batch.isPresent();
                });
    }

    /** Empty while the index lacks the block. */
    private <T> Future<Optional<T>> ask(Last until, Function<Index, Optional<T>> query) {
        return peer.askIndex(index ->
                index.contains(Height.of(until.height()), until.block()) ? query.apply(index) : Optional.empty());
    }

    private void send(Reader reader, FinalScan.Batch batch, Last until) {
        StringBuilder text = new StringBuilder();
        batch.events().forEach(event -> append(text, "transaction", event));
        reader.cursor = batch.end();
        boolean isBehind = batch.end().nextHeight() <= until.height();
        if (isBehind) {
            due.add(reader);
        }
        if (!text.isEmpty() || !reader.hasPosition && (!isBehind || reader.response.headWritten())) {
            reader.begin();
            reader.hasPosition = true;
            append(text, "position", FinalEvent.position(batch.end()));
            reader.response.write(text.toString());
        }
        batch.refused().ifPresent(payment -> refuse(reader, payment));
    }

    private void refuse(Reader reader, Cursor payment) {
        remove(reader);
        if (reader.response.headWritten()) {
            reader.response.end();
        } else {
            ApiReply.failure(reader.context, ApiError.UNPROVABLE_PAYMENT.rejection(payment.toString()));
        }
    }

    private static void append(StringBuilder text, String name, FinalEvent event) {
        text.append("id: ")
                .append(event.cursor())
                .append("\nevent: ")
                .append(name)
                .append("\ndata: ")
                .append(Json.write(event))
                .append("\n\n");
    }

    private void keepAlive() {
        List.copyOf(readers).stream()
                .filter(reader -> reader.response.headWritten() && !reader.response.writeQueueFull())
                .forEach(reader -> reader.response.write(":\n\n"));
    }

    /** Ends the subscription to facts. */
    public void close() {
        subscription.cancel();
        vertx.cancelTimer(keepAlive);
    }
}
