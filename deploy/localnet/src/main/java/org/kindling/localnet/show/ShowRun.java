package org.kindling.localnet.show;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;

/** Networks that run side by side on a common clock, from their start until the next restart. */
public final class ShowRun implements AutoCloseable {
    private static final int NEWCOMERS = 3;
    /** In each network, killed ones included. */
    private static final int MEMBERS_MAX = 100;

    /** Frames kept for pages that are opened later, one a second. */
    private static final int FRAMES_MAX = 900;

    private final List<LiveNetwork> networks;
    private final List<PaymentSubmitter> loads = new ArrayList<>();
    private final Executor workers;
    private final JsonArray events = new JsonArray();
    private final Deque<JsonObject> frames = new ArrayDeque<>();
    private volatile long startNanos = System.nanoTime();
    private long lastFrameNanos = startNanos;
    private volatile boolean isStarted;
    private final int founders;
    private int members;
    private String notice = "";

    private ShowRun(List<LiveNetwork> networks, Executor workers) {
        this.workers = workers;
        this.networks = networks;
        this.founders = networks.get(0).plan().members();
        this.members = founders;
    }

    /** Networks that are not started yet, in which members pay each other all the time. */
    public static ShowRun of(List<NetworkPlan> plans, Executor workers) {
        ShowRun run = new ShowRun(plans.stream().map(LiveNetwork::of).toList(), workers);
        run.networks.forEach(network -> network.follow(run::second));
        run.networks.forEach(network -> run.loads.add(new PaymentSubmitter(network, workers)));
        return run;
    }

    /** A network that runs already. */
    static ShowRun over(RunningNetwork running, Executor workers) {
        PeerNetwork network = new PeerNetwork(running.plan());
        ShowRun run = new ShowRun(List.of(network), workers);
        network.follow(run::second);
        network.adopt(running.peers(), running.tracker(), running.trackerPort());
        run.isStarted = true;
        return run;
    }

    /** Whether the networks belong to this page, which may then replace them by new ones. */
    boolean isRepeatable() {
        return !loads.isEmpty();
    }

    /** Starts one network after the other, then the clock. */
    void start(Consumer<String> progress, Stopper stopper) {
        for (LiveNetwork network : networks) {
            String name = network.plan().architecture().slug();
            network.start(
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

    /** Does the same to all networks at the same time; returns when it is done. */
    void perform(ShowAction action) {
        if (action == ShowAction.DOUBLE_SPEND && networks.get(0).cutOff().isEmpty()) {
            perform(ShowAction.SPLIT);
        }
        boolean isAdding =
                action == ShowAction.NEWCOMERS || action == ShowAction.INVITE || action == ShowAction.LYING_TRACKER;
        if (isAdding && members + NEWCOMERS > MEMBERS_MAX) {
            say("a network has at most " + MEMBERS_MAX + " members here; restart to begin anew");
            return;
        }
        say("");
        int running = living().size();
        List<Integer> chosen = chosen(action);
        JsonObject event = new JsonObject()
                .put("action", action.slug())
                .put("members", chosen.size())
                .put("running", running);
        synchronized (this) {
            events.add(event.put("seconds", (System.nanoTime() - startNanos) / 1e9));
        }
        List<CompletableFuture<Void>> changes = new ArrayList<>();
        for (LiveNetwork network : networks) {
            changes.add(CompletableFuture.runAsync(() -> perform(action, network, chosen), workers));
        }
        CompletableFuture.allOf(changes.toArray(CompletableFuture[]::new)).join();
    }

    /** The numbers of the members concerned, the same in all networks. */
    private List<Integer> chosen(ShowAction action) {
        List<Integer> all = new ArrayList<>();
        switch (action) {
            case NEWCOMERS, INVITE, LYING_TRACKER -> {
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
            case KILL_SERVERS, DOUBLE_SPEND, RESTORE, RESTART -> {}
        }
        return all;
    }

    /**
     * Lets a validator survive, which is one of the first members. Rationale: without any there are no blocks, whatever
     * the design.
     */
    private void moveValidatorToFront(List<Integer> chosen) {
        chosen.stream()
                .filter(member -> member < Math.min(founders, NetworkPlan.VALIDATORS_MAX))
                .findFirst()
                .ifPresent(validator -> Collections.swap(chosen, 0, chosen.indexOf(validator)));
    }

    private List<Integer> living() {
        return networks.get(0).members().stream()
                .filter(Member::isAlive)
                .map(Member::number)
                .toList();
    }

    private void perform(ShowAction action, LiveNetwork network, List<Integer> chosen) {
        try {
            Set<Integer> numbers = new HashSet<>(chosen);
            switch (action) {
                case NEWCOMERS -> network.addNewcomers(chosen);
                case KILL_SERVERS -> network.killServer();
                case INVITE -> network.invite(chosen);
                case KILL_MEMBERS -> network.killMembers(numbers);
                case SPLIT -> network.split(numbers);
                case DOUBLE_SPEND -> loads.get(networks.indexOf(network)).spendTwice();
                case LYING_TRACKER -> network.lieTo(chosen);
                case RESTORE -> {
                    network.restore();
                    network.split(Set.of());
                }
                case RESTART -> {}
            }
        } catch (StartFailed e) {
            say(network.plan().architecture().slug() + ": " + e.getMessage());
        }
    }

    /** Lets one member of each network pay, and reads the state of the peers. */
    void tick() {
        networks.forEach(LiveNetwork::read);
        if (isStarted()) {
            double second = second();
            loads.forEach(load -> load.payOnce(second));
        }
    }

    /** The present state, and what has happened since the last frame. */
    synchronized JsonObject frame() {
        JsonArray states = new JsonArray();
        JsonArray transfers = new JsonArray();
        JsonArray payments = new JsonArray();
        for (LiveNetwork network : networks) {
            states.add(network.state());
            transfers.add(network.transfers().take(lastFrameNanos));
            payments.add(network.payments().changes());
        }
        long now = System.nanoTime();
        lastFrameNanos = now;
        double seconds = isStarted ? (now - startNanos) / 1e9 : 0;
        JsonObject still = new JsonObject().put("seconds", seconds).put("networks", states);
        if (isStarted && (frames.isEmpty() || seconds - frames.getLast().getDouble("seconds") >= 1)) {
            frames.add(still);
            if (frames.size() > FRAMES_MAX) {
                frames.removeFirst();
            }
        }
        return still.copy()
                .put("started", isStarted)
                .put("founders", founders)
                .put("isRepeatable", isRepeatable())
                .put("notice", notice)
                .put("events", events.copy())
                .put("transfers", transfers)
                .put("payments", payments);
    }

    /** All that a page needs when it is opened, as JSON. */
    synchronized String history() {
        JsonArray payments = new JsonArray();
        networks.forEach(network -> payments.add(network.payments().all()));
        JsonArray kept = new JsonArray();
        frames.forEach(kept::add);
        return new JsonObject()
                .put("events", events)
                .put("payments", payments)
                .put("frames", kept)
                .encode();
    }

    /** An invitation to the first network that other machines can join. */
    String invitation() {
        return networks.stream()
                .filter(network -> network.plan().architecture() != Architecture.SERVER)
                .reduce((first, last) -> last)
                .flatMap(LiveNetwork::invitation)
                .orElse("");
    }

    @Override
    public void close() {
        networks.forEach(LiveNetwork::close);
    }
}
