package org.kindling.bench.ledger;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.kindling.peer.core.chain.Genesis;
import org.kindling.peer.core.chain.state.StateTransition;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.InvariantBroken;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Target;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * A ledger whose accounts and transactions grow together, and the time that a payment takes in it.
 *
 * <p>It grows by one payment to each new account. These payments are not signed and no block is mined, because neither
 * is read by what is timed.
 */
final class LedgerGrowth {
    private static final int PER_BLOCK = 1_000;
    private static final int TIMED_BLOCKS_MAX = 21;
    private static final Height EXPIRY = Height.of(1_000_000);
    private static final KeyPair PAYER = KeyPair.fromSeed(Hash.sha256().bytes());
    private static final Signature UNSIGNED = new Signature(Bytes.wrap(new byte[Signature.SIZE]));

    static final NetworkSpec SPEC = new NetworkSpec(
            "accounts",
            0,
            "bench",
            1,
            new NetworkSpec.Rules.ProofOfWork(1_000, Target.EASIEST.bits(), 100_000),
            Amount.ZERO,
            Amount.ZERO,
            List.of(new NetworkSpec.Allocation(Address.of(PAYER.publicKey()), Amount.of(1_000_000_000_000L))));

    private final Random random = new Random(1);
    private final StateTransition transition = new StateTransition(SPEC);
    private final Store store;
    private StateTrie state;
    private BlockHeader tip;
    private int accounts;
    private int nonce;

    /**
     * Microseconds for one payment.
     *
     * @param apply changing the accounts
     * @param root hashing the changed paths of the state trie
     * @param log writing its block durably
     */
    record Micros(double signature, double apply, double root, double log, double index) {
        double total() {
            return signature + apply + root + log + index;
        }
    }

    /** @param store empty, of {@link #SPEC} */
    LedgerGrowth(Store store) {
        Genesis genesis = Genesis.of(SPEC);
        this.store = store;
        this.state = genesis.state();
        this.tip = genesis.block().header();
    }

    /**
     * Grows to this many accounts and at least as many transactions, and times blocks of payments to random ones of
     * them. Each part is the median of these blocks, except for the index: it is written in batches, so its part is the
     * mean of all blocks of this call.
     */
    Micros measure(int count, int blocks) {
        List<Micros> all = new ArrayList<>();
        while (accounts < count) {
            List<Transaction> payments = new ArrayList<>();
            while (payments.size() < PER_BLOCK && accounts < count) {
                payments.add(payment(accounts++, body -> new Transaction(body, UNSIGNED)));
            }
            all.add(append(payments, 0));
        }
        List<Micros> timed = new ArrayList<>();
        for (int i = 0; i < Math.min(blocks, TIMED_BLOCKS_MAX); i++) {
            List<Transaction> payments = new ArrayList<>();
            while (payments.size() < PER_BLOCK) {
                payments.add(payment(random.nextInt(count), body -> body.sign(PAYER)));
            }
            timed.add(append(payments, verify(payments)));
        }
        all.addAll(timed);
        return new Micros(
                median(timed, Micros::signature),
                median(timed, Micros::apply),
                median(timed, Micros::root),
                median(timed, Micros::log),
                all.stream().mapToDouble(Micros::index).average().orElseThrow());
    }

    private static double median(List<Micros> blocks, ToDoubleFunction<Micros> part) {
        return Distribution.of(blocks.stream().mapToDouble(part)).median();
    }

    private Transaction payment(int account, Function<TransactionBody, Transaction> seal) {
        Address payee = new Address(
                Hash.sha256(ByteBuffer.allocate(Integer.BYTES).putInt(account).array())
                        .bytes()
                        .slice(0, Address.SIZE));
        return seal.apply(new TransactionBody(
                SPEC.id(),
                SPEC.rulesId(),
                PAYER.publicKey(),
                nonce++,
                Amount.ZERO,
                EXPIRY,
                Payload.Transfer.to(payee, Amount.of(1))));
    }

    private static double verify(List<Transaction> payments) {
        return microsEach(payments, () -> {
            for (Transaction payment : payments) {
                Check.invariant(
                        SignatureRule.best().accepts(PAYER.publicKey(), payment.id(), payment.signature()),
                        "a generated signature is invalid");
            }
        });
    }

    private Micros append(List<Transaction> payments, double signatureMicros) {
        double apply = microsEach(payments, () -> apply(payments));
        double root = microsEach(payments, state::root);
        tip = header(payments);
        Block block = new Block(tip, payments);
        double log = microsEach(payments, () -> SignedChain.persist(store, block));
        double index = microsEach(
                payments, () -> Check.invariant(store.index().follow(block.id(), 1), "a block was not indexed"));
        return new Micros(signatureMicros, apply, root, log, index);
    }

    private static double microsEach(List<Transaction> payments, Runnable work) {
        long startNanos = System.nanoTime();
        work.run();
        return (System.nanoTime() - startNanos) / 1e3 / payments.size();
    }

    private void apply(List<Transaction> payments) {
        if (!(transition.apply(state, tip.height().next(), Address.of(PAYER.publicKey()), payments)
                instanceof StateTransition.Result.Moved moved)) {
            throw new InvariantBroken("a generated payment is invalid");
        }
        state = moved.state();
    }

    private BlockHeader header(List<Transaction> payments) {
        return new BlockHeader(new BlockHeader.Fields(
                BlockHeader.VERSION,
                tip.height().next(),
                tip.id(),
                tip.timeMillis() + SPEC.blockIntervalMillis(),
                Block.transactionRoot(payments),
                payments.size(),
                state.root(),
                Hash.ZERO,
                Address.of(PAYER.publicKey()),
                new Seal.Work(Target.EASIEST.bits(), 0)));
    }
}
