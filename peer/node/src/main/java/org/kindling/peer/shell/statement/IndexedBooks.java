package org.kindling.peer.shell.statement;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.index.HistoryLines;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;

/**
 * Feeds a {@link Bookkeeper} with the indexed chain, in short turns. Each block is read once. Used on the disk thread.
 *
 * <p>Without rewards it reads only the blocks in the histories of the accounts that it knows. Rationale: an account
 * that can pay was paid before, or is a member with credit.
 */
public final class IndexedBooks {
    private static final long TURN_NANOS = 10_000_000;

    /** Lines of an address that are looked up at once. Rationale: one takes as long as a hundred. */
    private static final int LINES_AHEAD = 64;

    /**
     * The history of this address has no unread line below this height.
     *
     * @param later the heights of its next lines, as far as they are known
     */
    private record Due(long height, Address address, List<Height> later) {}

    private final NetworkSpec spec;
    private final Set<Address> followed = new HashSet<>();
    private final Queue<Due> agenda = new PriorityQueue<>(Comparator.comparingLong(Due::height));
    private Bookkeeper keeper;
    private Optional<TooLarge> refusal = Optional.empty();

    /** The height of the last block that was read. */
    private long read;

    /** The highest block up to which a turn has looked. */
    private Optional<BlockHeader> horizon = Optional.empty();

    public IndexedBooks(NetworkSpec spec) {
        this.spec = spec;
        this.keeper = begin();
    }

    private Bookkeeper begin() {
        Bookkeeper fresh = new Bookkeeper(spec, Long.MAX_VALUE);
        read = 0;
        horizon = Optional.empty();
        followed.clear();
        agenda.clear();
        follow(EntryKind.REGISTRY.at());
        follow(HistoryLines.FILES);
        spec.allocations().forEach(first -> follow(first.owner()));
        spec.membership().admins().forEach(key -> follow(Address.of(key)));
        spec.voting().founders().forEach(founder -> follow(Address.of(founder.validator())));
        spec.inheritance().ifPresent(parts -> follow(Address.of(parts.executor().publicKey())));
        return fresh;
    }

    private void follow(Address address) {
        if (followed.add(address)) {
            agenda.add(new Due(read + 1, address, List.of()));
        }
    }

    /**
     * Reads for about ten milliseconds.
     *
     * @param wanted a block in the index
     * @return the block up to which the books are complete, which may be a later one; empty if it needs more turns
     */
    public Optional<BlockHeader> advance(Index index, BlockHeader wanted) {
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        if (horizon.filter(seen -> !index.contains(seen.height(), seen.id())).isPresent()) {
            keeper = begin();
        }
        BlockHeader last =
                horizon.filter(seen -> seen.height().isAbove(wanted.height())).orElse(wanted);
        horizon = Optional.of(last);
        long end = last.height().value();
        long started = System.nanoTime();
        try {
            boolean isReadable = true;
            while (isReadable && agenda.element().height() <= end && System.nanoTime() - started < TURN_NANOS) {
                isReadable = step(index, end);
            }
        } catch (TooLarge e) {
            refusal = Optional.of(e);
            keeper = begin();
            throw e;
        }
        // An index that has found damage is empty, and has not named all blocks.
        if (!index.contains(last.height(), last.id())) {
            keeper = begin();
        }
        return horizon.filter(any -> agenda.element().height() > end);
    }

    /** False if the next block cannot be read, which the index then reports. */
    private boolean step(Index index, long end) {
        long height = agenda.element().height();
        if (height > read) {
            Optional<Block> block = index.block(Height.of(height));
            if (block.isEmpty()) {
                return false;
            }
            keeper.add(block.get());
            read = height;
            if (!Bookkeeper.paysRewards(spec)) {
                followAll(block.get());
            }
        }
        Due done = agenda.remove();
        if (!Bookkeeper.paysRewards(spec)) {
            agenda.add(after(done, index, end));
        } else if (agenda.isEmpty()) {
            agenda.add(new Due(read + 1, done.address(), List.of()));
        }
        return true;
    }

    /** Heights above the end are not kept, because their blocks may be replaced unnoticed. */
    private Due after(Due done, Index index, long end) {
        List<Height> heights = done.later().isEmpty()
                ? index.heightsWith(done.address(), Height.of(read + 1), LINES_AHEAD).stream()
                        .filter(height -> height.value() <= end)
                        .toList()
                : done.later();
        return heights.isEmpty()
                ? new Due(end + 1, done.address(), List.of())
                : new Due(heights.get(0).value(), done.address(), heights.subList(1, heights.size()));
    }

    private void followAll(Block block) {
        for (Transaction transaction : block.transactions()) {
            HistoryLines.addresses(transaction).forEach(this::follow);
            Payloads.decision(transaction)
                    .ifPresent(change -> follow(Address.of(change.content().member())));
            if (PayloadKind.of(transaction) == PayloadKind.INHERIT) {
                keeper.names().keys().forEach(key -> follow(Address.of(key)));
            }
            follow(block.header().producer());
        }
    }

    /** The height of the last block that was read. */
    public Height height() {
        return Height.of(read);
    }

    public Bookkeeper keeper() {
        return keeper;
    }
}
