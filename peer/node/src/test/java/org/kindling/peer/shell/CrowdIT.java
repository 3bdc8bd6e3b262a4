package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.PeerNetworkFixture.settle;
import static org.kindling.peer.shell.PeerNetworkFixture.until;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.ledger.Amount;

@Tag("processes")
final class CrowdIT {
    private static final int PEERS = 50;

    @TempDir
    Path directory;

    @Test
    void fiftyPeersInOneProcessFindEachOtherAndAgree() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode miner =
                    network.start(network.options(directory.resolve("miner")).mining());
            until(miner, view -> view.head().height().value() >= 3);
            // Otherwise a slow machine would make more blocks meanwhile, and each costs fifty checks.
            settle(miner.instruct(new Instruction.StopMining()));
            List<PeerNode> crowd = new ArrayList<>();
            for (int i = 1; i < PEERS; i++) {
                crowd.add(network.start(network.options(directory.resolve("peer" + i))
                        .knowing(List.of(PeerNetworkFixture.door(miner)))));
            }

            settle(miner.instruct(new Instruction.StartMining()));
            settle(crowd.get(PEERS / 2).submit(network.payment(0)));
            until(miner, view -> view.account(PeerNetworkFixture.POOR).balance().equals(Amount.of(1_000)));
            settle(miner.instruct(new Instruction.StopMining()));

            PeerView.Head head = settle(miner.ask(PeerView::head));
            for (PeerNode peer : crowd) {
                until(peer, view -> view.isOnBestChain(head.block()));
                until(peer, view -> view.links().size() >= 4);
                assertThat(peer.vitals().gossipDropped()).isZero();
            }
        }
    }
}
