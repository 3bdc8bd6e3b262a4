package org.kindling.peer.core.chain.register;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Transaction;

/**
 * Counts bookings of the kind dues as payments of the dues that were asked for. A booking names no request, so the
 * state does not know this; it follows from the transactions, oldest first.
 */
public final class DuesByHand {
    private final Map<Address, Payer> payers = new TreeMap<>();
    private Optional<Address> treasury = Optional.empty();
    private long position;

    /** @param endedAt the position of its stop, refusal or withdrawal; 0 if there was none */
    private record Asked(Request request, long position, long endedAt) {}

    private record Paid(Hash transaction, String category, long units, long position, long timeMillis) {}

    /** @param request if several signers pay back, which counts once that is paid */
    private record PaidBack(Hash transaction, long units, Optional<Request> request) {}

    /** The dues of one account and its bookings; immutable. */
    public static final class Payer {
        private static final Payer NONE = new Payer(List.of(), List.of(), List.of());

        private final List<Asked> asked;
        private final List<Paid> paid;
        private final List<PaidBack> paidBack;

        private Payer(List<Asked> asked, List<Paid> paid, List<PaidBack> paidBack) {
            this.asked = asked;
            this.paid = paid;
            this.paidBack = paidBack;
        }

        /** What was paid for a request. A booking pays the oldest dues of its category first, declined ones last. */
        public long units(StateView state, Request request) {
            Map<Request, Long> shares = new LinkedHashMap<>();
            for (Paid payment : paid) {
                long left = payment.units() - returned(state, payment);
                for (boolean takesDeclined : List.of(false, true)) {
                    for (Asked dues : meantBy(payment)) {
                        long room = room(state, dues, payment, takesDeclined) - shares.getOrDefault(dues.request(), 0L);
                        long share = Math.max(0, Math.min(left, room));
                        shares.merge(dues.request(), share, Long::sum);
                        left -= share;
                    }
                }
            }
            return shares.getOrDefault(request, 0L);
        }

        /** That of the state, with the whole periods that were paid by hand. */
        public Progress progress(StateView state, Request request) {
            Progress stored = state.progress(request);
            int all = stored.paid()
                    + (int) (units(state, request) / request.amount().units());
            int periods = Math.max(all, stored.periods());
            boolean isComplete =
                    all == (runs(stored) ? periods : request.schedule().periods());
            return all == stored.paid()
                    ? stored
                    : new Progress(isComplete ? Progress.Stage.PAID : stored.stage(), all, periods, stored.removals());
        }

        private long returned(StateView state, Paid payment) {
            return paidBack.stream()
                    .filter(back -> back.transaction().equals(payment.transaction()))
                    .filter(back -> back.request().stream()
                            .allMatch(own -> state.progress(own).paid() > 0))
                    .mapToLong(PaidBack::units)
                    .sum();
        }

        /** Dues that were asked for before the payment, or whose first period had begun. */
        private List<Asked> meantBy(Paid payment) {
            return asked.stream()
                    .filter(dues -> dues.request().purpose().category().equalsIgnoreCase(payment.category()))
                    .filter(dues -> dues.position() < payment.position()
                            || (dues.request().schedule().isRecurring()
                                    && dues.request().schedule().dueAt(payment.timeMillis()) > 0))
                    .toList();
        }

        private static long room(StateView state, Asked dues, Paid payment, boolean takesDeclined) {
            Request request = dues.request();
            Progress stored = state.progress(request);
            boolean isWhole =
                    dues.endedAt() > payment.position() || (takesDeclined && stored.stage() == Progress.Stage.DECLINED);
            return request.times((isWhole ? request.schedule().periods() : stored.periods()) - stored.paid())
                    .units();
        }

        private static boolean runs(Progress progress) {
            return progress.stage() == Progress.Stage.OPEN || progress.stage() == Progress.Stage.AGREED;
        }
    }

    /** Whether {@link #add} needs a booking or an answer that brings no new request. */
    public static boolean reads(Payload payload) {
        return payload.statedPurpose()
                .filter(purpose -> purpose.kind() == Purpose.Kind.DUES || purpose.kind() == Purpose.Kind.CORRECTION)
                .isPresent();
    }

    /** What counts for this request. */
    public Payer of(Request request) {
        Payer payer = payer(request.from());
        return request.purpose().kind() == Purpose.Kind.DUES && !payer.paid.isEmpty() ? payer : Payer.NONE;
    }

    /** Adds the next transaction, of a block with this time. */
    public void add(Transaction transaction, long timeMillis) {
        position++;
        Payload payload = transaction.body().payload();
        Optional<Payload.Answer.Action> action = Payloads.answer(payload).map(Payload.Answer::action);
        for (Request request : Payloads.requests(transaction.body())) {
            if (request.purpose().kind() == Purpose.Kind.DUES) {
                addDues(
                        request,
                        action.filter(any -> any != Payload.Answer.Action.ACCEPT)
                                .isPresent());
            } else if (reads(payload)) {
                request.corrects()
                        .ifPresent(id -> addPaidBack(
                                request.from(),
                                request.payee(),
                                new PaidBack(id, request.amount().units(), Optional.of(request))));
            }
        }
        Payloads.booking(payload)
                .filter(DuesByHand::reads)
                .ifPresent(booking -> addBooking(transaction, booking, timeMillis));
    }

    private void addDues(Request request, boolean ends) {
        Payer payer = payer(request.from());
        List<Asked> all = new ArrayList<>(payer.asked);
        if (all.stream().noneMatch(dues -> dues.request().equals(request))) {
            all.add(new Asked(request, position, 0));
        }
        all.replaceAll(dues -> ends && dues.endedAt() == 0 && dues.request().equals(request)
                ? new Asked(request, dues.position(), position)
                : dues);
        payers.put(request.from(), new Payer(all, payer.paid, payer.paidBack));
    }

    /** A booking without a category is for the payer's only one. */
    private void addBooking(Transaction transaction, Payload.Booking booking, long timeMillis) {
        if (booking.purpose().kind() == Purpose.Kind.CORRECTION) {
            booking.corrects()
                    .ifPresent(id -> booking.payments()
                            .forEach(each -> addPaidBack(
                                    transaction.sender(),
                                    each.to(),
                                    new PaidBack(id, each.amount().units(), Optional.empty()))));
            return;
        }
        Payer payer = payer(transaction.sender());
        List<String> known = payer.asked.stream()
                .map(dues -> dues.request().purpose().category())
                .distinct()
                .toList();
        String stated = booking.purpose().category();
        String category = stated.isEmpty() && known.size() == 1 ? known.get(0) : stated;
        treasury = Optional.of(booking.payments().get(0).to());
        Paid payment = new Paid(transaction.id(), category, booking.units().units(), position, timeMillis);
        payers.put(transaction.sender(), new Payer(payer.asked, with(payer.paid, payment), payer.paidBack));
    }

    private void addPaidBack(Address from, Address to, PaidBack back) {
        Payer payer = payer(to);
        if (treasury.equals(Optional.of(from)) && (back.request().isEmpty() || !payer.paidBack.contains(back))) {
            payers.put(to, new Payer(payer.asked, payer.paid, with(payer.paidBack, back)));
        }
    }

    private Payer payer(Address account) {
        return payers.getOrDefault(account, Payer.NONE);
    }

    private static <T> List<T> with(List<T> earlier, T next) {
        return Stream.concat(earlier.stream(), Stream.of(next)).toList();
    }
}
