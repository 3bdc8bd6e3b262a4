package org.kindling.peer.core.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.CLEO;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.gossip.CompactBlocks;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.message.Message;

/** One order of an account with two signers, in a copy from each. Both have one id, and lead to different states. */
final class SpareSignersTest {
    private final ClubFixture club = new ClubFixture(new RuleSet(RuleSet.LATEST_VERSION, 0), 1);
    private final Signers either = new Signers(1, ClubFixture.keysOf(BEN, CLEO));
    private Block made;
    private Transaction otherCopy;

    @BeforeEach
    void consent() {
        club.setKeys(ANNA, either, Duration.ZERO);
        assertThat(club.sendFor(ANNA, new Payload.Answer(ClubFixture.dues(ANNA), Payload.Answer.Action.ACCEPT), BEN))
                .isEmpty();
        made = club.chain().blocks().get(club.chain().blocks().size() - 1);
        TransactionBody body = made.transactions().get(0).body();
        otherCopy = new Transaction(body, List.of(body.approve(CLEO)));
    }

    @Test
    void aBodyWithTheOtherCopyIsRefusedAndTheRightOneStillAccepted() {
        ChainFixture peer = new ChainFixture(club.spec(), ChainFixture.limits());
        club.chain().blocks().subList(0, club.chain().blocks().size() - 1).forEach(peer::take);

        peer.take(new Block(made.header(), List.of(otherCopy), made.votes()));

        assertThat(peer.changes()).contains(new ChainChange.BodyRefused(made.id(), Fault.BLOCK_STATE_ROOT));
        assertThat(peer.chain().missingBodies(9)).containsExactly(made.id());
        peer.take(made);
        assertThat(peer.chain().head().block()).isEqualTo(made.id());
    }

    @Test
    void aCompactBlockIsNotCompletedWithTheOtherCopy() {
        CompactBlocks blocks = new CompactBlocks(Limits.standard().gossip());
        blocks.remember(new Block(made.header(), List.of(otherCopy), made.votes()));
        Message.CompactBlock compact =
                new Message.CompactBlock(made.header(), List.of(otherCopy.shortId()), made.votes());

        CompactBlocks.Assembly assembly = blocks.received(
                new LinkId(Direction.INBOUND, 1), compact, id -> Optional.of(otherCopy), 0, new Outbox());

        assertThat(assembly).isEqualTo(new CompactBlocks.Assembly.Asked());
    }
}
