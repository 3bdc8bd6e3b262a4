package org.kindling.bench.ledger;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.Genesis;
import org.kindling.peer.core.chain.state.StateTransition;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.consensus.pow.Retarget;
import org.kindling.peer.core.consensus.pow.WorkNetwork;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.InvariantBroken;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.ProofOfWork;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Target;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * Builds a valid chain of signed payments. The proof of work has the lowest difficulty that a network may have, so
 * building takes little time.
 *
 * <p>By default a block holds 1,000 payments, ten from each of a hundred accounts: about 200 KiB.
 */
final class SignedChain {
    private static final int ACCOUNTS = 100;
    private static final int PER_BLOCK = 1_000;
    private static final long INTERVAL_MILLIS = 1_000;
    private static final Height EXPIRY = Height.of(1_000_000);

    private final int transactions;
    private final int perBlock;
    private final IntFunction<Optional<Address>> recipients;
    private final List<KeyPair> accounts = new ArrayList<>();
    private final NetworkSpec spec;
    private final StateTransition transition;
    private final Retarget retarget;
    private BlockHeader parent;
    private StateTrie state;
    private MountainRange history;

    /** @param nowMillis time of the last block */
    SignedChain(int transactions, long nowMillis) {
        this(transactions, PER_BLOCK, payment -> Optional.empty(), nowMillis);
    }

    /** @param recipients by the number of the payment; empty for the next of the paying accounts */
    SignedChain(int transactions, int perBlock, IntFunction<Optional<Address>> recipients, long nowMillis) {
        this.transactions = transactions;
        this.perBlock = perBlock;
        this.recipients = recipients;
        List<NetworkSpec.Allocation> allocations = new ArrayList<>();
        for (int i = 0; i < ACCOUNTS; i++) {
            KeyPair key = KeyPair.fromSeed(Hash.sha256(("account " + i).getBytes(StandardCharsets.UTF_8))
                    .bytes());
            accounts.add(key);
            allocations.add(new NetworkSpec.Allocation(Address.of(key.publicKey()), Amount.of(1_000_000_000)));
        }
        allocations.sort(Comparator.comparing(NetworkSpec.Allocation::owner));
        this.spec = new NetworkSpec(
                "bench",
                nowMillis - (blocks() + 1) * INTERVAL_MILLIS,
                "bench",
                1,
                new NetworkSpec.Rules.ProofOfWork(INTERVAL_MILLIS, Target.EASIEST.bits(), 100 * INTERVAL_MILLIS),
                Amount.of(50),
                Amount.of(1),
                allocations);
        Genesis genesis = Genesis.of(spec);
        this.transition = new StateTransition(spec);
        this.retarget = WorkNetwork.retarget(spec);
        this.parent = genesis.block().header();
        this.state = genesis.state();
        this.history = MountainRange.EMPTY.append(parent.id());
    }

    NetworkSpec spec() {
        return spec;
    }

    int blocks() {
        return (transactions + perBlock - 1) / perBlock;
    }

    /** Header of the last block built so far. */
    BlockHeader tip() {
        return parent;
    }

    /** Builds all blocks in order; payments are signed on all cores. */
    void build(Consumer<Block> each) {
        for (int from = 0; from < transactions; from += perBlock) {
            int to = Math.min(from + perBlock, transactions);
            each.accept(next(
                    IntStream.range(from, to).parallel().mapToObj(this::payment).toList()));
        }
    }

    /**
     * Builds the chain in the data directory of a new peer.
     *
     * @param reports receives what the disk reports
     */
    void writeTo(Path directory, Consumer<String> reports) throws IOException {
        try (PeerFiles peerFiles = PeerFiles.open(directory, report -> reports.accept(report.line()))) {
            peerFiles.apiToken(new SecureRandom());
            peerFiles.nodeKey(new SecureRandom());
            try (Store store = peerFiles.store(spec, Runnable::run)) {
                build(block -> persist(store, block));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Writes one block durably. */
    static void persist(Store store, Block block) {
        try {
            store.persist(List.of(new StoredEntry.CheckedBlock(block)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Payment number {@code number} of the chain. The accounts pay in turn, so the nonces of each rise by one. */
    private Transaction payment(int number) {
        KeyPair from = accounts.get(number % ACCOUNTS);
        Address to = recipients
                .apply(number)
                .orElseGet(
                        () -> Address.of(accounts.get((number + 1) % ACCOUNTS).publicKey()));
        return new TransactionBody(
                        spec.id(),
                        spec.rulesId(),
                        from.publicKey(),
                        number / ACCOUNTS,
                        Amount.of(1),
                        EXPIRY,
                        Payload.Transfer.to(to, Amount.of(1 + number % 7)))
                .sign(from);
    }

    private Block next(List<Transaction> payments) {
        Address producer = Address.of(accounts.get(0).publicKey());
        Height height = parent.height().next();
        if (!(transition.apply(state, height, producer, payments) instanceof StateTransition.Result.Moved applied)) {
            throw new InvariantBroken("a generated payment is invalid");
        }
        state = applied.state();
        BlockHeader header = mine(new BlockHeader.Fields(
                BlockHeader.VERSION,
                height,
                parent.id(),
                parent.timeMillis() + INTERVAL_MILLIS,
                Block.transactionRoot(payments),
                payments.size(),
                state.root(),
                history.root(),
                producer,
                new Seal.Work(retarget.targetAfter(parent).bits(), 0)));
        history = history.append(header.id());
        parent = header;
        return new Block(header, payments);
    }

    private static BlockHeader mine(BlockHeader.Fields fields) {
        int bits = WorkNetwork.bits(fields);
        Target target = Target.ofBits(bits);
        ProofOfWork.Search search = new ProofOfWork.Search(ProofOfWork.seed(fields));
        long nonce = 0;
        while (!target.isMetBy(search.hash(nonce))) {
            nonce++;
        }
        return new BlockHeader(fields.with(new Seal.Work(bits, nonce)));
    }
}
