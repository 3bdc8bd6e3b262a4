package org.kindling.peer.core;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Event;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.StoredEntry;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.Verdict.Waiting.Obstacle;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.validation.CheckTransactions;
import org.kindling.peer.core.validation.CheckTransactions.TransactionsChecked;
import org.kindling.peer.core.validation.VerifiedTransaction;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

/**
 * Processes transactions from arrival to relay: cheap checks, signature check on a worker, mempool, mesh.
 *
 * <p>A transaction submitted here is on disk before it is acknowledged or sent to any link (INV-001).
 */
final class TransactionHandler {
    private static final long REMIND_MILLIS = 10_000;
    private static final int CHECKED_AT_ONCE = 256;

    private final PeerComponents components;
    /** Submissions that wait for the check of earlier ones. */
    private final List<Event.Submitted> submissions = new ArrayList<>();

    private int checksOfSubmissions;
    private int unverified;
    private long nextReminderMillis;

    TransactionHandler(PeerComponents components, long nowMillis) {
        this.components = components;
        this.nextReminderMillis = nowMillis + REMIND_MILLIS;
    }

    private Height next() {
        return components.chain.height().next();
    }

    // ------------------------------------------------------------------ submitted here

    /** Restores acknowledged submissions of earlier runs to the mempool, unless a block includes them. */
    void recovered(List<Transaction> transactions) {
        if (!transactions.isEmpty()) {
            check(Optional.empty(), transactions);
        }
    }

    void submitted(Event.Submitted event, long nowMillis) {
        Transaction transaction = event.transaction();
        if (components.mempool.contains(transaction.id())) {
            report(event.token(), transaction, Verdict.ALREADY_KNOWN);
            return;
        }
        Verdict verdict = components.isStorageBroken
                ? new Verdict.Waiting(Obstacle.STORAGE_REFUSES)
                : components.mempool.submittable(transaction, components.chain.state(), next());
        if (!verdict.isAccepted()) {
            report(event.token(), transaction, verdict);
        } else if (hasRoom(nowMillis) || components.mempool.isOutbidBy(transaction)) {
            components.submissionRate.taken(transaction, nowMillis);
            submissions.add(event);
            checkSubmissions();
        } else {
            report(event.token(), transaction, new Verdict.Rejected(Fault.TOO_FAST));
        }
    }

    private boolean hasRoom(long nowMillis) {
        return components.congestion.hasRoom(components.mempool.bytes(), components.unsentMillis(nowMillis))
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
            Verdict verdict = components.mempool.admissible(verified.transaction(), components.chain.state(), next());
            if (verdict.isAccepted()) {
                worthLogging.add(new PendingOperation.LogSubmissions.Item(submission.token(), verified));
            } else {
                report(submission.token(), submission.transaction(), verdict);
            }
        }
        checked.forEachRemaining(this::reportForged);
        log(worthLogging);
        checkSubmissions();
    }

    private void reportForged(Event.Submitted submission) {
        components.submissionRate.forged(submission.transaction());
        report(submission.token(), submission.transaction(), new Verdict.Rejected(Fault.TRANSACTION_FORGED));
    }

    private void log(List<PendingOperation.LogSubmissions.Item> items) {
        if (!items.isEmpty()) {
            List<StoredEntry> entries = new ArrayList<>();
            items.forEach(item -> entries.add(
                    new StoredEntry.OwnTransaction(item.transaction().transaction())));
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
            Verdict verdict = components.mempool.add(item.transaction(), components.chain.state(), next());
            report(item.submission(), transaction, verdict);
            if (verdict.isAccepted()) {
                components.own.add(transaction);
                accepted.add(transaction);
            }
        }
        components.gossip.publish(accepted, nowMillis, components.out);
    }

    void writeFailed(PendingOperation.LogSubmissions operation, String reason) {
        for (PendingOperation.LogSubmissions.Item item : operation.items()) {
            report(
                    item.submission(),
                    item.transaction().transaction(),
                    new Verdict.Waiting(Obstacle.STORAGE_FAILED, reason));
        }
    }

    private void report(Token submission, Transaction transaction, Verdict verdict) {
        components.out.report(new Fact.SubmissionSettled(submission, transaction.id(), verdict));
    }

    // ------------------------------------------------------------------ received from links

    /** @return the fault of the link, if any; then none of the received transactions counts as seen */
    Optional<Fault> heard(LinkId from, List<Transaction> received) {
        List<Transaction> unchecked = components.gossip.filterNew(from, received);
        List<Transaction> worthChecking = new ArrayList<>();
        for (Transaction transaction : unchecked) {
            if (components.mempool.contains(transaction.id())) {
                components.gossip.markKnown(transaction.id());
                continue;
            }
            Verdict verdict = components.mempool.admissible(transaction, components.chain.state(), next());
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
        List<Transaction> accepted = new ArrayList<>();
        for (VerifiedTransaction verified : outcome.verified()) {
            Transaction transaction = verified.transaction();
            components.chain.remember(verified);
            Verdict verdict = components.mempool.add(verified, components.chain.state(), next());
            if (verdict.isAccepted()) {
                accepted.add(transaction);
                if (operation.isOurs()) {
                    components.own.add(transaction);
                }
                components.out.report(new Fact.TransactionAccepted(
                        transaction.id(),
                        components.mempool.size(),
                        operation.from().flatMap(this::node)));
            } else {
                components.gossip.forget(transaction);
                if (operation.isOurs()) {
                    components.own.notRestored(transaction, verdict, components.chain.state(), next());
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

    void wake(long nowMillis) {
        if (nowMillis < nextReminderMillis) {
            return;
        }
        nextReminderMillis = nowMillis + REMIND_MILLIS;
        components.own.readmitAll(components.mempool, components.chain.state(), next(), components.out);
        components.gossip.announceAgain(
                components.own.nextToAnnounce(Gossip.ANNOUNCED_MAX, components.mempool), components.out);
    }

    long nextDeadlineMillis() {
        return nextReminderMillis;
    }
}
