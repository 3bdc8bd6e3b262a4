package org.kindling.peer.core.congestion;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.peer.core.congestion.CongestionControl.Arrival;
import org.kindling.peer.core.congestion.CongestionControl.Backlog;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Transaction;

final class CongestionControlTest {
    private static final long SLOT = 1_000;
    private static final long WAIT_WITHOUT_LOAD = 125 - SLOT / 16;
    private static final long IN_TIME = 100;
    private static final long LATE = 900;
    private static final int LOADED = 100_000;
    private static final Backlog NONE = new Backlog(0, 0);

    private long now = 1_000_000;
    private final CongestionControl control = new CongestionControl(SLOT);

    private void full(int blocks, long delayMillis) {
        for (int i = 0; i < blocks; i++) {
            now += SLOT;
            control.applied(new Arrival(delayMillis, control.blockBytesMax(), false, 0), NONE, now);
        }
    }

    @Test
    void largeTransactionsRaiseALoweredLimitAgain() {
        CongestionControl lowered = new CongestionControl(500);
        CongestionControl.Backlog backlog = new CongestionControl.Backlog(1 << 20, 1 << 20);
        int each = 48 << 10;
        lowered.applied(new CongestionControl.Arrival(600, 2 * each, true, each), backlog, 0);

        for (int slot = 1; slot <= 20; slot++) {
            int bytes = lowered.blockBytesMax() / each * each;
            lowered.applied(new CongestionControl.Arrival(50, bytes, true, each), backlog, slot * 500L);
        }

        assertThat(lowered.blockBytesMax()).isEqualTo(Block.BYTES_MAX);
    }

    @Test
    void fullBlocksInTimeGrowToTheLimitOfTheLedger() {
        int before = control.blockBytesMax();
        full(1, IN_TIME);
        assertThat(control.blockBytesMax()).isEqualTo(2 * before);

        full(10, IN_TIME);

        assertThat(control.blockBytesMax()).isEqualTo(Block.BYTES_MAX);
    }

    @Test
    void lateBlocksShrinkButAlwaysHaveRoomForTheLargestTransaction() {
        int before = control.blockBytesMax();
        full(2, LATE);
        assertThat(control.blockBytesMax()).isEqualTo(before / 2);

        full(100, LATE);

        assertThat(control.blockBytesMax()).isGreaterThanOrEqualTo(Transaction.BYTES_MAX);
    }

    @Test
    void singleLateBlocksDoNotShrinkThem() {
        full(10, IN_TIME);

        for (int i = 0; i < 10; i++) {
            full(1, LATE);
            assertThat(control.blockBytesMax()).isEqualTo(Block.BYTES_MAX);
            full(1, IN_TIME);
        }
    }

    @Test
    void aBlockThatTakesLongerThanItsSlotShrinksThemAtOnce() {
        int before = control.blockBytesMax();

        full(1, SLOT + 1);

        assertThat(control.blockBytesMax()).isEqualTo(before / 2);
    }

    @Test
    void theyGrowAgainWhenTheyAreInTime() {
        full(100, LATE);

        full(40, IN_TIME);

        assertThat(control.blockBytesMax()).isEqualTo(Block.BYTES_MAX);
    }

    @Test
    void clientsMaySubmitUntilTwoBlocksWait() {
        long twoBlocks = 2L * control.blockBytesMax();

        assertThat(control.hasRoom(twoBlocks - 1, 0)).isTrue();
        assertThat(control.hasRoom(twoBlocks, 0)).isFalse();
    }

    @Test
    void transactionsThatNoBlockCanIncludeDoNotKeepOthersOut() {
        long stuck = 100L * Block.BYTES_MAX;
        assertThat(control.hasRoom(stuck, 0)).isFalse();

        control.applied(new Arrival(IN_TIME, 0, false, 0), new Backlog(stuck, stuck), now);

        assertThat(control.hasRoom(stuck, 0)).isTrue();
        assertThat(control.hasRoom(stuck + 2L * control.blockBytesMax(), 0)).isFalse();
    }

    @Test
    void transactionsBehindAMissingNonceDoNotKeepOthersOutWhileBlocksAreLarge() {
        long stuck = 100L * Block.BYTES_MAX;

        control.applied(new Arrival(IN_TIME, LOADED, false, 0), new Backlog(stuck, 0), now);

        assertThat(control.hasRoom(stuck, 0)).isTrue();
    }

    @Test
    void theSmallerBlockOfAnotherValidatorDoesNotLetTheBacklogGrow() {
        full(10, IN_TIME);
        long backlog = 2L * Block.BYTES_MAX;

        control.applied(new Arrival(IN_TIME, LOADED, false, 0), new Backlog(backlog, backlog), now);

        assertThat(control.hasRoom(backlog, 0)).isFalse();
    }

    @Test
    void anEarlyBlockOfAnotherValidatorAllowsTwiceItsSizeAfterLateOnes() {
        full(100, LATE);

        control.applied(new Arrival(SLOT / 4, LOADED, false, 0), NONE, now);

        assertThat(control.blockBytesMax()).isEqualTo(2 * LOADED);
    }

    @Test
    void ownBlocksAndThoseJustInTimeAllowLittleMoreThanTheirSizeAfterLateOnes() {
        full(100, LATE);

        control.applied(new Arrival(1, LOADED, true, 0), NONE, now);
        control.applied(new Arrival(SLOT / 2, LOADED, false, 0), NONE, now);

        assertThat(control.blockBytesMax()).isEqualTo(LOADED * 6 / 5);
    }

    @Test
    void afterEmptyBlocksAStandInWaitsForALargeBlockButNotForASmallOne() {
        full(10, IN_TIME);

        for (int i = 0; i < 100; i++) {
            control.applied(new Arrival(1, 0, false, 0), NONE, now);
        }

        assertThat(control.fallbackWaitMillis(1, LOADED, 0)).isGreaterThanOrEqualTo(IN_TIME);
        assertThat(control.fallbackWaitMillis(1, 500, 0)).isEqualTo(WAIT_WITHOUT_LOAD);
    }

    @Test
    void aStandInWaitsLongerThanBlocksUsuallyTake() {
        assertThat(control.fallbackWaitMillis(1, LOADED, 0)).isEqualTo(WAIT_WITHOUT_LOAD);

        for (int i = 0; i < 20; i++) {
            control.applied(new Arrival(i % 2 == 0 ? 100 : 140, LOADED, false, 0), NONE, now);
        }
        assertThat(control.fallbackWaitMillis(1, LOADED, 0)).isBetween(140L, 250L);

        full(20, 5 * SLOT);
        assertThat(control.fallbackWaitMillis(1, LOADED, 0)).isEqualTo(SLOT / 2);
    }

    @Test
    void whileBlocksAreLateOnlyOneStandInHasItsTurnWithinTheSlot() {
        full(20, LATE);

        assertThat(control.fallbackWaitMillis(1, LOADED, 0)).isLessThanOrEqualTo(SLOT / 2);
        assertThat(control.fallbackWaitMillis(2, LOADED, 0)).isGreaterThanOrEqualTo(SLOT);
        assertThat(control.fallbackWaitMillis(2, LOADED, 30_000)).isGreaterThanOrEqualTo(SLOT);
        assertThat(control.fallbackWaitMillis(15, 500, 0)).as("without load").isEqualTo(WAIT_WITHOUT_LOAD);
    }

    @Test
    void twoBlocksOfTheSizeThatTheNetworkHasChosenMayWait() {
        int chosen = 200 * 1024;
        full(10, IN_TIME);

        control.limitTo(chosen);
        full(10, IN_TIME);

        assertThat(control.hasRoom(2L * chosen - 1, 0)).isTrue();
        assertThat(control.hasRoom(2L * chosen, 0)).isFalse();
        control.limitTo(Block.BYTES_MAX);
        full(10, IN_TIME);
        assertThat(control.blockBytesMax()).isEqualTo(Block.BYTES_MAX);
    }

    @Test
    void withTheDefaultSlotAStandInDoesNotWaitWithoutLoad() {
        assertThat(new CongestionControl(2_000).fallbackWaitMillis(1, 500, 0)).isZero();
    }

    @Test
    void clientsAreRefusedWhileLinksAreFarBehind() {
        assertThat(control.hasRoom(0, SLOT / 10)).isTrue();
        assertThat(control.hasRoom(0, SLOT / 4)).isFalse();
    }

    @Test
    void aBlockLeavesOutUnsentTransactionsAndAStandInWaitsLongest() {
        assertThat(control.nextBlockBytesMax(LOADED, 30_000)).isEqualTo(LOADED - 30_000);
        assertThat(control.nextBlockBytesMax(LOADED, 2 * LOADED)).isZero();
        assertThat(control.fallbackWaitMillis(1, LOADED, 30_000)).isEqualTo(SLOT / 2);
    }

    @Test
    void smallBlocksThatAreLateChangeNothing() {
        int before = control.blockBytesMax();

        for (int i = 0; i < 50; i++) {
            now += SLOT;
            control.applied(new Arrival(LATE, 500, false, 0), NONE, now);
        }

        assertThat(control.blockBytesMax()).isEqualTo(before);
        assertThat(control.fallbackWaitMillis(1, LOADED, 0)).isEqualTo(WAIT_WITHOUT_LOAD);
    }

    @Test
    void oldBlocksFetchedWhileSyncingDoNotCount() {
        int before = control.blockBytesMax();

        full(50, 100 * SLOT);

        assertThat(control.blockBytesMax()).isEqualTo(before);
        assertThat(control.fallbackWaitMillis(1, LOADED, 0)).isEqualTo(WAIT_WITHOUT_LOAD);
    }

    @Test
    void thereIsNoLimitWhereValidatorsDoNotTakeTurns() {
        CongestionControl free = new CongestionControl(0);

        assertThat(free.hasRoom(Long.MAX_VALUE, 0)).isTrue();
        assertThat(free.blockBytesMax()).isEqualTo(Block.BYTES_MAX);
    }
}
