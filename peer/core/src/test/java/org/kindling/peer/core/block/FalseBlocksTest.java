package org.kindling.peer.core.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.ALICE;
import static org.kindling.peer.core.chain.BlockFixture.BOB;
import static org.kindling.peer.core.chain.BlockFixture.address;
import static org.kindling.peer.core.chain.BlockFixture.key;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.ledger.TwoVotes;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.message.Message;

/**
 * Invalid blocks and transactions in a network with staking: each is refused with its own fault and changes nothing.
 */
final class FalseBlocksTest {
    private static final List<KeyPair> FOUNDERS =
            IntStream.range(0, 4).mapToObj(number -> key("validator " + number)).toList();
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, FOUNDERS);

    private final PeerFixture one = new PeerFixture(SPEC).started();
    private final StakeChainFixture chain = new StakeChainFixture(SPEC, FOUNDERS, address(ALICE), 3_595);
    private LinkId link;
    private PeerView.Head before;

    @BeforeEach
    void receiveOneBlock() {
        link = one.linked(1);
        one.hear(link, new Message.FullBlock(chain.grow()));
        one.serve();
        one.actions.clear();
        before = one.peer.view().head();
    }

    private static KeyPair proposerOf(Block block) {
        return FOUNDERS.stream()
                .filter(key -> block.header().seal() instanceof Seal.Signed seal
                        && seal.validator().equals(key.publicKey()))
                .findFirst()
                .orElseThrow();
    }

    /** The same block with other votes, signed by {@code by}. */
    private static Block signedAgain(Block block, BlockVotes votes, KeyPair by) {
        BlockHeader.Fields fields = block.header().fields();
        BlockHeader.Ballot ballot =
                new BlockHeader.Ballot(votes.root(), fields.ballot().electorate());
        BlockHeader.Fields other = fields.with(to -> to.ballot = ballot);
        Seal seal = new Seal.Signed(by.publicKey(), by.sign(BlockHeader.proposal(other)));
        return new Block(new BlockHeader(other.with(seal)), block.transactions(), votes);
    }

    private static Vote.Content vote(int branch, int block) {
        Checkpoint source = new Checkpoint(Slot.GENESIS, Hash.ZERO);
        return new Vote.Content(
                SPEC.id(), branch, source, new Checkpoint(Slot.of(3_590), Hash.sha256(new byte[] {(byte) block})));
    }

    private void assertRefused(Block block, Fault fault) {
        NodeId sender = NodeId.of(PeerFixture.owner(link).publicKey());

        one.hear(link, new Message.FullBlock(block));
        one.serve();

        assertThat(one.facts()).contains(new Fact.BlockRefused(block.id(), fault, sender));
        assertThat(one.peer.view().head()).isEqualTo(before);
    }

    @Test
    void aBlockOutOfTurnIsRefused() {
        Block honest = chain.grow();
        KeyPair other = FOUNDERS.get(FOUNDERS.indexOf(proposerOf(honest)) == 0 ? 1 : 0);

        one.hear(link, new Message.FullBlock(signedAgain(honest, honest.votes(), other)));

        assertThat(one.actions).contains(new Action.Close(link, Fault.BLOCK_OUT_OF_TURN));
        assertThat(one.peer.view().head()).isEqualTo(before);
    }

    @Test
    void aForgedCopyOfACountedVoteIsRefused() {
        one.hear(link, new Message.FullBlock(chain.grow()));
        Vote counted = chain.votes(FOUNDERS.get(0)).get(0);
        one.hear(link, new Message.Votes(List.of(counted)));
        one.serve();
        before = one.peer.view().head();
        assertThat(one.peer.view().backing(before.block())).isPositive();
        Vote forged =
                new Vote(counted.content(), counted.validator(), FOUNDERS.get(1).sign(Hash.ZERO));
        Block honest = chain.grow();

        assertRefused(
                signedAgain(honest, new BlockVotes(List.of(forged), List.of()), proposerOf(honest)),
                Fault.BLOCK_VOTE_FORGED);
    }

    @Test
    void forgedEvidenceIsRefused() {
        KeyPair attacker = FOUNDERS.get(0);
        Vote one = vote(SPEC.rulesId(), 1).sign(attacker);
        Vote other = vote(SPEC.rulesId(), 2).sign(attacker);
        TwoVotes invented = TwoVotes.of(
                new Vote(one.content(), FOUNDERS.get(1).publicKey(), one.signature()),
                new Vote(other.content(), FOUNDERS.get(1).publicKey(), other.signature()));
        Block honest = chain.grow();

        assertRefused(
                signedAgain(honest, new BlockVotes(List.of(), List.of(invented)), proposerOf(honest)),
                Fault.BLOCK_VOTE_FORGED);
    }

    @Test
    void evidenceFromAnotherNetworkBranchIsRefused() {
        int elsewhere = SPEC.rulesId() + 1;
        TwoVotes foreign = TwoVotes.of(
                vote(elsewhere, 1).sign(FOUNDERS.get(1)), vote(elsewhere, 2).sign(FOUNDERS.get(1)));
        Block honest = chain.grow();

        assertRefused(
                signedAgain(honest, new BlockVotes(List.of(), List.of(foreign)), proposerOf(honest)),
                Fault.BLOCK_GUILT);
    }

    @Test
    void unstakingMoreThanTheStakeIsRefused() {
        Payload more = new Payload.Unstake(FOUNDERS.get(0).publicKey(), Amount.of(1));
        Transaction order = new TransactionBody(
                        SPEC.id(), SPEC.rulesId(), BOB.publicKey(), 0, Amount.of(10), Height.of(100), more)
                .sign(BOB);

        one.step(new Event.Submitted(new Token(7), order));
        one.serve();

        assertThat(one.facts())
                .contains(new Fact.SubmissionSettled(
                        new Token(7), order.id(), new Verdict.Rejected(Fault.STAKE_TOO_LOW)));
        assertThat(one.peer.view().mempoolSize()).isZero();
    }

    @Test
    void aStakeCanBeWithdrawnOnlyOnce() {
        PublicKey validator = FOUNDERS.get(0).publicKey();
        chain.order(ALICE, new Payload.Stake(validator, Amount.of(500)));
        chain.grow();
        chain.order(ALICE, new Payload.Unstake(validator, Amount.of(500)));
        chain.order(ALICE, new Payload.Unstake(validator, Amount.of(500)));

        Block next = chain.grow();

        assertThat(next.transactions()).hasSize(1);
    }

    @Test
    void excessValidatorChangesDoNotStopBlockProduction() {
        for (int block = 0; block < 18; block++) {
            for (int number = 0; number < 64; number++) {
                PublicKey validator = key("crowd " + block + " " + number).publicKey();
                chain.order(ALICE, new Payload.Stake(validator, Amount.of(1)));
            }
            chain.grow();
        }

        int staked = chain.blocks().stream()
                .mapToInt(block -> block.transactions().size())
                .sum();
        assertThat(staked).isEqualTo(1_024);
    }
}
