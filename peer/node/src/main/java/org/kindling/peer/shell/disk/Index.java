package org.kindling.peer.shell.disk;

import java.io.Closeable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.MarkUse;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.proof.Inclusion;
import org.kindling.protocol.proof.ValidatorStep;

/**
 * Finds transactions by id and the history of an address, on the chain it was last told to follow. While it is rebuilt,
 * answers may be incomplete, but never wrong. Thread-safe; calls run one at a time.
 *
 * <p>Not for subclasses of other programs. Rationale for a class: released programs are linked against one, and would
 * fail with an interface.
 */
public abstract class Index implements Closeable {
    protected Index() {}

    /** The height up to which the followed chain is indexed. */
    public abstract Height height();

    /** The id of the last indexed block; empty if there is none. */
    public abstract Optional<Hash> lastBlock();

    /** The height with the reason why it does not reach further; never waits for the disk. */
    public abstract IndexProgress progress();

    /**
     * Moves towards the chain that ends in this block: removes blocks of other branches, then adds new ones.
     *
     * @param tip the end of the best chain
     * @param max maximum number of blocks to remove and add, which bounds the time of this call
     * @return whether the tip is reached; false also if a block on the path is not in the block log yet
     */
    public abstract boolean follow(Hash tip, int max);

    /** The location of a transaction in the followed chain. */
    public abstract Optional<Location> transaction(Hash id);

    /**
     * What a payment in the followed chain is for, by the first transaction of its sender that says so.
     *
     * @param payment id of the transaction
     */
    public abstract Optional<String> reference(Hash payment, Address sender);

    /**
     * The history of an address in the followed chain, newest first.
     *
     * @param max maximum number of lines
     * @param before only lines before this position; {@link ChainPosition#END} to start with the newest
     */
    public abstract List<HistoryLine> history(Address address, int max, ChainPosition before);

    /**
     * Selected lines from the history of an address in the followed chain.
     *
     * <p>The page is short if the filter skips many lines, which bounds the time of this call.
     *
     * @param count number of lines after which the page ends
     * @param before only lines before this position; {@link ChainPosition#END} to start with the newest
     * @param endsWithBlock whether the page continues to the end of its last block, so that a client that reads the
     *     next page below the height of the last line misses nothing
     */
    public abstract HistoryPage page(
            Address address, HistoryFilter filter, int count, ChainPosition before, boolean endsWithBlock);

    /** The first notarisations of a document in the followed chain, oldest first. */
    public abstract List<Location> notarisations(Hash document, int max);

    /** The transaction of the followed chain that has used a nonce. */
    public Optional<Location> withNonce(Address sender, long nonce) {
        return inHistory(sender)
                .filter(found -> found.transaction().sender().equals(sender)
                        && found.transaction().body().nonce() == nonce)
                .findFirst();
    }

    /** The transactions of the followed chain that name a mark of an account, oldest first. */
    public List<Location> withMark(Address account, Hash mark) {
        return inHistory(account)
                .filter(found -> MarkUse.names(found.transaction(), account, mark))
                .toList();
    }

    private Stream<Location> inHistory(Address address) {
        return history(address, Integer.MAX_VALUE, ChainPosition.END).stream()
                .flatMap(
                        line -> line
                                .transaction()
                                .map(transaction -> new Location(line.position(), line.block(), transaction))
                                .stream())
                .sorted(Comparator.comparing(Location::position));
    }

    /** Whether a block is indexed. */
    public abstract boolean contains(Height height, Hash block);

    /** The block of the followed chain at a height. */
    public abstract Optional<Block> block(Height height);

    /**
     * The lowest height, from this one on, that may have a line in the history of an address; above {@link #height} if
     * there is none.
     */
    public abstract Height nextWith(Address address, Height from);

    /** As {@link #nextWith}, and the following heights of up to {@code max} lines; empty if there is none. */
    public List<Height> heightsWith(Address address, Height from, int max) {
        Height next = nextWith(address, from);
        return next.isAbove(height()) ? List.of() : List.of(next);
    }

    /** The header of the followed chain at a height. */
    public Optional<BlockHeader> header(Height height) {
        return block(height).map(Block::header);
    }

    /**
     * The transactions of a block that may be in the histories of these addresses; empty if the block cannot be read.
     */
    public Optional<Excerpt> excerpt(Height height, Set<Address> addresses) {
        return block(height).map(Excerpt::all);
    }

    /**
     * The excerpts of the next few blocks, from this height on, that may have a line in the history of one of these
     * addresses. They end before a block that cannot be read.
     */
    public List<Excerpt> excerpts(Height from, Set<Address> addresses) {
        return addresses.stream()
                .map(address -> nextWith(address, from))
                .min(Comparator.naturalOrder())
                .filter(next -> !next.isAbove(height()))
                .flatMap(next -> excerpt(next, addresses))
                .stream()
                .toList();
    }

    /** Proves the transaction at a position to a client that has the header at a later height, or at the same. */
    public abstract Optional<Inclusion> inclusion(ChainPosition position, Height last);

    /** The changes of the validators, oldest first, from the last certificate that is no later than a slot on. */
    public abstract List<ValidatorStep> steps(Slot since);

    /** The height of a damaged block that an answer has had to leave out since the previous call. */
    public abstract Optional<Height> takeUnreadable();

    @Override
    public abstract void close();
}
