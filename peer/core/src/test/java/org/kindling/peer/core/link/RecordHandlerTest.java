package org.kindling.peer.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.validation.CheckRecords;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.message.Message;

class RecordHandlerTest {
    private final PeerFixture one = new PeerFixture().started();

    private List<PeerRecord> records(int from, int count) {
        List<PeerRecord> records = new ArrayList<>();
        for (int i = from; i < from + count; i++) {
            records.add(one.record(BlockFixture.key("stranger " + i), new Endpoint("10.2.0." + i, 7000)));
        }
        return records;
    }

    private int recordsInCheck() {
        return one.actions.stream()
                .filter(action ->
                        action instanceof Action.Compute compute && compute.computation() instanceof CheckRecords)
                .mapToInt(action -> ((CheckRecords) ((Action.Compute) action).computation())
                        .records()
                        .size())
                .sum();
    }

    @Test
    void unrequestedRecordsAreNotCheckedAndFinallyCloseTheLink() {
        LinkId link = one.linked(1);
        Message unrequested = new Message.Peers(records(1, 8), new Message.Reach(0, 0));
        one.hear(link, unrequested);
        one.serve();
        one.actions.clear();

        for (int i = 0; i < 200; i++) {
            one.hear(link, unrequested);
        }

        assertThat(recordsInCheck()).isZero();
        assertThat(one.actions).contains(new Action.Close(link, Fault.UNASKED));
        assertThat(one.facts()).noneMatch(Fact.PeerPenalised.class::isInstance);
    }

    @Test
    void recordsInCheckPerLinkAreBoundedByOneMessage() {
        LinkId link = one.linked(1);
        for (int i = 0; one.sent(link, Message.GetPeers.class).isEmpty(); i++) {
            one.pass(10_000);
            one.hear(link, new Message.Ping(i));
        }
        one.hear(link, new Message.Peers(records(1, Message.RECORDS_MAX), new Message.Reach(0, 0)));

        one.hear(link, new Message.Goodbye(Fault.LEAVING, records(100, Message.OTHERS_MAX)));

        assertThat(recordsInCheck()).isEqualTo(PeerFixture.LIMITS.discovery().recordsCheckedAtOnce());
    }

    @Test
    void recordsInAGoodbyeWithoutHelloAreNotChecked() {
        LinkId link = PeerFixture.inbound(1);
        one.connect(link);

        one.hear(link, new Message.Goodbye(Fault.FULL, records(1, Message.OTHERS_MAX)));

        assertThat(recordsInCheck()).isZero();
    }

    @Test
    void recordsInAPruneFromOutsideTheMeshAreNotChecked() {
        LinkId link = one.linked(1);
        Message prune = new Message.Prune(1, records(1, Message.OTHERS_MAX));
        one.hear(link, new Message.Prune(1, List.of()));

        one.hear(link, prune);

        assertThat(recordsInCheck()).isZero();
    }
}
