package org.kindling.peer.core.chain.entry;

import java.nio.charset.StandardCharsets;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BankTransfer;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Slot;

/** This ledger's side of a partnership, read from the entries of the state. Amounts are running totals. */
public record StoredPartner(StateView state, Pledge pledge) {
    private static final long DAY_MILLIS = 86_400_000;

    // The words of the terms, of the totals and of the slots.
    private static final int ROLE = 0;
    private static final int LIMIT = 1;
    private static final int NOTICE = 2;
    private static final int SILENCE = 3;
    private static final int CHECKED = 4;
    private static final int SENT = 0;
    private static final int CONFIRMED = 1;
    private static final int RETURNED = 2;
    private static final int EXITED = 3;
    private static final int BANK_RECEIVED = 4;
    private static final int BANK_PAID = 5;
    private static final int TRUSTED = 0;
    private static final int SEEN = 1;
    private static final int WORDS = 6;

    private Address at(EntryKind kind, int word) {
        return kind.at(pledge.address(), word);
    }

    private long number(EntryKind kind, int word) {
        return state.number(at(kind, word));
    }

    private IntFunction<Address> words(EntryKind kind) {
        Address address = pledge.address();
        return word -> kind.at(address, word);
    }

    private Hash hash(EntryKind kind) {
        Bytes stored = StoredBytes.read(state, words(kind));
        return stored.isEmpty() ? Hash.ZERO : new Hash(stored);
    }

    /** As it is stored, and as the other ledger reads it. */
    public Partnership.Status status() {
        return Partnership.Status.of(number(EntryKind.PARTNER, 0));
    }

    /** The stored stage, or the one that time has made of it. */
    public Partnership.Stage stage() {
        Partnership.Stage stored = status().stage();
        return stored == Partnership.Stage.ENDING && (StoredTabs.isDue(state, pledge) || isForfeited())
                ? Partnership.Stage.DECIDED
                : stored;
    }

    /** Whether the accounts of an ended child have had their time to claim. */
    public boolean isForfeited() {
        return role() == Partnership.Role.PARENT
                && status().hasEnded()
                && state.clockMillis() >= heardMillis() + Partnership.CLAIM_MILLIS;
    }

    /** Of a partnership that was opened. */
    public Partnership.Role role() {
        return Partnership.Role.of(number(EntryKind.PARTNER_TERMS, ROLE));
    }

    public long limit() {
        return number(EntryKind.PARTNER_TERMS, LIMIT);
    }

    public long noticeMillis() {
        return number(EntryKind.PARTNER_TERMS, NOTICE);
    }

    public long silenceMillis() {
        return number(EntryKind.PARTNER_TERMS, SILENCE);
    }

    /** Whether the parent repeats the payments of the child. */
    public boolean isChecked() {
        return number(EntryKind.PARTNER_TERMS, CHECKED) > 0;
    }

    /** Whether this is the parent of a checked child. */
    public boolean keepsBalances() {
        return isChecked() && role() == Partnership.Role.PARENT;
    }

    /** Whether such a parent can still begin its notice: before the end, and in a fork. */
    public boolean lacksNotice() {
        return keepsBalances() && stage().isBefore(Partnership.Stage.DECIDED) && dueMillis() == 0;
    }

    public StoredJournal journal() {
        return new StoredJournal(state, pledge);
    }

    public CheckedAccount account(Address inChild) {
        return new CheckedAccount(state, pledge, inChild);
    }

    public CheckedAccount account(PledgeAct.Choice choice) {
        return account(Address.of(choice.account()));
    }

    public long sent() {
        return number(EntryKind.PARTNER_TOTALS, SENT);
    }

    /** What is known to have arrived at the other ledger. No deposit in a checked child comes back. */
    public long confirmed() {
        return keepsBalances() && !stage().isBefore(Partnership.Stage.DECIDED)
                ? sent()
                : number(EntryKind.PARTNER_TOTALS, CONFIRMED);
    }

    /**
     * What a status of the other ledger confirms. Rationale: a fork may lack the last payments that have arrived there,
     * and must still learn how the other side has ended.
     */
    public long confirmedBy(Partnership.Status other) {
        return status().hasEnded() ? Math.min(other.received(), sent()) : other.received();
    }

    public long returned() {
        return number(EntryKind.PARTNER_TOTALS, RETURNED);
    }

    public long received() {
        return status().received();
    }

    /** What the accounts of a child have claimed. */
    public long exited() {
        return number(EntryKind.PARTNER_TOTALS, EXITED);
    }

    /** What is neither confirmed nor returned. */
    public long underWay() {
        return sent() - confirmed() - returned();
    }

    /** What this ledger owes the other; negative if it is owed. */
    public long owed() {
        return confirmed() - received() - exited();
    }

    /** What the {@link BankTransfer}s add to {@link #owed}; no rule reads it. */
    public long banked() {
        return number(EntryKind.PARTNER_TOTALS, BANK_RECEIVED) - number(EntryKind.PARTNER_TOTALS, BANK_PAID);
    }

    /** What the pledge can pay for the other ledger. Rationale: what is under way may have to come back. */
    public long available() {
        Partnership.Stage stage = status().stage();
        return stage == Partnership.Stage.UNKNOWN || stage == Partnership.Stage.ENDED
                ? 0
                : (role() == Partnership.Role.PARENT ? 0 : limit()) + owed();
    }

    /** The units in the pledge. */
    public long held() {
        return available() + underWay();
    }

    /** What can be sent now. The other side then has the units, because it has reserved the same limit. */
    public long sendable() {
        if (stage() != Partnership.Stage.OPEN) {
            return 0;
        }
        long most = (role() == Partnership.Role.CHILD ? 0 : limit()) + received();
        return Math.min(most, Pledge.TOTAL_MAX) - sent();
    }

    public Partnership.Anchor trusted() {
        return new Partnership.Anchor(
                hash(EntryKind.PARTNER_VALIDATORS), Slot.of(number(EntryKind.PARTNER_SLOTS, TRUSTED)));
    }

    /** No state of the other ledger before this slot counts. */
    public Slot seen() {
        return Slot.of(number(EntryKind.PARTNER_SLOTS, SEEN));
    }

    /** The root of the state of a child in that slot; zero if there is none. */
    public Hash root() {
        return hash(EntryKind.CHILD_ROOT);
    }

    /** When a child was last known to run, or when it ended; plus the pauses since. */
    public long heardMillis() {
        return Pauses.time(state, at(EntryKind.CHILD_HEARD, 0));
    }

    /** When the notice is over; 0 before the end, and in a parent until it is shown a state of its child. */
    public long dueMillis() {
        return StoredTabs.dueMillis(state, pledge);
    }

    public Tips tips() {
        return new Tips(
                at(EntryKind.PARTNER_TOTALS, SENT),
                at(EntryKind.OUTBOX, 1),
                at(EntryKind.PARTNER_TOTALS, CONFIRMED),
                at(EntryKind.INBOX, 1));
    }

    public Hash inbox() {
        return hash(EntryKind.INBOX);
    }

    /** Whether the outbox once had this digest and this total. */
    public boolean hasSent(Hash digest, long total) {
        return total == 0 ? digest.equals(Hash.ZERO) : state.number(sentEntry(digest)) == total;
    }

    public Address sentEntry(Hash digest) {
        return EntryKind.SENT.at(pledge.address(), digest);
    }

    public boolean hasExited(PublicKey account) {
        return state.number(exitEntry(account)) > 0;
    }

    public Address exitEntry(PublicKey account) {
        return EntryKind.EXITED.at(pledge.address(), new Hash(account.bytes()));
    }

    public Address nameEntry(String name) {
        return EntryKind.PARTNER_NAME.at(pledge.address(), Pledge.Tag.NAME.of(name.getBytes(StandardCharsets.UTF_8)));
    }

    /** The free claims of this day (UTC) that moved no units, less those that did. */
    public int idleClaims() {
        long stored = number(EntryKind.IDLE_CLAIMS, 0);
        return stored >>> Integer.SIZE == state.clockMillis() / DAY_MILLIS ? (int) stored : 0;
    }

    /** The entries that hold no time, and no mark. */
    public Stream<Address> lastingEntries() {
        return Stream.concat(
                Stream.of(EntryKind.PARTNER, EntryKind.PARTNER_TERMS, EntryKind.PARTNER_TOTALS, EntryKind.PARTNER_SLOTS)
                        .flatMap(kind -> IntStream.range(0, WORDS).mapToObj(words(kind))),
                Stream.of(EntryKind.PARTNER_VALIDATORS, EntryKind.CHILD_ROOT, EntryKind.OUTBOX, EntryKind.INBOX)
                        .flatMap(kind -> StoredBytes.addresses(state, words(kind))));
    }

    /** Changes a partnership. It checks no rule, and moves no units. */
    public record Editor(StateEditor state, Pledge pledge) {
        private StoredPartner now() {
            return new StoredPartner(state, pledge);
        }

        private void set(EntryKind kind, int word, long value) {
            state.setNumber(now().at(kind, word), value);
        }

        private void set(EntryKind kind, Hash value) {
            StoredBytes.write(state, now().words(kind), value.bytes());
        }

        private void add(int total, long units) {
            set(EntryKind.PARTNER_TOTALS, total, now().number(EntryKind.PARTNER_TOTALS, total) + units);
        }

        public void open(PledgeAct.Open act, Partnership.Anchor trusted) {
            Partnership terms = act.terms();
            set(EntryKind.PARTNER_TERMS, ROLE, act.role().code());
            set(EntryKind.PARTNER_TERMS, LIMIT, terms.limit().units());
            set(EntryKind.PARTNER_TERMS, NOTICE, terms.noticeMillis());
            set(EntryKind.PARTNER_TERMS, SILENCE, terms.silenceMillis());
            state.setNumber(now().nameEntry(act.name()), 1);
            state.setNumber(EntryKind.PLEDGES.at(), state.pledges() + 1);
            enter(Partnership.Stage.WAITING);
            trust(trusted);
            if (act.role() == Partnership.Role.CHILD) {
                state.setNumber(EntryKind.CHILD.at(), 1);
            } else if (act.role() == Partnership.Role.PARENT) {
                hear(state.clockMillis());
            }
        }

        /** Makes an opened child a checked one, or its parent that of one. */
        public void check(NetworkId other) {
            set(EntryKind.PARTNER_TERMS, CHECKED, 1);
            if (now().keepsBalances()) {
                state.setNumber(StoredJournal.networkEntry(other), 1);
            } else {
                StoredBytes.write(state, EntryKind.CHECKED_BY::at, pledge.id().bytes());
            }
        }

        public void enter(Partnership.Stage stage) {
            set(EntryKind.PARTNER, 0, new Partnership.Status(stage, now().received()).stored());
            if (!stage.isBefore(Partnership.Stage.DECIDED)) {
                Pauses.setDeadline(state, StoredTabs.dueEntry(pledge), 0);
            }
        }

        public void trust(Partnership.Anchor anchor) {
            set(EntryKind.PARTNER_VALIDATORS, anchor.validators());
            set(EntryKind.PARTNER_SLOTS, TRUSTED, anchor.slot().value());
        }

        /** From now on no earlier state counts. */
        public void see(Slot slot, Hash root) {
            set(EntryKind.PARTNER_SLOTS, SEEN, slot.value());
            if (now().role() == Partnership.Role.PARENT && !now().isChecked()) {
                set(EntryKind.CHILD_ROOT, root);
            }
        }

        public void hear(long millis) {
            Pauses.setTime(state, now().at(EntryKind.CHILD_HEARD, 0), millis);
        }

        public void send(Remittance payment) {
            Hash digest = payment.after(now().hash(EntryKind.OUTBOX));
            add(SENT, payment.amount().units());
            set(EntryKind.OUTBOX, digest);
            state.setNumber(now().sentEntry(digest), now().sent());
        }

        public void confirm(long total) {
            set(EntryKind.PARTNER_TOTALS, CONFIRMED, total);
        }

        public void receive(Remittance.Batch batch) {
            set(EntryKind.PARTNER, 0, new Partnership.Status(now().status().stage(), batch.after()).stored());
            set(EntryKind.INBOX, batch.digest());
        }

        public void book(BankTransfer transfer) {
            long sum = now().banked() + (transfer.isReceived() ? transfer.units() : -transfer.units());
            set(EntryKind.PARTNER_TOTALS, BANK_RECEIVED, Math.min(Pledge.TOTAL_MAX, Math.max(0, sum)));
            set(EntryKind.PARTNER_TOTALS, BANK_PAID, Math.min(Pledge.TOTAL_MAX, Math.max(0, -sum)));
        }

        public void giveBack(long units) {
            add(RETURNED, units);
        }

        public void exit(PublicKey account, Amount amount) {
            add(EXITED, amount.units());
            state.setNumber(now().exitEntry(account), 1);
        }

        /** @param more 1 for a claim that moves no units, -1 for one that does */
        public void countIdleClaims(int more) {
            long count = Math.max(0, now().idleClaims() + more);
            set(EntryKind.IDLE_CLAIMS, 0, count == 0 ? 0 : state.clockMillis() / DAY_MILLIS << Integer.SIZE | count);
        }

        public void beginNotice() {
            Pauses.setDeadline(state, StoredTabs.dueEntry(pledge), state.clockMillis() + now().noticeMillis());
        }

        /** Ends a partnership that is not decided. While it waits, nothing was sent, so nothing remains to learn. */
        public void end() {
            Partnership.Role role = now().role();
            boolean isUnused = now().status().stage() == Partnership.Stage.WAITING && role != Partnership.Role.CHILD;
            enter(isUnused ? Partnership.Stage.DECIDED : Partnership.Stage.ENDING);
            switch (role) {
                case CHILD -> state.setNumber(EntryKind.CHILD.at(), 2);
                case PARENT -> hear(state.clockMillis());
                case PARTNER -> {
                    if (!isUnused) {
                        beginNotice();
                    }
                }
            }
        }

        /** As {@link #end}. The parent of a checked child needs no copy of it, so its notice begins. */
        public void endWithNotice() {
            end();
            if (now().lacksNotice()) {
                beginNotice();
            }
        }

        /** Ends an inherited partnership, because the other ledger does not trust the validators of a fork. */
        public void inherit() {
            if (now().status().stage().isBefore(Partnership.Stage.DECIDED)) {
                end();
            } else if (now().role() == Partnership.Role.PARENT) {
                hear(state.clockMillis());
            }
        }
    }
}
