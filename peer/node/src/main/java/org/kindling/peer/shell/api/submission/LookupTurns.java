package org.kindling.peer.shell.api.submission;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.shell.api.answer.TransactionLookup;
import org.kindling.peer.shell.api.answer.TransactionLookup.Status;
import org.kindling.protocol.crypto.Hash;

/**
 * Looks up the transactions of one request, with one query of the index at a time. Used on the context of the request.
 *
 * <p>Rationale: an array may be longer than the queue of the index, and must leave room in it for other requests. A
 * query takes several ids, because adjacent ones are mostly in one block, which is then read once.
 */
final class LookupTurns {
    private static final int IDS_PER_QUERY = 64;

    private final TransactionLookup lookup;
    private final HttpServerResponse response;
    private final List<Asked> waiting = new ArrayList<>();
    private boolean isAsking;

    private record Asked(Hash id, Promise<Optional<Status>> status) {}

    LookupTurns(TransactionLookup lookup, HttpServerResponse response) {
        this.lookup = lookup;
        this.response = response;
    }

    /** As {@link TransactionLookup#of}, but may never complete once the response has ended. */
    Future<Optional<Status>> of(Hash id) {
        Promise<Optional<Status>> status = Promise.promise();
        waiting.add(new Asked(id, status));
        if (!isAsking) {
            ask();
        }
        return status.future();
    }

    private void ask() {
        isAsking = !waiting.isEmpty() && !response.ended();
        if (!isAsking) {
            return;
        }
        List<Asked> first = waiting.subList(0, Math.min(IDS_PER_QUERY, waiting.size()));
        List<Asked> turn = List.copyOf(first);
        first.clear();
        lookup.ofAll(turn.stream().map(Asked::id).toList()).onComplete(answered -> {
            for (Asked asked : turn) {
                asked.status().handle(answered.map(all -> Optional.ofNullable(all.get(asked.id()))));
            }
            ask();
        });
    }
}
