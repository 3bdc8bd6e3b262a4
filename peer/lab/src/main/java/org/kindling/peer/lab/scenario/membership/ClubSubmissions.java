package org.kindling.peer.lab.scenario.membership;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.peer.boundary.DropReason;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.state.PayloadRules;
import org.kindling.peer.lab.engine.InvariantViolation;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** Submits the transactions of a club, and follows each acknowledged one to its end. */
final class ClubSubmissions implements StepListener {
    /** More than a mempool takes of one sender. */
    static final int MANY_RECORDS = 200;

    static final int RECORDS_AT_ONCE = 50;

    private static final int BATCH_SLOTS = 4;
    private static final Height EXPIRY = Height.of(100_000);
    private static final Set<Fault> NO_ROOM = Set.of(Fault.MEMPOOL_FULL, Fault.TOO_FAST);

    private final Simulation simulation;
    private final NetworkSpec spec;
    private final PayloadRules rules;
    private final Map<Hash, Transaction> submitted = new LinkedHashMap<>();
    private final List<Transaction> unfollowed = new ArrayList<>();
    private final List<Acknowledged> open = new ArrayList<>();
    private final Set<Hash> finalIds = new HashSet<>();
    private final Set<Hash> trulyDropped = new HashSet<>();
    private Height read = Height.GENESIS;
    private long acknowledged;

    /** @param disks how often the disk of the machine had been replaced */
    private record Acknowledged(Transaction transaction, LabPeer machine, int disks) {}

    ClubSubmissions(Simulation simulation, NetworkSpec spec) {
        this.simulation = simulation;
        this.spec = spec;
        this.rules = new PayloadRules(spec);
    }

    void submit(LabPeer machine, KeyPair sender, long nonce, Payload payload) {
        submit(machine, sender, nonce, payload, EXPIRY);
    }

    private void submit(LabPeer machine, KeyPair sender, long nonce, Payload payload, Height expiry) {
        Transaction transaction = new TransactionBody(
                        spec.id(), spec.rulesId(), sender.publicKey(), nonce, Amount.ZERO, expiry, payload)
                .sign(sender);
        submitted.put(transaction.id(), transaction);
        simulation.submit(machine, transaction);
    }

    /** For a transaction that only the audit judges. It can be the rival of another. */
    void submitUnfollowed(LabPeer machine, Transaction transaction) {
        unfollowed.add(transaction);
        simulation.submit(machine, transaction);
    }

    /** Submits records with consecutive nonces, and waits for a few blocks between batches. */
    void write(LabPeer machine, KeyPair sender, long firstNonce, int records) {
        for (int i = 0; i < records; i++) {
            if (i > 0 && i % RECORDS_AT_ONCE == 0) {
                simulation.run(Slots.of(BATCH_SLOTS));
            }
            submit(machine, sender, firstNonce + i, newRecord());
        }
    }

    /** Without fees, the transaction that expires earlier wins. */
    void replace(LabPeer machine, KeyPair sender, long nonce) {
        submit(machine, sender, nonce, newRecord(), Height.of(EXPIRY.value() - 1));
    }

    private Payload newRecord() {
        return new Payload.Inscription(Bytes.wrap(
                ByteBuffer.allocate(Integer.BYTES).putInt(submitted.size()).array()));
    }

    @Override
    public void reported(ObservedStep observedStep, Fact fact) {
        if (fact instanceof Fact.SubmissionSettled settled && submitted.containsKey(settled.transaction())) {
            settled(observedStep.peer(), settled);
        } else if (fact instanceof Fact.SubmissionDropped dropped && submitted.containsKey(dropped.transaction())) {
            if (isTrue(dropped.why(), submitted.get(dropped.transaction()), LabClub.view(observedStep.peer()))) {
                trulyDropped.add(dropped.transaction());
            }
        }
    }

    private boolean isTrue(DropReason reason, Transaction transaction, PeerView ledger) {
        TransactionBody body = transaction.body();
        return switch (reason.fault()) {
            case NONCE_USED ->
                body.nonce() < ledger.account(transaction.sender()).nonce();
            case CONFLICTING_TRANSACTION ->
                Stream.concat(submitted.values().stream(), unfollowed.stream())
                        .map(Transaction::body)
                        .anyMatch(other -> other.sender().equals(body.sender())
                                && other.nonce() == body.nonce()
                                && body.expiry().isAbove(other.expiry()));
            case QUOTA_USED_UP -> ledger.freeBytes(body.sender()).orElse(Long.MAX_VALUE) < transaction.sizeBytes();
            default ->
                rules.fault(ledger::account, transaction, ledger.head().height().next())
                        .isPresent();
        };
    }

    private void settled(LabPeer machine, Fact.SubmissionSettled settled) {
        Transaction transaction = Objects.requireNonNull(submitted.get(settled.transaction()));
        if (settled.verdict().isAccepted()) {
            open.add(new Acknowledged(transaction, machine, machine.disk().replacements()));
            acknowledged++;
        } else if (Payloads.decision(transaction).isPresent()
                && settled.verdict().refusal().filter(NO_ROOM::contains).isPresent()) {
            throw new InvariantViolation(
                    "a decision always fits", settled.verdict().toString(), machine, simulation, null);
        }
    }

    long acknowledged() {
        return acknowledged;
    }

    /**
     * The first acknowledged transaction that is neither final nor dropped for a true reason. It may wait if it lacks
     * an earlier nonce, and is excused if its machine has lost its disk or may not link.
     */
    Optional<String> firstUnsettled(PeerView ledger, Predicate<LabPeer> mayLink) {
        for (; ledger.finality().lastHeight().isAbove(read); read = read.next()) {
            Block block = ledger.headerAt(read.next())
                    .flatMap(header -> ledger.block(header.id()))
                    .orElseThrow();
            block.transactions().forEach(transaction -> finalIds.add(transaction.id()));
        }
        open.removeIf(one -> finalIds.contains(one.transaction().id())
                || one.machine().disk().replacements() > one.disks());
        for (Acknowledged one : List.copyOf(open)) {
            Optional<String> fault = mayLink.test(one.machine()) ? fault(one, ledger) : Optional.empty();
            if (fault.isPresent()) {
                TransactionBody body = one.transaction().body();
                return Optional.of(one.machine() + " has acknowledged a "
                        + body.payload().getClass().getSimpleName() + " with nonce " + body.nonce() + ", which "
                        + fault.get());
            }
        }
        return Optional.empty();
    }

    private Optional<String> fault(Acknowledged one, PeerView ledger) {
        Transaction transaction = one.transaction();
        long nonce = transaction.body().nonce();
        long next = ledger.account(transaction.sender()).nonce();
        Optional<DropReason> dropped = LabClub.view(one.machine()).dropReason(transaction.id());
        if (dropped.isEmpty()) {
            boolean isWaiting =
                    LabClub.view(one.machine()).waiting(transaction.id()).isPresent();
            return nonce > next && isWaiting ? Optional.empty() : Optional.of("is neither final nor dropped");
        }
        boolean isTrue =
                dropped.get().fault() == Fault.NONCE_USED ? nonce < next : trulyDropped.contains(transaction.id());
        if (isTrue) {
            open.remove(one);
        }
        return isTrue
                ? Optional.empty()
                : Optional.of(
                        "is dropped although it is valid: " + dropped.get().text());
    }
}
