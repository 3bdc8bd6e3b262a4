package org.kindling.peer.core.discovery.addressbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.peer.core.discovery.DiscoveryFixture;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.peer.core.session.RemotePeer;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkGroup;
import org.kindling.protocol.identity.NodeId;

class AddressBookTest {
    private static final Limits.Discovery LIMITS = Limits.standard().discovery();
    private static final RemotePeer SELF = peer(0);
    private static final long NOW = 1_000;
    private static final int SHARE_OF_A_SOURCE = LIMITS.newBucketsPerSource() * LIMITS.bucketSlots();

    private final AddressBook book = bookWith(SavedAddressBook.nothing());

    private static AddressBook bookWith(SavedAddressBook remembered) {
        return new AddressBook(
                SELF.node(), LIMITS, NetworkGroup::of, remembered, new RandomChoices(new SplittableRandom(11)));
    }

    private static RemotePeer at(int number, String host) {
        return RemotePeer.of(DiscoveryFixture.NETWORK, number, new Endpoint(host, 7_000));
    }

    /** A node id and an endpoint without a record. */
    private static Door contactAt(int number, String host) {
        byte[] id = new byte[NodeId.SIZE];
        id[0] = (byte) (number >> 16);
        id[1] = (byte) (number >> 8);
        id[2] = (byte) number;
        return new Door(new NodeId(Bytes.wrap(id)), new Endpoint(host, 1 + number % 60_000));
    }

    /** Adds this peer and lets it answer a dial. */
    private Contact tried(RemotePeer peer, long atMillis) {
        book.learned(peer.record(), "x");
        Contact contact = book.find(peer.node()).orElseThrow();
        book.answered(contact, peer.endpoint(), atMillis);
        return contact;
    }

    private List<Contact> choose(int most, long nowMillis) {
        return book.choose(most, nowMillis, contact -> true, Set.of());
    }

    @Test
    void anAddressOfASeedIsTriedForAnyNodeOnceItsKnownPeerFails() {
        Contact known = tried(at(1, "10.0.0.1"), NOW);
        book.hintAnew(known.endpoint(), "dns");
        assertThat(book.contacts()).containsExactly(known);

        book.failed(known, NOW + 1);
        book.hintAnew(known.endpoint(), "dns");

        assertThat(choose(2, NOW))
                .singleElement()
                .satisfies(hint -> assertThat(hint.node()).isEmpty());
    }

    @Test
    void bookNeverContainsThisPeer() {
        book.learned(SELF.record(), "x");
        book.addNew(SELF.door(), "x");
        book.addManual(SELF.door(), "x");

        assertThat(book.isEmpty()).isTrue();
        assertThat(bookWith(new SavedAddressBook(
                                Bytes.wrap(new byte[SavedAddressBook.SECRET_SIZE]),
                                List.of(DiscoveryFixture.remembered(SELF, 1, true))))
                        .isEmpty())
                .isTrue();
    }

    @Test
    void fiftyPrivateAddressesFromOneTrackerAllFit() {
        for (int i = 1; i <= 50; i++) {
            book.learned(at(i, "192.168.1." + i).record(), "http://tracker.example");
        }

        assertThat(book.known()).isEqualTo(50);
        assertThat(choose(50, NOW)).hasSize(50);
    }

    @Test
    void floodFromOneSourceFillsOnlyItsShare() {
        for (int i = 0; i < 50_000; i++) {
            book.addNew(contactAt(i, "20." + (i >> 8 & 255) + ".1.1"), "liar");
        }

        assertThat(book.known()).isBetween(SHARE_OF_A_SOURCE / 2, SHARE_OF_A_SOURCE);
        assertThat(book.addNew(peer(1).door(), "honest")).isPresent();
    }

    @Test
    void floodFromManySourcesEvictsNoTriedContactAndKeepsTheBookBounded() {
        RemotePeer triedPeer = peer(1);
        tried(triedPeer, NOW);

        for (int i = 0; i < 50_000; i++) {
            book.addNew(contactAt(i, "20." + (i >> 8 & 255) + ".1.1"), "source-" + i % 500);
        }

        assertThat(book.known()).isBetween(LIMITS.newBuckets() * LIMITS.bucketSlots() / 2, LIMITS.knownMax());
        assertThat(book.find(triedPeer.node())).isPresent();
        assertThat(book.tried()).isOne();
    }

    @Test
    void newContactsStayUntilDialsToThemFail() {
        List<Door> first = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            Door door = contactAt(i, "20.1.1.1");
            book.addNew(door, "liar").ifPresent(contact -> first.add(door));
        }
        assertThat(first).hasSize(LIMITS.bucketSlots());
        assertThat(first).allMatch(door -> book.find(door.node()).isPresent());

        for (int failures = 0; failures < 3; failures++) {
            first.forEach(door -> book.failed(book.find(door.node()).orElseThrow(), NOW));
        }
        for (int i = 1_000; i < 2_000; i++) {
            book.addNew(contactAt(i, "20.1.1.1"), "liar");
        }

        assertThat(first).noneMatch(door -> book.find(door.node()).isPresent());
    }

    @Test
    void inboundLinkDoesNotMakeAContactTried() {
        book.learned(peer(1).record(), "x");

        book.met(peer(1).node(), peer(1).endpoint(), NOW);

        assertThat(book.tried()).isZero();
    }

    @Test
    void aNewLinkCorrectsTheTimeOfOneUnderAFastClock() {
        book.learned(peer(1).record(), "x");
        book.met(peer(1).node(), peer(1).endpoint(), NOW + 86_400_000);

        book.met(peer(1).node(), peer(1).endpoint(), NOW);

        assertThat(book.find(peer(1).node()).orElseThrow().lastMetMillis()).isEqualTo(NOW);
    }

    @Test
    void higherSequenceNumberWins() {
        RemotePeer moved = RemotePeer.of(DiscoveryFixture.NETWORK, 1, new Endpoint("127.0.0.1", 999));
        book.learned(moved.record(2, 90_000), "x");

        assertThat(book.learned(peer(1).record(1, 90_000), "x")).isFalse();
        assertThat(book.learned(peer(1).record(2, 90_000), "x")).isFalse();
        assertThat(book.find(moved.node()).orElseThrow().endpoint()).isEqualTo(moved.endpoint());
        assertThat(book.learned(peer(1).record(3, 90_000), "x")).isTrue();
        assertThat(book.find(moved.node()).orElseThrow().endpoint()).isEqualTo(peer(1).endpoint());
    }

    @Test
    void newRecordKeepsTheAnsweringEndpointFirst() {
        Contact contact = tried(peer(1), NOW);
        RemotePeer elsewhere = RemotePeer.of(DiscoveryFixture.NETWORK, 1, new Endpoint("66.6.6.6", 7_000));

        book.learned(elsewhere.record(2, 90_000), "x");

        assertThat(contact.endpoints()).containsExactly(peer(1).endpoint(), elsewhere.endpoint());
        book.failed(contact, NOW);
        assertThat(contact.endpoint()).isEqualTo(elsewhere.endpoint());
        book.answered(contact, elsewhere.endpoint(), NOW + 1);
        assertThat(contact.endpoints().get(0)).isEqualTo(elsewhere.endpoint());
        assertThat(book.tried()).isOne();
    }

    @Test
    void expiredRecordIsNotPassedOnButStillDialled() {
        book.learned(peer(1).record(1, 2_000), "x");

        assertThat(book.sample(8, SELF.node(), 1_999)).hasSize(1);
        assertThat(book.sample(8, SELF.node(), 2_000)).isEmpty();
        assertThat(choose(8, 2_000)).hasSize(1);
    }

    @Test
    void unverifiedAddressIsNeverPassedOn() {
        book.addNew(peer(1).door(), "x");
        book.addManual(peer(2).endpoint(), NOW);

        assertThat(book.sample(8, SELF.node(), NOW)).isEmpty();
    }

    @Test
    void triedContactsArePassedOnFirstAndNeverToThemselves() {
        for (int i = 1; i <= 40; i++) {
            book.learned(peer(i).record(), "x");
        }
        tried(peer(7), NOW);
        tried(peer(9), NOW);

        assertThat(book.sample(1, peer(9).node(), NOW)).containsExactly(peer(7).record());
        assertThat(book.sample(64, peer(9).node(), NOW)).hasSize(39).doesNotContain(peer(9).record());
    }

    @Test
    void groupOfAThousandAddressesWeighsAsMuchAsOneAddressElsewhere() {
        for (int i = 1; i <= 900; i++) {
            book.addNew(contactAt(i, "66.6." + i / 200 + "." + i % 200), "source-" + i % 50);
        }
        book.learned(at(1_000, "20.1.1.1").record(), "y");
        int elsewhere = 0;
        for (int i = 0; i < 1_000; i++) {
            elsewhere += choose(1, NOW).get(0).endpoint().host().startsWith("20.") ? 1 : 0;
        }

        assertThat(elsewhere).isBetween(400, 600);
    }

    @Test
    void choiceSpreadsOverGroupsFirst() {
        for (int i = 1; i <= 60; i++) {
            book.addNew(contactAt(i, "66." + i % 6 + ".1." + i), "x");
        }

        List<Contact> chosen = book.choose(
                8,
                NOW,
                contact -> true,
                Set.of(contactAt(1, "66.1.1.1")
                        .endpoint()
                        .ip()
                        .orElseThrow()
                        .group()
                        .hex()));

        assertThat(chosen.subList(0, 5).stream().map(Contact::group).distinct()).hasSize(5);
        assertThat(chosen.subList(0, 5))
                .noneMatch(contact -> contact.endpoint().host().startsWith("66.1."));
        assertThat(chosen).hasSize(8);
    }

    @Test
    void newContactsGetAtMostHalfOfTheDials() {
        for (int i = 1; i <= 500; i++) {
            book.learned(peer(i).record(), "x");
        }
        Contact triedContact = tried(peer(500), NOW);
        int tried = 0;
        for (int i = 0; i < 1_000; i++) {
            tried += choose(1, NOW).get(0) == triedContact ? 1 : 0;
        }

        assertThat(tried).isBetween(400, 600);
    }

    @Test
    void bareAddressBecomesAnIdentifiedContact() {
        book.addManual(peer(1).endpoint(), NOW);
        Contact unknown = choose(1, NOW).get(0);

        Contact contact = book.identify(unknown, peer(1).node());

        assertThat(book.find(peer(1).node())).containsSame(contact);
        assertThat(contact.endpoint()).isEqualTo(peer(1).endpoint());
        assertThat(contact.isManual()).isTrue();
        assertThat(book.manual()).isOne();
        assertThat(choose(8, NOW)).containsExactly(contact);
    }

    @Test
    void anAddressThatIsNamedAgainMayBelongToAnotherNode() {
        book.addManual(peer(1).door(), "capsule");
        book.find(peer(1).node()).orElseThrow().failed(NOW + 60_000);

        book.addManual(peer(1).endpoint(), NOW);
        Contact dialled = choose(1, NOW).get(0);

        assertThat(dialled.node()).isEmpty();
        assertThat(book.identify(dialled, peer(2).node()).isManual()).isTrue();
        assertThat(book.manual()).isOne();
    }

    @Test
    void answeringPeerIsAddedEvenIfTheNewTableHadNoRoom() {
        for (int i = 0; i < 1_000; i++) {
            book.addNew(contactAt(i, "20.1.1.1"), "liar");
        }
        RemotePeer answering = at(2_000, "20.1.1.1");
        book.hint(answering.endpoint(), "liar");
        Contact unknown = book.contacts().stream()
                .filter(contact -> contact.node().isEmpty())
                .findFirst()
                .orElseThrow();

        Contact contact = book.identify(unknown, answering.node());
        assertThat(book.find(answering.node())).as("no room before").isEmpty();
        book.answered(contact, answering.endpoint(), NOW);

        assertThat(book.tried()).isOne();
        assertThat(book.find(answering.node())).containsSame(contact);
    }

    @Test
    void contactReportedDuringItsDialIsStoredOnce() {
        RemotePeer answering = at(2_000, "20.1.1.1");
        Contact dialled = new Contact(answering.node(), List.of(answering.endpoint()), "x", NetworkGroup::of);
        Contact known = book.addNew(answering.door(), "y").orElseThrow();

        book.answered(dialled, answering.endpoint(), NOW);

        assertThat(known.hasAnswered()).isTrue();
        assertThat(book.tried()).isOne();
        assertThat(choose(8, NOW)).containsExactly(known);
    }

    @Test
    void ownEndpointIsNotAddedAgain() {
        book.addManual(SELF.endpoint(), NOW);

        book.markOwnEndpoint(choose(1, NOW).get(0));
        book.addManual(SELF.endpoint(), NOW);

        assertThat(book.isEmpty()).isTrue();
        assertThat(book.manual()).isZero();
    }

    @Test
    void manualContactsAreBoundedAndAlwaysFit() {
        for (int i = 1; i <= 100; i++) {
            book.addManual(contactAt(i, "20.1.1.1"), "capsule");
        }

        assertThat(book.manual()).isEqualTo(LIMITS.manualMax());
        assertThat(book.known()).isEqualTo(LIMITS.manualMax());
    }

    @Test
    void savedBookIsBoundedWithAnchorsThenTriedThenNewContactsAndGroupsAlternating() {
        for (int i = 1; i <= 100; i++) {
            tried(at(i, "66." + i % 2 + ".1.1"), NOW + i);
        }
        tried(at(101, "20.1.1.1"), NOW);
        for (int i = 200; i < 4_000; i++) {
            book.addNew(contactAt(i, "20." + i % 250 + ".1.1"), "source-" + i % 100);
        }
        book.anchor(List.of(at(5, "66.1.1.1").node()));

        List<SavedPeer> peers = book.toSave().peers();

        assertThat(peers).hasSize(LIMITS.rememberedMax());
        assertThat(peers.get(0).node()).isEqualTo(at(5, "66.1.1.1").node());
        assertThat(peers.subList(1, 4).stream().map(SavedPeer::endpoint).map(NetworkGroup::of))
                .doesNotHaveDuplicates();
        assertThat(peers.subList(1, 101)).allMatch(peer -> peer.lastAnsweredMillis() > 0);
        assertThat(peers.subList(101, 2_048)).allMatch(peer -> peer.lastAnsweredMillis() == 0);
    }

    @Test
    void savedBookIsRestoredUnchanged() {
        for (int i = 1; i <= 300; i++) {
            if (i % 3 == 0) {
                tried(peer(i), NOW + i);
            } else {
                book.learned(peer(i).record(), "source " + i % 7);
            }
        }
        book.anchor(List.of(peer(3).node()));

        AddressBook next = bookWith(book.toSave());

        assertThat(next.toSave()).isEqualTo(book.toSave());
        assertThat(next.tried()).isEqualTo(book.tried()).isEqualTo(100);
        assertThat(next.isChanged()).isFalse();
    }

    @Test
    void eachBookHasItsOwnSecret() {
        AddressBook other = new AddressBook(
                SELF.node(),
                LIMITS,
                NetworkGroup::of,
                SavedAddressBook.nothing(),
                new RandomChoices(new SplittableRandom(12)));

        assertThat(other.toSave().secret()).isNotEqualTo(book.toSave().secret());
    }

    @Test
    void mentionsDisplaceNoVisitor() {
        RemotePeer visitor = at(1, "10.0.0.1");
        book.visited(visitor.record(), visitor.endpoint(), NOW);

        for (int number = 1; number <= 300; number++) {
            book.mentioned(at(number, "10.0.0.2").record(0, 0), visitor.endpoint());
        }

        assertThat(bookWith(book.toSave()).haveRun())
                .hasSize(256)
                .filteredOn(peer -> peer.lastMetMillis() > 0)
                .map(SavedPeer::node)
                .containsExactly(visitor.node());
    }

    @Test
    void aVisitorIsRememberedAndNeverDialled() {
        RemotePeer visitor = at(1, "10.0.0.1");
        book.visited(visitor.record(), visitor.endpoint(), NOW);
        book.met(visitor.node(), visitor.endpoint(), NOW + 1);

        AddressBook restored = bookWith(book.toSave());

        assertThat(restored.haveRun()).map(SavedPeer::lastMetMillis).containsExactly(NOW + 1);
        assertThat(restored.contacts()).isEmpty();
        assertThat(restored.haveRun()).map(SavedPeer::record).containsExactly(Optional.of(visitor.record()));
        assertThat(restored.isTimeOfEarlierRun(visitor.node())).isTrue();
        restored.met(visitor.node(), visitor.endpoint(), NOW + 2);
        assertThat(restored.isTimeOfEarlierRun(visitor.node())).isFalse();
    }
}
