package org.kindling.peer.core.chain.entry;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.JournalPage;

/** The journal of a checked child or of its parent, and how much of the other one it has taken. */
public record StoredJournal(StateView state, Pledge pledge) {
    /** What a child appends in a day: about 20,000 payments. */
    private static final long DAILY_BYTES = 4 << 20;

    private static final long DAY_MILLIS = 86_400_000;
    private static final int LENGTH = 0;
    private static final int TAKEN = 1;
    private static final int DAY = 2;
    private static final int ROOM = 3;
    private static final int TAKEN_DIGEST = 4;

    /** The partnership with the parent, if this ledger is a checked child. */
    public static Optional<Pledge> checkedBy(StateView state) {
        Bytes id = state.isChild() ? StoredBytes.read(state, EntryKind.CHECKED_BY::at) : Bytes.EMPTY;
        return id.isEmpty() ? Optional.empty() : Optional.of(new Pledge(new Hash(id)));
    }

    /** It is set once the signatures for this network count in a checked child. */
    public static Address networkEntry(NetworkId network) {
        return EntryKind.CHECKED_NETWORK.ofNetwork(network);
    }

    private Address at(int word) {
        return EntryKind.JOURNAL.at(pledge.address(), word);
    }

    private Address digestWord(int word) {
        return EntryKind.JOURNAL_DIGEST.at(pledge.address(), word);
    }

    private Address takenWord(int word) {
        return at(TAKEN_DIGEST + word);
    }

    public Tips tips() {
        return new Tips(at(LENGTH), digestWord(1), at(TAKEN), takenWord(1));
    }

    public Address mark(Hash digest) {
        return EntryKind.JOURNAL_MARK.at(pledge.address(), digest);
    }

    public long length() {
        return state.number(at(LENGTH));
    }

    public long taken() {
        return state.number(at(TAKEN));
    }

    public Hash takenDigest() {
        return taken() == 0 ? Hash.ZERO : new Hash(StoredBytes.read(state, this::takenWord));
    }

    /** In a child, for payments. In its parent, for free reports: twice as much, and saved up for any backlog. */
    private long room() {
        StoredPartner side = state.partner(pledge);
        long daily = side.keepsBalances() ? 2 * DAILY_BYTES : DAILY_BYTES;
        long saved = side.keepsBalances() ? (side.silenceMillis() + side.noticeMillis()) / DAY_MILLIS : 0;
        long days = state.clockMillis() / DAY_MILLIS - state.number(at(DAY));
        return Math.min((saved + 1) * daily, state.number(at(ROOM)) + days * daily);
    }

    /** Rationale for a limit: payments in a circle cost nothing, and would fill the blocks of the parent. */
    public boolean hasRoom() {
        return room() > 0;
    }

    public boolean takesFreePage() {
        return !state.partner(pledge).keepsBalances() || hasRoom();
    }

    /** All but the marks. */
    public Stream<Address> entries() {
        return Stream.concat(
                IntStream.rangeClosed(LENGTH, ROOM).mapToObj(this::at),
                Stream.concat(
                        StoredBytes.addresses(state, this::digestWord), StoredBytes.addresses(state, this::takenWord)));
    }

    // Each of these changes the state from which it reads, and checks no rule.

    public void append(StateEditor editor, Transaction transaction) {
        Hash previous = length() == 0 ? Hash.ZERO : new Hash(StoredBytes.read(state, this::digestWord));
        Hash digest = JournalPage.extend(previous, transaction);
        editor.setNumber(at(LENGTH), length() + 1);
        editor.setNumber(mark(digest), length());
        StoredBytes.write(editor, this::digestWord, digest.bytes());
    }

    public void take(StateEditor editor, JournalPage page) {
        editor.setNumber(at(TAKEN), page.after());
        StoredBytes.write(editor, this::takenWord, page.digest().bytes());
    }

    public void useRoom(StateEditor editor, Transaction transaction) {
        editor.setNumber(at(ROOM), Math.max(0, room() - transaction.sizeBytes()));
        editor.setNumber(at(DAY), state.clockMillis() / DAY_MILLIS);
    }
}
