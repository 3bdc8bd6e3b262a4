package org.kindling.peer.core.discovery.dial;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.addressbook.Contact;
import org.kindling.peer.core.discovery.task.ConnectedPeers;
import org.kindling.peer.core.discovery.task.DiscoveryContext;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.peer.core.discovery.task.ScheduledTask;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;

/**
 * Maintains the outbound links: how many there should be, and which contacts to dial for them.
 *
 * <p>The target is a full mesh while few peers are known, a raised number of outbound links in a small network, and
 * otherwise the standard number. Rationale: in a small network a few failures are a large share.
 *
 * <p>A contact is never given up: a failed dial is repeated after 1 to 60 seconds, with exponential back-off.
 *
 * <p>Repair burst: when half of the links are lost within seconds, remembered peers are dialled many at once with short
 * time-outs, until the links are restored or a time limit has passed. Rationale: four of five peers may be offline, and
 * dialling a few at a time would take minutes.
 */
public final class DialPlan implements ScheduledTask {
    private static final int REPAIR_WINDOWS = 3;

    /** An inbound peer that cannot be dialled is tried again after this many maximum retry pauses. */
    private static final int INBOUND_RETRY_PAUSES = 10;

    private final Limits.Links links;
    private final Limits.Discovery limits;
    private final AddressBook book;
    private final ConnectedPeers connectedPeers;
    private final RandomChoices choices;
    private final FeelerSchedule feelerSchedule;
    private final ListeningPort listeningPort = new ListeningPort();
    private final Map<LinkId, Attempt> attempts = new LinkedHashMap<>();
    private long repairUntilMillis = Long.MIN_VALUE;
    private @Nullable DialFilter latestFilter;
    private @Nullable Endpoint toVisit;

    /** The purpose of a dial. */
    private enum Purpose {
        LINK,
        /** A feeler connection: closed as soon as it is established. */
        FEELER,
        /** One link above the target, because the tip is stale. */
        EXTRA
    }

    private record Attempt(
            Contact contact, Endpoint endpoint, @Nullable NodeId proven, Purpose purpose, long deadlineMillis) {
        Attempt provenBy(Contact known, NodeId node) {
            return new Attempt(known, endpoint, node, purpose, deadlineMillis);
        }

        Attempt forLink() {
            return new Attempt(contact, endpoint, proven, Purpose.LINK, deadlineMillis);
        }

        boolean isFor(NodeId node) {
            return node.equals(proven) || contact.node().filter(node::equals).isPresent();
        }

        boolean isFor(ConnectedPeers connectedPeers) {
            return (proven != null && connectedPeers.isLinked(proven))
                    || contact.node().filter(connectedPeers::isLinked).isPresent();
        }
    }

    public DialPlan(Limits limits, AddressBook book, ConnectedPeers connectedPeers, RandomChoices choices) {
        this.links = limits.links();
        this.limits = limits.discovery();
        this.book = book;
        this.connectedPeers = connectedPeers;
        this.choices = choices;
        this.feelerSchedule = new FeelerSchedule(limits.discovery(), book, choices);
    }

    // ------------------------------------------------------------------ results of dials

    /**
     * The dialled peer has proven its node id.
     *
     * @return whether to close the link: it was a feeler to a peer that is already linked
     */
    public boolean connected(LinkId link, NodeId proven, NodeId self, long nowMillis) {
        Attempt attempt = attempts.get(link);
        if (attempt == null) {
            return false;
        }
        if (proven.equals(self)) {
            attempts.remove(link);
            book.markOwnEndpoint(attempt.contact());
            return false;
        }
        if (connectedPeers.isLinked(proven) && attempt.isFor(proven)) {
            book.answered(attempt.contact(), attempt.endpoint(), nowMillis);
            if (attempt.purpose() == Purpose.FEELER) {
                attempts.remove(link);
                return true;
            }
        }
        boolean isUnknown = attempt.contact().node().isEmpty();
        Contact contact = isUnknown ? book.identify(attempt.contact(), proven) : attempt.contact();
        attempts.put(link, attempt.provenBy(contact, proven));
        return false;
    }

    /**
     * A handshake has completed.
     *
     * <p>If the target number of links is reached, any ordinary dial counts as a feeler. Rationale: a repair burst
     * dials more peers than it needs, and surplus links would never be closed.
     *
     * @return whether to close the link
     */
    public boolean established(LinkId link, NodeId node, long nowMillis) {
        Attempt attempt = attempts.remove(link);
        if (attempt == null || attempt.contact().node().filter(node::equals).isEmpty()) {
            return false;
        }
        book.answered(attempt.contact(), attempt.endpoint(), nowMillis);
        boolean isWanted =
                attempt.purpose() == Purpose.EXTRA || attempt.contact().isManual();
        return !isWanted && connectedPeers.outbound() >= target();
    }

    /** Cancels unanswered dials to this node. @return the cancelled dials, to be closed */
    public List<LinkId> cancelDialsTo(NodeId node) {
        List<LinkId> cancelled = new ArrayList<>();
        attempts.forEach((link, attempt) -> {
            if (attempt.proven() == null && attempt.purpose() != Purpose.FEELER && attempt.isFor(node)) {
                cancelled.add(link);
            }
        });
        cancelled.forEach(attempts::remove);
        return cancelled;
    }

    /** The endpoint of a dial whose link is not established yet. */
    public Optional<Endpoint> endpoint(LinkId link) {
        return Optional.ofNullable(attempts.get(link)).map(Attempt::endpoint);
    }

    public void failed(LinkId link, long nowMillis) {
        Attempt attempt = attempts.remove(link);
        if (attempt != null) {
            failed(attempt, nowMillis);
        }
    }

    /** A dial that was closed in favour of another link to the same peer is no failure. */
    private void failed(Attempt attempt, long nowMillis) {
        Contact contact = attempt.contact();
        if (isLinked(attempt) && attempt.purpose() == Purpose.FEELER) {
            contact.postponeUntil(nowMillis + INBOUND_RETRY_PAUSES * limits.retryMillisMax());
        } else if (!isLinked(attempt)) {
            book.failed(
                    contact,
                    nowMillis
                            + choices.retryMillis(
                                    contact.failures(), limits.retryMillisMin(), limits.retryMillisMax()));
        }
    }

    /** Whether the dialled peer has another link already. */
    public boolean isDuplicate(LinkId link) {
        Attempt attempt = attempts.get(link);
        return attempt != null && isLinked(attempt);
    }

    private boolean isLinked(Attempt attempt) {
        return attempt.isFor(connectedPeers);
    }

    public boolean isManual(LinkId link) {
        Attempt attempt = attempts.get(link);
        return attempt != null && attempt.contact().isManual();
    }

    // ------------------------------------------------------------------ dialling

    /** Starts a repair burst or extends the current one: later losses belong to the same collapse. */
    private void repair(int linksLost, long nowMillis, DialFilter dialFilter, Outbox out) {
        boolean isNews = !isRepairing();
        repairUntilMillis = nowMillis + REPAIR_WINDOWS * limits.repairWindowMillis();
        int dials = dialContacts(wanted(), nowMillis, dialFilter, out);
        if (isNews) {
            out.report(new Fact.RepairStarted(linksLost, dials));
        }
    }

    @Override
    public void wake(long nowMillis, DiscoveryContext context, Outbox out) {
        DialFilter dialFilter = new DialFilter(context.sessions(), nowMillis);
        latestFilter = dialFilter;
        int linksLost = connectedPeers.takeCollapse(nowMillis);
        if (linksLost > 0) {
            repair(linksLost, nowMillis, dialFilter, out);
        }
        expireAttempts(nowMillis);
        if (connectedPeers.outbound() >= target() || nowMillis >= repairUntilMillis) {
            repairUntilMillis = Long.MIN_VALUE;
        }
        dialManual(nowMillis, dialFilter, out);
        dialVisit(dialFilter, out);
        dialContacts(wanted(), nowMillis, dialFilter, out);
        if (isIdle() && feelerSchedule.isDueAt(nowMillis)) {
            dialFeeler(nowMillis, dialFilter, out);
        }
    }

    /** Whether no further links are needed, or there is no contact to dial. */
    private boolean isIdle() {
        return !isRepairing() && (wanted() <= 0 || attempts.isEmpty());
    }

    private void dialFeeler(long nowMillis, DialFilter dialFilter, Outbox out) {
        Set<NodeId> linked = connectedPeers.nodes();
        List<Contact> inbound = new ArrayList<>();
        for (NodeId node : linked) {
            book.find(node)
                    .filter(contact -> !contact.hasAnswered() && contact.nextTryMillis() <= nowMillis)
                    .filter(contact -> !dialFilter.covers(contact))
                    .ifPresent(inbound::add);
        }
        feelerSchedule
                .choose(
                        nowMillis,
                        dialable(dialFilter),
                        contact -> contact.node().filter(linked::contains).isPresent(),
                        inbound)
                .ifPresent(contact -> dial(contact, Purpose.FEELER, dialFilter, out));
    }

    /** Removes overdue dials. Each dial gets a result, but a lost one must not occupy its place for ever. */
    private void expireAttempts(long nowMillis) {
        List<LinkId> overdue = new ArrayList<>();
        attempts.forEach((link, attempt) -> {
            if (attempt.deadlineMillis() <= nowMillis) {
                overdue.add(link);
            }
        });
        overdue.forEach(link -> failed(link, nowMillis));
    }

    private void dialManual(long nowMillis, DialFilter dialFilter, Outbox out) {
        if (book.manual() == 0) {
            return;
        }
        // Few contacts are manual, and only the other test is expensive.
        Predicate<Contact> manual = Contact::isManual;
        Predicate<Contact> dialable = manual.and(dialable(dialFilter));
        for (Contact contact : book.choose(limits.manualMax(), nowMillis, dialable, Collections.emptySet())) {
            dial(contact, Purpose.LINK, dialFilter, out);
        }
    }

    /** Dials this address of the book even if no link is missing: the handshake tells that peer where this one is. */
    public void visit(Endpoint endpoint) {
        toVisit = endpoint;
    }

    private void dialVisit(DialFilter dialFilter, Outbox out) {
        Endpoint endpoint = toVisit;
        toVisit = null;
        if (endpoint != null && connectedPeers.outbound() >= target()) {
            book.contacts().stream()
                    .filter(contact -> contact.endpoints().contains(endpoint))
                    .filter(dialable(dialFilter))
                    .findFirst()
                    .ifPresent(contact -> dial(contact, Purpose.LINK, dialFilter, out));
        }
    }

    private int dialContacts(int most, long nowMillis, DialFilter dialFilter, Outbox out) {
        if (most <= 0) {
            return 0;
        }
        List<Contact> chosen = book.choose(most, nowMillis, dialable(dialFilter), linkedGroups());
        for (Contact contact : chosen) {
            dial(contact, Purpose.LINK, dialFilter, out);
        }
        return chosen.size();
    }

    /** Dials one contact above the target, preferably in a network group without a link. */
    Optional<LinkId> dialExtra(DialFilter dialFilter, Outbox out) {
        return book.choose(1, dialFilter.nowMillis(), dialable(dialFilter), linkedGroups()).stream()
                .findFirst()
                .map(contact -> dial(contact, Purpose.EXTRA, dialFilter, out));
    }

    boolean isDialling(LinkId link) {
        return attempts.containsKey(link);
    }

    /** The extra link is no longer needed: a pending dial for it becomes an ordinary one. */
    void releaseExtra(LinkId extra) {
        attempts.computeIfPresent(extra, (link, attempt) -> attempt.forLink());
    }

    /** Network groups with an outbound link or a pending dial. */
    private Set<String> linkedGroups() {
        Set<String> held = new LinkedHashSet<>();
        attempts.values().forEach(attempt -> held.add(attempt.contact().group()));
        for (Session session : connectedPeers.all()) {
            if (session.isOutbound()) {
                book.find(session.node()).ifPresent(contact -> held.add(contact.group()));
            }
        }
        return held;
    }

    private LinkId dial(Contact contact, Purpose purpose, DialFilter dialFilter, Outbox out) {
        long timeoutMillis = isRepairing() ? limits.repairDialTimeoutMillis() : limits.dialTimeoutMillis();
        Endpoint endpoint = dialFilter.endpointFor(contact).orElseThrow();
        LinkId link = listeningPort.dial(contact, endpoint, timeoutMillis, dialFilter.nowMillis(), out);
        contact.markDialled();
        long deadlineMillis = dialFilter.nowMillis() + timeoutMillis + 2 * links.handshakeMillis();
        attempts.put(link, new Attempt(contact, endpoint, null, purpose, deadlineMillis));
        return link;
    }

    /** Contacts that are neither linked nor being dialled nor excluded. */
    private Predicate<Contact> dialable(DialFilter dialFilter) {
        Set<NodeId> linked = connectedPeers.nodes();
        Set<Contact> dialled = new LinkedHashSet<>();
        attempts.values().forEach(attempt -> dialled.add(attempt.contact()));
        linked.addAll(dialFilter.sessions().handshaking());
        return contact -> contact.node().filter(linked::contains).isEmpty()
                && !dialled.contains(contact)
                && !dialFilter.covers(contact);
    }

    private boolean isRepairing() {
        return repairUntilMillis != Long.MIN_VALUE;
    }

    private boolean isFullMesh() {
        return book.known() <= links.fullMeshPeers();
    }

    /** The target number of outbound links. */
    int target() {
        if (isFullMesh()) {
            return links.fullMeshPeers();
        }
        return book.known() <= links.smallNetworkPeers() ? links.outboundSmallNetwork() : links.outbound();
    }

    private int wanted() {
        int missing = target() - connectedPeers.outbound();
        if (missing <= 0) {
            return 0;
        }
        int pending = (int) attempts.values().stream()
                .filter(attempt -> attempt.purpose() == Purpose.LINK)
                .count();
        return isRepairing() ? limits.repairDials() - pending : Math.min(missing, limits.dialsAtOnce()) - pending;
    }

    // ------------------------------------------------------------------ deadline

    @Override
    public long nextDeadlineMillis() {
        DialFilter dialFilter = latestFilter;
        if (dialFilter == null) {
            return Long.MIN_VALUE;
        }
        long next = Long.MAX_VALUE;
        for (Attempt attempt : attempts.values()) {
            next = Math.min(next, attempt.deadlineMillis());
        }
        if (isRepairing()) {
            next = Math.min(next, repairUntilMillis);
        }
        if (isIdle()) {
            next = Math.min(next, feelerSchedule.nextDeadlineMillis());
        }
        if (wanted() <= 0 && book.manual() == 0) {
            return next;
        }
        Predicate<Contact> dialable = dialable(dialFilter);
        return Math.min(
                next,
                book.nextTryMillis(dialFilter.nowMillis(), wanted() > 0 ? dialable : dialable.and(Contact::isManual)));
    }

    public ListeningPort listeningPort() {
        return listeningPort;
    }

    /** Number of dials whose links are not established yet. */
    public int pending() {
        return attempts.size();
    }
}
