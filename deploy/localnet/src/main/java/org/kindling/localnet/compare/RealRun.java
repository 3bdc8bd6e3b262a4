package org.kindling.localnet.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.lab.compare.ChainWatch;
import org.kindling.peer.lab.compare.Comparison;
import org.kindling.peer.lab.compare.Design;
import org.kindling.peer.lab.compare.DoubleSpends;
import org.kindling.peer.lab.compare.FailurePlan;
import org.kindling.peer.lab.compare.FinalityGaps;
import org.kindling.peer.lab.compare.PaymentTimes;
import org.kindling.peer.lab.compare.RunResult;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** A failure plan with real processes, measured like a simulated run of the hybrid design. */
public final class RealRun {
    private static final long TICK_MILLIS = 250;
    private static final long TAIL_SECONDS = 15;
    private static final double PROMPT_SECONDS = 10;
    private static final int OBSERVED_MEMBERS = 3;
    /** As in the simulation, it makes no other payments in a plan with a double spend. */
    private static final int DOUBLE_SPENDER = 0;

    private static final Height EXPIRY = Height.of(100_000);

    private final FailurePlan plan;
    private final int founders;
    private final ProcessNetwork network;
    private final Stopper stopper;
    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final ChainWatch chain = new ChainWatch();
    private final PaymentTimes payments = new PaymentTimes();
    private final FinalityGaps gaps = new FinalityGaps();
    private final DoubleSpends doubleSpends;
    private final Set<Long> conflicts = new HashSet<>();
    private final Set<Integer> overloaded = new HashSet<>();
    private final Set<Integer> paying = new ConcurrentSkipListSet<>();
    private final Map<Long, String> finalBlocks = new ConcurrentHashMap<>();
    private final List<Newcomer> newcomers = new ArrayList<>();
    private final Map<Integer, Double> joinedAfter = new LinkedHashMap<>();
    private long startNanos;
    private int members;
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

    /** @param network runs already */
    public RealRun(FailurePlan plan, ProcessNetwork network, int founders, Stopper stopper) {
        this.plan = plan;
        this.network = network;
        this.founders = founders;
        this.members = founders;
        this.stopper = stopper;
        this.doubleSpends = new DoubleSpends(network.spec(), network.account(DOUBLE_SPENDER));
    }

    /** Returns after the length of the plan, or early if stopped. */
    public RunResult run() {
        network.awaitAnswers(stopper);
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
            workers.shutdownNow();
        }
        synchronized (payments) {
            return result(Double.isNaN(bytesPerMember) ? 0 : bytesPerMember);
        }
    }

    /** Messages, requests and suspicions are not measured here. */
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
                new RunResult.Lies(network.tracker().misled().size(), /* suspecting= */ 0));
    }

    /** Number of processes in which events waited for more than a quarter of a slot at some time. */
    public int overloaded() {
        return overloaded.size();
    }

    /** Bytes received so far on each link of each member. */
    private Map<String, Long> receivedByLink() {
        Map<String, Long> received = new HashMap<>();
        for (int number : network.running()) {
            for (JsonNode link : network.read(number, "/v1/peers")
                    .map(answer -> answer.path("peers"))
                    .orElse(MissingNode.getInstance())) {
                String name = number + " " + link.path("node").asText() + " "
                        + link.path("since").asText();
                received.put(name, link.path("receivedBytes").asLong());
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
        List<Integer> running = new ArrayList<>(network.running());
        Collections.shuffle(running);
        switch (incident.kind()) {
            case NEWCOMERS -> add((int) incident.amount(), Optional.empty());
            case INVITED -> add((int) incident.amount(), capsule(running));
            case KILL_SERVERS -> network.tracker().kill();
            case KILL_MEMBERS ->
                running.subList(0, (int) Math.round(incident.amount() * running.size())).parallelStream()
                        .forEach(network::kill);
            case SPLIT -> {
                int from = (int) Math.round((1 - incident.amount()) * members);
                Set<Integer> side = new HashSet<>();
                IntStream.range(from, members).forEach(side::add);
                network.split(side);
            }
            case DOUBLE_SPEND -> spendTwice();
            case LYING_TRACKER -> network.tracker().lie();
            case RESTORE -> network.restore();
        }
    }

    private Optional<String> capsule(List<Integer> running) {
        return running.stream()
                .flatMap(number -> network.read(number, "/v1/capsule").stream())
                .map(answer -> answer.path("capsule").asText())
                .findFirst();
    }

    private void add(int count, Optional<String> capsule) {
        for (int i = 0; i < count; i++) {
            network.add(members, capsule);
            newcomers.add(new Newcomer(members, capsule.isPresent()));
            members++;
        }
    }

    // ------------------------------------------------------------------ payments

    /** Each payee hands its payment to its own peer. */
    private void spendTwice() {
        List<Integer> running =
                network.running().stream().filter(number -> number < founders).toList();
        List<Integer> payees = running.isEmpty() ? List.of() : List.of(running.get(0), running.get(running.size() - 1));
        String account =
                "/v1/accounts/" + doubleSpends.payer().text(network.spec().addressPrefix());
        long nonce = payees.stream()
                .flatMap(payee -> network.read(payee, account).stream())
                .mapToLong(answer -> answer.path("nextNonce").asLong())
                .max()
                .orElse(0);
        List<Transaction> two = doubleSpends.attempt(nonce, network.account(1), network.account(2));
        for (int i = 0; i < payees.size(); i++) {
            Transaction payment = two.get(i);
            network.api(payees.get(i))
                    .ifPresent(api -> workers.execute(() -> {
                        if (Submission.of(api, payment) == Submission.ACCEPTED) {
                            doubleSpends.accepted(payment.id());
                        }
                    }));
        }
    }

    private void payOnce() {
        List<Integer> ready = new ArrayList<>(network.running());
        ready.removeIf(member -> member >= founders || paying.contains(member));
        if (plan.has(FailurePlan.Kind.DOUBLE_SPEND)) {
            ready.removeIf(member -> member == DOUBLE_SPENDER);
        }
        if (ready.isEmpty()) {
            return;
        }
        Collections.shuffle(ready);
        int payer = ready.get(0);
        paying.add(payer);
        workers.execute(() -> {
            try {
                pay(payer, ready.get(ready.size() - 1));
            } finally {
                paying.remove(payer);
            }
        });
    }

    private void pay(int payer, int payee) {
        KeyPair key = network.account(payer);
        Address address = Address.of(key.publicKey());
        double submitted = second();
        Optional<ApiClient> api = network.api(payer);
        Optional<JsonNode> account = network.read(
                payer, "/v1/accounts/" + address.text(network.spec().addressPrefix()));
        if (api.isEmpty() || account.isEmpty()) {
            synchronized (payments) {
                payments.failed(submitted);
            }
            return;
        }
        Transaction payment = new TransactionBody(
                        network.spec().id(),
                        network.spec().branch(),
                        key.publicKey(),
                        account.get().path("nextNonce").asLong(),
                        Amount.of(1),
                        EXPIRY,
                        Payload.Transfer.to(Address.of(network.account(payee).publicKey()), Amount.of(1)))
                .sign(key);
        synchronized (payments) {
            payments.submitted(payment.id(), submitted);
        }
        Submission answer = Submission.of(api.get(), payment);
        synchronized (payments) {
            switch (answer) {
                case ACCEPTED -> payments.accepted(payment.id());
                case BUSY -> payments.refusedAsBusy(payment.id());
                case FAILED -> {} // counts as failed unless a block contains it
            }
        }
    }

    // ------------------------------------------------------------------ observation

    private void observe() {
        List<Integer> running = new ArrayList<>(network.running());
        Collections.shuffle(running);
        List<ChainWatch.Tip> tips = running.stream()
                .limit(OBSERVED_MEMBERS)
                .flatMap(number -> tip(number).stream())
                .toList();
        tips.forEach(tip -> gaps.reached(tip.finalHeight(), second()));
        ChainWatch.Progress progress = chain.update(tips);
        doubleSpends.update(progress);
        synchronized (payments) {
            payments.update(progress, second());
        }
        running.stream().limit(1).filter(this::isOverloaded).forEach(overloaded::add);
        long highest = tips.stream().mapToLong(ChainWatch.Tip::height).max().orElse(0);
        for (Newcomer newcomer : newcomers) {
            observe(newcomer, highest);
        }
    }

    private boolean isOverloaded(int number) {
        return network.read(number, "/v1/status")
                .filter(status -> status.at("/load/eventWaitMillis").asLong() > Comparison.SLOT_MILLIS / 4)
                .isPresent();
    }

    private void observe(Newcomer newcomer, long highest) {
        if (joinedAfter.containsKey(newcomer.number)) {
            return;
        }
        Optional<JsonNode> status = network.read(newcomer.number, "/v1/status");
        if (status.isEmpty()) {
            return;
        }
        if (Double.isNaN(newcomer.readySecond)) {
            newcomer.readySecond = second();
            newcomer.heightWanted = highest;
        }
        double waited = second() - newcomer.readySecond;
        boolean hasLedger = status.get().path("links").asInt() > 0
                && status.get().path("head").path("height").asLong() >= newcomer.heightWanted;
        if (hasLedger && waited <= PROMPT_SECONDS) {
            joinedAfter.put(newcomer.number, waited);
        }
    }

    private Optional<ChainWatch.Tip> tip(int number) {
        Optional<JsonNode> head = network.read(number, "/v1/head");
        Optional<JsonNode> finality = network.read(number, "/v1/finality?count=1");
        if (head.isEmpty() || finality.isEmpty()) {
            return Optional.empty();
        }
        JsonNode last = finality.get().path("final");
        long finalHeight = last.path("height").asLong();
        String known = finalBlocks.putIfAbsent(finalHeight, last.path("block").asText());
        if (known != null && !known.equals(last.path("block").asText())) {
            conflicts.add(finalHeight);
        }
        ChainWatch.Tip tip = new ChainWatch.Tip(
                Hash.fromHex(head.get().path("id").asText()),
                head.get().path("height").asLong(),
                finalHeight);
        return Optional.of(chain.read(tip, id -> block(number, id)));
    }

    private Optional<ChainWatch.SeenBlock> block(int number, Hash id) {
        return network.read(number, "/v1/blocks/" + id.hex()).map(block -> {
            List<Hash> transactions = new ArrayList<>();
            block.path("transactions")
                    .forEach(transaction ->
                            transactions.add(Hash.fromHex(transaction.path("id").asText())));
            return new ChainWatch.SeenBlock(
                    Hash.fromHex(block.path("parent").asText()),
                    block.path("height").asLong(),
                    transactions);
        });
    }
}
