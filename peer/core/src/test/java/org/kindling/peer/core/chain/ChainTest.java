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
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.kindling.peer.RetainedMemory;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.consensus.pow.WorkNetwork;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockHeader.Fields;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.ProofOfWork;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Target;
import org.kindling.protocol.ledger.Transaction;

final class ChainTest {
    private final BlockFixture ledger = new BlockFixture();
    private final ChainFixture peer = new ChainFixture();
    private final Chain chain = peer.chain();

    @Test
    void aNewChainStartsAtGenesis() {
        assertThat(chain.head().block()).isEqualTo(ledger.genesis().id());
        assertThat(chain.state().root()).isEqualTo(ledger.genesis().header().stateRoot());
        assertThat(chain.block(ledger.genesis().id())).contains(ledger.genesis());
        assertThat(chain.bestHeader()).isEqualTo(chain.tip());
    }

    @Test
    void aValidBlockBecomesTheHead() {
        Block block = ledger.next(ledger.genesis(), pay(ALICE, 0, BOB, 5));

        peer.take(block);

        assertThat(chain.head().block()).isEqualTo(block.id());
        assertThat(chain.state().root()).isEqualTo(block.header().stateRoot());
        assertThat(chain.block(block.id())).contains(block);
        assertThat(chain.headerAt(Height.of(1))).contains(block.header());
        assertThat(chain.isOnBestChain(block.id())).isTrue();
        assertThat(peer.changes()).hasSize(2).first().isEqualTo(new ChainChange.Applied(block));
    }

    @Test
    void eachInvalidHeaderFieldHasItsOwnFault() {
        assertHeader(Fault.BLOCK_VERSION, fields -> fields.with(to -> to.version = RuleSet.LATEST_VERSION + 1));
        assertHeader(Fault.BLOCK_VERSION, fields -> fields.with(to -> to.version = 0));
        assertHeader(Fault.BLOCK_HEIGHT, fields -> fields.with(to -> to.height = Height.of(2)));
        assertHeader(
                Fault.BLOCK_TIME_TOO_EARLY, fields -> fields.with(to -> to.timeMillis = BlockFixture.GENESIS_MILLIS));
        assertHeader(Fault.BLOCK_HISTORY_ROOT, fields -> fields.with(to -> to.historyRoot = Hash.ZERO));
        assertHeader(
                Fault.BLOCK_TARGET,
                fields -> fields.with(new Seal.Work(Target.forExpectedHashes(4).bits(), 0)));
    }

    @Test
    void aHeaderWithoutProofOfWorkIsRefused() {
        Fields fields = ledger.next(ledger.genesis()).header().fields();
        int bits = WorkNetwork.bits(fields);
        ProofOfWork.Search search = new ProofOfWork.Search(ProofOfWork.seed(fields));
        long nonce = 0;
        while (Target.ofBits(bits).isMetBy(search.hash(nonce))) {
            nonce++;
        }

        Verdict verdict = offer(new BlockHeader(fields.with(new Seal.Work(bits, nonce))));

        assertThat(verdict.refusal()).contains(Fault.BLOCK_WORK);
        assertStillAtGenesis();
    }

    @Test
    void aHeaderTooFarInTheFutureIsAcceptedOnlyLater() {
        BlockHeader header = ledger.next(ledger.genesis()).header();
        long tooSoon = header.timeMillis() - 15_001;

        assertThat(chain.offerHeader(header, tooSoon)).isInstanceOf(Verdict.Waiting.class);
        assertThat(chain.hasHeader(header.id())).isFalse();
        assertThat(chain.offerHeader(header, tooSoon + 1).isAccepted()).isTrue();
    }

    @Test
    void aHeaderIsAcceptedOnlyAfterItsParent() {
        List<Block> run = ledger.run(ledger.genesis(), MINER, 2);

        assertThat(offer(run.get(1).header())).isInstanceOf(Verdict.Waiting.class);
        assertThat(offer(run.get(0).header()).isAccepted()).isTrue();
        assertThat(offer(run.get(1).header()).isAccepted()).isTrue();
        assertThat(offer(run.get(1).header())).isEqualTo(Verdict.ALREADY_KNOWN);
    }

    @Test
    void missingBodiesAreFetchedLowestFirst() {
        List<Block> run = ledger.run(ledger.genesis(), MINER, 30);
        run.forEach(block -> offer(block.header()));

        assertThat(chain.bestHeader().block()).isEqualTo(run.get(29).id());
        assertThat(chain.head().height()).isEqualTo(Height.GENESIS);
        assertThat(chain.missingBodies(5)).isEqualTo(ids(run.subList(0, 5)));
        assertThat(chain.missingBodies(100)).as("limited to the window").isEqualTo(ids(run.subList(0, 16)));
    }

    @Test
    void bodiesAreAppliedInChainOrderWhateverTheOrderOfArrival() {
        for (int seed = 0; seed < 20; seed++) {
            ChainFixture any = new ChainFixture();
            List<Block> run = ledger.run(ledger.genesis(), MINER, 16);
            run.forEach(block -> any.chain().offerHeader(block.header(), ChainFixture.NOW));
            List<Block> order = new ArrayList<>(run);
            Collections.shuffle(order, new Random(seed));

            order.forEach(any::offerBody);
            any.runComputationsInAnyOrder(new Random(seed));

            assertThat(any.chain().head().block()).isEqualTo(run.get(15).id());
            assertThat(applied(any)).isEqualTo(ids(run));
        }
    }

    @Test
    void aBodyBeyondTheWindowIsAcceptedOnlyLater() {
        List<Block> run = ledger.run(ledger.genesis(), MINER, 20);
        run.forEach(block -> offer(block.header()));

        Verdict verdict = peer.offerBody(run.get(16));

        assertThat(verdict).isInstanceOf(Verdict.Waiting.class);
        assertThat(chain.hasBody(run.get(16).id())).isFalse();
        peer.take(run);
        assertThat(chain.head().block()).isEqualTo(run.get(19).id());
    }

    @Test
    void bodiesOfSideBranchesAreBoundedAndTheOldestIsDropped() {
        List<Block> main = ledger.run(ledger.genesis(), MINER, 40);
        List<Block> side = ledger.run(ledger.genesis(), address(BOB), 30);
        main.forEach(block -> offer(block.header()));
        side.forEach(block -> offer(block.header()));

        for (Block block : side.subList(1, 30)) {
            assertThat(peer.offerBody(block).isAccepted()).isTrue();
            peer.computation();
        }

        long held = side.stream().filter(block -> chain.hasBody(block.id())).count();
        assertThat(held).isEqualTo(16);
        assertThat(chain.hasBody(side.get(29).id())).isTrue();
        peer.take(main);
        assertThat(chain.head().block()).isEqualTo(main.get(39).id());
    }

    /** CVE-2012-2459: a wrong body for a valid header must not invalidate the header. */
    @Test
    void aBodyThatDoesNotMatchItsHeaderIsRefusedAndTheRightOneStillAccepted() {
        Transaction first = pay(ALICE, 0, BOB, 5);
        Transaction second = pay(BOB, 0, CAROL, 5);
        Transaction third = pay(CAROL, 0, ALICE, 5);
        Block good = ledger.next(ledger.genesis(), first, second, third);

        for (List<Transaction> wrong :
                List.of(List.of(first, second, third, third), List.of(first, third, second), List.<Transaction>of())) {
            peer.take(new Block(good.header(), wrong));
            assertThat(refusals())
                    .containsExactly(new ChainChange.BodyRefused(good.id(), Fault.BLOCK_TRANSACTION_ROOT));
            peer.changes().clear();
            assertStillAtGenesis();
            assertThat(chain.missingBodies(9)).containsExactly(good.id());
        }
        peer.take(good);

        assertThat(chain.head().block()).isEqualTo(good.id());
    }

    /**
     * Transaction ids do not cover signatures, so any peer on the way can put a wrong signature under a valid header.
     */
    @Test
    void aForgedSignatureIsRefusedAndTheRightBodyStillAccepted() {
        Transaction valid = pay(ALICE, 0, BOB, 5);
        Block good = ledger.next(ledger.genesis(), valid);
        Transaction forged = new Transaction(valid.body(), BOB.sign(valid.id()));

        peer.take(new Block(good.header(), List.of(forged)));

        assertThat(refusals()).containsExactly(new ChainChange.BodyRefused(good.id(), Fault.TRANSACTION_FORGED));
        assertStillAtGenesis();
        peer.take(good);
        assertThat(chain.head().block()).isEqualTo(good.id());
    }

    @Test
    void aBlockThatRepeatsATransactionIsRefusedPermanently() {
        Transaction twice = pay(ALICE, 0, BOB, 5);

        assertRefusedForGood(Fault.BLOCK_TRANSACTION, ledger.claiming(ledger.genesis(), same(), twice, twice));
    }

    /**
     * CVE-2012-1909: two transactions with the same id in different blocks, the second of which overwrote the first.
     */
    @Test
    void aTransactionOfAnEarlierBlockCannotBeRepeated() {
        Transaction once = pay(ALICE, 0, BOB, 5);
        Block first = ledger.next(ledger.genesis(), once);
        Block second = ledger.claiming(first, same(), once);

        peer.take(first, second);

        assertThat(refusals()).containsExactly(new ChainChange.BodyRefused(second.id(), Fault.BLOCK_TRANSACTION));
        assertThat(chain.head().block()).isEqualTo(first.id());
    }

    @Test
    void aBlockWithConflictingNoncesIsRefusedPermanently() {
        assertRefusedForGood(
                Fault.BLOCK_TRANSACTION,
                ledger.claiming(ledger.genesis(), same(), pay(ALICE, 0, BOB, 5), pay(ALICE, 0, CAROL, 5)));
    }

    @Test
    void aBlockWithAWrongStateRootIsRefusedPermanently() {
        assertRefusedForGood(
                Fault.BLOCK_STATE_ROOT,
                ledger.claiming(ledger.genesis(), fields -> fields.with(to -> to.stateRoot = Hash.ZERO)));
    }

    @Test
    void aBlockWithAWrongTransactionCountIsRefusedPermanently() {
        assertRefusedForGood(
                Fault.BLOCK_TRANSACTION_ROOT,
                ledger.claiming(ledger.genesis(), fields -> fields.with(to -> to.transactionCount = 7)));
    }

    @Test
    void descendantsOfARefusedBlockAreRefused() {
        Block invalid = ledger.claiming(ledger.genesis(), same(), pay(ALICE, 7, BOB, 5));
        Block above = ledger.next(invalid);
        Block late = ledger.next(above);
        Block valid = ledger.next(ledger.genesis());
        offer(invalid.header());
        peer.offer(above);
        peer.take(valid);

        peer.take(invalid);

        assertThat(offer(above.header()).refusal()).contains(Fault.BLOCK_ON_REFUSED_PARENT);
        assertThat(offer(late.header()).refusal()).contains(Fault.BLOCK_ON_REFUSED_PARENT);
        assertThat(peer.offerBody(above).refusal()).contains(Fault.BLOCK_ON_REFUSED_PARENT);
        assertThat(chain.hasBody(above.id())).isFalse();
        assertThat(chain.bestHeader().block()).isEqualTo(valid.id());
        assertThat(chain.head().block()).isEqualTo(valid.id());
    }

    @Test
    void ofTwoEquallyHeavyBranchesTheFirstStays() {
        Block first = ledger.next(ledger.genesis(), address(BOB));
        Block second = ledger.next(ledger.genesis(), address(CAROL));

        peer.take(first, second);
        new ChainFixture().take(second, first);

        assertThat(chain.head().block()).isEqualTo(first.id());
        assertThat(new ChainFixture().take(second, first).chain().head().block())
                .isEqualTo(second.id());
    }

    @Test
    void theLocatorLeadsAnotherPeerToTheFork() {
        List<Block> shared = ledger.run(ledger.genesis(), MINER, 100);
        List<Block> ours = ledger.run(shared.get(59), address(BOB), 5);
        ChainFixture other = new ChainFixture().take(shared);
        peer.take(shared.subList(0, 60)).take(ours);

        List<BlockHeader> received = other.chain().headersAfter(chain.locator(), 1_000);

        assertThat(received.get(0).height().value()).isLessThanOrEqualTo(61);
        assertThat(received.get(received.size() - 1)).isEqualTo(shared.get(99).header());
        assertThat(chain.locator())
                .hasSizeLessThan(20)
                .endsWith(ledger.genesis().id());
        assertThat(other.chain().headersAfter(List.of(Hash.ZERO), 3)).isEqualTo(headers(shared.subList(0, 3)));
    }

    @Test
    void sideHeadersAreBoundedAndTheHeaviestBranchesStay() {
        ChainFixture small = withSideHeaders(100, 0);
        Block top = ledger.run(ledger.genesis(), MINER, 30).get(29);
        small.take(ledger.run(ledger.genesis(), MINER, 30));
        List<Block> heavy = ledger.run(ledger.genesis(), address(BOB), 20);
        heavy.forEach(block -> small.chain().offerHeader(block.header(), ChainFixture.NOW));
        List<Block> light = siblings(ledger.genesis(), 300);

        light.forEach(block -> small.chain().offerHeader(block.header(), ChainFixture.NOW));

        assertThat(known(small, light)).isBetween(10L, 100L);
        assertThat(known(small, heavy)).isEqualTo(20);
        assertThat(small.chain().head().block()).isEqualTo(top.id());
    }

    @Test
    void aSingleLongSideBranchIsPrunedFromItsTip() {
        ChainFixture small = withSideHeaders(40, 0);
        small.take(ledger.run(ledger.genesis(), MINER, 200));
        List<Block> side = ledger.run(ledger.genesis(), address(BOB), 150);

        side.forEach(block -> small.chain().offerHeader(block.header(), ChainFixture.NOW));

        assertThat(known(small, side)).isBetween(20L, 40L);
        assertThat(known(small, side.subList(0, 20))).isEqualTo(20);
    }

    /** The branch of the other half of a partitioned network: its headers are heavy from the first one on. */
    @Test
    void aLongBranchWithRealWorkIsFollowedDespiteTheLimitOnLightHeaders() {
        ChainFixture small = withSideHeaders(40, 1_000);
        small.take(ledger.run(ledger.genesis(), MINER, 200));
        List<Block> heavier = ledger.run(ledger.genesis(), address(BOB), 201);

        heavier.forEach(block -> small.chain().offerHeader(block.header(), ChainFixture.NOW));

        assertThat(small.chain().bestHeader().block())
                .isEqualTo(heavier.get(200).id());
    }

    @Test
    void aSideBranchIsFetchedOnlyIfItIsNotOlderThanTheFinalCheckpoint() {
        List<Block> main = ledger.run(ledger.genesis(), MINER, 5);
        Block side = ledger.next(main.get(1), address(BOB));
        Chain chain = new ChainFixture().take(main).chain();
        chain.offerHeader(side.header(), ChainFixture.NOW);

        chain.seekSideBranch(side.header().timeMillis() + 1);
        assertThat(chain.missingBodies(8)).isEmpty();

        chain.seekSideBranch(side.header().timeMillis());
        assertThat(chain.missingBodies(8)).containsExactly(side.id());
    }

    @Test
    void aBlockWhoseBodyIsBeingAppliedIsNeverPruned() {
        ChainFixture small = withSideHeaders(10, 0);
        List<Block> main = ledger.run(ledger.genesis(), MINER, 30);
        Block newestSideHeader = ledger.next(main.get(28), address(BOB));
        small.take(main);
        small.offer(newestSideHeader);

        siblings(main.get(28), 50).forEach(block -> small.chain().offerHeader(block.header(), ChainFixture.NOW));
        small.computation();

        assertThat(small.chain().block(newestSideHeader.id())).contains(newestSideHeader);
    }

    /** Covers all headers that other peers can make this peer store at almost no cost. */
    @Test
    void cheapHeadersTakeAtMost32MiB() {
        int sample = 4_000;
        List<byte[]> headers = ledger.run(ledger.genesis(), MINER, sample).stream()
                .map(block -> LedgerCodec.encode(block.header()))
                .toList();
        Limits.Chain standard = Limits.standard().chain();

        long bytes = RetainedMemory.bytes(() -> {
            Chain held = new Chain(BlockFixture.SPEC, Limits.standard(), id -> Optional.empty(), StoredState.nothing());
            headers.forEach(header -> held.offerHeader(decoded(header), ChainFixture.NOW));
            assertThat(held.bestHeader().height()).isEqualTo(Height.of(sample));
            return held;
        });

        long most = standard.headersAheadMax() + standard.sideHeadersMax();
        assertThat(bytes / sample * most).isLessThanOrEqualTo(32L << 20);
    }

    @Test
    void aBodyOfABranchLighterThanTheBestChainIsNotChecked() {
        peer.take(ledger.run(ledger.genesis(), MINER, 30));

        for (Block block : siblings(ledger.genesis(), 20)) {
            assertThat(peer.offer(block)).isInstanceOf(Verdict.Waiting.class);
        }

        assertThat(peer.pendingComputations()).isZero();
    }

    @Test
    void noBodiesAreAcceptedWhileTheDiskIsBehind() {
        peer.diskGetsStuck();

        peer.take(ledger.run(ledger.genesis(), MINER, 40));

        assertThat(chain.head().height()).isEqualTo(Height.of(16));
        assertThat(chain.missingBodies(9)).isEmpty();
        assertThat(peer.pendingComputations()).isZero();
        peer.diskCatchesUp();
        assertThat(chain.missingBodies(9)).hasSize(9);
    }

    @Test
    void statesThatChangeManyAccountsAreBoundedInBytes() {
        ChainFixture small = limited(to -> {
            to.statesKept = 256;
            to.bodyBytesMax = 20_000;
        });
        Block first = ledger.next(ledger.genesis());
        List<Block> empty = ledger.run(first, MINER, 40);
        small.take(first).take(empty);
        assertThat(small.chain().stateAfter(first.id())).isPresent();

        Block tip = empty.get(39);
        for (int nonce = 0; nonce < 40; nonce++) {
            tip = ledger.next(tip, BlockFixture.pay(BlockFixture.ALICE, nonce, BlockFixture.BOB, 1));
            small.take(tip);
        }

        assertThat(small.chain().stateAfter(tip.id())).isPresent();
        assertThat(small.chain().stateAfter(first.id())).isEmpty();
    }

    @Test
    void pendingBodiesAreBoundedInBytes() {
        ChainFixture small = limited(to -> to.bodyBytesMax = 20_000);
        List<Block> run = ledger.run(ledger.genesis(), MINER, 16);
        run.forEach(block -> small.chain().offerHeader(block.header(), ChainFixture.NOW));

        long taken = run.stream()
                .skip(1)
                .filter(block -> small.offerBody(block).isAccepted())
                .count();

        assertThat(taken).isEqualTo(9);
        assertThat(small.chain().missingBodies(9))
                .as("others would be dropped")
                .containsExactly(run.get(0).id());
        assertThat(small.offerBody(run.get(0)).isAccepted())
                .as("next block to apply")
                .isTrue();
        small.computation();
        assertThat(small.chain().head().height().value()).isPositive();
    }

    private long known(ChainFixture peer, List<Block> blocks) {
        return blocks.stream()
                .filter(block -> peer.chain().hasHeader(block.id()))
                .count();
    }

    private List<Block> siblings(Block parent, int count) {
        List<Block> siblings = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            siblings.add(ledger.next(parent, address(BlockFixture.key("sibling" + i))));
        }
        return siblings;
    }

    private static ChainFixture limited(Consumer<Limits.Chain.Changes> change) {
        Limits few = ChainFixture.limits();
        return new ChainFixture(BlockFixture.SPEC, few.withChain(few.chain().with(change)));
    }

    private static ChainFixture withSideHeaders(int sideMax, int heavyMax) {
        return limited(to -> {
            to.sideHeadersMax = sideMax;
            to.heavySideHeadersMax = heavyMax;
        });
    }

    /** Decodes the header as if received, so that it shares no memory with others. */
    private static BlockHeader decoded(byte[] header) {
        try {
            return LedgerReader.header(header);
        } catch (MalformedException malformed) {
            throw new AssertionError(malformed);
        }
    }

    private void assertHeader(Fault fault, UnaryOperator<Fields> change) {
        Block block = ledger.claiming(ledger.genesis(), change);

        assertThat(offer(block.header()).refusal()).contains(fault);
        assertThat(chain.hasHeader(block.id())).isFalse();
        assertStillAtGenesis();
    }

    private void assertRefusedForGood(Fault fault, Block invalid) {
        Block valid = ledger.next(ledger.genesis());

        peer.take(invalid);

        assertThat(refusals()).containsExactly(new ChainChange.BodyRefused(invalid.id(), fault));
        assertThat(offer(invalid.header()).refusal()).contains(fault);
        assertThat(peer.offerBody(invalid).refusal()).contains(fault);
        assertStillAtGenesis();
        peer.take(valid);
        assertThat(chain.head().block()).isEqualTo(valid.id());
    }

    private void assertStillAtGenesis() {
        assertThat(chain.head().block()).isEqualTo(ledger.genesis().id());
        assertThat(chain.state().root()).isEqualTo(ledger.genesis().header().stateRoot());
        assertThat(peer.disk()).isEmpty();
    }

    private Verdict offer(BlockHeader header) {
        return chain.offerHeader(header, ChainFixture.NOW);
    }

    private List<ChainChange> refusals() {
        return peer.changes().stream()
                .filter(ChainChange.BodyRefused.class::isInstance)
                .toList();
    }

    private static List<Hash> applied(ChainFixture peer) {
        return peer.changes().stream()
                .filter(ChainChange.Applied.class::isInstance)
                .map(change -> ((ChainChange.Applied) change).block().id())
                .toList();
    }

    private static List<Hash> ids(List<Block> blocks) {
        return blocks.stream().map(Block::id).toList();
    }

    private static List<BlockHeader> headers(List<Block> blocks) {
        return blocks.stream().map(Block::header).toList();
    }

    private static UnaryOperator<Fields> same() {
        return UnaryOperator.identity();
    }
}
