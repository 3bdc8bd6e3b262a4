package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.kindling.peer.shell.net.NetLimits;
import org.kindling.peer.shell.net.Transport;
import org.kindling.peer.shell.net.WayOut;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerOptions;

final class SpecFetcherIT {
    @TempDir
    Path directory;

    @Test
    void aNewPeerJoinsWithAShortCapsuleAndNoTracker() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode host = network.start(network.options(directory.resolve("host")));
            Capsule capsule = capsule(network, List.of(), List.of(PeerNetworkFixture.door(host)));

            PeerNode newcomer =
                    network.start(PeerOptions.in(directory.resolve("newcomer")).invitedBy(capsule));

            assertThat(newcomer.spec()).isEqualTo(network.spec);
            until(newcomer, view -> view.links().size() == 1);
        }
    }

    @ParameterizedTest
    @EnumSource(TrackerUrl.Language.class)
    void aNewcomerJoinsWithNothingButATrackerInWhateverLanguage(TrackerUrl.Language language) throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            Tracker tracker = settle(Tracker.start(network.facilities.vertx(), TrackerOptions.standard()));
            String url = switch (language) {
                case SIGNED -> tracker.url();
                case HTTP -> tracker.url() + "/announce";
                case UDP -> tracker.udpUrl().orElseThrow();
            };
            PeerNode host =
                    network.start(network.options(directory.resolve("host")).asking(List.of(url)));
            until(
                    host,
                    view -> view.neighbourhood().sources().stream()
                            .anyMatch(source -> source.state().startsWith("answered")));
            Capsule capsule = capsule(network, List.of(url), List.of());

            PeerNode newcomer =
                    network.start(PeerOptions.in(directory.resolve("newcomer")).invitedBy(capsule));

            until(newcomer, view -> view.links().size() == 1);
            settle(tracker.close());
        }
    }

    @Test
    @Tag("processes")
    void silentPeersDoNotBlockTheOthers() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            Tracker tracker = settle(Tracker.start(network.facilities.vertx(), TrackerOptions.standard()));
            PeerNode host =
                    network.start(network.options(directory.resolve("host")).asking(List.of(tracker.url())));
            until(
                    host,
                    view -> view.neighbourhood().sources().stream()
                            .anyMatch(source -> source.state().startsWith("answered")));
            KeyPair silent = PeerNetworkFixture.key(77);
            int port = settle(silence(network, silent));
            List<Door> doors = IntStream.rangeClosed(1, Capsule.DOORS_MAX)
                    .mapToObj(i -> new Door(NodeId.of(silent.publicKey()), new Endpoint("127.0.0." + i, port)))
                    .toList();
            Capsule capsule = capsule(network, List.of(tracker.url()), doors);

            NetworkSpec fetched = settle(new SpecFetcher(network.facilities, 3_000).fetch(capsule));

            assertThat(fetched).isEqualTo(network.spec);
            settle(tracker.close());
        }
    }

    @Test
    @Tag("processes")
    void aPeerThatDoesNotAnswerAtFirstIsAskedAgain() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode host = network.start(network.options(directory.resolve("host")));
            int port = settle(busyAtFirst(network, host.endpoint()));
            Door door = new Door(host.node(), new Endpoint("127.0.0.1", port));

            NetworkSpec fetched = settle(
                    new SpecFetcher(network.facilities, 3_000).fetch(capsule(network, List.of(), List.of(door))));

            assertThat(fetched).isEqualTo(network.spec);
        }
    }

    /** Leaves the first connection unanswered, and relays the others. */
    private static Future<Integer> busyAtFirst(PeerNetworkFixture network, Endpoint host) {
        Vertx vertx = network.facilities.vertx();
        AtomicInteger calls = new AtomicInteger();
        NetClient client = vertx.createNetClient();
        return vertx.createNetServer()
                .connectHandler(caller -> {
                    if (calls.incrementAndGet() > 1) {
                        caller.pause();
                        client.connect(host.port(), host.host()).onSuccess(inside -> {
                            caller.pipeTo(inside);
                            inside.pipeTo(caller);
                        });
                    }
                })
                .listen(0, "127.0.0.1")
                .map(NetServer::actualPort);
    }

    /** Completes handshakes, and never sends a message. */
    private static Future<Integer> silence(PeerNetworkFixture network, KeyPair key) {
        Vertx vertx = network.facilities.vertx();
        Context context = ((VertxInternal) vertx).createEventLoopContext();
        Promise<Integer> listening = Promise.promise();
        context.runOnContext(here -> new Transport(
                        vertx,
                        context,
                        key,
                        network.spec.id().magic(),
                        NetLimits.standard(),
                        network.facilities.workers().urgent(),
                        WayOut.DIRECT,
                        Instant::now,
                        event -> {})
                .listen("0.0.0.0", 0)
                .onComplete(listening));
        return listening.future();
    }

    @Test
    @Tag("processes")
    void failedAttemptsAreListed() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            Endpoint unreachable = new Endpoint("127.0.0.1", 1);
            Capsule capsule = capsule(
                    network,
                    List.of("http://127.0.0.1:1"),
                    List.of(new Door(NodeId.of(PeerNetworkFixture.RICH.publicKey()), unreachable)));

            assertThatThrownBy(() -> network.start(PeerOptions.in(directory).invitedBy(capsule)))
                    .hasMessageContaining("127.0.0.1:1: connection refused")
                    .hasMessageContaining("http://127.0.0.1:1: connection refused");
        }
    }

    @Test
    void theSpecOfAnotherNetworkIsRejected() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode host = network.start(network.options(directory.resolve("host")));
            NetworkId other = new NetworkId(Hash.sha256(new byte[] {7}));
            Capsule capsule = new Capsule(
                    other,
                    List.of(),
                    List.of(PeerNetworkFixture.door(host)),
                    new VouchedBlock(Height.of(0), Hash.ZERO));

            assertThatThrownBy(() -> network.start(
                            PeerOptions.in(directory.resolve("newcomer")).invitedBy(capsule)))
                    .hasMessageContaining("cannot fetch the spec of network " + other);
        }
    }

    @Test
    void aCapsuleOfAnotherNetworkThanTheDirectoriesIsRefusedAndBothAreNamed() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            settle(network.start(network.options(directory)).close());
            NetworkId other = new NetworkId(Hash.sha256(new byte[] {7}));
            Capsule capsule = new Capsule(other, List.of(), List.of(), new VouchedBlock(Height.of(0), Hash.ZERO));

            assertThatThrownBy(() -> network.start(PeerOptions.in(directory).invitedBy(capsule)))
                    .hasMessageContaining("for network " + other)
                    .hasMessageContaining("'village'")
                    .hasMessageContaining("choose another data directory");
            network.start(PeerOptions.in(directory));
        }
    }

    private static Capsule capsule(PeerNetworkFixture network, List<String> trackers, List<Door> doors) {
        return new Capsule(network.spec.id(), trackers, doors, new VouchedBlock(Height.of(0), Hash.ZERO));
    }
}
