package org.kindling.peer.core.discovery.addressbook;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.kindling.protocol.identity.Endpoint;

/**
 * Addresses without a known node id.
 *
 * <p>Addresses named by the operator stay until a peer answers. Others are hints: their number is bounded, they take no
 * slot in the address book, and three failed dials remove them. Rationale: the owner of a domain or a machine in the
 * local network can name any number of addresses, including those of uninvolved machines.
 *
 * <p>One source may use a quarter of the room. Rationale: a source that is queried every few seconds would otherwise
 * crowd out all others.
 */
public final class UnidentifiedAddresses {
    public static final int SOURCES_WITH_ROOM = 4;

    private final int hintsMax;
    private final Function<Endpoint, String> grouping;
    private final Map<Endpoint, Contact> contacts = new LinkedHashMap<>();

    UnidentifiedAddresses(int hintsMax, Function<Endpoint, String> grouping) {
        this.hintsMax = hintsMax;
        this.grouping = grouping;
    }

    /** Adds a hint. @return whether the address is now in this collection; if not, there is no room */
    boolean hint(Endpoint endpoint, String source) {
        List<Contact> hints = contacts.values().stream()
                .filter(contact -> !contact.isManual())
                .toList();
        long fromSource = hints.stream()
                .filter(contact -> contact.source().equals(source))
                .count();
        if (hints.size() < hintsMax && fromSource < hintsMax / SOURCES_WITH_ROOM) {
            contacts.computeIfAbsent(endpoint, unknown -> new Contact(null, List.of(unknown), source, grouping));
        }
        return contacts.containsKey(endpoint);
    }

    /** Adds an address named by the operator. */
    Contact addManual(Endpoint endpoint) {
        return contacts.computeIfAbsent(endpoint, unknown -> new Contact(null, List.of(unknown), "operator", grouping));
    }

    /** A dial has failed; the contact may be an identified one. */
    void failed(Contact contact) {
        if (contact.node().isEmpty() && contact.isReplaceable()) {
            contacts.remove(contact.endpoint());
        }
    }

    /** @return whether the address was present */
    boolean forget(Endpoint endpoint) {
        return contacts.remove(endpoint) != null;
    }

    Collection<Contact> all() {
        return Collections.unmodifiableCollection(contacts.values());
    }
}
