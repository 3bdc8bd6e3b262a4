package org.kindling.peer.core.discovery.standin;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.SourceReason;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.peer.boundary.TrackerService;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.addressbook.Contact;
import org.kindling.peer.core.discovery.selfaddress.LocalAddress;
import org.kindling.peer.core.discovery.source.TrackerSchedule;
import org.kindling.peer.core.discovery.task.ConnectedPeers;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.Role;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;

/**
 * Decides whether this peer serves as a stand-in tracker while all trackers are down, so that existing invitations keep
 * working.
 *
 * <p>When all trackers have been silent or suspected for three announce intervals, each peer draws four of the peers it
 * knows, and serves if it draws itself. It stops when a tracker has answered for as long. A peer without a configured
 * Kindling tracker never stands in. BitTorrent trackers are ignored in both directions. Rationale: their silence says
 * nothing, and a server that cannot be audited must not be able to keep stand-ins from starting.
 *
 * <p>Candidates are peers that first answered a dial of this peer at least an hour ago, and before the deciding block
 * was made, and that are still responsive; one per network group, in the order of {@code H(block, node id)}. This peer
 * itself is a candidate once it has accepted inbound connections for an hour. Rationale: a stand-in must be known to be
 * reachable, and neither a fresh identity nor a thousand addresses at one provider may become the entry point of all
 * new peers. A node id can be ground to fit a block, but not a block that is made after the peer became known; only
 * while genesis decides, for the first 1,100 blocks, this protection is missing.
 *
 * <p>The deciding block is final in practice and changes every thousand blocks; the previous draw stays valid too.
 * Rationale: an entry point must not close right after it was written into an invitation.
 *
 * <p>No peer knows all others, so the number of stand-ins is not exactly four: {@code 4 n / m} for {@code n} peers that
 * know {@code m} each.
 */
public final class StandIn {
    private static final long DECISION_MILLIS = 10_000;

    private final NodeId self;
    private final TrackerService mode;
    private final boolean isPrivate;
    private final Limits.StandIn limits;
    private final long silenceMillisMin;
    private final Function<Endpoint, String> grouping;
    private final AddressBook book;
    private final ConnectedPeers connectedPeers;
    private final TrackerSchedule trackerSchedule;
    private long silentSinceMillis = Long.MAX_VALUE;
    private long answeringSinceMillis = Long.MAX_VALUE;
    private long nextDecisionMillis;
    private boolean isServing;
    private boolean isVacant;
    private boolean isVacancyNews;
    private List<BlockHeader> deciding = List.of();
    private String state = "not decided yet";
    private SourceReason cause = SourceReason.UNDECIDED;

    public StandIn(
            NodeId self,
            PeerSetup setup,
            Function<Endpoint, String> grouping,
            AddressBook book,
            ConnectedPeers connectedPeers,
            TrackerSchedule trackerSchedule) {
        this.self = self;
        this.mode = setup.trackerService();
        this.isPrivate = setup.spec().membership().isPrivate();
        this.limits = setup.limits().standIn();
        this.silenceMillisMin =
                limits.silentIntervals() * setup.limits().discovery().announceMillis();
        this.grouping = grouping;
        this.book = book;
        this.connectedPeers = connectedPeers;
        this.trackerSchedule = trackerSchedule;
    }

    public boolean isServing() {
        return isServing;
    }

    /** Whether other peers may have begun to serve since the previous call. */
    public boolean takeVacancy() {
        boolean isNews = isVacancyNews;
        isVacancyNews = false;
        return isNews;
    }

    /** Whether {@link #takeVacancy} would return true. */
    public boolean isVacancyNews() {
        return isVacancyNews;
    }

    public long nextDeadline() {
        return nextDecisionMillis;
    }

    /**
     * Repeats the decision every ten seconds.
     *
     * @param own this peer's record, named in the answers to announces
     * @param localAddress the addresses at which this peer can be dialled
     * @param tip the height of the best chain
     * @param blocks the headers of the best chain by height
     */
    public void wake(
            long nowMillis,
            PeerRecord own,
            LocalAddress localAddress,
            Height tip,
            Function<Height, Optional<BlockHeader>> blocks,
            Outbox out) {
        if (nowMillis < nextDeadline()) {
            return;
        }
        nextDecisionMillis = nowMillis + DECISION_MILLIS;
        updateSilence(nowMillis);
        deciding =
                deciding(tip).flatMap(height -> blocks.apply(height).stream()).toList();
        boolean isToServe = decide(nowMillis, localAddress);
        if (isToServe) {
            serve(own, nowMillis, out);
        } else if (isServing) {
            isServing = false;
            out.stopTracker();
            out.report(new TrackerFact.StoodIn(false, cause, state));
        }
    }

    private void updateSilence(long nowMillis) {
        if (trackerSchedule.areAllSilent()) {
            answeringSinceMillis = Long.MAX_VALUE;
            silentSinceMillis = Math.min(silentSinceMillis, nowMillis);
        } else {
            silentSinceMillis = Long.MAX_VALUE;
            answeringSinceMillis = Math.min(answeringSinceMillis, nowMillis);
        }
        boolean wasVacant = isVacant;
        isVacant = silentSinceMillis != Long.MAX_VALUE && nowMillis - silentSinceMillis >= silenceMillisMin;
        isVacancyNews |= isVacant && !wasVacant;
    }

    private void serve(PeerRecord own, long nowMillis, Outbox out) {
        List<PeerRecord> named = new ArrayList<>(dialableLinkedPeers(nowMillis));
        int linked = named.size();
        named.add(own);
        out.serveTracker(named);
        if (!isServing) {
            isServing = true;
            out.report(new TrackerFact.StoodIn(true, cause, state));
        }
        state = "serves as tracker, " + state + "; names itself, " + linked + " linked peers and those that announce";
    }

    /** Records of linked peers that have answered a dial of this peer, so that others can dial them too. */
    private List<PeerRecord> dialableLinkedPeers(long nowMillis) {
        return connectedPeers.nodes().stream()
                .flatMap(node -> book.find(node).stream())
                .filter(contact -> contact.hasAnswered() && contact.isShareableAt(nowMillis))
                .limit(limits.listedMost())
                .flatMap(contact -> contact.record().stream())
                .toList();
    }

    /** Decides whether this peer serves; {@code cause} and {@code state} say why. */
    private boolean decide(long nowMillis, LocalAddress localAddress) {
        if (mode == TrackerService.OFF) {
            return decided(
                    false,
                    SourceReason.SWITCHED_OFF,
                    "never serves as tracker: "
                            + (isPrivate
                                    ? "the network is private, and a tracker answers everyone"
                                    : "switched off by the operator"));
        }
        if (localAddress.advertised().isEmpty()) {
            return decided(
                    false,
                    SourceReason.NOT_REACHABLE,
                    "cannot serve as tracker: this peer is not reachable from outside");
        }
        if (mode == TrackerService.ACTIVE) {
            return decided(true, SourceReason.CONFIGURED, "as the operator has configured");
        }
        if (isServing && silentSinceMillis == Long.MAX_VALUE && nowMillis - answeringSinceMillis < silenceMillisMin) {
            return decided(true, SourceReason.TRACKERS_JUST_BACK, "until a tracker has answered for a while");
        }
        if (!isVacant) {
            return trackerSchedule.isNone()
                    ? decided(
                            false,
                            SourceReason.NO_TRACKER_CONFIGURED,
                            "standing by: no Kindling tracker is configured, so there is none to stand in for")
                    : decided(
                            false,
                            SourceReason.TRACKERS_ANSWER,
                            "standing by: serves as tracker if all trackers stay silent and the draw selects it");
        }
        return decideByDraw(nowMillis, localAddress);
    }

    private boolean decided(boolean isToServe, SourceReason reason, String text) {
        cause = reason;
        state = text;
        return isToServe;
    }

    private boolean decideByDraw(long nowMillis, LocalAddress localAddress) {
        if (nowMillis - localAddress.calledSinceMillis() < limits.knownMillis()) {
            return decided(
                    false,
                    SourceReason.TOO_NEW,
                    "standing by: all trackers are silent, but it is not yet " + limits.knownMillis() / 60_000
                            + " min since the first inbound connection");
        }
        String ownGroup = grouping.apply(localAddress.advertised().get(0));
        boolean isDrawn = deciding.stream().anyMatch(block -> {
            List<Candidate> candidates = candidates(block, nowMillis);
            candidates.add(Candidate.in(block, self, ownGroup));
            return draw(candidates, limits.drawnMost()).contains(self);
        });
        return isDrawn
                ? decided(true, SourceReason.TRACKERS_SILENT, "because all trackers are silent")
                : decided(
                        false,
                        SourceReason.NOT_DRAWN,
                        "standing by: all trackers are silent, the draw has selected other peers");
    }

    private List<Candidate> candidates(BlockHeader block, long nowMillis) {
        List<Candidate> candidates = new ArrayList<>();
        for (Contact contact : book.contacts()) {
            boolean isKnown = contact.hasAnswered()
                    && !contact.isUnresponsive()
                    && nowMillis - contact.answeredSinceMillis() >= limits.knownMillis();
            boolean isOlder = block.height().isGenesis() || contact.answeredSinceMillis() < block.timeMillis();
            if (isKnown && isOlder) {
                contact.node().ifPresent(node -> candidates.add(Candidate.in(block, node, contact.group())));
            }
        }
        return candidates;
    }

    /** The heights of the deciding blocks: of the current draw and of the previous one. */
    private Stream<Height> deciding(Height tip) {
        long epoch = Math.max(0, tip.value() - limits.depthBlocks()) / limits.epochBlocks();
        return Stream.of(epoch, Math.max(0, epoch - 1))
                .distinct()
                .map(number -> Height.of(number * limits.epochBlocks()));
    }

    private static Set<NodeId> draw(List<Candidate> candidates, int most) {
        List<Candidate> sorted = new ArrayList<>(candidates);
        sorted.sort(Comparator.comparing(Candidate::rank));
        Set<String> groups = new LinkedHashSet<>();
        Set<NodeId> drawn = new LinkedHashSet<>();
        for (Candidate candidate : sorted) {
            if (drawn.size() < most && groups.add(candidate.group())) {
                drawn.add(candidate.node());
            }
        }
        return drawn;
    }

    /**
     * Records of other stand-in trackers, at most as many as are drawn; none while a tracker answers.
     *
     * <p>Only peers that this peer's own draw selects, or would select next: twice as many as are to serve, because
     * other peers draw from other address books. Rationale: claiming to serve must not be enough to become an entry
     * point.
     */
    public List<PeerRecord> known(long nowMillis) {
        if (!trackerSchedule.areAllSilent()) {
            return List.of();
        }
        Set<NodeId> drawn = new LinkedHashSet<>();
        for (BlockHeader block : deciding) {
            drawn.addAll(draw(candidates(block, nowMillis), 2 * limits.drawnMost()));
        }
        return drawn.stream()
                .flatMap(node -> book.find(node).stream())
                .filter(contact -> contact.isShareableAt(nowMillis))
                .flatMap(contact -> contact.record().stream())
                .filter(record -> record.roles().contains(Role.TRACKER))
                .limit(limits.drawnMost())
                .toList();
    }

    /** Base URLs for invitations, the most promising first. */
    public List<String> trackersToName(PeerRecord own, long nowMillis) {
        List<PeerRecord> standIns = new ArrayList<>(known(nowMillis));
        if (isServing) {
            standIns.add(0, own);
        }
        Set<String> names = new LinkedHashSet<>(trackerSchedule.names(false));
        standIns.forEach(record -> names.add("http://" + record.endpoints().get(0)));
        names.addAll(trackerSchedule.names(true));
        return List.copyOf(names);
    }

    public PeerView.Source source() {
        PeerView.Standing unasked = mode == TrackerService.OFF ? PeerView.Standing.OFF : PeerView.Standing.WAITING;
        PeerView.Standing status = isServing ? PeerView.Standing.WORKS : unasked;
        return new PeerView.Source("stand-in", "this peer as tracker", status, state, 0).because(cause);
    }

    /**
     * A candidate of one draw.
     *
     * @param rank its position in the draw; the lowest ranks win
     */
    private record Candidate(NodeId node, String group, Hash rank) {
        static Candidate in(BlockHeader draw, NodeId node, String group) {
            Hash rank = Hash.tagged(
                    Domain.STAND_IN, draw.id().toArray(), node.bytes().toArray());
            return new Candidate(node, group, rank);
        }
    }
}
