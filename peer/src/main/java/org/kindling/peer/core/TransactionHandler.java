package org.kindling.peer.core;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Event;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.RecoveredState;
import org.kindling.peer.boundary.StoredEntry;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.Verdict.Waiting.Obstacle;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.mempool.Origin;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.validation.CheckTransactions;
import org.kindling.peer.core.validation.CheckTransactions.TransactionsChecked;
import org.kindling.peer.core.validation.VerifiedTransaction;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;

/**
 * Processes transactions from arrival to relay: cheap checks, signature check on a worker, mempool, mesh.
 *
 * <p>A transaction submitted here is on disk before it is acknowledged or sent to any link (INV-001).
 */
final class TransactionHandler {
    private static final long REMIND_MILLIS = 10_000;
    private static final int CHECKED_AT_ONCE = 256;
    /** Least time between two writes of the list of dropped transactions. */
    private static final long SAVE_DROPPED_MILLIS = 1_000;

    private final PeerComponents components;
    /** Submissions that wait for the check of earlier ones. */
    private final List<Event.Submitted> submissions = new ArrayList<>();

    private int checksOfSubmissions;
    /** Submissions that are being checked or written. */
    private int undecided;

    private int unverified;
    /** Checks of own transactions that were not submitted in this run. */
    private int checksOfRecovered;

    private @Nullable Checkpoint lastFinal;
    private long nextSaveMillis;
    /** Whether the list on disk may name a transaction that is submitted again. */
    private boolean isSaveOwed;

    private long nextReminderMillis;

    TransactionHandler(PeerComponents components, long nowMillis) {
        this.components = components;
        this.nextReminderMillis = nowMillis + REMIND_MILLIS;
    }

    private Height next() {
        return components.chain.height().next();
    }

    // ------------------------------------------------------------------ submitted here

    /** Continues to follow the acknowledged submissions of earlier runs. */
    void restore(RecoveredState recoveredState) {
        recoveredState.snapshot().ifPresent(components.own.settlement::startAt);
        components.own.restoreDropped(recoveredState.dropped());
        recovered(recoveredState.ownTransactions().stream()
                .filter(transaction -> components.own.dropped(transaction.id()).isEmpty())
                .toList());
    }

    /** Follows own transactions that need not be written, and adds them to the mempool unless their nonce is used. */
    void recovered(List<Transaction> transactions) {
        List<Transaction> open = new ArrayList<>();
        for (Transaction transaction : transactions) {
            components.own.revive(transaction.id());
            if (OwnTransactions.isNonceUsed(transaction, components.chain)) {
                components.own.addOutsideMempool(transaction, components.chain);
            } else {
                open.add(transaction);
            }
        }
        if (!open.isEmpty()) {
            checksOfRecovered++;
            check(Optional.empty(), open);
        }
    }

    /** Whether an own transaction is on its way to the mempool, so that the next nonce is not known yet. */
    boolean isAnyUndecided() {
        return undecided > 0 || checksOfRecovered > 0;
    }

    void submitted(Event.Submitted event, long nowMillis) {
        Transaction transaction = event.transaction();
        if (components.mempool.contains(transaction.id())
                || components.own.waiting(transaction.id()).isPresent()) {
            report(event.token(), transaction, Verdict.ALREADY_KNOWN);
            return;
        }
        Verdict verdict = components.isStorageBroken
                ? new Verdict.Waiting(Obstacle.STORAGE_REFUSES)
                : components.mempool.submittable(transaction, components.chain.state(), next());
        // The missing nonce may be among the undecided ones.
        boolean isOpen = undecided > 0 && verdict.refusal().equals(Optional.of(Fault.NONCE_GAP));
        if (!verdict.isAccepted() && !isOpen) {
            report(event.token(), transaction, verdict);
            return;
        }
        Optional<Fault> overload = overload(transaction, nowMillis);
        if (overload.isPresent()) {
            report(event.token(), transaction, new Verdict.Rejected(overload.get()));
            return;
        }
        components.submissionRate.taken(transaction, nowMillis);
        undecided++;
        submissions.add(event);
        checkSubmissions();
    }

    /** Why this peer takes no further transaction like this one now. */
    private Optional<Fault> overload(Transaction transaction, long nowMillis) {
        Payload payload = transaction.body().payload();
        boolean isUrgent = payload instanceof Payload.ChangeMember
                && components.mempool.isUrgent(transaction, components.chain.state(), next());
        if (!components.own.hasRoom(
                components.setup.spec().voting().isOn(), isUrgent || payload instanceof Payload.GoOn)) {
            return Optional.of(Fault.TOO_MANY_UNSETTLED);
        }
        return isUrgent || hasRoom(transaction, nowMillis) || components.mempool.isOutbidBy(transaction)
                ? Optional.empty()
                : Optional.of(Fault.TOO_FAST);
    }

    private boolean hasRoom(Transaction transaction, long nowMillis) {
        long unsentMillis = components.unsentMillis(nowMillis);
        return (components.congestion.hasRoom(components.mempool.bytes(), unsentMillis)
                        || components.congestion.hasShare(components.mempool.roomClaimedBy(transaction), unsentMillis))
                && components.submissionRate.hasRoom(nowMillis);
    }

    /** Submissions that arrive during a check are checked, written and published together. */
    private void checkSubmissions() {
        if (checksOfSubmissions > 0) {
            return;
        }
        for (int from = 0; from < submissions.size(); from += CHECKED_AT_ONCE) {
            List<Event.Submitted> some =
                    List.copyOf(submissions.subList(from, Math.min(submissions.size(), from + CHECKED_AT_ONCE)));
            components.pendingOperations.expect(
                    components.out.compute(new CheckTransactions(
                            some.stream().map(Event.Submitted::transaction).toList())),
                    new PendingOperation.CheckSubmissions(some));
            checksOfSubmissions++;
        }
        submissions.clear();
    }

    void checked(PendingOperation.CheckSubmissions operation, TransactionsChecked outcome) {
        checksOfSubmissions--;
        Iterator<Event.Submitted> checked = operation.submissions().iterator();
        List<PendingOperation.LogSubmissions.Item> worthLogging = new ArrayList<>();
        for (VerifiedTransaction verified : outcome.verified()) {
            Event.Submitted submission = checked.next();
            while (!submission.transaction().equals(verified.transaction())) {
                reportForged(submission);
                submission = checked.next();
            }
            components.chain.remember(verified);
            Verdict verdict = components.mempool.admissible(
                    verified.transaction(), Origin.LOCAL, components.chain.state(), next());
            if (verdict.isAccepted()) {
                worthLogging.add(new PendingOperation.LogSubmissions.Item(submission.token(), verified));
            } else {
                decided(submission.token(), submission.transaction(), verdict);
            }
        }
        checked.forEachRemaining(this::reportForged);
        log(worthLogging);
        checkSubmissions();
    }

    private void reportForged(Event.Submitted submission) {
        components.submissionRate.forged(submission.transaction());
        decided(submission.token(), submission.transaction(), new Verdict.Rejected(Fault.TRANSACTION_FORGED));
    }

    private void log(List<PendingOperation.LogSubmissions.Item> items) {
        if (!items.isEmpty()) {
            List<StoredEntry> entries = new ArrayList<>();
            boolean isRevived = false;
            for (PendingOperation.LogSubmissions.Item item : items) {
                Transaction transaction = item.transaction().transaction();
                entries.add(new StoredEntry.OwnTransaction(transaction));
                isRevived |= components.own.revive(transaction.id());
            }
            if (isRevived || isSaveOwed) {
                isSaveOwed = false;
                entries.add(new StoredEntry.Dropped(components.own.saveDropped()));
            }
            components.pendingOperations.expect(
                    components.out.persist(entries), new PendingOperation.LogSubmissions(items));
        }
    }

    /**
     * Adds persisted submissions to the mempool. Rationale: not earlier, because waiting transactions are announced to
     * every new link and can be mined at any moment.
     */
    void logged(PendingOperation.LogSubmissions operation, long nowMillis) {
        List<Transaction> accepted = new ArrayList<>();
        for (PendingOperation.LogSubmissions.Item item : operation.items()) {
            Transaction transaction = item.transaction().transaction();
            Verdict verdict = components.mempool.submit(item.transaction(), components.chain.state(), next());
            decided(item.submission(), transaction, verdict);
            Optional<Fault> fault = verdict.refusal();
            if (fault.isEmpty()) {
                components.own.revive(transaction.id());
                components.own.add(transaction);
            } else if (fault.get() != Fault.NONCE_USED
                    && components.own.waiting(transaction.id()).isEmpty()) {
                components.own.exclude(transaction, fault.get());
            }
            if (verdict.isAccepted()) {
                accepted.add(transaction);
            }
        }
        components.gossip.publish(accepted, nowMillis, components.out);
    }

    void writeFailed(PendingOperation.LogSubmissions operation, String reason) {
        for (PendingOperation.LogSubmissions.Item item : operation.items()) {
            decided(
                    item.submission(),
                    item.transaction().transaction(),
                    new Verdict.Waiting(Obstacle.STORAGE_FAILED, reason));
        }
    }

    private void decided(Token submission, Transaction transaction, Verdict verdict) {
        undecided--;
        report(submission, transaction, verdict);
    }

    private void report(Token submission, Transaction transaction, Verdict verdict) {
        components.out.report(new Fact.SubmissionSettled(submission, transaction.id(), verdict));
    }

    // ------------------------------------------------------------------ received from links

    /** @return the fault of the link, if any; then none of the received transactions counts as seen */
    Optional<Fault> heard(LinkId from, List<Transaction> received) {
        List<Transaction> unchecked = components.gossip.filterNew(from, received);
        List<Transaction> worthChecking = new ArrayList<>();
        Origin origin = Origin.of(node(from));
        for (Transaction transaction : unchecked) {
            if (components.mempool.contains(transaction.id())) {
                components.gossip.markKnown(transaction.id());
                continue;
            }
            Verdict verdict = components.mempool.admissible(transaction, origin, components.chain.state(), next());
            if (verdict.isAccepted() && unverified + worthChecking.size() < unverifiedMax()) {
                worthChecking.add(transaction);
                continue;
            }
            components.gossip.forget(transaction);
            Optional<Fault> fault = verdict.refusal().filter(wrong -> wrong.blame() != Fault.Blame.NONE);
            if (fault.isPresent()) {
                unchecked.forEach(components.gossip::forget);
                refused(from, transaction, fault.get());
                return fault;
            }
        }
        if (!worthChecking.isEmpty()) {
            components.gossip.declineLarge(from, worthChecking, components.out);
            check(Optional.of(from), worthChecking);
        }
        return Optional.empty();
    }

    private int unverifiedMax() {
        return components.setup.limits().mempool().unverifiedMax();
    }

    private void check(Optional<LinkId> from, List<Transaction> transactions) {
        unverified += transactions.size();
        components.pendingOperations.expect(
                components.out.compute(new CheckTransactions(transactions)),
                new PendingOperation.CheckGossip(from, transactions));
    }

    /** @return the fault of the link that sent them, if one was forged */
    Optional<Fault> checked(PendingOperation.CheckGossip operation, TransactionsChecked outcome, long nowMillis) {
        unverified -= operation.transactions().size();
        checksOfRecovered -= operation.isOurs() ? 1 : 0;
        List<Transaction> accepted = new ArrayList<>();
        Origin origin =
                operation.isOurs() ? Origin.LOCAL : Origin.of(operation.from().flatMap(this::node));
        for (VerifiedTransaction verified : outcome.verified()) {
            Transaction transaction = verified.transaction();
            components.chain.remember(verified);
            Verdict verdict = components.mempool.add(verified, origin, components.chain.state(), next());
            if (verdict.isAccepted()) {
                accepted.add(transaction);
                if (operation.isOurs()) {
                    components.own.add(transaction);
                }
                components.out.report(
                        new Fact.TransactionAccepted(transaction.id(), components.mempool.size(), origin.link()));
            } else {
                components.gossip.forget(transaction);
                if (operation.isOurs()) {
                    components.own.addOutsideMempool(transaction, components.chain);
                }
            }
        }
        if (!accepted.isEmpty()) {
            components.gossip.relay(accepted, nowMillis, components.out);
            operation.from().ifPresent(link -> components.sessions.wasUseful(link, nowMillis));
        }
        for (Transaction forged : outcome.forged()) {
            operation.from().ifPresent(link -> {
                components.gossip.forged(link, forged, components.out);
                refused(link, forged, Fault.TRANSACTION_FORGED);
            });
        }
        return outcome.forged().isEmpty() ? Optional.empty() : Optional.of(Fault.TRANSACTION_FORGED);
    }

    private void refused(LinkId from, Transaction transaction, Fault fault) {
        node(from).ifPresent(node -> components.out.report(new Fact.TransactionRefused(transaction.id(), fault, node)));
    }

    private Optional<NodeId> node(LinkId link) {
        return components.sessions.find(link).map(Session::node);
    }

    // ------------------------------------------------------------------ timers

    /** Also called after every step, when the mempool and the chain agree again. */
    void wake(long nowMillis) {
        OwnTransactions own = components.own;
        boolean isReminderDue = nowMillis >= nextReminderMillis;
        boolean isChanged = own.isSearching() || own.isReviewDue() || isReminderDue;
        if (components.isStorageBroken) {
            isSaveOwed = true;
            own.saveFailed();
        }
        if (own.isSearching()) {
            own.search(components.chain);
        }
        if (own.isReviewDue() || isReminderDue) {
            components.gossip.announceAgain(
                    own.review(components.chain, components.mempool, nowMillis, components.out), components.out);
        }
        for (Transaction removed : components.mempool.takeRemoved()) {
            own.removed(removed, components.chain, components.mempool, nowMillis, components.out);
            if (!components.mempool.contains(removed.id())) {
                components.gossip.forgetRemoved(removed.id());
            }
        }
        Checkpoint checkpoint = components.finality.persisted().last();
        if (isChanged || !checkpoint.equals(lastFinal)) {
            lastFinal = checkpoint;
            own.settle(Settlement.height(components), Settlement.forgottenHeight(components), components.out);
        }
        if (isSaveDue() && nowMillis >= nextSaveMillis) {
            nextSaveMillis = nowMillis + SAVE_DROPPED_MILLIS;
            components.pendingOperations.expect(
                    components.out.persist(List.of(new StoredEntry.Dropped(own.saveDropped()))),
                    new PendingOperation.Housekeeping());
        }
        if (isReminderDue) {
            nextReminderMillis = nowMillis + REMIND_MILLIS;
            components.gossip.announceAgain(
                    own.nextToAnnounce(Gossip.ANNOUNCED_MAX, components.mempool), components.out);
        }
    }

    private boolean isSaveDue() {
        return components.own.isDroppedUnsaved() && !components.isStorageBroken;
    }

    long nextDeadlineMillis() {
        if (components.own.isSearching() || components.own.isReviewDue()) {
            return 0;
        }
        return isSaveDue() ? Math.min(nextSaveMillis, nextReminderMillis) : nextReminderMillis;
    }
}
