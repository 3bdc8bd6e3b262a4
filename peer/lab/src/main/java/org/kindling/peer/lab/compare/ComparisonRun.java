package org.kindling.peer.lab.compare;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.engine.Partitions;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.nat.HomeKind;
import org.kindling.peer.lab.scenario.setup.Participants;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * One simulated network of one design that goes through a failure plan. With the same seed, all designs have the same
 * members, and the same ones fail.
 */
final class ComparisonRun {
    /** This member makes no other payments in a plan with a double spend. */
    private static final int DOUBLE_SPENDER = 0;

    private static final int CENSORED = 1;

    /** After the tail, at most. Rationale: proposers are drawn, so the wait for an honest one has no bound. */
    private static final Duration CENSORED_TAIL = Duration.ofMinutes(2);

    private static final Duration START_TIME = Duration.ofSeconds(30);
    /** After the end of the plan, so that the last payments can become final. */
    private static final Duration TAIL = Duration.ofSeconds(15);

    private static final Duration PAYMENT_INTERVAL = Duration.ofMillis(250);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final double PROMPT_SECONDS = 10;
    private static final Height EXPIRY = Height.of(100_000);

    private final Design design;
    private final DesignSetup setup;
    private final FailurePlan plan;
    private final int members;
    private final Simulation simulation;
    private final Participants participants;
    private final NetworkSpec spec;
    private final LabTracker tracker;
    private final SplittableRandom payers;
    private final SplittableRandom victims;
    private final SplittableRandom routers;

    /** The router of each member of the start; empty for a public one. */
    private final List<Optional<HomeKind>> homes;

    private final ChainWatch chain = new ChainWatch();
    private final PaymentTimes payments = new PaymentTimes();
    private final FinalityGaps gaps = new FinalityGaps();
    private final DoubleSpends doubleSpends;
    private final Set<Integer> misled = new HashSet<>();
    private final Set<Integer> suspecting = new HashSet<>();
    private final Set<Long> conflicts = new HashSet<>();
    private final Newcomers newcomers;
    private final Traffic traffic = new Traffic();
    private final Map<Long, Hash> finalBlocks = new LinkedHashMap<>();
    /** Members of a client-server network by number; true if a client runs. */
    private final Map<Integer, Boolean> clients = new LinkedHashMap<>();

    /** Submitted payments and their payers. */
    private final Map<Hash, Integer> unanswered = new LinkedHashMap<>();

    private int cutOffFrom = Integer.MAX_VALUE;
    private Censors censors = Censors.NONE;
    private int turn;
    private int nextMember;
    private long serverRequests;

    /** Simulated seconds of one run. */
    static long seconds(FailurePlan plan) {
        return START_TIME.plusSeconds(plan.seconds()).plus(TAIL).toSeconds();
    }

    ComparisonRun(Design design, FailurePlan plan, int members, long seed) {
        this.design = design;
        this.setup = new DesignSetup(design);
        this.plan = plan;
        this.members = members;
        this.nextMember = members;
        this.simulation = new Simulation(seed, NetworkConditions.fair());
        this.participants = setup.participants(simulation, members);
        this.spec = participants.spec();
        this.tracker = simulation.addTracker(DesignSetup.TRACKER);
        this.payers = simulation.random().stream("payers");
        this.victims = simulation.random().stream("victims");
        this.routers = simulation.random().stream("homes of members");
        this.homes = plan.homes().draw(members, routers);
        this.doubleSpends = new DoubleSpends(spec, participants.owners().get(DOUBLE_SPENDER));
        this.newcomers = new Newcomers();
        simulation.addListener(traffic);
    }

    /** @param secondPassed called after each simulated second */
    RunResult run(Runnable secondPassed) {
        simulation.every(Duration.ofSeconds(1), secondPassed);
        startMembers();
        simulation.run(START_TIME.minusSeconds(Comparison.LEAD_SECONDS));
        traffic.begin();
        int calmSeconds = Comparison.LEAD_SECONDS + plan.calmSeconds();
        simulation.after(Duration.ofSeconds(calmSeconds), traffic::end);
        simulation.every(PAYMENT_INTERVAL, () -> {
            if (second() < plan.seconds()) {
                payOnce();
            }
        });
        simulation.every(POLL, this::observe);
        simulation.run(Duration.ofSeconds(Comparison.LEAD_SECONDS));
        long requests = requestsToServers();
        plan.incidents()
                .forEach(incident -> simulation.after(Duration.ofSeconds(incident.atSecond()), () -> happen(incident)));
        simulation.run(Duration.ofSeconds(plan.seconds()));
        requests = requestsToServers() - requests;
        double longestGapSeconds = gaps.longestSeconds(second());
        int together = together();
        simulation.run(TAIL);
        simulation.runUntil(() -> payments.censored(second()).unfinished() == 0, POLL, CENSORED_TAIL);
        List<int[]> seconds = payments.bySecond(plan.seconds());
        double memberSeconds = (double) members * calmSeconds;
        return new RunResult(
                design,
                simulation.seed(),
                seconds,
                RunResult.outage(seconds),
                newcomers.count(false),
                newcomers.joined(false),
                newcomers.count(true),
                newcomers.joined(true),
                newcomers.medianSeconds(),
                conflicts.size(),
                traffic.messages / memberSeconds,
                traffic.bytes / memberSeconds,
                requests,
                serverRequests,
                payments.refusedAsBusy(),
                payments.finality(plan.seconds(), second(), longestGapSeconds),
                doubleSpends.counts(),
                new RunResult.Lies(misled.size(), suspecting.size()),
                OptionalInt.of(together),
                payments.censored(second()));
    }

    private int together() {
        if (design == Design.CLIENT_SERVER) {
            return (int) running().stream().filter(this::reachesServer).count();
        }
        return Partitions.largest(simulation, simulation.living());
    }

    private long requestsToServers() {
        return tracker.calls() + simulation.hashTable().entryMessages();
    }

    private double second() {
        return simulation.elapsed().minus(START_TIME).toMillis() / 1_000.0;
    }

    // ------------------------------------------------------------------ members

    private void startMembers() {
        List<PeerPlan> founders = participants.founders(setup.trackers(), setup.seeds(), /* doors= */ 0);
        if (design == Design.CLIENT_SERVER) {
            simulation.start(simulation.add(founders.get(0), Peer::new));
            for (int member = 0; member < members; member++) {
                clients.put(member, true);
            }
            return;
        }
        List<PeerPlan> plans = IntStream.range(0, members)
                .mapToObj(member -> placed(founders.get(member), homes.get(member)))
                .toList();
        setup.start(simulation, plans);
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private static PeerPlan placed(PeerPlan member, Optional<HomeKind> home) {
        return home.map(member::atHome).orElse(member);
    }

    private LabPeer server() {
        return simulation.peers().get(0);
    }

    private boolean reachesServer(int client) {
        return server().isAlive() && client < cutOffFrom;
    }

    private boolean isRunning(int member) {
        return design == Design.CLIENT_SERVER
                ? clients.getOrDefault(member, false)
                : simulation.peers().get(member).isAlive();
    }

    private List<Integer> running() {
        List<Integer> running = new ArrayList<>();
        for (int member = 0; member < nextMember; member++) {
            if (isRunning(member)) {
                running.add(member);
            }
        }
        return running;
    }

    // ------------------------------------------------------------------ incidents

    private void happen(FailurePlan.Incident incident) {
        int validators = incident.ofValidators(setup.validators(members));
        switch (incident.kind()) {
            case NEWCOMERS -> add((int) incident.amount(), false);
            case INVITED -> add((int) incident.amount(), true);
            case KILL_SERVERS -> killServers();
            case KILL_MEMBERS -> killMembers(incident.amount());
            case SPLIT -> split(incident.amount());
            case DOUBLE_SPEND -> spendTwice();
            case LYING_TRACKER -> tracker.setBehaviour(LabTracker.Behaviour.FORGING);
            case CENSOR -> censor(new Censors(validators, censors.withholding()));
            case WITHHOLD_VOTES -> censor(new Censors(censors.omitting(), validators));
            case RESTORE -> restore();
        }
    }

    private void censor(Censors next) {
        censors = next;
        Address payer = Address.of(participants.owners().get(CENSORED).publicKey());
        simulation.peers().forEach(peer -> peer.view().ifPresent(next.of(peer.index(), payer)::applyTo));
    }

    private void add(int count, boolean areInvited) {
        List<Door> doors = areInvited && design != Design.CLIENT_SERVER
                ? DesignSetup.invitation(simulation.living().stream()
                        .filter(peer -> peer.index() < members)
                        .map(LabPeer::plan))
                : List.of();
        for (int i = 0; i < count; i++) {
            int member = nextMember++;
            if (design == Design.CLIENT_SERVER) {
                clients.put(member, true);
            } else {
                PeerPlan newcomer =
                        participants.newcomer(member, setup.trackers(), doors).with(to -> to.seeds = setup.seeds());
                simulation.start(
                        simulation.add(placed(newcomer, homes.get(routers.nextInt(members))), setup.factory()));
            }
            newcomers.add(member, areInvited);
        }
    }

    /** A member that was killed gets no answer any more. */
    private void forgetAnswers() {
        unanswered.values().removeIf(payer -> {
            int peer = design == Design.CLIENT_SERVER ? 0 : payer;
            return !simulation.peers().get(peer).isAlive();
        });
    }

    private void killServers() {
        tracker.setBehaviour(LabTracker.Behaviour.DOWN);
        simulation.hashTable().killEntryNode();
        if (design == Design.CLIENT_SERVER && server().isAlive()) {
            simulation.crash(server());
            forgetAnswers();
        }
    }

    /** Rationale: the numbers are drawn for all members, so that the same ones are killed in every design. */
    private void killMembers(double share) {
        List<Integer> running = running();
        int killed = (int) Math.round(share * running.size());
        for (int i = 0; i < killed; i++) {
            int member = running.remove(/* index */ victims.nextInt(running.size()));
            if (design == Design.CLIENT_SERVER) {
                clients.put(member, false);
            } else {
                simulation.crash(simulation.peers().get(member));
            }
        }
        forgetAnswers();
    }

    private void split(double share) {
        cutOffFrom = (int) Math.round((1 - share) * nextMember);
        int from = cutOffFrom;
        simulation.network().split(index -> index < from ? 0 : 1);
    }

    private void restore() {
        censor(Censors.NONE);
        cutOffFrom = Integer.MAX_VALUE;
        simulation.network().heal();
        tracker.setBehaviour(LabTracker.Behaviour.HONEST);
        if (design == Design.STRUCTURED) {
            simulation.hashTable().startEntryNode();
        }
        clients.replaceAll((member, isRunning) -> true);
        simulation.peers().stream().filter(peer -> !peer.isAlive()).forEach(simulation::start);
    }

    // ------------------------------------------------------------------ payments

    /** A running member that had an account at the start and waits for no answer pays another one. */
    private void payOnce() {
        List<Integer> ready = running();
        ready.removeIf(member -> member >= members || unanswered.containsValue(member));
        if (plan.has(FailurePlan.Kind.DOUBLE_SPEND)) {
            ready.removeIf(member -> member == DOUBLE_SPENDER);
        }
        if (censors.omitting() > 0 && ready.contains(CENSORED)) {
            boolean isItsTurn = turn++ % Censors.TURN == 0;
            ready.removeIf(member -> (member == CENSORED) != isItsTurn);
        }
        if (ready.isEmpty()) {
            return;
        }
        int payer = ready.get(payers.nextInt(ready.size()));
        int payee = payers.nextInt(members);
        KeyPair key = participants.owners().get(payer);
        Optional<PeerView> view = viewOf(payer);
        if (view.isEmpty()) {
            payments.failed(second());
            return;
        }
        Transaction payment = new TransactionBody(
                        spec.id(),
                        spec.rulesId(),
                        key.publicKey(),
                        view.get().nextNonce(Address.of(key.publicKey())),
                        Amount.of(1),
                        EXPIRY,
                        Payload.Transfer.to(
                                Address.of(participants.owners().get(payee).publicKey()), Amount.of(1)))
                .sign(key);
        payments.submitted(payment.id(), second());
        if (payer == CENSORED && censors.omitting() > 0) {
            payments.markCensored(payment.id());
        }
        unanswered.put(payment.id(), payer);
        submit(payer, payment);
    }

    /** The ledger that this member uses; empty if the member does not reach it. */
    private Optional<PeerView> viewOf(int member) {
        if (design == Design.CLIENT_SERVER) {
            return reachesServer(member) ? server().view() : Optional.empty();
        }
        return simulation.peers().get(member).view();
    }

    private void submit(int member, Transaction payment) {
        if (design == Design.CLIENT_SERVER) {
            traffic.request(payment);
            serverRequests += second() >= 0 ? 1 : 0;
        }
        simulation.submit(
                design == Design.CLIENT_SERVER ? server() : simulation.peers().get(member), payment);
    }

    /** Each payee hands its payment to the ledger that it uses. */
    private void spendTwice() {
        List<Integer> running = running();
        running.removeIf(member -> member >= members);
        List<Integer> payees = running.isEmpty() ? List.of() : List.of(running.get(0), running.getLast());
        long nonce = payees.stream()
                .flatMap(payee -> viewOf(payee).stream())
                .mapToLong(view -> view.nextNonce(doubleSpends.payer()))
                .max()
                .orElse(0);
        List<Transaction> two = doubleSpends.attempt(
                nonce, participants.owners().get(1), participants.owners().get(2));
        for (int i = 0; i < payees.size(); i++) {
            if (viewOf(payees.get(i)).isPresent()) {
                submit(payees.get(i), two.get(i));
            }
        }
    }

    private void observe() {
        List<ChainWatch.Tip> tips = new ArrayList<>();
        for (LabPeer peer : simulation.living()) {
            PeerView view = peer.view().orElseThrow();
            tips.add(chain.read(view));
            PeerView.Finality finality = view.finality();
            Hash block = finality.last().block();
            Hash other = finalBlocks.putIfAbsent(finality.lastHeight().value(), block);
            if (other != null && !other.equals(block)) {
                conflicts.add(finality.lastHeight().value());
            }
            gaps.reached(finality.lastHeight().value(), second());
        }
        ChainWatch.Progress progress = chain.update(tips);
        payments.update(progress, second());
        doubleSpends.update(progress);
        newcomers.observe();
    }

    /** Members that came later, and when they had the ledger. */
    private final class Newcomers {
        private record Newcomer(int member, boolean isInvited, double started, long heightWanted) {}

        private final List<Newcomer> all = new ArrayList<>();
        private final Map<Newcomer, Double> joinedAfter = new LinkedHashMap<>();

        void add(int member, boolean isInvited) {
            long highest = simulation.living().stream()
                    .mapToLong(peer -> peer.view().orElseThrow().head().height().value())
                    .max()
                    .orElse(0);
            all.add(new Newcomer(member, isInvited, second(), highest));
        }

        void observe() {
            for (Newcomer newcomer : all) {
                double waited = second() - newcomer.started();
                if (waited <= PROMPT_SECONDS && !joinedAfter.containsKey(newcomer) && hasLedger(newcomer)) {
                    joinedAfter.put(newcomer, waited);
                }
            }
        }

        private boolean hasLedger(Newcomer newcomer) {
            if (design == Design.CLIENT_SERVER) {
                return isRunning(newcomer.member()) && reachesServer(newcomer.member());
            }
            return simulation
                    .peers()
                    .get(newcomer.member())
                    .view()
                    .filter(view ->
                            !view.links().isEmpty() && view.head().height().value() >= newcomer.heightWanted())
                    .isPresent();
        }

        int count(boolean areInvited) {
            return (int) all.stream()
                    .filter(newcomer -> newcomer.isInvited() == areInvited)
                    .count();
        }

        int joined(boolean areInvited) {
            return (int) joinedAfter.keySet().stream()
                    .filter(newcomer -> newcomer.isInvited() == areInvited)
                    .count();
        }

        double medianSeconds() {
            return RunResult.median(joinedAfter.values());
        }
    }

    /** Counts what all members receive, and notes the answers to payments and those of the tracker. */
    private final class Traffic implements StepListener {
        /** Estimated size of the headers of a request and its answer, and of the answer itself. */
        private static final int HTTP_BYTES = 700;

        private boolean isCounting;
        private long messages;
        private long bytes;

        void begin() {
            isCounting = true;
            messages = -simulation.hashTable().messages();
            bytes = -simulation.hashTable().bytes();
        }

        void end() {
            isCounting = false;
            messages += simulation.hashTable().messages();
            bytes += simulation.hashTable().bytes();
        }

        @Override
        public void stepped(ObservedStep observedStep) {
            if (isCounting && observedStep.event() instanceof Event.MessageReceived received) {
                messages++;
                bytes += received.sizeBytes();
            }
            if (observedStep.event() instanceof Event.TrackerAnswered answered && namesFalsePeers(answered)) {
                misled.add(observedStep.peer().index());
            }
            StepListener.super.stepped(observedStep);
        }

        private boolean namesFalsePeers(Event.TrackerAnswered answered) {
            Set<NodeId> real = simulation.peers().stream().map(LabPeer::node).collect(Collectors.toSet());
            return answered.reply().records().stream().anyMatch(record -> !real.contains(record.nodeId()));
        }

        @Override
        public void reported(ObservedStep observedStep, Fact fact) {
            if (fact instanceof Fact.SubmissionSettled settled) {
                unanswered.remove(settled.transaction());
                if (settled.verdict().isAccepted()) {
                    payments.accepted(settled.transaction());
                    doubleSpends.accepted(settled.transaction());
                } else if (settled.verdict()
                        .refusal()
                        .filter(Comparison.BUSY::contains)
                        .isPresent()) {
                    payments.refusedAsBusy(settled.transaction());
                }
            } else if (fact instanceof TrackerFact.Suspected) {
                suspecting.add(observedStep.peer().index());
            }
        }

        void request(Transaction payment) {
            if (isCounting) {
                messages += 2;
                bytes += payment.sizeBytes() + HTTP_BYTES;
            }
        }
    }
}
