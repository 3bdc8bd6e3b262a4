package org.kindling.api.pledge;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/**
 * Another ledger, and this one's side of the partnership in the newest block.
 *
 * @param name under which members know it here
 * @param relation what the other ledger is to this one
 * @param network its own name
 * @param addressPrefix that of its addresses
 * @param treasury its treasury, with that prefix
 * @param address where the units of the pledge are
 * @param owed what this ledger owes the other; negative if it is owed. In a parent, what the child's accounts have
 * @param underWay sent, and neither known to have arrived nor returned
 * @param sendable what can be sent now
 * @param held the units in the pledge
 * @param noticeEnds after the end: until when evidence is awaited
 * @param endsByAnyone of a running child: from when on its silence lets any member end it
 * @param lastContact when this peer last had a letter of the other ledger
 * @param runsUntil of a child that is not frozen: until when this peer takes its validators for alive
 * @param problem why this peer's latest exchange failed, as a sentence
 * @param termsHex the encoding of the terms, whose hash is the id
 * @param checked true for a checked child, and for its parent
 * @param payments of a checked child: how many it has made; in its parent, how many are reported
 * @param diverged true while the two ledgers disagree about past payments, for partners also after the end;
 *     {@code problem} has the remedy
 * @param letterDue in a checked child that runs: from when on its silence may let its parent end it
 */
public record PartnerAnswer(
        Hash id,
        String name,
        Relation relation,
        State state,
        String network,
        Hash fingerprint,
        String addressPrefix,
        String treasury,
        String address,
        long limit,
        long owed,
        long underWay,
        long sendable,
        long held,
        long sent,
        long received,
        long returned,
        long noticeMillis,
        Optional<Instant> noticeEnds,
        Optional<Instant> endsByAnyone,
        List<String> urls,
        Optional<Instant> lastContact,
        Optional<Instant> runsUntil,
        Optional<String> problem,
        Instant made,
        String termsHex,
        Optional<Boolean> checked,
        Optional<Long> payments,
        Optional<Boolean> diverged,
        Optional<Instant> letterDue) {
    /** Of a ledger that is not checked. */
    public PartnerAnswer(
            Hash id,
            String name,
            Relation relation,
            State state,
            String network,
            Hash fingerprint,
            String addressPrefix,
            String treasury,
            String address,
            long limit,
            long owed,
            long underWay,
            long sendable,
            long held,
            long sent,
            long received,
            long returned,
            long noticeMillis,
            Optional<Instant> noticeEnds,
            Optional<Instant> endsByAnyone,
            List<String> urls,
            Optional<Instant> lastContact,
            Optional<Instant> runsUntil,
            Optional<String> problem,
            Instant made,
            String termsHex) {
        this(
                id,
                name,
                relation,
                state,
                network,
                fingerprint,
                addressPrefix,
                treasury,
                address,
                limit,
                owed,
                underWay,
                sendable,
                held,
                sent,
                received,
                returned,
                noticeMillis,
                noticeEnds,
                endsByAnyone,
                urls,
                lastContact,
                runsUntil,
                problem,
                made,
                termsHex,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The problem, if it forbids payments to that ledger, and inside a checked child. */
    public Optional<String> divergence() {
        return problem.filter(any -> diverged.orElse(false) && !hasEnded());
    }

    /** The problem, if the partnership has ended while the two ledgers disagreed, so that the debt may be wrong. */
    public Optional<String> doubt() {
        return problem.filter(any -> diverged.orElse(false) && hasEnded());
    }

    public boolean isChecked() {
        return checked.orElse(false);
    }

    /** The part of {@link #owed} that comes from bank transfers which only this ledger has booked. */
    public long banked() {
        return relation == Relation.PARTNER ? owed - (sent - underWay - returned - received) : 0;
    }

    /** Whether nothing can be sent any more. */
    public boolean hasEnded() {
        return state != State.WAITING && state != State.OPEN;
    }

    public enum Relation {
        PARTNER,
        PARENT,
        CHILD,
        /** A value of a later release. */
        UNKNOWN
    }

    public enum State {
        /** The other ledger is not known to have opened its side. */
        WAITING,
        OPEN,
        /** Evidence of what has arrived is awaited. A child that has ended stays in this state. */
        ENDING,
        /** Payments come back, and the balances of a child are paid. */
        DECIDED,
        ENDED,
        /** A value of a later release. */
        UNKNOWN
    }
}
