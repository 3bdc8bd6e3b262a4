package org.kindling.peer.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;

class ClockTest {
    private static final long HOUR = 3_600_000;
    private static final long LOOK = 10_000;

    private final PeerFixture one = new PeerFixture().started();

    private void link(Direction direction, int count) {
        for (int number = 1; number <= count; number++) {
            one.linked(new LinkId(direction, number));
        }
    }

    private boolean isMining() {
        one.pass(LOOK);
        one.actions.removeIf(Action.Compute.class::isInstance);
        one.step(new Event.Instructed(new Instruction.StartMining()));
        one.pass(1);
        return one.actions.stream().anyMatch(Action.Compute.class::isInstance);
    }

    @Test
    void aWrongClockIsReportedAndStopsProduction() {
        one.theirsAheadMillis = HOUR;
        link(Direction.OUTBOUND, 2);
        LinkId third = new LinkId(Direction.OUTBOUND, 3);

        one.connect(third);
        one.hear(third, one.hello(third));

        assertThat(one.facts()).contains(new Fact.ClockOff(HOUR));
        assertThat(isMining()).isFalse();
        assertThat(one.links()).isEqualTo(3);
    }

    @Test
    void productionResumesAfterTheClockIsCorrected() {
        one.theirsAheadMillis = HOUR;
        link(Direction.OUTBOUND, 4);
        one.pass(LOOK);

        one.now += HOUR;
        one.step(new Event.ClockJumped(HOUR));
        link(Direction.INBOUND, 1);

        assertThat(isMining()).isTrue();
    }

    @Test
    void inboundLinksAndTwoOutboundOnesCannotStopProduction() {
        one.theirsAheadMillis = HOUR;
        link(Direction.INBOUND, 10);
        link(Direction.OUTBOUND, 2);

        boolean isMining = isMining();

        assertThat(isMining).isTrue();
        assertThat(one.facts()).noneMatch(Fact.ClockOff.class::isInstance);
    }
}
