package org.kindling.localnet.show;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import org.kindling.localnet.compare.Submission;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.process.RunningPeer.ApiAddress;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.lab.compare.ChainWatch;
import org.kindling.peer.lab.compare.DoubleSpends;
import org.kindling.peer.lab.compare.FinalityGaps;
import org.kindling.peer.shell.PeerOptions;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Transaction;

/**
 * One of the networks that are compared: its members, and the server or tracker, if there is one.
 *
 * <p>Changes are made by one thread; the state can be read by any.
 */
abstract class LiveNetwork implements AutoCloseable {
    /** The server and the tracker in {@link Transfers}; members are counted from 0. */
    static final int CENTRE = -1;

    private final NetworkPlan plan;
    private final Map<Integer, Member> members = new ConcurrentSkipListMap<>();
    private final ChainWatch chain = new ChainWatch();
    private final Payments payments;
    private final DoubleSpends doubleSpends;
    private final FinalityGaps gaps = new FinalityGaps();
    private final Set<Integer> suspecting = new ConcurrentSkipListSet<>();
    private final Transfers transfers = new Transfers();
    private volatile boolean isRunningBefore;
    private volatile DoubleSupplier clock = () -> 0;
    private volatile Set<Integer> cutOff = Set.of();
    /** The last second in which a peer answered slowly or refused a payment as busy. */
    private volatile double overloadedAt = Double.NEGATIVE_INFINITY;

    LiveNetwork(NetworkPlan plan) {
        this.plan = plan;
        this.payments = new Payments(plan.promptSeconds());
        this.doubleSpends = new DoubleSpends(plan.spec(), plan.doubleSpender());
    }

    static LiveNetwork of(NetworkPlan plan) {
        return plan.architecture() == Architecture.SERVER ? new ServerNetwork(plan) : new PeerNetwork(plan);
    }

    final NetworkPlan plan() {
        return plan;
    }

    final ChainWatch chain() {
        return chain;
    }

    final Payments payments() {
        return payments;
    }

    final DoubleSpends doubleSpends() {
        return doubleSpends;
    }

    /** The members on the far side of the split; none if there is no split. */
    final Set<Integer> cutOff() {
        return cutOff;
    }

    /** @param seconds the present time of the page; 0 until all networks run */
    final void follow(DoubleSupplier seconds) {
        clock = seconds;
    }

    final Transfers transfers() {
        return transfers;
    }

    final Collection<Member> members() {
        return members.values();
    }

    final Member add(int number) {
        Member member = new Member(number, plan.account(number));
        members.put(number, member);
        return member;
    }

    // ------------------------------------------------------------------ changes

    /**
     * Starts the network with its first members.
     *
     * @param progress receives what has been started
     * @param stopper ends the start early
     */
    abstract void start(Consumer<String> progress, Stopper stopper);

    /** Starts members who know only the address of the server or tracker, if there is one. */
    abstract void addNewcomers(List<Integer> numbers);

    /** Starts members with an invitation from a connected one. */
    abstract void invite(List<Integer> numbers);

    /** Kills the server or tracker. */
    abstract void killServer();

    abstract void killMembers(Set<Integer> numbers);

    /** Separates these members from all others. */
    final void split(Set<Integer> side) {
        cutOff = Set.copyOf(side);
        updateLinks();
    }

    /** Makes the links agree with {@link #cutOff}. */
    abstract void updateLinks();

    /** Makes the tracker lie, if there is one, and starts members in the way that is usual in this network. */
    abstract void lieTo(List<Integer> newcomers);

    /** Restarts all that was killed, and makes the tracker honest. */
    abstract void restore();

    /** Submits a payment for this member and waits for the answer. */
    final Submission submit(ApiClient api, Member member, Transaction payment) {
        Submission answer = Submission.of(api, payment);
        if (answer == Submission.BUSY) {
            overloadedAt = clock.getAsDouble();
        } else if (answer == Submission.ACCEPTED && plan.architecture() == Architecture.SERVER) {
            transfers.add(Transfers.Kind.PAYMENT, member.number(), CENTRE);
        }
        return answer;
    }

    /** Asks a peer. It is overloaded if the question or its events wait for a quarter of the time between blocks. */
    final <T> Future<T> ask(RunningPeer peer, Function<PeerView, T> question) {
        double asked = clock.getAsDouble();
        return peer.node().ask(question).onSuccess(answer -> {
            double now = clock.getAsDouble();
            double waitMillis = Math.max(
                    1_000 * (now - asked), (double) peer.node().vitals().eventWaitMillis());
            if (waitMillis >= plan.spec().blockIntervalMillis() / 4.0) {
                overloadedAt = now;
            }
        });
    }

    /** Starts a peer and reports what it receives. */
    final RunningPeer startPeer(int number, PeerOptions options) {
        RunningPeer peer = RunningPeer.start(plan.facilities(), options, ApiAddress.ANY_LOOPBACK_PORT);
        observe(number, peer);
        return peer;
    }

    private void observe(int number, RunningPeer peer) {
        transfers.know(peer.node().node(), number);
        peer.node().listen(fact -> {
            transfers.heard(number, fact);
            if (fact instanceof VotingFact.Finalised finalised) {
                gaps.reached(finalised.height().value(), clock.getAsDouble());
            } else if (fact instanceof TrackerFact.Suspected) {
                suspecting.add(number);
            } else if (isRunningBefore && fact instanceof Fact.SubmissionSettled settled) {
                payments.submitted(settled.transaction(), clock.getAsDouble());
                if (!settled.verdict().isAccepted()) {
                    payments.failed(settled.transaction());
                }
            }
        });
    }

    /** Takes over a member that runs already. Its payments are those that others submit to its peer. */
    final Member adopt(int number, RunningPeer peer) {
        isRunningBefore = true;
        Member member = add(number);
        member.started(peer);
        observe(number, peer);
        return member;
    }

    // ------------------------------------------------------------------ state

    /** Reads the state of all peers; completes without waiting for them. */
    abstract void read();

    /** The API through which this member pays; empty if it has none. */
    abstract Optional<ApiClient> api(Member member);

    /** The tip that the member knows; empty before the first. */
    abstract Optional<ChainWatch.Tip> tip(Member member);

    /** Pairs of linked members. */
    abstract JsonArray links();

    /** Whether the server or tracker runs; empty if there is none. */
    abstract Optional<Boolean> hasServer();

    /** Adds what only this kind of network has to its state. */
    abstract void describe(JsonObject state);

    /** A capsule with which a peer elsewhere can join; empty if there is none. */
    abstract Optional<String> invitation();

    @Override
    public abstract void close();

    /** The present state, as the page reads it. */
    final JsonObject state() {
        List<ChainWatch.Tip> tips = new ArrayList<>();
        members().forEach(member -> tip(member).ifPresent(tips::add));
        ChainWatch.Progress progress = chain.update(tips);
        double now = clock.getAsDouble();
        payments.update(progress.included(), progress.newlyFinal(), now);
        doubleSpends.update(progress);
        Map<Hash, Integer> branches = chain.branches(tips);
        JsonArray rows = new JsonArray();
        for (Member member : members()) {
            JsonArray row = new JsonArray()
                    .add(member.number())
                    .add(member.state().code())
                    .add(member.hasJoined() ? 1 : 0);
            tip(member)
                    .ifPresent(tip ->
                            row.add(branches.get(tip.block())).add(tip.height()).add(tip.finalHeight()));
            rows.add(row);
        }
        JsonObject state = new JsonObject()
                .put("kind", plan.architecture().slug())
                .put("members", rows)
                .put("links", links())
                .put("cutOff", new JsonArray(cutOff.stream().sorted().toList()))
                .put("suspecting", suspecting.size())
                .put("overloaded", now - overloadedAt <= plan.promptSeconds())
                .put("promptSeconds", plan.promptSeconds())
                .put(
                        "doubleSpends",
                        new JsonArray(doubleSpends.fates().stream()
                                .map(two ->
                                        new JsonArray(two.stream().map(Slug::of).toList()))
                                .toList()));
        if (plan.spec().voting().isOn()) {
            state.put("withoutFinality", (int) gaps.presentSeconds(now))
                    .put("longestWithoutFinality", (int) gaps.longestSeconds(now));
        }
        describe(state);
        hasServer().ifPresent(isRunning -> state.put("server", isRunning));
        return state;
    }
}
