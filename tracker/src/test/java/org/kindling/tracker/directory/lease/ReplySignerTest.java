package org.kindling.tracker.directory.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.tracker.directory.service.DirectoryFixture.NETWORK;
import static org.kindling.tracker.directory.service.DirectoryFixture.host;
import static org.kindling.tracker.directory.service.DirectoryFixture.peers;
import static org.kindling.tracker.directory.service.DirectoryFixture.welcomed;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.Standing;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.crypto.MerkleTree;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.directory.service.AnnouncingPeer;
import org.kindling.tracker.directory.service.DirectoryFixture;

/** The signed fields of a reply match the state of the directory at that moment. */
final class ReplySignerTest {
    private static final long MINUTE = 60_000;

    private final DirectoryFixture fixture = DirectoryFixture.standard();
    private final AnnouncingPeer alice = AnnouncingPeer.at(1, host(80, 1, 1, 1));
    private final AnnouncingPeer bob = AnnouncingPeer.at(2, host(90, 2, 2, 2));

    @Test
    void everyReplyIsSignedForItsRequest() {
        Announce asked = asking(alice, bob.node());

        AnnounceReply reply = welcomed(fixture.announce(asked, alice.seen()));

        assertThat(reply.flaw(asked, SignatureRule.best())).isEmpty();
        assertThat(reply.head().content().tracker()).isEqualTo(DirectoryFixture.KEY.publicKey());
        assertThat(reply.head().content().timeMillis()).isEqualTo(fixture.nowMillis());
    }

    @Test
    void renewalsKeepTheStartOfTheListing() {
        long begin = fixture.nowMillis();
        fixture.announce(alice, Occasion.STARTED);
        for (int minute = 0; minute < 5; minute++) {
            fixture.passMillis(MINUTE);
            assertThat(listedSince(Occasion.REGULAR)).isEqualTo(begin);
        }

        fixture.passMillis(4 * MINUTE);

        assertThat(listedSince(Occasion.REGULAR)).isEqualTo(fixture.nowMillis());
    }

    @Test
    void aStopEndsTheListing() {
        fixture.announce(alice, Occasion.STARTED);
        fixture.passMillis(MINUTE);

        assertThat(listedSince(Occasion.STOPPED)).isZero();
        fixture.passMillis(MINUTE);
        assertThat(listedSince(Occasion.STARTED)).isEqualTo(fixture.nowMillis());
    }

    @Test
    void signedTimesNeverDecrease() {
        fixture.announce(alice, Occasion.STARTED);
        long before = fixture.nowMillis();
        fixture.passMillis(-5 * MINUTE);

        TrackerHead head = welcomed(fixture.announce(bob, Occasion.STARTED)).head();

        assertThat(head.content().timeMillis()).isEqualTo(before);
        assertThat(head.content().listedSinceMillis()).isEqualTo(before);
    }

    @Test
    void reportsTheStandingOfRequestedPeers() {
        AnnouncingPeer withoutEndpoint = AnnouncingPeer.at(3, host(91, 3, 3, 3));
        fixture.announce(alice, Occasion.STARTED);
        Announce nowhere = new Announce(NETWORK, withoutEndpoint.recordAt(), Occasion.STARTED, 0);
        fixture.announce(nowhere, withoutEndpoint.seen());
        NodeId unknownPeer = AnnouncingPeer.at(4, host(92, 4, 4, 4)).node();

        AnnounceReply reply =
                welcomed(fixture.announce(asking(bob, alice.node(), withoutEndpoint.node(), unknownPeer), bob.seen()));

        assertThat(reply.content().standings()).containsExactly(Standing.NAMED, Standing.UNNAMED, Standing.ABSENT);
        assertThat(reply.records()).extracting(PeerRecord::nodeId).containsExactly(alice.node());
    }

    @Test
    void aSnapshotIsUsedForTenSeconds() {
        List<AnnouncingPeer> first = peers(20);
        first.forEach(peer -> fixture.announce(peer, Occasion.STARTED));
        fixture.passMillis(ReplySigner.SNAPSHOT_MILLIS);
        TrackerHead.Content look = head(first.get(0));

        fixture.announce(AnnouncingPeer.at(100, host(80, 1, 1, 1)), Occasion.STARTED);
        fixture.passMillis(ReplySigner.SNAPSHOT_MILLIS - 1);
        TrackerHead.Content later = head(first.get(1));
        fixture.passMillis(1);
        TrackerHead.Content next = head(first.get(2));

        assertThat(look.members())
                .isEqualTo(MerkleTree.root(first.stream()
                        .map(AnnouncingPeer::node)
                        .sorted()
                        .map(NodeId::bytes)
                        .toList()));
        assertThat(later.snapshotMillis()).isEqualTo(look.snapshotMillis());
        assertThat(later.members()).isEqualTo(look.members());
        assertThat(later.swarmSize()).isEqualTo(21);
        assertThat(next.snapshotMillis()).isEqualTo(look.snapshotMillis() + ReplySigner.SNAPSHOT_MILLIS);
        assertThat(next.members()).isNotEqualTo(look.members());
    }

    @Test
    void noTwoSnapshotsHaveTheSameTime() {
        List<Long> times = Stream.of(Occasion.STARTED, Occasion.STOPPED, Occasion.STARTED, Occasion.STOPPED)
                .map(occasion -> welcomed(fixture.announce(alice, occasion))
                        .head()
                        .content()
                        .snapshotMillis())
                .toList();

        assertThat(times).doesNotHaveDuplicates();
    }

    private TrackerHead.Content head(AnnouncingPeer peer) {
        return welcomed(fixture.announce(peer, Occasion.STARTED)).head().content();
    }

    private long listedSince(Occasion occasion) {
        return welcomed(fixture.announce(alice, occasion)).head().content().listedSinceMillis();
    }

    private static Announce asking(AnnouncingPeer peer, NodeId... about) {
        return new Announce(
                NETWORK,
                peer.record(),
                Occasion.STARTED,
                50,
                peer.record().signature().bytes().slice(0, 16),
                List.of(about));
    }
}
