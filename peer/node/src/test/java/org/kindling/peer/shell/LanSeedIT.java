package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.shell.seed.SeedOptions;

/** Real peers that know only the local network; here that is one machine, whose loopback carries multicast. */
@Tag("processes")
final class LanSeedIT {
    @TempDir
    Path directory;

    private static PeerNode neighbour(PeerNetworkFixture network, Path home) throws Exception {
        return network.start(network.options(home).seeking(SeedOptions.of(Seed.LAN)));
    }

    private static String state(PeerView view) {
        return view.neighbourhood().sources().stream()
                .filter(source -> source.kind().equals("local-network"))
                .findFirst()
                .orElseThrow()
                .state();
    }

    @Test
    void peersFindEachOtherOnTheLocalNetworkAndIgnoreThoseOfAnother() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture();
                PeerNetworkFixture elsewhere = new PeerNetworkFixture()) {
            PeerNode stranger = neighbour(elsewhere, directory.resolve("stranger"));
            PeerNode first = neighbour(network, directory.resolve("first"));
            PeerNode second = neighbour(network, directory.resolve("second"));

            until(first, view -> view.links().size() == 1);
            until(second, view -> view.links().size() == 1);

            assertThat(settle(first.ask(LanSeedIT::state)) + settle(second.ask(LanSeedIT::state)))
                    .contains("this peer listens on 127.0.0.1, which only peers on this machine can reach");
            assertThat(settle(stranger.ask(PeerView::links))).isEmpty();
            int known = settle(stranger.ask(view -> view.neighbourhood().known()));
            assertThat(known).isZero();
        }
    }

    @Test
    void aPeerThatDoesNotListenReportsWhyThisSeedIsUnused() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode quiet = network.start(
                    network.options(directory).seeking(SeedOptions.of(Seed.LAN)).notListening());

            until(quiet, view -> state(view).startsWith("silent"));

            assertThat(settle(quiet.ask(LanSeedIT::state)))
                    .isEqualTo("silent: this peer does not listen, so neighbours could not connect to it");
        }
    }
}
