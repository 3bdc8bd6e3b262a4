package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.pledge.TabAnswer;
import org.kindling.club.rent.RentPlan;
import org.kindling.peer.boundary.file.FileRequest;
import org.kindling.peer.boundary.file.FileStatus;
import org.kindling.peer.club.files.FileAnswers;
import org.kindling.peer.club.tabs.TabAnswers;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.register.PledgeRegister;
import org.kindling.peer.core.pledge.PledgeClaims;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabRegister;
import org.kindling.peer.lab.engine.LabTills;
import org.kindling.peer.lab.scenario.rules.LabTreasurer;
import org.kindling.peer.shell.api.answer.MemberAnswers;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileStep;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Tab;

/** The owner of the files pays rent by the real plan. Each machine counts as a member's own, and so can earn it. */
final class RentCheck {
    private static final long PER_AUDIT = 2;

    /** Rationale: the third audit uses it up, and is paid in part. */
    private static final Amount BUDGET = Amount.of(5);

    private static final Duration TERM = Duration.ofDays(1_000);
    private static final int AUDIT_SLOTS = 20;
    private static final int END_SLOTS = 60;

    private final SmallClub club;
    private final RentPlan plan;
    private final LabTills tills;
    private final LabRegister<PledgeRegister> pledges = new LabRegister<>(PledgeRegister::new, PledgeRegister::add);
    private final Map<Hash, RentPlan.Entry> book = new HashMap<>();
    private final Map<Tab, Tally> tallies = new LinkedHashMap<>();

    /** What the check has seen of one tab. */
    private static final class Tally {
        private final Map<Long, Long> auditsByDay = new HashMap<>();
        private final Map<LabTills.Disk, Long> received = new HashMap<>();
        private long signed;
    }

    RentCheck(SmallClub club) {
        this.club = club;
        this.plan = new RentPlan(
                FilesCheck.OWNER.publicKey(),
                RentPlan.signerOf(FilesCheck.OWNER, club.spec().id()),
                PER_AUDIT,
                BUDGET,
                club.simulation().now().plus(TERM).toEpochMilli());
        this.tills = new LabTills(club.simulation(), this::noteArrival);
    }

    /** Gives the command twice. */
    void pay(LabPeer at, LabTreasurer office) {
        office.adopt();
        office.deposit(List.of(FilesCheck.OWNER), ClubEvent.MACHINES_MAX * BUDGET.units());
        office.settle();
        club.await(() -> !holders(at).isEmpty(), AUDIT_SLOTS);
        for (int round = 0; round < 2; round++) {
            holders(at).forEach(holder -> open(at, office, holder));
            office.settle();
            for (RentPlan.Holder holder : holders(at)) {
                Optional.ofNullable(tabs(at).get(plan.tab(holder))).ifPresent(tab -> sendCheque(at, holder, tab));
            }
        }
    }

    private void open(LabPeer at, LabTreasurer office, RentPlan.Holder holder) {
        Map<Tab, TabAnswer.State> states = new LinkedHashMap<>();
        tabs(at).forEach((tab, answer) -> states.put(tab, answer.state()));
        if (!states.containsKey(plan.tab(holder))) {
            tally(plan.tab(holder));
            plan.open(states, holder, /* isAnother= */ false)
                    .payloads()
                    .forEach(payload -> office.send(plan.payer(), payload));
        }
    }

    private void sendCheque(LabPeer at, RentPlan.Holder holder, TabAnswer tab) {
        long nowMillis = RentPlan.nowMillis(
                view(at).head().timeMillis(), view(at).rules().active().idleMillis(), at.clockMillis());
        RentPlan.Instalment due = plan.pay(tab, List.copyOf(book.values()), holder, nowMillis);
        book.put(tab.id(), due.entry());
        due.cheque().ifPresent(cheque -> {
            FileStep.Rent rent = new FileStep.Rent(plan.tab(holder), cheque);
            club.count(due.added() > 0 ? "rent-paid" : "rent-sent-again");
            expectEarned(at, holder.node(), rent, Duration.ofMillis(nowMillis).toDays());
            at.files().ask(new FileRequest.Pay(holder.node(), rent), reply -> {});
        });
    }

    private List<RentPlan.Holder> holders(LabPeer at) {
        return plan.holders(
                files(at),
                club.machines().stream()
                        .map(SmallClub::validatorOf)
                        .filter(key -> view(at).memberKey(key).role().isPresent())
                        .map(key -> MemberAnswers.member(view(at), key))
                        .toList());
    }

    private List<FileAnswer> files(LabPeer at) {
        FileStatus status = at.files().status().orElseThrow();
        return status.all().stream()
                .map(file ->
                        FileAnswers.file(club.spec(), status, file, /* namesHolders= */ true, /* isUnproven= */ false))
                .filter(file -> file.state() == FileAnswer.State.PRESENT)
                .toList();
    }

    private Map<Tab, TabAnswer> tabs(LabPeer at) {
        StateView state = PledgeClaims.state(view(at), at.clockMillis());
        Map<Tab, TabAnswer> tabs = new LinkedHashMap<>();
        for (PledgeRegister.OpenedTab opened :
                pledges.of(at).map(PledgeRegister::tabs).orElse(List.of())) {
            tabs.put(opened.tab(), TabAnswers.tab(state, club.spec().addressPrefix(), opened));
        }
        return tabs;
    }

    // ------------------------------------------------------------------ checks

    /** From the first call on, the invariants count the units of the tab. */
    private Tally tally(Tab tab) {
        return tallies.computeIfAbsent(tab, first -> {
            club.watch(tab.pledge().address());
            return new Tally();
        });
    }

    private void expectEarned(LabPeer at, NodeId holder, FileStep.Rent rent, long day) {
        Tally tally = tally(rent.tab());
        long passed = files(at).stream()
                .filter(file -> file.holders().contains(holder))
                .count();
        tally.auditsByDay.merge(day, passed, Math::max);
        tally.signed = Math.max(tally.signed, rent.cheque().total().units());
        long audits = tally.auditsByDay.values().stream().reduce(0L, Long::sum);
        if (tally.signed > Math.min(BUDGET.units(), audits * PER_AUDIT)) {
            club.fail(ClubProperty.RENT, "a cheque of " + tally.signed + " pays an audit twice, or exceeds the budget");
        }
    }

    /** A peer that lacks the block of a tab may drop its cheque; the next command sends it again. */
    private void noteArrival(LabPeer holder, FileStep.Rent rent) {
        if (status(holder, rent.tab()).stage() == Tab.Stage.OPEN) {
            tally(rent.tab())
                    .received
                    .merge(new LabTills.Disk(holder), rent.cheque().total().units(), Math::max);
        }
    }

    /** In a club whose peers agree, more than a week after the last cheque. */
    void finish() {
        tills.look();
        club.await(() -> tallies.keySet().stream().allMatch(tab -> settled(tab).paid() >= owed(tab)), END_SLOTS);
        tallies.forEach((tab, tally) -> {
            long paid = settled(tab).paid();
            if (paid < owed(tab) || paid > tally.signed) {
                club.fail(ClubProperty.RENT, "a holder gets " + paid + " for cheques of " + owed(tab));
            } else if (paid > 0) {
                club.count(paid == BUDGET.units() ? "rent-used-up" : "rent-settled");
            }
        });
    }

    /** The highest cheque that has reached a surviving disk, unless the tab was on an abandoned branch. */
    private long owed(Tab tab) {
        return settled(tab).stage() == Tab.Stage.UNKNOWN
                ? 0
                : club.machines().stream()
                        .map(machine -> tally(tab).received.getOrDefault(new LabTills.Disk(machine), 0L))
                        .reduce(0L, Math::max);
    }

    private Tab.Status settled(Tab tab) {
        return status(club.machines().get(0), tab);
    }

    private static Tab.Status status(LabPeer at, Tab tab) {
        return StateView.of(view(at)::account).tab(tab.pledge());
    }
}
