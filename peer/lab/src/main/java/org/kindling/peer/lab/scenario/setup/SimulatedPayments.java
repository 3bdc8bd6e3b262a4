package org.kindling.peer.lab.scenario.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * A payment load: each account pays through one peer and counts the transactions that were acknowledged.
 *
 * <p>Each account has one peer and one pending payment at most. Rationale: then the nonce of each account must in the
 * end equal the number of its acknowledged transactions.
 */
public final class SimulatedPayments implements StepListener {
    private static final long FEE_MAX = 10;
    private static final Height EXPIRY = Height.of(100_000);

    private static final class Payer {
        private final KeyPair key;
        private final LabPeer peer;
        private long acknowledged;
        private @Nullable Hash pending;

        Payer(KeyPair key, LabPeer peer) {
            this.key = key;
            this.peer = peer;
        }
    }

    private final Simulation simulation;
    private final NetworkSpec spec;
    private final NetworkId network;
    private final SplittableRandom random;
    private final List<Payer> payers = new ArrayList<>();
    private final Map<Integer, Payer> byPeer = new TreeMap<>();
    private boolean isPaying;

    public SimulatedPayments(Simulation simulation, NetworkSpec spec) {
        this.simulation = simulation;
        this.spec = spec;
        this.network = spec.id();
        this.random = simulation.random().stream("payments");
    }

    public void add(KeyPair key, LabPeer peer) {
        Payer payer = new Payer(key, peer);
        payers.add(payer);
        byPeer.put(peer.index(), payer);
    }

    public void start() {
        isPaying = true;
    }

    public void stop() {
        isPaying = false;
    }

    /** Sends one payment from a random account, unless it has one pending or its peer is stopped. */
    public void payOnce() {
        pay(payers.get(random.nextInt(payers.size())));
    }

    /** Sends one payment from each such account. */
    public void payAllAtOnce() {
        payers.forEach(this::pay);
    }

    private void pay(Payer payer) {
        Payer payee = payers.get(random.nextInt(payers.size()));
        if (isPaying && payer.pending == null && payer.peer.isAlive()) {
            Transaction transaction = transfer(payer, payee);
            payer.pending = transaction.id();
            simulation.submit(payer.peer, transaction);
        }
    }

    /**
     * Submits a transaction with this payload from the account of this peer.
     *
     * @return whether it was submitted: not if the account has one pending or the peer is stopped
     */
    public boolean submit(LabPeer peer, Payload payload) {
        Payer payer = byPeer.get(peer.index());
        if (payer == null || payer.pending != null || !peer.isAlive()) {
            return false;
        }
        Transaction transaction = new TransactionBody(
                        network,
                        spec.rulesId(),
                        payer.key.publicKey(),
                        payer.acknowledged,
                        Amount.of(FEE_MAX),
                        EXPIRY,
                        payload)
                .sign(payer.key);
        payer.pending = transaction.id();
        simulation.submit(peer, transaction);
        return true;
    }

    private Transaction transfer(Payer payer, Payer payee) {
        return new TransactionBody(
                        network,
                        spec.rulesId(),
                        payer.key.publicKey(),
                        payer.acknowledged,
                        Amount.of(1 + random.nextLong(FEE_MAX)),
                        EXPIRY,
                        Payload.Transfer.to(Address.of(payee.key.publicKey()), Amount.of(1 + random.nextInt(1_000))))
                .sign(payer.key);
    }

    // ------------------------------------------------------------------ acknowledgements

    @Override
    public void reported(ObservedStep observedStep, Fact fact) {
        if (fact instanceof Fact.SubmissionSettled settled) {
            settle(byPeer.get(observedStep.peer().index()), settled);
        }
    }

    private void settle(@Nullable Payer payer, Fact.SubmissionSettled settled) {
        if (payer == null || !settled.transaction().equals(payer.pending)) {
            return;
        }
        payer.pending = null;
        if (settled.verdict().isAccepted()) {
            payer.acknowledged++;
        }
    }

    /** Whether its payer still waits for the answer. */
    public boolean isPending(Transaction payment) {
        return payers.stream().anyMatch(payer -> payment.id().equals(payer.pending));
    }

    /** After a crash the pending payment counts as acknowledged if it reached the disk, and as never sent otherwise. */
    @Override
    public void started(LabPeer peer) {
        Payer payer = byPeer.get(peer.index());
        if (payer == null || payer.pending == null) {
            return;
        }
        Hash pending = payer.pending;
        payer.pending = null;
        if (peer.disk().storedState().ownTransactions().stream()
                .anyMatch(transaction -> transaction.id().equals(pending))) {
            payer.acknowledged++;
        }
    }

    // ------------------------------------------------------------------ comparison with the ledger

    /** Describes the first account of a running peer that lacks an acknowledged transaction in the ledger. */
    public Optional<String> firstMissing(PeerView view) {
        return first(view, (payer, included) -> payer.peer.isAlive() && included < payer.acknowledged);
    }

    /** Describes the first account that has more transactions in the ledger than were acknowledged. */
    public Optional<String> firstSurplus(PeerView view) {
        return first(view, (payer, included) -> payer.pending == null && included > payer.acknowledged);
    }

    private Optional<String> first(PeerView view, BiPredicate<Payer, Long> isWrong) {
        for (Payer payer : payers) {
            long included = view.account(Address.of(payer.key.publicKey())).nonce();
            if (isWrong.test(payer, included)) {
                return Optional.of("the account at peer " + payer.peer.index() + " has " + payer.acknowledged
                        + " acknowledged transactions, the ledger has " + included);
            }
        }
        return Optional.empty();
    }

    /** Acknowledged transactions of all accounts so far. */
    public long acknowledged() {
        return payers.stream().mapToLong(payer -> payer.acknowledged).sum();
    }
}
