package org.kindling.peer.shell.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkEnd;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.NodeId;

final class DuplicateNodeTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final DuplicateNode duplicate = new DuplicateNode();

    @Test
    void linksThatOnePeerReplacesAgainAndAgainWarnOnce() {
        assertThat(isNewlySeen(1, 0)).isFalse();
        assertThat(isNewlySeen(1, 10)).isFalse();
        assertThat(isNewlySeen(1, 20)).isTrue();
        assertThat(isNewlySeen(1, 30)).isFalse();

        assertThat(duplicate.lastSeen(START.plusSeconds(40))).contains(START.plusSeconds(30));
        assertThat(duplicate.lastSeen(START.plusSeconds(1_000))).isEmpty();
    }

    @Test
    void singleReplacementsByManyPeersAreNormal() {
        for (int node = 0; node < 100; node++) {
            assertThat(isNewlySeen(node, node)).isFalse();
        }
        assertThat(duplicate.lastSeen(START.plusSeconds(100))).isEmpty();
    }

    @Test
    void aTrackerThatListedThisPeerAndThenHasANewerRecordWarns() {
        Fact outdated =
                new TrackerFact.Lost("t", new TrackerFault(TrackerFault.Kind.REFUSED, "stale-sequence", "refused"));

        assertThat(duplicate.isNewlySeen(outdated, START, any -> false))
                .as("an earlier run may have signed it")
                .isFalse();
        duplicate.isNewlySeen(new TrackerFact.Found("t", 0), START, any -> false);
        assertThat(duplicate.isNewlySeen(outdated, START, any -> false)).isTrue();
    }

    @Test
    void replacementsByAnotherLinkOfThisPeerAreNormal() {
        for (int i = 0; i < 10; i++) {
            assertThat(duplicate.isNewlySeen(replacedBy(1), START, node -> true))
                    .isFalse();
        }
    }

    private boolean isNewlySeen(int node, int seconds) {
        return duplicate.isNewlySeen(replacedBy(node), START.plusSeconds(seconds), any -> false);
    }

    private static Fact replacedBy(int node) {
        byte[] id = new byte[20];
        id[0] = (byte) node;
        return new Fact.LinkClosed(
                new NodeId(Bytes.wrap(id)), LinkEnd.of(LinkEnd.Kind.CLOSED_BY_REMOTE, Fault.SECOND_LINK), 0);
    }
}
