package org.kindling.peer.lab.scenario.membership;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.Fork;
import org.kindling.peer.core.chain.ForkState;
import org.kindling.peer.lab.engine.LabClaims;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.finality.FaultsForMonths;
import org.kindling.peer.lab.scenario.rules.LabTreasurer;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.peer.lab.scenario.rules.RuleCommands;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Schedule;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MemberChange;
import org.kindling.protocol.membership.MemberRole;

/** Rationale for machines that are off between the meetings of most months: that is also what makes years cheap. */
public final class BooksForYears extends PrivateScenario {
    private static final int VALIDATORS = 4;
    private static final int MEMBERS = 30;
    private static final int DUES = 1_000;
    private static final int OPERATIONS_A_MONTH = 6;
    private static final int TIMERS_A_SLOT = 6;
    private static final int SETTLE_SLOTS = 12;
    private static final int AGREE_SLOTS = 200;
    private static final Duration SLOT = FaultsForMonths.SLOT;
    private static final Duration RECOVERY_MAX = Duration.ofDays(16);
    private static final long REST_MILLIS = Duration.ofDays(1).toMillis();
    private static final RuleSet SECOND = new RuleSet(RuleSet.SECOND_VERSION, REST_MILLIS);
    private static final RuleSet UPGRADED = new RuleSet(RuleSet.LATEST_VERSION, REST_MILLIS);
    private static final LocalDate FIRST_DAY = LocalDate.ofInstant(Simulation.ORIGIN, ZoneOffset.UTC);

    private final int months;
    private final Optional<NetworkSpec> fork;

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private BooksForYears(String name, int months, Optional<NetworkSpec> fork) {
        super(
                name,
                VALIDATORS,
                "For " + months
                        + " months a club of thirty keeps books among outages, with an upgrade from version 2, a treasury, dues, debts, removals and a fork; each period is collected once, no limit is exceeded, and an audit finds every balance right.");
        this.months = months;
        this.fork = fork;
    }

    public static BooksForYears one() {
        return new BooksForYears("books-for-a-year", 12, Optional.empty());
    }

    public static BooksForYears ten() {
        return new BooksForYears("books-for-ten-years", 120, Optional.empty());
    }

    @Override
    ConsensusSetup openSetup(int peers) {
        return new ConsensusSetup(Math.min(peers, VALIDATORS), SLOT.toMillis(), Voting.Stall.WAIT);
    }

    @Override
    public Limits limits() {
        return FaultsForMonths.slowLimits();
    }

    @Override
    public NetworkSpec spec(NetworkSpec usual) {
        return fork.orElse(usual.with(SECOND));
    }

    @Override
    public PeerPlan founder(PeerPlan usual) {
        return fork.isPresent() ? usual : usual.with(to -> to.rulesVersionMax = SECOND.version());
    }

    @Override
    public void execute(ScenarioRun run) {
        new Years(run).pass();
    }

    /** One run. */
    private final class Years {
        private final ScenarioRun report;
        private final SplittableRandom random;
        private final KeyPair admin;
        private final List<KeyPair> members = IntStream.range(0, MEMBERS)
                .mapToObj(number -> LabClub.key("member " + number))
                .toList();
        private final LabTreasurer.Staff staff;
        private final LedgerAudit audit;

        /** That of the first network, and later that of the fork. */
        private ScenarioRun run;

        private LabClaims<?, ?> collector;

        Years(ScenarioRun run) {
            this.report = run;
            this.run = run;
            this.random = run.simulation().random().stream("years");
            this.admin = run.participants().operators().get(0);
            this.staff = new LabTreasurer.Staff(List.of(admin), members, List::of, /* recoveryMillis= */ 0, random)
                    .using(this::submit, this::settle);
            this.audit = new LedgerAudit(run.participants().spec(), peers());
            this.collector = start();
        }

        private LabClaims<?, ?> start() {
            members.forEach(member -> run.watch(Address.of(member.publicKey())));
            simulation().slowTimers(SLOT.dividedBy(TIMERS_A_SLOT), SLOT);
            run.startPeers(peers());
            return LabClaims.ofOrders(simulation());
        }

        void pass() {
            int upgraded = months / 6;
            admit();
            for (int month = 1; month < months && !report.hasFailed(); month++) {
                passUntil(month, /* mayStayOff= */ month > upgraded + 1 && month % 12 == 7);
                if (month < upgraded) {
                    books().send(anyMember().publicKey(), Payload.Transfer.to(treasury(), Amount.of(1)));
                } else if (month == upgraded) {
                    upgrade();
                } else if (month == months * 3 / 4) {
                    goOnInAFork();
                } else if (office().isAlive()) {
                    meet(month);
                }
                if (month >= upgraded && (month - upgraded) % 12 == 0) {
                    LocalDate first = FIRST_DAY.plusMonths(month).minusDays(1);
                    books().dues(DUES, Schedule.every(1, first, first.plusMonths(11), ZoneId.of("+01:00")));
                    settle(office());
                }
            }
            passUntil(months, /* mayStayOff= */ false);
            books().deposit(members, 100L * DUES);
            expectClean();
            // The report states the time of the first network.
            report.simulation()
                    .run(simulation().elapsed().minus(report.simulation().elapsed()));
            report.measure("paid", audit.paid());
            report.expect(audit.paid() > MEMBERS * (months - upgraded) / 2, "too few periods were paid");
        }

        private void admit() {
            Invitation invitation = LabClub.invitation(
                    run.participants().spec(), LabClub.key("members"), MemberRole.MEMBER, MEMBERS, List.of(admin));
            simulation().run(SLOT.multipliedBy(SETTLE_SLOTS));
            for (KeyPair member : members) {
                books().sendAlone(member, new Payload.Join(invitation.credentialOf(member.publicKey())));
                books().sendAlone(admin, Payload.Transfer.to(Address.of(member.publicKey()), Amount.of(DUES)));
            }
            settle(office());
        }

        private void upgrade() {
            for (LabPeer peer : peers()) {
                simulation().crash(peer);
                peer.update();
                simulation().start(peer);
            }
            RuleCommands.approve(office(), admin, UPGRADED, Height.GENESIS);
            report.expect(
                    simulation()
                            .runUntil(
                                    () -> view().rules().active().equals(UPGRADED),
                                    SLOT,
                                    SLOT.multipliedBy(AGREE_SLOTS)),
                    "the upgrade does not take effect");
            books().allowCredit();
        }

        /** Deposits for two of three members, random operations during a fault, and once a year a removal. */
        private void meet(int month) {
            books().deposit(
                            members.stream()
                                    .filter(any -> random.nextInt(3) > 0)
                                    .toList(),
                            DUES * 3L / 2);
            LabPeer other = peers().get(peers().size() - 1 - random.nextInt(Math.max(1, peers().size() - 1)));
            if (random.nextBoolean()) {
                simulation().network().split(index -> index == other.index() ? 1 : 0);
            } else if (!other.equals(office())) {
                simulation().crash(other);
            }
            for (int i = 0; i < OPERATIONS_A_MONTH; i++) {
                staff.at(other.isAlive() && i == 0 ? other : office()).any();
            }
            simulation().network().heal();
            if (month % 12 == 5) {
                remove(members.get(month / 12 * 3).publicKey());
            }
            settle(office());
        }

        private void remove(PublicKey member) {
            MemberChange.Content content = new MemberChange.Content(
                    view().network(),
                    member,
                    Optional.empty(),
                    view().memberKey(member).changes());
            books().sendAlone(admin, new Payload.ChangeMember(new MemberChange(content, List.of(content.sign(admin)))));
            settle(office());
            if (signers().contains(member)) {
                recoverTreasury(member);
            }
            books().writeOff(member);
            report.measure(
                    "removed",
                    members.stream()
                            .filter(any ->
                                    view().memberKey(any.publicKey()).role().isEmpty())
                            .count());
        }

        private void recoverTreasury(PublicKey removed) {
            peers().stream().filter(peer -> !peer.isAlive()).forEach(simulation()::start);
            books().recoverTreasury();
            report.expect(
                    simulation().runUntil(() -> !signers().contains(removed), SLOT, RECOVERY_MAX),
                    "the recovery of the treasury does not end");
        }

        private List<PublicKey> signers() {
            return view().keys(treasury())
                    .map(status -> status.keys().signers().keys())
                    .orElse(List.of());
        }

        /** Until the second day of a month. In five of six the machines are off, or lose power. */
        private void passUntil(int month, boolean mayStayOff) {
            if (random.nextInt(6) > 0 || mayStayOff) {
                simulation().living().forEach(random.nextBoolean() ? simulation()::crash : simulation()::shutDown);
            }
            Duration left = Duration.between(
                    simulation().now(),
                    FIRST_DAY.plusMonths(month).plusDays(1).atStartOfDay().toInstant(ZoneOffset.UTC));
            simulation().run(left.isNegative() ? Duration.ZERO : left);
            if (!mayStayOff) {
                peers().stream().filter(peer -> !peer.isAlive()).forEach(simulation()::start);
                simulation().run(SLOT.multipliedBy(2));
                collector.look();
                settle(office());
            }
        }

        private void goOnInAFork() {
            expectClean();
            PeerView old = view();
            ForkState state = new ForkState(old.spec());
            LongStream.rangeClosed(1, old.head().height().value())
                    .mapToObj(height -> old.headerAt(Height.of(height)).flatMap(header -> old.block(header.id())))
                    .forEach(block -> report.expect(state.add(block.orElseThrow()), "a block does not follow"));
            Fork taken = state.at(simulation().now().toEpochMilli());
            report.expect(taken.unexplained() == 0, "the fork cannot explain " + taken.unexplained() + " entries");
            NetworkSpec spec = taken.spec(
                    "lab-2",
                    LabClub.key("secret of the fork").seed(),
                    old.spec().voting().founders().stream()
                            .map(Voting.Founder::validator)
                            .toList(),
                    List.of(),
                    old.spec().membership().admins());
            simulation().living().forEach(simulation()::shutDown);
            run = report.controlRun(new BooksForYears(name(), months, Optional.of(spec)));
            run.watch(Address.of(taken.inheritance().executor().publicKey()));
            simulation().run(report.simulation().elapsed());
            collector = start();
            audit.continueIn(spec, peers());
            simulation().run(SLOT.multipliedBy(SETTLE_SLOTS));
            taken.transactions(spec).forEach(part -> submit(office(), part));
            expectClean();
        }

        /** Waits until all peers rest on one block, and audits it. */
        private void expectClean() {
            long now = simulation().now().toEpochMilli() - SLOT.toMillis();
            collector.look();
            simulation().run(SLOT);
            report.expect(
                    simulation()
                            .runUntil(
                                    () -> run.tips() == 1 && view().rules().isResting(),
                                    SLOT.dividedBy(2),
                                    SLOT.multipliedBy(AGREE_SLOTS)),
                    "the network does not come to rest");
            List<String> findings = audit.findings(view());
            report.expect(findings.isEmpty(), "the audit finds: " + findings);
            report.expect(audit.uncollected(now).isEmpty(), "not collected: " + audit.uncollected(now));
        }

        private void submit(LabPeer at, Transaction transaction) {
            simulation().submit(at, transaction);
            simulation().run(Duration.ofSeconds(1));
        }

        private void settle(LabPeer at) {
            simulation().run(SLOT);
            simulation().runUntil(() -> LabClub.view(at).rules().isResting(), SLOT, SLOT.multipliedBy(SETTLE_SLOTS));
        }

        private KeyPair anyMember() {
            return members.get(random.nextInt(MEMBERS));
        }

        private Address treasury() {
            return Address.of(admin.publicKey());
        }

        private LabTreasurer books() {
            return staff.at(office());
        }

        private PeerView view() {
            return LabClub.view(office());
        }

        private LabPeer office() {
            return peers().get(0);
        }

        private List<LabPeer> peers() {
            return simulation().peers();
        }

        private Simulation simulation() {
            return run.simulation();
        }
    }
}
