package org.kindling.bench.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.kindling.api.json.JsonInline;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.client.KindlingClient;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.Settlement;
import org.kindling.client.tab.Till;
import org.kindling.client.wallet.Wallet;
import org.kindling.files.FileFailure;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.process.Daemons;
import org.kindling.localnet.process.StartFailed;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Cheque;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;

/**
 * Times a till that accepts cheques, each on disk before it is confirmed, beside plain appends to a file in the same
 * directory. The tabs are those of a real peer, at which the purchases of the single caller are then settled.
 */
public final class ChequesBench {
    /** About what a till appends for a cheque. */
    private static final int APPEND_BYTES = 320;

    /** Till and appends take turns so often. Rationale: the speed of a disk drifts. */
    private static final int TURNS = 10;

    private final Load load;
    private final Path directory;
    private final Consumer<String> progress;

    /** @param purchases of the single caller, and of the several ones together */
    public record Load(int purchases, int callers) {}

    /**
     * The figures.
     *
     * @param appendsPerSecond of one thread, each followed by {@code fdatasync}
     * @param transactions that the ledger has for all purchases of the single caller
     */
    public record Result(
            @JsonInline Load load,
            long appendsPerSecond,
            Rate oneCaller,
            Rate severalCallers,
            long transactions,
            long settledUnits) {}

    public record Rate(long chequesPerSecond, double ratioToAppends) {}

    /** @param directory for the peer, the till and the appends; not deleted */
    public ChequesBench(Load load, Path directory, Consumer<String> progress) {
        this.load = load;
        this.directory = directory;
        this.progress = progress;
    }

    public Result run() {
        progress.accept("opening " + (1 + load.callers()) + " tabs");
        try (LocalNetwork network = LocalNetwork.builder(directory)
                .peers(1)
                .accounts(1)
                .tracker(false)
                .latestRules(true)
                .start()) {
            KindlingClient client = network.peer(0).client();
            Wallet payer = network.wallet(0);
            Wallet payee = Wallet.generate();
            List<Tab> tabs = open(client, payer, payee.address());
            Till till = Till.open(directory.resolve("till"), payee.address());
            List<HeldTab> _ = client.tabs().refresh(till);
            network.peer(0).stop();

            progress.accept("timing " + load.purchases() + " purchases, while no peer runs");
            List<Cheque> cheques = sign(tabs.get(0), payer, load.purchases());
            long appendNanos = 0;
            long singleNanos = 0;
            for (int turn = 0; turn < TURNS; turn++) {
                List<Cheque> part = cheques.subList(
                        (int) ((long) turn * cheques.size() / TURNS), (int) ((turn + 1L) * cheques.size() / TURNS));
                appendNanos += append(part.size());
                singleNanos += accept(till, List.of(part));
            }
            int each = Math.max(1, load.purchases() / load.callers());
            long severalNanos = accept(
                    till,
                    tabs.stream().skip(1).map(tab -> sign(tab, payer, each)).toList());

            progress.accept("settling");
            network.peer(0).restart();
            Settlement settled = network.peer(0).client().tabs().settle(till).stream()
                    .filter(settlement -> settlement.tab().terms().equals(tabs.get(0)))
                    .findFirst()
                    .orElseThrow();
            if (settled.failure().isPresent()) {
                throw settled.failure().get();
            }
            double appends = 1e9 * load.purchases() / appendNanos;
            return new Result(
                    load,
                    Math.round(appends),
                    rate(1e9 * load.purchases() / singleNanos, appends),
                    rate(1e9 * each * load.callers() / severalNanos, appends),
                    Pledgings.of(network, act -> act.tabConcerned().equals(Optional.of(tabs.get(0))))
                            .size(),
                    settled.paid());
        } catch (IOException e) {
            throw new StartFailed(FileFailure.reason(e), e);
        }
    }

    private List<Tab> open(KindlingClient client, Wallet payer, Address payee) throws IOException {
        long untilMillis = System.currentTimeMillis() + Duration.ofDays(30).toMillis();
        List<Tab> tabs = new ArrayList<>();
        Hash last = Hash.ZERO;
        for (int serial = 0; serial <= load.callers(); serial++) {
            Tab tab = new Tab(
                    payer.publicKey(),
                    payee,
                    payer.publicKey(),
                    Amount.of(load.purchases()),
                    untilMillis,
                    Tab.NOTICE_MILLIS,
                    serial);
            tabs.add(tab);
            last = client.send(payer, Payload.Pledging.of(new PledgeAct.OpenTab(tab)))
                    .id();
        }
        TransactionAnswer _ = client.awaitFinal(last);
        return tabs;
    }

    private static List<Cheque> sign(Tab tab, Wallet payer, int count) {
        Hash id = tab.id();
        return IntStream.rangeClosed(1, count)
                .mapToObj(total -> Cheque.sign(id, Amount.of(total), Amount.of(1), payer.key()))
                .toList();
    }

    /** @return nanoseconds */
    private long append(int count) throws IOException {
        try (FileChannel file =
                FileChannel.open(directory.resolve("appends"), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            long start = System.nanoTime();
            for (int i = 0; i < count; i++) {
                file.write(ByteBuffer.allocate(APPEND_BYTES));
                file.force(/* metaData= */ false);
            }
            return System.nanoTime() - start;
        }
    }

    /** Each list has a thread. Returns nanoseconds. */
    private static long accept(Till till, List<List<Cheque>> callers) {
        ExecutorService threads = Executors.newFixedThreadPool(callers.size(), Daemons.named("bench-caller"));
        try {
            long start = System.nanoTime();
            CompletableFuture.allOf(callers.stream()
                            .map(cheques -> CompletableFuture.runAsync(() -> acceptAll(till, cheques), threads))
                            .toArray(CompletableFuture[]::new))
                    .join();
            return System.nanoTime() - start;
        } catch (CompletionException e) {
            throw new StartFailed("the till has refused a cheque: " + e.getMessage(), e);
        } finally {
            threads.shutdownNow();
        }
    }

    private static void acceptAll(Till till, List<Cheque> cheques) {
        try {
            for (Cheque cheque : cheques) {
                Till.Sale _ = till.accept(cheque);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Rate rate(double perSecond, double appendsPerSecond) {
        return new Rate(Math.round(perSecond), Math.round(100 * perSecond / appendsPerSecond) / 100.0);
    }
}
