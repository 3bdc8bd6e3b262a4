package org.kindling.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;

/** {@code SteadyPayer DATA WALLET}: pays until it is killed, and logs the id of each acknowledged payment. */
final class SteadyPayer {
    static final String ACKNOWLEDGED = "acknowledged ";

    private SteadyPayer() {}

    public static void main(String[] arguments) throws Exception {
        Wallet wallet = Wallet.open(Path.of(arguments[1]));
        Wallet payee = Wallet.generate();
        Runnable payment = () -> {
            try {
                // A new client knows no earlier payment, and so cannot send a lost one again.
                KindlingClient client = KindlingClient.connect(Path.of(arguments[0]));
                System.err.println(ACKNOWLEDGED
                        + client.pay(wallet, client.address(payee), 1).id().hex());
            } catch (IOException e) {
                System.err.println(e.getMessage());
            }
        };
        Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(payment, 0, 250, TimeUnit.MILLISECONDS)
                .get();
    }
}
