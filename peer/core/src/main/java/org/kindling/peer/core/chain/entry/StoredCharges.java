package org.kindling.peer.core.chain.entry;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** What the treasury may take, in the entries of the state: reversible bookings, and notices of closing. */
public final class StoredCharges {
    private StoredCharges() {}

    /** The charge that a request is under the rules of this state. */
    public static Optional<Charge> of(StateView state, Request request) {
        return Charge.of(request).filter(any -> state.has(Feature.REVERSALS) && paysTreasury(state, request));
    }

    /** Whether the signers of the treasury consent to a request in the payer's place. */
    public static boolean isForTreasury(StateView state, Request request) {
        return of(state, request).isPresent()
                || StoredTakeovers.isKept(state, request.payer()) && paysTreasury(state, request);
    }

    /** The account whose signers consent to a request. */
    static PublicKey consenting(StateView state, Request request) {
        return isForTreasury(state, request) ? state.treasury().orElseThrow() : request.payer();
    }

    private static boolean paysTreasury(StateView state, Request request) {
        return state.treasury().map(Address::of).equals(Optional.of(request.payee()))
                && !state.isTreasury(request.payer());
    }

    /** Why a charge cannot be collected now; empty if it can. Only a reversal exceeds the limit of credit. */
    public static Optional<Fault> fault(StateView state, Charge charge, Request request) {
        long amount = request.amount().units();
        Optional<Fault> fault = switch (charge) {
            case REVERSAL ->
                Optional.of(Fault.NOT_REVERSIBLE)
                        .filter(any -> amount
                                > reversible(
                                        state, request.from(), request.once().orElseThrow()));
            case CLOSING -> Optional.of(Fault.CLOSING_NOT_DUE).filter(any -> !isClosable(state, request.payer()));
        };
        // A parent pays for all balances of its child, so that has no debts.
        boolean mayOwe =
                charge == Charge.REVERSAL && !state.isChild() && state.supply() <= Amount.MAX_UNITS - Setting.DEBTS_MAX;
        long most = state.account(request.from()).balance().units() + (mayOwe ? Setting.DEBTS_MAX - state.debts() : 0);
        return fault.isEmpty() && amount > most ? Optional.of(Fault.BALANCE_TOO_LOW) : fault;
    }

    /**
     * The most that can be collected for a request.
     *
     * @param usual the answer for one that is no charge
     */
    public static long funds(StateView state, Request request, long usual) {
        return of(state, request)
                .map(charge -> fault(state, charge, request).isEmpty()
                        ? request.amount().units()
                        : 0)
                .orElse(usual);
    }

    // ------------------------------------------------------------------ reversals

    /** What a reversal with this mark can take from an account by the clock of the state. */
    public static long reversible(StateView state, Address account, Hash mark) {
        return state.clockMillis() < reversibleUntil(state, account, mark)
                ? state.number(restEntry(state, account, mark))
                : 0;
    }

    /** When that ends unless there is a further pause; 0 if nothing is left, or ever was. */
    public static long reversibleUntil(StateView state, Address account, Hash mark) {
        return reversibleUntil(state, restEntry(state, account, mark));
    }

    /** The same by the entry of what is left; 0 for any other entry. */
    public static long reversibleUntil(StateView state, Address rest) {
        long stored = state.number(endEntry(rest));
        return stored == 0 ? 0 : stored + Pauses.total(state);
    }

    /** It is blinded, unless the booking is older than the blinding. */
    public static Address restEntry(StateView state, Address account, Hash mark) {
        Address plain = EntryKind.REVERSIBLE.at(account, mark);
        return state.number(plain) > 0
                ? plain
                : EntryKind.REVERSIBLE.at(account, state.blinding().of(mark));
    }

    public static Address endEntry(Address rest) {
        return EntryKind.REVERSIBLE_UNTIL.at(rest, 0);
    }

    /** Notes what a transaction has booked out of the treasury, paid back, taken or objected to. */
    public static void note(StateEditor state, Transaction transaction) {
        TransactionBody body = transaction.body();
        if (body.payload().statedPurpose().isEmpty() || !state.has(Feature.REVERSALS)) {
            return;
        }
        for (Movement booked : reversibleIn(body)) {
            long period =
                    state.setting(Setting.REVERSAL_PERIOD, Optional.empty()).orElse(Charge.REVERSAL_MILLIS);
            Hash mark = Charge.mark(transaction.id(), booked.purpose().kind());
            if (period > 0) {
                state.setNumber(
                        endEntry(restEntry(state, booked.to(), mark)),
                        state.clockMillis() - Pauses.total(state) + period);
                add(state, booked.to(), mark, booked.amount().units());
            }
        }
        Payloads.booking(body.payload())
                .flatMap(Payload.Booking::corrects)
                .or(() -> Payloads.requests(body).stream().findFirst().flatMap(Request::corrects))
                .ifPresent(booking -> Movement.of(body).forEach(paid -> notePaidBack(state, booking, paid)));
        for (Request request : Payloads.requests(body)) {
            of(state, request).ifPresent(charge -> noteEnd(state, charge, request));
        }
    }

    /** The deposits and expenses that a transaction pays. */
    public static List<Movement> reversibleIn(TransactionBody body) {
        return body.payload()
                        .statedPurpose()
                        .map(Purpose::kind)
                        .filter(Charge.REVERSIBLE::contains)
                        .isPresent()
                ? Movement.of(body)
                : List.of();
    }

    private static void notePaidBack(StateEditor state, Hash booking, Movement paid) {
        if (state.treasury().map(Address::of).equals(Optional.of(paid.to()))) {
            Charge.REVERSIBLE.forEach(kind -> add(
                    state,
                    paid.from(),
                    Charge.mark(booking, kind),
                    -paid.amount().units()));
        }
    }

    private static void add(StateEditor state, Address account, Hash mark, long units) {
        Address entry = restEntry(state, account, mark);
        long rest = Math.max(0, state.number(entry) + units);
        state.setNumber(entry, rest);
        if (rest == 0) {
            state.setNumber(endEntry(entry), 0);
        }
    }

    private static void noteEnd(StateEditor state, Charge charge, Request request) {
        Progress progress = state.progress(request);
        if (charge == Charge.REVERSAL && progress.paid() > 0) {
            add(state, request.from(), request.once().orElseThrow(), -Amount.MAX_UNITS);
            state.setBooked(
                    request.from(),
                    Payload.Booking.payBackMark(request.corrects().orElseThrow()));
        } else if (charge == Charge.CLOSING && (progress.paid() > 0 || progress.stage() == Progress.Stage.DECLINED)) {
            notice(state, request.from())
                    .ifPresent(entry -> state.setNumber(
                            entry, Progress.NONE.ended(Progress.Stage.WITHDRAWN).stored()));
            writeNotice(state, request.from(), Bytes.EMPTY, 0);
        }
    }

    // ------------------------------------------------------------------ closing

    /** When the notice of closing an account is over; 0 if none stands. */
    public static long closingDueMillis(StateView state, Address account) {
        return notice(state, account).isPresent() ? Pauses.time(state, EntryKind.CLOSING_DUE.at(account, 0)) : 0;
    }

    /** Whether the notice is over, and the member is removed. */
    public static boolean isClosable(StateView state, PublicKey member) {
        long due = closingDueMillis(state, Address.of(member));
        return due > 0 && state.clockMillis() >= due && state.member(member).isRemoved();
    }

    /** The entry of the request that gave notice, until that is paid, declined or withdrawn. */
    private static Optional<Address> notice(StateView state, Address account) {
        return Optional.of(StoredBytes.read(state, word -> EntryKind.CLOSING.at(account, word)))
                .filter(id -> !id.isEmpty())
                .map(id -> EntryKind.REQUEST.at(account, new Hash(id)))
                .filter(entry -> Progress.of(state.number(entry)).isAlive());
    }

    /** Whether a payload declines the closing of an account. */
    public static boolean isObjection(StateView state, Payload payload) {
        return Payloads.answer(payload)
                .filter(answer -> answer.action() == Payload.Answer.Action.DECLINE)
                .flatMap(answer -> of(state, answer.request()))
                .equals(Optional.of(Charge.CLOSING));
    }

    public static void giveNotice(StateEditor state, Request closing) {
        writeNotice(state, closing.from(), closing.id().bytes(), state.clockMillis() + Charge.NOTICE_MILLIS);
    }

    private static void writeNotice(StateEditor state, Address account, Bytes request, long dueMillis) {
        StoredBytes.write(state, word -> EntryKind.CLOSING.at(account, word), request);
        Pauses.setDeadline(state, EntryKind.CLOSING_DUE.at(account, 0), dueMillis);
    }
}
