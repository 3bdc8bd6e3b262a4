package org.kindling.peer.core.discovery.source;

import java.util.List;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.PeerView.Standing;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.task.PeerSource;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;

/** Peers named by a capsule or the operator. They are always dialled, whatever the number of links. */
public final class ManualPeers implements PeerSource {
    private static final String CAPSULE = "capsule";

    private final AddressBook book;

    /** @param bans the saved bans; they override the doors of the capsule */
    public ManualPeers(PeerSetup setup, List<Ban> bans, AddressBook book) {
        this.book = book;
        NodeId self = NodeId.of(setup.key().publicKey());
        for (Door door : setup.doors()) {
            book.addManual(door, CAPSULE);
            if (door.node().equals(self) && !setup.reachableAt().contains(door.endpoint())) {
                book.hint(door.endpoint(), CAPSULE); // a peer with a copy of this one's key may answer there
            }
        }
        bans.forEach(this::remove);
        for (PeerRecord record : setup.records()) {
            record.endpoints().stream()
                    .findFirst()
                    .ifPresent(endpoint -> book.addNew(new Door(record.nodeId(), endpoint), CAPSULE));
        }
    }

    public void add(Endpoint endpoint, long nowMillis) {
        book.addManual(endpoint, nowMillis);
    }

    /** Makes the peer at this endpoint an ordinary contact; an endpoint that never answered is forgotten. */
    public void remove(Endpoint endpoint) {
        book.removeManual(contact -> contact.endpoints().contains(endpoint));
    }

    /** Makes banned peers ordinary contacts. */
    public void remove(Ban ban) {
        book.removeManual(
                contact -> ban.isAgainst(contact.node(), contact.endpoint().host()));
    }

    @Override
    public List<PeerView.Source> status() {
        return List.of(
                new PeerView.Source("manual", "capsule and operator", state(), book.manual() + " always dialled", 0));
    }

    private Standing state() {
        if (book.manual() == 0) {
            return Standing.OFF;
        }
        boolean isAnyResponsive =
                book.contacts().stream().anyMatch(contact -> contact.isManual() && !contact.isUnresponsive());
        return isAnyResponsive ? Standing.WORKS : Standing.FAILS;
    }
}
