package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.core.chain.StateReplay;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.peer.lab.scenario.pledge.Lockstep;
import org.kindling.peer.lab.scenario.pledge.LyingValidators;
import org.kindling.peer.lab.scenario.pledge.PledgeTrace;
import org.kindling.peer.lab.scenario.pledge.SimulatedLedger;
import org.kindling.peer.lab.scenario.rules.LabTreasurer;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.peer.lab.scenario.rules.Powers;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;

/** A small club as one of two ledgers. It may lie, lose its validators, or move to a fork. */
final class ClubLedger {

    private final HistoryRun run;
    private final SmallClub club;
    private final Lockstep lockstep;
    private final SimulatedLedger ledger;
    private final Set<Address> watched = new HashSet<>();
    private Optional<ForkCheck.Forked> fork = Optional.empty();
    private boolean isGone;
    private boolean hasLied;

    ClubLedger(HistoryRun run, Lockstep lockstep) {
        this.run = run;
        this.club = run.club();
        this.lockstep = lockstep;
        this.ledger = lockstep.add(club.simulation());
        lockstep.follow(club.simulation());
    }

    SimulatedLedger ledger() {
        return ledger;
    }

    SmallClub club() {
        return club;
    }

    boolean isChild() {
        return club.founding().kind().isChild();
    }

    boolean isGone() {
        return isGone;
    }

    /** Whether the first network goes on. */
    boolean isOriginal() {
        return !isGone && fork.isEmpty();
    }

    /** When it has moved to a fork, Unix time. */
    Optional<Long> movedMillis() {
        return fork.map(forked -> forked.peer().plan().spec().genesisTimeMillis());
    }

    /** Whether nothing hinders it now. */
    boolean isSound() {
        return fork.isPresent()
                || !isGone
                        && club.isWhole()
                        && club.running().stream()
                                .allMatch(machine -> !club.hasWrongClock(machine)
                                        && !view(machine).finality().isStalled()
                                        && view(machine).remedies().isEmpty());
    }

    /** Whether its present chain has all that its validators have ever signed as final. */
    boolean isTrue() {
        int kept = fork.map(forked -> forked.inherited().size()).orElseGet(() -> blocks().size());
        return !hasLied && !run.finals().hasDiverged() && kept >= run.finals().greatestHeight();
    }

    /** Counts the units at this address, too. */
    void watch(Address pledge) {
        if (watched.add(pledge)) {
            club.watch(pledge);
        }
    }

    /** The running peer with the most final blocks. */
    Optional<LabPeer> best() {
        return ledger.running().stream()
                .max(Comparator.comparing(peer -> view(peer).finality().lastHeight()));
    }

    /** Where commands are given: at this machine or the next that runs, unless the first network has ended. */
    Optional<LabPeer> place(int machine) {
        return club.from(machine).stream()
                .filter(peer -> isOriginal() && ledger.running().contains(peer))
                .findFirst();
    }

    LabTreasurer office(LabPeer at) {
        return run.books().at(at);
    }

    /** Sends as an administrator, also in a fork. */
    void administer(LabPeer at, Payload payload) {
        if (fork.isPresent()) {
            SimulatedLedger.send(at, ForkCheck.ADMINISTRATOR, payload);
        } else if (payload.isFree()) {
            office(at).sendAlone(Founding.FOUNDER, payload);
        } else {
            office(at).send(senderOf(at, payload), payload);
        }
    }

    /** The founder's account is the treasury. While that lacks signers, the payer of a tab or a member steps in. */
    private PublicKey senderOf(LabPeer at, Payload payload) {
        PublicKey founder = Founding.FOUNDER.publicKey();
        Powers powers = club.audit(at).powers();
        return powers.suffice(powers.able(founder), founder)
                ? founder
                : Payloads.pledgeAct(payload)
                        .flatMap(PledgeAct::tabConcerned)
                        .map(Tab::payer)
                        .orElse(Founding.EVE.publicKey());
    }

    /** The final blocks, with those before a fork. */
    List<Block> blocks() {
        return Stream.concat(
                        fork.stream().flatMap(forked -> forked.inherited().stream()),
                        best().stream().flatMap(peer -> SimulatedLedger.finalBlocks(peer).stream()))
                .toList();
    }

    // ------------------------------------------------------------------ events

    void suffer(ClubEvent event) {
        if (isOriginal()) {
            run.perform(event);
        }
    }

    /** Changes to the latest version of the rules, with another length of rests. */
    void upgrade(LabPeer at) {
        run.commands().upgrade(at, isSound());
    }

    LyingValidators lie(SplittableRandom random) {
        hasLied = true;
        return new LyingValidators(
                club.simulation().peers().stream()
                        .map(machine -> machine.plan().validator())
                        .toList(),
                Founding.EVE,
                random);
    }

    /** Only the last machine is left, which is a member's unless that was appointed. */
    void vanish() {
        if (isOriginal()) {
            isGone = true;
            club.count("ledger-vanished");
            club.machines().forEach(club::lose);
        }
    }

    /** The club switches off its network, and goes on in a fork. */
    void move() {
        if (isOriginal() && !isChild()) {
            fork = best().flatMap(at -> ForkCheck.run(club, at));
            fork.ifPresent(forked -> {
                club.note("the club moves to its fork");
                club.count("moved-to-fork");
                ledger.moveTo(forked.peer().simulation());
                lockstep.align();
            });
        }
    }

    /** Each account of this child signs for a member of the parent, with its keys in the state that has this root. */
    void choose(Pledge pledge, Hash root) {
        StateReplay replay = StateReplay.atGenesis(club.spec());
        if (blocks().stream()
                .anyMatch(block ->
                        replay.apply(block) && block.header().stateRoot().equals(root))) {
            Address payee = Founding.addressOf(Founding.EVE);
            club.people()
                    .forEach(key ->
                            ledger.choose(pledge, replay.accounts(), key.publicKey(), payee, run.books()::keyOf));
        }
    }

    /** All outages end, and the operator follows the advice, also that to fork. */
    void recover() {
        if (isOriginal()) {
            run.recover();
        }
        if (run.hasForked() && isChild()) {
            isGone = true;
        } else if (run.hasForked()) {
            move();
        }
        if (!isOriginal()) {
            lockstep.align();
            lockstep.run(Founding.SLOT);
            ledger.running().stream()
                    .filter(machine -> LabClub.view(machine).unconfirmedTimeMillis() != 0)
                    .forEach(machine -> ledger.simulation()
                            .instruct(machine, new Instruction.ConfirmTime(OptionalLong.of(machine.clockMillis()))));
        }
        if (isGone) {
            club.heal();
            club.running().stream()
                    .filter(club::hasWrongClock)
                    .forEach(machine -> club.setClock(machine, Duration.ZERO));
        }
        lockstep.align();
    }

    // ------------------------------------------------------------------ results

    /** Its own books after the block at this height. */
    LedgerAudit auditUpTo(Height height) {
        LedgerAudit audit = new LedgerAudit(club.spec(), club.simulation().peers());
        best().ifPresent(peer -> audit.read(view(peer), height));
        return audit;
    }

    void audit() {
        LedgerAudit audit = fork.map(ForkCheck.Forked::audit).orElseGet(() -> auditUpTo(Height.GENESIS));
        best().ifPresent(peer ->
                audit.findings(view(peer)).forEach(finding -> club.fail(ClubProperty.PLEDGES, finding)));
        blocks().stream().flatMap(PledgeTrace::acts).forEach(act -> club.count("act-" + act.word()));
    }
}
