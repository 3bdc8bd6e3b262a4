package org.kindling.client.internal;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.kindling.api.PeerRoutes;
import org.kindling.api.ledger.SubmitAllRequest;
import org.kindling.api.ledger.SubmitResult;
import org.kindling.client.http.RouteClient;
import org.kindling.client.http.UnreachableException;

/**
 * Submits the transactions of several threads in one request to {@link PeerRoutes#SUBMIT_NEXT}. A request leaves at
 * once if none is under way; what arrives meanwhile shares the next one. It has no thread and no timer.
 *
 * <p>A wallet is locked while it waits here, so two requests never have transactions of one key.
 */
public final class SharedRequests {
    /** Of the transactions of one thread. A request has at most twice as many, which fit into a body in Base64. */
    public static final int PART_BYTES_MAX = 160 << 10;

    /** So many threads get a second request, which the peer checks while it writes the first; see decision 42. */
    private static final int SECOND_REQUEST_PARTS = 8;

    private final RouteClient peer;
    private final Queue<Part> waiting = new ArrayDeque<>();
    private int underWay;

    /** @param replies completes without any if its thread is to send the next request */
    private record Part(List<InFlight> transactions, CompletableFuture<List<PeerReply>> replies) {}

    public SharedRequests(RouteClient peer) {
        this.peer = peer;
    }

    /** Submits once. An interruption does not end the wait, because other threads depend on this one. */
    List<PeerReply> submit(List<InFlight> transactions) {
        Part own = new Part(transactions, new CompletableFuture<>());
        synchronized (this) {
            waiting.add(own);
            chooseLeader();
        }
        List<PeerReply> replies = own.replies().join();
        return replies.isEmpty() ? lead() : replies;
    }

    /** The leader is the first that waits, and stays that until it has taken its parts. */
    private synchronized void chooseLeader() {
        boolean isDue = underWay == 0 ? !waiting.isEmpty() : underWay == 1 && waiting.size() >= SECOND_REQUEST_PARTS;
        if (isDue && waiting.element().replies().complete(List.of())) {
            underWay++;
        }
    }

    /** @return the replies of the first part */
    private List<PeerReply> lead() {
        List<Part> parts = take();
        List<InFlight> all = new ArrayList<>();
        parts.forEach(part -> all.addAll(part.transactions()));
        List<PeerReply> replies = send(all);
        synchronized (this) {
            underWay--;
            chooseLeader();
        }
        int from = 0;
        for (Part part : parts) {
            int to = from + part.transactions().size();
            part.replies().complete(replies.subList(from, to));
            from = to;
        }
        return replies.subList(0, parts.get(0).transactions().size());
    }

    private synchronized List<Part> take() {
        List<Part> parts = new ArrayList<>();
        int count = 0;
        int bytes = 0;
        while (!waiting.isEmpty()
                && bytes < PART_BYTES_MAX
                && count + waiting.element().transactions().size() <= SubmitAllRequest.TRANSACTIONS_MAX) {
            Part part = waiting.remove();
            parts.add(part);
            count += part.transactions().size();
            for (InFlight each : part.transactions()) {
                bytes += each.transaction().sizeBytes();
            }
        }
        return parts;
    }

    private List<PeerReply> send(List<InFlight> all) {
        boolean isInterrupted = Thread.interrupted();
        try {
            List<SubmitResult> results = peer.call(
                            PeerRoutes.SUBMIT_NEXT.at(),
                            new SubmitAllRequest(
                                    all.stream().map(InFlight::request).toList()))
                    .results();
            if (results.size() != all.size()) {
                throw new UnreachableException(
                        "the answer is not the one to this request", /* isUnsent= */ false, null);
            }
            List<PeerReply> replies = new ArrayList<>();
            for (int i = 0; i < all.size(); i++) {
                replies.add(PeerReply.of(all.get(i).transaction().id(), results.get(i)));
            }
            return replies;
        } catch (InterruptedIOException beforeSending) {
            return Collections.nCopies(all.size(), PeerReply.unknown(unanswered(beforeSending, /* isUnsent= */ true)));
        } catch (IOException e) {
            return Collections.nCopies(all.size(), PeerReply.unknown(e));
        } catch (RuntimeException | Error e) {
            return Collections.nCopies(all.size(), PeerReply.unknown(unanswered(e, /* isUnsent= */ false)));
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static UnreachableException unanswered(Throwable cause, boolean isUnsent) {
        return new UnreachableException("the request to the peer has failed: " + cause, isUnsent, cause);
    }
}
