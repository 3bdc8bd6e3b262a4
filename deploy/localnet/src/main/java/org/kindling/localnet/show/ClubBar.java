package org.kindling.localnet.show;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.client.KindlingClient;
import org.kindling.client.tab.ChequeBook;
import org.kindling.client.tab.HeldTab;
import org.kindling.client.tab.Settlement;
import org.kindling.client.tab.Tabs;
import org.kindling.client.tab.Till;
import org.kindling.client.wallet.Wallet;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.process.Stopper;
import org.kindling.protocol.ledger.Address;

/**
 * The bar of a clubhouse, at which one member buys while all servers and peers are killed. Its till and the member's
 * cheque book are those of the client library, each with its own file. Thread-safe.
 */
final class ClubBar {
    private static final long TAB_UNITS = 1_000_000;
    private static final List<Integer> PRICES = List.of(2, 3, 5);

    /** A payment is usually final after two or three. */
    private static final int WAIT_BLOCKS = 15;

    private final LocalNetwork network;
    private final Wallet customer;
    private final Address payee = Wallet.generate().address();
    private final Stopper stopper = new Stopper();
    private Optional<Counter> counter = Optional.empty();
    private State state = new State(0, 0, 0, 0, 0, Optional.empty());
    private boolean isSelling;

    private record Counter(ChequeBook book, Till till) {}

    /**
     * All purchases so far.
     *
     * @param units the sum of the accepted ones
     * @param settledUnits the balance of the bar after its last final settlement
     * @param failure why there is no tab, or no settlement yet
     */
    record State(int accepted, int refused, long units, long settledUnits, int settlements, Optional<String> failure) {}

    ClubBar(LocalNetwork network, Wallet customer) {
        this.network = network;
        this.customer = customer;
    }

    synchronized State state() {
        return state;
    }

    /** Opens the tab unless it exists; that needs a network that makes blocks final. */
    void openTab() {
        try {
            Path directory = Files.createDirectories(network.peer(0).directory().resolveSibling("bar"));
            Counter opened = new Counter(
                    ChequeBook.open(directory.resolve("cheques"), customer.address()),
                    Till.open(directory.resolve("till"), payee));
            Tabs tabs = client().tabs(customer).withTimeout(patience());
            if (tabs.refresh(opened.book()).isEmpty()) {
                HeldTab _ =
                        tabs.open(opened.book(), payee, TAB_UNITS, Instant.now().plus(Duration.ofDays(30)));
            }
            List<HeldTab> _ = tabs.refresh(opened.till());
            synchronized (this) {
                counter = Optional.of(opened);
                setFailure(Optional.empty());
            }
        } catch (IOException e) {
            synchronized (this) {
                setFailure(Optional.of("opening a tab needs a final block").filter(any -> counter.isEmpty()));
            }
        }
    }

    private Duration patience() {
        return Duration.ofMillis(WAIT_BLOCKS * network.spec().blockIntervalMillis());
    }

    private KindlingClient client() throws IOException {
        return network.running().stream()
                .findFirst()
                .orElseThrow(() -> new IOException("no peer runs"))
                .client()
                .withRetryTimeout(patience());
    }

    private synchronized void setFailure(Optional<String> failure) {
        state = new State(
                state.accepted(), state.refused(), state.units(), state.settledUnits(), state.settlements(), failure);
    }

    synchronized void setSelling(boolean isNowSelling) {
        isSelling = isNowSelling;
    }

    /** One purchase, if the bar sells. Without a tab it needs the ledger, and is refused. */
    synchronized void sell() {
        if (!isSelling) {
            return;
        }
        long price = PRICES.get(state.accepted() % PRICES.size());
        long paid = 0;
        try {
            if (counter.isPresent()) {
                paid = counter.get()
                        .till()
                        .accept(counter.get().book().pay(customer, payee, price), price)
                        .amount();
            }
        } catch (IOException e) {
            setFailure(Optional.of(String.valueOf(e.getMessage())));
        }
        state = new State(
                state.accepted() + (paid > 0 ? 1 : 0),
                state.refused() + (paid > 0 ? 0 : 1),
                state.units() + paid,
                state.settledUnits(),
                state.settlements(),
                state.failure());
    }

    /** Returns when all purchases are final, the bar sells again, or it is closed. */
    void settle() {
        for (Optional<Till> till = unsettled(); till.isPresent(); till = unsettled()) {
            try {
                KindlingClient client = client();
                List<Settlement> _ = client.tabs().withTimeout(patience()).settle(till.get());
                boolean isFinal = till.get().tabs().stream().allMatch(tab -> tab.unsettled() == 0);
                if (isFinal) {
                    settled(client.balance(payee.text(network.spec().addressPrefix())));
                }
            } catch (IOException e) {
                setFailure(Optional.of(String.valueOf(e.getMessage())));
            }
            if (stopper.pause(network.spec().blockIntervalMillis())) {
                return;
            }
        }
    }

    private synchronized Optional<Till> unsettled() {
        return counter.map(Counter::till).filter(any -> !isSelling && state.settledUnits() < state.units());
    }

    private synchronized void settled(long balance) {
        int settlements = state.settlements() + (balance > state.settledUnits() ? 1 : 0);
        state = new State(state.accepted(), state.refused(), state.units(), balance, settlements, Optional.empty());
    }

    void close() {
        setSelling(false);
        stopper.stop();
    }
}
