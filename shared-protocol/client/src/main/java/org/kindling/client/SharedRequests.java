package org.kindling.client;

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
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.api.ledger.SubmitResult;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.UnreachableException;
import org.kindling.protocol.ledger.Transaction;

/**
 * Submits the transactions of several threads in one request to {@link PeerRoutes#SUBMIT_NEXT}. A request leaves at
 * once if none is under way; what arrives meanwhile shares the next one. It has no thread and no timer.
 */
final class SharedRequests {
    /** Of the transactions of one thread. A request has at most twice as many, which fit into a body in Base64. */
    static final int PART_BYTES_MAX = 160 << 10;

    private final PeerClient peer;
    private final Queue<Part> waiting = new ArrayDeque<>();
    private boolean isSending;

    /** The answer for one transaction. */
    @FunctionalInterface
    interface Outcome {
        /** @throws IOException as {@link PeerClient#submit} */
        SubmitAnswer answer() throws IOException;
    }

    /** @param outcomes completes without any if its thread is to send the next request */
    private record Part(List<Transaction> transactions, CompletableFuture<List<Outcome>> outcomes) {}

    SharedRequests(PeerClient peer) {
        this.peer = peer;
    }

    /** Submits once. An interruption does not end the wait, because other threads depend on this one. */
    List<Outcome> submit(List<Transaction> transactions) {
        Part own = new Part(transactions, new CompletableFuture<>());
        synchronized (this) {
            waiting.add(own);
            if (!isSending) {
                isSending = true;
                own.outcomes().complete(List.of());
            }
        }
        List<Outcome> outcomes = own.outcomes().join();
        return outcomes.isEmpty() ? lead() : outcomes;
    }

    /** @return the outcomes of the first part */
    private List<Outcome> lead() {
        List<Part> parts = take();
        List<Transaction> all = new ArrayList<>();
        parts.forEach(part -> all.addAll(part.transactions()));
        List<Outcome> outcomes = send(all);
        synchronized (this) {
            isSending = !waiting.isEmpty();
            if (isSending) {
                waiting.element().outcomes().complete(List.of());
            }
        }
        int from = 0;
        for (Part part : parts) {
            int to = from + part.transactions().size();
            part.outcomes().complete(outcomes.subList(from, to));
            from = to;
        }
        return outcomes.subList(0, parts.get(0).transactions().size());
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
            for (Transaction transaction : part.transactions()) {
                bytes += transaction.sizeBytes();
            }
        }
        return parts;
    }

    private List<Outcome> send(List<Transaction> all) {
        boolean isInterrupted = Thread.interrupted();
        try {
            List<SubmitResult> results = peer.call(
                            PeerRoutes.SUBMIT_NEXT.at(),
                            new SubmitAllRequest(
                                    all.stream().map(SubmitRequest::of).toList()))
                    .results();
            List<Outcome> outcomes = new ArrayList<>();
            for (int i = 0; i < all.size(); i++) {
                outcomes.add(outcome(all.get(i), results.get(i)));
            }
            return outcomes;
        } catch (InterruptedIOException beforeSending) {
            return Collections.nCopies(all.size(), failed(unanswered(beforeSending, /* isUnsent= */ true)));
        } catch (IOException e) {
            return Collections.nCopies(all.size(), failed(e));
        } catch (RuntimeException | Error e) {
            return Collections.nCopies(all.size(), failed(unanswered(e, /* isUnsent= */ false)));
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static UnreachableException unanswered(Throwable cause, boolean isUnsent) {
        return new UnreachableException("the request to the peer has failed: " + cause, isUnsent, cause);
    }

    private static Outcome outcome(Transaction transaction, SubmitResult result) {
        if (result instanceof SubmitResult.Accepted accepted) {
            return () -> TransactionSender.checked(accepted.answer(), transaction);
        }
        return () -> {
            throw ProblemException.of(((SubmitResult.Refused) result).problem());
        };
    }

    private static Outcome failed(IOException failure) {
        return () -> {
            throw failure;
        };
    }
}
