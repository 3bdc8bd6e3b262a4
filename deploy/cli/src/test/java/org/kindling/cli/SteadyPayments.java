package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.kindling.localnet.spec.DevKeys;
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
import org.kindling.tracker.Patience;

/**
 * Payments through all peers of a network, whatever happens to the peers. An acknowledged payment must become final and
 * be in the ledger exactly once.
 *
 * <p>Each peer has an account of its own. Rationale: only this peer knows all waiting payments of the account, and so
 * its next nonce.
 */
final class SteadyPayments implements AutoCloseable {
    private static final long PAUSE_MILLIS = 250;
    private static final Height EXPIRY = Height.of(1_000_000);

    private final TestNetwork network;
    private final NetworkSpec spec;
    private final Map<Integer, Payer> payers = new LinkedHashMap<>();
    private final Set<String> known = new HashSet<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    /** The known payments are in the blocks up to this height. */
    private long knownHeight;

    /** Pays from a development account through the peer with the same number. */
    private final class Payer implements Runnable {
        private final int number;
        private final KeyPair key;
        private final Thread thread = new Thread(this, "payer");
        private final List<String> acknowledged = new ArrayList<>();
        private boolean isPaused;

        Payer(int number) {
            this.number = number;
            this.key = DevKeys.key(spec.name(), number - 1);
        }

        @Override
        public void run() {
            try {
                while (!closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                    payUnlessPaused();
                }
            } catch (InterruptedException stop) {
                throw new AssertionError("interrupted", stop);
            }
        }

        private synchronized void payUnlessPaused() {
            if (isPaused) {
                return;
            }
            try {
                ApiClient api = network.peer(number).api();
                Transaction payment = payment(api);
                if (api.submit(payment).path("level").asText().equals("logged")) {
                    acknowledged.add(payment.id().hex());
                }
            } catch (IOException notAcknowledged) {
                // The peer is stopped, starting, syncing or without space: the next payment is a new attempt.
            }
        }

        private Transaction payment(ApiClient api) throws IOException {
            Address own = Address.of(key.publicKey());
            JsonNode account = api.read("/v1/accounts/" + own.text(spec.addressPrefix()));
            return new TransactionBody(
                            spec.id(),
                            spec.branch(),
                            key.publicKey(),
                            account.path("nextNonce").asLong(),
                            Amount.of(1),
                            EXPIRY,
                            Payload.Transfer.to(own, Amount.of(1)))
                    .sign(key);
        }

        synchronized void pause(boolean pause) {
            isPaused = pause;
        }

        synchronized List<String> takeAcknowledged() {
            List<String> taken = List.copyOf(acknowledged);
            acknowledged.clear();
            return taken;
        }
    }

    /** Starts to pay through the peers 1 to {@code peers}; the network needs as many development accounts. */
    SteadyPayments(TestNetwork network, int peers) {
        this.network = network;
        this.spec = network.spec();
        for (int number = 1; number <= peers; number++) {
            payers.put(number, new Payer(number));
        }
        payers.values().forEach(payer -> payer.thread.start());
    }

    /** Stops payments through this peer. No payment is in flight afterwards. */
    void pause(int number) {
        payers.get(number).pause(true);
    }

    void resume(int number) {
        payers.get(number).pause(false);
    }

    /** Waits until all payments acknowledged so far are final at this peer. */
    void areFinalAt(int number) throws Exception {
        for (Payer payer : payers.values()) {
            for (String id : payer.takeAcknowledged()) {
                Patience.until(
                        "payment " + id + ", acknowledged by peer " + payer.number + ", is final at peer " + number,
                        () -> isFinal(number, id));
                known.add(id);
            }
        }
        knownHeight = Math.max(knownHeight, network.peer(number).finalHeight());
    }

    /** Not yet, if the peer cannot tell because it rebuilds its index after a full disk. */
    private boolean isFinal(int number, String id) throws IOException {
        try {
            return network.peer(number)
                    .api()
                    .find("/v1/txs/" + id)
                    .map(transaction -> transaction.path("status").asText().equals("final"))
                    .orElse(false);
        } catch (ApiException e) {
            if (e.reason().equals("indexing")) {
                return false;
            }
            throw e;
        }
    }

    /** Reads the whole chain of this peer, which must contain every acknowledged payment once. */
    void areInTheLedgerOnce(int number) throws IOException {
        Patience.until(
                "height " + knownHeight + " is final at peer " + number,
                () -> network.peer(number).finalHeight() >= knownHeight);
        ApiClient api = network.peer(number).api();
        List<String> included = new ArrayList<>();
        long height = network.peer(number).finalHeight();
        for (long at = 1; at <= height; at++) {
            api.read("/v1/blocks/" + at)
                    .path("transactions")
                    .forEach(transaction -> included.add(transaction.path("id").asText()));
        }
        assertThat(included).as("chain of peer %s", number).doesNotHaveDuplicates();
        assertThat(new HashSet<>(included)).as("chain of peer %s", number).containsAll(known);
    }

    /** How many payments were acknowledged and are final. */
    int count() {
        return known.size();
    }

    @Override
    public void close() throws InterruptedException {
        closed.countDown();
        for (Payer payer : payers.values()) {
            payer.thread.join();
        }
    }
}
