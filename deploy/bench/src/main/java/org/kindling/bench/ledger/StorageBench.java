package org.kindling.bench.ledger;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.kindling.bench.Rounding;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Measures how fast blocks are written durably, and how the time for a payment grows with the size of the ledger.
 * The limit of the first is a file to which the same bytes are written, also with one fsync for each block.
 */
public final class StorageBench {
    private static final List<Integer> ACCOUNTS = List.of(10_000, 100_000, 1_000_000);
    private static final int WARM_UP_ACCOUNTS = 50_000;

    private final int transactions;
    private final int accountsMax;
    private final Path directory;
    private final Consumer<String> progress;

    /**
     * @param accountsMax the largest number of accounts to measure with
     * @param directory directory for the files; not deleted
     */
    public StorageBench(int transactions, int accountsMax, Path directory, Consumer<String> progress) {
        this.transactions = transactions;
        this.accountsMax = accountsMax;
        this.directory = directory;
        this.progress = progress;
    }

    /** Microseconds for one transaction. */
    public record Parts(double total, double signature, double apply, double root, double log, double index) {}

    /** The figures; the keys of the maps name a number of accounts. */
    public record Result(
            int transactions,
            int blocks,
            long writtenPerSecond,
            long rawPerSecond,
            double shareOfRaw,
            Map<String, Double> microsToApplyAPayment,
            Map<String, Parts> microsPerTransaction) {}

    public Result run() throws IOException {
        SignedChain chain = new SignedChain(transactions, System.currentTimeMillis());
        progress.accept("building " + chain.blocks() + " blocks of " + transactions + " signed transactions");
        List<Block> blocks = new ArrayList<>();
        chain.build(blocks::add);
        double raw = transactions / writeRaw(blocks);
        double durable = transactions / write(chain, blocks);
        int count = blocks.size();
        blocks.clear();
        progress.accept("warming up");
        grow("warm-up", growth -> growth.measure(Math.min(accountsMax, WARM_UP_ACCOUNTS), count));
        Map<String, Parts> inAll = new LinkedHashMap<>();
        grow("growth", growth -> measureGrowth(growth, count, inAll));
        Map<String, Double> toApply = new LinkedHashMap<>();
        inAll.forEach((accounts, parts) -> toApply.put(accounts, parts.apply()));
        return new Result(
                transactions,
                count,
                Math.round(durable),
                Math.round(raw),
                Rounding.thousandths(durable / raw),
                toApply,
                inAll);
    }

    private void grow(String name, Consumer<LedgerGrowth> work) throws IOException {
        withStore(name, LedgerGrowth.SPEC, store -> work.accept(new LedgerGrowth(store)));
    }

    private void measureGrowth(LedgerGrowth growth, int blocks, Map<String, Parts> results) {
        for (int accounts : ACCOUNTS) {
            if (accounts <= accountsMax) {
                progress.accept("timing payments with " + accounts + " accounts and transactions");
                LedgerGrowth.Micros micros = growth.measure(accounts, blocks);
                results.put(
                        accounts + "Accounts",
                        new Parts(
                                Rounding.hundredths(micros.total()),
                                Rounding.hundredths(micros.signature()),
                                Rounding.hundredths(micros.apply()),
                                Rounding.hundredths(micros.root()),
                                Rounding.hundredths(micros.log()),
                                Rounding.hundredths(micros.index())));
            }
        }
    }

    private void withStore(String name, NetworkSpec spec, Consumer<Store> work) throws IOException {
        try (PeerFiles peerFiles = PeerFiles.open(directory.resolve(name), report -> progress.accept(report.line()))) {
            peerFiles.nodeKey(new SecureRandom());
            try (Store store = peerFiles.store(spec, Runnable::run)) {
                work.accept(store);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Seconds to write the blocks to the log of a peer. */
    private double write(SignedChain chain, List<Block> blocks) throws IOException {
        AtomicLong nanos = new AtomicLong();
        withStore("peer", chain.spec(), store -> {
            long startNanos = System.nanoTime();
            blocks.forEach(block -> SignedChain.persist(store, block));
            nanos.set(System.nanoTime() - startNanos);
        });
        return nanos.get() / 1e9;
    }

    /** Seconds to write the same bytes to a plain file. */
    private double writeRaw(List<Block> blocks) throws IOException {
        List<byte[]> encoded = blocks.stream().map(LedgerCodec::encode).toList();
        try (FileChannel file =
                FileChannel.open(directory.resolve("raw"), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            long startNanos = System.nanoTime();
            for (byte[] bytes : encoded) {
                ByteBuffer left = ByteBuffer.wrap(bytes);
                while (left.hasRemaining()) {
                    file.write(left);
                }
                file.force(false);
            }
            return (System.nanoTime() - startNanos) / 1e9;
        }
    }
}
