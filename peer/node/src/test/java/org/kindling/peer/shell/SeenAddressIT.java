package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;

final class SeenAddressIT {
    @TempDir
    Path directory;

    private static List<Endpoint> advertised(PeerView view) {
        return view.self().endpoints();
    }

    @Test
    void aPeerOnAWildcardAdvertisesItsObservedAddressAndIsReachedThere() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode first = network.start(network.options(directory.resolve("first")));
            PeerNode second = network.start(network.options(directory.resolve("second"))
                    .listeningOn("0.0.0.0", 0)
                    .knowing(List.of(PeerNetworkFixture.door(first))));

            until(second, view -> !advertised(view).isEmpty());
            List<Endpoint> found = settle(second.ask(SeenAddressIT::advertised));
            PeerNode third = network.start(network.options(directory.resolve("third"))
                    .notListening()
                    .knowing(List.of(new Door(second.node(), found.get(0)))));
            until(
                    second,
                    view -> view.links().stream().anyMatch(link -> link.node().equals(third.node())));

            assertThat(found)
                    .containsExactly(new Endpoint("127.0.0.1", second.endpoint().port()));
            List<Direction> directions = settle(second.ask(view -> view.links().stream()
                    .filter(link -> link.node().equals(third.node()))
                    .map(PeerView.Link::direction)
                    .toList()));
            assertThat(directions).containsExactly(Direction.INBOUND);
        }
    }

    @Test
    void aConfiguredWildcardIsReplacedToo() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode first = network.start(network.options(directory.resolve("first")));
            PeerNode second = network.start(network.options(directory.resolve("second"))
                    .listeningOn("0.0.0.0", 0)
                    .reachableAt(List.of(new Endpoint("0.0.0.0", 4_711)))
                    .knowing(List.of(PeerNetworkFixture.door(first))));

            until(second, view -> !advertised(view).isEmpty());

            List<Endpoint> found = settle(second.ask(SeenAddressIT::advertised));
            assertThat(found).containsExactly(new Endpoint("127.0.0.1", 4_711));
        }
    }
}
