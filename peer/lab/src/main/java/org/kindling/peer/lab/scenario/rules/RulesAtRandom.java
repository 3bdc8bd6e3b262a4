package org.kindling.peer.lab.scenario.rules;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.SnapshotFact;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.HomeFaults;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.finality.RandomFaults;
import org.kindling.peer.lab.scenario.measure.Contradictions;
import org.kindling.peer.lab.scenario.measure.FactCount;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.NetworkSecret;

/** Each seed also draws the stall rule, whether the network has members, and the rules at its genesis. */
public final class RulesAtRandom extends Scenario {
    private static final int STEPS = 32;
    private static final int BOOKS_EVERY = 5;
    private static final int NEWCOMERS_MAX = 2;
    private static final int TREASURY_UNITS = 100_000;
    private static final int VALIDATORS = 4;
    private static final List<Integer> REST_SLOTS = List.of(0, 6, 15, 40, 1_000);
    private static final int SHORT_SLOTS = 20;
    private static final int LONG_SLOTS = 120;

    private final Voting.Stall stall;
    private final boolean isPrivate;
    private final RuleSet first;

    public RulesAtRandom() {
        this(Voting.Stall.WAIT, /* isPrivate= */ false, RuleSet.FIRST);
    }

    private RulesAtRandom(Voting.Stall stall, boolean isPrivate, RuleSet first) {
        super(
                "rules-at-random",
                6,
                "Peers are updated or join from snapshots, upgrades and rests are approved and withdrawn, keys and secrets change, books are kept, and payments start and stop, among random faults; no validator contradicts itself, and in the end all have the new rules, rest, make a payment final, and pass an audit.");
        this.stall = stall;
        this.isPrivate = isPrivate;
        this.first = first;
    }

    @Override
    public Scenario drawn(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return new RulesAtRandom(
                List.of(Voting.Stall.values()).get(random.nextInt(Voting.Stall.values().length)),
                random.nextBoolean(),
                anyFirstRules(random));
    }

    /** Rationale for two steps: a seed that has found a fault keeps its early version when a later one is added. */
    private static RuleSet anyFirstRules(SplittableRandom random) {
        int third = Feature.BOOKS.firstVersion();
        int version = third - random.nextInt(third);
        if (version == RuleSet.FIRST.version()) {
            return RuleSet.FIRST;
        }
        long idleMillis = anyRest(random).idleMillis();
        return new RuleSet(version == third ? random.nextInt(third, RuleSet.LATEST_VERSION + 1) : version, idleMillis);
    }

    private static RuleSet anyRest(SplittableRandom random) {
        return RuleCommands.resting(REST_SLOTS.get(random.nextInt(REST_SLOTS.size())));
    }

    @Override
    public ConsensusSetup consensusSetup(int peers) {
        ConsensusSetup setup = new ConsensusSetup(validators(peers), Slots.MILLIS, stall);
        return isPrivate ? setup.privately() : setup;
    }

    private static int validators(int peers) {
        return Math.max(Math.min(peers, VALIDATORS), peers * 2 / 3);
    }

    @Override
    public Limits limits() {
        return RuleCommands.withEarlySnapshots(Limits.standard());
    }

    @Override
    public NetworkSpec spec(NetworkSpec usual) {
        return usual.with(first);
    }

    @Override
    public PeerPlan founder(PeerPlan usual) {
        return usual.with(to -> to.rulesVersionMax = first.version());
    }

    @Override
    public void execute(ScenarioRun run) {
        Contradictions contradictions = new Contradictions();
        run.simulation().addListener(contradictions);
        FactCount snapshots = FactCount.of(run.simulation(), SnapshotFact.Taken.class);
        run.note((isPrivate ? "a private" : "an open") + " network, " + Slug.of(stall) + " when stalled, " + first);
        run.bootstrap(3, 0.2);
        Steps steps = new Steps(run);
        steps.fundTreasury();
        for (int i = 0; i < STEPS; i++) {
            steps.takeOne();
        }
        steps.finish();
        run.measure("snapshots", snapshots.count());
        run.expect(contradictions.validators().isEmpty(), "a validator has contradicted itself");
        run.expect(
                RuleCommands.holdsEverywhere(run, view -> !view.finality().hasConflict()),
                "contradicting blocks are final");
    }

    private final class Steps {
        private final ScenarioRun run;
        private final Simulation simulation;
        private final SplittableRandom random;
        private final List<KeyPair> approvers;
        private final Treasury treasury;
        private final SideBooks books;
        private Duration faultsEnd = Duration.ZERO;
        private int steps;

        Steps(ScenarioRun run) {
            this.run = run;
            this.simulation = run.simulation();
            this.random = simulation.random().stream("rules");
            this.treasury = new Treasury(run);
            this.books = new SideBooks(run, this::submit);
            this.approvers = isPrivate
                    ? run.participants().operators()
                    : simulation.peers().stream()
                            .limit(validators(run.founders()))
                            .map(peer -> peer.plan().validator())
                            .toList();
        }

        void takeOne() {
            switch (random.nextInt(12)) {
                case 0, 1 -> fault();
                case 2, 3 ->
                    running().stream()
                            .filter(this::isEarlier)
                            .limit(1 + random.nextInt(2))
                            .forEach(this::update);
                case 4 -> approve(anyRest(random));
                case 5 ->
                    anyRunning()
                            .ifPresent(place -> approve(
                                    place,
                                    approvers.get(random.nextInt(approvers.size())),
                                    view(place).rules().active()));
                case 6 -> run.paymentLoad().stop();
                case 7, 8 ->
                    anyRunning()
                            .ifPresent(place -> treasury.use(place, isPrivate ? approvers.subList(0, 1) : List.of()));
                case 9 -> renewSecret();
                case 10 -> join();
                default -> {
                    run.paymentLoad().start();
                    run.paymentLoad().payOnce();
                    if (random.nextBoolean()) {
                        run.paymentLoad().stop();
                    }
                }
            }
            if (++steps % BOOKS_EVERY == 0) {
                running().stream()
                        .skip(steps % run.founders())
                        .findFirst()
                        .ifPresent(place -> books.keep(place, isPrivate ? approvers.subList(0, 1) : List.of()));
            }
            // Often so short that the next fault hits the first block under new rules, or after a rest.
            simulation.run(Slots.of(random.nextDouble() * (random.nextBoolean() ? 2 : 12)));
        }

        void fundTreasury() {
            Payload payment =
                    new Payload.Transfer(Stream.concat(Stream.of(treasury.address()), books.addresses().stream())
                            .map(account -> new Payment(account, Amount.of(TREASURY_UNITS)))
                            .toList());
            simulation.runUntil(
                    () -> run.paymentLoad().submit(simulation.peers().get(0), payment),
                    Slots.of(1),
                    Slots.of(SHORT_SLOTS));
            simulation.run(Slots.of(1));
        }

        /** The payment load counts the nonces of the administrator whose key the first peer pays with. */
        private void submit(LabPeer place, Transaction transaction) {
            LabPeer admin = simulation.peers().get(0);
            if (!transaction.body().sender().equals(approvers.get(0).publicKey())) {
                simulation.submit(place, transaction);
            } else if (running().contains(admin)) {
                run.paymentLoad().submit(admin, transaction.body().payload());
            }
        }

        /** The first peer pays with the key of an administrator. */
        private void renewSecret() {
            byte[] secret = new byte[Hash.SIZE];
            random.nextBytes(secret);
            LabPeer admin = simulation.peers().get(0);
            if (running().contains(admin)
                    && run.paymentLoad()
                            .submit(admin, new PayloadV2.RenewSecret(new NetworkSecret(Bytes.wrap(secret))))) {
                run.note("the secret is renewed in slot " + Slots.at(simulation.now()));
            }
        }

        private void join() {
            anyRunning()
                    .filter(any -> simulation.peers().size() < run.founders() + NEWCOMERS_MAX)
                    .ifPresent(door -> {
                        PeerPlan plan = run.participants()
                                .newcomer(
                                        simulation.peers().size(),
                                        trackers(),
                                        List.of(new Door(
                                                door.node(), door.plan().endpoint())))
                                .with(to -> to.renewed = view(door).renewedSecret());
                        LabPeer newcomer = run.add(plan, Peer::new);
                        run.note(newcomer + " joins in slot " + Slots.at(simulation.now()));
                        simulation.start(newcomer);
                    });
        }

        /** With a leak, long partitions end in a conflict by design, so its faults are short and apart. */
        private void fault() {
            boolean leaks = stall == Voting.Stall.LEAK;
            if (leaks && simulation.elapsed().compareTo(faultsEnd.plus(Slots.of(SHORT_SLOTS))) < 0) {
                return;
            }
            Duration time =
                    Slots.of(random.nextDouble() * (!leaks && random.nextInt(5) == 0 ? LONG_SLOTS : SHORT_SLOTS));
            RandomFaults.inject(run, time, random);
            HomeFaults.inject(simulation, random).ifPresent(run::note);
            faultsEnd = Collections.max(List.of(faultsEnd, simulation.elapsed().plus(time)));
        }

        private List<LabPeer> running() {
            return simulation.living().stream()
                    .filter(peer -> !peer.isSuspended())
                    .toList();
        }

        private Optional<LabPeer> anyRunning() {
            List<LabPeer> running = running();
            return running.isEmpty() ? Optional.empty() : Optional.of(running.get(random.nextInt(running.size())));
        }

        private PeerView view(LabPeer peer) {
            return peer.view().orElseThrow();
        }

        private boolean isEarlier(LabPeer peer) {
            return peer.plan().rulesVersionMax() < RuleSet.LATEST_VERSION;
        }

        private void update(LabPeer peer) {
            run.note(peer + " is updated in slot " + Slots.at(simulation.now()));
            simulation.crash(peer);
            peer.update();
            simulation.start(peer);
        }

        /** Most approvers, each at any peer. */
        private void approve(RuleSet rules) {
            for (KeyPair key : approvers) {
                if (random.nextInt(5) > 0) {
                    anyRunning().ifPresent(place -> approve(place, key, rules));
                    simulation.run(Slots.of(random.nextDouble()));
                }
            }
        }

        private void approve(LabPeer place, KeyPair key, RuleSet rules) {
            run.note(rules + " is approved at " + place + " in slot " + Slots.at(simulation.now()));
            RuleCommands.approve(
                    place, key, rules, Height.of(view(place).head().height().value() / 2 * random.nextInt(3)));
        }

        void finish() {
            Duration left = faultsEnd.minus(simulation.elapsed());
            simulation.run((left.isNegative() ? Duration.ZERO : left).plus(Slots.of(1)));
            run.measure(
                    "upgradedAmongFaults",
                    running().stream().anyMatch(peer -> view(peer).rules().sequence() > 0) ? 1 : 0);
            run.measure(
                    "toldToUpdate",
                    running().stream()
                            .filter(peer -> view(peer).rules().versionNeeded() > 0)
                            .count());
            running().stream().filter(this::isEarlier).forEach(this::update);
            RuleSet last = RuleCommands.resting(500);
            run.paymentLoad().start();
            // An earlier proposal may take effect first, and make these approvals void.
            for (int round = 0; round < 6 && !isActive(last); round++) {
                LabPeer place = anyRunning().orElseThrow();
                approvers.forEach(key -> RuleCommands.approve(place, key, last, Height.GENESIS));
                simulation.runUntil(() -> isActive(last), Slots.of(1), Slots.of(60));
            }
            run.expect(isActive(last), "the approved rules do not take effect");
            run.paymentLoad().stop();
            treasury.expectUsable(simulation.peers().get(0));
            RuleCommands.expectRest(run);
            run.measure(
                    "slotsToFinalAfterRest",
                    RuleCommands.slotsToFinal(run, simulation.peers().get(random.nextInt(run.founders()))));
            run.paymentLoad().start();
            RuleCommands.expectHistories(run);
            run.expectAgreement();
            LedgerAudit.expectClean(run, simulation.peers().get(0));
        }

        private boolean isActive(RuleSet rules) {
            return RuleCommands.holdsEverywhere(
                    run, view -> view.rules().active().equals(rules));
        }
    }
}
