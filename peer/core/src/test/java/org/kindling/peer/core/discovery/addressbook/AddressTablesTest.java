package org.kindling.peer.core.discovery.addressbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkGroup;
import org.kindling.protocol.identity.NodeId;

class AddressTablesTest {
    private static final Limits.Discovery LIMITS = Limits.standard().discovery();
    private static final int SHARE_OF_A_GROUP = LIMITS.triedBucketsPerGroup() * LIMITS.bucketSlots();

    private final AddressTables addressTables =
            new AddressTables(new BucketHash(Bytes.wrap(new byte[32]), LIMITS), LIMITS);
    private final List<Contact> tried = new ArrayList<>();
    private final List<Contact> refused = new ArrayList<>();

    private static Contact contact(int number) {
        byte[] id = new byte[NodeId.SIZE];
        id[0] = (byte) (number >> 8);
        id[1] = (byte) number;
        Endpoint endpoint = new Endpoint("66.6." + number / 250 + "." + number % 250, 7_000);
        return new Contact(new NodeId(Bytes.wrap(id)), List.of(endpoint), "source " + number % 97, NetworkGroup::of);
    }

    /** More and more addresses of one group answer, until its share of the tried table is full. */
    private void fillShareOfOneGroup() {
        for (int i = 0; i < 3_000; i++) {
            Contact contact = contact(i);
            addressTables.addNew(contact);
            addressTables.answered(contact);
            (addressTables.isTried(contact) ? tried : refused).add(contact);
        }
    }

    @Test
    void oneGroupFillsOnlyItsShareOfTheTriedTable() {
        fillShareOfOneGroup();

        assertThat(tried).hasSizeBetween(SHARE_OF_A_GROUP / 2, SHARE_OF_A_GROUP);
        assertThat(addressTables.triedSize()).isEqualTo(tried.size());
    }

    @Test
    void triedContactKeepsItsSlotUntilTested() {
        fillShareOfOneGroup();

        assertThat(tried).allMatch(addressTables::isTried);
        assertThat(addressTables.nextContested(contact -> false)).get().isIn(tried);
    }

    @Test
    void failedTestGivesTheSlotToTheRivalAndMakesTheContactNewAgain() {
        fillShareOfOneGroup();
        Contact closedFeelers = addressTables.nextContested(contact -> false).orElseThrow();

        addressTables.failed(closedFeelers);

        assertThat(addressTables.isTried(closedFeelers)).isFalse();
        assertThat(refused.stream().filter(addressTables::isTried)).hasSize(1);
        assertThat(addressTables.triedSize()).isEqualTo(tried.size());
    }

    @Test
    void contactThatPassesItsTestOrIsLinkedStays() {
        fillShareOfOneGroup();
        Contact answering = addressTables.nextContested(contact -> false).orElseThrow();
        addressTables.answered(answering);
        Contact linked = addressTables.nextContested(contact -> false).orElseThrow();

        assertThat(addressTables.nextContested(contact -> true)).isEmpty();
        addressTables.failed(answering);
        addressTables.failed(linked);

        assertThat(linked).isNotSameAs(answering);
        assertThat(tried).allMatch(addressTables::isTried);
    }

    @Test
    void failureOutsideATestEvictsNoContact() {
        fillShareOfOneGroup();
        while (addressTables.nextContested(contact -> false).isPresent()) {
            addressTables.answered(addressTables.nextContested(contact -> false).orElseThrow());
        }

        tried.forEach(addressTables::failed);

        assertThat(tried).allMatch(addressTables::isTried);
    }
}
