package org.kindling.bench.ledger;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.kindling.peer.shell.disk.store.PeerFolder;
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
    private final Path folder;
    private final Consumer<String> progress;

    /**
     * @param accountsMax the largest number of accounts to measure with
     * @param folder directory for the files; not deleted
     */
    public StorageBench(int transactions, int accountsMax, Path folder, Consumer<String> progress) {
        this.transactions = transactions;
        this.accountsMax = accountsMax;
        this.folder = folder;
        this.progress = progress;
    }

    public ObjectNode run() throws IOException {
        SignedChain chain = new SignedChain(transactions, System.currentTimeMillis());
        progress.accept("building " + chain.blocks() + " blocks of " + transactions + " signed transactions");
        List<Block> blocks = new ArrayList<>();
        chain.build(blocks::add);
        double raw = transactions / writeRaw(blocks);
        double durable = transactions / write(chain, blocks);
        ObjectNode result = JsonNodeFactory.instance
                .objectNode()
                .put("transactions", transactions)
                .put("blocks", blocks.size())
                .put("writtenPerSecond", Math.round(durable))
                .put("rawPerSecond", Math.round(raw))
                .put("shareOfRaw", Math.round(durable / raw * 1_000) / 1_000.0);
        blocks.clear();
        progress.accept("warming up");
        grow("warm-up", growth -> growth.measure(Math.min(accountsMax, WARM_UP_ACCOUNTS)));
        grow("growth", growth -> addGrowth(result, growth));
        return result;
    }

    private void grow(String name, Consumer<LedgerGrowth> work) throws IOException {
        withStore(name, LedgerGrowth.SPEC, store -> work.accept(new LedgerGrowth(store)));
    }

    private void addGrowth(ObjectNode result, LedgerGrowth growth) {
        ObjectNode toApply = result.putObject("microsToApplyAPayment");
        ObjectNode inAll = result.putObject("microsPerTransaction");
        for (int accounts : ACCOUNTS) {
            if (accounts <= accountsMax) {
                progress.accept("timing payments with " + accounts + " accounts and transactions");
                LedgerGrowth.Micros micros = growth.measure(accounts);
                toApply.put(accounts + "Accounts", round(micros.apply()));
                inAll.putObject(accounts + "Accounts")
                        .put("total", round(micros.total()))
                        .put("signature", round(micros.signature()))
                        .put("apply", round(micros.apply()))
                        .put("root", round(micros.root()))
                        .put("log", round(micros.log()))
                        .put("index", round(micros.index()));
            }
        }
    }

    private static double round(double micros) {
        return Math.round(micros * 100) / 100.0;
    }

    private void withStore(String name, NetworkSpec spec, Consumer<Store> work) throws IOException {
        try (PeerFolder peerFolder = PeerFolder.open(folder.resolve(name), report -> progress.accept(report.line()))) {
            peerFolder.nodeKey(new SecureRandom());
            try (Store store = peerFolder.store(spec, Runnable::run)) {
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
                FileChannel.open(folder.resolve("raw"), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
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
