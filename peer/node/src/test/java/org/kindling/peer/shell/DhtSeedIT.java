package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.shell.seed.SeedOptions;
import org.kindling.protocol.identity.Endpoint;

/** Real peers that find each other only through their distributed hash table. */
@Tag("processes")
final class DhtSeedIT {
    @TempDir
    Path directory;

    private PeerNode start(PeerNetworkFixture network, String name, Endpoint... known) throws Exception {
        return network.start(network.options(directory.resolve(name))
                .seeking(SeedOptions.of(Seed.DHT).withDhtNodes(List.of(known))));
    }

    @Test
    void peersThatKnowOneNodeFindEachOther() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode first = start(network, "first");
            PeerNode second = start(network, "second", first.endpoint());
            PeerNode third = start(network, "third", first.endpoint());

            until(second, view -> view.links().size() == 2);
            until(third, view -> view.links().size() == 2);
        }
    }

    @Test
    void theFirstNodeWorksWithoutAnyOther() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode first = start(network, "first");

            until(
                    first,
                    view -> view.neighbourhood().sources().stream()
                            .anyMatch(source -> source.standing() == PeerView.Standing.WORKS
                                    && source.state().contains("this is the first node")));
        }
    }

    @Test
    void aNodeOfAnotherNetworkHelpsToFindPeersButIsNoPeer() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture();
                PeerNetworkFixture elsewhere = new PeerNetworkFixture()) {
            PeerNode stranger = start(elsewhere, "stranger");
            PeerNode first = start(network, "first", stranger.endpoint());
            PeerNode second = start(network, "second", stranger.endpoint());

            until(first, view -> view.links().size() == 1);
            until(second, view -> view.links().size() == 1);

            assertThat(settle(stranger.ask(PeerView::links))).isEmpty();
        }
    }

    @Test
    void aPeerThatDoesNotListenFindsOthers() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode first = start(network, "first");
            start(network, "second", first.endpoint());

            PeerNode quiet = network.start(network.options(directory.resolve("quiet"))
                    .seeking(SeedOptions.of(Seed.DHT).withDhtNodes(List.of(first.endpoint())))
                    .notListening());

            until(quiet, view -> !view.links().isEmpty());
        }
    }
}
