package org.kindling.peer.core.books;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.entry.Pauses;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredCharges;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** Decides which periods of standing orders to collect. Peers with the same state sign the same transactions. */
public final class Claims {
    /** Further ones follow after the next block. */
    private static final int AT_ONCE_MAX = 256;

    private static final long DAY_MILLIS = 86_400_000;

    private Claims() {}

    /**
     * The transactions that collect what is due and can be paid, the oldest arrears first. Nothing is taken that the
     * waiting transactions of a payer need, and no dues while a payment of them is on its way.
     *
     * @param startedMillis since when this peer runs
     */
    public static List<Transaction> due(
            PeerView view, List<RequestRegister.Entry> orders, long startedMillis, long nowMillis) {
        long clock = ActiveRules.clockAt(view.spec(), nowMillis);
        StateView state = Pauses.at(view::account, clock);
        LateStops stops = new LateStops(view, state, startedMillis);
        List<Due> late = orders.stream()
                .map(order -> new Due(
                        order.request(), order.progress(state), order.byHand().hasDues()))
                .filter(due -> due.periods(clock) > 0 && Mandates.permits(state, due.order()))
                .sorted(Comparator.comparingLong(Due::sinceMillis))
                .toList();
        List<Request> voted = late.stream()
                .filter(due -> !due.isAskedDues())
                .map(Due::order)
                .filter(payment -> payment.purpose().kind() == Purpose.Kind.DUES
                        && payment.amount().units() <= state.funds(payment.payer()))
                .toList();
        Map<PublicKey, Long> funds = new TreeMap<>();
        List<Transaction> claims = new ArrayList<>();
        for (Due due : late) {
            Request order = due.order();
            if (due.isAskedDues()
                    && (awaitsBooking(view, order)
                            || voted.stream()
                                    .anyMatch(payment -> payment.payer().equals(order.payer())))) {
                continue;
            }
            long left = funds.computeIfAbsent(order.payer(), payer -> state.funds(payer) - committed(view, order));
            long most = order.purpose().kind() == Purpose.Kind.WRITE_OFF
                    ? Math.min(left, state.debt(order.payee()))
                    : StoredCharges.funds(state, order, left);
            int covered =
                    (int) Math.min(due.periods(clock), most / order.amount().units());
            int periods = stops.free(order, due.progress().paid(), covered);
            if (periods > 0 && claims.size() < AT_ONCE_MAX) {
                funds.put(order.payer(), left - order.times(periods).units());
                Transaction claim = signed(
                        view, new Payload.Collect(order, state.progress(order).paid(), periods), clock);
                if (view.waitingOf(claim.sender()).stream()
                        .noneMatch(rival -> rival.body().nonce() == claim.body().nonce())) {
                    claims.add(claim);
                }
            }
        }
        return claims;
    }

    /** Whether a waiting transaction of the payer may pay these dues by hand. */
    public static boolean awaitsBooking(PeerView view, Request dues) {
        return view.waitingOf(dues.from()).stream()
                .map(waiting -> waiting.body().payload())
                .filter(payload -> !payload.units().isZero())
                .flatMap(payload -> payload.statedPurpose().stream())
                .filter(purpose -> purpose.kind() == Purpose.Kind.DUES)
                .map(Purpose::category)
                .anyMatch(category -> category.isEmpty()
                        || category.equalsIgnoreCase(dues.purpose().category()));
    }

    private static long committed(PeerView view, Request order) {
        return view.waitingOf(order.from()).stream()
                .mapToLong(waiting -> waiting.cost().units())
                .sum();
    }

    private static Transaction signed(PeerView view, Payload.Collect claim, long clock) {
        KeyPair key = claim.order().collector();
        return new TransactionBody(
                        view.network(),
                        view.spec().rulesId(),
                        key.publicKey(),
                        view.account(Address.of(key.publicKey())).nonce(),
                        Amount.ZERO,
                        Height.of((clock / DAY_MILLIS + 2) * DAY_MILLIS),
                        claim)
                .sign(key);
    }

    private record Due(Request order, Progress progress, boolean isAskedDues) {
        int periods(long clock) {
            return progress.arrears(order.schedule(), clock);
        }

        long sinceMillis() {
            return order.schedule().beginMillis(progress.paid());
        }
    }
}
