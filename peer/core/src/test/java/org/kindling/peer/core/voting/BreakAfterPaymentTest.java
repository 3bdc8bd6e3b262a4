package org.kindling.peer.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.voting.LoneValidator.DAY;
import static org.kindling.peer.core.voting.LoneValidator.pay;
import static org.kindling.peer.core.voting.LoneValidator.running;
import static org.kindling.peer.core.voting.LoneValidator.signedWithin;
import static org.kindling.peer.core.voting.LoneValidator.spec;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.PeerFixture;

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
}
