package org.kindling.peer.core.chain.entry;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;

/** A state with changes that are only tried. It reads each entry once, so its source may be another machine. */
public final class Preview implements StateEditor {
    private final StateView source;
    private final Map<Address, Account> known = new TreeMap<>();

    public Preview(StateView source) {
        this.source = source;
    }

    /** The state as this version of the rules reads it. */
    public static Preview under(long version, StateView state) {
        return with(EntryKind.VERSION, version, state);
    }

    /** The state once all recoveries that are under way are due. */
    public static Preview afterRecoveries(StateView state) {
        return with(EntryKind.CLOCK, Amount.MAX_UNITS, state);
    }

    private static Preview with(EntryKind kind, long value, StateView state) {
        Preview preview = new Preview(state);
        preview.setNumber(kind.at(), value);
        return preview;
    }

    @Override
    public Account account(Address address) {
        return known.computeIfAbsent(address, source::account);
    }

    /** Remembers only the entries of the attempt that counts. */
    @Override
    public <T> T atOnce(Function<StateView, T> read) {
        Map<Address, Account> fresh = new TreeMap<>();
        T value = source.atOnce(still -> {
            fresh.clear();
            return read.apply(address -> {
                Account account = known.get(address);
                return account != null ? account : fresh.computeIfAbsent(address, still::account);
            });
        });
        known.putAll(fresh);
        return value;
    }

    @Override
    public void put(Address address, Account account) {
        known.put(address, account);
    }

    @Override
    public void setNumber(Address entry, long value) {
        put(entry, new Account(Amount.ZERO, value));
    }

    @Override
    public void credit(Address address, Amount amount) {
        throw new UnsupportedOperationException("a preview moves no units");
    }
}
