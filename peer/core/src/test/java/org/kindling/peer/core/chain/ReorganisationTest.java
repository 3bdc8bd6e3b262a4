package org.kindling.peer.core.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.ALICE;
import static org.kindling.peer.core.chain.BlockFixture.BOB;
import static org.kindling.peer.core.chain.BlockFixture.CAROL;
import static org.kindling.peer.core.chain.BlockFixture.MINER;
import static org.kindling.peer.core.chain.BlockFixture.address;
import static org.kindling.peer.core.chain.BlockFixture.pay;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;

final class ReorganisationTest {
    private final BlockFixture ledger = new BlockFixture();
    private final ChainFixture peer = new ChainFixture();
    private final Chain chain = peer.chain();

    @Test
    void aReorganisationReportsAbandonedAndAdoptedBlocks() {
        Transaction lost = pay(ALICE, 0, BOB, 5);
        Transaction shared = pay(BOB, 0, CAROL, 5);
        Block base = ledger.next(ledger.genesis());
        List<Block> light = List.of(ledger.next(base, address(BOB), lost, shared));
        Block heavy1 = ledger.next(base, address(CAROL), shared);
        Block heavy2 = ledger.next(heavy1, address(CAROL));
        peer.take(base).take(light);

        peer.take(heavy1, heavy2);

        ChainChange.TipMoved moved =
                (ChainChange.TipMoved) peer.changes().get(peer.changes().size() - 1);
        assertThat(moved.from().block()).isEqualTo(light.get(0).id());
        assertThat(moved.to()).isEqualTo(chain.head());
        assertThat(moved.abandoned()).isEqualTo(light);
        assertThat(moved.adopted()).containsExactly(heavy1, heavy2);
        assertThat(peer.abandonedTransactions()).containsExactly(lost, shared);
        assertThat(chain.state().root()).isEqualTo(heavy2.header().stateRoot());
        assertThat(chain.isOnBestChain(light.get(0).id())).isFalse();
        assertThat(chain.block(light.get(0).id())).isPresent();
    }

    @Test
    void theSharedHeightIsThatOfTheForkOrOfGenesisForUnknownBlocks() {
        List<Block> ours = ledger.run(ledger.genesis(), MINER, 4);
        List<Block> theirs = ledger.run(ours.get(1), address(BOB), 1);
        peer.take(ours).take(theirs);

        assertThat(chain.checkpoints().sharedHeight(theirs.get(0).id())).isEqualTo(Height.of(2));
        assertThat(chain.checkpoints().sharedHeight(ours.get(3).id())).isEqualTo(Height.of(4));
        assertThat(chain.checkpoints().sharedHeight(Hash.ZERO)).isEqualTo(Height.GENESIS);
    }

    @Test
    void aBranchThatForksBelowTheStatesInMemoryWinsOnceItIsHeavier() {
        List<Block> ours = ledger.run(ledger.genesis(), MINER, 50);
        List<Block> theirs = ledger.run(ours.get(4), address(BOB), 46);
        peer.take(ours);
        theirs.forEach(block -> chain.offerHeader(block.header(), ChainFixture.NOW));

        fetchAll(theirs);

        assertThat(chain.head().block()).isEqualTo(theirs.get(45).id());
        assertThat(chain.state().root()).isEqualTo(theirs.get(45).header().stateRoot());
        assertThat(peer.abandonedTransactions()).isEmpty();
    }

    @Test
    void aLightBranchThatForksBelowTheStatesInMemoryCausesNoComputations() {
        List<Block> ours = ledger.run(ledger.genesis(), MINER, 50);
        List<Block> theirs = ledger.run(ours.get(4), address(BOB), 10);
        peer.take(ours);

        theirs.forEach(peer::offer);
        int checks = peer.pendingComputations();
        peer.computation();

        assertThat(checks).isZero();
        assertThat(chain.head().block()).isEqualTo(ours.get(49).id());
        assertThat(theirs).noneMatch(block -> chain.block(block.id()).isPresent());
    }

    @Test
    void aBodyMissingInTheArchiveIsFetchedWhenAReorganisationNeedsIt() {
        List<Block> ours = ledger.run(ledger.genesis(), MINER, 50);
        List<Block> theirs = ledger.run(ours.get(4), address(BOB), 46);
        peer.take(ours);
        peer.disk().remove(ours.get(2).id());
        theirs.forEach(block -> chain.offerHeader(block.header(), ChainFixture.NOW));

        List<Block> all = new ArrayList<>(theirs);
        all.add(ours.get(2));
        fetchAll(all);

        assertThat(chain.head().block()).isEqualTo(theirs.get(45).id());
        assertThat(peer.disk()).containsKey(ours.get(2).id());
    }

    @Test
    void theHeaviestBranchWinsWhateverTheOrderOfArrival() {
        List<Block> blocks = new ArrayList<>();
        Block fork = ledger.next(ledger.genesis(), pay(ALICE, 0, BOB, 7));
        blocks.add(fork);
        List<Block> one = withPayments(fork, MINER, 10);
        List<Block> two = withPayments(fork, address(CAROL), 11);
        blocks.addAll(one);
        blocks.addAll(two);
        for (int seed = 0; seed < 30; seed++) {
            ChainFixture any = new ChainFixture();
            Random random = new Random(seed);
            List<Block> order = new ArrayList<>(blocks);
            Collections.shuffle(order, random);

            for (int round = 0; round < blocks.size(); round++) {
                order.removeIf(block -> any.offer(block).isAccepted());
                any.runComputationsInAnyOrder(random);
            }

            Block heaviest = two.get(10);
            assertThat(any.chain().head().block()).as("seed %s", seed).isEqualTo(heaviest.id());
            assertThat(any.chain().state().root()).isEqualTo(heaviest.header().stateRoot());
        }
    }

    @Test
    void aBlockMadeAfterTheVotesOfItsSlotGivesWayToTheJustifiedOne() {
        NetworkSpec spec = BlockFixture.spec(Amount.ZERO);
        BlockFixture made = new BlockFixture(spec);
        Block votedFor = made.next(made.genesis());
        Block late = made.next(votedFor);
        ChainFixture voters = new ChainFixture(spec, ChainFixture.limits()).take(votedFor, late, made.next(late));

        Slot slot = spec.slotAt(late.header().timeMillis());
        voters.chain().startForkChoiceAt(new Checkpoint(slot, votedFor.id()), Slot.GENESIS);

        assertThat(voters.chain().head().block()).isEqualTo(votedFor.id());
        Block next = made.claiming(votedFor, ReorganisationTest::oneSlotLater);
        voters.take(next);
        assertThat(voters.chain().head().block()).isEqualTo(next.id());
    }

    private static BlockHeader.Fields oneSlotLater(BlockHeader.Fields fields) {
        return fields.with(to -> to.timeMillis += BlockFixture.INTERVAL_MILLIS);
    }

    /** Does what sync does: the headers are known, and bodies arrive as requested. */
    private void fetchAll(List<Block> source) {
        List<Hash> asked = chain.missingBodies(8);
        for (int round = 0; round < 100 && !asked.isEmpty(); round++) {
            for (Hash id : asked) {
                source.stream().filter(block -> block.id().equals(id)).forEach(peer::offerBody);
            }
            peer.computation();
            asked = chain.missingBodies(8);
        }
    }

    private List<Block> withPayments(Block parent, Address producer, int blocks) {
        List<Block> run = new ArrayList<>();
        Block below = parent;
        for (int i = 0; i < blocks; i++) {
            below = ledger.next(below, producer, pay(BOB, i, CAROL, i + 1), pay(ALICE, i + 1, BOB, 3));
            run.add(below);
        }
        return run;
    }
}
