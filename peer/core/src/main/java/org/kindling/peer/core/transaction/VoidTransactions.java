package org.kindling.peer.core.transaction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.mempool.Origin;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * Puts the {@link Transaction#failure} of an accepted transaction into the mempool once that is void.
 *
 * <p>Every peer that had the transaction makes the same failure, so the one that acknowledged it may be off.
 */
final class VoidTransactions {
    /** Upper bound for those of other peers; beyond it, these peers see to them. */
    private static final int FOREIGN_MAX = 128;

    private final OwnTransactions own;
    private final Chain chain;
    private final Mempool mempool;

    /** Those of other peers that a block has put out of the mempool, and whose fate is open. */
    private final Map<Hash, Transaction> foreign = new BoundedMap<>(FOREIGN_MAX);

    /** The last start or reorganisation, after which the income of a sender may be on its way into a block again. */
    private long unsettledMillis;

    /** When each is due to fail. Further reorganisations do not move that, or they could defer it for ever. */
    private final Map<Hash, Long> dueMillis = new LinkedHashMap<>();

    VoidTransactions(OwnTransactions own, Chain chain, Mempool mempool, long nowMillis) {
        this.own = own;
        this.chain = chain;
        this.mempool = mempool;
        this.unsettledMillis = nowMillis;
    }

    /**
     * @param removed what has left the mempool for no block
     * @return what it has added to the mempool
     */
    List<Hash> review(List<Transaction> removed, long nowMillis) {
        unsettledMillis = own.takeReorganised() ? nowMillis : unsettledMillis;
        List<Hash> added = new ArrayList<>();
        Map<Hash, Fault> failing = new LinkedHashMap<>();
        if (chain.state().has(Feature.FAILURES)) {
            Map<Transaction, Fault> all = readmitForeign(removed, added);
            all.putAll(own.voidOnes());
            Map<Address, Long> lastFailing = new LinkedHashMap<>();
            // The last nonce first, because its failure waits behind the earlier ones.
            all.entrySet().stream()
                    .sorted(Comparator.comparingLong(
                            each -> -each.getKey().body().nonce()))
                    .forEachOrdered(each -> {
                        Transaction transaction = each.getKey();
                        long nonce = transaction.body().nonce();
                        boolean isFollowed = mempool.hasFollower(transaction)
                                || lastFailing.getOrDefault(transaction.sender(), nonce) > nonce;
                        if (fail(transaction, each.getValue(), isFollowed, added, nowMillis)) {
                            failing.put(transaction.id(), each.getValue());
                            lastFailing.putIfAbsent(transaction.sender(), nonce);
                        }
                    });
        }
        foreign.values()
                .removeIf(transaction -> !failing.containsKey(transaction.id())
                        && !OwnTransactions.followsOthers(transaction, chain, mempool));
        dueMillis.keySet().retainAll(failing.keySet());
        own.awaitFailures(failing, chain);
        return added;
    }

    /** @return those that are void, with their faults */
    private Map<Transaction, Fault> readmitForeign(List<Transaction> removed, List<Hash> added) {
        removed.stream()
                .map(transaction -> transaction.failed().orElse(transaction))
                .filter(transaction -> !OwnTransactions.isNonceUsed(transaction, chain)
                        && own.waiting(transaction.id()).isEmpty()
                        && own.dropped(transaction.id()).isEmpty())
                .limit(FOREIGN_MAX)
                .forEach(transaction -> foreign.put(transaction.id(), transaction));
        foreign.values().removeIf(transaction -> mempool.inPlaceOf(transaction).isPresent());
        Map<Transaction, Fault> faults = new LinkedHashMap<>();
        for (Transaction transaction : foreign.values()) {
            add(transaction, Origin.UNKNOWN, added)
                    .refusal()
                    .filter(fault -> !OwnTransactions.NO_ROOM.contains(fault))
                    .ifPresent(fault -> faults.put(transaction, fault));
        }
        foreign.values().removeIf(transaction -> !faults.containsKey(transaction));
        return faults;
    }

    /** @return whether its failure is in the mempool, or waits for time or room */
    private boolean fail(Transaction transaction, Fault fault, boolean isFollowed, List<Hash> added, long nowMillis) {
        Optional<Transaction> rival = mempool.inPlaceOf(transaction);
        if (rival.isPresent()) {
            return rival.get().failed().isPresent();
        }
        if (OwnTransactions.isNonceUsed(transaction, chain) || !needsFailure(transaction, fault, isFollowed)) {
            return false;
        }
        boolean isDue = OwnTransactions.INCURABLE.contains(fault)
                || nowMillis
                        >= dueMillis.computeIfAbsent(
                                transaction.id(), id -> unsettledMillis + OwnTransactions.CURE_MILLIS);
        Origin origin = foreign.containsKey(transaction.id()) ? Origin.UNKNOWN : Origin.LOCAL;
        boolean lacksRoom = false;
        for (Transaction failure : Stream.of(false, true)
                .flatMap(paysFee -> transaction.failure(paysFee).stream())
                .toList()) {
            Verdict verdict = isDue
                    ? add(failure, origin, added)
                    : mempool.admissible(
                            failure, origin, chain.stateNow(), chain.height().next());
            if (verdict.isAccepted()) {
                return true;
            }
            lacksRoom |=
                    verdict.refusal().filter(OwnTransactions.NO_ROOM::contains).isPresent();
        }
        return lacksRoom;
    }

    /**
     * Peers sign claims and joins anew, and clients prove an expiry by the unused nonce. So these fail only if they
     * hold up a later transaction, and those of a collector never do. Administration also fails behind a missing nonce,
     * where a later transaction could release it.
     *
     * @param isFollowed also by a void transaction whose failure is not due yet
     */
    private boolean needsFailure(Transaction transaction, Fault fault, boolean isFollowed) {
        TransactionBody body = transaction.body();
        if (PayloadKind.of(transaction) == PayloadKind.COLLECT
                || (body.payload().isFree()
                        && Payloads.pledgeAct(body.payload())
                                .filter(act -> act.sender() != PledgeAct.Sender.ROLE)
                                .isPresent())) {
            return false;
        }
        boolean administers = body.payload().isFree() && PayloadKind.of(transaction) != PayloadKind.COSIGN;
        boolean isBehindGap = body.nonce()
                > mempool.nextNonce(transaction.sender(), chain.state().account(transaction.sender()));
        return ((!administers || isBehindGap) && fault != Fault.TRANSACTION_EXPIRED) || isFollowed;
    }

    private Verdict add(Transaction transaction, Origin origin, List<Hash> added) {
        Verdict verdict = mempool.readmit(
                transaction, origin, chain.stateNow(), chain.height().next());
        if (verdict.isAccepted()) {
            added.add(transaction.id());
        }
        return verdict;
    }
}
