package org.kindling.peer.core.mempool;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.MempoolPage;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.core.chain.state.PayloadRules;
import org.kindling.peer.core.chain.state.Quota;
import org.kindling.peer.core.chain.state.StakesInBlock;
import org.kindling.peer.core.chain.state.TransactionRules;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.validation.VerifiedTransaction;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.internal.PostBatch;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Expiry;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.MembershipRules;

/**
 * Transactions waiting to be included, bounded by bytes, by number and per sender.
 *
 * <p>There is at most one transaction per sender and nonce. Rationale: only one can ever be included. A replacement
 * must pay a noticeably higher fee, or replacing would be a free way to make all peers relay. If neither pays a fee,
 * the one that expires earlier wins, a limited number of times. Rationale: all peers then choose the same, and a later
 * transaction that has the same nonce by mistake replaces nothing.
 *
 * <p>When the pool is full, transactions behind a missing nonce are evicted, then those without a fee from the largest
 * {@link Shares}, then the one with the lowest fee rate, each with those of the same sender that depend on it.
 * Decisions of administrators that can take effect go before all others. When a sender has too many, the one with the
 * last nonce is evicted. Rationale: what cannot be included next must not displace what can.
 *
 * <p>All waiting transactions of one sender together must be covered by its balance and credit. Rationale: the same
 * units must not fill the pool repeatedly.
 */
public final class Mempool {
    /** Clients may submit one half of what a sender may have here. */
    private static final int SUBMITTED_SHARE = 2;

    /** Multiplies the limits for one sender where {@link #senderFactor} allows it. */
    private static final int LONG_QUEUE_FACTOR = 32;

    /** Replacements without a fee for one nonce. */
    private static final int REPLACEMENTS_MAX = 16;

    /** How far ahead an expiry by time may be: more than a year. */
    private static final long LIFETIME_MILLIS_MAX = 400 * 86_400_000L;

    /** Up to so many waiting transactions are all judged again after each block, because time can make them void. */
    private static final int ALWAYS_JUDGED_MAX = 1_024;

    private static final int DECISIONS_MAX = 1_024;
    /** With more waiting decisions, only those that can take effect after them are accepted. */
    private static final int RIVAL_DECISIONS_MAX = 256;

    private final TransactionRules rules;
    private final PayloadRules payloads;
    private final Limits.Mempool limits;
    private final boolean areSendersMembers;
    private final MempoolIndex index;
    private BiPredicate<StateTrie, Transaction> isEarly = (state, transaction) -> false;
    private long arrivals;

    public Mempool(NetworkSpec spec, Limits.Mempool limits) {
        this.payloads = new PayloadRules(spec);
        this.rules = new TransactionRules(spec);
        this.limits = limits;
        this.areSendersMembers = spec.membership().access() == MembershipRules.Access.COMMUNITY;
        this.index = new MempoolIndex(areSendersMembers);
    }

    /** Makes valid claims not {@link #admissible} while this holds for them. */
    public void refuseEarly(BiPredicate<StateTrie, Transaction> test) {
        isEarly = test;
    }

    // ------------------------------------------------------------------ admission

    /**
     * Whether a transaction would be accepted, apart from its signature; a cheap test before the signature check. A
     * missing nonce does not count here, because its transaction may be in the same check.
     *
     * @param state after the best chain
     * @param next height of the next block
     */
    public Verdict admissible(Transaction transaction, Origin origin, StateTrie state, Height next) {
        if (index.byId().containsKey(transaction.id())) {
            return Verdict.ALREADY_KNOWN;
        }
        WaitingTransaction entry = WaitingTransaction.of(transaction, Long.MAX_VALUE, origin);
        Optional<Fault> fault = fault(entry, state.funds(transaction), state, next);
        if (fault.isPresent() || isEarly.test(state, transaction)) {
            return new Verdict.Rejected(fault.orElse(Fault.NOT_DUE));
        }
        return roomFor(entry, state, next).suffices() ? Verdict.ACCEPTED : new Verdict.Rejected(Fault.MEMPOOL_FULL);
    }

    private static Verdict verdict(Optional<Fault> fault) {
        return fault.isPresent() ? new Verdict.Rejected(fault.get()) : Verdict.ACCEPTED;
    }

    /**
     * Whether a client may submit this transaction here: as {@link #admissible}, but with half of the limits for one
     * sender and behind missing nonces, and no decision that a waiting one makes void.
     *
     * <p>Rationale: peers that have not applied the newest block yet still count the transactions in it. If they
     * refused what this peer has accepted, everything behind it would wait until it is announced again.
     */
    public Verdict submittable(Transaction transaction, StateTrie state, Height next) {
        if (transaction.failed().isPresent()) {
            return new Verdict.Rejected(Fault.NOT_FAILED);
        }
        Verdict verdict = admissible(transaction, Origin.LOCAL, state, next);
        WaitingTransaction entry = WaitingTransaction.of(transaction, Long.MAX_VALUE, Origin.LOCAL);
        if (verdict.refusal().equals(Optional.of(Fault.MEMBER_CHANGED_SINCE))) {
            return verdict(outlookBefore(entry, state, next).fault(entry));
        }
        if (!verdict.isAccepted()) {
            return verdict;
        }
        Account account = state.account(entry.sender());
        int factor = mayRepeatEarlier(entry) ? 1 : senderFactor(state);
        return verdict(senderFault(entry, account, factor, SUBMITTED_SHARE)
                .or(() -> clientFault(entry, account, state, next)));
    }

    private Optional<Fault> clientFault(WaitingTransaction entry, Account account, StateTrie state, Height next) {
        Optional<Fault> fault = entry.decision()
                .flatMap(any -> outlookBefore(entry, state, next).fault(entry))
                .or(() -> voidFault(entry, state, next))
                .or(() -> removalFault(entry, state, next));
        if (fault.isPresent()) {
            return fault;
        }
        Optional<WaitingTransaction> rival = index.rival(entry.sender(), entry.nonce());
        if (rival.isPresent()) {
            return replacementFault(entry, rival.get(), SUBMITTED_SHARE);
        }
        boolean isCrowded = isGapped(entry, account)
                && (index.gapped().sizeOf(Origin.LOCAL) >= Room.GAPPED_MAX / SUBMITTED_SHARE
                        || index.gapped().bytesOf(Origin.LOCAL) + entry.sizeBytes()
                                > Room.GAPPED_BYTES_MAX / SUBMITTED_SHARE);
        return isCrowded ? Optional.of(Fault.NONCE_GAP) : Optional.empty();
    }

    /** Whether waiting transactions make this one void, which would only leave a gap. */
    private Optional<Fault> voidFault(WaitingTransaction entry, StateTrie state, Height next) {
        SenderQueue queue = index.queue(entry);
        if (entry.mark()
                .filter(mark -> queue.hasMarkBesides(mark, entry.nonce()))
                .isPresent()) {
            return Optional.of(Fault.ALREADY_BOOKED);
        }
        List<Transaction> earlier = mayRepeatEarlier(entry)
                ? queue.between(-1, entry.nonce()).stream()
                        .map(WaitingTransaction::transaction)
                        .toList()
                : queue.keyChangeBefore(entry.nonce()).map(List::of).orElse(List.of());
        if (earlier.isEmpty()) {
            return Optional.empty();
        }
        StakesInBlock after = new StakesInBlock(payloads, state, next, Integer.MAX_VALUE);
        earlier.forEach(after::takePaid);
        // All else about a decision is judged after the waiting ones.
        return after.fault(entry.transaction())
                .filter(fault -> entry.decision().isEmpty() || fault == Fault.WRONG_SIGNERS);
    }

    /** Decisions go first into a block, so a waiting removal of the sender or of a signer counts already. */
    private Optional<Fault> removalFault(WaitingTransaction entry, StateTrie state, Height next) {
        TransactionBody body = entry.transaction().body();
        boolean isConcerned = !index.decisions().isEmpty()
                && entry.decision().isEmpty()
                && index.decisions().stream()
                        .flatMap(waiting -> waiting.decision().stream())
                        .anyMatch(decision -> decision.role().isEmpty()
                                && (decision.member().equals(body.sender())
                                        || body.signers()
                                                .filter(signers ->
                                                        signers.keys().contains(decision.member()))
                                                .isPresent()));
        return isConcerned ? outlookBefore(entry, state, next).faultOfOther(entry.transaction()) : Optional.empty();
    }

    /** Such a submission is judged after all earlier ones of its sender, so only few of these may wait. */
    private static boolean mayRepeatEarlier(WaitingTransaction entry) {
        Payload payload = entry.transaction().body().payload();
        return payload.statedPurpose().isPresent() && !Payloads.isPlainPayment(payload)
                || Payloads.pledgeAct(payload).isPresent();
    }

    /**
     * Rationale for the condition: releases that know only earlier rules would drop the end of a long queue, and it
     * would wait until it is announced again.
     */
    private static int senderFactor(StateTrie state) {
        return state.has(Feature.BOOKS) ? LONG_QUEUE_FACTOR : 1;
    }

    /** Adds a transaction and evicts others if needed, or returns the reason of the refusal. */
    public Verdict add(VerifiedTransaction verified, Origin origin, StateTrie state, Height next) {
        return add(verified.transaction(), origin, /* isNew= */ false, state, next);
    }

    /** As {@link #add} for a transaction of a client, which may conflict with one that was submitted with it. */
    public Verdict submit(VerifiedTransaction verified, StateTrie state, Height next) {
        return add(verified.transaction(), Origin.LOCAL, /* isNew= */ true, state, next);
    }

    private Verdict add(Transaction transaction, Origin origin, boolean isNew, StateTrie state, Height next) {
        if (index.byId().containsKey(transaction.id())) {
            return Verdict.ALREADY_KNOWN;
        }
        WaitingTransaction entry = WaitingTransaction.of(transaction, ++arrivals, origin);
        Account account = state.funds(transaction);
        Optional<Fault> fault = fault(entry, account, state, next);
        fault = isNew && fault.isEmpty() ? clientFault(entry, account, state, next) : fault;
        if (fault.isPresent()) {
            return verdict(fault);
        }
        index.follow(entry.sender(), account);
        boolean isGapped = isGapped(entry, account);
        Room room = isGapped ? roomBehindGap(entry) : roomFor(entry, state, next);
        if (isGapped && !room.sufficesBehindGap()) {
            return new Verdict.Rejected(Fault.NONCE_GAP);
        }
        if (!room.suffices()) {
            return new Verdict.Rejected(Fault.MEMPOOL_FULL);
        }
        Optional<WaitingTransaction> rival = index.rival(entry.sender(), entry.nonce());
        if (rival.isPresent()) {
            index.evict(rival.get());
        }
        room.clear();
        SenderQueue queue = index.bySender().get(entry.sender());
        if (queue != null && queue.size() >= (long) limits.perSenderMax() * senderFactor(state)) {
            index.evict(queue.last());
        }
        index.insert(rival.isPresent() ? entry.replacing(rival.get()) : entry, account);
        return Verdict.ACCEPTED;
    }

    private Room roomFor(WaitingTransaction entry, StateTrie state, Height next) {
        Room room = new Room(index, limits, entry);
        if (!room.suffices()) {
            room.make(urgent(state, next), isUrgent(entry.transaction(), state, next));
        }
        return room;
    }

    private Room roomBehindGap(WaitingTransaction entry) {
        Room room = new Room(index, limits, entry);
        room.makeBehindGap();
        return room;
    }

    private Optional<Fault> fault(WaitingTransaction entry, Account account, StateTrie state, Height next) {
        Optional<Fault> fault = rules.fault(entry.transaction());
        if (fault.isPresent()) {
            return fault;
        }
        if (entry.nonce() < account.nonce()) {
            return Optional.of(Fault.NONCE_USED);
        }
        if (entry.isExpired(next, state)) {
            return Optional.of(Fault.TRANSACTION_EXPIRED);
        }
        if (expiresTooLate(entry, state, next)) {
            return Optional.of(Fault.TRANSACTION_EXPIRES_TOO_LATE);
        }
        fault = entry.decision().isPresent()
                ? decisionFault(entry, state, next)
                : payloads.fault(state, entry.transaction(), next);
        fault = fault.isPresent() ? fault : accountFault(entry, account, state);
        return fault.isPresent() ? fault : quotaFault(entry, state);
    }

    private boolean expiresTooLate(WaitingTransaction entry, StateTrie state, Height next) {
        Expiry expiry = entry.expiry();
        return expiry instanceof Expiry.AtTime time
                ? time.lastMillis() - state.clockMillis() > LIFETIME_MILLIS_MAX
                : expiry.encoded() - next.value() > limits.expiryAheadMax();
    }

    /** The quota must cover all waiting transactions of the sender up to this one. */
    private Optional<Fault> quotaFault(WaitingTransaction entry, StateTrie state) {
        OptionalLong left = Quota.left(state, entry.transaction().body().sender());
        if (left.isEmpty()
                || Quota.charge(state, entry.transaction()) == 0
                || index.queue(entry).bytes() + entry.sizeBytes() + Quota.RESERVED_BYTES <= left.getAsLong()) {
            return Optional.empty();
        }
        long waiting = index.queue(entry).between(-1, entry.nonce()).stream()
                .mapToLong(earlier -> Quota.charge(state, earlier.transaction()))
                .sum();
        long reserved = PostBatch.in(entry.transaction().body().payload()).isPresent() ? Quota.RESERVED_BYTES : 0;
        return waiting + entry.sizeBytes() + reserved > left.getAsLong()
                ? Optional.of(Fault.QUOTA_USED_UP)
                : Optional.empty();
    }

    /**
     * A decision may wait if it is valid now or after the waiting ones. Rationale: of two that exclude each other, a
     * block may include either.
     */
    private Optional<Fault> decisionFault(WaitingTransaction entry, StateTrie state, Height next) {
        boolean canFollow = outlookBefore(entry, state, next).fault(entry).isEmpty();
        Optional<Fault> fault = canFollow ? Optional.empty() : payloads.fault(state, entry.transaction(), next);
        boolean isEffective = canFollow && !isGapped(entry, state.account(entry.sender()));
        boolean hasRoom = index.decisions().size() < (isEffective ? DECISIONS_MAX : RIVAL_DECISIONS_MAX);
        return fault.isPresent() || hasRoom ? fault : Optional.of(Fault.MEMPOOL_FULL);
    }

    /** Whether this is a decision of administrators that can take effect after the waiting ones. */
    public boolean isUrgent(Transaction transaction, StateTrie state, Height next) {
        WaitingTransaction entry = WaitingTransaction.of(transaction, Long.MAX_VALUE, Origin.LOCAL);
        return entry.decision().isPresent()
                && !isGapped(entry, state.account(entry.sender()))
                && outlookBefore(entry, state, next).fault(entry).isEmpty();
    }

    private Outlook outlookBefore(WaitingTransaction entry, StateTrie state, Height next) {
        return outlook(other -> !other.sender().equals(entry.sender()) || other.nonce() < entry.nonce(), state, next);
    }

    private Outlook outlook(Predicate<WaitingTransaction> counts, StateTrie state, Height next) {
        return new Outlook(
                new StakesInBlock(payloads, state, next, Integer.MAX_VALUE),
                index.decisions().stream()
                        .filter(waiting ->
                                waiting.nonce() < index.queue(waiting).missing())
                        .filter(counts)
                        .toList());
    }

    private List<WaitingTransaction> effectiveDecisions(StateTrie state, Height next) {
        return index.decisions().isEmpty()
                ? List.of()
                : outlook(any -> true, state, next).effective();
    }

    /** The decisions that can take effect, each after the earlier transactions of its sender. */
    private List<WaitingTransaction> urgent(StateTrie state, Height next) {
        List<WaitingTransaction> urgent = new ArrayList<>();
        Map<Address, Long> reached = new LinkedHashMap<>();
        for (WaitingTransaction decision : effectiveDecisions(state, next)) {
            urgent.addAll(
                    index.queue(decision).between(reached.getOrDefault(decision.sender(), -1L), decision.nonce() + 1));
            reached.put(decision.sender(), decision.nonce());
        }
        return urgent;
    }

    private boolean isGapped(WaitingTransaction entry, Account account) {
        return entry.nonce() > nextNonce(entry.sender(), account);
    }

    private Optional<Fault> accountFault(WaitingTransaction entry, Account account, StateTrie state) {
        Optional<Fault> fault = senderFault(entry, account, senderFactor(state), 1);
        Optional<WaitingTransaction> rival = index.rival(entry.sender(), entry.nonce());
        fault = fault.isEmpty() && rival.isPresent() ? replacementFault(entry, rival.get(), 1) : fault;
        if (fault.isPresent()) {
            return fault;
        }
        SenderQueue queue = index.bySender().get(entry.sender());
        long costOfOthers = queue == null ? 0 : queue.costBesides(entry.nonce());
        boolean isCovered =
                costOfOthers + entry.cost().units() <= account.balance().units();
        return isCovered ? Optional.empty() : Optional.of(Fault.BALANCE_TOO_LOW);
    }

    /** The limits for the transactions of one sender are multiplied by {@code factor} and divided by {@code share}. */
    private Optional<Fault> senderFault(WaitingTransaction entry, Account account, long factor, int share) {
        if (entry.nonce() - account.nonce() > limits.nonceAheadMax() * factor / share) {
            return Optional.of(Fault.NONCE_TOO_FAR);
        }
        SenderQueue queue = index.bySender().get(entry.sender());
        boolean isCrowded = queue != null
                && queue.size() >= limits.perSenderMax() * factor / share
                && queue.endsBefore(entry.nonce());
        return isCrowded ? Optional.of(Fault.TOO_MANY_PENDING) : Optional.empty();
    }

    private Optional<Fault> replacementFault(WaitingTransaction entry, WaitingTransaction rival, int share) {
        if (!replaces(entry.transaction(), rival.transaction())) {
            return Optional.of(Fault.CONFLICTING_TRANSACTION);
        }
        boolean isTooOften =
                entry.fee().isZero() && !rival.isFailure() && rival.replacements() >= REPLACEMENTS_MAX / share;
        return isTooOften ? Optional.of(Fault.REPLACED_TOO_OFTEN) : Optional.empty();
    }

    /** A failure gives way to any other transaction, so that one which was refused and kept displaces no good one. */
    private boolean replaces(Transaction transaction, Transaction rival) {
        if (transaction.failed().isPresent() || rival.failed().isPresent()) {
            return transaction.failed().isEmpty();
        }
        long fee = transaction.body().fee().units();
        return fee == 0 && rival.body().fee().isZero()
                ? rival.body().expiry().isAbove(transaction.body().expiry())
                : fee >= limits.replacementFee(rival.body().fee().units());
    }

    /** Whether another waiting transaction has the nonce of this one. */
    public boolean hasRival(Transaction transaction) {
        return !contains(transaction.id())
                && index.rival(transaction.sender(), transaction.body().nonce()).isPresent();
    }

    /** The waiting transaction with the sender and the nonce of this one, which may be this one. */
    public Optional<Transaction> inPlaceOf(Transaction transaction) {
        return index.rival(transaction.sender(), transaction.body().nonce()).map(WaitingTransaction::transaction);
    }

    /** Whether a transaction of the same sender waits with a later nonce. */
    public boolean hasFollower(Transaction transaction) {
        return !index.queue(transaction.sender()).endsBefore(transaction.body().nonce() + 1);
    }

    /** Whether a waiting transaction with the same nonce takes precedence over this one. */
    public boolean isReplaced(Transaction transaction) {
        return index.rival(transaction.sender(), transaction.body().nonce())
                .filter(rival -> replaces(rival.transaction(), transaction))
                .isPresent();
    }

    /**
     * The size that the pool must be allowed to have for this transaction of a client to be within a fair share; none
     * suffices for one that pays a fee.
     */
    public long roomClaimedBy(Transaction transaction) {
        WaitingTransaction entry = WaitingTransaction.of(transaction, Long.MAX_VALUE, Origin.LOCAL);
        return entry.feeRate() == 0 ? index.free().roomClaimedBy(entry) : Long.MAX_VALUE;
    }

    // ------------------------------------------------------------------ removal

    /**
     * Follows a change of the best chain: removes included transactions, restores those of abandoned blocks, and
     * removes what is expired or no longer valid for the new state.
     *
     * @return number of restored transactions
     */
    public int chainMoved(List<Block> adopted, List<Block> abandoned, StateTrie state, Height next) {
        if (index.byId().isEmpty() && abandoned.isEmpty()) {
            return 0;
        }
        if (abandoned.isEmpty()) {
            index.conditional().stream()
                    .filter(waiting ->
                            waiting.nonce() < state.account(waiting.sender()).nonce())
                    .toList()
                    .forEach(index::evict);
            included(adopted, state);
            dropVoid(mayVoidOthers(adopted, state), state, next);
            return 0;
        }
        Set<Hash> included = new LinkedHashSet<>();
        Set<Address> accounts = new LinkedHashSet<>();
        for (Block block : adopted) {
            block.transactions().forEach(transaction -> included.add(transaction.id()));
            collectAccounts(block, accounts);
        }
        abandoned.forEach(block -> collectAccounts(block, accounts));
        included.forEach(id -> Optional.ofNullable(index.byId().get(id)).ifPresent(index::remove));
        if (state.has(Feature.BOOKS)) {
            accounts.addAll(index.bySender().keySet());
        }
        accounts.forEach(sender -> index.follow(sender, state.account(sender)));
        int restored = 0;
        for (Block block : abandoned) {
            for (Transaction transaction : block.transactions()) {
                boolean isRestored = !included.contains(transaction.id())
                        && readmit(transaction, Origin.UNKNOWN, state, next).isAccepted();
                restored += isRestored ? 1 : 0;
                if (!isRestored
                        && !Payloads.isSalt(transaction)
                        && state.has(Feature.FAILURES)
                        && transaction.body().nonce() >= state.number(transaction.sender())) {
                    index.noteLost(transaction);
                }
            }
        }
        accounts.forEach(sender -> index.removeInvalid(sender, state));
        dropVoid(/* isAnyVoid= */ true, state, next);
        return restored;
    }

    private boolean mayVoidOthers(List<Block> blocks, StateTrie state) {
        if (state.has(Feature.CLOCK) && size() <= ALWAYS_JUDGED_MAX || state.quotaBytes() > 0) {
            return true;
        }
        return (state.has(Feature.KEY_CHANGES) || areSendersMembers)
                && blocks.stream()
                        .flatMap(block -> block.transactions().stream())
                        .anyMatch(Mempool::mayEndRightToWrite);
    }

    private static boolean mayEndRightToWrite(Transaction transaction) {
        return switch (PayloadKind.of(transaction)) {
            case CHANGE_MEMBER, SET_KEYS, RECOVER_KEYS, READY, RENEW_SECRET, RENAME, INHERIT -> true;
            case TRANSFER,
                    INSCRIPTION,
                    NOTARISATION,
                    STAKE,
                    UNSTAKE,
                    WITHDRAWAL,
                    EXCLUSION,
                    JOIN,
                    BOOKING,
                    ASK,
                    ANSWER,
                    COLLECT,
                    CONFIGURE,
                    COSIGN,
                    PLEDGING -> false;
        };
    }

    private static boolean mayLowerFundsOfOthers(Transaction transaction) {
        return switch (PayloadKind.of(transaction)) {
            case COLLECT, CONFIGURE, CHANGE_MEMBER -> true;
            case TRANSFER,
                    INSCRIPTION,
                    NOTARISATION,
                    STAKE,
                    UNSTAKE,
                    WITHDRAWAL,
                    EXCLUSION,
                    JOIN,
                    SET_KEYS,
                    RECOVER_KEYS,
                    READY,
                    RENEW_SECRET,
                    RENAME,
                    INHERIT,
                    BOOKING,
                    ASK,
                    ANSWER,
                    COSIGN -> false;
            case PLEDGING ->
                Payloads.pledgeAct(transaction.body().payload()).orElseThrow() instanceof PledgeAct.Withdraw;
        };
    }

    /**
     * Removes what no block can include, so that its nonce is free again.
     *
     * @param isAnyVoid whether a sender may have lost the right to write
     */
    private void dropVoid(boolean isAnyVoid, StateTrie state, Height next) {
        index.dropExpired(next, state);
        Set<Hash> effective = new LinkedHashSet<>();
        effectiveDecisions(state, next).forEach(waiting -> effective.add(waiting.id()));
        (isAnyVoid ? index.byId().values() : index.conditional())
                .stream()
                        .filter(waiting -> !effective.contains(waiting.id())
                                && payloads.fault(state, waiting.transaction(), next)
                                        .isPresent())
                        .toList()
                        .forEach(index::evict);
        Room.trimGapped(index);
    }

    /**
     * Returns and forgets the transactions that were evicted, replaced or void since the last call. Payments whose
     * nonce a block has used are not among them.
     */
    public List<Transaction> takeRemoved() {
        return index.takeRemoved();
    }

    public boolean hasRemoved() {
        return index.hasRemoved();
    }

    /**
     * Removes included transactions, whose nonces are used now. Without abandoned blocks only senders can have invalid
     * transactions, unless dues were collected or credit has ended. No blocks at all mean a jump to a snapshot.
     */
    private void included(List<Block> adopted, StateTrie state) {
        long count = 0;
        for (Block block : adopted) {
            count += block.transactions().size();
        }
        if (adopted.isEmpty()
                || 2 * count > index.byId().size()
                || state.has(Feature.BOOKS)
                        && adopted.stream()
                                .flatMap(block -> block.transactions().stream())
                                .anyMatch(Mempool::mayLowerFundsOfOthers)) {
            index.keepValid(state);
            return;
        }
        Set<Address> senders = new LinkedHashSet<>();
        for (Block block : adopted) {
            block.transactions().forEach(transaction -> senders.add(transaction.sender()));
        }
        senders.forEach(sender -> index.removeInvalid(sender, state));
    }

    /**
     * Adds a transaction that was accepted before, ahead of waiting ones of the same sender with later nonces; these
     * are evicted if there is no room or balance for all.
     *
     * <p>Rationale: the income of the sender may have been in an abandoned block, and transactions behind a nonce gap
     * can never be included.
     */
    public Verdict readmit(Transaction transaction, Origin origin, StateTrie state, Height next) {
        Verdict verdict = add(transaction, origin, /* isNew= */ false, state, next);
        if (verdict.refusal().filter(Fault.BALANCE_TOO_LOW::equals).isEmpty()) {
            return verdict;
        }
        SenderQueue queue = index.queue(transaction.sender());
        List<WaitingTransaction> dependants = queue.after(transaction.body().nonce());
        long costOfEarlier = queue.costBesides(transaction.body().nonce())
                - dependants.stream().mapToLong(later -> later.cost().units()).sum();
        if (costOfEarlier + transaction.cost().units()
                > state.funds(transaction).balance().units()) {
            return verdict;
        }
        dependants.forEach(index::evict);
        return add(transaction, origin, /* isNew= */ false, state, next);
    }

    private static void collectAccounts(Block block, Set<Address> accounts) {
        accounts.add(block.header().producer());
        for (Transaction transaction : block.transactions()) {
            accounts.add(transaction.sender());
            PayloadRules.paymentsOf(transaction).forEach(payment -> accounts.add(payment.to()));
        }
    }

    // ------------------------------------------------------------------ queries

    public boolean contains(Hash id) {
        return index.byId().containsKey(id);
    }

    public Optional<Transaction> find(Hash id) {
        return Optional.ofNullable(index.byId().get(id)).map(WaitingTransaction::transaction);
    }

    /** Finds a transaction by the first eight bytes of its id, as used in compact blocks. */
    public Optional<Transaction> findShort(long shortId) {
        return Optional.ofNullable(index.byShortId().get(shortId));
    }

    /** The next free nonce of this sender: after all its waiting transactions without a gap. */
    public long nextNonce(Address sender, Account account) {
        SenderQueue queue = index.bySender().get(sender);
        return queue == null ? account.nonce() : queue.nextNonce(account.nonce());
    }

    /** Waiting transactions of this sender, in the order of their nonces. */
    public List<Transaction> of(Address sender) {
        return index.queue(sender).all();
    }

    /** The waiting decisions of administrators that can all take effect, in the order in which they do. */
    public List<Transaction> decisions(StateTrie state, Height next) {
        return effectiveDecisions(state, next).stream()
                .map(WaitingTransaction::transaction)
                .toList();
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
        Collection<WaitingTransaction> remaining = after.map(
                        position -> index.byFee().tailMap(position, false).values())
                .orElse(index.byFee().values());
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
        return !index.byFee().isEmpty()
                && WaitingTransaction.of(transaction, 0, Origin.LOCAL).feeRate()
                        > index.byFee().firstEntry().getValue().feeRate();
    }

    public int size() {
        return index.byId().size();
    }

    /** Sum of the encoded sizes. */
    public long bytes() {
        return index.bytes();
    }

    /** Sum of the encoded sizes of those that are not behind a missing nonce. */
    public long readyBytes() {
        return index.bytes() - index.gapped().bytes();
    }

    /** A counter that changes with every addition and removal. */
    public long changes() {
        return index.changes();
    }

    /**
     * Selects transactions for a block: decisions of administrators, then highest fee rate first, then those without a
     * fee in equal shares; for each sender in order of nonce without a gap.
     *
     * @param height of the block
     * @param bytesMax upper bound for the sum of encoded sizes, in addition to that of the network
     * @param stakesMax number of validators whose stake the block may change
     */
    public List<Transaction> select(StateTrie state, Height height, int bytesMax, int stakesMax) {
        return select(state, height, bytesMax, stakesMax, Optional.empty());
    }

    List<Transaction> select(StateTrie state, Height height, int bytesMax, int stakesMax, Optional<Address> omitted) {
        Selection selection = selection(state, height, bytesMax, stakesMax, Block.TRANSACTIONS_MAX);
        omitted.ifPresent(selection::omit);
        return select(selection, state, height);
    }

    /** Whether {@link #select} finds any. */
    public boolean hasSelectable(StateTrie state, Height height, int bytesMax, int stakesMax) {
        return !select(selection(state, height, bytesMax, stakesMax, 1), state, height)
                .isEmpty();
    }

    private Selection selection(StateTrie state, Height height, int bytesMax, int stakesMax, int most) {
        StakesInBlock stakes = new StakesInBlock(payloads, state, height, stakesMax);
        return new Selection(state, height, stakes, Math.min(bytesMax, state.blockBytesMax()), most);
    }

    private List<Transaction> select(Selection selection, StateTrie state, Height height) {
        int room = selection.bytesLeft();
        selection.prefer(urgent(state, height), Transaction.BYTES_MAX);
        if (index.free().size() == 0 || readyBytes() <= room && index.byId().size() <= Block.TRANSACTIONS_MAX) {
            return selection.of(index.byFee().values());
        }
        List<WaitingTransaction> order = new ArrayList<>(
                index.byFee().headMap(new MempoolPage.Position(0, 0)).values());
        order.addAll(index.free().inTurns());
        return selection.of(order);
    }
}
