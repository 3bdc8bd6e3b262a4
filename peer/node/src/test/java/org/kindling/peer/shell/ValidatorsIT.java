package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.ledger.Height;

/**
 * Validators with real sockets and disks: blocks become final with them, stay available without them, and become final
 * again when they return.
 */
final class ValidatorsIT {
    @TempDir
    Path directory;

    @Test
    void finalityStopsWithoutEnoughValidatorsAndGoesOnWhenTheyAreBack() throws Exception {
        List<Path> homes = List.of(directory.resolve("a"), directory.resolve("b"), directory.resolve("c"));
        try (PeerNetworkFixture network = PeerNetworkFixture.ofValidators(homes)) {
            List<PeerNode> peers = new ArrayList<>();
            for (Path home : homes) {
                PeerOptions options = network.options(home).mining();
                peers.add(network.start(
                        peers.isEmpty() ? options : options.knowing(List.of(PeerNetworkFixture.door(peers.get(0))))));
            }
            PeerNode first = peers.get(0);
            PeerNetworkFixture.until(first, view -> view.finality().lastHeight().value() > 0);

            settle(peers.get(2).close());
            PeerNetworkFixture.until(first, view -> view.finality().isStalled());
            PeerView.Finality stalled = settle(first.ask(PeerView::finality));
            Height head = settle(first.ask(view -> view.head().height()));
            PeerNetworkFixture.until(first, view -> view.head().height().value() > head.value() + 1);
            double votedLately = settle(first.ask(view -> view.turnout(0).votedLately()));
            assertThat(votedLately).isBetween(0.6, 0.7);

            network.start(network.options(homes.get(2)).mining().knowing(List.of(PeerNetworkFixture.door(first))));
            PeerNetworkFixture.until(first, view -> view.finality().lastHeight().compareTo(stalled.lastHeight()) > 0);
            PeerNetworkFixture.until(first, view -> !view.finality().isStalled());
        }
    }
}
