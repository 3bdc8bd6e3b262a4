package org.kindling.peer.core.discovery.addressbook;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.protocol.Bytes;

/**
 * Chooses the contacts that are saved.
 *
 * <p>Anchors come first, then tried contacts, then new ones, up to a limit. Within each class the best contact of each
 * network group comes before the second of any. Rationale: if the latest contacts came first, an attacker could fill
 * the saved book by connecting many of its peers just before a restart.
 */
final class SavedContacts {
    private SavedContacts() {}

    static SavedAddressBook select(Bytes secret, int most, Collection<Contact> contacts, Predicate<Contact> isTried) {
        List<Contact> latestFirst = new ArrayList<>(contacts);
        latestFirst.sort(Comparator.comparingLong(Contact::lastMetMillis).reversed());
        List<List<Contact>> classes =
                List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (Contact contact : latestFirst) {
            classes.get((contact.isAnchor() ? 0 : 2) + (isTried.test(contact) ? 0 : 1))
                    .add(contact);
        }
        Map<String, Integer> counts = new LinkedHashMap<>();
        List<SavedPeer> peers = classes.stream()
                .flatMap(members -> alternateGroups(members, counts))
                .limit(most)
                .flatMap(contact -> saved(contact).stream())
                .toList();
        return new SavedAddressBook(secret, peers);
    }

    /** @param counts number of contacts per network group that come before these */
    private static Stream<Contact> alternateGroups(List<Contact> contacts, Map<String, Integer> counts) {
        Map<Integer, List<Contact>> rounds = new TreeMap<>();
        for (Contact contact : contacts) {
            int round = counts.merge(contact.group(), 1, Integer::sum);
            rounds.computeIfAbsent(round, first -> new ArrayList<>()).add(contact);
        }
        return rounds.values().stream().flatMap(List::stream);
    }

    static Optional<SavedPeer> saved(Contact contact) {
        return contact.node()
                .map(node -> new SavedPeer(
                        node,
                        contact.endpointToSave(),
                        contact.record(),
                        contact.source(),
                        contact.lastMetMillis(),
                        contact.lastAnsweredMillis(),
                        contact.isAnchor()));
    }
}
