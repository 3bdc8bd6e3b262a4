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
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.Outbox;
import org.kindling.peer.boundary.SavedAddressBook;
import org.kindling.peer.boundary.SavedPeer;
import org.kindling.peer.boundary.StoredEntry;
import org.kindling.peer.core.discovery.DiscoveryContext;
import org.kindling.peer.core.discovery.ScheduledTask;
import org.kindling.peer.core.discovery.dial.ConnectedPeers;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.NodeId;

/**
 * Saves the address book, together with the bans: decides when, and which contacts.
 *
 * <p>Anchors come first, then tried contacts, then new ones, up to a limit. Within each class the best contact of each
 * network group comes before the second of any. Rationale: if the latest contacts came first, an attacker could fill
 * the saved book by connecting many of its peers just before a restart.
 */
public final class BookSaver implements ScheduledTask {
    /**
     * Delay until the first link to a contact is saved: a peer that is killed right after it would otherwise restart
     * without any known peer. The delay doubles with each such save until one contains no new contact. Rationale: a
     * peer that connects under ever new identities must not cause endless writes.
     */
    private static final long FIRST_LINK_SAVE_MILLIS = 1_000;

    private final AddressBook book;
    private final ConnectedPeers connectedPeers;
    private final Limits.Discovery limits;
    private long nextMillis = Long.MAX_VALUE;
    private long firstLinkDelayMillis = FIRST_LINK_SAVE_MILLIS;

    public BookSaver(AddressBook book, ConnectedPeers connectedPeers, Limits.Discovery limits) {
        this.book = book;
        this.connectedPeers = connectedPeers;
        this.limits = limits;
    }

    /** Saves at the next {@link #wake}. */
    public void saveSoon(long nowMillis) {
        nextMillis = nowMillis;
    }

    @Override
    public void wake(long nowMillis, DiscoveryContext context, Outbox out) {
        if (nowMillis >= nextMillis) {
            save(nowMillis, context, out);
        }
        if (book.hasNewLink()) {
            nextMillis = Math.min(nextMillis, nowMillis + firstLinkDelayMillis);
        } else if (book.isChanged() && nextMillis == Long.MAX_VALUE) {
            nextMillis = nowMillis + limits.bookSaveMillis();
        }
    }

    public void save(long nowMillis, DiscoveryContext context, Outbox out) {
        nextMillis = Long.MAX_VALUE;
        connectedPeers.nodes().forEach(node -> book.met(node, nowMillis));
        firstLinkDelayMillis = book.hasNewLink()
                ? Math.min(2 * firstLinkDelayMillis, limits.bookSaveMillis())
                : FIRST_LINK_SAVE_MILLIS;
        List<NodeId> anchors = connectedPeers.oldestOutbound(limits.anchors());
        if (!anchors.isEmpty()) {
            book.anchor(anchors);
        }
        out.persist(List.of(new StoredEntry.AddressBook(
                book.toSave().with(context.sessions().bans().all(nowMillis)))));
        book.saved();
    }

    @Override
    public long nextDeadlineMillis() {
        return nextMillis;
    }

    // ------------------------------------------------------------------ which contacts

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

    private static Optional<SavedPeer> saved(Contact contact) {
        return contact.node()
                .map(node -> new SavedPeer(
                        node,
                        contact.endpoints().get(0),
                        contact.record(),
                        contact.source(),
                        contact.lastMetMillis(),
                        contact.lastAnsweredMillis(),
                        contact.isAnchor()));
    }
}
