package org.kindling.peer.core.books;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Transaction;

/** The requests of a chain. The state has only their ids, so they follow from its transactions, oldest first. */
public final class RequestRegister {
    private final Map<Hash, Entry> entries = new LinkedHashMap<>();
    private List<Entry> listed = List.of();

    /**
     * @param id that of the request
     * @param transaction the first one that names it
     * @param timeMillis of the block with that transaction
     */
    public record Entry(Hash id, Request request, Hash transaction, long timeMillis) {}

    public void add(Block block) {
        block.transactions().forEach(transaction -> add(transaction, block.header()));
    }

    /** Adds the next transaction, of the block with this header. */
    public void add(Transaction transaction, BlockHeader header) {
        for (Request request : Payloads.requests(transaction.body())) {
            entries.computeIfAbsent(request.id(), id -> new Entry(id, request, transaction.id(), header.timeMillis()));
        }
    }

    /** Oldest first. It is the same list until a request is added. */
    public List<Entry> entries() {
        if (listed.size() != entries.size()) {
            listed = List.copyOf(entries.values());
        }
        return listed;
    }

    public Optional<Entry> entry(Hash id) {
        return Optional.ofNullable(entries.get(id));
    }
}
