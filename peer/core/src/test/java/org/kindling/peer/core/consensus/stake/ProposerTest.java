package org.kindling.peer.core.consensus.stake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.consensus.Templates;
import org.kindling.peer.core.consensus.Templates.Template;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;

final class ProposerTest {
    private static final long SLOT_MILLIS = 1_600;
    private static final List<KeyPair> KEYS = Stream.of(1, 2, 3)
            .map(number -> KeyPair.fromSeed(
                    Hash.sha256(new byte[] {number.byteValue()}).bytes()))
            .sorted(Comparator.comparing(KeyPair::publicKey))
            .toList();
    private static final NetworkSpec SPEC = new NetworkSpec(
            "turns",
            1_000_000,
            "t",
            1,
            new NetworkSpec.Rules.Stake(),
            Amount.of(1),
            Amount.of(1),
            List.of(),
            new Voting(
                    SLOT_MILLIS,
                    1,
                    Voting.Stall.WAIT,
                    Voting.Staking.SIMPLE,
                    KEYS.stream()
                            .map(key -> new Voting.Founder(key.publicKey(), Amount.of(10)))
                            .toList()));

    private final Chain chain = new Chain();
    private long waitMillis;

    @Test
    void eachValidatorProposesAtTheTimeOfItsRank() {
        for (int slot = 1; slot <= 20; slot++) {
            List<PublicKey> order = order(slot);
            for (KeyPair key : KEYS) {
                Proposer proposer = proposer(key);

                Block block = firstBlock(proposer, SPEC.beginOf(Slot.of(slot)));

                assertThat(block.header().timeMillis())
                        .isEqualTo(SPEC.beginOf(Slot.of(slot)) + order.indexOf(key.publicKey()) * 100L);
                assertThat(new StakeRules(SPEC).fault(block.header(), block.header()))
                        .isEmpty();
                assertThat(new StakeRules(SPEC).turnFault(block.header(), chain.votes))
                        .isEmpty();
            }
        }
    }

    @Test
    void aProposerMakesOneBlockPerSlotAndNoneInTheSlotOfItsStart() {
        Proposer proposer = proposer(KEYS.get(0));

        assertThat(proposer.wake(SPEC.beginOf(Slot.of(1)) - 1, new Outbox())).isEmpty();
        assertThat(proposer.wake(SPEC.beginOf(Slot.of(2)) - 1, new Outbox())).isPresent();
        assertThat(proposer.wake(SPEC.beginOf(Slot.of(2)) - 1, new Outbox())).isEmpty();
        assertThat(proposer.nextDeadline()).isGreaterThanOrEqualTo(SPEC.beginOf(Slot.of(2)));
    }

    @Test
    void noStandInProposesInASlotThatHasABlock() {
        KeyPair second = KEYS.stream()
                .filter(key -> order(1).indexOf(key.publicKey()) == 1)
                .findFirst()
                .orElseThrow();
        Proposer proposer = proposer(second);
        assertThat(proposer.wake(SPEC.beginOf(Slot.of(1)), new Outbox())).isEmpty();

        chain.grow(1);

        assertThat(proposer.wake(SPEC.beginOf(Slot.of(2)) - 1, new Outbox())).isEmpty();
        assertThat(proposer.nextDeadline()).isGreaterThanOrEqualTo(SPEC.beginOf(Slot.of(2)));
    }

    @Test
    void onlyStandInsWaitAndNoneMissesItsOwnSlot() {
        waitMillis = SLOT_MILLIS / 10;
        for (int slot = 1; slot <= 20; slot++) {
            long begin = SPEC.beginOf(Slot.of(slot));
            for (KeyPair key : KEYS) {
                int rank = order(slot).indexOf(key.publicKey());
                Proposer proposer = proposer(key);
                long due = begin + rank * (100L + waitMillis);

                if (rank > 0) {
                    assertThat(proposer.wake(due - 1, new Outbox())).isEmpty();
                    assertThat(proposer.nextDeadline()).isEqualTo(due);
                }
                assertThat(proposer.wake(due, new Outbox())
                                .orElseThrow()
                                .header()
                                .timeMillis())
                        .isEqualTo(begin + rank * 100L);
            }
        }
        waitMillis = 10 * SLOT_MILLIS;
        for (KeyPair key : KEYS) {
            assertThat(proposer(key).nextDeadline()).isLessThanOrEqualTo(SPEC.beginOf(Slot.of(2)));
        }
    }

    @Test
    void aProposerWithoutStakeOrStoppedMakesNoBlock() {
        Proposer withoutStake = proposer(KeyPair.fromSeed(Hash.ZERO.bytes()));
        Proposer stopped = proposer(KEYS.get(0));
        stopped.stop();

        for (long now = SPEC.beginOf(Slot.of(1)); now < SPEC.beginOf(Slot.of(4)); now += 100) {
            assertThat(withoutStake.wake(now, new Outbox())).isEmpty();
            assertThat(stopped.wake(now, new Outbox())).isEmpty();
        }
        assertThat(stopped.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    }

    private List<PublicKey> order(long slot) {
        return ProposerOrder.draw(
                chain.votes.proposers(), chain.votes.finalised().block(), Slot.of(slot), ProposerSlot.RANKS);
    }

    private Proposer proposer(KeyPair key) {
        Proposer proposer = new Proposer(
                SPEC,
                chain,
                () -> chain.votes,
                rank -> rank * waitMillis,
                () -> Slot.GENESIS,
                key,
                Address.of(key.publicKey()),
                SPEC.genesisTimeMillis());
        proposer.start();
        return proposer;
    }

    private static Block firstBlock(Proposer proposer, long fromMillis) {
        Optional<Block> block = proposer.wake(fromMillis, new Outbox());
        return block.or(() -> proposer.wake(proposer.nextDeadline(), new Outbox()))
                .orElseThrow();
    }

    /** A chain reduced to what a {@link Proposer} needs. */
    private static final class Chain implements Templates {
        private Hash head = Hash.ZERO;
        private BranchFinality votes = BranchFinality.atGenesis(VotingRules.of(SPEC), head, stakes());

        private static Map<PublicKey, Long> stakes() {
            Map<PublicKey, Long> stakes = new TreeMap<>();
            KEYS.forEach(key -> stakes.put(key.publicKey(), 10L));
            return stakes;
        }

        void grow(long slot) {
            BranchFinality.Child child = new BranchFinality.Child(Slot.of(slot), head, List.of(), Map.of(), List.of());
            votes = votes.after(child).fold(after -> after, fault -> votes);
            head = Hash.sha256(new byte[] {(byte) slot});
        }

        @Override
        public Hash head() {
            return head;
        }

        @Override
        public long changes() {
            return 0;
        }

        @Override
        public long aheadMillisMax() {
            return SLOT_MILLIS / 2;
        }

        @Override
        public Template next(Address producer, long timeMillis) {
            BlockHeader.Fields fields = new BlockHeader.Fields(
                    BlockHeader.VERSION,
                    Height.of(1),
                    head,
                    timeMillis,
                    Block.transactionRoot(List.of()),
                    0,
                    Hash.ZERO,
                    Hash.ZERO,
                    producer,
                    new Seal.Work(0, 0));
            return new Template(fields, List.of(), BlockVotes.NONE, Long.MAX_VALUE);
        }
    }
}
