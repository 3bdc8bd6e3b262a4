package org.kindling.peer.shell.books;

import java.util.List;
import java.util.Set;
import org.kindling.peer.core.books.RequestRegister;
import org.kindling.peer.shell.disk.Excerpt;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;

/** The requests of the indexed chain. Each block is read once, unless the chain changes its branch. Thread-safe. */
public final class IndexedRequests {
    private RequestRegister register = new RequestRegister();
    private List<RequestRegister.Entry> entries = List.of();

    /** The last block that had a request. */
    private Height height = Height.GENESIS;

    private Hash block = Hash.ZERO;

    /** Oldest first. It ends before a block that cannot be read, which the index then reports. */
    public synchronized List<RequestRegister.Entry> in(Index index) {
        if (!height.isGenesis() && !index.contains(height, block)) {
            register = new RequestRegister();
            entries = List.of();
            height = Height.GENESIS;
        }
        Height before = height;
        for (List<Excerpt> next = after(index); !next.isEmpty(); next = after(index)) {
            for (Excerpt excerpt : next) {
                BlockHeader header = excerpt.header();
                excerpt.transactions().forEach(each -> register.add(each.transaction(), header));
                height = header.height();
                block = header.id();
            }
        }
        if (!height.equals(before)) {
            entries = register.entries();
        }
        return entries;
    }

    private List<Excerpt> after(Index index) {
        return index.excerpts(height.next(), Set.of(EntryKind.REQUESTS.at()));
    }
}
