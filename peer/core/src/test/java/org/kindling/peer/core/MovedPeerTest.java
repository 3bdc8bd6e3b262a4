package org.kindling.peer.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.message.Message;

class MovedPeerTest {
    private static final Endpoint HOME = new Endpoint("10.9.9.9", 7000);

    private final PeerFixture one = new PeerFixture(List.of()).started();

    /** Dials a peer; the link is open, without Hello. */
    private LinkId dialled() {
        one.step(new Event.Instructed(new Instruction.Befriend(new Endpoint("10.0.1.1", 7000))));
        LinkId link = one.actions.stream()
                .filter(Action.Dial.class::isInstance)
                .map(action -> ((Action.Dial) action).link())
                .findFirst()
                .orElseThrow();
        one.connect(link);
        return link;
    }

    private static List<String> seenHosts(List<Message> sent) {
        return sent.stream()
                .filter(Message.Hello.class::isInstance)
                .map(message -> ((Message.Hello) message).seenHost())
                .toList();
    }

    @Test
    void helloNamesTheObservedHostOnInboundLinksOnly() {
        LinkId caller = PeerFixture.inbound(7);

        one.connect(caller);
        LinkId connect = dialled();

        assertThat(seenHosts(one.sent(caller))).containsExactly("10.0.1.7");
        assertThat(seenHosts(one.sent(connect))).containsExactly("");
    }

    @Test
    void anObservedAddressIsAdvertisedAndReported() {
        one.seenHost = HOME.host();
        PeerRecord before = one.peer.view().self();
        LinkId connect = dialled();

        one.hear(connect, one.hello(connect));

        PeerRecord after = one.peer.view().self();
        assertThat(before.endpoints()).isEmpty();
        assertThat(after.endpoints()).containsExactly(HOME);
        assertThat(after.sequence()).isGreaterThan(before.sequence());
        assertThat(one.facts()).contains(new Fact.AddressChanged(List.of(), List.of(HOME)));
        assertThat(one.peer.view().neighbourhood().sources())
                .anyMatch(source ->
                        source.kind().equals("reachability") && source.name().equals(HOME.toString()));
    }

    @Test
    void peerRequestsReturnTheNewRecord() {
        one.seenHost = HOME.host();
        LinkId connect = dialled();
        one.hear(connect, one.hello(connect));

        one.hear(connect, new Message.GetPeers(8));

        assertThat(one.sent(connect, Message.Peers.class))
                .last()
                .satisfies(peers ->
                        assertThat(peers.records()).contains(one.peer.view().self()));
    }

    @Test
    void linkedPeersGetTheNewRecordUnrequested() {
        LinkId neighbour = PeerFixture.inbound(7);
        one.connect(neighbour);
        one.hear(neighbour, one.hello(neighbour));
        one.seenHost = HOME.host();
        LinkId connect = dialled();

        one.hear(connect, one.hello(connect));

        assertThat(one.sent(neighbour, Message.Peers.class))
                .last()
                .satisfies(peers -> assertThat(peers.records())
                        .containsExactly(one.peer.view().self()));
    }

    @Test
    void linksOfALostAddressAreGoneAndTheirPeersAreDialledAgain() {
        LinkId lost = dialled();
        one.hear(lost, one.hello(lost));

        one.step(new Event.AddressesChanged(List.of(lost)));
        one.pass(1_001);

        assertThat(one.peer.view().links()).isEmpty();
        assertThat(one.actions).filteredOn(Action.Dial.class::isInstance).hasSize(2);
    }
}
