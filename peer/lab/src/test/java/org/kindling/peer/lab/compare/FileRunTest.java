package org.kindling.peer.lab.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.kindling.peer.lab.compare.FileResult.Kill;

/** Times are virtual, so the figures are the same on every machine. */
final class FileRunTest {
    private static final double COPY_SECONDS = (double) FileComparison.BYTES / FileComparison.UPLINK_BYTES_PER_SECOND;
    private static final int MEMBERS = 10;

    private static FileResult run(Design design, int members, Kill kill) {
        return new FileRun(design, /* seed= */ 1, members, kill).run();
    }

    @Test
    void aServerUsesItsWholeUplinkForACopyToEachMember() {
        FileResult server = run(Design.CLIENT_SERVER, 4, Kill.NEVER);

        assertThat(server.whole()).isEqualTo(3);
        assertThat(server.originCopies()).isEqualTo(3);
        assertThat(server.seconds()).isBetween(3 * COPY_SECONDS, 3.1 * COPY_SECONDS);
    }

    @Test
    void whenAServerIsHalfwayItsMembersHaveNoFileAndPeersNeedNoOrigin() {
        FileResult server = run(Design.CLIENT_SERVER, MEMBERS, Kill.SERVER_HALFWAY);
        FileResult peers = run(Design.HYBRID, MEMBERS, Kill.SERVER_HALFWAY);

        assertThat(server.whole()).isZero();
        assertThat(server.receivedPercent()).isBetween(48.0, 50.0);
        assertThat(peers.whole()).isEqualTo(MEMBERS - 1);
        assertThat(peers.originCopies()).isBetween(1.0, 1.5);
        assertThat(peers.seconds()).isGreaterThan(COPY_SECONDS);
    }

    @Test
    @Tag("processes")
    void peersShareWhatHasLeftAKilledOriginAndNoMore() {
        FileResult peers = run(Design.PURE, 5, Kill.OWN_HALFWAY);

        assertThat(peers.whole()).isZero();
        assertThat(peers.receivedPercent())
                .isGreaterThan(55)
                .isLessThanOrEqualTo(100 * peers.originCopies())
                .isCloseTo(100 * peers.originCopies(), withinPercentage(25));
    }

    @Test
    @Tag("processes")
    void fourTimesAsManyPeersNeedLessThanThreeTimesAsLongAndNoFurtherCopy() {
        FileResult few = run(Design.HYBRID, 5, Kill.NEVER);
        FileResult many = run(Design.HYBRID, 20, Kill.NEVER);

        assertThat(many.whole()).isEqualTo(19);
        assertThat(many.seconds()).isLessThan(3 * few.seconds()).isLessThan(19 * COPY_SECONDS / 3);
        assertThat(many.originCopies()).isBetween(1.0, 1.5);
    }
}
