package org.kindling.peer.club.books.statement;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.shell.disk.Excerpt;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.Location;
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
 * Feeds one {@link Bookkeeper} with the indexed chain, in short turns. Each block is read once.
 *
 * <p>Without rewards it reads only the blocks in the histories of the accounts that it knows. Rationale: an account
 * that can pay was paid before, or is a member with credit.
 *
 * <p>With an {@link Anchor} it takes the balances from the state, as an auditor does, and so reads of the blocks before
 * the period only the transactions about members, files and pledges.
 */
final class Reading {
    private static final long TURN_NANOS = 10_000_000;

    /** Lines of an address that are looked up at once. Rationale: one takes as long as a hundred. */
    private static final int LINES_AHEAD = 64;

    private static final Set<Address> REGISTERS =
            Set.of(EntryKind.REGISTRY.at(), HistoryLines.FILES, EntryKind.PLEDGES.at());

    enum Outcome {
        COMPLETE,
        UNFINISHED,
        TOO_LARGE,
        /** The accounts that the state names do not add up to its totals. */
        UNBALANCED
    }

    /**
     * @param before the last block before the period
     * @param state after the last block; it knows the sum of all balances
     */
    record Anchor(Height before, BlockHeader last, PeerView.State state) {}

    /**
     * The history of this address has no unread line below this height.
     *
     * @param later the heights of its next lines, as far as they are known
     */
    private record Due(long height, Address address, List<Height> later) {}

    private final NetworkSpec spec;
    private final StatementScope selection;
    private final Bookkeeper keeper;
    private final Set<Address> followed = new HashSet<>();
    private final Queue<Due> agenda = new PriorityQueue<>(Comparator.comparingLong(Due::height));

    /** Entries of the anchor's state that are followed up to it only because they may be accounts that have paid. */
    private final Set<Address> guessed = new HashSet<>();

    /** The first height that is read whole. */
    private final long start;

    /** Until its block is read. */
    private @Nullable Anchor anchor;

    /** The height of the last block that was read. */
    private long read;

    private long timeMillis;
    private long blocksRead;

    /** The highest block up to which a turn has looked. */
    private Optional<BlockHeader> horizon = Optional.empty();

    private Reading(NetworkSpec spec, StatementScope selection, int postingsMax, long start) {
        this.spec = spec;
        this.selection = selection;
        this.keeper = new Bookkeeper(spec, selection, postingsMax);
        this.start = start;
        REGISTERS.forEach(this::follow);
        spec.allocations().forEach(first -> follow(first.owner()));
        spec.membership().admins().forEach(key -> follow(Address.of(key)));
        spec.voting().founders().forEach(founder -> follow(Address.of(founder.validator())));
        spec.inheritance().ifPresent(parts -> follow(Address.of(parts.executor().publicKey())));
    }

    static Reading fromGenesis(NetworkSpec spec, StatementScope selection, int postingsMax) {
        return new Reading(spec, selection, postingsMax, 1);
    }

    static Reading fromState(NetworkSpec spec, StatementScope selection, int postingsMax, Anchor anchor) {
        Reading reading =
                new Reading(spec, selection, postingsMax, anchor.before().value() + 1);
        if (!anchor.before().isGenesis()) {
            reading.anchor = anchor;
            reading.horizon = Optional.of(anchor.last());
            anchor.state().forEachAddress(address -> {
                if (!reading.followed.contains(address)) {
                    reading.follow(address);
                    reading.guessed.add(address);
                }
            });
        }
        return reading;
    }

    private void follow(Address address) {
        if (followed.add(address)) {
            agenda.add(new Due(Math.max(start, read + 1), address, List.of()));
        } else if (!guessed.isEmpty()) {
            guessed.remove(address);
        }
    }

    /** Whether the index still has the blocks that were read. */
    boolean isOn(Index index) {
        return horizon.filter(seen -> !index.contains(seen.height(), seen.id())).isEmpty();
    }

    /** Reads for about ten milliseconds, towards this block of the index or the {@link #horizon} above it. */
    Outcome advance(Index index, BlockHeader wanted) {
        BlockHeader last = horizon.filter(
                        seen -> anchor != null || seen.height().isAbove(wanted.height()))
                .orElse(wanted);
        horizon = Optional.of(last);
        long end = last.height().value();
        long started = System.nanoTime();
        try {
            while (read + 1 < start || agenda.element().height() <= end) {
                if (System.nanoTime() - started >= TURN_NANOS
                        || !(read + 1 < start ? stepBefore(index) : step(index, end))) {
                    return Outcome.UNFINISHED;
                }
            }
        } catch (TooLarge e) {
            return Outcome.TOO_LARGE;
        }
        if (anchor != null && !settle(anchor.state()::account)) {
            return Outcome.UNBALANCED;
        }
        return wanted.height().isAbove(last.height()) ? Outcome.UNFINISHED : Outcome.COMPLETE;
    }

    private boolean settle(StateView state) {
        anchor = null;
        boolean isBalanced = keeper.settle(state, followed);
        keeper.balances().keySet().forEach(this::follow);
        // With rewards the agenda has one entry, for the next block.
        if (!Bookkeeper.paysRewards(spec)) {
            agenda.removeIf(due -> guessed.contains(due.address()));
        }
        followed.removeAll(guessed);
        guessed.clear();
        return isBalanced;
    }

    /** False if the next block cannot be read, which the index then reports. */
    private boolean step(Index index, long end) {
        long height = agenda.element().height();
        if (height > read && !addBlock(index, height)) {
            return false;
        }
        Due done = agenda.remove();
        if (!Bookkeeper.paysRewards(spec)) {
            agenda.add(after(done, index, end));
        } else if (agenda.isEmpty()) {
            agenda.add(new Due(read + 1, done.address(), List.of()));
        }
        return true;
    }

    /** The same for the blocks before the period. */
    private boolean stepBefore(Index index) {
        Height from = Height.of(read + 1);
        if (REGISTERS.stream()
                .allMatch(register -> index.nextWith(register, from).value() >= start)) {
            read = start - 1;
            return true;
        }
        List<Excerpt> next = index.excerpts(from, REGISTERS);
        for (Excerpt excerpt : next) {
            read = Math.min(start - 1, excerpt.header().height().value());
            if (excerpt.header().height().value() < start) {
                for (Location each : excerpt.transactions()) {
                    keeper.remember(
                            each.transaction().body(),
                            excerpt.header(),
                            each.position().index());
                    followAll(each.transaction());
                }
            }
        }
        return !next.isEmpty();
    }

    private boolean addBlock(Index index, long height) {
        Optional<Block> found = index.block(Height.of(height));
        found.ifPresent(block -> {
            read = height;
            timeMillis = block.header().timeMillis();
            blocksRead++;
            keeper.add(block);
            if (!Bookkeeper.paysRewards(spec) && !block.transactions().isEmpty()) {
                block.transactions().forEach(this::followAll);
                follow(block.header().producer());
            }
        });
        return found.isPresent();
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

    private void followAll(Transaction transaction) {
        HistoryLines.addresses(transaction).forEach(this::follow);
        Payloads.decision(transaction)
                .ifPresent(change -> follow(Address.of(change.content().member())));
        if (PayloadKind.of(transaction) == PayloadKind.INHERIT) {
            keeper.names().keys().forEach(key -> follow(Address.of(key)));
        }
    }

    StatementScope selection() {
        return selection;
    }

    Bookkeeper keeper() {
        return keeper;
    }

    Optional<BlockHeader> horizon() {
        return horizon;
    }

    /** Of the last block that was read. */
    Height height() {
        return Height.of(read);
    }

    /** Of the last block that was read whole. */
    long timeMillis() {
        return timeMillis;
    }

    long blocksRead() {
        return blocksRead;
    }
}
