package org.kindling.peer.core.discovery.addressbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.core.discovery.DiscoveryFixture;
import org.kindling.peer.core.session.RemotePeer;
import org.kindling.protocol.identity.Endpoint;

class LocalNetworkGroupsTest {
    private static final Endpoint NAME = new Endpoint("evil.example", 1);
    private static final Endpoint SAME_NAME = new Endpoint("evil.example", 2);
    private static final Endpoint PUBLIC = new Endpoint("11.1.0.1", 7_000);

    @Test
    void privateNetworkGroupsByAddressAndTheInternetPutsAllHostNamesInOneGroup() {
        LocalNetworkGroups localNetworkGroups = new LocalNetworkGroups(List.of(new Endpoint("192.168.1.7", 7_000)));
        assertThat(localNetworkGroups.apply(NAME)).isNotEqualTo(localNetworkGroups.apply(SAME_NAME));

        assertThat(localNetworkGroups.update(List.of(PUBLIC))).isTrue();

        assertThat(localNetworkGroups.apply(NAME)).isEqualTo(localNetworkGroups.apply(SAME_NAME));
        assertThat(localNetworkGroups.update(List.of(PUBLIC))).isFalse();
    }

    @Test
    void answerFromAPublicAddressRegroupsTheBook() {
        List<RemotePeer> attackers = new ArrayList<>();
        for (int port = 1; port <= 40; port++) {
            attackers.add(RemotePeer.of(DiscoveryFixture.NETWORK, port, new Endpoint("evil.example", port)));
        }
        RemotePeer honest = RemotePeer.of(DiscoveryFixture.NETWORK, 100, PUBLIC);
        DiscoveryFixture fixture =
                new DiscoveryFixture(3, List.of(), DiscoveryFixture.remembered(attackers), honest.door());
        Action.Dial honestDial = fixture.nextDials(1_000).stream()
                .filter(dial -> dial.endpoint().equals(PUBLIC))
                .findFirst()
                .orElseThrow();
        assertThat(groups(fixture)).hasSize(41);

        fixture.answer(honestDial, honest);

        assertThat(groups(fixture)).hasSize(2);
        assertThat(fixture.discovery.book().tried()).isEqualTo(41);
    }

    private static List<String> groups(DiscoveryFixture fixture) {
        return fixture.discovery.book().contacts().stream()
                .map(Contact::group)
                .distinct()
                .toList();
    }
}
