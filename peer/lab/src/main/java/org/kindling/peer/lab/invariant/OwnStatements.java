package org.kindling.peer.lab.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.lab.engine.LabDisk;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;

/** What one peer has stated in its own name since its last start, and which part of it is synced to disk. */
final class OwnStatements implements StoredEntry.Cases<OwnStatements> {
    private static final int RECEIVED_KEPT = 256;

    private final NodeId node;
    private final PeerPlan plan;
    private final LabDisk disk;
    private final FrozenChain frozen;
    private final Map<Token, List<StoredEntry>> writing = new HashMap<>();
    private final Set<Hash> blocksOnDisk = new HashSet<>();
    private final Set<Hash> unsyncedBlocks = new HashSet<>();
    /** Own votes that came from other peers, because the disk was replaced since they were signed. */
    private final Set<Vote> votesReceived = new HashSet<>();

    private final Set<Hash> unsyncedTransactions = new HashSet<>();

    /** They need no second write if they are submitted again, as claims are after a restart. A dropped one does. */
    private final Set<Hash> transactionsOnDisk = new HashSet<>();
    /** The same order may be given at two peers, and arrive from the first just before it is submitted here. */
    private final Set<Hash> transactionsReceived = BoundedMap.set(RECEIVED_KEPT);

    private long sequenceOnDisk;
    private LastSigned signedOnDisk;

    OwnStatements(NodeId node, PeerPlan plan, StoredState storedState, LabDisk disk) {
        this.node = node;
        this.plan = plan;
        this.disk = disk;
        this.frozen = disk.frozen();
        this.sequenceOnDisk = storedState.recordSequence();
        this.signedOnDisk = storedState.lastSigned();
        storedState.ownTransactions().forEach(transaction -> transactionsOnDisk.add(transaction.id()));
        storedState.dropped().forEach(dropped -> transactionsOnDisk.remove(dropped.id()));
        storedState.certificates().forEach(certificate -> certificate.votes().forEach(this::received));
        storedState.headers().stream().filter(this::isOwn).forEach(header -> blocksOnDisk.add(header.id()));
    }

    // ------------------------------------------------------------------ state

    void submitted(Transaction transaction) {
        if (!transactionsReceived.contains(transaction.id()) && !transactionsOnDisk.contains(transaction.id())) {
            unsyncedTransactions.add(transaction.id());
        }
    }

    /** Another peer has sent these too, so that they may be relayed like any other transaction. */
    void received(List<Transaction> transactions) {
        for (Transaction transaction : transactions) {
            unsyncedTransactions.remove(transaction.id());
            transactionsReceived.add(transaction.id());
        }
    }

    /** Another peer has sent this header, so that it may be relayed even if this peer made it on an earlier disk. */
    void received(BlockHeader header) {
        if (isOwn(header)) {
            blocksOnDisk.add(header.id());
        }
    }

    void received(Vote vote) {
        if (isOwn(vote)) {
            votesReceived.add(vote);
        }
    }

    void writing(Token token, List<StoredEntry> entries) {
        writing.put(token, entries);
        for (StoredEntry storedEntry : entries) {
            if (storedEntry instanceof StoredEntry.CheckedBlock checked
                    && isOwn(checked.block().header())
                    && !blocksOnDisk.contains(checked.block().id())) {
                unsyncedBlocks.add(checked.block().id());
            }
        }
    }

    void written(Token token) {
        List<StoredEntry> entries = writing.remove(token);
        if (entries != null) {
            entries.forEach(storedEntry -> storedEntry.fold(this));
        }
    }

    @Override
    public OwnStatements checkedBlock(StoredEntry.CheckedBlock storedEntry) {
        if (isOwn(storedEntry.block().header())) {
            blocksOnDisk.add(storedEntry.block().id());
            unsyncedBlocks.remove(storedEntry.block().id());
        }
        return this;
    }

    @Override
    public OwnStatements ownTransaction(StoredEntry.OwnTransaction storedEntry) {
        unsyncedTransactions.remove(storedEntry.transaction().id());
        transactionsOnDisk.add(storedEntry.transaction().id());
        return this;
    }

    @Override
    public OwnStatements proposals(StoredEntry.Proposals storedEntry) {
        return this;
    }

    @Override
    public OwnStatements dropped(StoredEntry.Dropped storedEntry) {
        storedEntry.transactions().forEach(dropped -> transactionsOnDisk.remove(dropped.id()));
        return this;
    }

    @Override
    public OwnStatements recordSequence(StoredEntry.RecordSequence storedEntry) {
        sequenceOnDisk = Math.max(sequenceOnDisk, storedEntry.sequence());
        return this;
    }

    @Override
    public OwnStatements addressBook(StoredEntry.AddressBook storedEntry) {
        return this;
    }

    @Override
    public OwnStatements stateSnapshot(StoredEntry.StateSnapshot storedEntry) {
        return this;
    }

    @Override
    public OwnStatements base(StoredEntry.Fetched storedEntry) {
        return this;
    }

    @Override
    public OwnStatements validatorSigned(StoredEntry.ValidatorSigned storedEntry) {
        signedOnDisk = storedEntry.signed();
        return this;
    }

    @Override
    public OwnStatements finalCheckpoint(StoredEntry.FinalCheckpoint storedEntry) {
        return this;
    }

    @Override
    public OwnStatements oldBlocks(StoredEntry.OldBlocks storedEntry) {
        return this;
    }

    // ------------------------------------------------------------------ checks

    private boolean isOwn(BlockHeader header) {
        return header.producer().equals(plan.rewardTo());
    }

    private boolean isOwn(Vote vote) {
        return vote.validator().equals(plan.validator().publicKey());
    }

    Optional<String> tooEarly(BlockHeader header) {
        return isOwn(header)
                        && !blocksOnDisk.contains(header.id())
                        && frozen.find(header.id()).isEmpty()
                ? Optional.of("sends its own " + header + " before it is on disk")
                : Optional.empty();
    }

    /** @param id of a block or a transaction */
    Optional<String> tooEarly(Hash id) {
        return unsyncedTransactions.contains(id) || unsyncedBlocks.contains(id)
                ? Optional.of("sends its own " + id.shortHex() + " before it is on disk")
                : Optional.empty();
    }

    Optional<String> tooEarly(Vote vote) {
        return isOwn(vote) && !votesReceived.contains(vote) && !signedOnDisk.covers(vote.content())
                ? Optional.of("sends its " + vote + " before its signature is recorded on disk")
                : Optional.empty();
    }

    /** A peer assembles a certificate from its stored blocks, too, whose votes may be those of an earlier disk. */
    Optional<String> tooEarlyInCertificate(Vote vote) {
        return tooEarly(vote).filter(violation -> !disk.hasInBlock(vote));
    }

    Optional<String> tooEarly(PeerRecord record) {
        return record.sequence() > sequenceOnDisk && record.nodeId().equals(node)
                ? Optional.of(
                        "sends its record with sequence " + record.sequence() + ", but the disk has " + sequenceOnDisk)
                : Optional.empty();
    }
}
