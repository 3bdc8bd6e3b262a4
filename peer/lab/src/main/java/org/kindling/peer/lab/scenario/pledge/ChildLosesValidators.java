package org.kindling.peer.lab.scenario.pledge;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.club.exit.ExitPlan;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.membership.MemberRole;

/** The last peer of the child is a member's, which has the only copy that is left. */
public final class ChildLosesValidators extends Scenario {
    private static final int ACCOUNTS = 1_000;
    private static final int STRANGER_ONE_IN = 10;
    private static final int CHANGED_ONE_IN = 13;
    private static final int JOINS_AT_ONCE = 50;
    private static final int ACTIVE = 20;
    private static final int UNITS_MAX = 10_000;
    private static final Duration NOTICE = Duration.ofSeconds(40);
    private static final Duration SILENCE = Duration.ofMinutes(1);
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    public ChildLosesValidators() {
        super(
                "child-loses-validators",
                3,
                "A child ledger with 1,000 accounts loses all validators while payments are under way, and a member"
                        + " offers an old state; the parent repays each account its last final balance, once.");
    }

    @Override
    public void execute(ScenarioRun run) {
        new Family(run).execute();
    }

    private static final class Family {
        private final ScenarioRun run;
        private final Lockstep lockstep = new Lockstep(RunningClub.SLOT.dividedBy(2), LabMail.reliable());
        private final SplittableRandom random;
        private final RunningClub parent;
        private final RunningClub child;
        private final List<KeyPair> people = new ArrayList<>();
        private final Map<PublicKey, KeyPair> keys = new HashMap<>();

        /** Where the accounts that must sign want their units. */
        private final Map<PublicKey, Address> payees = new LinkedHashMap<>();

        private int payments;

        Family(ScenarioRun run) {
            this.run = run;
            this.random = run.simulation().random().stream("accounts");
            this.parent = new RunningClub(run, lockstep, 0, 2, 2);
            this.child = new RunningClub(run, lockstep, 1, run.founders() - 1, run.founders());
        }

        void execute() {
            lockstep.run(RunningClub.SLOT.multipliedBy(10));
            Pledge pledge = open(parent, child, Partnership.Role.PARENT);
            open(child, parent, Partnership.Role.CHILD);
            await(() -> parent.side(pledge).stage() == Partnership.Stage.OPEN, "the partnership does not open");
            populate(pledge);
            trade(pledge);
            await(() -> parent.side(pledge).underWay() + child.side(pledge).underWay() == 0, "payments do not arrive");
            byte[] old = loseValidators(pledge);
            Map<Address, Long> due = due(pledge);
            choose(pledge);
            end(pledge, old);
            await(() -> parent.side(pledge).stage() == Partnership.Stage.ENDED, "the pledge does not become empty");
            await(parent::rests, "the last exit does not become final");
            due.forEach((payee, units) -> run.expect(
                    parent.view().account(payee).balance().units() == units,
                    payee + " is not repaid its last final balance"));
            List<PledgeAct> exits = SimulatedLedger.finalBlocks(parent.peer()).stream()
                    .flatMap(PledgeTrace::acts)
                    .filter(PledgeAct.Exit.class::isInstance)
                    .toList();
            run.measure("exitClaims", exits.size());
            long repaid =
                    exits.stream().mapToLong(exit -> exit.payouts().size()).sum();
            run.expect(repaid == ACCOUNTS, repaid + " accounts are repaid");
            parent.reportTo(run);
            child.reportTo(run);
        }

        private static Pledge open(RunningClub own, RunningClub other, Partnership.Role role) {
            return own.open(
                    other,
                    RunningClub.UNITS,
                    NOTICE,
                    text -> text.accept(own.charter(), "other", role, SILENCE.toMillis()));
        }

        private KeyPair key(String name) {
            KeyPair key = LabClub.key(name);
            keys.put(key.publicKey(), key);
            return key;
        }

        private static Address address(KeyPair key) {
            return Address.of(key.publicKey());
        }

        /** The first accounts trade with the parent, and are members with their first keys. */
        private void populate(Pledge pledge) {
            Invitation invitation = LabClub.invitation(
                    parent.view().spec(), key("invitation"), MemberRole.MEMBER, ACCOUNTS, List.of(parent.treasury()));
            for (int i = 0; i < ACCOUNTS; i++) {
                KeyPair person = key("person " + i);
                boolean isStranger = i >= ACTIVE && i % STRANGER_ONE_IN == 0;
                boolean changesKeys = i >= ACTIVE && i % CHANGED_ONE_IN == 0;
                people.add(person);
                List.of(parent, child).forEach(club -> club.run().watch(address(person)));
                if (!isStranger) {
                    parent.send(person, new Payload.Join(invitation.credentialOf(person.publicKey())));
                }
                if (changesKeys) {
                    List<PublicKey> signers = IntStream.range(0, 1 + i % 3)
                            .mapToObj(any -> key("signer " + keys.size()).publicKey())
                            .sorted()
                            .toList();
                    Signers next = new Signers(Math.min(2, signers.size()), signers);
                    child.send(person, new PayloadV2.SetKeys(new AccountKeys(next, 0)));
                }
                if (i % JOINS_AT_ONCE == 0) {
                    lockstep.run(RunningClub.SLOT.multipliedBy(3));
                }
                if (isStranger || changesKeys) {
                    payees.put(person.publicKey(), address(key("payee " + i)));
                    parent.run().watch(payeeOf(person));
                }
            }
            List<Payment> shares = people.stream()
                    .map(person -> new Payment(address(person), Amount.of(random.nextInt(UNITS_MAX / 2, UNITS_MAX))))
                    .toList();
            long units =
                    shares.stream().mapToLong(share -> share.amount().units()).sum();
            parent.pay(parent.treasury(), pledge, address(child.treasury()), units, "");
            parent.send(parent.treasury(), new Payload.Transfer(shares.subList(0, ACTIVE), Optional.empty()));
            await(() -> child.side(pledge).received() == units, "the first deposit does not arrive");
            for (int from = 0; from < ACCOUNTS; from += Payload.Transfer.PAYMENTS_MAX) {
                List<Payment> some = shares.subList(from, Math.min(ACCOUNTS, from + Payload.Transfer.PAYMENTS_MAX));
                child.send(child.treasury(), new Payload.Transfer(some, Optional.empty()));
            }
            settle();
        }

        private Address payeeOf(KeyPair person) {
            return payees.getOrDefault(person.publicKey(), address(person));
        }

        /** The accounts that must sign give their choices to the last peer. */
        private void choose(Pledge pledge) {
            payees.forEach((account, payee) -> child.ledger()
                    .choose(
                            pledge,
                            child.view()::account,
                            account,
                            payee,
                            key -> Objects.requireNonNull(keys.get(key))));
        }

        private void trade(Pledge pledge) {
            for (KeyPair person : people.subList(0, ACTIVE)) {
                for (RunningClub club : List.of(parent, child)) {
                    club.pay(person, pledge, address(person), 1L + random.nextInt(UNITS_MAX / 20), "No. " + payments++);
                }
            }
            lockstep.run(RunningClub.SLOT);
        }

        /** The parent does not learn of these payments. */
        private void payInside() {
            for (KeyPair payer : people.subList(0, ACTIVE)) {
                Address payee = address(people.get(random.nextInt(ACTIVE, ACCOUNTS)));
                child.send(payer, Payload.Transfer.to(payee, Amount.of(1L + random.nextInt(UNITS_MAX / 20))));
            }
            settle();
        }

        /**
         * Some deposits have arrived without a confirmation, and others never do; some withdrawals are not final.
         *
         * @return a letter from before the last payments
         */
        private byte[] loseValidators(Pledge pledge) {
            long received = child.side(pledge).received();
            trade(pledge);
            await(() -> child.side(pledge).received() > received, "deposits do not arrive");
            lockstep.mail().setCut(true);
            settle();
            List<byte[]> old = new ArrayList<>();
            child.ledger().letter(child.peer(), pledge, old::add);
            trade(pledge);
            payInside();
            trade(pledge);
            child.ledger().running().stream()
                    .limit(run.founders() - 1)
                    .forEach(child.run().simulation()::crash);
            lockstep.run(RunningClub.SLOT.multipliedBy(10));
            return old.get(0);
        }

        /** What each payee must have in the parent, from the final blocks of the child. */
        private Map<Address, Long> due(Pledge pledge) {
            List<Block> blocks = SimulatedLedger.finalBlocks(child.peer());
            LedgerAudit last = new LedgerAudit(child.view().spec(), List.of());
            last.read(child.view(), Height.of(blocks.size()));
            PledgeTrace inner = new PledgeTrace(pledge, blocks);
            PledgeTrace outer = new PledgeTrace(pledge, SimulatedLedger.finalBlocks(parent.peer()));
            Map<Address, Long> due = new LinkedHashMap<>();
            for (KeyPair person : people) {
                due.put(
                        address(person),
                        parent.view().account(address(person)).balance().units());
                due.merge(payeeOf(person), last.balance(address(person)), Long::sum);
            }
            outer.missing(inner)
                    .forEach(deposit ->
                            due.merge(deposit.payer(), deposit.amount().units(), Long::sum));
            inner.missing(outer)
                    .forEach(out -> due.merge(out.payee(), out.amount().units(), Long::sum));
            run.expect(!outer.missing(inner).isEmpty() && !inner.missing(outer).isEmpty(), "nothing is under way");
            return due;
        }

        /** A member ends it, at first too early. Its old state begins the notice, and the last one comes late. */
        private void end(Pledge pledge, byte[] old) {
            KeyPair member = people.get(0);
            run.expect(endByMember(pledge).isEmpty(), "the plan lets a member end a child before its silence");
            SimulatedLedger.send(parent.peer(), member, Payload.Pledging.of(new PledgeAct.End(pledge)));
            lockstep.run(SILENCE);
            run.expect(!parent.side(pledge).status().hasEnded(), "a member ends a child before its silence");
            endByMember(pledge).forEach(end -> parent.send(member, end));
            await(() -> parent.side(pledge).status().hasEnded(), "a member cannot end a silent child");
            parent.ledger().offer(parent.peer(), old, /* isOperator= */ true, answer -> {});
            await(() -> parent.side(pledge).dueMillis() > 0, "the old state begins no notice");
            Hash offered = parent.side(pledge).root();
            lockstep.run(NOTICE.dividedBy(4));
            lockstep.mail().setCut(false);
            await(() -> !parent.side(pledge).root().equals(offered), "the last state does not replace the old one");
            parent.ledger().offer(parent.peer(), old, /* isOperator= */ true, answer -> {});
        }

        private List<Payload> endByMember(Pledge pledge) {
            PartnerAnswer known = parent.ledger().other(parent.peer(), pledge).orElseThrow();
            Instant now = Instant.ofEpochMilli(parent.peer().clockMillis());
            return ExitPlan.end(pledge, known.endsByAnyone(), /* isAdmin= */ false, now)
                    .payloads();
        }

        private void settle() {
            lockstep.run(RunningClub.SLOT.multipliedBy(2));
            await(() -> parent.rests() && child.rests(), "a ledger does not come to rest");
        }

        private void await(BooleanSupplier condition, String otherwise) {
            run.expect(lockstep.await(condition, PATIENCE), otherwise);
        }
    }
}
