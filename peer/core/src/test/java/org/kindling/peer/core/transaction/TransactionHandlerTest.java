package org.kindling.peer.core.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.message.Message;

class TransactionHandlerTest {
    private final PeerFixture one = new PeerFixture().started();
    private final LinkId attacker = one.linked(1);
    private final LinkId honest = one.linked(2);
    private final Transaction good = BlockFixture.pay(BlockFixture.ALICE, 0, BlockFixture.BOB, 5);

    private static Transaction alien() {
        TransactionBody body =
                BlockFixture.pay(BlockFixture.CAROL, 0, BlockFixture.BOB, 5).body();
        return new TransactionBody(
                        new NetworkId(Hash.ZERO), 1, body.sender(), 0, body.fee(), body.expiry(), body.payload())
                .sign(BlockFixture.CAROL);
    }

    @Test
    void aTransactionSentTogetherWithAnInvalidOneIsAcceptedFromOthers() {
        one.hear(attacker, new Message.Transactions(List.of(good, alien())));
        one.serve();

        one.hear(honest, new Message.Transactions(List.of(good)));
        one.serve();

        assertThat(one.links()).isOne();
        assertThat(one.peer.view().waiting(good.id())).contains(good);
    }

    @Test
    void aTransactionSentAfterAnInvalidOneIsRequestedWhenAnnounced() {
        one.hear(attacker, new Message.Transactions(List.of(alien(), good)));
        one.serve();

        one.hear(honest, new Message.IHave(List.of(good.id())));

        assertThat(one.sent(honest)).contains(new Message.IWant(List.of(good.id())));
    }

    @Test
    void aLinkThatRecentlyDeliveredATransactionIsNotEvicted() {
        PeerFixture crowded = new PeerFixture().started();
        crowded.hosts = number -> "66.6.0." + number;
        int slots = PeerFixture.LIMITS.links().inbound();
        for (int number = 1; number <= slots; number++) {
            crowded.linked(number);
        }
        crowded.hear(PeerFixture.inbound(slots), new Message.Transactions(List.of(good)));
        crowded.serve();

        crowded.connect(PeerFixture.inbound(slots + 1));
        crowded.hear(PeerFixture.inbound(slots + 1), crowded.hello(PeerFixture.inbound(slots + 1)));

        assertThat(crowded.actions).contains(new Action.Close(PeerFixture.inbound(slots - 1), Fault.REPLACED));
    }

    @Test
    void aForgedCopyBeingCheckedDoesNotBlockTheValidOne() {
        Transaction forged = new Transaction(good.body(), BlockFixture.BOB.sign(Hash.ZERO));
        one.hear(attacker, new Message.Transactions(List.of(forged)));

        one.hear(honest, new Message.Transactions(List.of(good)));
        one.serve();

        assertThat(one.peer.view().waiting(good.id())).contains(good);
        assertThat(one.links()).isOne();
    }
}
