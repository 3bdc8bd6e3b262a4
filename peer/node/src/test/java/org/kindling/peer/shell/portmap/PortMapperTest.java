package org.kindling.peer.shell.portmap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.kindling.peer.boundary.nat.PortMapping;
import org.kindling.peer.boundary.nat.PortMapping.Protocol;
import org.kindling.peer.shell.portmap.StubRouter.Oddity;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.tracker.Patience;

final class PortMapperTest {
    private static final int PORT = 7000;
    private static final Duration SOON = Duration.ofMillis(10);
    private static final Duration NEVER = Duration.ofHours(1);
    private static final StubRouter.Entry OF_ANOTHER_HOST = new StubRouter.Entry("192.168.1.99", PORT, "Kindling", 0);

    private final List<PortMapping> reports = new CopyOnWriteArrayList<>();
    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private Timing timing = timing(NEVER, NEVER);

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : running) {
            part.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void mapsThePortAndRemovesItAtTheEnd(Protocol protocol) throws IOException {
        StubRouter router = router(protocol);

        PortMapper mapper = start(router::gateway);
        awaitGrant("60.0.1.2");
        assertThat(router.entries).containsOnlyKeys(PORT);
        mapper.close();

        assertThat(reports).containsExactly(PortMapping.granted(protocol, new Endpoint("60.0.1.2", PORT)));
        assertThat(router.entries).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void renewsWithoutReportingAgain(Protocol protocol) throws IOException {
        StubRouter router = router(protocol);
        timing = timing(protocol == Protocol.UPNP ? SOON : NEVER, NEVER);
        router.lifetimeSecondsMax = 1;

        start(router::gateway);

        Patience.until("the mapping is renewed", () -> router.writes.get() >= 2);
        assertThat(reports).hasSize(1);
        assertThat(router.entries).containsOnlyKeys(PORT);
    }

    @ParameterizedTest
    @EnumSource
    void pollsChangeNothingUntilTheRouterRestartsOrHasANewAddress(Protocol protocol) throws IOException {
        StubRouter router = router(protocol);
        timing = timing(NEVER, SOON);
        start(router::gateway);
        awaitGrant("60.0.1.2");
        int requests = router.requests.get();
        Patience.until("the router is polled", () -> router.requests.get() > requests + 4);
        assertThat(router.writes).hasValue(1);

        router.address = new byte[] {60, 0, 1, 3};
        router.restart();

        awaitGrant("60.0.1.3");
        assertThat(router.entries).containsOnlyKeys(PORT);
    }

    @ParameterizedTest
    @EnumSource
    void takesAnotherPortAndLeavesThatOfAnotherHost(Protocol protocol) throws IOException {
        StubRouter router = router(protocol);
        router.entries.put(PORT, OF_ANOTHER_HOST);

        PortMapper mapper = start(router::gateway);
        assertThat(awaitGrant("60.0.1.2")).isNotEqualTo(PORT);
        mapper.close();

        assertThat(router.entries).isEqualTo(Map.of(PORT, OF_ANOTHER_HOST));
    }

    @ParameterizedTest
    @EnumSource
    void reusesTheMappingOfAKilledPeer(Protocol protocol) throws IOException {
        StubRouter router = router(protocol);
        router.entries.put(PORT, OF_ANOTHER_HOST);
        start(router::gateway);
        int left = awaitGrant("60.0.1.2");
        reports.clear();

        start(router::gateway);

        assertThat(awaitGrant("60.0.1.2")).isEqualTo(left);
        assertThat(router.entries).containsOnlyKeys(PORT, left);
    }

    @ParameterizedTest
    @EnumSource
    void reportsARefusalAndTriesAgain(Protocol protocol) throws IOException {
        StubRouter router = router(protocol);
        router.isRefusing = true;
        start(router::gateway);
        Patience.until("a report", () -> !reports.isEmpty());

        router.isRefusing = false;

        awaitGrant("60.0.1.2");
        assertThat(reports.get(0))
                .isEqualTo(PortMapping.failed(
                        Optional.of(protocol),
                        "the router 127.0.0.1 does not forward port 7000: its settings do not allow it"));
    }

    @Test
    void reportsASilentRouter() throws IOException {
        StubRouter router = router(Protocol.PCP);
        router.isSilent = true;
        timing = new Timing(NEVER, NEVER, NEVER, NEVER, Duration.ofMillis(2), NEVER, NEVER);

        start(router::gateway);

        Patience.until("a report", () -> !reports.isEmpty());
        assertThat(reports)
                .containsExactly(PortMapping.failed(
                        Optional.empty(), "the router 127.0.0.1 answers neither PCP nor NAT-PMP nor UPnP"));
    }

    @Test
    void looksForTheRouterAgainWhenAnAddressChanges() throws IOException {
        StubRouter router = router(Protocol.PCP);
        timing = new Timing(NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, NEVER);
        PortMapper mapper = start(family -> {
            if (reports.isEmpty()) {
                throw new IOException("this machine has no default gateway");
            }
            return router.gateway(family);
        });
        Patience.until("a report", () -> !reports.isEmpty());

        mapper.addressesChanged();

        awaitGrant("60.0.1.2");
        assertThat(reports.get(0).problem()).isEqualTo("this machine has no default gateway");
    }

    @Test
    void closeDoesNotWaitForASilentRouter() throws IOException {
        StubRouter router = router(Protocol.PCP);
        router.isSilent = true;
        timing = new Timing(NEVER, NEVER, NEVER, NEVER, NEVER, NEVER, SOON);
        PortMapper mapper = start(router::gateway);
        Patience.until("a request", () -> router.requests.get() == 1);

        mapper.close();

        Patience.until("the request that may have been granted is withdrawn", () -> router.requests.get() == 2);
        assertThat(reports).isEmpty();
    }

    @Test
    void acceptsAPermanentLease() throws IOException {
        StubRouter router = router(Protocol.UPNP);
        router.hasOnlyPermanentLeases = true;

        PortMapper mapper = start(router::gateway);
        awaitGrant("60.0.1.2");
        assertThat(router.entries.get(PORT).leaseSeconds()).isZero();
        mapper.close();

        assertThat(router.entries).isEmpty();
    }

    static Stream<Set<Oddity>> oddRouters() {
        return Stream.concat(
                Stream.of(Oddity.values()).map(Set::of),
                Stream.of(
                        Set.of(Oddity.HIDDEN_ENTRIES, Oddity.NO_RENEWAL),
                        EnumSet.complementOf(EnumSet.of(Oddity.NO_RENEWAL))));
    }

    @ParameterizedTest
    @MethodSource("oddRouters")
    void keepsOneMappingAtAnOddRouterAndRemovesItAtTheEnd(Set<Oddity> oddities) throws IOException {
        StubRouter router = router(Protocol.UPNP);
        router.oddities.addAll(oddities);
        Duration patience = Duration.ofSeconds(30);
        timing = new Timing(NEVER, SOON, SOON, SOON, Duration.ofMillis(20), patience, patience);

        PortMapper mapper = start(router::gateway);
        awaitGrant("60.0.1.2");
        int additions = router.additions.get();
        mapper.addressesChanged();
        Patience.until("a renewal", () -> router.additions.get() > additions);
        int requests = router.requests.get();
        Patience.until("some polls", () -> router.requests.get() > requests + 6);
        assertThat(router.entries).containsOnlyKeys(PORT);
        mapper.close();

        assertThat(router.entries).isEmpty();
    }

    @Test
    void leavesAnEntryWhoseDescriptionIsNotEscaped() throws IOException {
        StubRouter router = router(Protocol.UPNP);
        StubRouter.Entry other = new StubRouter.Entry("192.168.1.99", PORT, "Tom & Jerry <tv>", 0);
        router.entries.put(PORT, other);

        PortMapper mapper = start(router::gateway);
        assertThat(awaitGrant("60.0.1.2")).isNotEqualTo(PORT);
        mapper.close();

        assertThat(router.entries).isEqualTo(Map.of(PORT, other));
    }

    @Test
    void leavesAHiddenEntryOfAnotherHost() throws IOException {
        StubRouter router = router(Protocol.UPNP);
        router.oddities.addAll(Set.of(Oddity.HIDDEN_ENTRIES, Oddity.NO_RENEWAL));
        router.entries.put(PORT, OF_ANOTHER_HOST);

        PortMapper mapper = start(router::gateway);
        assertThat(awaitGrant("60.0.1.2")).isNotEqualTo(PORT);
        mapper.close();

        assertThat(router.entries).isEqualTo(Map.of(PORT, OF_ANOTHER_HOST));
    }

    @Test
    void usesAndKeepsAnEntryThatAPersonHasMade() throws IOException {
        StubRouter router = router(Protocol.UPNP);
        StubRouter.Entry byHand = new StubRouter.Entry("127.0.0.1", PORT, "club", 0);
        router.entries.put(PORT, byHand);

        PortMapper mapper = start(router::gateway);
        assertThat(awaitGrant("60.0.1.2")).isEqualTo(PORT);
        mapper.close();

        assertThat(router.entries).isEqualTo(Map.of(PORT, byHand));
    }

    @Test
    void keepsAnEntryThatAnotherHostHasMadeSince() throws IOException {
        StubRouter router = router(Protocol.UPNP);
        PortMapper mapper = start(router::gateway);
        awaitGrant("60.0.1.2");
        router.entries.put(PORT, OF_ANOTHER_HOST);

        mapper.close();

        assertThat(router.entries).isEqualTo(Map.of(PORT, OF_ANOTHER_HOST));
    }

    @Test
    void followsNoRedirect() throws IOException {
        StubRouter router = router(Protocol.UPNP);
        router.isRedirecting = true;
        timing = new Timing(NEVER, NEVER, SOON, SOON, Duration.ofMillis(5), NEVER, NEVER);

        start(router::gateway);

        Patience.until("a second attempt", () -> router.paths.size() >= 2);
        assertThat(router.paths).containsOnly("/root.xml");
    }

    private static Timing timing(Duration lifetime, Duration poll) {
        Duration patience = Duration.ofSeconds(30);
        return new Timing(lifetime, poll, SOON, SOON, patience, patience, patience);
    }

    private StubRouter router(Protocol protocol) throws IOException {
        StubRouter router = new StubRouter(protocol);
        running.push(router);
        return router;
    }

    private PortMapper start(PortMapper.Gateways gateways) {
        PortMapper mapper = PortMapper.start(gateways, PORT, new byte[] {1}, timing, reports::add);
        running.push(mapper);
        return mapper;
    }

    /** Returns the external port. */
    private int awaitGrant(String address) {
        Patience.until(
                "a mapping at " + address,
                () -> latest().filter(external -> external.host().equals(address))
                        .isPresent());
        return latest().orElseThrow().port();
    }

    private Optional<Endpoint> latest() {
        return reports.isEmpty()
                ? Optional.empty()
                : reports.get(reports.size() - 1).external();
    }
}
