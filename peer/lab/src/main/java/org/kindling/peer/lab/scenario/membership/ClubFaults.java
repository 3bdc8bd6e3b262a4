package org.kindling.peer.lab.scenario.membership;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabDisk;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.membership.Credential;
import org.kindling.protocol.membership.Grant;

/** Injects the faults of a club, and ends them. */
final class ClubFaults {
    private static final int MACHINES_MAX = 16;
    private static final int CUT_OFF_SLOTS = 4;
    private static final int CLOCK_SECONDS_MAX = 30;

    private final LabClub club;
    private final Simulation simulation;
    private final Map<LabPeer, LabDisk.Backup> backups = new LinkedHashMap<>();
    private final Set<LabPeer> wrongClocks = new LinkedHashSet<>();
    private boolean isSplit;
    private boolean isDiskReplaced;

    ClubFaults(LabClub club) {
        this.club = club;
        this.simulation = club.simulation();
    }

    /** Whether all machines run with right clocks and can reach each other. */
    boolean areOver() {
        return !isSplit && wrongClocks.isEmpty() && stopped().isEmpty();
    }

    boolean areOnlyStops() {
        return !isSplit && wrongClocks.isEmpty() && !isDiskReplaced;
    }

    void inject(ClubStep step) {
        Optional<LabPeer> running = step.target(simulation.living());
        switch (step.kind()) {
            case STRANGER -> running.ifPresent(door -> startStranger(door, step.place() % 2 == 0));
            case STOP -> running.ifPresent(machine -> stop(machine, "stops"));
            case START -> step.target(stopped()).ifPresent(this::start);
            case RESTART -> running.ifPresent(machine -> restart(machine, "restarts", () -> {}));
            case LOSE_DISK ->
                replaceDisk(
                        step,
                        simulation.living(),
                        "loses its disk",
                        machine -> machine.disk().lose());
            case RESTORE_BACKUP -> restoreBackup(step);
            case SET_CLOCK ->
                running.ifPresent(
                        machine -> setClock(machine, step.place() % (2 * CLOCK_SECONDS_MAX) - CLOCK_SECONDS_MAX));
            case SPLIT -> split(step);
            case CUT_OFF -> running.ifPresent(this::cutOff);
            case HEAL -> end();
            default -> throw new IllegalArgumentException(step.kind() + " is no fault");
        }
        step.place(simulation.living())
                .ifPresent(
                        machine -> backups.putIfAbsent(machine, machine.disk().backup()));
    }

    void end() {
        club.run().note("all faults end");
        simulation.network().heal();
        isSplit = false;
        for (LabPeer machine : wrongClocks) {
            if (machine.isAlive()) {
                simulation.crash(machine);
            }
            machine.setClockAhead(Duration.ZERO);
        }
        wrongClocks.clear();
        stopped().forEach(simulation::start);
    }

    private List<LabPeer> stopped() {
        return club.machines().stream().filter(machine -> !machine.isAlive()).toList();
    }

    private void stop(LabPeer machine, String event) {
        club.run().note(machine + " " + event);
        simulation.crash(machine);
    }

    private void start(LabPeer machine) {
        club.run().note(machine + " starts");
        simulation.start(machine);
    }

    private void restart(LabPeer machine, String event, Runnable meanwhile) {
        stop(machine, event);
        meanwhile.run();
        simulation.start(machine);
    }

    private void setClock(LabPeer machine, int seconds) {
        wrongClocks.add(machine);
        restart(
                machine,
                "has its clock " + seconds + " s ahead",
                () -> machine.setClockAhead(Duration.ofSeconds(seconds)));
    }

    /** The bits of the step say on which side each machine is, also those that start later. */
    private void split(ClubStep step) {
        long sides = (long) step.target() * step.place() + step.target();
        simulation.network().heal();
        simulation.network().split(index -> (int) (sides >> index) & 1);
        isSplit = true;
        club.run()
                .note("a split cuts off "
                        + club.machines().stream()
                                .filter(machine -> (sides >> machine.index() & 1) == 1)
                                .toList());
    }

    private void cutOff(LabPeer machine) {
        simulation.network().heal();
        simulation.network().split(index -> index == machine.index() ? 1 : 0);
        isSplit = true;
        KeyPair sender = machine.plan().key();
        long nonce = LabClub.view(machine).nextNonce(Address.of(sender.publicKey()));
        club.submissions().write(machine, sender, nonce, ClubSubmissions.MANY_RECORDS);
        simulation.run(Slots.of(CUT_OFF_SLOTS));
        restart(machine, "is cut off, accepts many records and restarts", () -> {});
    }

    private void restoreBackup(ClubStep step) {
        List<LabPeer> saved =
                simulation.living().stream().filter(backups::containsKey).toList();
        replaceDisk(
                step,
                saved,
                "restores a backup",
                machine -> machine.disk().restore(Objects.requireNonNull(backups.remove(machine))));
    }

    /**
     * Only one disk at a time is replaced, and not that of the only validator. Rationale: otherwise an operator has to
     * confirm that no later blocks exist.
     */
    private void replaceDisk(ClubStep step, List<LabPeer> candidates, String event, Consumer<LabPeer> replacement) {
        boolean isSafe = areOver()
                && club.machines().stream()
                        .map(LabClub::view)
                        .allMatch(view -> view.ownValidator().historyWait() == PeerView.HistoryWait.NONE);
        step.target(candidates)
                .filter(machine -> isSafe && !mayDecideAlone(machine))
                .ifPresent(machine -> {
                    isDiskReplaced = true;
                    restart(machine, event, () -> replacement.accept(machine));
                });
    }

    private static boolean mayDecideAlone(LabPeer machine) {
        PeerView view = LabClub.view(machine);
        PublicKey own = machine.plan().validator().publicKey();
        return view.presence(own).isValidator()
                && (view.turnout(1).validators() == 1
                        || view.forecast(own, Optional.empty()).validators().isEmpty());
    }

    /** It knows the secret. A forged credential is that of the door, with more uses. */
    private void startStranger(LabPeer door, boolean isForging) {
        if (club.machines().size() < MACHINES_MAX) {
            LabPeer stranger = club.start(
                    door,
                    key -> door.plan().credential().filter(any -> isForging).map(ClubFaults::altered));
            club.run().note(stranger + " starts with " + (isForging ? "a forged" : "no") + " credential");
        }
    }

    private static Credential altered(Credential real) {
        Grant.Content was = real.grant().content();
        Grant.Content content =
                new Grant.Content(was.network(), was.invitation(), was.role(), Grant.USES_MAX, was.last(), was.name());
        return new Credential(new Grant(content, real.grant().approvals()), real.use());
    }
}
