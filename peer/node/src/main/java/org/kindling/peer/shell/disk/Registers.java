package org.kindling.peer.shell.disk;

import java.util.Set;
import org.kindling.peer.core.books.RequestRegister;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.protocol.internal.EntryKind;

/** The terms behind the entries of the state, which holds only their hashes. Proofs and services share them. */
public record Registers(IndexedRegister<RequestRegister> requests, IndexedRegister<PledgeRegister> pledges) {
    public Registers() {
        this(
                new IndexedRegister<>(Set.of(EntryKind.REQUESTS.at()), RequestRegister::new, RequestRegister::add),
                new IndexedRegister<>(
                        Set.of(EntryKind.PLEDGES.at()),
                        PledgeRegister::new,
                        PledgeRegister::add,
                        PledgeRegister::readsAll));
    }
}
