package org.kindling.peer.core.mempool;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.LedgerTransition;
import org.kindling.peer.core.chain.trie.Salts;
import org.kindling.peer.core.consensus.Templates;
import org.kindling.peer.core.consensus.Templates.Template;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.peer.core.consensus.pow.WorkNetwork;
import org.kindling.protocol.Fault;
import org.kindling.protocol.InvariantBroken;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleChangeCodec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionList;
import org.kindling.protocol.ledger.TwoVotes;
import org.kindling.protocol.ledger.Vote;

/** Builds block templates on the best chain from the mempool. */
public final class BlockTemplates implements Templates {
    private final NetworkSpec spec;
    private final Chain chain;
    private final Mempool mempool;
    private final IntSupplier bytesMax;
    private final Supplier<Collection<Vote>> votes;
    private final Supplier<List<TwoVotes>> guilt;
    private final Supplier<Optional<RuleChange>> ruleChange;
    private final IntSupplier minedVersion;
    private final LedgerTransition transition;
    private Optional<Address> omitted = Optional.empty();

    /** Templates that never change the rules. */
    public BlockTemplates(
            NetworkSpec spec,
            Chain chain,
            Mempool mempool,
            IntSupplier bytesMax,
            Supplier<Collection<Vote>> votes,
            Supplier<List<TwoVotes>> guilt) {
        this(spec, chain, mempool, bytesMax, votes, guilt, Optional::empty, () -> 0);
    }

    /**
     * @param bytesMax upper bound for the size of the transactions in a block
     * @param votes correctly signed votes that a block may include
     * @param guilt proofs that a block on the head may include
     * @param ruleChange a change that is due on the head
     * @param minedVersion the version that miners have decided on at the head; 0 for none
     */
    public BlockTemplates(
            NetworkSpec spec,
            Chain chain,
            Mempool mempool,
            IntSupplier bytesMax,
            Supplier<Collection<Vote>> votes,
            Supplier<List<TwoVotes>> guilt,
            Supplier<Optional<RuleChange>> ruleChange,
            IntSupplier minedVersion) {
        this.minedVersion = minedVersion;
        this.spec = spec;
        this.chain = chain;
        this.mempool = mempool;
        this.bytesMax = bytesMax;
        this.votes = votes;
        this.guilt = guilt;
        this.ruleChange = ruleChange;
        this.transition = new LedgerTransition(spec);
    }

    /** Leaves the transactions of this account out of further templates; for demonstrations. */
    public void omit(Optional<Address> sender) {
        omitted = sender;
    }

    @Override
    public Hash head() {
        return chain.headHeader().id();
    }

    @Override
    public long changes() {
        return mempool.changes();
    }

    @Override
    public long aheadMillisMax() {
        return chain.futureMillisMax();
    }

    @Override
    public Template next(Address producer, long timeMillis) {
        BlockHeader parent = chain.headHeader();
        Height height = parent.height().next();
        long time = Math.max(blockTime(timeMillis), earliestAfter(parent));
        BlockVotes blockVotes = votesFor(parent, time);
        int changesLeft =
                chain.votesInBlocks().changesLeft() - blockVotes.guilt().size();
        ActiveRules earlier = ActiveRules.of(chain.state());
        ActiveRules active =
                blockVotes.ruleChange().map(earlier::after).orElseGet(() -> earlier.mined(minedVersion.getAsInt()));
        int room = Block.BYTES_MAX - (blockVotes.ruleChange().isPresent() ? RuleChangeCodec.BYTES_MAX : 0);
        Optional<Salts> salts = chain.state().salts();
        if (salts.isPresent()) {
            room = Math.min(room, chain.state().blockBytesMax()) - Salts.BYTES_MAX;
        }
        List<Transaction> selected = mempool.select(
                active.opened(spec, active.storedIn(chain.state()), time),
                height,
                Math.min(room, bytesMax.getAsInt()),
                changesLeft,
                omitted);
        TransactionList chosen =
                TransactionList.of(salts.map(own -> own.addTo(selected)).orElse(selected));
        LedgerState after = transition
                .apply(
                        chain.ledgerState(),
                        new LedgerTransition.Content(
                                height,
                                parent.id(),
                                time,
                                producer,
                                chosen,
                                blockVotes,
                                active.rules().version()))
                .fold(state -> state, BlockTemplates::invalidTemplate);
        BlockHeader.Fields fields = new BlockHeader.Fields(
                active.rules().version(),
                height,
                parent.id(),
                time,
                chosen.root(),
                chosen.size(),
                after.accounts().root(),
                chain.historyRootForNext(),
                producer,
                blankSeal(parent),
                transition.ballot(blockVotes, after));
        chain.making(fields, after);
        boolean hasClockSteps = !spec.voting().isOn() && Feature.CLOCK.isIn(active.rules());
        return new Template(
                fields, chosen, blockVotes, hasClockSteps ? ActiveRules.nextStep(spec, time) : expiryOf(time));
    }

    private static LedgerState invalidTemplate(Fault fault) {
        throw new InvariantBroken("invalid block template: " + fault);
    }

    /** With voting, each slot has at most one block per branch. */
    private long earliestAfter(BlockHeader parent) {
        return spec.voting().isOn()
                ? spec.beginOf(spec.slotAt(parent.timeMillis()).plus(1))
                : parent.timeMillis() + 1;
    }

    /**
     * Moves a block found after the votes for its checkpoint to the next slot. Rationale: it would lose against the
     * block that got the votes.
     */
    private long blockTime(long timeMillis) {
        return timeMillis < expiryOf(timeMillis)
                ? timeMillis
                : spec.beginOf(spec.slotAt(timeMillis).plus(1));
    }

    /** Expiry of a template: the votes that a block may include depend on its slot. */
    private long expiryOf(long timeMillis) {
        if (!spec.voting().isOn()) {
            return Long.MAX_VALUE;
        }
        Slot slot = spec.slotAt(timeMillis);
        boolean isCheckpoint = slot.value() % spec.voting().checkpointSlots() == 0;
        return switch (ConsensusKind.of(spec)) {
            case PROOF_OF_WORK -> isCheckpoint ? VotingRules.votedAtMillis(spec, slot) : spec.beginOf(slot.plus(1));
            case STAKE -> spec.beginOf(slot.plus(1));
        };
    }

    private BlockVotes votesFor(BlockHeader parent, long timeMillis) {
        if (!spec.voting().isOn()) {
            return BlockVotes.NONE;
        }
        BranchFinality headVotes = chain.votesInBlocks();
        List<TwoVotes> proofs =
                guilt.get().stream().limit(headVotes.changesLeft()).toList();
        return new BlockVotes(
                headVotes.choose(spec.slotAt(timeMillis), parent.id(), votes.get()), proofs, ruleChange.get());
    }

    private Seal blankSeal(BlockHeader parent) {
        return switch (ConsensusKind.of(spec)) {
            case PROOF_OF_WORK ->
                new Seal.Work(WorkNetwork.retarget(spec).targetAfter(parent).bits(), 0);
            case STAKE -> new Seal.Work(0, 0);
        };
    }
}
