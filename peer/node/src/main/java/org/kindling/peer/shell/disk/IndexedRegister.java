package org.kindling.peer.shell.disk;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

/**
 * A register that follows the indexed chain. Each block is read once, unless the chain changes its branch. The register
 * ends before a block that cannot be read, which the index then reports. Thread-safe.
 */
public final class IndexedRegister<R> {
    static final long TURN_NANOS = 20_000_000;

    private final Set<Address> followed;
    private final Supplier<R> empty;
    private final Adder<R> adder;
    private final Predicate<R> readsAll;
    private R register;
    private Height height = Height.GENESIS;
    private Hash block = Hash.ZERO;

    /** Gives a register the next transaction. */
    public interface Adder<R> {
        void add(R register, Transaction transaction, BlockHeader header);
    }

    /** @param followed the register gets at least the transactions in the histories of these addresses */
    public IndexedRegister(Set<Address> followed, Supplier<R> empty, Adder<R> adder) {
        this(followed, empty, adder, register -> false);
    }

    /** @param readsAll whether it needs every transaction from now on */
    IndexedRegister(Set<Address> followed, Supplier<R> empty, Adder<R> adder, Predicate<R> readsAll) {
        this.readsAll = readsAll;
        this.followed = followed;
        this.empty = empty;
        this.adder = adder;
        this.register = empty.get();
    }

    /**
     * Reads the new blocks in short turns, each a query of its own. Rationale: the index takes no new block and answers
     * no other query meanwhile.
     */
    public Future<Void> catchUp(Function<Function<Index, Boolean>, Future<Boolean>> askIndex) {
        Future<Boolean> first = askIndex.apply(this::turn);
        return first.compose(isDone -> isDone ? Future.succeededFuture() : Future.future(done -> goOn(askIndex, done)));
    }

    /** Rationale: a chain of futures with a link for each turn would overflow the stack when it completes. */
    private void goOn(Function<Function<Index, Boolean>, Future<Boolean>> askIndex, Promise<Void> done) {
        askIndex.apply(this::turn).onFailure(done::fail).onSuccess(isDone -> {
            if (isDone) {
                done.complete();
            } else {
                goOn(askIndex, done);
            }
        });
    }

    /**
     * Reads all new blocks first, which are few after {@link #catchUp}.
     *
     * @param query must not keep the register
     */
    public synchronized <T> T read(Index index, Function<R, T> query) {
        advance(index, Long.MAX_VALUE);
        return query.apply(register);
    }

    /** Whether no block of the index is missing in the register. */
    public synchronized boolean isComplete(Index index) {
        return readsAll.test(register)
                ? !index.height().isAbove(height)
                : followed.stream()
                        .allMatch(address ->
                                index.nextWith(address, height.next()).isAbove(index.height()));
    }

    private boolean turn(Index index) {
        return advance(index, TURN_NANOS);
    }

    /** @return false if the time was too short */
    private synchronized boolean advance(Index index, long nanosMax) {
        if (!height.isGenesis() && !index.contains(height, block)) {
            register = empty.get();
            height = Height.GENESIS;
            block = Hash.ZERO;
        }
        for (long started = System.nanoTime(); System.nanoTime() - started < nanosMax; ) {
            boolean isWhole = readsAll.test(register);
            List<Excerpt> next = isWhole ? nextBlock(index) : index.excerpts(height.next(), followed);
            if (next.isEmpty()) {
                return true;
            }
            for (Excerpt excerpt : next) {
                BlockHeader header = excerpt.header();
                excerpt.transactions().forEach(each -> adder.add(register, each.transaction(), header));
                height = header.height();
                block = header.id();
                if (isWhole != readsAll.test(register)) {
                    break;
                }
            }
        }
        return false;
    }

    private List<Excerpt> nextBlock(Index index) {
        return index.height().isAbove(height)
                ? index.block(height.next()).map(Excerpt::all).stream().toList()
                : List.of();
    }
}
