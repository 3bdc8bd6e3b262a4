package org.kindling.peer.shell.api.light;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.api.wallet.Cursor;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.peer.shell.api.answer.LedgerAnswers;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.disk.Excerpt;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.Location;
import org.kindling.peer.shell.disk.index.HistoryLines;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

/**
 * Reads final transactions from the index, in the order of the chain.
 *
 * @param addresses empty for all
 * @param kinds empty for all
 */
record FinalScan(LedgerAnswers ledger, Set<Address> addresses, Set<FinalEvent.Kind> kinds, KnownPayloads known) {
    /** Both bound the time for which one client occupies the index. */
    private static final int BLOCKS_MAX = 64;

    private static final int EVENTS_MAX = 512;

    /** @param end up to which the chain was read */
    record Batch(List<FinalEvent> events, Cursor end) {}

    /** @param last the last final block, which the index must contain */
    Optional<Batch> read(Index index, Cursor after, long last, Visibility visibility) {
        List<FinalEvent> events = new ArrayList<>();
        Cursor end = after;
        for (int blocks = 0; blocks < BLOCKS_MAX && end.nextHeight() <= last; blocks++) {
            Height from = Height.of(end.nextHeight());
            long height = addresses.stream()
                    .mapToLong(address -> index.nextWith(address, from).value())
                    .min()
                    .orElse(from.value());
            Optional<Excerpt> block = height > last ? Optional.empty() : candidates(index, Height.of(height));
            if (block.isEmpty()) {
                // An index that found damage has become empty, and its answers mean nothing.
                boolean isAtEnd = height > last && index.height().value() >= last;
                return isAtEnd ? Optional.of(new Batch(events, Cursor.endOf(last))) : Optional.empty();
            }
            for (Location location : block.get().transactions()) {
                Cursor at = new Cursor(height, location.position().index());
                if (at.isAfter(after) && selects(location.transaction(), visibility)) {
                    events.add(event(at, block.get().header(), location.transaction()));
                    if (events.size() == EVENTS_MAX) {
                        return Optional.of(new Batch(events, at));
                    }
                }
            }
            end = Cursor.endOf(height);
        }
        return Optional.of(new Batch(events, end));
    }

    private Optional<Excerpt> candidates(Index index, Height height) {
        return addresses.isEmpty() ? index.block(height).map(Excerpt::all) : index.excerpt(height, addresses);
    }

    /** The addresses in the blocks above one height, up to another; empty if a block is missing. */
    static Optional<Set<Address>> touched(Index index, long above, long last) {
        Set<Address> touched = new HashSet<>();
        for (long height = above + 1; height <= last; height++) {
            Optional<Block> block = index.block(Height.of(height));
            if (block.isEmpty()) {
                return Optional.empty();
            }
            block.get().transactions().forEach(transaction -> touched.addAll(HistoryLines.addresses(transaction)));
        }
        return Optional.of(touched);
    }

    boolean concerns(Set<Address> touched) {
        return addresses.isEmpty() ? !touched.isEmpty() : addresses.stream().anyMatch(touched::contains);
    }

    private boolean selects(Transaction transaction, Visibility visibility) {
        Set<Address> touched = HistoryLines.addresses(transaction);
        return (kinds.isEmpty()
                        || kinds.contains(FinalEvent.Kind.of(transaction.body().payload())))
                && known.include(transaction)
                && concerns(touched)
                && touched.stream().anyMatch(visibility::shows)
                && visibility.shows(transaction);
    }

    private FinalEvent event(Cursor at, BlockHeader block, Transaction transaction) {
        return new FinalEvent(
                at.toString(),
                at.height(),
                Optional.of(block.id()),
                Optional.of(Instant.ofEpochMilli(block.timeMillis())),
                Optional.of(FinalEvent.Kind.of(transaction.body().payload())),
                Optional.of(ledger.transaction(transaction, Optional.empty())));
    }
}
