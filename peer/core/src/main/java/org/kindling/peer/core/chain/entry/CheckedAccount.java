package org.kindling.peer.core.chain.entry;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;

/**
 * An account of a checked child in the entries of a state. The parent has all of it; the child only what it has spent,
 * and its owner and notice once that has arrived.
 */
public final class CheckedAccount {
    private static final int BALANCE = 0;
    private static final int SPENT = 1;
    private static final int NONCE = 2;
    private static final int NOTICE = 3;

    private final StateView state;
    private final Address place;
    private final Address account;

    public CheckedAccount(StateView state, Pledge pledge, Address account) {
        this.state = state;
        this.place = EntryKind.inChild(pledge, account);
        this.account = account;
    }

    private Address total(int word) {
        return EntryKind.CHECKED_TOTALS.at(place, word);
    }

    private Address ownerWord(int word) {
        return EntryKind.CHECKED_OWNER.at(place, word);
    }

    /** After all deposits, and all reported payments. */
    public long balance() {
        return state.number(total(BALANCE));
    }

    /** In the child: its own balance. */
    public Amount held() {
        return state.account(account).balance();
    }

    /** The running total of all that has left it. */
    public long spent() {
        return state.number(total(SPENT));
    }

    /** The least nonce of its next payment. */
    public long nonce() {
        return state.number(total(NONCE));
    }

    /** What must still leave it to serve its notice; 0 without one. */
    public long demanded() {
        return Math.max(0, state.number(total(NOTICE)) - spent());
    }

    public Optional<Address> owner() {
        return Optional.of(StoredBytes.read(state, this::ownerWord))
                .filter(stored -> !stored.isEmpty())
                .map(Address::new);
    }

    /** When its notice ends the child; 0 if none waits to be served. */
    public long dueMillis() {
        return demanded() == 0 ? 0 : Pauses.time(state, dueEntry());
    }

    public boolean isOverdue() {
        return dueMillis() > 0 && state.clockMillis() >= dueMillis();
    }

    private Address dueEntry() {
        return EntryKind.PLEDGE_DUE.at(place, 0);
    }

    /** What lets a payment with a mark, or of a request, count once. Rationale: its payer may sign it again. */
    public Optional<Address> markEntry(Payload payment) {
        return Payloads.mark(payment)
                .map(mark -> EntryKind.BOOKED.at(place, mark))
                .or(() -> Payloads.answer(payment)
                        .map(answer ->
                                EntryKind.REQUEST.at(place, answer.request().id())));
    }

    /** The entries that hold no time, and no mark. */
    public Stream<Address> lastingEntries() {
        return Stream.concat(
                IntStream.rangeClosed(BALANCE, NOTICE).mapToObj(this::total),
                StoredBytes.addresses(state, this::ownerWord));
    }

    public Stream<Address> entries() {
        return Stream.concat(lastingEntries(), Stream.of(dueEntry(), EntryKind.PAUSED_BEFORE.at(dueEntry(), 0)));
    }

    // Each of these changes the state from which it reads, and checks no rule.

    /** @param units negative for a debit */
    public void add(StateEditor editor, long units) {
        editor.setNumber(total(BALANCE), balance() + units);
    }

    public void countSpent(StateEditor editor, long units) {
        editor.setNumber(total(SPENT), spent() + units);
    }

    public void useNonce(StateEditor editor, long nonce) {
        editor.setNumber(total(NONCE), nonce + 1);
    }

    /** The first owner stays. */
    public void own(StateEditor editor, Address owner) {
        if (owner().isEmpty()) {
            StoredBytes.write(editor, this::ownerWord, owner.bytes());
        }
    }

    /** @param dueMillis 0 in the child */
    public void giveNotice(StateEditor editor, long total, long dueMillis) {
        editor.setNumber(total(NOTICE), total);
        Pauses.setTime(editor, dueEntry(), dueMillis);
    }
}
