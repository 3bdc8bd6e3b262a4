package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.Genesis;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.peer.shell.disk.store.Store;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Voting;

/** A directory whose blocks do not obey the rules of this version, as if another version had written them. */
final class UnreadableChainIT {
    private static final int BLOCKS = 20;

    @TempDir
    private Path directory;

    @Test
    void aValidatorRefusesToStartAndAnotherPeerFetchesTheBlocksAgain() throws Exception {
        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            write(network);

            assertThatThrownBy(() -> network.start(network.options(directory).validating(PeerNetworkFixture.key(1))))
                    .hasMessageContaining("reach height " + BLOCKS)
                    .hasMessageContaining("nothing was changed");

            PeerNode follower = network.start(network.options(directory));
            long height = PeerNetworkFixture.settle(
                    follower.ask(view -> view.head().height().value()));
            assertThat(height).isZero();
        }
    }

    @Test
    void aValidatorStartsAlthoughAnAbandonedBranchIsHigherThanItsChain() throws Exception {
        List<KeyPair> founders = StakeChainFixture.keys(1);
        NetworkSpec spec = StakeChainFixture.spec(Voting.Stall.WAIT, founders);
        StakeChainFixture abandoned = new StakeChainFixture(spec, founders, PeerNetworkFixture.POOR, 0);
        StakeChainFixture won = abandoned.fork(Address.of(founders.get(0).publicKey()));
        for (int i = 0; i < BLOCKS; i++) {
            abandoned.grow();
            abandoned.grow();
            won.grow(founders.toArray(KeyPair[]::new));
        }
        Block last = won.blocks().get(BLOCKS / 2);
        List<StoredEntry> entries = new ArrayList<>();
        Stream.concat(abandoned.blocks().stream(), won.blocks().stream())
                .forEach(block -> entries.add(new StoredEntry.CheckedBlock(block)));
        entries.add(new StoredEntry.FinalCheckpoint(
                new LastFinal(new Checkpoint(spec.slotAt(last.header().timeMillis()), last.id()), Optional.empty())));
        persist(spec, entries);

        try (PeerNetworkFixture network = new PeerNetworkFixture()) {
            PeerNode validator =
                    network.start(PeerOptions.in(directory).of(spec).validating(founders.get(0)));

            assertThat(PeerNetworkFixture.<Boolean>settle(validator.ask(view -> view.isOnBestChain(last.id()))))
                    .isTrue();
        }
    }

    private void write(PeerNetworkFixture network) throws Exception {
        BlockHeader parent = Genesis.of(network.spec).block().header();
        MountainRange history = MountainRange.EMPTY.append(parent.id());
        List<StoredEntry> blocks = new ArrayList<>();
        for (int i = 1; i <= BLOCKS; i++) {
            parent = new BlockHeader(new BlockHeader.Fields(
                    BlockHeader.VERSION,
                    parent.height().next(),
                    parent.id(),
                    parent.timeMillis() + 1,
                    Block.transactionRoot(List.of()),
                    0,
                    Hash.ZERO,
                    history.root(),
                    Address.of(PeerNetworkFixture.key(1).publicKey()),
                    new Seal.Work(0x207fffff, i)));
            history = history.append(parent.id());
            blocks.add(new StoredEntry.CheckedBlock(new Block(parent, List.of())));
        }
        persist(network.spec, blocks);
    }

    private void persist(NetworkSpec spec, List<StoredEntry> entries) throws Exception {
        try (PeerFiles opened = PeerFiles.open(directory, report -> {})) {
            opened.nodeKey(new SecureRandom());
            opened.apiToken(new SecureRandom());
            try (Store store = opened.store(spec, Runnable::run)) {
                store.persist(entries);
            }
        }
    }
}
