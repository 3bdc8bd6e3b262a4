package org.kindling.peer.core.books;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredBooks;
import org.kindling.peer.core.chain.register.DuesByHand;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Transaction;

/** The requests of a chain. The state has only their ids, so they follow from its transactions, oldest first. */
public final class RequestRegister {
    private final Map<Hash, Entry> entries = new LinkedHashMap<>();
    private final DuesByHand byHand = new DuesByHand();
    private List<Entry> listed = List.of();

    /**
     * @param id that of the request
     * @param transaction the first one that names it
     * @param timeMillis of the block with that transaction
     */
    public record Entry(Hash id, Request request, Hash transaction, long timeMillis, DuesByHand.Payer byHand) {
        /** As people see it: with the dues that were paid by hand. */
        public Progress progress(StateView state) {
            return byHand.progress(state, request);
        }

        /** Whether the ledger would take this claim, although a period of it is paid by hand. */
        public boolean isPaidByHand(StateView state, Payload.Collect claim, boolean awaitsBooking) {
            Progress stored = state.progress(request);
            return byHand.hasDues()
                    && claim.first() == stored.paid()
                    && claim.periods() <= stored.arrears(request.schedule(), state.clockMillis())
                    && (awaitsBooking
                            || claim.periods() > progress(state).arrears(request.schedule(), state.clockMillis()));
        }

        /** How many periods are due. None falls due after the payer's removal, also without its consent. */
        public int arrears(StateView state, long nowMillis) {
            long until = StoredBooks.leftMillis(state, request).orElse(nowMillis);
            return progress(state).arrears(request.schedule(), until == 0 ? timeMillis : until);
        }
    }

    public void add(Block block) {
        block.transactions().forEach(transaction -> add(transaction, block.header()));
    }

    /** Adds the next transaction, of the block with this header. */
    public void add(Transaction transaction, BlockHeader header) {
        byHand.add(transaction, header.timeMillis());
        if (DuesByHand.reads(transaction.body().payload())) {
            listed = List.of();
        }
        for (Request request : Payloads.requests(transaction.body())) {
            entries.computeIfAbsent(
                    request.id(),
                    id -> new Entry(id, request, transaction.id(), header.timeMillis(), byHand.of(request)));
        }
    }

    /** Oldest first. It is the same list until a request is added, or dues change. */
    public List<Entry> entries() {
        if (listed.size() != entries.size()) {
            listed = entries.values().stream().map(this::current).toList();
        }
        return listed;
    }

    public Optional<Entry> entry(Hash id) {
        return Optional.ofNullable(entries.get(id)).map(this::current);
    }

    private Entry current(Entry first) {
        return new Entry(
                first.id(), first.request(), first.transaction(), first.timeMillis(), byHand.of(first.request()));
    }
}
