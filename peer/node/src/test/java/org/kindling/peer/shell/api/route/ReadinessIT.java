package org.kindling.peer.shell.api.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.peer.shell.api.ApiFixture.settle;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.api.ApiFixture;
import org.kindling.protocol.ledger.NetworkSpec;

/** {@code /readyz} of peers that reach no other. */
final class ReadinessIT {
    private final AtomicLong clock = new AtomicLong();

    @Test
    void aRestartedPeerBecomesReadyThoughItsWholeNetworkIsDown(@TempDir Path directory) throws Exception {
        NetworkSpec network;
        try (ApiFixture before = ApiFixture.mining(directory)) {
            network = before.spec;
            before.until(view -> view.head().height().value() >= 2);
        }
        try (ApiFixture restarted = ApiFixture.cutOff(directory, network)) {
            assertThat(restarted.get("/readyz").json().getString("reason")).isEqualTo("isolated");

            Readiness readiness = new Readiness(restarted.node, clock::get);
            assertThatThrownBy(() -> settle(readiness.check())).hasMessageContaining("no links");
            clock.addAndGet(Readiness.SEARCH_MILLIS);

            settle(readiness.check());
        }
    }

    @Test
    void aNewPeerWithoutAnyBlockDoesNot(@TempDir Path directory) throws Exception {
        try (ApiFixture newcomer = ApiFixture.cutOff(directory)) {
            Readiness readiness = new Readiness(newcomer.node, clock::get);
            clock.addAndGet(100 * Readiness.SEARCH_MILLIS);

            assertThatThrownBy(() -> settle(readiness.check()))
                    .hasMessageContaining("no links to any of 1 known peers");
        }
    }

    @Test
    void theFirstPeerOfANetworkIsReadyAtOnce(@TempDir Path directory) throws Exception {
        try (ApiFixture first = ApiFixture.idle(directory)) {
            assertThat(first.get("/readyz").status()).isEqualTo(200);

            Readiness readiness = new Readiness(first.node, clock::get);
            assertThatThrownBy(() -> settle(readiness.checkWithValidator())).hasMessageContaining("no block");
            clock.addAndGet(Readiness.SEARCH_MILLIS);
            settle(readiness.checkWithValidator());
        }
    }
}
