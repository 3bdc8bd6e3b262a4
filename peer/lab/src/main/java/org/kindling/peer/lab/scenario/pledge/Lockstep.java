package org.kindling.peer.lab.scenario.pledge;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;

/** Keeps the simulations of several ledgers at the same time, and does the work between them once a tick. */
public final class Lockstep {

    /** A ledger that has to catch up more than this is switched off meanwhile. Rationale: weeks are expensive. */
    private static final Duration RUNNING_MAX = Duration.ofHours(1);

    private final Duration tick;
    private final LabMail mail;
    private final List<SimulatedLedger> ledgers = new ArrayList<>();
    private final List<Runnable> duties = new ArrayList<>();
    private boolean isBusy;

    public Lockstep(Duration tick, LabMail mail) {
        this.tick = tick;
        this.mail = mail;
    }

    public LabMail mail() {
        return mail;
    }

    public SimulatedLedger add(Simulation simulation) {
        SimulatedLedger ledger = new SimulatedLedger(simulation, mail);
        ledgers.add(ledger);
        return ledger;
    }

    public void everyTick(Runnable duty) {
        duties.add(duty);
    }

    /** Lets the others follow when other code runs this simulation. */
    public void follow(Simulation leader) {
        leader.addListener(new StepListener() {
            private boolean isScheduled;

            @Override
            public void stepped(ObservedStep step) {
                schedule();
            }

            private void schedule() {
                if (!isScheduled) {
                    isScheduled = true;
                    leader.after(tick, this::lead);
                }
            }

            private void lead() {
                isScheduled = false;
                if (!isBusy) {
                    advanceTo(leader.elapsed());
                }
                if (leader.living().stream().anyMatch(peer -> !peer.isSuspended())) {
                    schedule();
                }
            }
        });
    }

    /** Brings all ledgers to the time of the latest one. */
    public void align() {
        advanceTo(elapsed());
    }

    public void run(Duration time) {
        await(() -> false, time);
    }

    /** Returns whether the condition held within the limit. */
    public boolean await(BooleanSupplier condition, Duration limit) {
        Duration end = elapsed().plus(limit);
        while (!condition.getAsBoolean()) {
            if (elapsed().compareTo(end) >= 0) {
                return false;
            }
            advanceTo(elapsed().plus(tick));
        }
        return true;
    }

    public Duration elapsed() {
        return ledgers.stream()
                .map(ledger -> ledger.simulation().elapsed())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private void advanceTo(Duration time) {
        isBusy = true;
        for (SimulatedLedger ledger : ledgers) {
            Simulation simulation = ledger.simulation();
            List<LabPeer> off =
                    time.minus(simulation.elapsed()).compareTo(RUNNING_MAX) > 0 ? ledger.running() : List.of();
            off.forEach(simulation::shutDown);
            if (time.compareTo(simulation.elapsed()) > 0) {
                simulation.run(time.minus(simulation.elapsed()));
            }
            off.forEach(simulation::start);
        }
        duties.forEach(Runnable::run);
        ledgers.forEach(SimulatedLedger::tick);
        mail.runTo(time);
        isBusy = false;
    }
}
