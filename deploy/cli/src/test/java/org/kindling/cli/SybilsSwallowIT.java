package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/**
 * A Sybil attack with processes: attackers hold ten links per honest link, from as many network groups, and forward
 * nothing they receive.
 */
@Tag("long")
final class SybilsSwallowIT {
    private static final int HONEST = 10;
    private static final int SYBILS = 4 * HONEST;
    private static final int CALLS_EACH = HONEST;
    private static final int SETTLED = HONEST - 2;
    private static final int WARM_UP = 240;

    /** Rationale: a pause of one peer delays a payment at all others, so one payment in a hundred decides the p99. */
    private static final int PAYMENTS = 720;

    private static final double DELIVERY_MIN = 0.999;
    private static final double P99_TIMES_MAX = 2;

    @TempDir
    private Path directory;

    @Test
    void paymentsArriveWithinTwiceTheUsualTime() throws Exception {
        try (HonestPeersFixture network = new HonestPeersFixture(directory, HONEST, SYBILS)) {
            network.start();
            network.awaitLinks(SETTLED);
            try (Propagation propagation = new Propagation(network)) {
                propagation.pay(WARM_UP);
                Propagation.Spread calm = propagation.pay(PAYMENTS);
                Kindling attackers = network.attack(
                        new SybilProcess.Plan(CALLS_EACH, 4, Duration.ofSeconds(10)),
                        IntStream.range(0, HONEST).boxed().toList());
                Patience.until("most links are to attackers", () -> mostlyStrangers(network));
                Propagation.Spread attacked = propagation.pay(PAYMENTS);
                double p99Times = attacked.quantile(0.99) / calm.quantile(0.99);

                System.out.printf(
                        "sybils: delivered %.4f of %d; p50 %.1f then %.1f ms, p99 %.1f then %.1f ms, %.2f times; %s%n",
                        attacked.delivered(),
                        attacked.expected(),
                        calm.quantile(0.5),
                        attacked.quantile(0.5),
                        calm.quantile(0.99),
                        attacked.quantile(0.99),
                        p99Times,
                        shares(network));
                assertThat(attacked.delivered()).isGreaterThanOrEqualTo(DELIVERY_MIN);
                assertThat(p99Times).isLessThanOrEqualTo(P99_TIMES_MAX);
                assertThat(attackers.interrupt().err()).containsPattern("swallowed [1-9]");
            }
        }
    }

    private static boolean mostlyStrangers(HonestPeersFixture network) throws Exception {
        for (int peer = 0; peer < HONEST; peer++) {
            List<Boolean> links =
                    network.links(peer).stream().map(network::isHonest).toList();
            long strangers = links.stream().filter(isHonest -> !isHonest).count();
            if (2 * strangers <= links.size()) {
                return false;
            }
        }
        return true;
    }

    private static String shares(HonestPeersFixture network) throws Exception {
        StringBuilder shares = new StringBuilder("honest of links:");
        for (int peer = 0; peer < HONEST; peer++) {
            List<Boolean> links =
                    network.links(peer).stream().map(network::isHonest).toList();
            shares.append(' ')
                    .append(links.stream().filter(isHonest -> isHonest).count())
                    .append('/')
                    .append(links.size());
        }
        return shares.toString();
    }
}
