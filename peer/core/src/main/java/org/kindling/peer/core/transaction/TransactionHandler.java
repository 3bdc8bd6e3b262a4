package org.kindling.peer.core.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.mempool.Origin;
import org.kindling.peer.core.operation.PendingOperation;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.peer.core.validation.CheckTransactions;
import org.kindling.peer.core.validation.CheckTransactions.TransactionsChecked;
import org.kindling.peer.core.validation.VerifiedTransaction;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

/** Processes transactions of links and of earlier runs: cheap checks, signature check on a worker, mempool, mesh. */
public final class TransactionHandler {
    private final Chain chain;
    private final Mempool mempool;
    private final OwnTransactions own;
    private final Gossip gossip;
    private final Sessions sessions;
    private final PendingOperations operations;
    private final Outbox out;

    private int unverified;
    /** Checks of own transactions that were not submitted in this run. */
    private int checksOfRecovered;

    private final int unverifiedMax;

    public TransactionHandler(
            Limits.Mempool limits,
            Chain chain,
            Mempool mempool,
            OwnTransactions own,
            Gossip gossip,
            Sessions sessions,
            PendingOperations operations,
            Outbox out) {
        this.chain = chain;
        this.mempool = mempool;
        this.own = own;
        this.gossip = gossip;
        this.sessions = sessions;
        this.operations = operations;
        this.out = out;
        this.unverifiedMax = limits.unverifiedMax();
    }

    /** Continues to follow the acknowledged submissions of earlier runs. */
    public void restore(StoredState storedState) {

        own.restoreDropped(storedState.dropped());
        recovered(storedState.ownTransactions().stream()
                .filter(transaction -> own.dropped(transaction.id()).isEmpty())
                .toList());
    }

    /** Follows own transactions that need not be written, and adds them to the mempool unless their nonce is used. */
    public void recovered(List<Transaction> transactions) {
        List<Transaction> open = new ArrayList<>();
        for (Transaction transaction : transactions) {
            own.revive(transaction.id());
            if (OwnTransactions.isNonceUsed(transaction, chain)) {
                own.addOutsideMempool(transaction, chain);
            } else {
                open.add(transaction);
            }
        }
        if (!open.isEmpty()) {
            checksOfRecovered++;
            check(Optional.empty(), open);
        }
    }

    /** @return the fault of the link, if any; then none of the received transactions counts as seen */
    public Optional<Fault> received(LinkId from, List<Transaction> received) {
        List<Transaction> unchecked = gossip.filterNew(from, received);
        List<Transaction> worthChecking = new ArrayList<>();
        Origin origin = Origin.of(node(from));
        for (Transaction transaction : unchecked) {
            if (mempool.contains(transaction.id())) {
                gossip.markKnown(transaction.id());
                continue;
            }
            Verdict verdict = mempool.admissible(transaction, origin, chain.stateNow(), next());
            if (verdict.isAccepted() && unverified + worthChecking.size() < unverifiedMax) {
                worthChecking.add(transaction);
                continue;
            }
            gossip.forget(transaction);
            Optional<Fault> fault = verdict.refusal().filter(wrong -> wrong.blame() != Fault.Blame.NONE);
            if (fault.isPresent()) {
                unchecked.forEach(gossip::forget);
                refused(from, transaction, fault.get());
                return fault;
            }
        }
        if (!worthChecking.isEmpty()) {
            gossip.declineLarge(from, worthChecking, out);
            check(Optional.of(from), worthChecking);
        }
        return Optional.empty();
    }

    private void check(Optional<LinkId> from, List<Transaction> transactions) {
        unverified += transactions.size();
        operations.expect(
                out.compute(new CheckTransactions(transactions)), new PendingOperation.CheckGossip(from, transactions));
    }

    /** @return the fault of the link that sent them, if one was forged */
    public Optional<Fault> checked(
            PendingOperation.CheckGossip operation, TransactionsChecked outcome, long nowMillis) {
        unverified -= operation.transactions().size();
        checksOfRecovered -= operation.isOurs() ? 1 : 0;
        List<Transaction> accepted = new ArrayList<>();
        Origin origin =
                operation.isOurs() ? Origin.LOCAL : Origin.of(operation.from().flatMap(this::node));
        for (VerifiedTransaction verified : outcome.verified()) {
            Transaction transaction = verified.transaction();
            chain.remember(verified);
            Verdict verdict = mempool.add(verified, origin, chain.stateNow(), next());
            if (verdict.isAccepted()) {
                accepted.add(transaction);
                if (operation.isOurs()) {
                    own.add(transaction);
                }
                out.report(new Fact.TransactionAccepted(transaction.id(), mempool.size(), origin.link()));
            } else {
                gossip.forget(transaction);
                if (operation.isOurs()) {
                    own.addOutsideMempool(transaction, chain);
                }
            }
        }
        if (!accepted.isEmpty()) {
            gossip.relay(accepted, nowMillis, out);
            operation.from().ifPresent(link -> sessions.wasUseful(link, nowMillis));
        }
        for (Transaction forged : outcome.forged()) {
            operation.from().ifPresent(link -> {
                gossip.forged(link, forged, out);
                refused(link, forged, Fault.TRANSACTION_FORGED);
            });
        }
        return outcome.forged().isEmpty() ? Optional.empty() : Optional.of(Fault.TRANSACTION_FORGED);
    }

    private void refused(LinkId from, Transaction transaction, Fault fault) {
        node(from).ifPresent(node -> out.report(new Fact.TransactionRefused(transaction.id(), fault, node)));
    }

    private Optional<NodeId> node(LinkId link) {
        return sessions.find(link).map(Session::node);
    }

    private Height next() {
        return chain.height().next();
    }

    /** Whether an own transaction is on its way to the mempool, so that the next nonce is not known yet. */
    public boolean isCheckingOwn() {
        return checksOfRecovered > 0;
    }
}
