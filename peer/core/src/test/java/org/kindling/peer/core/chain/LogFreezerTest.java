package org.kindling.peer.core.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.MINER;
import static org.kindling.peer.core.chain.BlockFixture.address;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.core.chain.body.MemoryFrozenChain;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;

/** A block log that was never frozen, read in the order in which it was written. */
final class LogFreezerTest {
    private static final int BLOCKS = 3 * FrozenPage.BLOCKS + Freezer.DEPTH;

    private final Map<Hash, Block> disk = new LinkedHashMap<>();
    private final MemoryFrozenChain frozen = new MemoryFrozenChain(disk);

    @Test
    void thePagesAreThoseThatARunningPeerWrites() {
        BlockFixture ledger = new BlockFixture();
        List<Block> log = new ArrayList<>(ledger.run(ledger.genesis(), MINER, BLOCKS));
        Block fork = log.get(FrozenPage.BLOCKS - 4);
        log.addAll(FrozenPage.BLOCKS + 4, ledger.run(fork, address(BlockFixture.BOB), 6));
        ChainFixture running = new ChainFixture(BlockFixture.SPEC, Limits.standard());
        log.forEach(running::take);
        running.freeze();

        List<FrozenPage> pages = read(log, new LogFreezer(BlockFixture.SPEC, frozen, Optional.empty()));

        assertThat(pages).hasSize(3).isEqualTo(sorted(running.pages()));
        assertThat(pages.get(0).sideBlocks()).hasSize(3);
        assertThat(pages.get(1).sideBlocks()).isEmpty();
    }

    @Test
    void anInterruptedStartIsContinued() {
        BlockFixture ledger = new BlockFixture();
        List<Block> log = ledger.run(ledger.genesis(), MINER, BLOCKS);
        int killedAt = FrozenPage.BLOCKS + Freezer.DEPTH + 10;
        read(log.subList(0, killedAt), new LogFreezer(BlockFixture.SPEC, frozen, Optional.empty()));
        assertThat(frozen.height()).isEqualTo(FrozenPage.BLOCKS);

        read(log.subList(100, BLOCKS), new LogFreezer(BlockFixture.SPEC, frozen, Optional.empty()));

        assertThat(frozen.height()).isEqualTo(3L * FrozenPage.BLOCKS);
        assertThat(frozen.id(3L * FrozenPage.BLOCKS))
                .contains(log.get(3 * FrozenPage.BLOCKS - 1).id());
    }

    @Test
    void withValidatorsNothingAboveTheLastFinalCheckpointIsFrozen() {
        NetworkSpec spec = StakeChainFixture.spec(Voting.Stall.WAIT, StakeChainFixture.keys(1));
        List<Block> log = signed(spec, Genesis.of(spec).block(), BLOCKS, 0);
        Block last = log.get(2 * FrozenPage.BLOCKS + 10);
        Checkpoint checkpoint = new Checkpoint(spec.slotAt(last.header().timeMillis()), last.id());

        LogFreezer freezer = new LogFreezer(spec, frozen, Optional.of(checkpoint));
        List<FrozenPage> pages = read(log, freezer);

        assertThat(pages).hasSize(2);
        assertThat(freezer.isOnFinalBranch()).isTrue();
        assertThat(read(log, new LogFreezer(spec, new MemoryFrozenChain(disk), Optional.empty())))
                .isEmpty();
    }

    @Test
    void aFinalCheckpointOnALaterBranchShowsThatTheWrongBlocksWereFrozen() {
        NetworkSpec spec = StakeChainFixture.spec(Voting.Stall.WAIT, StakeChainFixture.keys(1));
        List<Block> log = new ArrayList<>(signed(spec, Genesis.of(spec).block(), BLOCKS, 0));
        List<Block> other = signed(spec, log.get(99), 500, 1);
        log.addAll(other);
        Checkpoint checkpoint =
                new Checkpoint(Slot.of(BLOCKS), other.get(other.size() - 1).id());

        LogFreezer freezer = new LogFreezer(spec, frozen, Optional.of(checkpoint));

        assertThat(read(log, freezer)).isNotEmpty();
        assertThat(freezer.isOnFinalBranch()).isFalse();
    }

    @Test
    void aFinalCheckpointOnAForgottenBranchShowsThatTheWrongBlocksWereFrozen() {
        NetworkSpec spec = StakeChainFixture.spec(Voting.Stall.WAIT, StakeChainFixture.keys(1));
        List<Block> log = new ArrayList<>(signed(spec, Genesis.of(spec).block(), BLOCKS, 0));
        List<Block> other = signed(spec, log.get(99), 20, 1);
        log.addAll(110, other.subList(0, 10));
        log.addAll(other.subList(10, 20));
        Checkpoint checkpoint = new Checkpoint(Slot.of(BLOCKS), other.get(19).id());
        LogFreezer freezer = new LogFreezer(spec, frozen, Optional.of(checkpoint));

        assertThat(read(log, freezer)).isNotEmpty();
        assertThat(freezer.isOnFinalBranch()).isFalse();
    }

    private List<FrozenPage> read(List<Block> log, LogFreezer freezer) {
        List<FrozenPage> pages = new ArrayList<>();
        for (Block block : log) {
            disk.put(block.id(), block);
            freezer.add(block.header()).ifPresent(page -> {
                frozen.add(page);
                pages.add(page);
            });
        }
        return sorted(pages);
    }

    private static List<FrozenPage> sorted(List<FrozenPage> pages) {
        return pages.stream()
                .map(page -> new FrozenPage(
                        page.first(),
                        page.entries(),
                        page.history(),
                        page.sideBlocks().stream()
                                .sorted(Comparator.comparing(Hash::hex))
                                .toList()))
                .toList();
    }

    /** One block in each slot, as far as a header shows it. */
    private static List<Block> signed(NetworkSpec spec, Block parent, int blocks, int branch) {
        List<Block> chain = new ArrayList<>();
        Block below = parent;
        for (int i = 0; i < blocks; i++) {
            Height height = below.height().next();
            Seal seal = new Seal.Signed(
                    StakeChainFixture.keys(1).get(0).publicKey(), new Signature(Bytes.wrap(new byte[Signature.SIZE])));
            below = new Block(
                    new BlockHeader(new BlockHeader.Fields(
                            BlockHeader.VERSION,
                            height,
                            below.id(),
                            spec.beginOf(Slot.of(height.value())),
                            Block.transactionRoot(List.of()),
                            0,
                            Hash.ZERO,
                            Hash.ZERO,
                            address(branch == 0 ? BlockFixture.ALICE : BlockFixture.BOB),
                            seal,
                            new BlockHeader.Ballot(Hash.ZERO, Hash.ZERO))),
                    List.of());
            chain.add(below);
        }
        return chain;
    }
}
