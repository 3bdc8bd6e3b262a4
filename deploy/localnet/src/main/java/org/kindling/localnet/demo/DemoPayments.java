package org.kindling.localnet.demo;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.peer.shell.api.ApiException;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * Submits payments between the development accounts without a break until {@link #stop}, each through the API of a
 * random running peer.
 *
 * <p>A payment counts as submitted once a peer has acknowledged it. If that peer dies first, the same transaction goes
 * to another peer.
 */
final class DemoPayments implements Runnable {
    private static final long PAUSE_MILLIS = 100;

    private final NetworkSpec spec;
    private final List<KeyPair> accounts;
    private final Supplier<List<ApiClient>> peers;
    private final RandomGenerator random;
    private final long[] nonces;
    private final List<String> acknowledged = new CopyOnWriteArrayList<>();
    private final Stopper stopper = new Stopper();

    DemoPayments(NetworkSpec spec, List<KeyPair> accounts, Supplier<List<ApiClient>> peers, RandomGenerator random) {
        this.spec = spec;
        this.accounts = new ArrayList<>(accounts);
        this.peers = peers;
        this.random = random;
        this.nonces = new long[accounts.size()];
    }

    @Override
    public void run() {
        for (int payer = 0; !stopper.isStopped(); payer = (payer + 1) % accounts.size()) {
            submit(next(payer));
            stopper.pause(PAUSE_MILLIS);
        }
    }

    private Transaction next(int payer) {
        KeyPair from = accounts.get(payer);
        Address to = Address.of(accounts.get((payer + 1) % accounts.size()).publicKey());
        return new TransactionBody(
                        spec.id(),
                        spec.branch(),
                        from.publicKey(),
                        nonces[payer]++,
                        Amount.of(1 + random.nextLong(20)),
                        Height.of(1_000_000),
                        Payload.Transfer.to(to, Amount.of(1 + random.nextLong(100))))
                .sign(from);
    }

    private void submit(Transaction transaction) {
        while (true) {
            try {
                randomPeer().submit(transaction);
                acknowledged.add(transaction.id().hex());
                return;
            } catch (ApiException e) {
                if (e.slug().equals("nonce-used")) {
                    acknowledged.add(transaction.id().hex());
                    return;
                }
                stopper.pause(PAUSE_MILLIS);
            } catch (IOException e) {
                stopper.pause(PAUSE_MILLIS);
            }
            if (stopper.isStopped()) {
                return;
            }
        }
    }

    private ApiClient randomPeer() throws IOException {
        List<ApiClient> running = peers.get();
        if (running.isEmpty()) {
            throw new IOException("no peer is running");
        }
        return running.get(random.nextInt(running.size()));
    }

    void stop() {
        stopper.stop();
    }

    List<String> acknowledged() {
        return List.copyOf(acknowledged);
    }
}
