package org.kindling.peer.core.transaction;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.kindling.peer.boundary.Delay;
import org.kindling.peer.boundary.DropReason;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.DroppedTransaction;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.mempool.Origin;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.message.Message;

/**
 * Follows each transaction that was acknowledged here until a final block includes it, or it is dropped with a reason.
 *
 * <p>What the mempool has no room for, or what is void on the best chain, is held here and offered to the mempool after
 * every block. A transaction is dropped when the block after which it is void is final, or when its sender replaces it.
 * One that {@link VoidTransactions} lets fail is kept until its failure is final. Rationale: a user who reads "dropped"
 * pays again.
 */
public final class OwnTransactions {
    /** Upper bounds for transactions that are neither final nor dropped; beyond them submissions are refused. */
    private static final int UNFINAL_MAX = 300_000;

    private static final long UNFINAL_BYTES_MAX = 128L << 20;

    /** What may end an outage of finality exceeds these bounds by up to this part. */
    private static final int RESERVED_SHARE = 8;

    /** Upper bound for remembered dropped transactions; the oldest are removed first. */
    private static final int DROPPED_MAX = 4_096;

    /**
     * How long a fault that other transactions can cure must last before it counts. Rationale: after a reorganisation
     * the income or the admission of a sender may be on its way into a block again.
     */
    static final long CURE_MILLIS = 20_000;

    private static final int FILTER_BITS = 1 << 14;

    /** Faults of the mempool of this peer or of the moment, not of the transaction. */
    static final Set<Fault> NO_ROOM = EnumSet.of(
            Fault.TOO_MANY_PENDING,
            Fault.NONCE_TOO_FAR,
            Fault.NONCE_GAP,
            Fault.MEMPOOL_FULL,
            Fault.QUOTA_USED_UP,
            Fault.INHERITANCE_OPEN,
            Fault.CONFLICTING_TRANSACTION,
            Fault.REPLACED_TOO_OFTEN,
            Fault.TRANSACTION_EXPIRES_TOO_LATE);

    /** Faults that no later block cures. */
    static final Set<Fault> INCURABLE = EnumSet.of(
            Fault.NONCE_USED,
            Fault.TRANSACTION_EXPIRED,
            Fault.ALREADY_A_MEMBER,
            Fault.INVITATION_USED_UP,
            Fault.INVITATION_EXPIRED,
            Fault.INVITATION_WITHDRAWN,
            Fault.ALREADY_BOOKED,
            Fault.REQUEST_CLOSED,
            Fault.NO_SUCH_DEBT,
            Fault.TREASURY_NAMED);

    private static final long NOT_VOID = Long.MAX_VALUE;

    /** Whether the list on disk may name a transaction that is submitted again. */
    private boolean isSaveOwed;

    /** In no block of the best chain. */
    private final Map<Hash, Transaction> waiting = new LinkedHashMap<>();
    /** Those of them that are not in the mempool. */
    private final Map<Hash, Hold> held = new LinkedHashMap<>();
    /** Those of them that were in an abandoned block, with its height. */
    private final Map<Hash, Height> reverted = new LinkedHashMap<>();

    private final List<Transaction> revertedUnreported = new ArrayList<>();
    private final IncludedTransactions included = new IncludedTransactions();
    private final NonceSearch search = new NonceSearch();
    private final Map<Hash, DropReason> dropped = new BoundedMap<>(DROPPED_MAX);
    /** The latest that this peer has signed by itself. */
    private final Set<Hash> automatic = BoundedMap.set(DROPPED_MAX);

    /** Void ones whose failure is in no block yet, with their faults. */
    private Map<Hash, Fault> failing = Collections.emptyMap();

    /** The order in which the latest were acknowledged. */
    private final Map<Hash, Long> arrivals = new BoundedMap<>(DROPPED_MAX);

    private final long unfinalMax;
    private long arrived;
    private boolean isReorganised;
    private long waitingBytes;
    private boolean isReviewDue;
    private boolean isDroppedUnsaved;

    /**
     * Why a transaction is not in the mempool.
     *
     * @param sinceMillis when this fault was first seen
     * @param voidHeight the block of the best chain whose finality makes the fault final, or {@link #NOT_VOID}
     * @param isIncurable whether only a reorganisation can change the fault
     */
    private record Hold(Transaction transaction, Fault fault, long sinceMillis, long voidHeight, boolean isIncurable) {}

    /** A mempool that is smaller than the standard one lowers the number of transactions in proportion. */
    public OwnTransactions(Limits.Mempool limits) {
        long standardBytes = Limits.standard().mempool().bytesMax();
        this.unfinalMax = UNFINAL_MAX * Math.min(limits.bytesMax(), standardBytes) / standardBytes;
    }

    // ------------------------------------------------------------------ additions

    /**
     * Whether one more transaction can be followed.
     *
     * @param isVoting whether blocks become final; else included transactions leave the disk at a fixed depth
     * @param mayEndOutage whether it may be needed for blocks to become final again
     */
    boolean hasRoom(boolean isVoting, boolean mayEndOutage) {
        int count = waiting.size() + (isVoting ? included.count() : 0);
        long bytes = waitingBytes + (isVoting ? included.bytes() : 0);
        return count < unfinalMax + (mayEndOutage ? unfinalMax / RESERVED_SHARE : 0)
                && bytes < UNFINAL_BYTES_MAX + (mayEndOutage ? UNFINAL_BYTES_MAX / RESERVED_SHARE : 0);
    }

    /** Adds a transaction that the mempool has. */
    void add(Transaction transaction) {
        if (waiting.put(transaction.id(), transaction) == null) {
            waitingBytes += transaction.sizeBytes();
            arrivals.putIfAbsent(transaction.id(), ++arrived);
        }
    }

    /** Adds a transaction that the mempool does not have; a block may include it. */
    void addOutsideMempool(Transaction transaction, Chain chain) {
        if (isNonceUsed(transaction, chain)) {
            search.add(transaction, chain);
        } else {
            add(transaction);
            isReviewDue = true;
        }
    }

    /** No user waits for this transaction, and the peer signs another if needed, so its drop is not reported. */
    public void markAutomatic(Hash transaction) {
        automatic.add(transaction);
    }

    static boolean isNonceUsed(Transaction transaction, Chain chain) {
        return transaction.body().nonce()
                < chain.state().account(transaction.sender()).nonce();
    }

    private boolean remove(Hash id) {
        Transaction transaction = waiting.remove(id);
        if (transaction != null) {
            waitingBytes -= transaction.sizeBytes();
            held.remove(id);
            reverted.remove(id);
        }
        return transaction != null;
    }

    // ------------------------------------------------------------------ the chain

    /**
     * Follows a change of the best chain.
     *
     * @return those that were waiting and that the adopted blocks include
     */
    List<Hash> tipMoved(List<Block> adopted, List<Block> abandoned, Chain chain) {
        isReviewDue = true;
        for (Block block : abandoned) {
            isReorganised |= !block.transactions().isEmpty();
            for (Transaction transaction : included.abandon(block)) {
                add(transaction);
                reverted.put(transaction.id(), block.height());
                decision(transaction).ifPresent(any -> revertedUnreported.add(transaction));
            }
        }
        if (!abandoned.isEmpty()) {
            long lowest = abandoned.get(0).height().value();
            held.values().removeIf(hold -> hold.voidHeight() != NOT_VOID && hold.voidHeight() >= lowest);
            search.cancel().forEach(transaction -> addOutsideMempool(transaction, chain));
        }
        if (adopted.isEmpty() && abandoned.isEmpty()) {
            jumped(chain);
        }
        return waiting.isEmpty() && dropped.isEmpty() ? List.of() : findIn(adopted);
    }

    /** The blocks below a snapshot may include them, so a used nonce is no reason to drop one. */
    private void jumped(Chain chain) {
        for (Transaction transaction : List.copyOf(waiting.values())) {
            if (isNonceUsed(transaction, chain)) {
                remove(transaction.id());
                search.add(transaction, chain);
            }
        }
    }

    /** Rationale for the dropped ones: a validator may include a transaction before it hears of its replacement. */
    private List<Hash> findIn(List<Block> adopted) {
        BitSet candidates = new BitSet(FILTER_BITS);
        waiting.values().forEach(transaction -> candidates.set(filterBit(transaction.shortId())));
        dropped.forEach((id, reason) -> {
            if (!INCURABLE.contains(reason.fault())) {
                candidates.set(filterBit(Message.CompactBlock.shortId(id)));
            }
        });
        List<Hash> found = new ArrayList<>();
        for (Block block : adopted) {
            long[] shortIds = block.shortIds();
            for (int i = 0; i < shortIds.length; i++) {
                if (candidates.get(filterBit(shortIds[i]))) {
                    Hash id = block.transactions().get(i).id();
                    if (remove(id) || revive(id)) {
                        included.add(block, i);
                        found.add(id);
                    }
                }
            }
        }
        return found;
    }

    /** Rationale: most transactions of a block were submitted elsewhere; their full ids need not be read. */
    private static int filterBit(long shortId) {
        return (int) shortId & (FILTER_BITS - 1);
    }

    boolean isSearching(Chain chain) {
        return search.canProceed(chain);
    }

    /** Continues the search for the transactions of an earlier run. */
    void search(Chain chain) {
        for (NonceSearch.Found found : search.proceed(chain)) {
            Transaction own = found.own();
            if (found.block().transactions().get(found.index()).id().equals(own.id())) {
                included.add(found.block(), found.index());
            } else {
                add(own);
                held.put(
                        own.id(),
                        new Hold(
                                own, Fault.NONCE_USED, 0, found.block().height().value(), true));
            }
        }
    }

    /**
     * Drops what is void for good.
     *
     * @param finalHeight height up to which the best chain counts as final
     * @param forgotten height up to which included transactions need not be followed
     */
    void forgetFinal(long finalHeight, long forgotten, Outbox out) {
        included.forgetUpTo(forgotten);
        held.values().stream()
                .filter(hold -> hold.voidHeight() <= finalHeight
                        && !failing.containsKey(hold.transaction().id()))
                .toList()
                .forEach(hold -> drop(hold.transaction(), hold.fault(), out));
    }

    /** Whether a block with transactions was abandoned since the last call. */
    boolean takeReorganised() {
        boolean wasReorganised = isReorganised;
        isReorganised = false;
        return wasReorganised;
    }

    /** Those that violate a rule on the best chain. */
    Map<Transaction, Fault> voidOnes() {
        Map<Transaction, Fault> faults = new LinkedHashMap<>();
        held.values().stream()
                .filter(hold -> !NO_ROOM.contains(hold.fault()))
                .forEach(hold -> faults.put(hold.transaction(), hold.fault()));
        return faults;
    }

    /** Keeps these. Earlier ones whose nonce is used now keep their fault, and are dropped when that is final. */
    void awaitFailures(Map<Hash, Fault> awaited, Chain chain) {
        failing.forEach((id, fault) -> held.computeIfPresent(
                id,
                (same, hold) -> isNonceUsed(hold.transaction(), chain)
                        ? new Hold(
                                hold.transaction(),
                                fault,
                                hold.sinceMillis(),
                                chain.height().value(),
                                true)
                        : hold));
        failing = awaited;
    }

    // ------------------------------------------------------------------ the mempool

    boolean isReviewDue() {
        return isReviewDue;
    }

    /**
     * Offers all waiting transactions that it lacks to the mempool.
     *
     * @return those that it has taken
     */
    List<Hash> review(Chain chain, Mempool mempool, long nowMillis, Outbox out) {
        isReviewDue = false;
        for (Transaction transaction : revertedUnreported) {
            if (reverted.containsKey(transaction.id())) {
                reportReverted(transaction, Optional.empty(), out);
            }
        }
        revertedUnreported.clear();
        held.keySet().removeIf(mempool::contains);
        List<Transaction> outside = waiting.values().stream()
                .filter(transaction -> !mempool.contains(transaction.id()))
                .sorted(Comparator.comparingLong(
                        transaction -> transaction.body().nonce()))
                .toList();
        List<Hash> taken = new ArrayList<>();
        Set<Address> crowded = new LinkedHashSet<>();
        for (Transaction transaction : outside) {
            Hold hold = held.get(transaction.id());
            if (hold != null && hold.isIncurable()) {
                continue;
            }
            if (crowded.contains(transaction.sender())) {
                held.put(transaction.id(), new Hold(transaction, Fault.TOO_MANY_PENDING, nowMillis, NOT_VOID, false));
                continue;
            }
            Optional<Fault> fault = offer(transaction, chain, mempool, nowMillis, out);
            if (fault.isEmpty()) {
                taken.add(transaction.id());
            } else if (fault.get() == Fault.TOO_MANY_PENDING || fault.get() == Fault.NONCE_TOO_FAR) {
                crowded.add(transaction.sender());
            }
        }
        return taken;
    }

    /** Handles a transaction, own or not, that has left the mempool for no block. */
    void removed(Transaction transaction, Chain chain, Mempool mempool, long nowMillis, Outbox out) {
        if (waiting.containsKey(transaction.id()) && !held.containsKey(transaction.id())) {
            offer(transaction, chain, mempool, nowMillis, out);
        }
    }

    /** @return why the mempool does not have it afterwards */
    private Optional<Fault> offer(Transaction transaction, Chain chain, Mempool mempool, long nowMillis, Outbox out) {
        Verdict verdict = mempool.readmit(
                transaction, Origin.LOCAL, chain.stateNow(), chain.height().next());
        Optional<Fault> fault = verdict.refusal();
        if (fault.isEmpty()) {
            held.remove(transaction.id());
        } else if (fault.get() == Fault.CONFLICTING_TRANSACTION && isReplacedHere(transaction, mempool)) {
            drop(transaction, fault.get(), out);
        } else {
            Hold hold = hold(transaction, fault.get(), chain, mempool, nowMillis);
            Hold before = held.put(transaction.id(), hold);
            if (hold.voidHeight() != NOT_VOID && (before == null || before.voidHeight() == NOT_VOID)) {
                reportReverted(transaction, fault, out);
            }
        }
        return fault;
    }

    /**
     * A rival from another peer may be lost with that peer, and then neither would be made. An earlier one that was
     * void for a while is no wish to replace this one.
     */
    private boolean isReplacedHere(Transaction transaction, Mempool mempool) {
        return mempool.isReplaced(transaction)
                && mempool.inPlaceOf(transaction)
                        .filter(rival -> waiting.containsKey(rival.id())
                                && arrivals.getOrDefault(rival.id(), 0L) > arrivals.getOrDefault(transaction.id(), 0L))
                        .isPresent();
    }

    /** Whether earlier transactions of its sender can go into the next block, and so may change its fault. */
    static boolean followsOthers(Transaction transaction, Chain chain, Mempool mempool) {
        Account sender = chain.state().account(transaction.sender());
        return transaction.body().nonce() > sender.nonce()
                && mempool.nextNonce(transaction.sender(), sender) > sender.nonce();
    }

    private Hold hold(Transaction transaction, Fault fault, Chain chain, Mempool mempool, long nowMillis) {
        long head = chain.height().value();
        if (isExpiredOnlyByOwnClock(transaction, fault, chain, mempool)) {
            return new Hold(transaction, fault, nowMillis, NOT_VOID, false);
        }
        if (INCURABLE.contains(fault) || fault == Fault.MEMBER_CHANGED_SINCE && isOvertaken(transaction, chain)) {
            return new Hold(transaction, fault, nowMillis, head, true);
        }

        Hold before = held.get(transaction.id());
        if (NO_ROOM.contains(fault)
                || followsOthers(transaction, chain, mempool)
                || before == null
                || before.fault() != fault) {
            return new Hold(transaction, fault, nowMillis, NOT_VOID, false);
        }
        boolean hasLasted = chain.headHeader().timeMillis() >= before.sinceMillis() + CURE_MILLIS;
        return hasLasted && before.voidHeight() == NOT_VOID
                ? new Hold(transaction, fault, before.sinceMillis(), head, false)
                : before;
    }

    /** A block with an earlier time may still include it. */
    private static boolean isExpiredOnlyByOwnClock(Transaction transaction, Fault fault, Chain chain, Mempool mempool) {
        return (fault == Fault.TRANSACTION_EXPIRED || fault == Fault.INVITATION_EXPIRED)
                && !mempool.admissible(
                                transaction,
                                Origin.LOCAL,
                                chain.state(),
                                chain.height().next())
                        .refusal()
                        .equals(Optional.of(fault));
    }

    /** Whether a later change of its member is in the ledger already. */
    private static boolean isOvertaken(Transaction transaction, Chain chain) {
        return decision(transaction)
                .filter(content -> chain.state().member(content.member()).sequence() > content.sequence())
                .isPresent();
    }

    private static Optional<MemberChange.Content> decision(Transaction transaction) {
        return Payloads.decision(transaction).map(MemberChange::content);
    }

    private void reportReverted(Transaction transaction, Optional<Fault> fault, Outbox out) {
        decision(transaction)
                .ifPresent(content -> out.report(new Fact.DecisionReverted(transaction.id(), content.member(), fault)));
    }

    /**
     * The next waiting transactions or their failures to announce again, only those that the mempool can serve. Each
     * call rotates the order.
     */
    List<Hash> nextToAnnounce(int most, Mempool mempool) {
        List<Transaction> selected = waiting.values().stream()
                .filter(transaction -> mempool.contains(transaction.id()) || failing.containsKey(transaction.id()))
                .limit(most)
                .toList();
        for (Transaction transaction : selected) {
            waiting.remove(transaction.id());
            waiting.put(transaction.id(), transaction);
        }
        return selected.stream()
                .flatMap(transaction -> mempool.inPlaceOf(transaction).stream())
                .map(Transaction::id)
                .toList();
    }

    // ------------------------------------------------------------------ dropped ones

    private void drop(Transaction transaction, Fault fault, Outbox out) {
        remove(transaction.id());
        DropReason reason = exclude(transaction, fault);
        if (!automatic.contains(transaction.id())) {
            out.report(new Fact.SubmissionDropped(transaction.id(), reason));
        }
    }

    /** Keeps a transaction that is on disk from returning at the next start. */
    DropReason exclude(Transaction transaction, Fault fault) {
        DropReason reason = new DropReason(
                fault,
                transaction.body().nonce(),
                transaction.body().expiry(),
                Optional.of(transaction.sender()).filter(any -> fault == Fault.CONFLICTING_TRANSACTION));
        dropped.put(transaction.id(), reason);
        isDroppedUnsaved = true;
        return reason;
    }

    /** @return whether it was dropped */
    boolean revive(Hash transaction) {
        boolean wasDropped = dropped.remove(transaction) != null;
        isDroppedUnsaved |= wasDropped;
        return wasDropped;
    }

    void restoreDropped(List<DroppedTransaction> earlier) {
        earlier.forEach(transaction -> dropped.put(transaction.id(), transaction.reason()));
    }

    boolean isDroppedUnsaved() {
        return isDroppedUnsaved;
    }

    /** All remembered ones, oldest first; from now on they count as saved. */
    List<DroppedTransaction> saveDropped() {
        isDroppedUnsaved = false;
        return dropped.entrySet().stream()
                .map(entry -> new DroppedTransaction(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** The latest write of the list may have failed. */
    void saveFailed() {
        isSaveOwed = true;
        isDroppedUnsaved |= !dropped.isEmpty();
    }

    /** Whether the next submission must write the list of dropped transactions; true once after a failed save. */
    boolean takeSaveOwed() {
        boolean wasOwed = isSaveOwed;
        isSaveOwed = false;
        return wasOwed;
    }

    // ------------------------------------------------------------------ queries

    /** Why it was dropped, if it was. */
    public Optional<DropReason> dropped(Hash transaction) {
        return Optional.ofNullable(dropped.get(transaction));
    }

    /** A transaction that is in no block and not dropped, in the mempool or not. */
    public Optional<Transaction> waiting(Hash transaction) {
        return Optional.ofNullable(waiting.get(transaction));
    }

    /** The first nonce of this sender that no transaction has in the mempool, or while it waits for room there. */
    public long nextNonce(Address sender, Account account, Mempool mempool) {
        Set<Long> taken = new LinkedHashSet<>();
        for (Hold hold : held.values()) {
            if (NO_ROOM.contains(hold.fault()) && hold.transaction().sender().equals(sender)) {
                taken.add(hold.transaction().body().nonce());
            }
        }
        long next = mempool.nextNonce(sender, account);
        while (taken.contains(next)) {
            next = mempool.nextNonce(sender, new Account(account.balance(), next + 1));
        }
        return next;
    }

    /** What keeps a waiting transaction, own or not, out of the next block. */
    public Delay delay(Transaction transaction, Account sender, Mempool mempool) {
        long next = nextNonce(transaction.sender(), sender, mempool);
        Optional<Fault> fault = Optional.ofNullable(held.get(transaction.id()))
                .filter(hold -> !mempool.contains(transaction.id()))
                .map(Hold::fault);
        return new Delay(
                transaction.body().nonce() > next ? OptionalLong.of(next) : OptionalLong.empty(),
                fault,
                fault.filter(known -> !NO_ROOM.contains(known)).isPresent(),
                Optional.ofNullable(reverted.get(transaction.id())));
    }
}
