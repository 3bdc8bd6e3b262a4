package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.pledge.LabMail;
import org.kindling.peer.lab.scenario.pledge.Lockstep;
import org.kindling.peer.lab.scenario.pledge.LyingValidators;
import org.kindling.peer.lab.scenario.pledge.PledgeTrace;
import org.kindling.peer.lab.scenario.pledge.SimulatedLedger;
import org.kindling.peer.lab.scenario.pledge.SimulatedTabs;
import org.kindling.peer.lab.scenario.rules.LabTreasurer;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Partnership.Role;
import org.kindling.protocol.ledger.Partnership.Stage;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.Introduction;

/** The tabs of a small club, and its partner or child, which is founded by the first event that needs it. */
final class PledgesCheck {
    private static final Duration NOTICE = Duration.ofSeconds(30);
    private static final Duration SILENCE = Duration.ofSeconds(40);
    private static final Duration CHILD_GONE = Duration.ofHours(3).plusMinutes(1);

    /** Rationale: the pauses of real peers last up to a minute, and are made for notices of days. */
    private static final int POST_SPEED = 10;

    /** So long without a fault is enough to carry everything, although letters are lost. */
    private static final Duration CALM = Duration.ofSeconds(12);

    private static final Duration ROUND = Duration.ofSeconds(5);
    private static final int ROUNDS = 30;
    private static final int LIMIT = 5_000;
    private static final List<KeyPair> MEMBERS = List.of(Founding.ANNA, Founding.BOB, Founding.EVE);

    /** The accounts of a checked child. */
    private static final List<KeyPair> CAMPERS =
            List.of(Founding.key("camper 0"), Founding.key("camper 1"), Founding.key("camper 2"));

    private final SmallClub club;
    private final SplittableRandom random;
    private final Lockstep lockstep;
    private final ClubLedger home;
    private final SimulatedTabs tabs;

    /** The club, and then the other ledger. */
    private final List<ClubLedger> sides = new ArrayList<>();

    private final Set<Pledge> pledges = new LinkedHashSet<>();

    /** For each side the times, Unix time, at which the other had been able to answer for {@link #CALM}. */
    private final Map<ClubLedger, NavigableSet<Long>> calm = new HashMap<>();

    private final Map<ClubLedger, Long> disturbed = new HashMap<>();
    private boolean isCut;
    private boolean isChecked;
    private int payments;

    PledgesCheck(HistoryRun run) {
        this.club = run.club();
        this.random = club.simulation().random().stream("pledges");
        LabMail mail = new LabMail(POST_SPEED, NOTICE.multipliedBy(2), club.simulation().random().stream("mail"));
        this.lockstep = new Lockstep(Founding.SLOT, mail);
        this.home = new ClubLedger(run, lockstep);
        this.tabs = new SimulatedTabs(lockstep, home.ledger(), MEMBERS);
        sides.add(home);
        lockstep.everyTick(this::noteCalm);
    }

    /** Whether the club has left its first network. */
    boolean hasMoved() {
        return !home.isOriginal();
    }

    /** The other ledger's simulation, if there is one. */
    Stream<Simulation> others() {
        return sides.stream().skip(1).map(side -> side.club().simulation());
    }

    private ClubLedger otherThan(ClubLedger side) {
        return sides.get(1 - sides.indexOf(side));
    }

    private void noteCalm() {
        long now = Simulation.ORIGIN.plus(lockstep.elapsed()).toEpochMilli();
        boolean isSound = sides.size() > 1 && !isCut && sides.stream().allMatch(ClubLedger::isSound);
        for (ClubLedger side : sides) {
            if (!isSound || !otherThan(side).isOriginal()) {
                disturbed.put(side, now);
            } else if (now - disturbed.getOrDefault(side, now) >= CALM.toMillis()) {
                calm.computeIfAbsent(side, first -> new TreeSet<>()).add(now);
            }
        }
    }

    // ------------------------------------------------------------------ events

    void perform(ClubEvent event) {
        int machine = event.machine();
        switch (event.kind()) {
            case TAB -> home.place(machine).ifPresent(at -> tabs.use(at, home.office(at), home::watch));
            case PARTNER -> trade(Founding.Kind.PARTNER, machine);
            case CHILD -> trade(Founding.Kind.CHILD, machine);
            case CHECKED_CHILD -> tradeChecked(machine);
            case ELSEWHERE -> disturbOther(machine);
            case NEW_VALIDATORS -> changeValidators(machine);
            case UPGRADE -> upgrade(machine);
            case CUT -> cutOrResume(machine);
            case END -> end(machine);
            case BETRAY -> betray(machine);
            case VANISH -> vanish(machine);
            case MOVE -> move(machine);
            default -> throw new IllegalArgumentException(event + " is no event of pledges");
        }
        lockstep.align();
    }

    /** Payments both ways, in a new partnership if the last has ended. */
    private void trade(Founding.Kind kind, int machine) {
        ClubLedger other = other(kind);
        if (!other.isChild() && sides.stream().allMatch(side -> hasEnded(side, latest()))) {
            open(machine);
        }
        payBothWays(machine);
    }

    private void tradeChecked(int machine) {
        isChecked |= sides.size() == 1
                && Feature.CHECKED_CHILDREN.isIn(club.founding().version());
        trade(isChecked ? Founding.Kind.CHECKED_CHILD : Founding.Kind.CHILD, machine);
        home.place(machine).filter(any -> isChecked && machine % 2 == 1).ifPresent(at -> {
            KeyPair camper = anyOf(CAMPERS);
            sides.stream().skip(1).forEach(child -> child.club().leavers().add(camper.publicKey()));
            leave(at, camper);
        });
    }

    private void leave(LabPeer at, KeyPair account) {
        SimulatedLedger.leave(at, latest(), account, Founding.addressOf(anyOf(MEMBERS)));
    }

    /** Any event of a small club happens to the other ledger, and payments follow. */
    private void disturbOther(int machine) {
        ClubLedger other = other();
        other.suffer(random.nextInt(4) == 0 ? ClubEvent.drawOfBooks(random) : ClubEvent.draw(random));
        payBothWays(machine);
    }

    /** The other ledger gets a further validator, or loses one; then payments need a new trust. */
    private void changeValidators(int machine) {
        ClubLedger other = other();
        List<ClubEvent.Kind> kinds = anyOf(List.of(
                List.of(ClubEvent.Kind.APPOINT),
                List.of(ClubEvent.Kind.APPOINT, ClubEvent.Kind.REMOVE),
                List.of(ClubEvent.Kind.DEMOTE),
                List.of(ClubEvent.Kind.LOSE, ClubEvent.Kind.EXCLUDE)));
        kinds.forEach(kind -> other.suffer(new ClubEvent(kind, machine)));
        payBothWays(machine);
    }

    /** The validators of the other ledger lie, or make two histories final that both pay. */
    private void betray(int machine) {
        ClubLedger other = other();
        if (other.club().founding().validators() > 1 && random.nextBoolean()) {
            other.suffer(new ClubEvent(ClubEvent.Kind.SPLIT, 0));
            other.suffer(new ClubEvent(ClubEvent.Kind.EXCLUDE, 0));
            pay(other, 0);
            pay(other, 1);
            pay(home, machine);
            return;
        }
        LyingValidators liars = other.lie(random);
        for (int lies = 0; lies < 3; lies++) {
            pay(home, machine);
            home.best().ifPresent(at -> liars.lie(other.club().machines().get(0), home.ledger(), at, latest()));
            club.count("lie-told");
            lockstep.run(Founding.SLOT.multipliedBy(3));
        }
    }

    /** The post is cut while payments are under way, or works again. */
    private void cutOrResume(int machine) {
        other();
        payBothWays(machine);
        lockstep.run(Founding.SLOT.multipliedBy(random.nextInt(6)));
        setCut(!isCut);
    }

    private void setCut(boolean cut) {
        isCut = cut;
        club.note(cut ? "the post is cut" : "the post works");
        lockstep.mail().setCut(cut);
    }

    private void upgrade(int machine) {
        other();
        ClubLedger side = anyOf(sides);
        side.place(machine).ifPresent(side::upgrade);
        // One side that can call is enough.
        PledgeAct.Contact contact = side.equals(home)
                ? new PledgeAct.Contact(List.of())
                : home.ledger().contact();
        side.place(machine)
                .ifPresent(at -> side.administer(at, Payload.Pledging.of(new PledgeAct.Locate(latest(), contact))));
    }

    /** With payments under way, a member and then an administrator try to end it, and old letters are offered. */
    private void end(int machine) {
        other();
        ClubLedger side = anyOf(sides.stream().filter(any -> !any.isGone()).toList());
        payBothWays(machine);
        Payload end = Payload.Pledging.of(new PledgeAct.End(latest()));
        side.place(machine).ifPresent(at -> {
            side.office(at).sendAlone(Founding.BOB, end);
            side.administer(at, end);
            side.office(at).settle();
        });
        sides.forEach(this::offerOld);
    }

    private void offerOld(ClubLedger to) {
        List<Bytes> letters = lockstep.mail().sentIn(otherThan(to).club().simulation());
        List<LabPeer> running = to.ledger().running();
        if (!letters.isEmpty() && !running.isEmpty()) {
            to.ledger()
                    .offer(
                            anyOf(running),
                            anyOf(letters).toArray(),
                            /* isOperator= */ random.nextBoolean(),
                            answer -> {});
        }
    }

    /** With payments under way, the other ledger loses its validators. */
    private void vanish(int machine) {
        ClubLedger other = other();
        payBothWays(machine);
        lockstep.run(Founding.SLOT.multipliedBy(random.nextInt(8)));
        other.vanish();
    }

    /** With payments under way, one side moves to a fork. */
    private void move(int machine) {
        other();
        payBothWays(machine);
        lockstep.run(Founding.SLOT.multipliedBy(random.nextInt(8)));
        anyOf(sides).move();
    }

    private ClubLedger other() {
        return other(random.nextInt(3) == 0 ? Founding.Kind.CHILD : Founding.Kind.PARTNER);
    }

    private ClubLedger other(Founding.Kind kind) {
        if (sides.size() == 1) {
            HistoryRun run = new HistoryRun(anyOf(Founding.others(kind)).asOldAs(club.founding()), club);
            ClubLedger other = new ClubLedger(run, lockstep);
            sides.add(other);
            lockstep.align();
            run.recover();
            if (run.club().founding().kind() == Founding.Kind.OLD_PARTNER) {
                other.place(0).ifPresent(other::upgrade);
            }
            open(0);
        }
        lockstep.align();
        return sides.get(1);
    }

    private Pledge latest() {
        return pledges.stream().reduce((one, next) -> next).orElse(new Pledge(Hash.ZERO));
    }

    private static Stage stage(ClubLedger side, Pledge pledge) {
        return side.best()
                .map(at -> SimulatedLedger.state(at).partner(pledge).stage())
                .orElse(Stage.UNKNOWN);
    }

    private static boolean hasEnded(ClubLedger side, Pledge pledge) {
        return !stage(side, pledge).isBefore(Stage.ENDING) || stage(side, pledge) == Stage.UNKNOWN;
    }

    /** Both treasuries open a partnership, if both have a running peer. */
    private void open(int machine) {
        boolean isChild = sides.get(1).isChild();
        Hash password = Hash.sha256(new byte[] {(byte) pledges.size()});
        Map<ClubLedger, Introduction> texts = new HashMap<>();
        for (ClubLedger side : sides) {
            side.place(machine).ifPresent(at -> {
                side.office(at).adopt();
                if (!side.isChild()) {
                    side.office(at).deposit(MEMBERS, 4 * LIMIT);
                }
                if (SimulatedLedger.state(at).treasury().isPresent()) {
                    Amount limit = isChild ? Founding.UNITS : Amount.of(LIMIT);
                    texts.put(side, side.ledger().introduction(at, limit, NOTICE, password));
                }
            });
        }
        for (ClubLedger side : texts.size() == 2 ? sides : List.<ClubLedger>of()) {
            Introduction text = Objects.requireNonNull(texts.get(otherThan(side)));
            Charter own = Charter.of(side.club().spec());
            PledgeAct.Open open = isChild
                    ? text.accept(own, "other", side.isChild() ? Role.CHILD : Role.PARENT, SILENCE.toMillis())
                    : text.accept(own, "other");
            side.watch(open.pledge().address());
            pledges.add(open.pledge());
            CAMPERS.stream().filter(any -> isChecked).map(Founding::addressOf).forEach(side::watch);
            side.place(machine)
                    .ifPresent(
                            at -> side.administer(at, Payload.Pledging.of(isChecked ? Evidence.checked(open) : open)));
        }
        lockstep.await(() -> sides.stream().allMatch(side -> stage(side, latest()) == Stage.OPEN), ROUND);
    }

    private void payBothWays(int machine) {
        sides.forEach(side -> pay(side, machine));
    }

    /** Twice, and perhaps beyond the limit. */
    private void pay(ClubLedger side, int machine) {
        lockstep.align();
        side.place(machine).ifPresent(at -> {
            for (int i = 0; i < 2; i++) {
                PublicKey payer = anyOf(MEMBERS).publicKey();
                KeyPair payee = random.nextInt(4) == 0 ? Founding.key("peer 0") : anyOf(MEMBERS);
                long units = 100L + random.nextInt(side.isChild() ? LIMIT / 10 : LIMIT / 2);
                KeyPair camper = isChecked ? anyOf(CAMPERS) : payee;
                if (isChecked && side.isChild()) {
                    payAsCamper(side.office(at), camper, payee, Amount.of(units));
                    continue;
                }
                Remittance payment = new Remittance(
                        Address.of(payer), "", Founding.addressOf(camper), Amount.of(units), "No. " + payments++);
                side.office(at).send(payer, Payload.Pledging.of(new PledgeAct.Send(latest(), payment, "")));
            }
        });
    }

    private void payAsCamper(LabTreasurer office, KeyPair camper, KeyPair payee, Amount amount) {
        Remittance out = new Remittance(Founding.addressOf(camper), "", Founding.addressOf(payee), amount, "");
        office.sendAlone(
                camper,
                random.nextInt(3) == 0
                        ? Payload.Pledging.of(new PledgeAct.Send(latest(), out, ""))
                        : Payload.Transfer.to(Founding.addressOf(anyOf(CAMPERS)), amount));
    }

    /** Whether each notice is served, and the parent of a checked child has the balances of the child. */
    private boolean isMirrored(Pledge pledge) {
        StoredPartner parent = SimulatedLedger.state(home.best().orElseThrow()).partner(pledge);
        StateView child = SimulatedLedger.state(sides.get(1).best().orElseThrow());
        return CAMPERS.stream()
                .map(Founding::addressOf)
                .allMatch(camper -> parent.account(camper).demanded() == 0
                        && parent.account(camper).balance()
                                == child.account(camper).balance().units());
    }

    private <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    // ------------------------------------------------------------------ the end

    /** All outages end, and what is under way arrives; then everything is ended, and the pledges must become empty. */
    void finish() {
        setCut(false);
        lockstep.align();
        sides.forEach(ClubLedger::recover);
        if (!club.broken().isEmpty()) {
            return;
        }
        pledges.forEach(this::expectArrival);
        boolean isExitAhead = sides.size() > 1 && stage(home, latest()) == Stage.OPEN;
        for (int round = 0; round < ROUNDS && stuck().isPresent(); round++) {
            endAll(round);
            if (round == ROUNDS / 2) {
                outwaitChild();
            }
            sides.stream().filter(ClubLedger::isChild).forEach(this::exit);
            lockstep.await(() -> stuck().isEmpty(), ROUND);
        }
        stuck().ifPresent(what -> club.fail(ClubProperty.PLEDGES, what));
        lockstep.await(() -> sides.stream().allMatch(PledgesCheck::isFinal), ROUND);
        sides.forEach(ClubLedger::audit);
        if (home.isTrue() && !home.best().stream().allMatch(tabs::arePaid)) {
            club.fail(ClubProperty.PLEDGES, "a payee has not got what its till has accepted");
        }
        if (!pledges.isEmpty() && sides.stream().allMatch(ClubLedger::isTrue)) {
            club.count("both-ledgers-compared");
            pledges.forEach(pledge -> compare(pledge, isExitAhead));
        }
    }

    private static boolean isFinal(ClubLedger side) {
        return side.isGone()
                || side.ledger().running().stream()
                        .allMatch(peer -> view(peer).rules().isResting());
    }

    /** Rationale for the new blocks: a rest is longer than these notices, and a partner takes no old state. */
    private void expectArrival(Pledge pledge) {
        BooleanSupplier isExcused = () -> sides.stream()
                .anyMatch(side ->
                        !side.isOriginal() || hasEnded(side, pledge) || !side.isTrue() || hasLeakedAway(side, pledge));
        BooleanSupplier hasArrived = () -> sides.stream()
                        .flatMap(side -> side.best().stream())
                        .map(at -> SimulatedLedger.state(at).partner(pledge))
                        .allMatch(stored -> stored.stage() == Stage.OPEN && stored.underWay() == 0)
                && (!isChecked || isExcused.getAsBoolean() || isMirrored(pledge));
        lockstep.await(() -> sides.stream().allMatch(PledgesCheck::isFinal), ROUND);
        if (!hasArrived.getAsBoolean() && !isExcused.getAsBoolean()) {
            sides.forEach(side ->
                    side.best().ifPresent(at -> side.administer(at, new Payload.Notarisation(pledge.id()))));
            if (!lockstep.await(hasArrived, NOTICE) && !isExcused.getAsBoolean()) {
                club.fail(ClubProperty.PLEDGES, "payments do not arrive, although both ledgers run: " + totals(pledge));
            }
        }
    }

    /** Whether so much of this side's weight has leaked that the other, as any client, must not follow. */
    private boolean hasLeakedAway(ClubLedger side, Pledge pledge) {
        return side.club().founding().stall() == Voting.Stall.LEAK
                && side.best().isPresent()
                && otherThan(side)
                        .best()
                        .filter(at -> otherThan(side)
                                .ledger()
                                .distrusts(at, pledge, side.best().orElseThrow()))
                        .isPresent();
    }

    /** At first only one side ends its partnerships, and the other should learn of it. */
    private void endAll(int round) {
        home.best().ifPresent(at -> tabs.notices(at).forEach(notice -> home.administer(at, notice)));
        for (ClubLedger side : round == 0 ? List.of(anyOf(sides)) : sides) {
            for (Pledge pledge : pledges) {
                side.best()
                        .filter(at -> !side.isGone() && !hasEnded(side, pledge))
                        .ifPresent(at -> side.administer(at, Payload.Pledging.of(new PledgeAct.End(pledge))));
            }
        }
    }

    /** A fork cannot freeze its child, and its operator gives that up after three rests without a block. */
    private void outwaitChild() {
        if (hasMoved() && sides.stream().anyMatch(side -> side.isChild() && side.isGone())) {
            club.count("child-outwaited");
            home.ledger().simulation().run(CHILD_GONE);
            lockstep.align();
        }
    }

    /** The accounts choose their payees. Of a child that is gone, an operator carries the letters of its best copy. */
    private void exit(ClubLedger child) {
        home.best().ifPresent(at -> {
            StoredPartner stored = SimulatedLedger.state(at).partner(latest());
            if (isChecked) {
                CAMPERS.forEach(camper -> leave(at, camper));
                if (stored.lacksNotice() && stored.status().hasEnded()) {
                    home.administer(at, Payload.Pledging.of(new PledgeAct.End(latest())));
                }
                return;
            }
            if (stored.stage() == Stage.DECIDED) {
                child.choose(latest(), stored.root());
            }
            freezeIfRunning(at, child);
            boolean needsOperator = child.isGone() || hasMoved() && stored.stage() == Stage.DECIDED;
            Predicate<LabPeer> mayShow =
                    copy -> needsOperator && home.ledger().mayExit(at, latest(), child.ledger(), copy);
            child.best().filter(mayShow).ifPresent(copy -> {
                Consumer<byte[]> back = answer -> home.ledger().offer(at, answer, /* isOperator= */ true, last -> {});
                home.ledger()
                        .letter(
                                at,
                                latest(),
                                letter -> child.ledger().offer(copy, letter, /* isOperator= */ true, back));
            });
        });
    }

    /** The last machine of a child may be its validator. Then an exit is refused, and advises to end the child. */
    private void freezeIfRunning(LabPeer parent, ClubLedger child) {
        child.best()
                .filter(copy -> child.isGone() && !home.ledger().mayExit(parent, latest(), child.ledger(), copy))
                .ifPresent(copy -> child.administer(copy, Payload.Pledging.of(new PledgeAct.End(latest()))));
    }

    private Optional<String> stuck() {
        if (!home.best().stream().allMatch(tabs::areClosed)) {
            return Optional.of("a tab is not closed after its notice");
        }
        return pledges.stream()
                .filter(pledge -> sides.stream().anyMatch(side -> mustEnd(side, pledge)))
                .map(pledge -> "units stay in a partnership: " + totals(pledge))
                .findFirst();
    }

    /** What no copy of an unchecked child can prove stays in its parent for 400 days. */
    private boolean mustEnd(ClubLedger side, Pledge pledge) {
        Stage stage = stage(side, pledge);
        if (side.isGone() || side.isChild() || stage == Stage.UNKNOWN || stage == Stage.ENDED) {
            return false;
        }
        ClubLedger other = otherThan(side);
        return !other.isChild()
                || isChecked
                || stage.isBefore(Stage.ENDING)
                || side.isTrue() && other.isTrue() && !hasLeakedAway(other, pledge);
    }

    private String totals(Pledge pledge) {
        return sides.stream()
                .flatMap(side -> side.best().stream())
                .map(at -> SimulatedLedger.state(at).partner(pledge))
                .map(stored -> Slug.of(stored.stage()) + ", sent " + stored.sent() + ", confirmed " + stored.confirmed()
                        + ", received " + stored.received())
                .collect(Collectors.joining("; elsewhere "));
    }

    private void compare(Pledge pledge, boolean isExitAhead) {
        ClubLedger other = sides.get(1);
        List<Block> blocks = other.blocks();
        PledgeTrace ours = new PledgeTrace(pledge, home.blocks());
        if (isChecked) {
            PledgeTrace inner = new PledgeTrace(pledge, blocks);
            if (!ours.explains(inner) || !inner.explains(ours)) {
                club.fail(ClubProperty.PLEDGES, "a payment arrives twice, or was never sent");
            }
            return;
        }
        if (other.isChild()) {
            StoredPartner stored =
                    SimulatedLedger.state(home.best().orElseThrow()).partner(pledge);
            Hash root = stored.root();
            int decided = blocks.stream()
                            .map(block -> block.header().stateRoot())
                            .toList()
                            .indexOf(root)
                    + 1;
            if (stage(home, pledge) != Stage.ENDED) {
                return;
            }
            // A child that lives on after its parent has decided has nothing left to pay with.
            blocks = isExitAhead ? blocks : blocks.subList(0, decided);
            List<PublicKey> accounts = Founding.sorted(other.club().people());
            // A pledge that never had a deposit ends without any state of the child, and must pay nothing.
            ToLongFunction<Address> due =
                    decided == 0 && stored.sent() == 0 ? any -> 0 : other.auditUpTo(Height.of(blocks.size()))::balance;
            if (!ours.wronglyRepaid(accounts, due).isEmpty()) {
                club.fail(ClubProperty.PLEDGES, "an account of the child is not repaid its last balance");
            }
        }
        PledgeTrace theirs = new PledgeTrace(pledge, blocks);
        compare(home, pledge, ours, theirs);
        compare(other, pledge, theirs, ours);
    }

    private void compare(ClubLedger sender, Pledge pledge, PledgeTrace sent, PledgeTrace received) {
        if (!sent.explains(received)) {
            sender.club().fail(ClubProperty.PLEDGES, "a payment arrives twice, or was never sent");
        }
        if ((!sender.isGone() || sender.isChild()) && !sent.missing(received).isEmpty()) {
            sender.club().fail(ClubProperty.PLEDGES, "a payment neither arrives nor comes back: " + totals(pledge));
        }
        if (!sent.doubled(received).isEmpty()) {
            club.count("payment-arrived-and-returned");
            if (sent.hasSeenEnd() || otherThan(sender).isChild() || wasCarried(sender, pledge, sent)) {
                sender.club().fail(ClubProperty.PLEDGES, "a payment arrives and comes back, although letters passed");
            }
        }
    }

    /** A partner cannot learn of a fork, so only the second half of the notice tells that what has arrived. */
    private boolean wasCarried(ClubLedger sender, Pledge pledge, PledgeTrace sent) {
        long from =
                sender.movedMillis().map(moved -> moved + NOTICE.toMillis() / 2).orElse(sent.endMillis());
        Long first = calm.getOrDefault(sender, new TreeSet<>()).ceiling(from + CALM.toMillis());
        return first != null && first < sent.returnMillis() && !hasLeakedAway(otherThan(sender), pledge);
    }
}
