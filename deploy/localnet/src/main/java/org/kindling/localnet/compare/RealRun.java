package org.kindling.localnet.compare;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.api.link.PeersAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.LocalTracker;
import org.kindling.localnet.load.Acceptance;
import org.kindling.localnet.load.PaymentLoad;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.lab.compare.ChainWatch;
import org.kindling.peer.lab.compare.Comparison;
import org.kindling.peer.lab.compare.Design;
import org.kindling.peer.lab.compare.DoubleSpends;
import org.kindling.peer.lab.compare.FailurePlan;
import org.kindling.peer.lab.compare.FinalityGaps;
import org.kindling.peer.lab.compare.PaymentTimes;
import org.kindling.peer.lab.compare.RunResult;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.Transaction;

/** A failure plan with real processes, measured like a simulated run of the hybrid design. */
public final class RealRun {
    private static final long TICK_MILLIS = 250;
    private static final long TAIL_SECONDS = 15;
    private static final double PROMPT_SECONDS = 10;
    private static final int OBSERVED_MEMBERS = 3;
    /** As in the simulation, it makes no other payments in a plan with a double spend. */
    private static final int DOUBLE_SPENDER = 0;

    private final FailurePlan plan;
    private final int founders;
    private final LocalNetwork network;
    private final LocalTracker tracker;
    private final Stopper stopper;
    private final PaymentLoad load;
    private final ChainWatch chain = new ChainWatch();
    private final PaymentTimes payments = new PaymentTimes();
    private final FinalityGaps gaps = new FinalityGaps();
    private final DoubleSpends doubleSpends;
    private final Set<Long> conflicts = new HashSet<>();
    private final Set<Integer> overloaded = new HashSet<>();
    private final Map<Long, Hash> finalBlocks = new HashMap<>();
    private final List<Newcomer> newcomers = new ArrayList<>();
    private final Map<Integer, Double> joinedAfter = new LinkedHashMap<>();
    private volatile long startNanos;
    private double longestGapSeconds;

    /** Counts from the moment its API answers, because simulated peers start at once. */
    private static final class Newcomer {
        private final int number;
        private final boolean isInvited;
        private double readySecond = Double.NaN;
        private long heightWanted;

        Newcomer(int number, boolean isInvited) {
            this.number = number;
            this.isInvited = isInvited;
        }
    }

    /** @param network runs already, with a tracker and a funded account for each founder */
    public RealRun(FailurePlan plan, LocalNetwork network, Stopper stopper) {
        this.plan = plan;
        this.network = network;
        this.founders = network.founders();
        this.tracker = network.tracker().orElseThrow();
        this.stopper = stopper;
        this.doubleSpends =
                new DoubleSpends(network.spec(), network.wallet(DOUBLE_SPENDER).key());
        this.load = new PaymentLoad(network, founders, Optional.of(new SplittableRandom()), new Timing());
    }

    /** Returns after the length of the plan, or early if stopped. */
    public RunResult run() {
        network.awaitAnswers(message -> {}, stopper);
        Map<String, Long> receivedBefore = receivedByLink();
        startNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(Comparison.LEAD_SECONDS);
        List<FailurePlan.Incident> waiting = new ArrayList<>(plan.incidents());
        double bytesPerMember = Double.NaN;
        try {
            while (second() < plan.seconds() + TAIL_SECONDS && !stopper.pause(TICK_MILLIS)) {
                if (Double.isNaN(bytesPerMember) && second() >= plan.calmSeconds()) {
                    bytesPerMember = receivedSince(receivedBefore) / (second() + Comparison.LEAD_SECONDS) / founders;
                }
                while (!waiting.isEmpty() && waiting.get(0).atSecond() <= second()) {
                    happen(waiting.remove(0));
                }
                network.updateBans();
                if (second() < plan.seconds()) {
                    payOnce();
                    longestGapSeconds = gaps.longestSeconds(second());
                }
                observe();
            }
        } finally {
            load.close();
        }
        synchronized (payments) {
            return result(Double.isNaN(bytesPerMember) ? 0 : bytesPerMember);
        }
    }

    /** Messages, requests, suspicions and links are not measured here. */
    private RunResult result(double bytesPerMember) {
        List<int[]> seconds = payments.bySecond(plan.seconds());
        return new RunResult(
                Design.HYBRID,
                /* seed= */ 0,
                seconds,
                RunResult.outage(seconds),
                count(false),
                joined(false),
                count(true),
                joined(true),
                RunResult.median(joinedAfter.values()),
                conflicts.size(),
                /* messagesPerMember= */ 0,
                bytesPerMember,
                /* trackerRequests= */ 0,
                /* serverRequests= */ 0,
                payments.refusedAsBusy(),
                payments.finality(plan.seconds(), second(), longestGapSeconds),
                doubleSpends.counts(),
                new RunResult.Lies(tracker.misled().size(), /* suspecting= */ 0),
                /* together= */ OptionalInt.empty(),
                RunResult.Censored.NONE);
    }

    /** Number of processes in which events waited for more than a quarter of a slot at some time. */
    public int overloaded() {
        return overloaded.size();
    }

    /** Bytes received so far on each link of each member. */
    private Map<String, Long> receivedByLink() {
        Map<String, Long> received = new HashMap<>();
        for (LocalPeer peer : network.running()) {
            for (PeersAnswer.Link link :
                    peer.read(PeerRoutes.PEERS.at()).map(PeersAnswer::peers).orElse(List.of())) {
                received.put(
                        peer.number() + " " + link.node().hex() + " " + link.since(),
                        link.receivedBytes().orElse(0L));
            }
        }
        return received;
    }

    private double receivedSince(Map<String, Long> before) {
        return receivedByLink().entrySet().stream()
                .mapToLong(link -> link.getValue() - before.getOrDefault(link.getKey(), 0L))
                .sum();
    }

    private double second() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private int count(boolean areInvited) {
        return (int)
                newcomers.stream().filter(one -> one.isInvited == areInvited).count();
    }

    private int joined(boolean areInvited) {
        return (int) newcomers.stream()
                .filter(one -> one.isInvited == areInvited && joinedAfter.containsKey(one.number))
                .count();
    }

    // ------------------------------------------------------------------ incidents

    private void happen(FailurePlan.Incident incident) {
        List<LocalPeer> running = shuffled();
        switch (incident.kind()) {
            case NEWCOMERS -> add((int) incident.amount(), Optional.empty());
            case INVITED -> add((int) incident.amount(), network.invitation());
            case KILL_SERVERS -> tracker.kill();
            case KILL_MEMBERS ->
                running.subList(0, (int) Math.round(incident.amount() * running.size())).parallelStream()
                        .forEach(LocalPeer::kill);
            case SPLIT -> {
                int members = network.peers().size();
                int from = (int) Math.round((1 - incident.amount()) * members);
                network.split(IntStream.range(from, members).boxed().collect(Collectors.toSet()));
            }
            case DOUBLE_SPEND -> spendTwice();
            case LYING_TRACKER -> tracker.lie();
            case CENSOR, WITHHOLD_VOTES -> throw new IllegalArgumentException("a process cannot be made a censor");
            case RESTORE -> network.restore();
        }
    }

    private List<LocalPeer> shuffled() {
        List<LocalPeer> running = new ArrayList<>(network.running());
        Collections.shuffle(running);
        return running;
    }

    private void add(int count, Optional<Capsule> invitation) {
        for (int i = 0; i < count; i++) {
            LocalPeer peer = invitation.isPresent() ? network.add(invitation.get()) : network.add();
            newcomers.add(new Newcomer(peer.number(), invitation.isPresent()));
        }
    }

    // ------------------------------------------------------------------ payments

    /** Each payee hands its payment to its own peer. */
    private void spendTwice() {
        List<Optional<LocalPeer>> running = network.running().stream()
                .filter(LocalPeer::isFounder)
                .map(Optional::of)
                .toList();
        load.spendTwice(
                doubleSpends,
                network.wallet(1).key(),
                network.wallet(2).key(),
                running.isEmpty() ? running : List.of(running.get(0), running.getLast()));
    }

    /** The payer is random, as in the simulation. */
    private void payOnce() {
        load.payOnce(
                shuffled().stream()
                        .filter(LocalPeer::isFounder)
                        .map(LocalPeer::number)
                        .filter(member -> member != DOUBLE_SPENDER || !plan.has(FailurePlan.Kind.DOUBLE_SPEND))
                        .toList(),
                member -> Optional.of(network.peer(member)));
    }

    /** A payment that is not accepted counts as failed unless a block contains it. */
    private final class Timing implements PaymentLoad.Listener {
        @Override
        public void sending(Transaction payment) {
            synchronized (payments) {
                payments.submitted(payment.id(), second());
            }
        }

        @Override
        public void answered(PaymentLoad.Attempt attempt) {
            synchronized (payments) {
                if (attempt.answer().isAccepted()) {
                    payments.accepted(attempt.payment().id());
                } else if (attempt.answer().kind() == Acceptance.Kind.BUSY) {
                    payments.refusedAsBusy(attempt.payment().id());
                }
            }
        }

        @Override
        public void unreachable() {
            synchronized (payments) {
                payments.failed(second());
            }
        }
    }

    // ------------------------------------------------------------------ observation

    private void observe() {
        List<LocalPeer> running = shuffled();
        List<ChainWatch.Tip> tips = running.stream()
                .limit(OBSERVED_MEMBERS)
                .flatMap(peer -> tip(peer).stream())
                .toList();
        tips.forEach(tip -> gaps.reached(tip.finalHeight(), second()));
        ChainWatch.Progress progress = chain.update(tips);
        doubleSpends.update(progress);
        synchronized (payments) {
            payments.update(progress, second());
        }
        running.stream().limit(1).filter(RealRun::isOverloaded).forEach(peer -> overloaded.add(peer.number()));
        long highest = tips.stream().mapToLong(ChainWatch.Tip::height).max().orElse(0);
        for (Newcomer newcomer : newcomers) {
            observe(newcomer, highest);
        }
    }

    private static boolean isOverloaded(LocalPeer peer) {
        return peer.status()
                .flatMap(StatusAnswer::load)
                .filter(status -> status.eventWaitMillis() > Comparison.SLOT_MILLIS / 4)
                .isPresent();
    }

    private void observe(Newcomer newcomer, long highest) {
        if (joinedAfter.containsKey(newcomer.number)) {
            return;
        }
        Optional<StatusAnswer> status = network.peer(newcomer.number).status();
        if (status.isEmpty()) {
            return;
        }
        if (Double.isNaN(newcomer.readySecond)) {
            newcomer.readySecond = second();
            newcomer.heightWanted = highest;
        }
        double waited = second() - newcomer.readySecond;
        boolean hasLedger = status.get().links() > 0 && status.get().head().height() >= newcomer.heightWanted;
        if (hasLedger && waited <= PROMPT_SECONDS) {
            joinedAfter.put(newcomer.number, waited);
        }
    }

    private Optional<ChainWatch.Tip> tip(LocalPeer peer) {
        return peer.status().map(status -> {
            FinalitySummary.Checkpoint last = status.finality().finalised();
            if (!finalBlocks
                    .computeIfAbsent(last.height(), height -> last.block())
                    .equals(last.block())) {
                conflicts.add(last.height());
            }
            ChainWatch.Tip tip =
                    new ChainWatch.Tip(status.head().id(), status.head().height(), last.height());
            return chain.read(tip, id -> block(peer, id));
        });
    }

    private static Optional<ChainWatch.SeenBlock> block(LocalPeer peer, Hash id) {
        return peer.read(PeerRoutes.BLOCK.at(id.hex()))
                .map(block -> new ChainWatch.SeenBlock(
                        block.header().parent(),
                        block.header().height(),
                        block.transactions().stream()
                                .map(TransactionSummary::id)
                                .toList()));
    }
}
