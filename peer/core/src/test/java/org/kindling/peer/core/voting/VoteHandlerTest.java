package org.kindling.peer.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.kindling.peer.core.chain.BlockFixture.CAROL;
import static org.kindling.peer.core.chain.BlockFixture.address;
import static org.kindling.peer.core.chain.BlockFixture.key;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.message.Message;

/** Handling of received votes, valid and invalid. */
final class VoteHandlerTest {
    private static final int WAITING_MAX = 2_048;
    /** Delay before votes are relayed. */
    private static final long BATCH_MILLIS = 50;

    private static final String CURRENT_RELEASE = "kindling/1.0.0 rules/4";
    private static final String EARLIER_RELEASE = "kindling/0.1.0-SNAPSHOT rules/3";

    private static final List<KeyPair> FOUNDERS =
            IntStream.range(0, 4).mapToObj(number -> key("validator " + number)).toList();
    private static final KeyPair VOTER = FOUNDERS.get(0);
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, FOUNDERS);

    private final PeerFixture one = new PeerFixture(SPEC).started();
    private final StakeChainFixture chain = new StakeChainFixture(SPEC, FOUNDERS, address(VOTER), 3_595);
    private LinkId link;

    @BeforeEach
    void receiveTwoBlocks() {
        link = one.linked(1);
        show(chain.grow());
        show(chain.grow());
    }

    private void show(Block block) {
        one.hear(link, new Message.FullBlock(block));
        one.serve();
        one.actions.clear();
    }

    private void send(Vote... votes) {
        one.hear(link, new Message.Votes(List.of(votes)));
    }

    private double backing() {
        return one.peer.view().backing(chain.chain().head().block());
    }

    /** A vote of the validator for this checkpoint. */
    private Vote.Content content(long slot, Hash block) {
        Checkpoint source = one.peer.view().finality().justified();
        return new Vote.Content(SPEC.id(), SPEC.rulesId(), source, new Checkpoint(Slot.of(slot), block));
    }

    private boolean isCheckingSignatures() {
        return one.actions.stream().anyMatch(Action.Compute.class::isInstance);
    }

    @Test
    void aVoteCountsForItsTarget() {
        send(chain.votes(VOTER).get(0));
        one.serve();

        assertThat(backing()).isCloseTo(0.25, within(1e-9));
        assertThat(one.links()).isOne();
    }

    @Test
    void aCountedVoteIsNotCheckedAgainInABlock() {
        show(chain.grow(VOTER, FOUNDERS.get(1)));
        send(chain.votes(VOTER).get(0));
        one.serve();
        Block next = chain.grow();
        long before = one.rule.checks();

        show(next);

        assertThat(next.votes().cast()).hasSize(2);
        assertThat(one.peer.view().head().block()).isEqualTo(next.id());
        assertThat(one.rule.checks() - before).as("checks of votes").isOne();
    }

    @Test
    void aForgedVoteClosesTheLinkAndDoesNotCount() {
        Vote honest = chain.votes(VOTER).get(0);

        send(new Vote(honest.content(), honest.validator(), new Signature(Bytes.wrap(new byte[Signature.SIZE]))));
        one.serve();

        assertThat(one.actions).contains(new Action.Close(link, Fault.VOTE_FORGED));
        assertThat(backing()).isZero();
    }

    @Test
    void aVoteForAnUnknownBlockCountsWhenTheBlockArrives() {
        Block next = chain.grow();
        send(chain.votes(VOTER).get(0));
        one.serve();
        assertThat(one.links()).isOne();

        show(next);

        assertThat(backing()).isCloseTo(0.25, within(1e-9));
    }

    @Test
    void votesForUnknownBlocksAreBounded() {
        List<KeyPair> many = IntStream.range(0, 40)
                .mapToObj(number -> key("one of many " + number))
                .toList();
        NetworkSpec spec = StakeChainFixture.spec(Voting.Stall.WAIT, many);
        PeerFixture crowd = new PeerFixture(spec).started();
        LinkId from = crowd.linked(1);
        long now = spec.slotAt(crowd.now).value();
        List<Vote> votes = new ArrayList<>();
        for (int i = 0; i <= WAITING_MAX; i++) {
            Checkpoint unknown = new Checkpoint(
                    Slot.of(now - i / 2 / many.size()), Hash.sha256(new byte[] {(byte) i, (byte) (i >> 8)}));
            Checkpoint source = crowd.peer.view().finality().justified();
            votes.add(new Vote.Content(spec.id(), spec.rulesId(), source, unknown).sign(many.get(i / 2 % many.size())));
        }
        for (int at = 0; at < votes.size(); at += BlockVotes.CAST_MAX) {
            crowd.hear(from, new Message.Votes(votes.subList(at, Math.min(votes.size(), at + BlockVotes.CAST_MAX))));
            crowd.serve();
        }
        crowd.actions.clear();

        crowd.hear(from, new Message.Votes(votes.subList(WAITING_MAX, WAITING_MAX + 1)));
        assertThat(crowd.actions).as("the latest vote is known").noneMatch(Action.Compute.class::isInstance);
        crowd.hear(from, new Message.Votes(votes.subList(0, 1)));
        assertThat(crowd.actions).as("the first vote was dropped").anyMatch(Action.Compute.class::isInstance);
    }

    @Test
    void votesOfNonValidatorsAreNotChecked() {
        send(content(3_597, chain.chain().head().block()).sign(CAROL));

        assertThat(isCheckingSignatures()).isFalse();
        assertThat(one.links()).isOne();
    }

    @Test
    void votesForFarFutureSlotsDoNotCountAndOneASlotIsRelayed() {
        one.agent = CURRENT_RELEASE;
        LinkId other = one.linked(2);
        Vote first = content(5_000, chain.chain().head().block()).sign(VOTER);

        send(first, content(5_002, chain.chain().head().block()).sign(VOTER));
        one.serve();
        one.pass(BATCH_MILLIS);

        assertThat(backing()).isZero();
        assertThat(one.sent(other, Message.Votes.class)).containsExactly(new Message.Votes(List.of(first)));
        assertThat(one.links()).isEqualTo(2);
    }

    /** Its signer would count it, and could convict itself. */
    @Test
    void aFutureVoteIsKeptFromEarlierReleases() {
        one.agent = EARLIER_RELEASE;
        LinkId early = one.linked(2);
        Vote inTime = chain.votes(VOTER).get(0);
        send(inTime, content(5_000, chain.chain().head().block()).sign(VOTER));
        one.serve();
        one.pass(BATCH_MILLIS);
        assertThat(one.sent(early, Message.Votes.class)).containsExactly(new Message.Votes(List.of(inTime)));

        LinkId late = PeerFixture.inbound(3);
        one.connect(late);
        one.hear(late, one.hello(late));
        one.serve();

        assertThat(one.sent(late, Message.Votes.class)).containsExactly(new Message.Votes(List.of(inTime)));
    }

    @Test
    void aNewLinkIsToldTheLatestFutureVoteOfAValidator() {
        one.agent = CURRENT_RELEASE;
        Vote latest = content(5_002, chain.chain().head().block()).sign(VOTER);
        send(latest, content(5_000, chain.chain().head().block()).sign(VOTER));
        one.serve();
        one.pass(BATCH_MILLIS);

        LinkId other = PeerFixture.inbound(2);
        one.connect(other);
        one.hear(other, one.hello(other));
        one.serve();

        assertThat(one.sent(other, Message.Votes.class)).containsExactly(new Message.Votes(List.of(latest)));
    }

    /** Also for a block that arrives later. */
    @Test
    void aVoteForTheLastPossibleSlotIsIgnored() {
        Block next = chain.grow();
        send(
                content(ExactNumber.MAX, chain.chain().head().block()).sign(VOTER),
                content(ExactNumber.MAX, next.id()).sign(VOTER));
        assertThat(isCheckingSignatures()).isFalse();

        show(next);

        assertThat(one.links()).isOne();
    }

    @Test
    void votesOfOneValidatorForOneSlotAreBoundedByTwo() {
        List<Vote> votes = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            votes.add(content(3_598, Hash.sha256(new byte[] {(byte) i})).sign(VOTER));
        }
        LinkId other = one.linked(2);

        send(votes.toArray(Vote[]::new));
        one.serve();
        one.pass(BATCH_MILLIS);

        assertThat(one.sent(other, Message.Votes.class).stream()
                        .mapToInt(message -> message.votes().size())
                        .sum())
                .isEqualTo(2);
    }

    @Test
    void votesAreRelayedInOneMessageToLinksThatLackThem() {
        LinkId holder = one.linked(2);
        LinkId other = one.linked(3);
        List<Vote> votes =
                FOUNDERS.stream().map(founder -> chain.votes(founder).get(0)).toList();

        votes.forEach(this::send);
        one.serve();
        one.hear(holder, new Message.Votes(votes.subList(1, votes.size())));
        one.pass(BATCH_MILLIS);

        assertThat(one.sent(other, Message.Votes.class)).containsExactly(new Message.Votes(votes));
        assertThat(one.sent(holder, Message.Votes.class)).containsExactly(new Message.Votes(votes.subList(0, 1)));
        assertThat(one.sent(link, Message.Votes.class)).isEmpty();
    }

    @Test
    void twoVotesForOneSlotProveGuiltIfTheSecondIsForAnUnknownBlock() {
        send(chain.votes(VOTER).get(0));
        one.serve();

        send(content(3_597, Hash.ZERO).sign(VOTER));
        one.serve();

        assertThat(one.facts()).contains(new VotingFact.Guilty(VOTER.publicKey(), Slot.of(3_597), Slot.of(3_597)));
    }

    @Test
    void twoVotesForOneSlotProveGuiltIfTheFirstIsForAnUnknownBlock() {
        send(content(3_597, Hash.ZERO).sign(VOTER));
        one.serve();

        send(chain.votes(VOTER).get(0));
        one.serve();

        assertThat(one.facts()).contains(new VotingFact.Guilty(VOTER.publicKey(), Slot.of(3_597), Slot.of(3_597)));
    }
}
