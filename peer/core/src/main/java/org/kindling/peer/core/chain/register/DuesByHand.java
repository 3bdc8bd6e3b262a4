package org.kindling.peer.core.chain.register;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Transaction;

/**
 * Counts bookings of the kind dues as payments of the dues that were asked for. A booking names no request, so the
 * state does not know this; it follows from the transactions, oldest first. Each unit that a payer with dues has paid
 * and not got back is in the {@link Payer#units} or the {@link Payer#surplus} of exactly one request.
 */
public final class DuesByHand {
    /** A position at which no dues had ended. */
    private static final long BEFORE_FORK = -1;

    private static final long MONTH_MILLIS = 31 * 86_400_000L;
    private static final long NO_CATEGORY = code("");

    /** The time of a payment that is for all later dues. An entry can hold it. */
    private static final long FOR_EVER = 1L << 47;

    private final Map<Address, Payer> payers = new TreeMap<>();

    /** Single requests that began with a vote. They stand for bookings, of several signers or for a kept account. */
    private final Set<Hash> proposed = new TreeSet<>();

    private Optional<Address> treasury = Optional.empty();
    private long position;

    /** @param endedAt the position of its stop, refusal or withdrawal; 0 if there was none */
    private record Asked(
            Request request,
            long position,
            long endedAt,
            boolean isInherited,
            long category,
            List<Claim> claims,
            List<End> ends) {
        boolean takes(long paidFor) {
            return paidFor == NO_CATEGORY || paidFor == category;
        }

        /** The begin of the first period that was open at a payment. Later collections do not change it. */
        long openSinceMillis(StateView state, Paid payment, long share) {
            int collected = claims.stream()
                    .filter(claim -> claim.position() > payment.position())
                    .mapToInt(Claim::first)
                    .reduce(state.progress(request).paid(), Math::min);
            return request.schedule()
                    .beginMillis(collected + (int) (share / request.amount().units()));
        }
    }

    /** A stop, or the withdrawal that waives its arrears; with the periods that were due by then. */
    private record End(long position, int due) {}

    private record Claim(long position, int first) {}

    /**
     * @param position 0 if it is inherited
     * @param timeMillis {@link #FOR_EVER} if its dues ran then, so that a surplus pays those that follow
     */
    private record Paid(Hash transaction, long category, long units, long position, long timeMillis) {}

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
            if (hasDues()) {
                share(state, request.from(), shares);
            }
            return shares.getOrDefault(request, 0L);
        }

        public boolean hasDues() {
            return !asked.isEmpty();
        }

        /** What has found no room. It is listed with the last dues of its category, or else with the last of all. */
        public long surplus(StateView state, Request request) {
            if (!hasDues()) {
                return 0;
            }
            return share(state, request.from(), new LinkedHashMap<>()).stream()
                    .filter(rest -> asked.stream()
                            .filter(dues -> dues.takes(rest.category()))
                            .reduce(asked.getLast(), (earlier, later) -> later)
                            .request()
                            .equals(request))
                    .mapToLong(Paid::units)
                    .sum();
        }

        /** Fills in the shares, and returns what is left of the payments. */
        private List<Paid> share(StateView state, Address account, Map<Request, Long> shares) {
            List<Paid> payments = inherited(state, account);
            for (Asked dues : asked) {
                if (dues.isInherited()) {
                    long units = state.number(inheritedEntry(dues.request()));
                    addRest(payments, dues, units - spread(state, units, List.of(dues), BEFORE_FORK, shares));
                }
            }
            List<Paid> rests = new ArrayList<>();
            payments.addAll(paid);
            for (Paid payment : payments) {
                List<Asked> meant = meantBy(payment);
                long units = payOldest(state, payment, meant, shares);
                long left = units - spread(state, units, meant, payment.position(), shares);
                if (left > 0 || payment.position() == 0) {
                    rests.add(new Paid(Hash.ZERO, payment.category(), left, 0, payment.timeMillis()));
                }
            }
            asked.forEach(dues -> addRest(rests, dues, passOn(state, dues, shares)));
            return rests;
        }

        private static void addRest(List<Paid> rests, Asked dues, long units) {
            if (units > 0) {
                rests.add(new Paid(Hash.ZERO, dues.category(), units, 0, FOR_EVER));
            }
        }

        /** Among several categories, pays period by period, on a tie that of the same amount. Returns what is left. */
        private long payOldest(StateView state, Paid payment, List<Asked> meant, Map<Request, Long> shares) {
            long left = payment.units() - returned(state, payment);
            // No category is also a category: dues without one come first.
            if (meant.stream()
                    .anyMatch(dues -> dues.category() != payment.category() && dues.position() < payment.position())) {
                List<Asked> own = meant.stream()
                        .filter(dues -> dues.category() == NO_CATEGORY && dues.position() < payment.position())
                        .filter(dues -> dues.request().amount().units() == payment.units()
                                || room(state, dues, payment.position(), /* takesDeclined= */ false) > 0)
                        .toList();
                left -= spread(state, left, own, payment.position(), shares);
            }
            List<Asked> open = new ArrayList<>(meant);
            while (left > 0) {
                open.removeIf(dues -> dues.position() > payment.position()
                        || room(state, dues, payment.position(), /* takesDeclined= */ false)
                                <= shares.getOrDefault(dues.request(), 0L));
                if (open.stream().map(Asked::category).distinct().count() < 2) {
                    break;
                }
                Request oldest = open.stream()
                        .min(Comparator.comparingLong((Asked dues) ->
                                        dues.openSinceMillis(state, payment, shares.getOrDefault(dues.request(), 0L)))
                                .thenComparing(dues -> dues.request().amount().units() != payment.units()))
                        .orElseThrow()
                        .request();
                long amount = oldest.amount().units();
                long share = Math.min(left, amount - shares.getOrDefault(oldest, 0L) % amount);
                shares.merge(oldest, share, Long::sum);
                left -= share;
            }
            return left;
        }

        /** Ended dues keep whole periods. A part of one that is no longer owed goes to later dues, or is returned. */
        private long passOn(StateView state, Asked dues, Map<Request, Long> shares) {
            Request request = dues.request();
            long share = shares.getOrDefault(request, 0L);
            long part = share % request.amount().units();
            if (part > 0 && share > room(state, dues, dues.endedAt(), /* takesDeclined= */ false)) {
                List<Asked> later = asked.stream()
                        .skip(asked.indexOf(dues) + 1L)
                        .filter(next -> next.takes(dues.category()))
                        .toList();
                long left = part - spread(state, part, later, dues.endedAt(), shares);
                long kept = state.progress(request).stage() == Progress.Stage.DECLINED ? left : 0;
                shares.put(request, share - part + kept);
                return left - kept;
            }
            return 0;
        }

        /** Adds units to the shares of these dues as of a position, and returns how many have found room. */
        private static long spread(
                StateView state, long units, List<Asked> meant, long position, Map<Request, Long> shares) {
            long left = units;
            for (boolean takesDeclined : List.of(false, true)) {
                for (Asked dues : meant) {
                    long room = room(state, dues, position, takesDeclined) - shares.getOrDefault(dues.request(), 0L);
                    long share = Math.max(0, Math.min(left, room));
                    shares.merge(dues.request(), share, Long::sum);
                    left -= share;
                }
            }
            return units - left;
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
                    .filter(back -> payment.position() > 0 && back.transaction().equals(payment.transaction()))
                    .filter(back -> back.request().stream()
                            .allMatch(own -> state.progress(own).paid() > 0))
                    .mapToLong(PaidBack::units)
                    .sum();
        }

        /** Dues that were asked for before the payment, or that had begun by then; yearly ones within a month. */
        private List<Asked> meantBy(Paid payment) {
            return asked.stream()
                    .filter(dues -> dues.takes(payment.category()))
                    .filter(dues -> payment.position() > 0 || !dues.isInherited())
                    .filter(dues -> dues.position() < payment.position()
                            || (dues.request().schedule().isRecurring()
                                    && dues.request().schedule().dueAt(payment.timeMillis() + earlyMillis(dues)) > 0))
                    .toList();
        }

        private static long earlyMillis(Asked dues) {
            return dues.request().schedule().months() == 12 ? MONTH_MILLIS : 0;
        }

        private static long room(StateView state, Asked dues, long position, boolean takesDeclined) {
            Request request = dues.request();
            Progress stored = state.progress(request);
            boolean isWhole = dues.endedAt() > position || (takesDeclined && stored.stage() == Progress.Stage.DECLINED);
            int owed = dues.ends().size() > 1 && dues.ends().get(1).position() > position
                    ? Math.max(stored.periods(), dues.ends().get(0).due())
                    : stored.periods();
            return request.times((isWhole ? request.schedule().periods() : owed) - stored.paid())
                    .units();
        }

        private static boolean runs(Progress progress) {
            return progress.stage() == Progress.Stage.OPEN || progress.stage() == Progress.Stage.AGREED;
        }
    }

    /** Whether {@link #add} needs a payload that brings no new request. */
    public static boolean reads(Payload payload) {
        return payload.statedPurpose()
                .filter(purpose -> purpose.kind() == Purpose.Kind.DUES || purpose.kind() == Purpose.Kind.CORRECTION)
                .isPresent();
    }

    /** What counts for this request. */
    public Payer of(Request request) {
        return isAsked(request) ? payer(request.from()) : Payer.NONE;
    }

    /** Whether this request asks for dues, and is no payment of them. */
    public boolean isAsked(Request request) {
        return payer(request.from()).asked.stream()
                .anyMatch(dues -> dues.request().equals(request));
    }

    /** The entry in which a fork inherits what was paid for a request. */
    public static Address inheritedEntry(Request request) {
        return EntryKind.PAID_BEFORE_FORK.at(request.from(), request.id());
    }

    /** The entries in which a fork inherits the payments for which no dues were asked yet. */
    public Map<Address, Long> rests(StateView state) {
        Map<Address, Long> values = new TreeMap<>();
        payers.forEach((account, payer) -> {
            List<Paid> rests = payer.share(state, account, new LinkedHashMap<>());
            for (int at = 0; at < rests.size(); at++) {
                values.put(restEntry(account, "category", at), rests.get(at).category());
                values.put(restEntry(account, "units", at), rests.get(at).units());
                values.put(restEntry(account, "time", at), rests.get(at).timeMillis());
            }
        });
        return values;
    }

    private static List<Paid> inherited(StateView state, Address account) {
        List<Paid> rests = new ArrayList<>();
        for (int at = 0; state.number(restEntry(account, "time", at)) > 0; at++) {
            rests.add(new Paid(
                    Hash.ZERO,
                    state.number(restEntry(account, "category", at)),
                    state.number(restEntry(account, "units", at)),
                    0,
                    state.number(restEntry(account, "time", at))));
        }
        return rests;
    }

    private static Address restEntry(Address account, String field, int index) {
        return EntryKind.PAID_BEFORE_FORK.at(account, Hash.sha256((field + index).getBytes(StandardCharsets.UTF_8)));
    }

    /** A category in 48 bits, which an entry can hold. */
    private static long code(String category) {
        return Hash.sha256(category.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8))
                        .bytes()
                        .longAt(0)
                >>> Short.SIZE;
    }

    /** Adds the next transaction, of a block with this time. */
    public void add(Transaction transaction, long timeMillis) {
        position++;
        Payload payload = transaction.body().payload();
        for (Request request : Payloads.requests(transaction.body())) {
            if (request.purpose().kind() == Purpose.Kind.DUES) {
                addDues(request, transaction, timeMillis);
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

    private void addDues(Request request, Transaction transaction, long timeMillis) {
        Optional<Payload.Answer> answer = Payloads.answer(transaction.body().payload());
        boolean isNew = !isAsked(request);
        if (isNew && answer.filter(Payload.Answer::pays).isPresent()) {
            proposed.add(request.id());
        }
        if (isNew && proposed.contains(request.id())) {
            addPaid(transaction, request.purpose(), timeMillis);
            return;
        }
        boolean ends = answer.filter(any -> any.action() != Payload.Answer.Action.ACCEPT)
                .isPresent();
        Payer payer = payer(request.from());
        List<Asked> all = new ArrayList<>(payer.asked);
        if (isNew) {
            all.add(new Asked(
                    request,
                    position,
                    0,
                    PayloadKind.of(transaction) == PayloadKind.INHERIT,
                    code(request.purpose().category()),
                    List.of(),
                    List.of()));
        }
        all.replaceAll(dues -> dues.request().equals(request)
                ? new Asked(
                        request,
                        dues.position(),
                        ends && dues.endedAt() == 0 ? position : dues.endedAt(),
                        dues.isInherited(),
                        dues.category(),
                        transaction.body().payload() instanceof Payload.Collect claim
                                ? with(dues.claims(), new Claim(position, claim.first()))
                                : dues.claims(),
                        ends
                                ? with(
                                        dues.ends(),
                                        new End(position, request.schedule().dueAt(timeMillis)))
                                : dues.ends())
                : dues);
        payers.put(request.from(), new Payer(all, payer.paid, payer.paidBack));
    }

    private void addBooking(Transaction transaction, Payload.Booking booking, long timeMillis) {
        if (booking.purpose().kind() == Purpose.Kind.CORRECTION) {
            booking.corrects()
                    .ifPresent(id -> booking.payments()
                            .forEach(each -> addPaidBack(
                                    transaction.sender(),
                                    each.to(),
                                    new PaidBack(id, each.amount().units(), Optional.empty()))));
        } else {
            addPaid(transaction, booking.purpose(), timeMillis);
        }
    }

    /** A vote moves nothing. */
    private void addPaid(Transaction transaction, Purpose purpose, long timeMillis) {
        List<Movement> moved = Movement.of(transaction.body());
        if (moved.isEmpty()) {
            return;
        }
        Address from = moved.get(0).from();
        Payer payer = payer(from);
        long category = code(purpose.category());
        treasury = Optional.of(moved.get(0).to());
        long units = moved.stream().mapToLong(each -> each.amount().units()).sum();
        boolean duesRun = payer.asked.stream()
                .filter(dues -> dues.endedAt() == 0 && dues.takes(category))
                .map(dues -> dues.request().schedule())
                .filter(Schedule::isRecurring)
                .anyMatch(schedule -> schedule.beginMillis(schedule.periods()) > timeMillis);
        Paid payment = new Paid(transaction.id(), category, units, position, duesRun ? FOR_EVER : timeMillis);
        payers.put(from, new Payer(payer.asked, with(payer.paid, payment), payer.paidBack));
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
