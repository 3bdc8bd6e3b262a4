package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Voter;
import org.kindling.peer.core.membership.ReadAccess;
import org.kindling.peer.lab.engine.InvariantViolation;
import org.kindling.peer.lab.engine.LabDisk;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.peer.lab.scenario.rules.LabTreasurer;
import org.kindling.peer.lab.scenario.rules.Powers;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.membership.MemberRole;

/** Runs one history: its events, then the end of all outages, and silence. */
final class HistoryRun {

    /** Longer than a stall needs to be reported, and than a validator without peers waits. */
    private static final int EVENT_SLOTS = 14;

    /** Enough for the branch of one validator to outweigh the few blocks after which the others rest. */
    private static final int ALONE_SLOTS = 48;

    private static final int COMMAND_SLOTS = 30;
    private static final int LINGER_SLOTS = 200;

    /** The operator looks at the status after each round. */
    private static final int ROUND_SLOTS = 20;

    /** Five minutes, which is longer than the longest pause between two dials. */
    private static final int ROUNDS = 30;

    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration AGE = Duration.ofMinutes(10);

    /** Rationale: founding a club costs more than a short history, so each starts from copies of the same disks. */
    private static final Map<Founding, Founded> FOUNDED = new ConcurrentHashMap<>();

    private record Founded(List<PeerPlan> plans, List<LabDisk.Backup> disks) {}

    private final ClubHistory history;
    private final SmallClub club;
    private final Submissions submissions;
    private final MemberCommands commands;
    private final FinalBlocks finals;
    private final ClubOperator operator;
    private final Verifiers verifiers;
    private final BooksCheck books;
    private final FilesCheck files;
    private final PowersCheck powers;

    /** From the first event of pledges on. */
    private Optional<PledgesCheck> pledges = Optional.empty();

    /** From the first rent on, so that other histories have no steps for it. */
    private Optional<RentCheck> rent = Optional.empty();

    HistoryRun(ClubHistory history) {
        this(history, new Founding(history.validators(), history.stall(), Founding.Kind.CLUB, history.firstVersion()));
    }

    /** The second ledger of a club; its machines are off. */
    HistoryRun(Founding founding, SmallClub first) {
        this(
                new ClubHistory(
                        founding.validators(),
                        founding.stall(),
                        ~first.simulation().seed(),
                        List.of()),
                founding);
        club.reportTo(first);
    }

    private HistoryRun(ClubHistory history, Founding founding) {
        Founded founded = FOUNDED.computeIfAbsent(founding, HistoryRun::found);
        this.history = history;
        this.club = new SmallClub(founding, founded.plans(), history.seed());
        this.submissions = new Submissions(club);
        this.commands = new MemberCommands(club, submissions, key -> books().keyOf(key));
        this.finals = new FinalBlocks(club);
        this.operator = new ClubOperator(club, commands, finals);
        this.verifiers = new Verifiers(club, commands);
        this.books = new BooksCheck(club, submissions, commands, finals);
        this.files = new FilesCheck(club, submissions);
        this.powers = new PowersCheck(club, commands, books);
        club.simulation().addListener(submissions);
        club.simulation().addListener(finals);
        club.machines()
                .forEach(machine -> machine.disk().restore(founded.disks().get(machine.index())));
    }

    private static Founded found(Founding founding) {
        NetworkSpec spec = founding.spec();
        List<PeerPlan> plans = IntStream.range(0, founding.machines())
                .mapToObj(index -> founding.machine(spec, index))
                .toList();
        SmallClub club = new SmallClub(founding, plans, /* seed= */ 0);
        Submissions submissions = new Submissions(club);
        MemberCommands commands = new MemberCommands(club, submissions, key -> Founding.FOUNDER);
        LabPeer first = club.machines().get(0);
        club.simulation().addListener(submissions);
        club.heal();
        commands.admitMembers(first);
        club.await(() -> view(first).memberKey(Founding.ANNA.publicKey()).role().isPresent(), COMMAND_SLOTS);
        boolean changesKeys = founding.kind() != Founding.Kind.CHECKED_CHILD;
        if (changesKeys) {
            commands.allowRecovery(first);
        }
        club.simulation().run(AGE.dividedBy(2));
        Check.invariant(
                club.awaitRest(1)
                        && view(first).turnout(0).validators() == founding.validators()
                        && view(first).keys(Founding.addressOf(Founding.ANNA)).isPresent() == changesKeys,
                "the club was not founded: %s",
                club.log());
        club.machines().forEach(club::stop);
        return new Founded(
                plans,
                club.machines().stream().map(machine -> machine.disk().backup()).toList());
    }

    HistoryReport execute() {
        try {
            club.simulation().run(AGE);
            club.heal();
            pause();
            for (ClubEvent event : history.events()) {
                if (event.isOfPledges() || !hasMoved()) {
                    perform(event);
                }
            }
            if (!hasMoved()) {
                end();
            }
            pledges.ifPresent(PledgesCheck::finish);
        } catch (InvariantViolation e) {
            club.fail(ClubProperty.INVARIANTS, e.description());
        }
        return new HistoryReport(
                history,
                club.broken(),
                club.log(),
                simulations().stream().mapToLong(Simulation::steps).sum(),
                club.simulation().faultCounts().all());
    }

    SmallClub club() {
        return club;
    }

    /** That of the club, and that of its second ledger. */
    List<Simulation> simulations() {
        return Stream.concat(Stream.of(club.simulation()), pledges.stream().flatMap(PledgesCheck::others))
                .toList();
    }

    MemberCommands commands() {
        return commands;
    }

    BooksCheck books() {
        return books;
    }

    FinalBlocks finals() {
        return finals;
    }

    boolean hasForked() {
        return operator.hasForked();
    }

    private boolean hasMoved() {
        return pledges.filter(PledgesCheck::hasMoved).isPresent();
    }

    private PledgesCheck pledges() {
        pledges = pledges.or(() -> Optional.of(new PledgesCheck(this)));
        return pledges.orElseThrow();
    }

    void perform(ClubEvent event) {
        club.note("event " + event);
        actionOf(event).run();
        if (!hasMoved()) {
            pause();
        }
    }

    /** All outages end, and the peers must agree, also after a new block. */
    void recover() {
        followAdvice();
        club.heal();
        if (converges()
                && submissions.submit(club.machines().get(0), Founding.EVE, new Payload.Notarisation(Hash.ZERO))) {
            converges();
        }
    }

    List<VerifierCase> verifierCases() {
        return verifiers.cases();
    }

    private void pause() {
        books.collect();
        club.awaitRest(EVENT_SLOTS);
        if (!finals.hasDiverged()) {
            club.running().forEach(verifiers::visit);
        }
        club.running().forEach(this::checkReaders);
        club.running().forEach(books::checkOtherKeys);
        club.running().forEach(powers::look);
        files.look();
    }

    /** A key reads exactly if it signs for the account, now or after its recovery, or has a present role. */
    private void checkReaders(LabPeer machine) {
        PeerView view = view(machine);
        PublicKey account = Founding.ANNA.publicKey();
        view.keys(Address.of(account)).ifPresent(status -> {
            Set<PublicKey> present = new HashSet<>(status.keys().signers().keys());
            status.recovery()
                    .ifPresent(pending -> present.addAll(pending.signers().keys()));
            Powers audited = club.audit(machine).powers();
            for (KeyPair pair : Stream.concat(commands.keysOfAnna().stream(), Stream.of(Founding.BOB))
                    .toList()) {
                PublicKey key = pair.publicKey();
                // A ledger that began anew after the loss of all disks may never have admitted the account.
                boolean signs = present.contains(key) && audited.known().contains(account)
                        || view.memberKey(key).role().isPresent()
                                && view.keys(Address.of(key)).isEmpty();
                boolean isFormer = audited.isReplaced(key) || audited.isBarred(key);
                expectReader(
                        view,
                        pair,
                        (signs || audited.isAdmin(key)) && !isFormer,
                        pair.equals(Founding.BOB) ? "member" : "key of an account");
            }
        });
    }

    private void expectReader(PeerView view, KeyPair key, boolean isPresent, String what) {
        club.count(isPresent ? "present-reader" : "former-reader");
        if (ReadAccess.fault(view, Founding.ANNA.publicKey(), key.publicKey(), Optional.empty())
                        .isEmpty()
                != isPresent) {
            club.fail(
                    ClubProperty.READING,
                    isPresent ? "a present " + what + " may not read" : "a former " + what + " reads on");
        }
    }

    // ------------------------------------------------------------------ events

    private Runnable actionOf(ClubEvent event) {
        List<LabPeer> order = club.from(event.machine());
        LabPeer machine = order.get(0);
        Optional<LabPeer> place = order.stream().filter(SmallClub::runs).findFirst();
        Runnable command = () -> place.ifPresent(at -> command(at, event));
        return switch (event.kind()) {
            case SLEEP -> () -> sleepOrWake(machine);
            case OFF -> () -> off(machine);
            case ALONE -> () -> alone(machine, order.subList(1, order.size()));
            case SPLIT -> () -> split(order);
            case AHEAD -> () -> club.setClock(machine, YEAR);
            case BEHIND -> () -> club.setClock(machine, YEAR.negated());
            case PAY -> () -> place.ifPresent(commands::pay);
            case APPOINT -> () -> place.ifPresent(at -> appoint(at, order));
            case REMOVE -> () -> place.ifPresent(at -> remove(at, machine));
            case EXCLUDE -> () -> exclude(order);
            case RENAME -> () -> place.ifPresent(commands::rename);
            case CHANGE_KEY -> () -> place.ifPresent(commands::changeKey);
            case RECOVER_KEY -> () -> place.ifPresent(commands::recoverKey);
            case RENEW_SECRET -> () -> place.ifPresent(commands::renewSecret);
            case RESTORE -> () -> club.restart(machine, machine.disk()::startFromCopiedKeys);
            case FORK -> () -> place.ifPresent(at -> ForkCheck.run(club, at));
            case DEMOTE -> () -> place.ifPresent(at -> demote(at, machine));
            case EXPEL -> () -> place.ifPresent(at -> commands.decide(at, Founding.BOB.publicKey(), Optional.empty()));
            case LOSE -> () -> club.lose(machine);
            case LINGER -> () -> club.awaitRest(LINGER_SLOTS);
            case ADVICE -> this::advise;
            case HEAL -> club::heal;
            case DISMISS -> () -> place.ifPresent(commands::dismissOrRecall);
            case CHOOSE_STALL -> () -> place.ifPresent(at -> books.at(at).chooseStall(BooksCheck.PERIOD.toMillis()));
            case OBJECT -> () -> place.ifPresent(books::objectDuringSleep);
            case ADD_FILE -> () -> place.ifPresent(files::add);
            case REMOVE_FILE, RESTORE_FILE, ERASE_FILE -> () -> place.ifPresent(at -> files.change(at, event));
            case ROT -> () -> place.ifPresent(files::damage);
            case FILL_DISK -> () -> files.fillOrFree(machine);
            case POWER_CUT -> () -> place.ifPresent(files::cutPower);
            case TAB,
                    PARTNER,
                    CHILD,
                    CHECKED_CHILD,
                    ELSEWHERE,
                    NEW_VALIDATORS,
                    UPGRADE,
                    CUT,
                    END,
                    BETRAY,
                    VANISH,
                    MOVE -> () -> pledges().perform(event);
            case ADOPT, DEPOSIT, SPEND, LIMIT, ASK, SPLIT_BILL, PAY_REQUEST, DECLINE, WITHDRAW, ORDER -> command;
            case DUES, STOP, COSIGN, PAY_BACK, WRITE_OFF, CONFIGURE -> command;
            case HAND_OVER, RECOVER_TREASURY, OTHER_KEY -> command;
            case SET_DUES, FORGIVE, SEE_OFF, PASS_ON, IMPORT, RENT -> command;
            case COPY_KEY, PROMOTE, SIGNERS, OVERREACH, STOP_IN_OUTAGE, HOLD_UP -> command;
            case REVERSE, CLOSE_ACCOUNT, KEEP_ACCOUNT, BANK_TRANSFER -> command;
            case PRIVACY, SNAPSHOT, UPGRADE_FROM_3, UPGRADE_FROM_2 -> command;
        };
    }

    private void payRent(LabPeer at) {
        files.anyFile(at);
        rent = rent.or(() -> Optional.of(new RentCheck(club)));
        rent.orElseThrow().pay(at, books.at(at));
    }

    private void command(LabPeer at, ClubEvent event) {
        LabTreasurer office = books.at(at);
        TreasuryCheck treasury = new TreasuryCheck(club, commands, books, at);
        PlansCheck treasurer = new PlansCheck(club, commands, at, office);
        switch (event.kind()) {
            case ADOPT -> office.adopt();
            case DEPOSIT -> office.deposit();
            case SPEND -> office.spend();
            case LIMIT -> office.limit();
            case ASK -> office.ask();
            case SPLIT_BILL -> office.splitBill();
            case PAY_REQUEST -> office.payRequest();
            case DECLINE -> office.decline();
            case WITHDRAW -> office.withdraw();
            case ORDER -> office.order();
            case DUES -> office.dues();
            case STOP -> office.stop();
            case COSIGN -> office.cosign();
            case PAY_BACK -> office.payBack();
            case WRITE_OFF -> office.writeOff();
            case CONFIGURE -> office.configure();
            case PRIVACY -> office.switchPrivacy();
            case HAND_OVER -> office.handOver();
            case RECOVER_TREASURY -> office.recoverTreasury();
            case OTHER_KEY -> office.useOtherKey();
            case SET_DUES -> treasurer.setDues(books::collect);
            case FORGIVE -> treasurer.forgive();
            case SEE_OFF -> treasurer.seeOff();
            case PASS_ON -> treasurer.passOn(event.machine());
            case IMPORT -> treasurer.importDeposits();
            case RENT -> payRent(at);
            case COPY_KEY -> powers.copyKey(at);
            case PROMOTE -> commands.promote(at, (event.machine() % 2 == 0 ? Founding.ANNA : Founding.BOB).publicKey());
            case SIGNERS -> powers.share(at, event.machine());
            case OVERREACH -> powers.overreach(at, event.machine());
            case STOP_IN_OUTAGE -> powers.stopInOutage(at, this::followAdvice);
            case HOLD_UP -> powers.holdUp(at);
            case REVERSE -> treasury.reverse();
            case CLOSE_ACCOUNT -> treasury.close();
            case KEEP_ACCOUNT -> treasury.keep(/* isTakenOver= */ event.machine() % 2 == 0);
            case BANK_TRANSFER -> treasury.bookBankTransfers();
            case SNAPSHOT -> SnapshotCheck.run(club, event.machine());
            case UPGRADE_FROM_3, UPGRADE_FROM_2 -> commands.upgrade(at, club.isSound());
            default -> throw new IllegalArgumentException(event + " has no effect");
        }
    }

    private void sleepOrWake(LabPeer machine) {
        if (SmallClub.runs(machine)) {
            club.suspend(machine);
        } else {
            club.start(machine);
        }
    }

    private void off(LabPeer machine) {
        club.stop(machine);
        List<LabPeer> others = club.running();
        club.pauseForWeeks();
        others.forEach(club::start);
    }

    private void alone(LabPeer machine, List<LabPeer> others) {
        others.forEach(club::stop);
        club.start(machine);
        commands.pay(machine);
        club.awaitRest(ALONE_SLOTS);
        followAdvice();
        club.stop(machine);
        others.forEach(club::start);
        others.stream().limit(1).forEach(commands::pay);
    }

    private void split(List<LabPeer> order) {
        club.split(order.subList(0, Math.max(1, order.size() / 2)));
        oneOfEachSide(order).forEach(commands::pay);
    }

    private List<LabPeer> oneOfEachSide(List<LabPeer> order) {
        List<LabPeer> chosen = new ArrayList<>();
        for (LabPeer machine : order) {
            if (SmallClub.runs(machine) && chosen.stream().noneMatch(other -> club.reaches(machine, other))) {
                chosen.add(machine);
            }
        }
        return chosen;
    }

    private void appoint(LabPeer at, List<LabPeer> order) {
        order.stream()
                .map(SmallClub::validatorOf)
                .filter(key -> !view(at).presence(key).isValidator())
                .findFirst()
                .ifPresent(key -> commands.decide(at, key, Optional.of(MemberRole.VALIDATOR)));
    }

    private void demote(LabPeer at, LabPeer machine) {
        commands.decide(at, SmallClub.validatorOf(machine), Optional.of(MemberRole.MEMBER));
    }

    private void remove(LabPeer at, LabPeer machine) {
        if (commands.decide(at, SmallClub.validatorOf(machine), Optional.empty())) {
            operator.expectRemoval(machine);
            club.simulation()
                    .runUntil(
                            operator::retireRemoved,
                            Founding.SLOT.dividedBy(10),
                            Founding.SLOT.multipliedBy(COMMAND_SLOTS));
        }
    }

    private void exclude(List<LabPeer> order) {
        List<LabPeer> places = oneOfEachSide(order);
        places.stream().filter(at -> view(at).rules().isResting()).forEach(commands::pay);
        club.await(
                () -> places.stream()
                        .map(LabClub::view)
                        .allMatch(view ->
                                view.rules().isResting() || view.finality().isStalled()),
                EVENT_SLOTS);
        for (LabPeer at : places) {
            List<PublicKey> silent = view(at).voters().stream()
                    .filter(Voter::isMissed)
                    .map(Voter::key)
                    .toList();
            if (view(at).finality().isStalled() && !silent.isEmpty() && Voter.suffice(view(at).voters(), silent)) {
                if (!silent.stream().allMatch(club::isLost)) {
                    finals.acceptRisk();
                }
                club.count("forced-exclusion");
                commands.exclude(at, silent);
            }
        }
    }

    private void advise() {
        operator.followAdvice();
        if (club.isWhole() && !club.awaitRest((int) ClubOperator.PATIENCE.dividedBy(Founding.SLOT))) {
            operator.followAdvice();
        }
    }

    private void followAdvice() {
        if (operator.followAdvice()) {
            pause();
        }
    }

    // ------------------------------------------------------------------ the end

    /** Rationale for the one payment after the silence: a network that rests may be unable to wake. */
    private void end() {
        followAdvice();
        club.note("all outages end");
        club.heal();
        if (!converges()) {
            return;
        }
        LabPeer last = club.from(-1).get(0);
        // The first attempt may meet the sign of life of a new validator, which has the same nonce.
        if (!commands.pay(last) && !(converges() && commands.pay(last))) {
            club.fail(ClubProperty.CONVERGENCE, last + " refuses a payment; " + statuses());
        } else if (converges()) {
            if (!finals.hasDiverged()) {
                verifiers.finish(last);
                submissions.expectNoneRevived(view(last));
            }
            books.finish(club.from(-1).get(0), this::passWeeks);
            powers.finish(club.from(-1).get(0));
            files.finish();
            rent.ifPresent(this::settleRent);
        }
    }

    /** Holders settle after a week, and from their disks: no cheque is sent again. */
    private void settleRent(RentCheck check) {
        if (passWeeks()) {
            check.finish();
            books.finish(club.machines().get(0), this::passWeeks);
        }
    }

    private boolean passWeeks() {
        club.pauseForWeeks();
        club.heal();
        return converges();
    }

    private boolean converges() {
        for (int round = 0; round < ROUNDS && !operator.hasForked(); round++) {
            if (club.await(() -> disagreement().isEmpty(), ROUND_SLOTS)) {
                club.note("the peers agree");
                operator.retireRemoved();
                return true;
            }
            if (!operator.followAdvice()) {
                correctUnnoticedClocks();
            }
            if (round == ROUNDS / 2) {
                operator.linkByHand();
                operator.forkFromLastCopy();
            }
        }
        if (!operator.hasForked()) {
            finals.unreported()
                    .ifPresentOrElse(
                            how -> club.fail(ClubProperty.CONFLICT_REPORTED, how + "; " + statuses()),
                            () -> club.fail(
                                    ClubProperty.CONVERGENCE,
                                    disagreement().orElse("the advice does not end") + "; " + statuses()));
        }
        return false;
    }

    /** A clock that hinders nothing at its peer is set right at some time, too. */
    private void correctUnnoticedClocks() {
        for (LabPeer machine : club.running()) {
            if (club.hasWrongClock(machine) && view(machine).remedies().isEmpty()) {
                club.note("the clock of " + machine + " is right again");
                club.setClock(machine, Duration.ZERO);
            }
        }
    }

    private Optional<String> disagreement() {
        LabPeer first = club.machines().get(0);
        for (LabPeer machine : club.machines()) {
            PeerView view = view(machine);
            if (club.hasWrongClock(machine)) {
                return Optional.of(machine + " keeps its wrong clock");
            } else if (!view.head().block().equals(view(first).head().block())) {
                return Optional.of(machine + " has another head than " + first);
            } else if (!view.rules().isResting() || view.pausedUntilMillis() > 0) {
                return Optional.of(machine + " does not come to rest");
            } else if (!view.remedies().isEmpty()) {
                return Optional.of(machine + " still has advice");
            }
        }
        return !club.isLinked()
                ? Optional.of("the peers do not link")
                : club.machines().stream()
                        .flatMap(machine -> submissions.firstOpen(view(machine)).stream())
                        .findFirst();
    }

    private String statuses() {
        return club.running().stream().map(ClubOperator::status).collect(Collectors.joining("; "));
    }
}
