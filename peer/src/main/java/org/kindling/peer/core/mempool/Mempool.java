package org.kindling.peer.core.mempool;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.MempoolPage;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.core.chain.state.PayloadRules;
import org.kindling.peer.core.chain.state.StakesInBlock;
import org.kindling.peer.core.chain.state.StateTrie;
import org.kindling.peer.core.chain.state.TransactionRules;
import org.kindling.peer.core.validation.VerifiedTransaction;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Transaction;

/**
 * Transactions waiting to be included, bounded by bytes, by number and per sender.
 *
 * <p>There is at most one transaction per sender and nonce. Rationale: only one can ever be included. A replacement
 * must pay a noticeably higher fee, or replacing would be a free way to make all peers relay.
 *
 * <p>When the pool is full, the transaction with the lowest fee rate is evicted, together with those of the same sender
 * that depend on it. When a sender has too many, the one with the last nonce is. Rationale: what cannot be included
 * next must not displace what can.
 *
 * <p>All waiting transactions of one sender together must be covered by its balance. Rationale: the same units must not
 * fill the pool repeatedly.
 */
public final class Mempool {
    private static final Receivers RECEIVERS = new Receivers();
    /** Clients may submit one half of what a sender may have here. */
    private static final int SUBMITTED_SHARE = 2;

    private final TransactionRules rules;
    private final PayloadRules payloads;
    private final Limits.Mempool limits;
    private final Map<Hash, WaitingTransaction> byId = new LinkedHashMap<>();
    private final Map<Long, Transaction> byShortId = new LinkedHashMap<>();
    private final Map<Address, SenderQueue> bySender = new LinkedHashMap<>();
    private final TreeMap<MempoolPage.Position, WaitingTransaction> byFee = new TreeMap<>();
    private long bytes;
    private long arrivals;
    private long changes;
    private long earliestExpiry = Long.MAX_VALUE;

    public Mempool(NetworkSpec spec, Limits.Mempool limits) {
        this.payloads = new PayloadRules(spec);
        this.rules = new TransactionRules(spec);
        this.limits = limits;
    }

    // ------------------------------------------------------------------ admission

    /**
     * Whether a transaction would be accepted, apart from its signature; a cheap test before the signature check.
     *
     * @param state after the best chain
     * @param next height of the next block
     */
    public Verdict admissible(Transaction transaction, StateTrie state, Height next) {
        if (byId.containsKey(transaction.id())) {
            return Verdict.ALREADY_KNOWN;
        }
        Optional<Fault> fault = fault(transaction, state, next);
        return fault.isPresent() ? new Verdict.Rejected(fault.get()) : Verdict.ACCEPTED;
    }

    /**
     * Whether a client may submit this transaction here: as {@link #admissible}, but with half as many of one sender.
     *
     * <p>Rationale: peers that have not applied the newest block yet still count the transactions in it. If they
     * refused what this peer has accepted, everything behind it would wait until it is announced again.
     */
    public Verdict submittable(Transaction transaction, StateTrie state, Height next) {
        Verdict verdict = admissible(transaction, state, next);
        if (!verdict.isAccepted()) {
            return verdict;
        }
        WaitingTransaction entry = WaitingTransaction.of(transaction, Long.MAX_VALUE);
        Optional<Fault> fault = senderFault(entry, state.account(entry.sender()), SUBMITTED_SHARE);
        return fault.isPresent() ? new Verdict.Rejected(fault.get()) : verdict;
    }

    /** Adds a transaction and evicts others if needed, or returns the reason of the refusal. */
    public Verdict add(VerifiedTransaction verified, StateTrie state, Height next) {
        return add(verified.transaction(), state, next);
    }

    private Verdict add(Transaction transaction, StateTrie state, Height next) {
        Verdict verdict = admissible(transaction, state, next);
        if (!verdict.isAccepted()) {
            return verdict;
        }
        WaitingTransaction entry = WaitingTransaction.of(transaction, ++arrivals);
        Optional<WaitingTransaction> rival = rival(entry.sender(), entry.nonce());
        rival.ifPresent(this::remove);
        if (queue(entry.sender()).size() >= limits.perSenderMax()) {
            remove(queue(entry.sender()).last());
        }
        evictionsFor(entry).forEach(this::remove);
        insert(entry);
        return verdict;
    }

    private Optional<Fault> fault(Transaction transaction, StateTrie state, Height next) {
        Optional<Fault> fault = rules.fault(transaction);
        if (fault.isPresent()) {
            return fault;
        }
        long expiry = transaction.body().expiry().value();
        if (expiry < next.value()) {
            return Optional.of(Fault.TRANSACTION_EXPIRED);
        }
        if (expiry - next.value() > limits.expiryAheadMax()) {
            return Optional.of(Fault.TRANSACTION_EXPIRES_TOO_LATE);
        }
        fault = payloads.fault(state::account, transaction, next);
        if (fault.isPresent()) {
            return fault;
        }
        WaitingTransaction entry = WaitingTransaction.of(transaction, Long.MAX_VALUE);
        fault = accountFault(entry, state.account(entry.sender()));
        return fault.isPresent() ? fault : roomFault(entry);
    }

    private Optional<Fault> accountFault(WaitingTransaction entry, Account account) {
        if (entry.nonce() < account.nonce()) {
            return Optional.of(Fault.NONCE_USED);
        }
        Optional<Fault> fault = senderFault(entry, account, 1);
        if (fault.isPresent()) {
            return fault;
        }
        Optional<WaitingTransaction> rival = rival(entry.sender(), entry.nonce());
        if (rival.isPresent() && !outbids(entry, rival.get())) {
            return Optional.of(Fault.CONFLICTING_TRANSACTION);
        }
        SenderQueue queue = bySender.get(entry.sender());
        long costOfOthers = queue == null ? 0 : queue.costBesides(entry.nonce());
        boolean isCovered =
                costOfOthers + entry.cost().units() <= account.balance().units();
        return isCovered ? Optional.empty() : Optional.of(Fault.BALANCE_TOO_LOW);
    }

    /** @param share divides the limits for the transactions of one sender */
    private Optional<Fault> senderFault(WaitingTransaction entry, Account account, int share) {
        if (entry.nonce() - account.nonce() > limits.nonceAheadMax() / share) {
            return Optional.of(Fault.NONCE_TOO_FAR);
        }
        SenderQueue queue = bySender.get(entry.sender());
        boolean isCrowded =
                queue != null && queue.size() >= limits.perSenderMax() / share && queue.endsBefore(entry.nonce());
        return isCrowded ? Optional.of(Fault.TOO_MANY_PENDING) : Optional.empty();
    }

    private Optional<Fault> roomFault(WaitingTransaction entry) {
        List<WaitingTransaction> evicted = evictionsFor(entry);
        return fits(entry, evicted) ? Optional.empty() : Optional.of(Fault.MEMPOOL_FULL);
    }

    private boolean outbids(WaitingTransaction entry, WaitingTransaction rival) {
        long feeMin = rival.fee().units() / 100 * (100 + limits.replacementPercent())
                + rival.fee().units() % 100 * (100 + limits.replacementPercent()) / 100;
        return entry.fee().units() > rival.fee().units() && entry.fee().units() >= feeMin;
    }

    /**
     * Transactions to evict so that this one fits, cheapest first and each with a lower fee rate; too few if that is
     * not possible.
     */
    private List<WaitingTransaction> evictionsFor(WaitingTransaction entry) {
        if (fits(entry, List.of())) {
            return List.of();
        }
        Set<WaitingTransaction> evicted = new LinkedHashSet<>();
        for (WaitingTransaction cheapest : byFee.descendingMap().values()) {
            if (fits(entry, evicted) || cheapest.feeRate() >= entry.feeRate()) {
                break;
            }
            if (!cheapest.sender().equals(entry.sender())) {
                evicted.addAll(queue(cheapest.sender()).from(cheapest));
            }
        }
        return List.copyOf(evicted);
    }

    private boolean fits(WaitingTransaction entry, Collection<WaitingTransaction> evicted) {
        if (bytes + entry.sizeBytes() <= limits.bytesMax() && byId.size() < limits.transactionsMax()) {
            return true;
        }
        long bytesEvicted = 0;
        for (WaitingTransaction other : evicted) {
            bytesEvicted += other.sizeBytes();
        }
        Optional<WaitingTransaction> rival = rival(entry.sender(), entry.nonce());
        long replaced = rival.map(WaitingTransaction::sizeBytes).orElse(0);
        int count = byId.size() - evicted.size() - (rival.isPresent() ? 1 : 0);
        return bytes - bytesEvicted - replaced + entry.sizeBytes() <= limits.bytesMax()
                && count < limits.transactionsMax();
    }

    // ------------------------------------------------------------------ removal

    /**
     * Follows a change of the best chain: removes included transactions, restores those of abandoned blocks, and
     * removes what is expired or no longer valid for the new state.
     *
     * @return number of restored transactions
     */
    public int chainMoved(List<Block> adopted, List<Block> abandoned, StateTrie state, Height next) {
        if (byId.isEmpty() && abandoned.isEmpty()) {
            return 0;
        }
        if (abandoned.isEmpty()) {
            included(adopted, state);
            dropExpired(next);
            return 0;
        }
        Set<Hash> included = new LinkedHashSet<>();
        Set<Address> accounts = new LinkedHashSet<>();
        for (Block block : adopted) {
            block.transactions().forEach(transaction -> included.add(transaction.id()));
            collectAccounts(block, accounts);
        }
        abandoned.forEach(block -> collectAccounts(block, accounts));
        included.forEach(id -> Optional.ofNullable(byId.get(id)).ifPresent(this::remove));
        int restored = 0;
        for (Block block : abandoned) {
            for (Transaction transaction : block.transactions()) {
                boolean isRestored = !included.contains(transaction.id())
                        && readmit(transaction, state, next).isAccepted();
                restored += isRestored ? 1 : 0;
            }
        }
        accounts.forEach(sender -> removeInvalid(sender, state.account(sender)));
        dropExpired(next);
        return restored;
    }

    /**
     * Removes included transactions, whose nonces are used now. Without abandoned blocks only senders can have invalid
     * transactions: all others have gained at most.
     */
    private void included(List<Block> adopted, StateTrie state) {
        long count = 0;
        for (Block block : adopted) {
            count += block.transactions().size();
        }
        if (2 * count > byId.size()) {
            keepValid(state);
            return;
        }
        Set<Address> senders = new LinkedHashSet<>();
        for (Block block : adopted) {
            block.transactions().forEach(transaction -> senders.add(transaction.sender()));
        }
        senders.forEach(sender -> removeInvalid(sender, state.account(sender)));
    }

    /**
     * Adds a transaction that was accepted before, ahead of waiting ones of the same sender with later nonces; these
     * are evicted if there is no room or balance for all.
     *
     * <p>Rationale: the income of the sender may have been in an abandoned block, and transactions behind a nonce gap
     * can never be included.
     */
    public Verdict readmit(Transaction transaction, StateTrie state, Height next) {
        Verdict verdict = add(transaction, state, next);
        List<WaitingTransaction> dependants = bySender.getOrDefault(transaction.sender(), new SenderQueue())
                .after(transaction.body().nonce());
        Optional<Fault> refusal = verdict.refusal();
        if (dependants.isEmpty() || refusal.isEmpty()) {
            return verdict;
        }
        if (refusal.get() == Fault.BALANCE_TOO_LOW) {
            dependants.forEach(this::remove);
        } else if (refusal.get() == Fault.TOO_MANY_PENDING) {
            remove(dependants.get(dependants.size() - 1));
        } else {
            return verdict;
        }
        return add(transaction, state, next);
    }

    private static void collectAccounts(Block block, Set<Address> accounts) {
        accounts.add(block.header().producer());
        for (Transaction transaction : block.transactions()) {
            accounts.add(transaction.sender());
            accounts.addAll(transaction.body().payload().fold(RECEIVERS));
        }
    }

    private void removeInvalid(Address sender, Account account) {
        Optional.ofNullable(bySender.get(sender))
                .ifPresent(queue -> queue.invalidFor(account).forEach(this::remove));
    }

    private void dropExpired(Height next) {
        if (earliestExpiry >= next.value()) {
            return;
        }
        byId.values().stream()
                .filter(waiting -> waiting.expiry() < next.value())
                .toList()
                .forEach(this::remove);
        earliestExpiry = byId.values().stream()
                .mapToLong(WaitingTransaction::expiry)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    // ------------------------------------------------------------------ queries

    public boolean contains(Hash id) {
        return byId.containsKey(id);
    }

    public Optional<Transaction> find(Hash id) {
        return Optional.ofNullable(byId.get(id)).map(WaitingTransaction::transaction);
    }

    /** Finds a transaction by the first eight bytes of its id, as used in compact blocks. */
    public Optional<Transaction> findShort(long shortId) {
        return Optional.ofNullable(byShortId.get(shortId));
    }

    /** The next free nonce of this sender: after all its waiting transactions without a gap. */
    public long nextNonce(Address sender, Account account) {
        SenderQueue queue = bySender.get(sender);
        return queue == null ? account.nonce() : queue.nextNonce(account.nonce());
    }

    /** Waiting transactions of this sender, in the order of their nonces. */
    public List<Transaction> of(Address sender) {
        return bySender.getOrDefault(sender, new SenderQueue()).all();
    }

    /** Waiting transactions, highest fee rate first. */
    public List<Transaction> list(int most) {
        return page(Optional.empty(), most).transactions();
    }

    /**
     * At most {@code most} waiting transactions, highest fee rate first.
     *
     * @param after where the previous page ended; empty for the first page
     */
    public MempoolPage page(Optional<MempoolPage.Position> after, int most) {
        Collection<WaitingTransaction> remaining =
                after.map(position -> byFee.tailMap(position, false).values()).orElse(byFee.values());
        List<WaitingTransaction> listed = remaining.stream().limit(most + 1L).toList();
        boolean isLast = listed.size() <= most;
        return new MempoolPage(
                listed.stream().limit(most).map(WaitingTransaction::transaction).toList(),
                isLast || most == 0
                        ? Optional.empty()
                        : Optional.of(listed.get(most - 1).position()));
    }

    /** Whether this one pays a higher fee rate than all waiting ones. */
    public boolean isOutbidBy(Transaction transaction) {
        return !byFee.isEmpty()
                && WaitingTransaction.of(transaction, 0).feeRate()
                        > byFee.firstEntry().getValue().feeRate();
    }

    public int size() {
        return byId.size();
    }

    /** Sum of the encoded sizes. */
    public long bytes() {
        return bytes;
    }

    /** Sum of the encoded sizes of those that are not behind a missing nonce. */
    public long readyBytes(StateTrie state) {
        long ready = 0;
        for (Map.Entry<Address, SenderQueue> sender : bySender.entrySet()) {
            ready += sender.getValue()
                    .bytesWithoutGap(state.account(sender.getKey()).nonce());
        }
        return ready;
    }

    /** A counter that changes with every addition and removal. */
    public long changes() {
        return changes;
    }

    /**
     * Selects transactions for a block: highest fee rate first, for each sender in order of nonce without a gap.
     *
     * @param height of the block
     * @param bytesMax upper bound for the sum of encoded sizes, in addition to {@link Block#BYTES_MAX}
     * @param stakesMax number of validators whose stake the block may change
     */
    public List<Transaction> select(StateTrie state, Height height, int bytesMax, int stakesMax) {
        StakesInBlock stakes = new StakesInBlock(payloads, state, height, stakesMax);
        return new Selection(state, height, stakes, Math.min(bytesMax, Block.BYTES_MAX)).of(byFee.values());
    }

    // ------------------------------------------------------------------ indexes

    private SenderQueue queue(Address sender) {
        return bySender.computeIfAbsent(sender, key -> new SenderQueue());
    }

    private Optional<WaitingTransaction> rival(Address sender, long nonce) {
        SenderQueue queue = bySender.get(sender);
        return queue == null ? Optional.empty() : queue.at(nonce);
    }

    private void insert(WaitingTransaction waiting) {
        byId.put(waiting.id(), waiting);
        byShortId.putIfAbsent(waiting.shortId(), waiting.transaction());
        queue(waiting.sender()).put(waiting);
        byFee.put(waiting.position(), waiting);
        bytes += waiting.sizeBytes();
        earliestExpiry = Math.min(earliestExpiry, waiting.expiry());
        changes++;
    }

    /** Fills the pool anew. Rationale: a block usually includes most of what waits, and none of that is read here. */
    private void keepValid(StateTrie state) {
        List<WaitingTransaction> left = new ArrayList<>();
        bySender.forEach((sender, queue) -> left.addAll(queue.validFor(state.account(sender))));
        byId.clear();
        byShortId.clear();
        bySender.clear();
        byFee.clear();
        bytes = 0;
        earliestExpiry = Long.MAX_VALUE;
        changes++;
        left.forEach(this::insert);
    }

    private void remove(WaitingTransaction waiting) {
        byId.remove(waiting.id());

        byShortId.remove(waiting.shortId(), waiting.transaction());
        SenderQueue queue = queue(waiting.sender());
        queue.remove(waiting);
        if (queue.isEmpty()) {
            bySender.remove(waiting.sender());
        }
        byFee.remove(waiting.position());
        bytes -= waiting.sizeBytes();
        changes++;
    }

    /** Accounts other than the sender's whose balance a payload changes and that can send transactions. */
    private static final class Receivers implements Payload.Cases<List<Address>> {
        @Override
        public List<Address> transfer(Payload.Transfer transfer) {
            return transfer.payments().stream().map(Payment::to).toList();
        }

        @Override
        public List<Address> inscription(Payload.Inscription inscription) {
            return List.of();
        }

        @Override
        public List<Address> notarisation(Payload.Notarisation notarisation) {
            return List.of();
        }

        @Override
        public List<Address> stake(Payload.Stake stake) {
            return List.of();
        }

        @Override
        public List<Address> unstake(Payload.Unstake unstake) {
            return List.of();
        }

        @Override
        public List<Address> withdrawal(Payload.Withdrawal withdrawal) {
            return List.of();
        }

        @Override
        public List<Address> goOn(Payload.GoOn goOn) {
            return List.of();
        }

        @Override
        public List<Address> join(Payload.Join join) {
            return List.of();
        }

        @Override
        public List<Address> changeMember(Payload.ChangeMember change) {
            return List.of();
        }
    }
}
