package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.shell.seed.SeedOptions;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerOptions;

/** Vert.x numbers timers from 0, so a field for a timer that was never set must not be left at 0. */
final class HostTimerIT {
    @Test
    void peerAndTrackerLeaveTheFirstTimerOfTheirHostProgramAlone(@TempDir Path directory) throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            Vertx vertx = network.facilities.vertx();
            long own = vertx.setPeriodic(60_000, fired -> {});
            Tracker tracker =
                    settle(Tracker.start(vertx, TrackerOptions.standard().listeningOn("127.0.0.1", 0)));
            PeerNode peer = network.start(network.options(directory)
                    .seeking(SeedOptions.of(Seed.DHT))
                    .asking(List.of(tracker.udpUrl().orElseThrow())));
            until(
                    peer,
                    view -> view.neighbourhood().sources().stream()
                            .filter(source ->
                                    List.of("tracker", Seed.DHT.kind().source()).contains(source.kind()))
                            .allMatch(source -> source.standing() == PeerView.Standing.WORKS));

            settle(peer.close());
            settle(tracker.close());

            assertThat(own).isZero();
            assertThat(vertx.cancelTimer(own)).as("the timer still runs").isTrue();
        }
    }
}
