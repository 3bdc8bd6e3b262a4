package org.kindling.localnet.show;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.kindling.localnet.compare.StagedTracker;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.PeerWaves;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.compare.ChainWatch;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.NodeId;
import org.kindling.tracker.Tracker;

/** Members who each run a peer, with or without a tracker. */
final class PeerNetwork extends LiveNetwork {
    /** The number of the first peer that runs elsewhere. */
    private static final int GUESTS_FROM = 10_000;

    private static final long POLL_MILLIS = 100;

    /** Finality needs more than this share of the stake; the addition covers rounding. */
    private static final double TWO_THIRDS = 2.0 / 3 + 1e-9;

    /**
     * What the peer of a member reported last.
     *
     * @param share of its validator in all stake
     * @param validators of the whole network
     */
    private record Report(ChainWatch.Tip tip, List<NodeId> links, double share, int validators) {}

    private final Map<Integer, Report> reports = new ConcurrentHashMap<>();
    private final Map<NodeId, Integer> numbers = new ConcurrentHashMap<>();
    /** Linked peers that run elsewhere. */
    private final Map<NodeId, Integer> guests = new ConcurrentHashMap<>();

    private final StagedTracker tracker;
    /** The nodes that each member has banned for a split; bans outlast a restart. */
    private final Map<Integer, Set<NodeId>> bans = new HashMap<>();

    PeerNetwork(NetworkPlan plan) {
        super(plan);
        this.tracker = new StagedTracker(plan.facilities().vertx());
    }

    private boolean hasTracker() {
        return plan().architecture() == Architecture.HYBRID;
    }

    // ------------------------------------------------------------------ changes

    @Override
    void start(Consumer<String> progress, Stopper stopper) {
        startTracker();
        PeerWaves<Member> waves =
                new PeerWaves<>(plan().members(), this::isLinked, progress, () -> stopper.pause(POLL_MILLIS));
        for (int number = 0; number < plan().members() && !stopper.isStopped(); number++) {
            PeerOptions options = plan().peers().apply(number);
            boolean isInvited = !hasTracker() && number > 0;
            waves.started(startMember(
                    number, isInvited ? options.invitedBy(invitationForMember()) : options.of(plan().spec())));
        }
    }

    /**
     * Takes over a network that runs already.
     *
     * @param running its tracker, if it runs
     * @param port of the tracker, for a restart
     */
    void adopt(List<RunningPeer> peers, Optional<Tracker> running, int port) {
        tracker.adopt(running, port);
        for (RunningPeer peer : peers) {
            int number = numbers.size();
            numbers.put(peer.node().node(), number);
            adopt(number, peer);
        }
    }

    private boolean isLinked(Member member) {
        read();
        Report report = reports.get(member.number());
        return report != null && !report.links().isEmpty();
    }

    private Member startMember(int number, PeerOptions options) {
        Member member = add(number);
        run(member, options);
        updateLinks();
        return member;
    }

    private void run(Member member, PeerOptions options) {
        RunningPeer peer = startPeer(member.number(), hasTracker() ? options.asking(List.of(tracker.url())) : options);
        numbers.put(peer.node().node(), member.number());
        member.started(peer);
    }

    private void startTracker() {
        if (hasTracker()) {
            tracker.start();
        }
    }

    @Override
    void lieTo(List<Integer> newcomers) {
        if (hasTracker()) {
            tracker.lie();
            addNewcomers(newcomers);
        } else {
            invite(newcomers);
        }
    }

    @Override
    void addNewcomers(List<Integer> newcomers) {
        newcomers.forEach(
                number -> startMember(number, plan().peers().apply(number).of(plan().spec())));
    }

    @Override
    void invite(List<Integer> newcomers) {
        Capsule capsule = invitationForMember();
        newcomers.forEach(
                number -> startMember(number, plan().peers().apply(number).invitedBy(capsule)));
    }

    private Capsule invitationForMember() {
        return capsule().orElseThrow(() -> new StartFailed("no member can invite another: none is running"));
    }

    @Override
    void killServer() {
        tracker.kill();
    }

    @Override
    void killMembers(Set<Integer> chosen) {
        members().stream().filter(member -> chosen.contains(member.number())).toList().parallelStream()
                .forEach(member -> {
                    reports.remove(member.number());
                    member.killed().ifPresent(RunningPeer::kill);
                });
    }

    @Override
    void restore() {
        startTracker();
        members().stream().filter(member -> !member.isAlive()).toList().parallelStream()
                .forEach(member -> run(member, plan().peers().apply(member.number())));
    }

    /** Each running peer bans the nodes on the other side of the split, and no others. */
    @Override
    void updateLinks() {
        List<Future<Void>> instructions = new ArrayList<>();
        for (Member member : members()) {
            Set<NodeId> banned = bans.computeIfAbsent(member.number(), none -> new HashSet<>());
            member.peer()
                    .ifPresent(peer -> numbers.forEach((node, number) -> {
                        boolean isSeparated = cutOff().contains(number) != cutOff().contains(member.number());
                        if (isSeparated && banned.add(node)) {
                            instructions.add(peer.node()
                                    .instruct(new Instruction.Ban(node.hex(), "split", Ban.LASTS_MILLIS_MAX)));
                        } else if (!isSeparated && banned.remove(node)) {
                            instructions.add(peer.node().instruct(new Instruction.Unban(node.hex())));
                        }
                    }));
        }
        Await.result(Future.join(instructions), "a peer did not follow an instruction");
    }

    // ------------------------------------------------------------------ state

    @Override
    void read() {
        for (Member member : members()) {
            member.peer()
                    .ifPresent(peer -> ask(peer, this::report).onSuccess(report -> {
                        if (member.peer().filter(peer::equals).isPresent()) {
                            reports.put(member.number(), report);
                            member.setConnected(!report.links().isEmpty());
                        }
                    }));
        }
    }

    private Report report(PeerView view) {
        return new Report(
                chain().read(view),
                view.links().stream().map(PeerView.Link::node).toList(),
                view.ownValidator().share(),
                view.turnout(0).validators());
    }

    @Override
    void describe(JsonObject state) {
        List<Report> group = heaviestGroup();
        state.put(
                        "validators",
                        reports.values().stream()
                                .mapToInt(Report::validators)
                                .max()
                                .orElse(0))
                .put(
                        "linkedValidators",
                        group.stream().filter(report -> report.share() > 0).count())
                .put("hasQuorum", share(group) > TWO_THIRDS)
                .put("lying", tracker.isLying())
                .put(
                        "misled",
                        new JsonArray(tracker.misled().stream()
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
                        .map(this::number)
                        .map(left::remove)
                        .filter(Objects::nonNull)
                        .forEach(group::add);
            }
            heaviest = share(group) > share(heaviest) ? group : heaviest;
        }
        return heaviest;
    }

    @Override
    Optional<ApiClient> api(Member member) {
        return member.peer().map(RunningPeer::client);
    }

    @Override
    Optional<ChainWatch.Tip> tip(Member member) {
        return Optional.ofNullable(reports.get(member.number())).map(Report::tip);
    }

    @Override
    JsonArray links() {
        JsonArray links = new JsonArray();
        reports.forEach((number, report) -> report.links().stream()
                .map(this::number)
                .filter(other -> number < other)
                .forEach(other -> links.add(new JsonArray().add(number).add(other))));
        return links;
    }

    private int number(NodeId node) {
        Integer member = numbers.get(node);
        return member == null ? guests.computeIfAbsent(node, guest -> GUESTS_FROM + guests.size()) : member;
    }

    @Override
    Optional<Boolean> hasServer() {
        return hasTracker() ? Optional.of(tracker.isRunning()) : Optional.empty();
    }

    /** Without the tracker, which other machines cannot reach. */
    @Override
    Optional<String> invitation() {
        return capsule()
                .map(capsule -> new Capsule(capsule.network(), List.of(), capsule.doors(), capsule.vouched()).text());
    }

    /** An invitation from a random connected member, on the near side of a split; empty if none is running. */
    private Optional<Capsule> capsule() {
        List<Member> running =
                new ArrayList<>(members().stream().filter(Member::isAlive).toList());
        if (running.stream().anyMatch(member -> member.state() == Member.State.CONNECTED)) {
            running.removeIf(member -> member.state() != Member.State.CONNECTED);
        }
        Collections.shuffle(running);
        running.sort(Comparator.comparing(member -> cutOff().contains(member.number())));
        Optional<ApiClient> host =
                running.stream().flatMap(member -> api(member).stream()).findFirst();
        if (host.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    Capsule.parse(host.get().read("/v1/capsule").path("capsule").asText()));
        } catch (IOException | MalformedException e) {
            throw new StartFailed("a peer did not create an invitation: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        killServer();
        List<RunningPeer> running = new ArrayList<>();
        members().forEach(member -> member.killed().ifPresent(running::add));
        RunningPeer.closeAll(running);
    }
}
