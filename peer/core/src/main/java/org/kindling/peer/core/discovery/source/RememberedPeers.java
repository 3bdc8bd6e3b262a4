package org.kindling.peer.core.discovery.source;

import java.util.List;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.PeerView.Standing;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.dial.DialPlan;
import org.kindling.peer.core.discovery.task.PeerSource;

/** The contents of the address book as a source: {@link DialPlan} dials its contacts directly. */
public record RememberedPeers(AddressBook book, DialPlan dials) implements PeerSource {
    @Override
    public List<PeerView.Source> status() {
        String state = book.known() + " known, " + book.tried() + " tried, " + dials.pending() + " being dialled";
        return List.of(new PeerView.Source("address-book", "remembered peers", state(), state, 0));
    }

    private Standing state() {
        if (book.known() == 0) {
            return Standing.WAITING;
        }
        return book.hasResponsive() ? Standing.WORKS : Standing.FAILS;
    }
}
