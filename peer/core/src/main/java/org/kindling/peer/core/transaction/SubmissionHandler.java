package org.kindling.peer.core.transaction;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.Verdict.Waiting.Obstacle;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.state.DisputedTexts;
import org.kindling.peer.core.congestion.Backpressure;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.mempool.Origin;
import org.kindling.peer.core.operation.PendingOperation;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.operation.StorageRetry;
import org.kindling.peer.core.validation.CheckTransactions;
import org.kindling.peer.core.validation.CheckTransactions.TransactionsChecked;
import org.kindling.peer.core.validation.VerifiedTransaction;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;

/**
 * Processes transactions that are submitted here: cheap checks, signature check on a worker, disk, mempool, mesh.
 *
 * <p>A submission is on disk before it is acknowledged or sent to any link (INV-001).
 */
public final class SubmissionHandler {
    private static final int CHECKED_AT_ONCE = 256;
    private static final Verdict NONCE_TAKEN = new Verdict.Rejected(Fault.CONFLICTING_TRANSACTION);

    private final NetworkSpec spec;
    private final Chain chain;
    private final Mempool mempool;
    private final OwnTransactions own;
    private final Gossip gossip;
    private final Backpressure backpressure;
    private final StorageRetry storage;
    private final PendingOperations operations;
    private final Outbox out;
    /** Submissions that wait for the check of earlier ones. */
    private final List<Event.Submitted> submissions = new ArrayList<>();

    /** The ids of those that are being written, by sender and nonce. */
    private final Map<Map.Entry<Address, Long>, Hash> beingWritten = new LinkedHashMap<>();

    private int checksOfSubmissions;
    /** Submissions that are being checked or written. */
    private int undecided;

    public SubmissionHandler(
            NetworkSpec spec,
            Chain chain,
            Mempool mempool,
            OwnTransactions own,
            Gossip gossip,
            Backpressure backpressure,
            StorageRetry storage,
            PendingOperations operations,
            Outbox out) {
        this.spec = spec;
        this.chain = chain;
        this.mempool = mempool;
        this.own = own;
        this.gossip = gossip;
        this.backpressure = backpressure;
        this.storage = storage;
        this.operations = operations;
        this.out = out;
    }

    /** Whether a submission is on its way to the mempool, so that the next nonce is not known yet. */
    public boolean isAnyUndecided() {
        return undecided > 0;
    }

    /** @param needsUpdate whether this peer can neither judge a transaction nor pass it on */
    public void submitted(Event.Submitted event, boolean needsUpdate, long nowMillis) {
        Transaction transaction = event.transaction();
        if (mempool.contains(transaction.id()) || own.waiting(transaction.id()).isPresent()) {
            report(event.token(), transaction, Verdict.ALREADY_KNOWN);
            return;
        }
        // One with a used nonce may be in a block, which its sender must learn.
        if (needsUpdate && !OwnTransactions.isNonceUsed(transaction, chain)) {
            report(event.token(), transaction, new Verdict.Waiting(Obstacle.UPDATE_NEEDED));
            return;
        }
        Verdict verdict = storage.isBroken()
                ? new Verdict.Waiting(Obstacle.STORAGE_REFUSES)
                : mempool.submittable(transaction, chain.stateNow(), next());
        // The missing nonce may be among the undecided ones.
        boolean isOpen = undecided > 0 && verdict.refusal().equals(Optional.of(Fault.NONCE_GAP));
        if (!verdict.isAccepted() && !isOpen) {
            report(event.token(), transaction, verdict);
            return;
        }
        if (DisputedTexts.maySplit(transaction.body().payload(), chain.stateNow())) {
            report(event.token(), transaction, new Verdict.Rejected(Fault.DISPUTED_TEXT));
            return;
        }
        Optional<Fault> overload = overload(transaction, nowMillis);
        if (overload.isPresent()) {
            report(event.token(), transaction, new Verdict.Rejected(overload.get()));
            return;
        }
        backpressure.taken(transaction, nowMillis);
        undecided++;
        submissions.add(event);
    }

    /** Why this peer takes no further transaction like this one now. */
    private Optional<Fault> overload(Transaction transaction, long nowMillis) {
        boolean isUrgent =
                Payloads.decision(transaction).isPresent() && mempool.isUrgent(transaction, chain.stateNow(), next());
        if (!own.hasRoom(
                spec.voting().isOn(),
                isUrgent || Payloads.exclusion(transaction).isPresent())) {
            return Optional.of(Fault.TOO_MANY_UNSETTLED);
        }
        return isUrgent || backpressure.hasRoom(transaction, nowMillis) || mempool.isOutbidBy(transaction)
                ? Optional.empty()
                : Optional.of(Fault.TOO_FAST);
    }

    /** Called in every step. Submissions that arrive during a check are checked, written and published together. */
    public void checkSubmissions() {
        if (checksOfSubmissions > 0) {
            return;
        }
        for (int from = 0; from < submissions.size(); from += CHECKED_AT_ONCE) {
            List<Event.Submitted> some =
                    List.copyOf(submissions.subList(from, Math.min(submissions.size(), from + CHECKED_AT_ONCE)));
            operations.expect(
                    out.compute(new CheckTransactions(
                            some.stream().map(Event.Submitted::transaction).toList())),
                    new PendingOperation.CheckSubmissions(some));
            checksOfSubmissions++;
        }
        submissions.clear();
    }

    public void checked(PendingOperation.CheckSubmissions operation, TransactionsChecked outcome) {
        checksOfSubmissions--;
        Iterator<Event.Submitted> checked = operation.submissions().iterator();
        List<PendingOperation.LogSubmissions.Item> worthLogging = new ArrayList<>();
        for (VerifiedTransaction verified : outcome.verified()) {
            Event.Submitted submission = checked.next();
            while (!submission.transaction().equals(verified.transaction())) {
                reportForged(submission);
                submission = checked.next();
            }
            chain.remember(verified);
            Verdict verdict = !submission.mayReplace() && hasRival(submission.transaction())
                    ? NONCE_TAKEN
                    : mempool.admissible(verified.transaction(), Origin.LOCAL, chain.stateNow(), next());
            if (verdict.isAccepted()) {
                beingWritten.put(
                        nonceOf(submission.transaction()),
                        submission.transaction().id());
                worthLogging.add(new PendingOperation.LogSubmissions.Item(
                        submission.token(), verified, submission.mayReplace()));
            } else {
                decided(submission.token(), submission.transaction(), verdict);
            }
        }
        checked.forEachRemaining(this::reportForged);
        log(worthLogging);
    }

    /** Rationale for those being written: once both are on disk, a restart lets the refused one compete. */
    private boolean hasRival(Transaction transaction) {
        return mempool.hasRival(transaction)
                || !beingWritten
                        .getOrDefault(nonceOf(transaction), transaction.id())
                        .equals(transaction.id());
    }

    private static Map.Entry<Address, Long> nonceOf(Transaction transaction) {
        return Map.entry(transaction.sender(), transaction.body().nonce());
    }

    private void reportForged(Event.Submitted submission) {
        backpressure.forged(submission.transaction());
        decided(submission.token(), submission.transaction(), new Verdict.Rejected(Fault.TRANSACTION_FORGED));
    }

    private void log(List<PendingOperation.LogSubmissions.Item> items) {
        if (!items.isEmpty()) {
            List<StoredEntry> entries = new ArrayList<>();
            boolean isRevived = false;
            for (PendingOperation.LogSubmissions.Item item : items) {
                Transaction transaction = item.transaction().transaction();
                entries.add(new StoredEntry.OwnTransaction(transaction));
                isRevived |= own.revive(transaction.id());
            }
            if (own.takeSaveOwed() || isRevived) {
                entries.add(new StoredEntry.Dropped(own.saveDropped()));
            }
            operations.expect(out.persist(entries), new PendingOperation.LogSubmissions(items));
        }
    }

    /**
     * Adds persisted submissions to the mempool. Rationale: not earlier, because waiting transactions are announced to
     * every new link and can be mined at any moment.
     */
    public void logged(PendingOperation.LogSubmissions operation, long nowMillis) {
        List<Transaction> accepted = new ArrayList<>();
        for (PendingOperation.LogSubmissions.Item item : operation.items()) {
            Transaction transaction = item.transaction().transaction();
            Verdict verdict = !item.mayReplace() && mempool.hasRival(transaction)
                    ? NONCE_TAKEN
                    : mempool.submit(item.transaction(), chain.stateNow(), next());
            decided(item.submission(), transaction, verdict);
            Optional<Fault> fault = verdict.refusal();
            if (fault.isEmpty()) {
                own.revive(transaction.id());
                own.add(transaction);
            } else if (fault.get() != Fault.NONCE_USED
                    && own.waiting(transaction.id()).isEmpty()) {
                own.exclude(transaction, fault.get());
            }
            if (verdict.isAccepted()) {
                accepted.add(transaction);
            }
        }
        gossip.publish(accepted, nowMillis, out);
    }

    public void writeFailed(PendingOperation.LogSubmissions operation, String reason) {
        for (PendingOperation.LogSubmissions.Item item : operation.items()) {
            decided(
                    item.submission(),
                    item.transaction().transaction(),
                    new Verdict.Waiting(Obstacle.STORAGE_FAILED, reason));
        }
    }

    private void decided(Token submission, Transaction transaction, Verdict verdict) {
        undecided--;
        beingWritten.remove(nonceOf(transaction), transaction.id());
        report(submission, transaction, verdict);
    }

    private void report(Token submission, Transaction transaction, Verdict verdict) {
        out.report(new Fact.SubmissionSettled(submission, transaction.id(), verdict));
    }

    private Height next() {
        return chain.height().next();
    }
}
