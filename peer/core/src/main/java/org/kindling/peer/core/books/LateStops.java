package org.kindling.peer.core.books;

import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Transaction;

/**
 * Holds a collection back while a stop may be on its way (local policy). Rationale: a club whose peers are all present
 * need not wait, and the ledger does not know which are.
 *
 * @param state at the time of the next block
 * @param startedMillis since when this peer runs
 */
public record LateStops(PeerView view, StateView state, long startedMillis) {
    /** A linked peer has announced its waiting transactions after so long. */
    private static final long HEARING_MILLIS = 12_000;

    /** After the last day and after a start, peers that run have so long to link and to be heard. */
    private static final long LAST_CALL_MILLIS = 60_000;

    private static final long DAY_MILLIS = 86_400_000;

    /** Whether a hold can end within the next minute, without a further block. */
    public static boolean isHearing(PeerView view, long startedMillis, long nowMillis) {
        long lately = nowMillis - LAST_CALL_MILLIS - HEARING_MILLIS;
        return StateView.of(view::account).has(Feature.TIMELY_STOPS)
                && (Math.max(startedMillis, view.head().timeMillis()) > lately
                        || view.links().stream().anyMatch(link -> link.sinceMillis() > lately));
    }

    /** Whether this is a collection that comes too early by the pauses of the ledger. Any program can sign one. */
    public static boolean holds(PeerView view, StateView state, Transaction transaction) {
        return transaction.body().payload() instanceof Payload.Collect claim
                && new LateStops(view, state, 0).free(claim.order(), claim.first(), claim.periods()) < claim.periods();
    }

    /** How many of so many due periods, from the first one on, can be collected now. */
    int free(Request order, int first, int due) {
        if (!state.has(Feature.TIMELY_STOPS) || !order.schedule().isRecurring()) {
            return due;
        }
        int free = hasWaitingStop(order) ? 0 : due;
        while (free > 0 && isHeld(order, order.schedule().beginMillis(first + free - 1))) {
            free--;
        }
        return free;
    }

    private boolean hasWaitingStop(Request order) {
        Optional<Payload.Answer> stop = Optional.of(new Payload.Answer(order, Payload.Answer.Action.STOP));
        return Stream.of(order.from(), order.payee())
                .flatMap(party -> Stream.concat(Stream.of(party), signers(party)))
                .flatMap(sender -> view.waitingOf(sender).stream())
                .anyMatch(waiting -> Payloads.answer(waiting.body().payload()).equals(stop));
    }

    private Stream<Address> signers(Address account) {
        return state.keys(account).stream()
                .flatMap(status -> status.keys().signers().keys().stream())
                .map(Address::of);
    }

    private boolean isHeld(Request order, long beginMillis) {
        if (beginMillis <= Mandates.paidUpMillis(state, order)
                || (startedMillis < beginMillis && !Mandates.hadOutage(state, order))) {
            return false;
        }
        long now = state.clockMillis();
        long resumed = resumedMillis(beginMillis);
        if (now >= Math.max(startedMillis, graceEndMillis(resumed)) + LAST_CALL_MILLIS) {
            return false;
        }
        long heard = resumed + HEARING_MILLIS;
        // A link that was noted by a clock far ahead tells nothing.
        long future = now + HEARING_MILLIS;
        return view.links().stream().anyMatch(link -> now < Math.max(heard, link.sinceMillis() + HEARING_MILLIS))
                || view.absentPeersMillis().stream().anyMatch(last -> last < heard || last > future);
    }

    /** A further outage counts as a day at most, so that a validator that runs an hour a week collects, too. */
    private long graceEndMillis(long resumedMillis) {
        long end = resumedMillis;
        for (long counted = 0; counted < Mandates.GRACE_MILLIS; counted += DAY_MILLIS) {
            end = Math.max(end + DAY_MILLIS, resumedMillis(end + DAY_MILLIS));
        }
        return end;
    }

    /** The first time from this one on at which the ledger is known to have run. */
    private long resumedMillis(long beginMillis) {
        if (view.head().timeMillis() < beginMillis) {
            boolean isPaused = Pauses.total(state) > Pauses.total(view::account);
            return isPaused ? state.clockMillis() : Math.max(beginMillis, startedMillis);
        }
        long low = 0;
        long high = view.head().height().value();
        while (low < high) {
            long middle = (low + high) / 2;
            if (timeAt(middle) < beginMillis) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return timeAt(low);
    }

    private long timeAt(long height) {
        return view.headerAt(Height.of(height)).map(BlockHeader::timeMillis).orElse(0L);
    }
}
