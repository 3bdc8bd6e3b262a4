package org.kindling.localnet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.member.RoleName;
import org.kindling.api.status.StatusAnswer;
import org.kindling.client.KindlingClient;
import org.kindling.localnet.load.PaymentLoad;
import org.kindling.localnet.process.Await;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NodeId;

/** The embedded network, as a test of a user starts it. */
final class LocalNetworkIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    @Test
    void aPaymentOfAFundedWalletBecomesFinalOnAnotherPeerAndSurvivesARestartOfTheNetwork() throws IOException {
        Hash payment;
        try (LocalNetwork network = LocalNetwork.start(directory, 2)) {
            KindlingClient client = network.peer(0).client();
            payment = client.pay(network.wallet(0), client.address(network.wallet(1)), 5)
                    .id();
            Await.until("the payment to be final", TIMEOUT, () -> isFinal(network.peer(1), payment));
        }

        try (LocalNetwork resumed = LocalNetwork.start(directory, 2)) {
            Await.until("the payment to be found", TIMEOUT, () -> isFinal(resumed.peer(1), payment));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePeersOfAPrivateNetworkBecomeMembersAndAPaymentBecomesFinal(boolean hasTracker) throws IOException {
        try (LocalNetwork network = LocalNetwork.builder(directory)
                .peers(1)
                .membersOnly(true)
                .tracker(hasTracker)
                .start()) {
            LocalPeer newcomer = hasTracker ? network.add() : network.add(network.requireInvitation());
            KindlingClient client = network.peer(0).client();

            Hash payment = client.pay(network.wallet(1), client.address(network.wallet(2)), 5)
                    .id();

            assertThat(network.spec().membership().isPrivate()).isTrue();
            Await.until("the payment to be final", TIMEOUT, () -> isFinal(newcomer, payment));
            Await.until(
                    "both peers to be members",
                    TIMEOUT,
                    () -> network.peers().stream().allMatch(LocalNetworkIT::isMember));
        }
    }

    @Test
    void aSplitCutsTheLinksAndRestoringBringsBackLinksAndKilledPeers() {
        try (LocalNetwork network =
                LocalNetwork.builder(directory).peers(2).tracker(false).start()) {
            LocalPeer second = network.peer(1);
            Optional<NodeId> node = second.node();

            network.split(Set.of(1));
            Await.until("the link to be cut", TIMEOUT, () -> !second.isLinked());
            second.kill();
            assertThatThrownBy(second::client).hasMessageContaining("does not run");
            network.restore();

            Await.until("a new link", TIMEOUT, second::isLinked);
            assertThat(second.node()).isEqualTo(node);
        }
    }

    @Test
    void aStreamSendsEachPaymentOnceAlthoughItsPeerIsDownAtFirst() {
        List<PaymentLoad.Attempt> attempts = new CopyOnWriteArrayList<>();
        try (LocalNetwork network = LocalNetwork.start(directory, 1);
                PaymentLoad load = new PaymentLoad(network, 4, Optional.empty(), attempts::add)) {
            load.signInAdvance(10);
            network.peer(0).kill();

            load.start(PaymentLoad.Pace.toAll(network, 0), 1);
            Await.until("a failed attempt", TIMEOUT, () -> load.repeated() > 0);
            network.peer(0).restart();
            Await.until("all payments", TIMEOUT, () -> load.accepted() == 10);

            assertThat(attempts.stream()
                            .filter(attempt -> attempt.answer().isAccepted())
                            .map(attempt -> attempt.payment().id()))
                    .hasSize(10)
                    .doesNotHaveDuplicates();
        }
    }

    private static boolean isMember(LocalPeer peer) {
        return peer.status()
                .flatMap(StatusAnswer::membership)
                .filter(own -> own.role() == RoleName.MEMBER)
                .isPresent();
    }

    private static boolean isFinal(LocalPeer peer, Hash payment) {
        return peer.read(PeerRoutes.TRANSACTION.at(payment.hex()))
                .filter(answer -> answer.status() == Confirmation.FINAL)
                .isPresent();
    }
}
