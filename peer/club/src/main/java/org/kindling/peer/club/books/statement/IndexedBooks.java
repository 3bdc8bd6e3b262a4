package org.kindling.peer.club.books.statement;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.shell.disk.Index;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * The books of the indexed chain for the period that was last asked for. Used on the disk thread.
 *
 * <p>It keeps more than that period while memory allows, so that the next statement needs only the new blocks.
 */
public final class IndexedBooks {
    /** An unfinished reading is given up for another period only if it was not asked for in this time. */
    private static final long PATIENCE_NANOS = 5_000_000_000L;

    private static final int REFUSALS_MAX = 16;

    private final NetworkSpec spec;
    private final int postingsMax;
    private final Deque<StatementScope> tooLarge = new ArrayDeque<>();
    private boolean mayUseState = true;
    private Reading reading;
    private long reservedUntilNanos = System.nanoTime();
    private long blocksRead;

    /**
     * @param last a block in the index
     * @param state after that block, if the peer has it
     */
    public record Wanted(StatementScope selection, BlockHeader last, Optional<PeerView.State> state) {}

    /** @param postingsMax how many are kept in memory */
    public IndexedBooks(NetworkSpec spec, int postingsMax) {
        this.spec = spec;
        this.postingsMax = postingsMax;
        this.reading = none();
    }

    private Reading none() {
        return Reading.fromGenesis(spec, StatementScope.since(Long.MAX_VALUE), postingsMax);
    }

    /** Whether this selection has to wait. Rationale: two that replace each other's reading would never end. */
    public boolean isReadingOtherThan(StatementScope selection) {
        return !reading.selection().covers(selection) && System.nanoTime() - reservedUntilNanos < 0;
    }

    /**
     * Reads for about ten milliseconds.
     *
     * @return the block up to which the books are complete, which may be a later one; empty if it needs more turns
     * @throws TooLarge if the selection has too many postings
     */
    public Optional<BlockHeader> advance(Index index, Wanted wanted) {
        if (!reading.selection().covers(wanted.selection()) || !reading.isOn(index)) {
            reading = begin(index, wanted);
        }
        Reading current = reading;
        long before = current.blocksRead();
        Reading.Outcome outcome = current.advance(index, wanted.last());
        blocksRead += current.blocksRead() - before;
        reservedUntilNanos = System.nanoTime() + (outcome == Reading.Outcome.UNFINISHED ? PATIENCE_NANOS : 0);
        if (outcome == Reading.Outcome.TOO_LARGE) {
            if (tooLarge.size() == REFUSALS_MAX) {
                tooLarge.remove();
            }
            tooLarge.add(current.selection().before(current.timeMillis() + 1));
            reading = none();
        } else if (outcome == Reading.Outcome.UNBALANCED) {
            mayUseState = false;
            reading = none();
        } else if (!current.isOn(index)) {
            // An index that has found damage is empty, and has not named all blocks.
            reading = none();
        }
        return outcome == Reading.Outcome.COMPLETE ? reading.horizon() : Optional.empty();
    }

    /** The widest selection that is not known to be too large. */
    private Reading begin(Index index, Wanted wanted) {
        StatementScope needed = wanted.selection();
        Optional<PeerView.State> state = wanted.state()
                .filter(known -> mayUseState && StateView.of(known::account).supply() > 0);
        StatementScope since = StatementScope.since(needed.beginMillis());
        StatementScope chosen = Stream.of(
                        state.isPresent() ? since : StatementScope.ALL, since, needed.ofAllAccounts(), needed)
                .filter(candidate -> tooLarge.stream().noneMatch(candidate::covers))
                .findFirst()
                .orElseThrow(() -> Bookkeeper.tooLarge(postingsMax));
        return state.map(known -> Reading.fromState(
                        spec,
                        chosen,
                        postingsMax,
                        new Reading.Anchor(
                                lastBefore(
                                        index,
                                        chosen.beginMillis(),
                                        wanted.last().height()),
                                wanted.last(),
                                known)))
                .orElseGet(() -> Reading.fromGenesis(spec, chosen, postingsMax));
    }

    /** The last block before a time, up to this height; an earlier one if the index reports a damaged block. */
    public static Height lastBefore(Index index, long millis, Height last) {
        long low = 0;
        for (long high = last.value(); low < high; ) {
            long middle = (low + high + 1) / 2;
            if (index.header(Height.of(middle))
                    .filter(header -> header.timeMillis() < millis)
                    .isPresent()) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return Height.of(low);
    }

    /** The height of the last block that was read. */
    public Height height() {
        return reading.height();
    }

    /** How many whole blocks it has decoded. */
    public long blocksRead() {
        return blocksRead;
    }

    public Bookkeeper keeper() {
        return reading.keeper();
    }
}
