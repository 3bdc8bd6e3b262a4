package org.kindling.client.tab;

import java.util.Optional;
import org.kindling.club.tab.RunningTotal;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Tab;

/**
 * What a till or a cheque book knows of a tab.
 *
 * @param status as it was last proven final; unknown if a fork has not inherited the tab
 * @param total of all purchases, settled or not
 * @param latest the last cheque that was accepted or signed
 * @param sinceMillis in a till the time of the oldest unsettled cheque, in a cheque book that of the latest one
 * @param isClosing whether the till has begun to close the tab
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record HeldTab(
        Tab terms,
        Tab.Status status,
        boolean isUnderNotice,
        long total,
        Optional<Cheque> latest,
        long sinceMillis,
        boolean isClosing) {
    static HeldTab of(Tab terms, Tab.Status status) {
        return new HeldTab(terms, status, false, status.paid(), Optional.empty(), 0, false);
    }

    public Hash id() {
        return terms.id();
    }

    public boolean isOpen() {
        return status.stage() == Tab.Stage.OPEN;
    }

    /** Whether it is good for purchases at this time. */
    public boolean isUsable(long nowMillis) {
        return isOpen() && !isUnderNotice && !isClosing && nowMillis < terms.untilMillis();
    }

    /** What further cheques can add. */
    public long left() {
        return terms.amount().units() - total;
    }

    /** What was bought, and is not paid in the ledger. */
    public long unsettled() {
        return total - status.paid();
    }

    /** What a till can get: less than the total if it lacks the cheque of a settlement that the ledger has lost. */
    public long collectable() {
        return Math.max(latest.map(cheque -> cheque.total().units()).orElse(0L), status.paid());
    }

    /** With this cheque, if it is a true one that collects more. */
    HeldTab raisedBy(Cheque cheque, long newSinceMillis) {
        return new RunningTotal(terms, status.paid(), collectable(), sinceMillis).isRaisedBy(cheque)
                ? new HeldTab(
                        terms,
                        status,
                        isUnderNotice,
                        Math.max(total, cheque.total().units()),
                        Optional.of(cheque),
                        newSinceMillis,
                        isClosing)
                : this;
    }

    RunningTotal running() {
        return new RunningTotal(terms, status.paid(), total, sinceMillis);
    }

    HeldTab with(Cheque cheque, long newSinceMillis) {
        long newTotal = Math.max(cheque.total().units(), status.paid());
        return new HeldTab(terms, status, isUnderNotice, newTotal, Optional.of(cheque), newSinceMillis, isClosing);
    }

    HeldTab without(Cheque cheque, Optional<Cheque> before, long beforeMillis) {
        long rest = Math.max(cheque.total().minus(cheque.amount()).units(), status.paid());
        return new HeldTab(terms, status, isUnderNotice, rest, before, beforeMillis, isClosing);
    }

    HeldTab closing() {
        return new HeldTab(terms, status, isUnderNotice, total, latest, sinceMillis, true);
    }

    HeldTab proven(Tab.Status proven, boolean hasNotice, long newSinceMillis) {
        return new HeldTab(terms, proven, hasNotice, Math.max(total, proven.paid()), latest, newSinceMillis, isClosing);
    }

    Bytes encoded() {
        return new Fields()
                .add(Bytes.wrap(terms.encoded()))
                .add(status.stored())
                .add(isUnderNotice ? 1 : 0)
                .add(total)
                .add(latest.map(Cheque::encoded).orElse(Bytes.EMPTY))
                .add(sinceMillis)
                .add(isClosing ? 1 : 0)
                .bytes();
    }

    static HeldTab decode(Fields.Reader in) throws MalformedException {
        return new HeldTab(
                Tab.decode(in.bytes().toArray()),
                Tab.Status.of(in.number()),
                in.number() != 0,
                in.number(),
                cheque(in.bytes()),
                in.number(),
                in.number() != 0);
    }

    static Optional<Cheque> cheque(Bytes bytes) throws MalformedException {
        return bytes.isEmpty() ? Optional.empty() : Optional.of(Cheque.decode(bytes));
    }
}
