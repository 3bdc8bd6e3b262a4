package org.kindling.peer.core.discovery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkEnd;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.addressbook.Contact;
import org.kindling.peer.core.discovery.addressbook.LocalNetworkGroups;
import org.kindling.peer.core.discovery.audit.TrackerAudit;
import org.kindling.peer.core.discovery.dial.DialFailures;
import org.kindling.peer.core.discovery.dial.DialPlan;
import org.kindling.peer.core.discovery.dial.ListeningPort;
import org.kindling.peer.core.discovery.dial.StaleTip;
import org.kindling.peer.core.discovery.resilience.ReachReport;
import org.kindling.peer.core.discovery.source.LedgerRecords;
import org.kindling.peer.core.discovery.source.ManualPeers;
import org.kindling.peer.core.discovery.source.PeerExchange;
import org.kindling.peer.core.discovery.source.RememberedPeers;
import org.kindling.peer.core.discovery.source.SeedSchedule;
import org.kindling.peer.core.discovery.source.TrackerHints;
import org.kindling.peer.core.discovery.source.TrackerSchedule;
import org.kindling.peer.core.discovery.standin.StandIn;
import org.kindling.peer.core.discovery.task.ConnectedPeers;
import org.kindling.peer.core.discovery.task.DiscoveryContext;
import org.kindling.peer.core.discovery.task.PeerSource;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.peer.core.discovery.task.ScheduledTask;
import org.kindling.peer.core.session.ExpiredLink;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;

/**
 * Finds peers and keeps links to them, with or without a tracker.
 *
 * <p>Report every event first (links, dials, records, answers of trackers), then call {@link #wake} at the end of the
 * same step. It returns at once if nothing is due, so it can be called in every step.
 *
 * <p>All attempts are repeated for ever, with pauses. Rationale: a peer or a network that comes back after a long
 * outage must find the other peers still dialling.
 */
public final class Discovery {

    private static final String UNKNOWN_SOURCE = "strangers";
    private static final int ANY_PORT = 1;

    private final NodeId self;
    private final Limits.Discovery limits;
    private final RandomChoices choices;
    private final LocalNetworkGroups groups;
    private final AddressBook book;
    private final RecordFilter recordFilter;
    private final ConnectedPeers connectedPeers;
    private final DialPlan dials;
    private final DialFailures dialFailures = new DialFailures();
    private final TrackerAudit trackerAudit;
    private final TrackerSchedule trackerSchedule;
    private final SeedSchedule seedSchedule;
    private final StandIn standIn;
    private final PeerSources peerSources;
    private final LedgerRecords ledgerRecords;
    private final PeerExchange exchange;
    private final boolean isPunching;
    private final boolean hasMembers;
    private final ManualPeers manualPeers;
    private final StaleTip staleTip;
    private final BookSaver bookSaver;
    private final ReachReport reachReport;
    private final List<ScheduledTask> tasks;
    private final List<PeerSource> sources;
    private boolean isDue = true;
    private boolean isLeaving;
    private long deadlineMillis;
    private long moreIdsMillis = Long.MAX_VALUE;

    /** @param remembered the address book and the bans as saved by the previous run */
    public Discovery(NodeId self, PeerSetup setup, SavedAddressBook remembered, RandomGenerator random) {
        NetworkId network = setup.spec().announcedId();
        this.self = self;
        this.limits = setup.limits().discovery();
        this.choices = new RandomChoices(random);
        this.groups = new LocalNetworkGroups(setup.reachableAt());
        this.book = new AddressBook(self, limits, groups, remembered, choices);
        this.recordFilter = new RecordFilter(self, network, limits, book);
        this.connectedPeers = new ConnectedPeers(limits.repairWindowMillis());
        this.dials = new DialPlan(setup.limits(), book, connectedPeers, choices);
        this.trackerAudit = new TrackerAudit(book, connectedPeers, choices, limits.dialTimeoutMillis());
        this.trackerSchedule = new TrackerSchedule(setup, book, connectedPeers, choices, trackerAudit);
        this.standIn = new StandIn(self, setup, groups, book, connectedPeers, trackerSchedule);
        this.seedSchedule = new SeedSchedule(setup, book, connectedPeers, choices);
        TrackerHints trackerHints = new TrackerHints(book, connectedPeers, choices);
        this.peerSources = new PeerSources(trackerSchedule, trackerAudit, seedSchedule, recordFilter, trackerHints);
        this.ledgerRecords = new LedgerRecords(network, book, connectedPeers);
        this.isPunching = setup.isPunching();
        this.hasMembers = setup.spec().membership().isOn();
        this.exchange = new PeerExchange(limits, connectedPeers, choices, standIn::takeVacancy);
        this.manualPeers = new ManualPeers(setup, remembered.bans(), book);
        this.staleTip = new StaleTip(setup.spec().blockIntervalMillis(), dials, connectedPeers);
        this.bookSaver = new BookSaver(book, connectedPeers, limits);
        this.reachReport = new ReachReport(book, connectedPeers);

        PeerSource standInStatus = () -> List.of(standIn.source());
        this.tasks = List.of(
                dials,
                trackerAudit,
                trackerSchedule,
                seedSchedule,
                ledgerRecords,
                standInStatus,
                new RememberedPeers(book, dials),
                staleTip,
                exchange,
                manualPeers,
                bookSaver);
        this.sources = tasks.stream()
                .filter(PeerSource.class::isInstance)
                .map(PeerSource.class::cast)
                .toList();
    }

    // ------------------------------------------------------------------ records and addresses

    /**
     * Selects the records that are worth a signature check: of this network, unexpired, of other peers, and newer than
     * the known ones. At most as many as are checked at once.
     */
    public List<PeerRecord> worthChecking(List<PeerRecord> received, long nowMillis) {
        return recordFilter.worthChecking(received, nowMillis);
    }

    /**
     * Adds records with valid signatures.
     *
     * @param source where they come from: see {@link #source}, the URL of a tracker, a capsule; the share of one source
     *     in the address book is bounded
     */
    public void learned(List<PeerRecord> verified, String source, long nowMillis) {
        trackerAudit.learned(verified);
        for (PeerRecord record : verified) {
            if (book.learned(record, source)) {
                isDue = true;
                connectedPeers
                        .find(record.nodeId())
                        .ifPresent(session -> book.met(session.node(), session.remote(), nowMillis));
            }
        }
    }

    /**
     * The source name for records received through a link: the network group of its remote end. Rationale: new links
     * and new identities are free, so they must not count as new sources.
     */
    public String source(LinkId link) {
        Optional<Endpoint> remote = connectedPeers.remote(link).or(() -> dials.endpoint(link));
        return remote.map(this::source).orElse(UNKNOWN_SOURCE);
    }

    /** The source name for records received from this address. */
    public String source(Endpoint seen) {
        return groups.apply(new Endpoint(seen.host(), ANY_PORT));
    }

    /** Adds a manual peer: dialled now, retried for ever, never refused for lack of room. */
    public void befriend(Endpoint endpoint, long nowMillis) {
        manualPeers.add(endpoint, nowMillis);
        isDue = true;
    }

    /** Makes a manual peer an ordinary contact; an endpoint that never answered is forgotten. */
    public void unfriend(Endpoint endpoint) {
        manualPeers.remove(endpoint);
        isDue = true;
    }

    /** Saves changed bans at once. Peers with a new ban are no longer manual. */
    public void bansChanged(List<Ban> bans, long nowMillis) {
        bans.forEach(manualPeers::remove);
        bookSaver.saveSoon(nowMillis);
        isDue = true;
    }

    // ------------------------------------------------------------------ links

    /**
     * An outbound link is up and the remote peer has proven its node id. Call this before the sessions decide about the
     * link.
     *
     * @return whether to close the link, because it was only a feeler
     */
    public boolean connected(LinkId outbound, NodeId proven, long nowMillis) {
        trackerAudit.connected(outbound, proven);
        isDue = true;
        return dials.connected(outbound, proven, self, nowMillis);
    }

    /**
     * An inbound link exists and this node has proven its id, so pending dials to it are unnecessary.
     *
     * @return the dials to close, none of which has connected yet
     */
    public List<LinkId> calledBy(NodeId node) {
        isDue = true;
        return dials.cancelDialsTo(node);
    }

    /** A dial has failed, or its link was closed before the handshake completed. */
    public void dialFailed(LinkId link, LinkEnd end, long nowMillis) {
        dials.endpoint(link)
                .filter(endpoint -> !dials.isDuplicate(link))
                .ifPresent(endpoint -> dialFailures.add(new PeerView.Refusal(endpoint, end, nowMillis)));
        dials.failed(link, nowMillis);
        trackerAudit.failed(link);
        isDue = true;
    }

    /**
     * A handshake has completed. A new outbound link is asked for other peers.
     *
     * @return whether to keep the link; probes and feelers are closed
     */
    public boolean established(Session session, long nowMillis, Outbox out) {
        isDue = true;
        dials.endpoint(session.link()).ifPresent(dialFailures::forget);
        if (dials.established(session.link(), session.node(), nowMillis)) {
            return false;
        }
        if (trackerAudit.takeProbe(session.link())) {
            book.find(session.node())
                    .filter(contact -> contact.endpoints().contains(session.remote()))
                    .ifPresent(contact -> book.answered(contact, session.remote(), nowMillis));
            return false;
        }
        connectedPeers.established(session);
        if (session.isOutbound()) {
            updateGroups(List.of(session.remote()));
        }
        if (hasMembers) {
            book.visited(session.record(), session.remote(), nowMillis);
        }
        book.met(session.node(), session.remote(), nowMillis);
        exchange.established(session, nowMillis, out);
        return true;
    }

    private void updateGroups(List<Endpoint> ownOrAnswered) {
        if (groups.update(ownOrAnswered)) {
            book.regroup();
        }
    }

    /** An established link was closed by either side. */
    public void lost(Session session, long nowMillis) {
        if (connectedPeers.lost(session, nowMillis)) {
            if (isPunching) {
                exchange.lost(nowMillis);
            }
            book.met(session.node(), session.remote(), nowMillis);
            book.find(session.node())
                    .ifPresent(contact -> contact.postponeUntil(nowMillis + 1 + choices.upTo(limits.retryMillisMin())));
        }
        isDue = true;
    }

    /**
     * A dialled peer completed the handshake and then closed the link with a reason. Call this after {@link #lost}.
     *
     * <p>A peer that is full or refuses this one is not dialled for a while. Rationale: it has answered, so there is no
     * failure to back off from, and without a pause it would be dialled every second.
     */
    public void turnedAway(Session session, Fault reason, long nowMillis) {
        if (reason.remedy().isEmpty()) {
            return;
        }
        LinkEnd end = LinkEnd.of(LinkEnd.Kind.CLOSED_BY_REMOTE, reason);
        dialFailures.add(new PeerView.Refusal(session.remote(), end, nowMillis));
        if (reason == Fault.FULL || reason == Fault.BANNED || reason == Fault.DISCOURAGED) {
            postpone(session, nowMillis);
        }
        isDue = true;
    }

    /** Does not dial the remote end of a closed link for a while. Call this after {@link #lost}. */
    public void postpone(Session session, long nowMillis) {
        book.find(session.node())
                .ifPresent(contact -> contact.postponeUntil(nowMillis + choices.atLeast(limits.retryMillisMax())));
    }

    /** Whether this dial goes to a manual peer. */
    public boolean isManual(LinkId link) {
        return dials.isManual(link);
    }

    public boolean isManual(NodeId node) {
        return book.find(node).filter(Contact::isManual).isPresent();
    }

    // ------------------------------------------------------------------ time

    /**
     * This machine is in another network, or in one again: everything that failed before may work now. Known peers are
     * dialled and trackers get an announce within seconds.
     */
    public void moved(long nowMillis) {
        book.retrySoon(nowMillis);
        trackerSchedule.moved(nowMillis);
        seedSchedule.moved(nowMillis);
        isDue = true;
    }

    /**
     * Runs all tasks whose deadline has passed. Call it only after the peer's own record was issued.
     *
     * @return links to close, because they are no longer needed
     */
    public List<ExpiredLink> wake(long nowMillis, DiscoveryContext context, Outbox out) {
        if (isLeaving || (!isDue() && nowMillis < deadlineMillis && !staleTip.isNews(context))) {
            return List.of();
        }
        isDue = false;
        updateGroups(context.self().endpoints());
        peerSources.wake(context.self().endpoints());
        sources.forEach(source -> source.offer(nowMillis, context));
        tasks.forEach(task -> task.wake(nowMillis, context, out));
        deadlineMillis = tasks.stream()
                .mapToLong(ScheduledTask::nextDeadlineMillis)
                .min()
                .orElse(Long.MAX_VALUE);
        return staleTip.takeExpiredLinks();
    }

    /** The peer shuts down: informs the trackers and saves the address book. Call this before the links are closed. */
    public void leave(long nowMillis, DiscoveryContext context, Outbox out) {
        if (isLeaving) {
            return;
        }
        trackerSchedule.leave(nowMillis, context.self(), out);
        bookSaver.save(nowMillis, context, out);
        isLeaving = true;
    }

    /**
     * The next deadline of {@link #wake}, in the past if something is due now; {@link Long#MAX_VALUE} if there is none.
     */
    public long nextDeadline() {
        if (isLeaving) {
            return Long.MAX_VALUE;
        }
        return isDue() ? Long.MIN_VALUE : Math.min(deadlineMillis, moreIdsMillis);
    }

    private boolean isDue() {
        return isDue || trackerAudit.isDue() || peerSources.hasNews() || standIn.isVacancyNews();
    }

    // ------------------------------------------------------------------ parts and status

    /** A sample of unexpired, verified records of other peers to pass on. */
    public List<PeerRecord> sample(int most, NodeId except, long nowMillis) {
        return book.sample(most, except, nowMillis);
    }

    /** Receives the answers of trackers and seeds. */
    public PeerSources peerSources() {
        return peerSources;
    }

    public TrackerAudit trackerAudit() {
        return trackerAudit;
    }

    public LedgerRecords ledgerRecords() {
        return ledgerRecords;
    }

    public StandIn standIn() {
        return standIn;
    }

    public ReachReport reachReport() {
        return reachReport;
    }

    public ListeningPort listeningPort() {
        return dials.listeningPort();
    }

    public AddressBook book() {
        return book;
    }

    /** Whether this peer has ever answered a dial. */
    public boolean hasEverAnswered(NodeId node) {
        return book.find(node).filter(Contact::hasAnswered).isPresent();
    }

    /** See {@link PeerView#knownPeers}. */
    public List<PeerView.KnownPeer> knownPeers(int most) {
        return book.contacts().stream()
                .map(this::knownPeer)
                .sorted(Comparator.comparing(PeerView.KnownPeer::isManual)
                        .thenComparingLong(PeerView.KnownPeer::lastTriedMillis)
                        .reversed())
                .limit(most)
                .toList();
    }

    private PeerView.KnownPeer knownPeer(Contact contact) {
        boolean isLinked = contact.node().filter(connectedPeers::isLinked).isPresent();
        Optional<PeerView.Refusal> refusal = dialFailures
                .latest(contact.endpoints())
                .filter(latest -> !isLinked && latest.atMillis() >= contact.lastMetMillis());
        return new PeerView.KnownPeer(
                contact.node(),
                refusal.map(PeerView.Refusal::endpoint)
                        .orElse(contact.endpoints().get(0)),
                contact.isManual(),
                isLinked,
                contact.lastMetMillis(),
                contact.failures(),
                refusal);
    }

    /** The state of all sources, the size of the address book, and the latest failed dials. */
    public PeerView.Neighbourhood neighbourhood() {
        List<PeerView.Source> status = new ArrayList<>();
        sources.forEach(source -> status.addAll(source.status()));
        staleTip.status().ifPresent(status::add);
        return new PeerView.Neighbourhood(
                status,
                book.known(),
                book.tried(),
                book.responsive(),
                trackerSchedule.calls(),
                trackerSchedule.callsNeeded(),
                trackerSchedule.lastNeededMillis(),
                dialFailures.all());
    }

    /** The secret of a private network was renewed, so trackers know it by another id. */
    public void listUnder(NetworkId id, long nowMillis) {
        trackerSchedule.listUnder(id, nowMillis);
        trackerAudit.stopComparing();
        isDue = true;
    }

    /** Members that missed a new secret are listed under these ids. */
    public void lookUnder(List<NetworkId> earlier) {
        trackerSchedule.lookUnder(earlier);
        isDue = true;
    }

    /** When the next blocks are to be read for {@link #lookUnder}; {@link Long#MAX_VALUE} if all ids are known. */
    public void expectIdsAt(long millis) {
        moreIdsMillis = millis;
    }

    /**
     * The administrators appoint a validator or end an appointment, so all links are asked for peers. Rationale: a
     * member behind a router may know only the old validator, which is switched off seconds later.
     */
    public void validatorsChange(long nowMillis) {
        exchange.askAll(nowMillis);
        isDue = true;
    }

    /** Dials members that cannot find this peer; one of them even if no link is missing. */
    public void visit(List<PeerRecord> members, String source) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (PeerRecord member : members) {
            if (!member.nodeId().equals(self) && !connectedPeers.isLinked(member.nodeId())) {
                hinted(member, source);
                endpoints.addAll(member.endpoints());
            }
        }
        if (!endpoints.isEmpty()) {
            dials.visit(endpoints.get(choices.below(endpoints.size())));
        }
    }

    /** Tries the addresses in a record that is not checked; the link proves the key. */
    public void hinted(PeerRecord record, String source) {
        record.endpoints().forEach(endpoint -> hinted(new Door(record.nodeId(), endpoint), source));
    }

    public void hinted(Door door, String source) {
        if (!door.node().equals(self)) {
            book.addNew(door, source);
            book.hint(door.endpoint(), source);
            isDue = true;
        }
    }
}
