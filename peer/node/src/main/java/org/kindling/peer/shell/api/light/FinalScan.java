package org.kindling.peer.shell.api.light;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.kindling.api.ledger.MovementSummary;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.api.wallet.Cursor;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.peer.shell.api.answer.LedgerAnswers;
import org.kindling.peer.shell.api.light.StreamClient.Delivery;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.disk.Excerpt;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.Location;
import org.kindling.peer.shell.disk.index.HistoryLines;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Transaction;

/**
 * Reads final transactions from the index, in the order of the chain.
 *
 * @param addresses empty for all
 * @param kinds empty for all
 */
record FinalScan(LedgerAnswers ledger, Set<Address> addresses, Set<FinalEvent.Kind> kinds, StreamClient client) {
    /** Both bound the time for which one client occupies the index. */
    private static final int BLOCKS_MAX = 64;

    private static final int EVENTS_MAX = 512;

    /** Bounds the text of a batch. */
    private static final int MOVEMENTS_MAX = 4 * EVENTS_MAX;

    /** More could exceed the 256 KiB that earlier Java clients accept for an event; they ignore the field. */
    private static final int MOVEMENTS_FOR_EARLIER_MAX = 64;

    /**
     * @param end up to which the chain was read
     * @param refused the next payment, if the client can neither prove nor skip it
     */
    record Batch(List<FinalEvent> events, Cursor end, Optional<Cursor> refused) {
        Batch(List<FinalEvent> events, Cursor end) {
            this(events, end, Optional.empty());
        }
    }

    /** @param last the last final block, which the index must contain */
    Optional<Batch> read(Index index, Cursor after, long last, Visibility visibility) {
        List<FinalEvent> events = new ArrayList<>();
        Cursor end = after;
        int movements = 0;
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
                Delivery delivery = at.isAfter(after) && !Payloads.isSalt(location.transaction())
                        ? delivery(location.transaction(), visibility)
                        : Delivery.SKIP;
                if (delivery == Delivery.REFUSE) {
                    return Optional.of(new Batch(events, end, Optional.of(at)));
                }
                if (delivery == Delivery.SEND) {
                    FinalEvent event = event(at, block.get().header(), location.transaction(), visibility);
                    events.add(event);
                    end = at;
                    movements += event.movements().map(List::size).orElse(0);
                    if (events.size() == EVENTS_MAX || movements >= MOVEMENTS_MAX) {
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

    private Delivery delivery(Transaction transaction, Visibility visibility) {
        Set<Address> touched = HistoryLines.addresses(transaction);
        if (!kinds.isEmpty()
                        && !kinds.contains(FinalEvent.Kind.of(transaction.body().payload()))
                || !concerns(touched)
                || touched.stream().noneMatch(visibility::shows)) {
            return Delivery.SKIP;
        }
        boolean isWhole = visibility.shows(transaction);
        return isWhole || !ownPart(transaction, visibility).isEmpty()
                ? client.delivery(transaction, isWhole)
                : Delivery.SKIP;
    }

    private boolean isWatched(Address account) {
        return addresses.isEmpty() || addresses.contains(account);
    }

    private List<Movement> ownPart(Transaction transaction, Visibility visibility) {
        return Movement.all(transaction.body()).stream()
                .filter(movement -> movement.concerns(account -> visibility.shows(account) && isWatched(account)))
                .toList();
    }

    private FinalEvent event(Cursor at, BlockHeader block, Transaction transaction, Visibility visibility) {
        boolean isWhole = visibility.shows(transaction);
        List<Movement> movements = isWhole ? Movement.all(transaction.body()) : ownPart(transaction, visibility);
        TransactionSummary summary = ledger.transaction(transaction, Optional.empty());
        if (!isWhole) {
            summary = asTransfer(blanked(summary, movements.get(0)), movements);
        } else if (!client.known().hasBooks() && summary.payments().isEmpty()) {
            summary = asTransfer(summary, movements);
        }
        return new FinalEvent(
                at.toString(),
                at.height(),
                Optional.of(block.id()),
                Optional.of(Instant.ofEpochMilli(block.timeMillis())),
                Optional.of(FinalEvent.Kind.of(transaction.body().payload())),
                Optional.of(summary),
                client.isEarlierLibrary() && movements.size() > MOVEMENTS_FOR_EARLIER_MAX
                        ? Optional.empty()
                        : Optional.of(movements.stream()
                                .map(each -> MovementSummary.of(each, ledger::address))
                                .toList()),
                isWhole ? Optional.empty() : Optional.of(true));
    }

    /** No more than the reader's history tells, so the payer stands for the sender. */
    private TransactionSummary blanked(TransactionSummary whole, Movement own) {
        return new TransactionSummary(
                whole.id(),
                own.payer().map(ledger::address).orElse(whole.sender()),
                /* nonce= */ 0,
                /* fee= */ 0,
                /* expiry= */ 0,
                /* sizeBytes= */ 0,
                new PayloadSummary.Unknown(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                whole.booking());
    }

    /** The payments replace the payload. Rationale: a program that adds both would count them twice. */
    private TransactionSummary asTransfer(TransactionSummary summary, List<Movement> movements) {
        List<Movement> paid = movements.stream()
                .filter(each -> each.kind() == Movement.Kind.PAYMENT)
                .toList();
        if (paid.isEmpty()) {
            return summary;
        }
        List<Movement> received =
                paid.stream().filter(each -> isWatched(each.to())).toList();
        return new TransactionSummary(
                summary.id(),
                summary.sender(),
                summary.nonce(),
                summary.fee(),
                summary.expiry(),
                summary.sizeBytes(),
                new PayloadSummary.Transfer(paid.stream()
                        .map(each -> new PayloadSummary.Payment(
                                ledger.address(each.to()), each.amount().units()))
                        .toList()),
                Movement.commonReference(received.isEmpty() ? paid : received),
                summary.expiresAt(),
                summary.signedBy(),
                summary.booking());
    }
}
