package org.kindling.peer.core.chain.trie;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;

/** Accounts changed by one block, on top of the state before it. Each changed account is written into the trie once. */
public final class StateChanges implements StateEditor {
    private final StateTrie before;
    private final Map<Address, Entry> entries = new LinkedHashMap<>();

    /** An account that was read or changed; its key is computed once, and payments create no objects. */
    public static final class Entry {
        private final Hash key;
        private long units;
        private long nonce;
        private boolean isChanged;

        Entry(Hash key, Account account) {
            this.key = key;
            this.units = account.balance().units();
            this.nonce = account.nonce();
        }

        public Account account() {
            return new Account(Amount.of(units), nonce);
        }

        public long nonce() {
            return nonce;
        }

        public boolean covers(Amount cost) {
            return cost.units() <= units;
        }

        /** Pays for a transaction whose cost it {@link #covers}, and uses its nonce. */
        public void spend(Amount cost) {
            set(units - cost.units(), nonce + 1);
        }

        private void set(long newUnits, long newNonce) {
            ExactNumber.require(newUnits, "amount");
            units = newUnits;
            nonce = newNonce;
            isChanged = true;
        }
    }

    public StateChanges(StateTrie before) {
        this.before = before;
    }

    @Override
    public Account account(Address address) {
        return entry(address).account();
    }

    @Override
    public long number(Address entry) {
        return entry(entry).nonce;
    }

    public Entry entry(Address address) {
        Entry entry = entries.get(address);
        if (entry == null) {
            Hash key = address.stateKey();
            entry = new Entry(key, before.account(key));
            entries.put(address, entry);
        }
        return entry;
    }

    @Override
    public void put(Address address, Account account) {
        entry(address).set(account.balance().units(), account.nonce());
    }

    @Override
    public void setNumber(Address address, long nonce) {
        Entry entry = entry(address);
        entry.set(entry.units, nonce);
    }

    @Override
    public void credit(Address address, Amount amount) {
        long repaid = Math.min(amount.units(), debt(address));
        addDebt(address, -repaid);
        Entry entry = entry(address);
        entry.set(entry.units + amount.units() - repaid, entry.nonce);
    }

    public StateTrie applied() {
        List<TrieLeaf> changed = new ArrayList<>();
        entries.forEach((address, entry) -> {
            if (entry.isChanged) {
                changed.add(new TrieLeaf(entry.key, address, entry.units, entry.nonce));
            }
        });
        return before.withAll(changed);
    }
}
