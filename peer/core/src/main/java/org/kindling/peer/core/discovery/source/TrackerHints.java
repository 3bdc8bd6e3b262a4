package org.kindling.peer.core.discovery.source;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.addressbook.UnidentifiedAddresses;
import org.kindling.peer.core.discovery.task.ConnectedPeers;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.PeerId;
import org.kindling.protocol.bittorrent.SwarmAnnounce;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.protocol.bittorrent.SwarmPeer;
import org.kindling.protocol.bittorrent.SwarmProgress;
import org.kindling.protocol.bittorrent.SwarmReply;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;

/**
 * Announces to BitTorrent trackers, and the addresses in their answers.
 *
 * <p>An answer consists of bare addresses. Each is a hint: it is dialled and identified before it is remembered ({@link
 * UnidentifiedAddresses}), and one tracker may use a quarter of the room. Addresses without room wait for it while
 * fewer than two links stand. Rationale: many members of a swarm may be offline (opentracker names them for 45
 * minutes), and the tracker must not be queried again for a quarter of an hour or longer.
 */
public final class TrackerHints {
    private static final int LINKS_ENOUGH = 2;
    private static final int WAITING_MAX = 64;

    private final AddressBook book;
    private final ConnectedPeers connectedPeers;
    private final RandomChoices choices;
    private final Map<String, List<Endpoint>> waiting = new LinkedHashMap<>();

    public TrackerHints(AddressBook book, ConnectedPeers connectedPeers, RandomChoices choices) {
        this.book = book;
        this.connectedPeers = connectedPeers;
        this.choices = choices;
    }

    /**
     * The announce for a BitTorrent tracker. The tracker sees the address of this peer itself, so only the port is
     * sent.
     *
     * @param openPort the listening port, used if the record has no endpoint
     */
    public static SwarmAnnounce announce(PeerRecord self, int openPort, Occasion occasion, int want) {
        int port =
                self.endpoints().isEmpty() ? openPort : self.endpoints().get(0).port();
        return new SwarmAnnounce(
                InfoHash.of(self.network()),
                PeerId.of(self.network(), self.nodeId()),
                port,
                SwarmProgress.NEVER_DONE,
                event(occasion),
                want);
    }

    private static SwarmEvent event(Occasion occasion) {
        return switch (occasion) {
            case STARTED -> SwarmEvent.STARTED;
            case REGULAR -> SwarmEvent.REGULAR;
            case STOPPED -> SwarmEvent.STOPPED;
        };
    }

    /**
     * The addresses of an answer that are worth dialling: not this peer itself, which opentracker names too, none that
     * the tracker cannot know, and no system services.
     */
    public static List<Endpoint> hints(SwarmReply reply, Optional<TrackerUrl> from, List<Endpoint> own) {
        return reply.peers().stream()
                .filter(peer -> from.filter(url -> url.canKnow(peer.address())).isPresent())
                .filter(peer -> peer.address().isOpenToHearsay(peer.port()))
                .map(SwarmPeer::endpoint)
                .filter(endpoint -> !own.contains(endpoint))
                .distinct()
                .toList();
    }

    /** How many addresses of an answer the tracker cannot know, as text; empty if none. */
    public static String omissionNote(SwarmReply reply, TrackerUrl from) {
        long unknowable = reply.peers().stream()
                .filter(peer -> !from.canKnow(peer.address()))
                .count();
        return unknowable == 0
                ? ""
                : "private addresses ignored: " + unknowable
                        + ", because a tracker in the internet cannot know them; if the"
                        + " tracker is in your private network, name it by its IP address";
    }

    /** Offers these addresses to the address book, in random order. */
    public void add(String tracker, List<Endpoint> hints) {
        List<Endpoint> shuffled = new ArrayList<>(hints);
        choices.shuffle(shuffled);
        waiting.put(tracker, shuffled.stream().limit(WAITING_MAX).toList());
        offer();
    }

    /** Has the endpoint dialled at which a Kindling tracker listed this peer's key: a copy may answer there. */
    public void addReplaced(String tracker, Endpoint endpoint) {
        boolean isCredible = endpoint.ip()
                .map(address -> address.isOpenToHearsay(endpoint.port()) && TrackerUrl.canKnow(tracker, address))
                .orElse(false);
        if (isCredible) {
            book.hint(endpoint, tracker);
        }
    }

    private void offer() {
        waiting.replaceAll((tracker, hints) ->
                hints.stream().filter(hint -> book.hint(hint, tracker)).toList());
        waiting.values().removeIf(List::isEmpty);
    }

    /** Offers the waiting addresses again while the peer is isolated. */
    public void retry() {
        if (connectedPeers.size() >= LINKS_ENOUGH) {
            waiting.clear();
        } else if (!waiting.isEmpty()) {
            offer();
        }
    }
}
