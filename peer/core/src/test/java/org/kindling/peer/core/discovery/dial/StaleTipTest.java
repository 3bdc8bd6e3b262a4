package org.kindling.peer.core.discovery.dial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.discovery.DiscoveryFixture.dials;
import static org.kindling.peer.core.discovery.DiscoveryFixture.facts;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peers;
import static org.kindling.peer.core.discovery.DiscoveryFixture.remembered;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.core.discovery.DiscoveryFixture;
import org.kindling.peer.core.session.ExpiredLink;
import org.kindling.peer.core.session.RemotePeer;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.Endpoint;

final class StaleTipTest {
    private static final int PEOPLE = 60;
    private static final long DOUBTFUL_MILLIS = StaleTip.INTERVALS_DOUBTFUL * StaleTip.INTERVAL_MILLIS_MIN;
    private static final long STALE_MILLIS = StaleTip.INTERVALS_STALE * StaleTip.INTERVAL_MILLIS_MIN;

    private static final long TEN_MINUTES = 600_000;

    private final Map<Endpoint, RemotePeer> peersByEndpoint = new LinkedHashMap<>();
    private final DiscoveryFixture fixture = linkedPeer();

    private DiscoveryFixture linkedPeer() {
        peers(PEOPLE).forEach(peer -> peersByEndpoint.put(peer.endpoint(), peer));
        DiscoveryFixture linked = new DiscoveryFixture(5, List.of(), remembered(peers(PEOPLE)));
        List<Action.Dial> dials = dials(linked.wake());
        while (!dials.isEmpty()) {
            dials.forEach(dial -> linked.answer(dial, peersByEndpoint.get(dial.endpoint())));
            dials = dials(linked.wake());
        }
        linked.tipStuckAt = linked.now;
        return linked;
    }

    /** Advances the time; dialled peers answer. @return all actions */
    private List<Action> advance(long millis) {
        List<Action> all = new ArrayList<>();
        long end = fixture.now + millis;
        while (fixture.now < end) {
            List<Action> actions = fixture.advanceTo(end);
            all.addAll(actions);
            for (Action.Dial dial : dials(actions)) {
                fixture.answer(dial, peersByEndpoint.get(dial.endpoint()));
            }
            for (ExpiredLink expiredLink : fixture.expiredLinks) {
                fixture.sessions.find(expiredLink.link()).ifPresent(fixture::lose);
            }
        }
        return all;
    }

    @Test
    void extraLinkIsOpenedAfterThreeIntervalsAndClosedAfterItsTrial() {
        int before = fixture.sessions.established().size();

        List<Action> actions = advance(DOUBTFUL_MILLIS + 11_000);

        assertThat(dials(actions)).isNotEmpty();
        assertThat(fixture.expiredLinks).extracting(ExpiredLink::reason).containsOnly(Fault.TEST_CALL);
        assertThat(fixture.sessions.established()).hasSizeBetween(before, before + 1);
        assertThat(facts(Fact.TipStale.class, actions)).isEmpty();
    }

    @Test
    void blockDuringTheExtraDialLeavesNoSurplusLink() {
        int before = fixture.sessions.established().size();
        advance(DOUBTFUL_MILLIS - 1);
        Action.Dial extra = dials(fixture.advanceTo(fixture.now + 1_000)).get(0);

        fixture.tipStuckAt = 0;
        fixture.wake();
        fixture.answer(extra, peersByEndpoint.get(extra.endpoint()));

        assertThat(fixture.sessions.established()).hasSize(before);
    }

    @Test
    void staleTipIsReportedOncePerOutageAndOnceInTenMinutes() {
        List<Action> outage = advance(3 * STALE_MILLIS);
        fixture.tipStuckAt = 0;
        fixture.wake();
        fixture.tipStuckAt = fixture.now;
        List<Action> soonAfter = advance(TEN_MINUTES - 3 * STALE_MILLIS);
        List<Action> later = advance(STALE_MILLIS);

        assertThat(facts(Fact.TipStale.class, outage)).hasSize(1);
        assertThat(facts(Fact.TipStale.class, soonAfter)).isEmpty();
        assertThat(facts(Fact.TipStale.class, later)).hasSize(1);
    }

    @Test
    void switchToALighterChainResetsTheTimer() {
        advance(STALE_MILLIS - 1);

        fixture.tipStuckAt = 1;
        List<Action> actions = advance(STALE_MILLIS - 1);

        assertThat(facts(Fact.TipStale.class, actions)).isEmpty();
    }

    @Test
    void peerWithoutLinksHasNoStaleTipDeadline() {
        advance(DOUBTFUL_MILLIS + 1_000);
        fixture.sessions.established().forEach(fixture::lose);
        fixture.wake();

        fixture.now += STALE_MILLIS;
        fixture.wake();

        assertThat(fixture.sessions.established()).isEmpty();
        assertThat(fixture.discovery.nextDeadline()).isGreaterThan(fixture.now);
    }

    @Test
    void extraLinkWithTheHeavierChainReplacesTheWorstLink() {
        advance(DOUBTFUL_MILLIS - 1);
        List<Session> before = fixture.sessions.established();
        Action.Dial extra = dials(fixture.advanceTo(fixture.now + 1_000)).get(0);
        Session found = fixture.answer(extra, peersByEndpoint.get(extra.endpoint()));
        found.onTip(DiscoveryFixture.tip(1_000_000_000_000L));

        fixture.tipStuckAt = 0;
        fixture.wake();

        assertThat(fixture.expiredLinks).extracting(ExpiredLink::reason).containsExactly(Fault.REPLACED);
        assertThat(before)
                .extracting(Session::link)
                .contains(fixture.expiredLinks.get(0).link());
    }
}
