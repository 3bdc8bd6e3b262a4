package org.kindling.cli.once;

import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.kindling.client.KindlingClient;
import org.kindling.client.payment.PaymentUnknownException;
import org.kindling.client.wallet.Wallet;

/**
 * Pays the ids below the number in the file {@code ../due}, as that grows, and skips those of which it has a receipt.
 * The file {@code begun} has the number that it works towards.
 */
final class PayoutJob {
    private PayoutJob() {}

    public static void main(String[] arguments) throws Exception {
        Program program = Program.read(arguments[0]);
        Wallet wallet = Wallet.open(program.file("payer.wallet"));
        KindlingClient client = KindlingClient.connect(program.entrance(), Files.readString(program.file("token")));
        Set<Integer> paid = ConcurrentHashMap.newKeySet();
        paid.addAll(program.told().keySet());
        while (paid.size() < program.orders().size()) {
            String due = Files.readString(program.file("../due"));
            Files.writeString(program.file("begun"), due);
            List<CompletableFuture<Void>> calls = IntStream.range(0, Integer.parseInt(due))
                    .filter(index -> !paid.contains(index))
                    .mapToObj(index -> {
                        Order order = program.orders().get(index);
                        return client.payOnceAsync(
                                        wallet, order.id(), program.payee(), order.amount(), order.reference())
                                .thenAccept(receipt -> {
                                    program.log(Told.of(
                                            index,
                                            Told.State.MADE,
                                            receipt.transaction().orElseThrow().hex()));
                                    paid.add(index);
                                });
                    })
                    .toList();
            calls.forEach(PayoutJob::await);
            Cluster.pause(50);
        }
    }

    private static void await(CompletableFuture<Void> call) {
        try {
            call.join();
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof PaymentUnknownException)) {
                throw e;
            }
        }
    }
}
