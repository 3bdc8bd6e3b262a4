package org.kindling.localnet.show;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.LocalTracker;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.lab.compare.ChainWatch;
import org.kindling.peer.lab.compare.Design;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.NodeId;

/** Members who each run a peer, with or without a tracker. */
final class PeerNetwork extends LiveNetwork {
    /** The number of the first peer that runs elsewhere. */
    private static final int GUESTS_FROM = 10_000;

    /** Finality needs more than this share of the stake; the addition covers rounding. */
    private static final double TWO_THIRDS = 2.0 / 3 + 1e-9;

    /**
     * What the peer of a member reported last.
     *
     * @param share of its validator in all stake
     * @param validators of the whole network
     */
    private record Report(ChainWatch.Tip tip, List<PeerView.Link> links, double share, int validators) {}

    private final Map<Integer, Report> reports = new ConcurrentHashMap<>();
    private final Map<NodeId, Integer> numbers = new ConcurrentHashMap<>();
    /** Linked peers that run elsewhere. */
    private final Map<NodeId, Integer> guests = new ConcurrentHashMap<>();

    /** The bytes of files that each peer had sent at its last report, since its last start. */
    private final Map<Integer, Long> sentBytes = new ConcurrentHashMap<>();

    PeerNetwork(LocalNetwork network, boolean isOwn, DoubleSupplier clock) {
        super(network.tracker().isPresent() ? Design.HYBRID : Design.PURE, network, isOwn, clock);
        network.watch(peer -> {
            numbers.put(peer.node().orElseThrow(), peer.number());
            observe(peer.number(), peer);
            sentBytes.remove(peer.number());
            member(peer.number()).setAlive(true);
            if (peer.isFounder() && peer.isAtHome()) {
                member(peer.number()).setJoined();
            }
        });
    }

    @Override
    void start(int founders, Consumer<String> progress, Stopper stopper) {
        network().start(progress, stopper);
    }

    @Override
    void add(List<Integer> newcomers, boolean areInvited) {
        Optional<Capsule> invitation = areInvited ? Optional.of(network().requireInvitation()) : Optional.empty();
        newcomers.forEach(number -> invitation.ifPresentOrElse(network()::add, network()::add));
    }

    @Override
    void killServer() {
        network().tracker().ifPresent(LocalTracker::kill);
    }

    @Override
    void killPeersOf(List<Integer> chosen) {
        network().peers().parallelStream()
                .filter(peer -> chosen.contains(peer.number()))
                .forEach(peer -> {
                    peer.kill();
                    reports.remove(peer.number());
                });
    }

    @Override
    void split(List<Integer> side) {
        super.split(side);
        network().split(cutOff());
    }

    @Override
    void read() {
        for (LocalPeer peer : network().running()) {
            peer.inJvm()
                    .ifPresent(running -> ask(running, view -> report(peer.number(), view))
                            .onSuccess(report -> {
                                if (peer.inJvm().filter(running::equals).isPresent()) {
                                    reports.put(peer.number(), report);
                                    member(peer.number()).setConnected(isConnected(peer, report));
                                }
                            }));
        }
    }

    /** Newcomers that have found only each other have not joined. */
    private boolean isConnected(LocalPeer peer, Report report) {
        boolean hasLedger = peer.isFounder() || member(peer.number()).hasJoined();
        return report.links().stream()
                .map(link -> number(link.node()))
                .anyMatch(other ->
                        hasLedger || other < GUESTS_FROM && member(other).hasJoined());
    }

    @Override
    boolean hasOrigin(SampleFile file) {
        return member(file.author()).isAlive();
    }

    /** First counts what the origin has sent since its last report. */
    @Override
    void killOrigin(SampleFile file) {
        network()
                .peer(file.author())
                .inJvm()
                .ifPresent(origin ->
                        Await.result(ask(origin, view -> report(file.author(), view)), "the origin does not answer"));
        super.killOrigin(file);
    }

    private void readFiles(int member, FileStatus files) {
        long sent = files.activity().sentBytes();
        long earlier = Objects.requireNonNullElse(sentBytes.put(member, sent), 0L);
        // A peer counts from 0 again after a restart.
        long before = sent < earlier ? 0 : earlier;
        delivery().ifPresent(last -> {
            last.setReceived(member, files.copies(last.file().content()).storedBytes());
            last.addSent(member == last.file().author() ? sent - before : 0);
        });
    }

    private Report report(int member, PeerView view) {
        view.files().ifPresent(files -> readFiles(member, files));
        return new Report(
                chain().read(view),
                List.copyOf(view.links()),
                view.ownValidator().share(),
                view.turnout(0).validators());
    }

    @Override
    Optional<PageFrame.Peers> peers() {
        List<Report> group = heaviestGroup();
        Optional<LocalTracker> tracker = network().tracker();
        return Optional.of(new PageFrame.Peers(
                reports.values().stream().mapToInt(Report::validators).max().orElse(0),
                group.stream().filter(report -> report.share() > 0).count(),
                share(group) > TWO_THIRDS,
                tracker.filter(LocalTracker::isLying).isPresent(),
                tracker.map(LocalTracker::misled).orElse(Set.of()).stream()
                        .map(numbers::get)
                        .filter(Objects::nonNull)
                        .sorted()
                        .toList()));
    }

    private static double share(List<Report> group) {
        return group.stream().mapToDouble(Report::share).sum();
    }

    /** Of the groups of running members that reach each other, the one with the most stake. */
    private List<Report> heaviestGroup() {
        Map<Integer, Report> left = new HashMap<>(reports);
        List<Report> heaviest = List.of();
        while (!left.isEmpty()) {
            List<Report> group = new ArrayList<>();
            group.add(left.remove(left.keySet().iterator().next()));
            for (int next = 0; next < group.size(); next++) {
                group.get(next).links().stream()
                        .map(link -> number(link.node()))
                        .map(left::remove)
                        .filter(Objects::nonNull)
                        .forEach(group::add);
            }
            heaviest = share(group) > share(heaviest) ? group : heaviest;
        }
        return heaviest;
    }

    @Override
    Optional<LocalPeer> peerOf(int member) {
        return Optional.of(network().peer(member));
    }

    @Override
    Optional<ChainWatch.Tip> tip(Member member) {
        return Optional.ofNullable(reports.get(member.number())).map(Report::tip);
    }

    @Override
    List<PageFrame.Link> links() {
        List<PageFrame.Link> links = new ArrayList<>();
        reports.forEach((number, report) -> report.links().forEach(link -> {
            int other = number(link.node());
            if (link.direction() == Direction.OUTBOUND) {
                links.add(new PageFrame.Link(number, other, link.origin()));
            } else if (other >= GUESTS_FROM) {
                links.add(new PageFrame.Link(other, number, link.origin()));
            }
        }));
        return links;
    }

    private int number(NodeId node) {
        Integer member = numbers.get(node);
        return member == null ? guests.computeIfAbsent(node, guest -> GUESTS_FROM + guests.size()) : member;
    }

    @Override
    Optional<Boolean> hasServer() {
        return network().tracker().map(LocalTracker::isRunning);
    }
}
