package org.kindling.peer.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.voting.LoneValidator.DAY;
import static org.kindling.peer.core.voting.LoneValidator.pay;
import static org.kindling.peer.core.voting.LoneValidator.running;
import static org.kindling.peer.core.voting.LoneValidator.signedWithin;
import static org.kindling.peer.core.voting.LoneValidator.spec;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.chain.StakeChainFixture;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;

/** The only validator is switched off soon after a payment. Wallets refuse a state older than the longest rest. */
final class BreakAfterPaymentTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void aRecentStateBecomesFinalBeforeTheNextRest(int slotsUntilOff) {
        PeerFixture before = running(PeerFixture.inNewNetwork(spec(1)));
        signedWithin(20, before);
        pay(before, before.now);
        signedWithin(slotsUntilOff, before);
        PeerFixture later = running(before.restarted(DAY / 2));
        long startMillis = later.now;

        signedWithin(20, later);

        PeerView view = later.peer.view();
        assertThat(view.spec().beginOf(view.finality().last().slot())).isGreaterThanOrEqualTo(startMillis);
        assertThat(signedWithin(20, later)).as("it rests again").isEmpty();
    }

    /** After a short break one block may settle everything with old votes, which do not show who runs. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void anUpgradeDoesNotWaitForTheEndOfTheRest(int slotsUntilOff) {
        PeerFixture before = running(PeerFixture.inNewNetwork(spec(1)));
        signedWithin(20, before);
        pay(before, before.now);
        signedWithin(slotsUntilOff, before);
        PeerFixture later = running(before.restarted(6 * StakeChainFixture.SLOT_MILLIS));
        signedWithin(20, later);
        PeerView view = later.peer.view();
        assertThat(view.rules().isResting()).isTrue();

        RuleSet third = new RuleSet(3, view.rules().active().idleMillis());
        later.step(new Event.Instructed(new Instruction.Propose(RuleChange.proposed(
                new RuleChange.Content(view.network(), 0, third, Height.GENESIS), BlockFixture.key("node"), 1))));
        signedWithin(20, later);

        assertThat(later.peer.view().rules().active()).isEqualTo(third);
        assertThat(signedWithin(20, later)).as("it rests again").isEmpty();
    }
}
