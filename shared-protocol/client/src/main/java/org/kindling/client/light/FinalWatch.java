package org.kindling.client.light;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.wallet.Cursor;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.client.PeerClient;
import org.kindling.client.http.EventReader;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.UnreachableException;
import org.kindling.protocol.Slug;
import org.kindling.protocol.proof.LedgerProof;

/** A filter of final transactions with a cursor, which survives the loss of a stream. Not thread-safe. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class FinalWatch {
    private final List<String> addresses;
    private final Set<FinalEvent.Kind> kinds;
    private Optional<Cursor> cursor;

    /** Whether the program may know only transfers, and has not been warned. */
    private boolean needsWarning = true;

    /** Gets transactions in the order of the chain. */
    @FunctionalInterface
    public interface Batches {
        /** @return whether to go on */
        boolean take(List<FinalEvent> events) throws IOException;
    }

    /**
     * Logs a warning at the first payment that is no transfer; {@link #ofMovements} does not.
     *
     * @param addresses empty for all
     * @param kinds empty for all
     * @param after empty to begin with the next final block
     */
    public FinalWatch(List<String> addresses, Set<FinalEvent.Kind> kinds, Optional<Cursor> after) {
        this.addresses = List.copyOf(addresses);
        this.kinds = Set.copyOf(kinds);
        this.cursor = after;
    }

    /** As the constructor, for a program that reads the movements of each transaction, and not its payload. */
    public static FinalWatch ofMovements(List<String> addresses, Set<FinalEvent.Kind> kinds, Optional<Cursor> after) {
        FinalWatch watch = new FinalWatch(addresses, kinds, after);
        watch.needsWarning = false;
        return watch;
    }

    /** Programs of e06d6fb know no other payment than a transfer, and those of a34d8bc rely on the true payload. */
    void warnOfOtherPayment(String at) {
        if (needsWarning) {
            needsWarning = false;
            System.getLogger(FinalWatch.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "the payment at " + at
                                    + " is no transfer, so a program that reads only transfers misses it and later"
                                    + " ones; read movements(), and watch with FinalWatch.ofMovements");
        }
    }

    /** After the last batch that was taken; empty until a stream has been opened. */
    public Optional<Cursor> cursor() {
        return cursor;
    }

    /** Reads from one peer until the batches want no more. After a failure the next call continues, at any peer. */
    public void read(PeerClient peer, Batches batches) throws IOException {
        readInPlace(peer, events -> {
            boolean goesOn = batches.take(events);
            cursor = Cursor.parse(events.getLast().cursor());
            return goesOn;
        });
    }

    void moveTo(Cursor handled) {
        cursor = Optional.of(handled);
    }

    /** As {@link #read}, with batches that move the cursor themselves. */
    void readInPlace(PeerClient peer, Batches batches) throws IOException {
        List<FinalEvent> batch = new ArrayList<>();
        try (EventReader<FinalEvent> stream = open(peer)) {
            while (!Thread.currentThread().isInterrupted()) {
                Optional<FinalEvent> event = stream.poll();
                boolean isPosition =
                        event.isPresent() && event.get().transaction().isEmpty();
                if (isPosition && cursor.isEmpty() && batch.isEmpty()) {
                    cursor = Cursor.parse(event.orElseThrow().cursor());
                }
                event.filter(any -> !isPosition).ifPresent(batch::add);
                if (batch.size() == LedgerProof.TRANSACTIONS_MAX || isPosition && !batch.isEmpty()) {
                    requireOrder(batch);
                    batch.stream()
                            .filter(FinalEvent::paysWithoutTransfer)
                            .forEach(other -> warnOfOtherPayment(other.cursor()));
                    boolean goesOn = batches.take(List.copyOf(batch));
                    batch.clear();
                    if (!goesOn) {
                        return;
                    }
                }
            }
        }
        throw new InterruptedIOException("interrupted while waiting for final transactions");
    }

    /** A peer of an earlier release refuses the parameter. */
    private EventReader<FinalEvent> open(PeerClient peer) throws IOException {
        try {
            return peer.stream(target().with("with", "books,movements"));
        } catch (ProblemException refused) {
            if (refused.status() != 400) {
                throw refused;
            }
            return peer.stream(target());
        }
    }

    private void requireOrder(List<FinalEvent> batch) throws IOException {
        Cursor last = cursor.orElse(Cursor.endOf(0));
        for (FinalEvent event : batch) {
            Cursor before = last;
            last = Cursor.parse(event.cursor())
                    .filter(at -> at.isAfter(before))
                    .orElseThrow(() ->
                            new UnreachableException("the peer repeats a transaction", /* isUnsent= */ false, null));
        }
    }

    private ApiRoute.Target<Void, FinalEvent> target() {
        ApiRoute.Target<Void, FinalEvent> target = PeerRoutes.FINAL_EVENTS.at();
        target = addresses.isEmpty() ? target : target.with("address", String.join(",", addresses));
        target = kinds.isEmpty()
                ? target
                : target.with("kind", kinds.stream().map(Slug::of).collect(Collectors.joining(",")));
        return cursor.isEmpty() ? target : target.with("after", cursor.get());
    }
}
