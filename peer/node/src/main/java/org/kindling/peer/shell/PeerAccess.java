package org.kindling.peer.shell;

import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.peer.boundary.file.FileReply;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.shell.disk.Index;
import org.kindling.peer.shell.disk.IndexProgress;
import org.kindling.peer.shell.disk.RecentDiskReports;
import org.kindling.peer.shell.net.ConnectionFailure;
import org.kindling.peer.shell.pledge.IndexedPledges;
import org.kindling.peer.shell.pledge.OwnLedger;
import org.kindling.peer.shell.pledge.PostOffice;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;

/**
 * What an API or command may do with a running peer, from any thread. Futures complete on the caller's Vert.x context
 * if it has one.
 *
 * <p>All methods fail with {@link PeerStopped} once the peer is no longer running.
 */
@SuppressWarnings("deprecation")
public interface PeerAccess extends OwnLedger {
    NodeId node();

    @Override
    NetworkSpec spec();

    /**
     * Runs a query between two steps on the peer's own thread. It must be fast, must not block and must not keep the
     * view.
     *
     * @return the result of the query, or what it threw
     */
    @Override
    <T> Future<T> ask(Function<PeerView, T> question);

    /**
     * Runs a query of the transaction and history index on the disk thread, after all pending writes; fails with
     * {@link PeerBusy} if too many queries are waiting.
     */
    @Override
    <T> Future<T> askIndex(Function<Index, T> question);

    /**
     * Submits a transaction. Acceptance means that it is on disk here and being sent; a fault is a {@link Verdict}, not
     * a failed future.
     */
    @Override
    Future<Verdict> submit(Transaction transaction);

    /** As {@link #submit}, but it replaces no waiting transaction. In other implementations it may. */
    default Future<Verdict> submitWithoutReplacing(Transaction transaction) {
        return submit(transaction);
    }

    /** Submits several at once, which costs less; the verdicts are in the same order. */
    default List<Future<Verdict>> submitAll(List<Transaction> transactions, boolean mayReplace) {
        return transactions.stream()
                .map(each -> mayReplace ? submit(each) : submitWithoutReplacing(each))
                .toList();
    }

    /**
     * The tabs and partnerships in the index. Other implementations read them anew each time.
     *
     * @deprecated read {@code /v1/tabs} and {@code /v1/partners}
     */
    @Deprecated
    @Override
    default IndexedPledges pledges() {
        return new IndexedPledges();
    }

    /**
     * What exchanges letters with other ledgers. Empty in other implementations.
     *
     * @deprecated use the routes of partners and letters
     */
    @Deprecated
    default Optional<PostOffice> postOffice() {
        return Optional.empty();
    }

    /** Reads, uploads or checks files; a refusal is a {@link FileReply}, not a failed future. */
    default Future<FileReply> files(FileRequest request) {
        return Future.succeededFuture(new FileReply.Refused(FileRefusal.NOT_STORING));
    }

    /** Gives the peer an instruction; completes when the peer has processed it. */
    Future<Void> instruct(Instruction instruction);

    /** Receives every fact from now on, on the peer's own thread: the listener must be fast and must not throw. */
    Subscription listen(Consumer<Fact> listener);

    /** Status that the peer's view does not contain; cheap. */
    Vitals vitals();

    /**
     * The latest connection failure of each target that cannot be reached: the endpoint of a peer, the URL of a tracker
     * or the name of a seed.
     */
    default Map<String, ConnectionFailure> connectionFailures() {
        return Map.of();
    }

    /** Size of all messages sent on a link. Must be called on the peer's own thread, as within {@link #ask}. */
    default long sentBytes(LinkId link) {
        return 0;
    }

    /** What happened to the files of the peer since its start; empty if it has none. Never waits for the disk. */
    default Optional<DiskHealth> diskHealth() {
        return Optional.empty();
    }

    /** The data directory; empty if it has none. */
    default Optional<Path> directory() {
        return Optional.empty();
    }

    /** When another process with the same node key was last noticed; empty if not in the last 10 minutes. */
    default Optional<Instant> duplicateNodeSeen() {
        return Optional.empty();
    }

    /** The key with which the data directory has voted, if this peer was started without it. */
    default Optional<AbsentKey> absentKey() {
        return Optional.empty();
    }

    /** The state of the listener for wallets; empty without one. */
    default Optional<WalletsAnswer.Listener> publicListener() {
        return Optional.empty();
    }

    /** Called by that listener. */
    default void publicListener(WalletsAnswer.Listener state) {}

    /**
     * State of the data directory.
     *
     * @param index how far transactions and account histories are indexed
     * @param reports what was discarded, truncated, rebuilt or not written
     */
    record DiskHealth(IndexProgress index, RecentDiskReports.Summary reports) {}

    @FunctionalInterface
    interface Subscription {
        void cancel();
    }

    /**
     * Process-level status; counters start at 0 with the peer.
     *
     * @param storageFailure why disk writes fail, if they do
     * @param isMining whether the peer was told to extend the chain
     * @param steps events processed by the core
     * @param waiting events in the mailbox
     * @param gossipDropped messages dropped because the mailbox was full
     * @param strangersRefused connections that never became links
     * @param slowReadersClosed links closed because the other end did not read
     * @param eventWaitMillis 95th percentile of the time that events waited for the core, over the last 16 slots
     */
    record Vitals(
            Optional<Fact.StorageFailed> storageFailure,
            boolean isMining,
            long steps,
            int waiting,
            long gossipDropped,
            long strangersRefused,
            long slowReadersClosed,
            long eventWaitMillis) {
        /** Without the cause of a storage failure, and without waits. */
        public Vitals(
                boolean isStorageFine,
                boolean isMining,
                long steps,
                int waiting,
                long gossipDropped,
                long strangersRefused,
                long slowReadersClosed) {
            this(
                    isStorageFine ? Optional.empty() : Optional.of(new Fact.StorageFailed("disk write failed")),
                    isMining,
                    steps,
                    waiting,
                    gossipDropped,
                    strangersRefused,
                    slowReadersClosed,
                    0);
        }

        /** Whether disk writes succeed. */
        public boolean isStorageFine() {
            return storageFailure.isEmpty();
        }
    }
}
