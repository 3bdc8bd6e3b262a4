package org.kindling.peer.lab.scenario.membership;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.SnapshotFact;
import org.kindling.peer.lab.fault.HomeFaults;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.measure.FactCount;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.peer.lab.scenario.rules.RuleCommands;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MembershipRules;

/**
 * A club is administered at random ({@link ClubPlan}). Commands pass the checks of the real ones.
 *
 * <p>After a single command in a club whose blocks become final, they must still become final. Whenever all faults have
 * ended, everything in {@link ClubPromises} must come true.
 */
public final class RandomAdministration extends Scenario {
    private static final int STEPS = 30;
    private static final long SHORT_SLOT_MILLIS = 500;
    private static final long CLOCK_MILLIS_MAX = 1_000;
    /** A stopped validator still counts as running for four slots. */
    private static final int PAUSE_SLOTS_MIN = 5;

    private static final int PAUSE_SLOTS_MAX = 14;
    private static final Duration AT_ONCE = Duration.ofMillis(20);

    private final ClubPlan plan;
    private final boolean isDrawn;
    private final boolean hasShortSlots;

    public RandomAdministration() {
        this(ClubPlan.draw(0, 0), /* isDrawn= */ false, /* hasShortSlots= */ false);
    }

    /** With the slots of {@code kindling init}, and ordinary clocks in a private network. */
    public static RandomAdministration inShortSlots() {
        return new RandomAdministration(ClubPlan.draw(0, 0), /* isDrawn= */ false, /* hasShortSlots= */ true);
    }

    /** The scenario of one plan, whatever the seed. */
    public RandomAdministration(ClubPlan plan) {
        this(plan, /* isDrawn= */ true, /* hasShortSlots= */ false);
    }

    private RandomAdministration(ClubPlan plan, boolean isDrawn, boolean hasShortSlots) {
        super(
                hasShortSlots ? "random-administration-in-short-slots" : "random-administration",
                7,
                "Administrators invite, remove and appoint at random among faults, with 1 to 7 validators; blocks become final, outsiders get none, members link, nothing accepted is lost, and the status is true.",
                Voting.Stall.WAIT);
        this.plan = plan;
        this.isDrawn = isDrawn;
        this.hasShortSlots = hasShortSlots;
    }

    @Override
    public ConsensusSetup consensusSetup(int peers) {
        return hasShortSlots
                ? new ConsensusSetup(peers, SHORT_SLOT_MILLIS, Voting.Stall.WAIT)
                : super.consensusSetup(peers);
    }

    @Override
    public Scenario drawn(long seed) {
        return isDrawn ? this : of(ClubPlan.draw(seed, STEPS));
    }

    @Override
    public List<Scenario> smaller() {
        return plan.smaller().stream().map(this::of).toList();
    }

    private Scenario of(ClubPlan other) {
        return new RandomAdministration(other, /* isDrawn= */ true, hasShortSlots);
    }

    @Override
    public int founders(int peers) {
        return Math.min(peers, plan.validators());
    }

    @Override
    public Limits limits() {
        Limits usual = Limits.standard();
        return RuleCommands.withEarlySnapshots(
                usual.withMempool(usual.mempool().with(to -> to.transactionsMax = LabClub.MEMPOOL_MAX)));
    }

    @Override
    public NetworkSpec spec(NetworkSpec usual) {
        return LabClub.spec(plan, usual);
    }

    @Override
    public PeerPlan founder(PeerPlan usual) {
        return LabClub.founder(plan, usual);
    }

    /** Any machine may be stopped or removed, so every two homes must be able to link. */
    @Override
    public PeerPlan place(PeerPlan usual, int index, ScenarioRun run) {
        return run.homeShare().placePunchable(usual, index, run.simulation().random());
    }

    @Override
    public void execute(ScenarioRun run) {
        LabClub club = new LabClub(run, plan);
        ClubCommands commands = new ClubCommands(club);
        ClubFaults faults = new ClubFaults(club);
        FactCount snapshots = FactCount.of(run.simulation(), SnapshotFact.Taken.class);
        ClubPromises promises = new ClubPromises(club);
        run.note("a " + Slug.of(plan.access()) + " network with validators on " + club.machines());
        if (hasShortSlots && plan.access() == MembershipRules.Access.PRIVATE) {
            SplittableRandom clocks = run.simulation().random().stream("clocks");
            club.machines()
                    .forEach(machine -> machine.setClockAhead(
                            Duration.ofMillis(clocks.nextLong(-CLOCK_MILLIS_MAX, CLOCK_MILLIS_MAX))));
        }
        run.startPeers(club.machines(), Slots.of(1));
        promises.expectAll();
        boolean isFinalising = true;
        for (ClubStep step : plan.steps()) {
            if (run.hasFailed()) {
                return;
            }
            if (promises.hasConflict()) {
                break;
            }
            boolean isFault = step.kind().isFault();
            if (isFault) {
                faults.inject(step);
            } else {
                commands.give(step);
            }
            HomeFaults.inject(run.simulation(), step.target(), step.place()).ifPresent(run::note);
            if (step.isAtOnce()) {
                run.simulation().run(AT_ONCE);
                isFinalising = false;
                continue;
            }
            run.simulation().run(Slots.of(PAUSE_SLOTS_MIN + step.place() % (PAUSE_SLOTS_MAX - PAUSE_SLOTS_MIN)));
            if (faults.areOver()) {
                promises.expectAll();
            } else if (isFinalising && !isFault) {
                promises.expectFinality();
            }
            if (faults.areOnlyStops() && !run.hasFailed()) {
                promises.expectLinks();
                run.measure("partsAfterLastStep", run.components());
            }
            isFinalising = faults.areOnlyStops() && promises.isFinalising();
        }
        finish(club, faults, promises);
        run.measure("snapshots", snapshots.count());
        run.measure("machines", club.machines().size());
        run.measure("acknowledged", club.submissions().acknowledged());
        commands.outcomes().forEach(run::measure);
    }

    private static void finish(LabClub club, ClubFaults faults, ClubPromises promises) {
        ScenarioRun run = club.run();
        if (!run.hasFailed()) {
            faults.end();
            promises.expectAll();
        }
        if (promises.hasConflict()) {
            promises.expectConflictReported();
            run.measure("conflicts", 1L);
        }
        if (!run.hasFailed()) {
            club.places().stream()
                    .filter(place -> !LabClub.view(place).history().hasGap())
                    .limit(1)
                    .forEach(place -> LedgerAudit.expectClean(run, place));
        }
    }
}
