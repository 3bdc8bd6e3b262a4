package org.kindling.bench.network;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalNetworkBuilder;
import org.kindling.localnet.process.Daemons;
import org.kindling.localnet.process.StartFailed;

/**
 * Measures payments through {@link KindlingClient}, with signing, to one validator in a process of its own. A refusal
 * that reaches a caller ends the benchmark.
 *
 * @param transactions of each measurement, after a warm-up of a quarter as many
 * @param directory for the data of the peer; not deleted
 */
public record ClientsBench(int threads, int transactions, Path directory, Consumer<String> progress) {
    private static final int WARM_UP_SHARE = 4;
    private static final int LONE_SHARE = 4;

    /** Acknowledged payments per second; those with ids are final as well. */
    public record Result(
            int threads,
            int transactions,
            long ownWalletsPerSecond,
            long oneWalletPerSecond,
            long oneThreadPerSecond,
            long oneAtATimePerSecond,
            long withIdsPerSecond) {}

    /** Makes about so many payments, and returns their number. */
    private interface Load {
        int pay(int count) throws InterruptedException, ExecutionException;
    }

    public Result run() {
        LocalNetworkBuilder settings =
                LocalNetwork.builder(directory).peers(1).accounts(threads).latestRules(true);
        return BenchNetwork.measure(settings, progress, network -> {
            ExecutorService pool = Executors.newFixedThreadPool(threads, Daemons.named("payer"));
            try {
                KindlingClient client = KindlingClient.connect(network.peer(0).directory());
                List<Wallet> own =
                        IntStream.range(0, threads).mapToObj(network::wallet).toList();
                List<Wallet> same = Collections.nCopies(threads, own.get(0));
                return new Result(
                        threads,
                        transactions,
                        rate("a wallet for each thread", count -> inThreads(client, own, count, pool)),
                        rate("one wallet for all threads", count -> inThreads(client, same, count, pool)),
                        rate("one wallet and one thread", count -> ahead(client, own.get(0), count)),
                        rate(
                                "one payment at a time",
                                count -> inThreads(client, own.subList(0, 1), count / LONE_SHARE, pool)),
                        rate("ids, one wallet and one thread", count -> withIds(client, own.get(0), count)));
            } catch (IOException | ExecutionException e) {
                throw new StartFailed("a payment has failed: " + e.getMessage(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new StartFailed("interrupted while paying", e);
            } finally {
                pool.shutdownNow();
            }
        });
    }

    private long rate(String name, Load load) throws InterruptedException, ExecutionException {
        progress.accept("paying with " + name);
        load.pay(transactions / WARM_UP_SHARE);
        long start = System.nanoTime();
        int count = load.pay(transactions);
        return Math.round(count * 1e9 / (System.nanoTime() - start));
    }

    private static int inThreads(KindlingClient client, List<Wallet> wallets, int count, ExecutorService pool)
            throws InterruptedException, ExecutionException {
        int each = Math.max(1, count / wallets.size());
        List<Callable<Integer>> payers = new ArrayList<>();
        for (Wallet wallet : wallets) {
            String payee = client.address(Wallet.generate());
            payers.add(() -> {
                for (int i = 0; i < each; i++) {
                    client.pay(wallet, payee, 1);
                }
                return each;
            });
        }
        int paid = 0;
        for (Future<Integer> payer : pool.invokeAll(payers)) {
            paid += payer.get();
        }
        return paid;
    }

    private static int withIds(KindlingClient client, Wallet wallet, int count)
            throws InterruptedException, ExecutionException {
        String payee = client.address(Wallet.generate());
        return ahead(count, i -> client.payOnceAsync(wallet, payee + "-" + i, payee, 1, "Refund " + i));
    }

    private static int ahead(KindlingClient client, Wallet wallet, int count)
            throws InterruptedException, ExecutionException {
        String payee = client.address(Wallet.generate());
        return ahead(count, i -> client.payAsync(wallet, payee, 1, "Refund " + i));
    }

    private static int ahead(int count, IntFunction<Future<?>> payment)
            throws InterruptedException, ExecutionException {
        for (Future<?> receipt : IntStream.range(0, count).mapToObj(payment).toList()) {
            receipt.get();
        }
        return count;
    }
}
