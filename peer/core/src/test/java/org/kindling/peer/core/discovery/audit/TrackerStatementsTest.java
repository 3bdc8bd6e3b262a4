package org.kindling.peer.core.discovery.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.discovery.DiscoveryFixture.NETWORK;
import static org.kindling.peer.core.discovery.DiscoveryFixture.TRACKER_KEY;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peer;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.crypto.Hash;

class TrackerStatementsTest {
    private static final int SELF = 0;
    private static final long UP = 1_000;
    private static final int SIZE = 10;

    private final TrackerStatements trackerStatements = new TrackerStatements();

    private static TrackerHead.Content statement(int to, long timeMillis, long upSinceMillis, int size) {
        return new TrackerHead.Content(
                NETWORK,
                TRACKER_KEY.publicKey(),
                Announce.NO_NONCE,
                peer(to).node(),
                timeMillis,
                upSinceMillis,
                upSinceMillis,
                upSinceMillis,
                size,
                Hash.sha256(),
                Hash.sha256());
    }

    private Optional<TrackerFault> answer(long timeMillis, long upSinceMillis, int size) {
        TrackerHead.Content head = statement(SELF, timeMillis, upSinceMillis, size);
        assertThat(trackerStatements.refusal(head)).isEmpty();
        return trackerStatements.answered(head);
    }

    @Test
    void answerOfARunAfterALaterOneBeganIsAContradiction() {
        answer(10_000, UP, SIZE);

        Optional<TrackerFault> before = trackerStatements.receipt(statement(1, 12_000, 11_000, SIZE));
        Optional<TrackerFault> after = answer(20_000, UP, SIZE);

        assertThat(before).isEmpty();
        assertThat(after).contains(TrackerFault.Kind.TWO_RUNS.with());
    }

    @Test
    void overlappingRunIsDetectedAlsoFromALateReceipt() {
        answer(20_000, UP, SIZE);

        assertThat(trackerStatements.receipt(statement(1, 12_000, 11_000, SIZE)))
                .isPresent();
    }

    @Test
    void repeatedRestartsAreNoContradiction() {
        answer(10_000, UP, SIZE);
        Optional<TrackerFault> heardOfTheSecond = trackerStatements.receipt(statement(1, 12_000, 11_000, SIZE));
        Optional<TrackerFault> second = answer(13_000, 11_000, SIZE);
        Optional<TrackerFault> heardOfTheFirst = trackerStatements.receipt(statement(2, 9_000, UP, SIZE));
        Optional<TrackerFault> heardOfTheThird = trackerStatements.receipt(statement(1, 30_000, 20_000, SIZE));
        Optional<TrackerFault> third = answer(40_000, 20_000, SIZE);

        assertThat(heardOfTheSecond).isEmpty();
        assertThat(second).isEmpty();
        assertThat(heardOfTheFirst).isEmpty();
        assertThat(heardOfTheThird).isEmpty();
        assertThat(third).isEmpty();
    }

    @Test
    void clockSetBackByARestartIsNoContradiction() {
        answer(100_000, 90_000, SIZE);
        trackerStatements.receipt(statement(1, 101_000, 90_000, SIZE));

        Optional<TrackerFault> restarted = answer(50_000, 49_000, SIZE);

        assertThat(restarted).isEmpty();
        assertThat(answer(120_000, 49_000, SIZE)).isEmpty();
    }

    @Test
    void totalBelowTheNumberOfReceiptsIsAContradiction() {
        answer(10_000, UP, 3);
        Optional<TrackerFault> first = trackerStatements.receipt(statement(1, 11_000, UP, 3));
        Optional<TrackerFault> second = trackerStatements.receipt(statement(2, 11_000, UP, 3));

        Optional<TrackerFault> third = trackerStatements.receipt(statement(3, 11_000, UP, 3));

        assertThat(first).isEmpty();
        assertThat(second).isEmpty();
        assertThat(third).contains(TrackerFault.Kind.TOTAL_TOO_LOW.with(2));
    }

    @Test
    void peerListedAfterTheAnswerIsNotCounted() {
        answer(10_000, UP, 1);
        TrackerHead.Content later = statement(1, 11_000, UP, 2);
        TrackerHead.Content joined = new TrackerHead.Content(
                later.network(),
                later.tracker(),
                later.nonce(),
                later.caller(),
                later.timeMillis(),
                later.upSinceMillis(),
                10_500,
                later.snapshotMillis(),
                later.swarmSize(),
                later.members(),
                later.answer());

        assertThat(trackerStatements.receipt(joined)).isEmpty();
    }
}
