package org.kindling.peer.club.claims.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.ALICE;

import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.TransactionBody;

final class StandingOrdersTest {
    @Test
    void withoutValidatorsTheMinersCollectStandingOrders() {
        NetworkSpec spec = BlockFixture.SPEC.with(new RuleSet(3, 0));
        Request dues = ClubFixture.dues(ALICE);
        // The purpose of dues would need a treasury.
        Request monthly = new Request(dues.payer(), dues.payee(), dues.amount(), Purpose.NONE, dues.schedule(), 0);
        Payload order = new Payload.Answer(monthly, Payload.Answer.Action.ACCEPT);
        Height expiry = Height.of(BlockFixture.GENESIS_MILLIS + 3_600_000);
        TransactionBody body =
                new TransactionBody(spec.id(), spec.rulesId(), ALICE.publicKey(), 0, Amount.of(10), expiry, order);
        PeerFixture miner = PeerFixture.inNewNetwork(spec)
                .restartedWith(0, StoredState.Signatures.ON_DISK, to -> to.isMining = true)
                .started();

        miner.step(new Event.Submitted(new Token(1), body.sign(ALICE)));
        PeerView mined = miner.peer.view();
        for (int i = 0; i < 60 && StateView.of(mined::account).orders() == 0; i++) {
            miner.pass(BlockFixture.INTERVAL_MILLIS);
            miner.serve();
        }

        assertThat(StateView.of(mined::account).orders())
                .as("orders after %s", miner.facts())
                .isOne();
        assertThat(new StandingOrders(() -> true).isOwnJob(mined)).isTrue();
        assertThat(new StandingOrders(() -> false).isOwnJob(mined)).isFalse();
    }
}
