package org.kindling.localnet.show;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalNetworkBuilder;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.lab.compare.Design;
import org.kindling.peer.lab.compare.FailurePlan.Kind;
import org.kindling.peer.shell.Facilities;
import org.kindling.protocol.Slug;
import org.kindling.protocol.identity.Capsule;

/** Networks that run side by side on a common clock, from their start until the next restart. */
final class ShowRun implements AutoCloseable {
    /** The names of the actions that are in no failure plan. */
    static final String FILE = "file";

    static final String KILL_ORIGIN = "kill-origin";
    static final String BLACKOUT = "blackout";

    private static final int NEWCOMERS = 3;
    /**
     * Outbound links of a peer. Rationale: the links are drawn, and those of a full mesh would hide everything else.
     */
    private static final int LINKS = 3;

    /** Frames kept for pages that are opened later, one a second. */
    private static final int FRAMES_MAX = 900;

    private final List<LiveNetwork> networks = new ArrayList<>();
    private final boolean isRepeatable;
    private final Executor workers;
    private final List<PageFrame.Event> events = new ArrayList<>();
    private final Deque<PageFrame.Still> frames = new ArrayDeque<>();
    private volatile long startNanos = System.nanoTime();
    private long lastFrameNanos = startNanos;
    private volatile boolean isStarted;
    private final int founders;
    private final Optional<Integer> firstAtHome;
    private int members;
    private String notice = "";
    private int files;
    private int censors;
    private boolean isBlackout;

    /** The file whose origin is still to be killed. */
    private volatile Optional<Sent> sent = Optional.empty();

    /** The last line about the file of each network. */
    private final Map<Design, String> told = new EnumMap<>(Design.class);

    private record Sent(SampleFile file, double killSecond) {}

    /** Networks that are not started yet, in which members pay each other all the time. */
    ShowRun(NetworkPage.Plan plan, Facilities facilities, String host, Executor workers) {
        this.workers = workers;
        this.isRepeatable = true;
        this.founders = plan.members();
        this.firstAtHome = plan.firstAtHome();
        this.members = founders;
        Path directory = plan.directory().resolve("run-" + System.nanoTime());
        Limits standard = Limits.standard();
        for (Design design : plan.designs()) {
            boolean isServer = design == Design.CLIENT_SERVER;
            LocalNetworkBuilder builder = LocalNetwork.builder(directory.resolve(design.shortName()))
                    .name("show-" + design.shortName())
                    .peers(isServer ? 1 : founders)
                    .accounts(LiveNetwork.ACCOUNTS)
                    .slot(plan.slot())
                    .latestRules(true)
                    .tracker(design.hasTracker())
                    .limits(standard.withLinks(standard.links().withOutboundMax(LINKS)))
                    .files(SampleFile.SETTINGS)
                    .facilities(facilities);
            firstAtHome.filter(first -> !isServer).ifPresentOrElse(builder::homes, () -> builder.host(host));
            LocalNetwork network = builder.build();
            networks.add(
                    isServer ? new ServerNetwork(network, this::second) : new PeerNetwork(network, true, this::second));
        }
    }

    /** A network that runs already. */
    ShowRun(LocalNetwork running, Executor workers) {
        this.workers = workers;
        this.isRepeatable = false;
        this.founders = running.peers().size();
        this.firstAtHome = Optional.empty();
        this.members = founders;
        this.isStarted = true;
        networks.add(new PeerNetwork(running, false, this::second));
    }

    /** Whether the networks belong to this page, which may then replace them by new ones. */
    boolean isRepeatable() {
        return isRepeatable;
    }

    /** The name of an action in the path of a request, and in events. */
    static String name(Kind action) {
        return action == Kind.INVITED ? "invite" : Slug.of(action);
    }

    /** Starts one network after the other, then the clock. */
    void start(Consumer<String> progress, Stopper stopper) {
        for (LiveNetwork network : networks) {
            String name = network.design().shortName();
            network.start(
                    founders,
                    message -> {
                        say(name + ": " + message);
                        progress.accept(name + ": " + message);
                    },
                    stopper);
        }
        synchronized (this) {
            startNanos = System.nanoTime();
            lastFrameNanos = startNanos;
            isStarted = true;
            notice = "";
        }
    }

    private synchronized void say(String text) {
        notice = text;
    }

    synchronized boolean isStarted() {
        return isStarted;
    }

    /** Also called on the threads of the peers, so it takes no lock. */
    private double second() {
        return isStarted ? (System.nanoTime() - startNanos) / 1e9 : 0;
    }

    /** Whether a payment can still become final in time. */
    boolean hasYoungPayments() {
        return networks.stream().anyMatch(network -> network.payments().hasYoung(second()));
    }

    /**
     * Does the same to all networks at the same time; returns when it is done. Three members come at a time, four of
     * five are killed, and a split cuts off half of them. A double spend first splits networks that are not split.
     * One validator censors, the next time three quarters, and then all; a third withholds its votes.
     */
    void perform(Kind action) {
        if (isBlackout && action != Kind.RESTORE) {
            say("all are killed; restore them first");
            return;
        }
        if (action == Kind.DOUBLE_SPEND && networks.get(0).cutOff().isEmpty()) {
            perform(Kind.SPLIT);
        }
        boolean isAdding = action == Kind.NEWCOMERS || action == Kind.INVITED || action == Kind.LYING_TRACKER;
        if (isAdding && members + NEWCOMERS > LiveNetwork.MEMBERS_MAX) {
            say("a network has at most " + LiveNetwork.MEMBERS_MAX + " members here; restart to begin anew");
            return;
        }
        say("");
        List<Integer> chosen = chosen(action);
        note(name(action), chosen.size());
        inEach(network -> network.perform(action, chosen));
        if (isBlackout) {
            isBlackout = false;
            networks.forEach(network -> workers.execute(network.bar()::settle));
        }
    }

    /** Opens a tab where the members run peers, and kills everything. The server stands for a design without tabs. */
    void blackOut() {
        if (isBlackout) {
            return;
        }
        say("a member opens a tab at the bar, before everything is killed");
        inEach(network -> {
            if (network.design() != Design.CLIENT_SERVER) {
                network.bar().openTab();
            }
        });
        say("");
        isBlackout = true;
        sent = Optional.empty();
        note(BLACKOUT, living().size());
        inEach(LiveNetwork::blackOut);
    }

    private synchronized void note(String action, int concerned) {
        events.add(new PageFrame.Event(action, concerned, living().size(), second()));
    }

    private void inEach(Consumer<LiveNetwork> change) {
        List<CompletableFuture<Void>> changes = new ArrayList<>();
        for (LiveNetwork network : networks) {
            changes.add(CompletableFuture.runAsync(() -> perform(change, network), workers));
        }
        CompletableFuture.allOf(changes.toArray(CompletableFuture[]::new)).join();
    }

    /** The first running member sends a new file to all others. It leaves the origins of all networks at one time. */
    void sendFile() {
        List<Integer> living = living();
        if (living.size() < 2) {
            say("a file needs two running members; restore them first");
        } else if (files == SampleFile.COUNT_MAX) {
            say("a network takes at most " + SampleFile.COUNT_MAX + " files here; restart to begin anew");
        } else {
            files++;
            SampleFile file = SampleFile.random(living.get(0), living.size() - 1);
            say("waiting for a block that lists the file");
            Map<Design, Optional<String>> failures = new ConcurrentHashMap<>();
            inEach(network -> failures.put(network.design(), network.list(file)));
            say("");
            sent = Optional.of(new Sent(file, second() + file.halfwaySeconds()));
            inEach(network -> network.deliver(file, failures.getOrDefault(network.design(), Optional.empty())));
            note(FILE, living.size() - 1);
        }
    }

    /** Whether a server has sent half of all copies of the file, or would have by now if it ran. */
    boolean isHalfway() {
        return sent.filter(last -> second() >= last.killSecond()).isPresent()
                && networks.stream().noneMatch(LiveNetwork::isServerBeforeHalfway);
    }

    /** Kills the origins of the last file, once. */
    void killOrigin() {
        Optional<Sent> last = sent;
        sent = Optional.empty();
        last.map(Sent::file).ifPresent(file -> {
            note(KILL_ORIGIN, 1);
            inEach(network -> network.killOrigin(file));
        });
    }

    /** A line for each network in which the file has come further. Call this on one thread. */
    List<String> fileNews() {
        List<String> lines = new ArrayList<>();
        for (LiveNetwork network : networks) {
            network.fileState().ifPresent(state -> {
                String line = network.design().shortName() + ": " + state.text();
                if (!line.equals(told.put(network.design(), line))) {
                    lines.add(line);
                }
            });
        }
        return lines;
    }

    /** The numbers of the members concerned, the same in all networks. */
    private List<Integer> chosen(Kind action) {
        List<Integer> all = new ArrayList<>();
        int validators = Math.min(founders, StakeNetwork.VALIDATORS_MAX);
        switch (action) {
            case NEWCOMERS, INVITED, LYING_TRACKER -> {
                IntStream.range(members, members + NEWCOMERS).forEach(all::add);
                members += NEWCOMERS;
            }
            case KILL_MEMBERS -> {
                all.addAll(living());
                Collections.shuffle(all);
                moveValidatorToFront(all);
                all.subList(0, Math.max(Math.min(2, all.size()), all.size() / 5))
                        .clear();
            }
            case SPLIT -> {
                // Every other member: then each side has half of the validators, and of the last few payments.
                List<Integer> living = living();
                IntStream.range(0, living.size() / 2).forEach(pair -> all.add(living.get(2 * pair + 1)));
            }
            case CENSOR -> {
                censors = censors == 0 ? 1 : censors == 1 ? 3 * validators / 4 : validators;
                IntStream.range(0, censors).forEach(all::add);
            }
            case WITHHOLD_VOTES -> IntStream.range(0, (validators + 2) / 3).forEach(all::add);
            case RESTORE -> censors = 0;
            case KILL_SERVERS, DOUBLE_SPEND -> {}
        }
        return all;
    }

    /**
     * Lets a validator survive, which is one of the first members. Rationale: without any there are no blocks, whatever
     * the design.
     */
    private void moveValidatorToFront(List<Integer> chosen) {
        chosen.stream()
                .filter(member -> member < Math.min(founders, StakeNetwork.VALIDATORS_MAX))
                .findFirst()
                .ifPresent(validator -> Collections.swap(chosen, 0, chosen.indexOf(validator)));
    }

    private List<Integer> living() {
        return networks.get(0).members().stream()
                .filter(Member::isAlive)
                .map(Member::number)
                .toList();
    }

    private void perform(Consumer<LiveNetwork> change, LiveNetwork network) {
        try {
            change.accept(network);
        } catch (StartFailed e) {
            say(network.design().shortName() + ": " + e.getMessage());
        }
    }

    /** Lets one member of each network pay, and reads the state of the peers. */
    void tick() {
        networks.forEach(LiveNetwork::read);
        if (isStarted()) {
            networks.forEach(LiveNetwork::payOnce);
        }
    }

    /** The present state, and what has happened since the last frame. */
    synchronized PageFrame frame() {
        PageFrame.Still still = new PageFrame.Still(second(), ofEach(LiveNetwork::state));
        List<List<Transfers.Transfer>> transfers =
                ofEach(network -> network.transfers().take(lastFrameNanos));
        lastFrameNanos = System.nanoTime();
        if (isStarted && (frames.isEmpty() || still.seconds() - frames.getLast().seconds() >= 1)) {
            frames.add(still);
            if (frames.size() > FRAMES_MAX) {
                frames.removeFirst();
            }
        }
        return new PageFrame(
                still,
                isStarted,
                founders,
                firstAtHome,
                isRepeatable,
                notice,
                List.copyOf(events),
                transfers,
                ofEach(network -> network.payments().changes()));
    }

    synchronized PageFrame.History history() {
        return new PageFrame.History(
                List.copyOf(events), ofEach(network -> network.payments().all()), List.copyOf(frames));
    }

    private <T> List<T> ofEach(Function<LiveNetwork, T> part) {
        return networks.stream().map(part).toList();
    }

    /** An invitation to the last network of peers; without the tracker, which other machines cannot reach. */
    Optional<Capsule> invitation() {
        return networks.stream()
                .filter(network -> network.design() != Design.CLIENT_SERVER)
                .reduce((first, last) -> last)
                .flatMap(network -> network.network().invitation())
                .map(capsule -> new Capsule(capsule.network(), List.of(), capsule.doors(), capsule.vouched()));
    }

    @Override
    public void close() {
        networks.forEach(LiveNetwork::close);
    }
}
