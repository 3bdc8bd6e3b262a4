package org.kindling.peer.lab.scenario.pledge;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.proof.Evidence;

/** All peers are validators of the child; its parent has one of its own. The audit repeats each reported payment. */
public final class CheckedChildIsRobbed extends Scenario {
    private static final Duration NOTICE = Duration.ofSeconds(4);
    private static final Duration SILENCE = Duration.ofSeconds(16);
    private static final int ACCOUNTS = 4;
    private static final int LIES = 16;
    private static final int DEPOSIT = 1_000;

    public CheckedChildIsRobbed() {
        super(
                "checked-child-is-robbed",
                2,
                "All validators of a checked child forge, replay and withhold payments, and then every copy of it is"
                        + " destroyed; each account gets its reported balance, once, and both supplies add up.");
    }

    @Override
    public void execute(ScenarioRun run) {
        new Robbery(run).execute();
    }

    private static final class Robbery {
        private final ScenarioRun run;
        private final Lockstep lockstep = new Lockstep(RunningClub.SLOT, LabMail.reliable());
        private final SplittableRandom random;
        private final RunningClub parent;
        private final RunningClub child;
        private final KeyPair thief = LabClub.key("thief");
        private final List<KeyPair> people = IntStream.range(0, ACCOUNTS)
                .mapToObj(number -> LabClub.key("person " + number))
                .toList();

        Robbery(ScenarioRun run) {
            this.run = run;
            this.random = run.simulation().random().stream("robbery");
            this.parent = new RunningClub(run, lockstep, 0, 1, 1);
            this.child = new RunningClub(
                    run, lockstep, 1, new RunningClub.Rules(run.founders(), /* isChecked= */ true), run.founders());
        }

        void execute() {
            await(() -> parent.rests() && child.rests(), "the ledgers do not start");
            Pledge pledge = open(parent, child, Partnership.Role.PARENT);
            open(child, parent, Partnership.Role.CHILD);
            await(() -> parent.side(pledge).stage() == Partnership.Stage.OPEN, "the child does not open");
            populate(pledge);
            trade(pledge);
            await(() -> parent.side(pledge).journal().taken() == ACCOUNTS, "honest payments are not reported");
            rob(pledge);
            child.reportTo(run);
            child.ledger().running().forEach(child.run().simulation()::crash);
            repay(pledge);
            parent.reportTo(run);
        }

        private static Pledge open(RunningClub own, RunningClub other, Partnership.Role role) {
            return own.open(
                    other,
                    RunningClub.UNITS,
                    NOTICE,
                    text -> Evidence.checked(text.accept(own.charter(), "other", role, SILENCE.toMillis())));
        }

        private static Address address(KeyPair key) {
            return Address.of(key.publicKey());
        }

        private static Address owner(KeyPair key) {
            return new Address(key.publicKey().bytes().slice(0, Address.SIZE));
        }

        /** The parent's treasury has the same key in the child, so that its payments here can be replayed. */
        private void populate(Pledge pledge) {
            for (KeyPair person : people) {
                child.run().watch(address(person));
                parent.run().watch(owner(person));
                parent.pay(parent.treasury(), pledge, address(person), DEPOSIT, "");
            }
            child.run().watch(address(parent.treasury()));
            parent.pay(parent.treasury(), pledge, address(parent.treasury()), DEPOSIT, "");
            parent.send(parent.treasury(), Payload.Transfer.to(owner(people.get(0)), Amount.of(1)));
            await(() -> child.side(pledge).received() > (long) ACCOUNTS * DEPOSIT, "the deposits do not arrive");
        }

        private KeyPair anyone() {
            return people.get(random.nextInt(ACCOUNTS));
        }

        private void trade(Pledge pledge) {
            for (KeyPair payer : people) {
                long units = random.nextLong(1, DEPOSIT / 3);
                if (random.nextInt(4) == 0) {
                    child.pay(payer, pledge, owner(payer), units, "");
                } else {
                    child.send(payer, Payload.Transfer.to(address(anyone()), Amount.of(units)));
                }
            }
        }

        /** From now on the parent hears only lies, and a deposit and a notice never arrive. */
        private void rob(Pledge pledge) {
            lockstep.mail().setCut(true);
            trade(pledge);
            trade(pledge);
            KeyPair early = anyone();
            parent.pay(parent.treasury(), pledge, address(anyone()), DEPOSIT, "");
            SimulatedLedger.leave(parent.peer(), pledge, early, owner(early));
            LyingValidators liars = new LyingValidators(
                    child.ledger().running().stream()
                            .map(peer -> peer.plan().validator())
                            .toList(),
                    thief,
                    random);
            for (int lie = 0; lie < LIES; lie++) {
                lockstep.run(RunningClub.SLOT);
                liars.lie(child.peer(), parent.ledger(), parent.peer(), pledge);
            }
            lockstep.run(RunningClub.SLOT.multipliedBy(3));
            run.measure("paymentsOfLiarsTaken", parent.side(pledge).journal().taken() - ACCOUNTS);
        }

        private long held(Address account) {
            return parent.view().account(account).balance().units();
        }

        private void repay(Pledge pledge) {
            Map<Address, Long> due = new LinkedHashMap<>();
            people.forEach(person -> due.put(
                    owner(person),
                    held(owner(person))
                            + parent.side(pledge).account(address(person)).balance()));
            due.put(address(thief), 0L);
            // Twice, because the early notice may end the child under the first ones.
            for (int round = 0; round < 2; round++) {
                people.forEach(person -> SimulatedLedger.leave(parent.peer(), pledge, person, owner(person)));
                await(() -> parent.side(pledge).status().hasEnded(), "a notice does not end the child");
            }
            await(() -> parent.side(pledge).stage() == Partnership.Stage.ENDED, "the pledge does not become empty");
            due.forEach((payee, units) -> run.expect(held(payee) == units, payee + " has not its reported balance"));
            run.expect(
                    due.keySet().stream().mapToLong(this::held).sum() == (ACCOUNTS + 1L) * DEPOSIT + 1,
                    "the owners have not got all deposits");
        }

        private void await(BooleanSupplier condition, String otherwise) {
            run.expect(lockstep.await(condition, Duration.ofMinutes(3)), otherwise);
        }
    }
}
