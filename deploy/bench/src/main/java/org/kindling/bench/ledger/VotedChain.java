package org.kindling.bench.ledger;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.body.BlockOutcome;
import org.kindling.peer.core.chain.body.Unverified;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.LedgerTransition;
import org.kindling.peer.core.consensus.Templates.Template;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.stake.ProposerOrder;
import org.kindling.peer.core.mempool.BlockTemplates;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.mempool.Origin;
import org.kindling.peer.core.validation.CheckTransactions;
import org.kindling.peer.core.validation.CheckTransactions.TransactionsChecked;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.Check;
import org.kindling.protocol.InvariantBroken;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionList;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;

/**
 * Builds a valid chain of validators with the ledger and the files of a running peer, but without waiting for the
 * slots.
 */
final class VotedChain {
    private static final long SLOT_MILLIS = 1_000;

    /** Blocks that are written with one sync. */
    private static final int BATCH = 128;

    /** The block that ends a rest, and two with the votes for it. */
    static final int BLOCKS_A_REST = 3;

    private static final List<KeyPair> VALIDATORS = Stream.of("one", "other")
            .map(name -> KeyPair.fromSeed(
                    Hash.sha256(name.getBytes(StandardCharsets.UTF_8)).bytes()))
            .sorted(Comparator.comparing(KeyPair::publicKey))
            .toList();

    private final NetworkSpec spec;
    private final List<KeyPair> validators;
    private final Store store;
    private final Chain chain;
    private final Mempool mempool;
    private final BlockTemplates templates;
    private final Outbox outbox = new Outbox();
    private final List<Block> unwritten = new ArrayList<>();
    private List<Vote> votes = List.of();

    /** @param store empty */
    VotedChain(NetworkSpec spec, Store store) throws IOException {
        this(spec, VALIDATORS, store);
    }

    /** @param validators the founders of the network */
    VotedChain(NetworkSpec spec, List<KeyPair> validators, Store store) throws IOException {
        this.spec = spec;
        this.validators = validators;
        this.store = store;
        this.chain = new Chain(spec, Limits.standard(), store.archive(), store.storedState());
        this.mempool = new Mempool(spec, Limits.standard().mempool());
        this.templates = new BlockTemplates(spec, chain, mempool, () -> Block.BYTES_MAX, () -> votes, List::of);
    }

    /** A network that began this many slots before this time. */
    static NetworkSpec spec(long slots, long nowMillis) {
        return spec(slots, nowMillis, List.of());
    }

    static NetworkSpec spec(long slots, long nowMillis, List<NetworkSpec.Allocation> allocations) {
        List<Voting.Founder> founders = VALIDATORS.stream()
                .map(key -> new Voting.Founder(key.publicKey(), Amount.of(1_000)))
                .toList();
        return new NetworkSpec(
                "bench",
                nowMillis - (slots + 1) * SLOT_MILLIS,
                "bench",
                1,
                new NetworkSpec.Rules.Stake(),
                Amount.of(50),
                Amount.of(1),
                allocations,
                new Voting(SLOT_MILLIS, 1, Voting.Stall.WAIT, Voting.Staking.SIMPLE, founders));
    }

    /**
     * Adds and writes blocks.
     *
     * @param isStalled only one validator votes, so that nothing becomes final
     */
    void grow(int blocks, boolean isStalled) throws IOException {
        for (int made = 1; made <= blocks; made++) {
            addAndVote(Slot.of(chain.height().value() + 1), List.of(), isStalled ? 1 : validators.size());
            if (unwritten.size() == BATCH || made == blocks) {
                write();
            }
        }
    }

    /**
     * Ends a rest: adds a block with these transactions, without checking signatures, and those that make it final.
     */
    void wake(Slot slot, List<Transaction> transactions) throws IOException {
        for (int i = 0; i < BLOCKS_A_REST; i++) {
            addAndVote(slot.plus(i), i == 0 ? transactions : List.of(), validators.size());
        }
        if (unwritten.size() >= BATCH) {
            write();
        }
    }

    private void addAndVote(Slot slot, List<Transaction> transactions, int voters) {
        add(next(slot, transactions));
        Vote.Content content = new Vote.Content(
                spec.id(),
                spec.rulesId(),
                chain.votesInBlocks().justified(),
                chain.checkpoints().at(slot));
        votes = validators.stream().limit(voters).map(content::sign).toList();
    }

    /** Writes all blocks, and what lets a peer with this directory go on as one of the validators. */
    void handOver() throws IOException {
        write();
        certify();
        Vote.Content last = votes.get(0).content();
        store.persist(List.of(new StoredEntry.ValidatorSigned(
                new LastSigned(last.source().slot(), last.target().slot(), /* hasTwin= */ false))));
    }

    /** Puts a transaction into the next block. */
    void include(Transaction transaction) {
        TransactionsChecked checked =
                (TransactionsChecked) new CheckTransactions(List.of(transaction)).run(SignatureRule.best());
        mempool.add(
                checked.verified().get(0),
                Origin.LOCAL,
                chain.state(),
                chain.height().next());
    }

    /** Writes the certificate of the latest votes, and returns the block that it makes final. */
    VouchedBlock certify() throws IOException {
        Vote.Content content = votes.get(0).content();
        Certificate certificate = Certificate.of(content, chain.votesInBlocks().voters(), votes);
        store.persist(
                List.of(new StoredEntry.FinalCheckpoint(new LastFinal(content.source(), Optional.of(certificate)))));
        return new VouchedBlock(
                Height.of(content.source().slot().value()), content.source().block());
    }

    /** Slots between the head and the last final checkpoint. */
    long slotsNotFinal() {
        return chain.height().value() - chain.votesInBlocks().finalised().slot().value();
    }

    private Block next(Slot slot, List<Transaction> given) {
        BranchFinality before = chain.votesInBlocks();
        PublicKey proposer = ProposerOrder.draw(
                        before.proposers(), before.finalised().block(), slot, 1)
                .get(0);
        KeyPair key = validators.stream()
                .filter(validator -> validator.publicKey().equals(proposer))
                .findFirst()
                .orElseThrow();
        Template template = templates.next(Address.of(proposer), spec.beginOf(slot));
        List<Transaction> transactions = given.isEmpty() ? template.transactions() : TransactionList.of(given);
        BlockHeader.Fields fields = given.isEmpty() ? template.fields() : filled(template, transactions);
        Seal seal = new Seal.Signed(proposer, key.sign(BlockHeader.proposal(fields)));
        return new Block(new BlockHeader(fields.with(seal)), transactions, template.votes());
    }

    /** The header of the template with these transactions. Rationale: a mempool would verify each signature. */
    private BlockHeader.Fields filled(Template template, List<Transaction> transactions) {
        BlockHeader.Fields empty = template.fields();
        LedgerTransition transition = new LedgerTransition(spec);
        LedgerState after = transition
                .apply(
                        chain.ledgerState(),
                        new LedgerTransition.Content(
                                empty.height(),
                                empty.parent(),
                                empty.timeMillis(),
                                empty.producer(),
                                transactions,
                                template.votes(),
                                empty.version()))
                .fold(state -> state, fault -> {
                    throw new InvariantBroken("a generated block is invalid: " + fault);
                });
        BlockHeader.Fields fields = new BlockHeader.Fields(
                empty.version(),
                empty.height(),
                empty.parent(),
                empty.timeMillis(),
                Block.transactionRoot(transactions),
                transactions.size(),
                after.accounts().root(),
                empty.historyRoot(),
                empty.producer(),
                empty.seal(),
                transition.ballot(template.votes(), after));
        chain.making(fields, after);
        return fields;
    }

    private void add(Block block) {
        chain.offerHeader(block.header(), block.header().timeMillis());
        chain.offerBody(block, new Unverified(List.of(), List.of()), outbox);
        for (List<Action> actions = outbox.drain(); !actions.isEmpty(); actions = outbox.drain()) {
            for (Action action : actions) {
                if (action instanceof Action.Compute compute) {
                    chain.computed((BlockOutcome) compute.computation().run(SignatureRule.best()), outbox);
                }
            }
        }
        Check.invariant(chain.headHeader().equals(block.header()), "the generated %s is invalid", block);
        mempool.chainMoved(
                List.of(block), List.of(), chain.state(), block.height().next());
        BranchFinality after = chain.votesInBlocks();
        chain.startForkChoiceAt(after.justified(), after.justified().slot());
        unwritten.add(block);
    }

    private void write() throws IOException {
        List<StoredEntry> entries = new ArrayList<>();
        unwritten.forEach(block -> entries.add(new StoredEntry.CheckedBlock(block)));
        entries.add(new StoredEntry.FinalCheckpoint(
                new LastFinal(chain.votesInBlocks().finalised(), Optional.empty())));
        chain.stateFileDue().ifPresent(snapshot -> entries.add(new StoredEntry.StateSnapshot(snapshot)));
        store.persist(entries);
        unwritten.forEach(block -> chain.persisted(block.id()));
        unwritten.clear();
        Optional<FrozenPage> page = chain.freezer().next();
        if (page.isPresent()) {
            store.persist(List.of(new StoredEntry.OldBlocks(page.get())));
            chain.freezer().written(page.get());
        }
    }
}
