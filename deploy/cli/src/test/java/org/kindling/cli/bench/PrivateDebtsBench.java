package org.kindling.cli.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.load.PaymentLoad;
import org.kindling.localnet.process.Stopper;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.tracker.Patience;

/** The load of {@code bench throughput} on a private network of two validators, without and with private debts. */
@Tag("bench")
final class PrivateDebtsBench {
    private static final int ACCOUNTS = 200;
    private static final int PAYMENTS = 40_000;

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void paymentsPerSecond(int setting, @TempDir Path directory) throws Exception {
        try (LocalNetwork network = LocalNetwork.builder(directory)
                .peers(2)
                .accounts(ACCOUNTS)
                .slot(Duration.ofSeconds(1))
                .membersOnly(true)
                .processes(true)
                .build()) {
            network.start(progress -> {}, new Stopper());
            network.awaitAnswers(progress -> {}, new Stopper());
            KindlingClient client = network.peer(0).client();
            // The load needs the founder's first nonce.
            Wallet admin = Wallet.generate();
            MemberChange.Content role =
                    new MemberChange.Content(network.spec().id(), admin.publicKey(), Optional.of(MemberRole.ADMIN), 0);
            client.awaitFinal(client.send(
                            admin,
                            new Payload.ChangeMember(new MemberChange(
                                    role, List.of(role.sign(network.wallet(0).key())))))
                    .id());
            client.awaitFinal(client.send(admin, Payload.Configure.of(Setting.PRIVATE_DEBTS, setting))
                    .id());
            System.out.println("private debts " + (setting == 0 ? "off: " : "on: ") + measure(network, client));
        }
    }

    private static String measure(LocalNetwork network, KindlingClient client) throws IOException {
        Set<Hash> last = ConcurrentHashMap.newKeySet();
        try (PaymentLoad load = new PaymentLoad(network, ACCOUNTS, Optional.empty(), attempt -> {
            if (attempt.answer().isAccepted() && attempt.payment().body().nonce() == PAYMENTS / ACCOUNTS - 1) {
                last.add(attempt.payment().id());
            }
        })) {
            load.signInAdvance(PAYMENTS);
            long cpuNanos = cpuNanos(network);
            long nanos = System.nanoTime();
            load.start(PaymentLoad.Pace.toAll(network, 0), 1);
            Patience.until("all payments are accepted", () -> last.size() == ACCOUNTS);
            for (Hash id : last) {
                client.awaitFinal(id);
            }
            return PAYMENTS * 1_000_000_000L / (System.nanoTime() - nanos) + " payments a second, "
                    + (cpuNanos(network) - cpuNanos) / PAYMENTS / 1_000 + " microseconds of CPU each on both peers";
        }
    }

    private static long cpuNanos(LocalNetwork network) {
        return network.peers().stream()
                .mapToLong(peer ->
                        peer.process().info().totalCpuDuration().orElseThrow().toNanos())
                .sum();
    }
}
