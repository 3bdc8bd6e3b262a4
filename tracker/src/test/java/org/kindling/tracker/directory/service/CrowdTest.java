package org.kindling.tracker.directory.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.tracker.directory.service.DirectoryFixture.host;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.SeenHost;

/** An attacker with many addresses competes with honest peers for the places of a directory. */
final class CrowdTest {
    private static final int ROOM = 1_000;
    private static final long STEP_MILLIS = 5_000;

    private final DirectoryFixture fixture =
            new DirectoryFixture(DirectoryLimits.standard().with(to -> {
                to.rhythm = new DirectoryLimits.Rhythm(60_000, 10, 15_000, 3 * 3_600_000, 600_000);
                to.leasesMax = ROOM;
                to.recordsMax = 0;
            }));
    private final List<NewPeer> honest = new ArrayList<>();
    private final List<NewPeer> attackers = new ArrayList<>();
    private int number;

    /** Announces, and announces again after every waiting time. */
    private final class NewPeer {
        private final AnnouncingPeer peer;
        private final long startMillis = fixture.nowMillis();
        private Bytes ticket = Bytes.EMPTY;
        private long nextMillis = startMillis;
        private long waitedMillis = -1;

        NewPeer(SeenHost seen) {
            peer = AnnouncingPeer.at(number++, seen);
        }

        void announceIfDue() {
            if (waitedMillis >= 0 || nextMillis > fixture.nowMillis()) {
                return;
            }
            fixture.announce(peer.announce(Occasion.STARTED, 0).with(ticket), peer.seen())
                    .fold(
                            answer -> {
                                AnnounceReply reply = answer.reply();
                                ticket = reply.content().ticket();
                                nextMillis = fixture.nowMillis() + reply.intervalMillis();
                                waitedMillis = reply.isToldToWait() ? -1 : fixture.nowMillis() - startMillis;
                                return true;
                            },
                            answer -> {
                                nextMillis = fixture.nowMillis() + answer.retryAfterMillis();
                                return false;
                            });
        }

        boolean isListed() {
            return fixture.isListed(peer);
        }
    }

    /** One address per /16, spread over two hundred /8. */
    private static SeenHost scattered(int i) {
        return host(20 + i % 200, 100 + i / 200, 1, 1);
    }

    private void arrive(int newHonest, int newAttackers, IntFunction<SeenHost> from) {
        for (int i = 0; i < newHonest; i++) {
            honest.add(new NewPeer(scattered(honest.size())));
        }
        for (int i = 0; i < newAttackers; i++) {
            attackers.add(new NewPeer(from.apply(attackers.size())));
        }
        honest.forEach(NewPeer::announceIfDue);
        attackers.forEach(NewPeer::announceIfDue);
        fixture.passMillis(STEP_MILLIS);
    }

    private static long listed(List<NewPeer> peers) {
        return peers.stream().filter(NewPeer::isListed).count();
    }

    private long longestHonestWaitMillis() {
        return honest.stream().mapToLong(peer -> peer.waitedMillis).max().orElseThrow();
    }

    @Test
    void oneNeighbourhoodIsLimitedTo128PlacesWhateverItsIds() {
        for (int step = 0; step < 35; step++) {
            arrive(10, 10, i -> host(9, 9, 9, i % 250));
        }

        assertThat(listed(attackers)).isEqualTo(128);
        assertThat(listed(honest)).isEqualTo(honest.size());
        assertThat(longestHonestWaitMillis()).isZero();
    }

    @Test
    void anAttackerWithAWholeProviderDoesNotDisplaceOtherPeers() {
        for (int step = 0; step < 240; step++) {
            int newHonest = step < 180 ? 1 : 0;
            arrive(newHonest, 8, i -> host(9, 9, i % 256, i / 256));
        }

        assertThat(honest).hasSize(180).allMatch(NewPeer::isListed);
        assertThat(longestHonestWaitMillis()).isBetween(10_000L, 225_000L);
        assertThat(attackers).hasSize(1_920);
        assertThat(listed(attackers)).isBetween(600L, ROOM - 180L);
    }
}
