package org.kindling.peer.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.voting.LoneValidator.advice;
import static org.kindling.peer.core.voting.LoneValidator.pay;
import static org.kindling.peer.core.voting.LoneValidator.running;
import static org.kindling.peer.core.voting.LoneValidator.signedWithin;
import static org.kindling.peer.core.voting.LoneValidator.spec;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Remedy;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;

/** One of two validators is off. */
final class LongStallTest {
    private final PeerFixture alone = running(PeerFixture.inNewNetwork(spec(2)));

    @BeforeEach
    void stall() {
        signedWithin(200, alone);
    }

    @Test
    void itMakesNoBlocksAndFewVotesAndStillCountsAsRunning() {
        assertThat(signedWithin(640, alone)).hasSize(10).allMatch(StoredEntry.ValidatorSigned.class::isInstance);

        assertThat(alone.peer.view().turnout(0).votedLately()).isEqualTo(0.5);
        assertThat(advice(alone)).startsWith(Remedy.Kind.START_VALIDATORS);
    }

    @Test
    void aPaymentStillGetsIntoABlock() {
        pay(alone, alone.now);
        signedWithin(3, alone);

        assertThat(alone.peer
                        .view()
                        .account(BlockFixture.address(BlockFixture.ALICE))
                        .nonce())
                .isOne();
        signedWithin(20, alone);
        assertThat(signedWithin(100, alone)).noneMatch(StoredEntry.CheckedBlock.class::isInstance);
    }
}
