package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.kindling.peer.shell.PeerNetworkFixture.door;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import io.vertx.core.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.shell.disk.Location;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.tracker.FreePort;

final class PeerNodeIT {
    @TempDir
    Path directory;

    @Test
    void twoPeersGossipATransactionMineItAndAgree() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode miner =
                    network.start(network.options(directory.resolve("miner")).mining());
            PeerNode other =
                    network.start(network.options(directory.resolve("other")).knowing(List.of(door(miner))));
            until(other, view -> view.links().size() == 1);
            Transaction payment = network.payment(0);

            Verdict verdict = settle(other.submit(payment));

            assertThat(verdict.isAccepted()).isTrue();
            until(other, view -> view.account(PeerNetworkFixture.POOR).balance().equals(Amount.of(1_000)));
            until(miner, view -> view.account(PeerNetworkFixture.POOR).balance().equals(Amount.of(1_000)));
            settle(miner.instruct(new Instruction.StopMining()));
            PeerView.Head head = settle(miner.ask(PeerView::head));
            until(
                    other,
                    view -> view.isOnBestChain(head.block())
                            && view.head().stateRoot().equals(head.stateRoot()));
            assertThat(settle(indexed(other, payment))).isPresent();
        }
    }

    @Test
    void paymentsThatAreHandedOverTogetherAreAcknowledgedInOneStep() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode peer = network.start(network.options(directory));
            Set<Long> steps = ConcurrentHashMap.newKeySet();
            peer.listen(fact -> {
                if (fact instanceof Fact.SubmissionSettled) {
                    steps.add(peer.vitals().steps());
                }
            });

            List<Future<Verdict>> verdicts = peer.submitAll(
                    IntStream.range(0, 16).mapToObj(network::payment).toList(), /* mayReplace= */ true);

            assertThat(settle(Future.all(verdicts)).<Verdict>list()).hasSize(16).allMatch(Verdict::isAccepted);
            assertThat(steps).hasSize(1);
        }
    }

    @Test
    void whatOnePeerSendsTheOtherReceives() throws Exception {
        try (PeerNetworkFixture network = PeerNetworkFixture.quick()) {
            PeerNode miner =
                    network.start(network.options(directory.resolve("miner")).mining());
            PeerNode other =
                    network.start(network.options(directory.resolve("other")).knowing(List.of(door(miner))));
            until(other, view -> view.head().height().value() >= 2);

            long sent = settle(miner.ask(view -> sentBytes(miner, view)));

            assertThat(sent).isPositive();
            until(other, view -> receivedBytes(view) >= sent);
            long received = settle(other.ask(PeerNodeIT::receivedBytes));
            long sentSince = settle(miner.ask(view -> sentBytes(miner, view)));
            assertThat(received).isLessThanOrEqualTo(sentSince);
        }
    }

    private static long sentBytes(PeerNode peer, PeerView view) {
        return view.links().stream()
                .mapToLong(link -> peer.sentBytes(link.id()))
                .sum();
    }

    private static long receivedBytes(PeerView view) {
        return view.links().stream().mapToLong(PeerView.Link::receivedBytes).sum();
    }

    @Test
    void aPeerRestartsFromItsDiskAlone() throws Exception {
        try (PeerNetworkFixture network = PeerNetworkFixture.quick()) {
            PeerNode first = network.start(network.options(directory).mining());
            settle(first.submit(network.payment(0)));
            until(first, view -> view.head().height().value() >= 3 && view.mempoolSize() == 0);
            settle(first.instruct(new Instruction.StopMining()));
            PeerView.Head head = settle(first.ask(PeerView::head));
            NodeId node = first.node();
            settle(first.close());

            PeerNode again = network.start(PeerOptions.in(directory));

            assertThat(again.node()).isEqualTo(node);
            until(again, view -> view.head().height().compareTo(head.height()) >= 0);
            until(again, view -> view.isOnBestChain(head.block()));
            until(again, view -> view.account(PeerNetworkFixture.POOR).balance().equals(Amount.of(1_000)));
        }
    }

    @Test
    void aPeerWithADamagedSpecOrAMissingKeyDoesNotStartAndSaysWhy() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            settle(network.start(network.options(directory)).close());
            Files.writeString(directory.resolve("network.spec"), "rot");
            Files.writeString(directory.resolve("network.spec.old"), "rot");

            assertThatThrownBy(() -> network.start(PeerOptions.in(directory)))
                    .hasMessageContaining(directory.resolve("network.spec") + " is damaged")
                    .hasMessageContaining("name the network again");

            Files.delete(directory.resolve("node.key"));

            assertThatThrownBy(() -> network.start(network.options(directory)))
                    .hasMessageContaining(directory.resolve("node.key") + " is missing")
                    .hasMessageContaining("restore it from a backup");
            assertThat(directory.resolve("node.key")).doesNotExist();
        }
    }

    @Test
    void aKilledPeerKeepsAcceptedTransactions() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode first = network.start(network.options(directory));
            Transaction payment = network.payment(0);
            settle(first.submit(payment));
            settle(first.kill());

            PeerNode again = network.start(network.options(directory));

            until(again, view -> view.waiting(payment.id()).isPresent());
        }
    }

    @Test
    void aBanOutlivesAKillAndHoldsInBothDirections() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode unwanted =
                    network.start(network.options(directory.resolve("unwanted")).mining());
            PeerNode first =
                    network.start(network.options(directory.resolve("peer")).knowing(List.of(door(unwanted))));
            until(first, view -> view.links().size() == 1);

            settle(first.instruct(new Instruction.Ban(unwanted.node().hex(), "talks too much", 3_600_000)));
            until(first, view -> view.links().isEmpty());
            settle(first.askIndex(index -> index.height()));
            settle(first.kill());
            PeerNode again =
                    network.start(network.options(directory.resolve("peer")).knowing(List.of(door(unwanted))));
            settle(unwanted.instruct(new Instruction.Befriend(again.endpoint())));
            until(
                    unwanted,
                    view -> view.neighbourhood().refusals().stream()
                            .anyMatch(refusal -> refusal.reason().contains(Fault.BANNED.text())));

            assertThat(settle(again.ask(PeerView::bans)))
                    .extracting(Ban::whom, Ban::reason)
                    .containsExactly(tuple(unwanted.node().hex(), "talks too much"));
            assertThat(settle(again.ask(PeerView::links))).isEmpty();
        }
    }

    @Test
    void aKilledPeerClosesAllFilesBeforeItReleasesItsDirectory() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode peer = network.start(network.options(directory));
            settle(peer.submit(network.payment(0)));
            List<Path> held = openFiles();

            settle(peer.kill());

            assertThat(held).isNotEmpty();
            assertThat(openFiles()).isEmpty();
        }
    }

    /** Files below the directory that this process has open, as listed by Linux. */
    private List<Path> openFiles() throws IOException {
        List<Path> open = new ArrayList<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors) {
                target(descriptor).ifPresent(open::add);
            }
        }
        return open.stream().filter(file -> file.startsWith(directory)).toList();
    }

    private static Optional<Path> target(Path descriptor) throws IOException {
        try {
            return Optional.of(Files.readSymbolicLink(descriptor));
        } catch (NoSuchFileException closedMeanwhile) {
            return Optional.empty();
        }
    }

    @Test
    void aPeerWhoseStepThrowsWhileItLeavesStillStops() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode peer = network.start(network.options(directory));
            network.facilities.workers().close();

            Future<Future<Void>> left = peer.ask(view -> {
                // A single payment would be checked without the workers.
                peer.submitAll(List.of(network.payment(0), network.payment(1)), /* mayReplace= */ true);
                return peer.close();
            });

            assertThatThrownBy(() -> settle(left.compose(closed -> closed)))
                    .hasMessageContaining("a step of the peer failed");
            assertThat(openFiles()).isEmpty();
        }
    }

    @Test
    void aRejectedTransactionHasANamedFault() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode peer = network.start(network.options(directory));
            settle(peer.submit(network.payment(0)));

            Verdict again = settle(peer.submit(network.payment(0)));
            Verdict tooFar = settle(peer.submit(network.payment(100_000)));

            assertThat(again).isEqualTo(Verdict.ALREADY_KNOWN);
            assertThat(tooFar.refusal()).contains(Fault.NONCE_TOO_FAR);
        }
    }

    @Test
    void aDirectoryInUseIsNotOpenedTwice() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            network.start(network.options(directory));

            assertThatThrownBy(() -> network.start(network.options(directory)))
                    .hasMessageContaining("is in use by another peer");
        }
    }

    @Test
    void aPeerUsesItsLastPortAgainUnlessThatIsTaken() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            Path remembered = directory.resolve("listen.port");
            int port = FreePort.take();
            Files.writeString(remembered, port + "\n");
            PeerNode first = network.start(network.options(directory));
            settle(first.close());
            PeerNode again = network.start(PeerOptions.in(directory));
            settle(again.close());
            PeerNode elsewhere;
            try (ServerSocket taken = new ServerSocket(first.endpoint().port(), 1, InetAddress.getLoopbackAddress())) {
                elsewhere = network.start(PeerOptions.in(directory));

                assertThat(taken.isBound()).isTrue();
            }

            assertThat(first.endpoint().port()).isEqualTo(port);
            assertThat(again.endpoint()).isEqualTo(first.endpoint());
            assertThat(Files.readString(remembered))
                    .isEqualTo(elsewhere.endpoint().port() + "\n");
            assertThat(elsewhere.endpoint()).isNotEqualTo(first.endpoint());
        }
    }

    @Test
    void ifAPeerCannotListenItsFilesAreClosedBeforeTheStartFails() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture();
                ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            PeerOptions refused = network.options(directory).listeningOn("127.0.0.1", taken.getLocalPort());

            for (int attempt = 1; attempt <= 5; attempt++) {
                assertThatThrownBy(() -> network.start(refused)).hasMessageContaining("choose another port");

                assertThatCode(() -> PeerFiles.open(directory, report -> {}).close())
                        .doesNotThrowAnyException();
            }
        }
    }

    @Test
    void aPeerThatHasStoppedLeavesNothingBehindOnItsEventLoops() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode closed = network.start(network.options(directory.resolve("closed")));
            PeerNode killed = network.start(network.options(directory.resolve("killed")));

            settle(closed.close());
            settle(killed.kill());

            assertThat(network.facilities.vertx().deploymentIDs()).isEmpty();
        }
    }

    @Test
    void aStoppedPeerAnswersNoQueries() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode peer = network.start(network.options(directory));

            settle(peer.close());

            assertThat(peer.stopped().succeeded()).isTrue();
            assertThatThrownBy(() -> settle(peer.ask(PeerView::head))).hasCauseInstanceOf(PeerStopped.class);
            assertThatThrownBy(() -> settle(peer.submit(network.payment(0)))).hasCauseInstanceOf(PeerStopped.class);
        }
    }

    private static Future<Optional<Location>> indexed(PeerNode peer, Transaction transaction) {
        return peer.askIndex(index -> index.transaction(transaction.id()));
    }
}
