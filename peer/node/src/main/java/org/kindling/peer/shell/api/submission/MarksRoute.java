package org.kindling.peer.shell.api.submission;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.api.books.MarksAnswer;
import org.kindling.api.books.MarksAnswer.Entry;
import org.kindling.api.books.MarksAnswer.State;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.peer.boundary.Assurance;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.IndexAnswer;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.disk.Location;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.MarkUse;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;

/** Tells which transactions have used marks of an account. Only used marks cost a query of the index. */
public record MarksRoute(PeerAccess peer, FirstSync firstSync) {
    private static final int NOTARISATIONS_MAX = 16;

    /** What the peer knows between two steps. */
    private record Seen(Address account, Hash head, List<Hash> booked, List<Transaction> waiting, long nextNonce) {}

    public Future<MarksAnswer> marks(RoutingContext context, Visibility visibility) {
        String prefix = peer.spec().addressPrefix();
        Address account = Parameters.addresses(context, "account", prefix, 1).stream()
                .findFirst()
                .orElseThrow(() -> Parameters.bad("account", "name the address of the payer"));
        visibility.require(account);
        List<Hash> marks = Parameters.hashes(context, "marks", MarksAnswer.MARKS_MAX);
        List<Hash> sent = Parameters.hashes(context, "sent", MarksAnswer.MARKS_MAX);
        if (!peer.spec().voting().isOn()) {
            throw ApiError.NO_FINALITY.rejection();
        }
        return firstSync
                .await()
                .compose(heard -> peer.ask(view -> seen(view, account, marks)))
                .compose(seen -> cancelled(seen, sent)
                        .compose(cancelled -> booked(seen).map(booked -> answer(seen, marks, booked, cancelled))));
    }

    private MarksAnswer answer(Seen seen, List<Hash> marks, List<Entry> booked, List<Hash> cancelled) {
        Map<Hash, Entry> entries = new LinkedHashMap<>();
        marks.forEach(mark -> entries.put(mark, entry(mark, State.UNUSED, Optional.empty())));
        for (int i = seen.waiting().size() - 1; i >= 0 && booked.size() < marks.size(); i--) {
            Transaction waiting = seen.waiting().get(i);
            Payloads.mark(waiting.body().payload())
                    .filter(entries::containsKey)
                    .ifPresent(mark -> entries.put(mark, entry(mark, State.PENDING, Optional.of(waiting))));
        }
        booked.forEach(entry -> entries.put(entry.mark(), entry));
        boolean hasGap = !seen.waiting().isEmpty()
                && seen.waiting().get(seen.waiting().size() - 1).body().nonce() > seen.nextNonce();
        return new MarksAnswer(
                seen.account().text(peer.spec().addressPrefix()),
                Optional.of(seen.nextNonce()).filter(any -> hasGap),
                List.copyOf(entries.values()),
                Optional.of(cancelled).filter(ids -> !ids.isEmpty()));
    }

    /** A cancellation is the account's own notarisation of the id. After a failure, the id is still wanted. */
    private Future<List<Hash>> cancelled(Seen seen, List<Hash> sent) {
        if (sent.isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        return IndexAnswer.complete(
                peer,
                index -> sent.stream()
                        .filter(id -> Stream.concat(
                                        seen.waiting().stream(),
                                        index.notarisations(id, NOTARISATIONS_MAX).stream()
                                                .map(Location::transaction))
                                .anyMatch(other -> other.sender().equals(seen.account())
                                        && !other.body().isFailure()
                                        && other.body().payload().equals(new Payload.Notarisation(id))))
                        .toList(),
                (view, found) -> found.value());
    }

    private static Seen seen(PeerView view, Address account, List<Hash> marks) {
        StateView state = view::account;
        List<Hash> booked =
                marks.stream().filter(mark -> state.isBooked(account, mark)).toList();
        PeerView.Sync sync = view.sync();
        if (booked.size() < marks.size() && FirstSync.isBehind(view)) {
            throw ApiError.SYNCING.rejection(
                    sync.height().value(), sync.target().value());
        }
        return new Seen(account, view.head().block(), booked, view.waitingOf(account), view.nextNonce(account));
    }

    private Future<List<Entry>> booked(Seen seen) {
        if (seen.booked().isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        return IndexAnswer.complete(
                peer,
                index -> seen.booked().stream()
                        .map(mark -> index.withMark(seen.account(), mark))
                        .toList(),
                (view, found) -> IntStream.range(0, seen.booked().size())
                        .mapToObj(i -> booked(
                                view, seen, seen.booked().get(i), found.value().get(i)))
                        .toList());
    }

    private static Entry booked(PeerView view, Seen seen, Hash mark, List<Location> uses) {
        PeerView.Finality finality = view.finality();
        for (Location use : uses) {
            if (MarkUse.paidBy(use.transaction().body(), seen.account(), mark).isPresent()) {
                boolean isFinal = finality.assuranceAt(use.position().height()) == Assurance.FINAL;
                return entry(mark, isFinal ? State.FINAL : State.BOOKED, Optional.of(use.transaction()));
            }
        }
        StateView state = view::account;
        if (uses.stream()
                .flatMap(use -> Payloads.requests(use.transaction().body()).stream())
                .anyMatch(request -> request.from().equals(seen.account())
                        && request.once().equals(Optional.of(mark))
                        && state.progress(request).isCollectable())) {
            return entry(mark, State.AGREED, Optional.empty());
        }
        boolean isInherited = view.spec().inheritance().isPresent()
                && view.head().block().equals(seen.head())
                && view.stateAfter(finality.last().block())
                        .filter(last -> StateView.of(last::account).isBooked(seen.account(), mark))
                        .isPresent();
        return entry(mark, isInherited ? State.FINAL : State.BOOKED, Optional.empty());
    }

    private static Entry entry(Hash mark, State state, Optional<Transaction> transaction) {
        return new Entry(
                mark,
                state,
                transaction.map(Transaction::id),
                transaction.map(SubmitRequest::of).map(SubmitRequest::transaction));
    }
}
