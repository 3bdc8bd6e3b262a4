package org.kindling.peer.core.chain.entry;

import java.util.List;
import java.util.stream.Stream;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Expiry;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;

/**
 * Permissions to debit. A consent consists of the votes of the keys that signed it, and holds while enough of them sign
 * for the payer. Rationale: the state cannot list the orders of an account, and keys also change without a transaction.
 */
public final class Mandates {
    /** For so long after an outage, a stop that waits at another peer can still arrive. */
    public static final long GRACE_MILLIS = 3 * 86_400_000L;

    /** The default of all clients, so an expiry tells when a stop was signed. */
    private static final long VALIDITY_MILLIS = 7 * 86_400_000L;

    /** Shorter pauses are late blocks. */
    private static final long OUTAGE_MILLIS_MIN = 60_000;

    private Mandates() {}

    /** Whether what is due of this request may be collected. */
    public static boolean permits(StateView state, Request request) {
        return state.progress(request).isCollectable() && !needsConsent(state, request);
    }

    /** Whether it was agreed and is not paid, but is collected only if the payer accepts it again. */
    public static boolean needsConsent(StateView state, Request request) {
        return state.has(Feature.MANDATES)
                && state.progress(request).isCollectable()
                && (isRevoked(state, request) || !isOfPresentKeys(state, request));
    }

    /** Whether no earlier vote counts: after a stop, and for a write-off that would meet a later debt. */
    private static boolean isRevoked(StateView state, Request request) {
        Progress progress = state.progress(request);
        return state.has(Feature.MANDATES)
                && progress.isCollectable()
                && (progress.stage() == Progress.Stage.STOPPED
                        || (request.purpose().kind() == Purpose.Kind.WRITE_OFF
                                && state.number(EntryKind.BORROWED.at(request.payee(), 0))
                                        >= paidUpMillis(state, request)));
    }

    private static boolean isOfPresentKeys(StateView state, Request request) {
        if (StoredCharges.isForTreasury(state, request)) {
            return state.cosigners(request).size()
                    >= state.signers(state.treasury().orElseThrow()).needed();
        }
        return state.keys(request.from())
                .map(status -> suffices(state, request, status.keys().signers(), state.cosigners(request)))
                .orElseGet(() -> !state.isBarred(request.payer(), request.payer()));
    }

    /** Whether the consent would hold if the payer had these signers, and some keys had lost their votes. */
    public static boolean holdsWith(StateView state, Request request, Signers signers, List<PublicKey> former) {
        List<PublicKey> voters = signers.keys().stream()
                .filter(key ->
                        !former.contains(key) && hasVoted(state, request, key) && !state.isBarred(key, request.payer()))
                .toList();
        return suffices(state, request, signers, voters);
    }

    /** Earlier rules stored no votes for a consent of the account itself, which counts as that of its first key. */
    private static boolean suffices(StateView state, Request request, Signers signers, List<PublicKey> voters) {
        return voters.size() >= signers.needed()
                || (state.number(roundEntry(request)) == 0
                        && signers.needed() == 1
                        && signers.keys().contains(request.payer())
                        && !state.isBarred(request.payer(), request.payer()));
    }

    /** Whether this key has a vote that no stop has revoked. */
    public static boolean hasVoted(StateView state, Request request, PublicKey key) {
        return state.number(StoredBooks.vote(request, key)) == round(state, request) && !isRevoked(state, request);
    }

    /** The keys that have signed a transaction. */
    public static Stream<PublicKey> signersOf(Transaction transaction) {
        return transaction.body().signers().isEmpty()
                ? Stream.of(transaction.body().sender())
                : transaction.approvals().stream().map(Recovery.Approval::operator);
    }

    /** The first vote after a revocation begins a new round. */
    static void vote(StateEditor state, Request request, PublicKey signer) {
        if (isRevoked(state, request)) {
            state.setNumber(roundEntry(request), round(state, request) + 1);
            state.agree(request);
        }
        state.setNumber(StoredBooks.vote(request, signer), round(state, request));
    }

    /** A repeated consent covers only what is left. */
    static void agree(StateEditor state, Request request) {
        Progress before = state.progress(request);
        Progress whole =
                Progress.agreed(request.schedule(), state.removals(request.from()), state.removals(request.payee()));
        state.setProgress(
                request,
                before.isCollectable()
                        ? new Progress(whole.stage(), before.paid(), before.periods(), whole.removals())
                        : whole);
        if (state.has(Feature.MANDATES)) {
            state.setNumber(roundEntry(request), round(state, request));
        }
        notePaidUp(state, request);
    }

    public static void notePaidUp(StateEditor state, Request request) {
        if (state.has(Feature.MANDATES)) {
            Pauses.setTime(state, paidUpEntry(request), state.progress(request).isAlive() ? state.clockMillis() : 0);
        }
    }

    /** When it was last agreed or paid up; 0 if that was before an upgrade or a fork. */
    public static long paidUpMillis(StateView state, Request request) {
        return state.number(paidUpEntry(request));
    }

    /** Whether the ledger has stood still since then. */
    public static boolean hadOutage(StateView state, Request request) {
        return pausedMillis(state, request) >= OUTAGE_MILLIS_MIN;
    }

    /**
     * From when on a stop with this expiry counts. Its sender chooses the expiry, so only an outage lets it reach back;
     * one within a rest leaves no trace.
     */
    public static long stopMillis(StateView state, Request request, Expiry expiry) {
        if (!state.has(Feature.TIMELY_STOPS) || !(expiry instanceof Expiry.AtTime time)) {
            return state.clockMillis();
        }
        long reach = hadOutage(state, request) ? delayMillisMax(state, request) : state.number(EntryKind.IDLE.at());
        long earliest = Math.max(paidUpMillis(state, request), state.clockMillis() - reach);
        return Math.min(state.clockMillis(), Math.max(earliest, time.lastMillis() - VALIDITY_MILLIS));
    }

    /** Whether a block at this height is too late for a transaction. A stop does not expire by time. */
    public static boolean isExpired(StateView state, Transaction transaction, Height height) {
        Expiry expiry = transaction.body().validUntil();
        return state.isPast(expiry, height)
                && Payloads.answer(transaction.body().payload())
                        .filter(answer -> answer.action() == Payload.Answer.Action.STOP
                                && state.has(Feature.TIMELY_STOPS)
                                && expiry instanceof Expiry.AtTime)
                        .isEmpty();
    }

    private static long delayMillisMax(StateView state, Request request) {
        return pausedMillis(state, request) + state.number(EntryKind.IDLE.at()) + GRACE_MILLIS;
    }

    private static long pausedMillis(StateView state, Request request) {
        return Pauses.total(state) - state.number(EntryKind.PAUSED_BEFORE.at(paidUpEntry(request), 0));
    }

    private static long round(StateView state, Request request) {
        return Math.max(1, state.number(roundEntry(request)));
    }

    public static Address roundEntry(Request request) {
        return EntryKind.CONSENT_ROUND.at(request.from(), request.id());
    }

    public static Address paidUpEntry(Request request) {
        return EntryKind.PAID_UP.at(request.from(), request.id());
    }
}
