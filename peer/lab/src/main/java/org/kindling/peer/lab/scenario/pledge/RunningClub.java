package org.kindling.peer.lab.scenario.pledge;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.membership.LabClub;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Introduction;
import org.kindling.protocol.proof.JournalPage;

/** A private network of validators, with a treasury and without rewards or fees, as one of a scenario's ledgers. */
final class RunningClub {
    static final Amount UNITS = Amount.of(1_000_000_000);

    /** As {@code kindling init} chooses it. */
    static final Duration SLOT = Duration.ofMillis(500);

    private final ScenarioRun run;
    private final SimulatedLedger ledger;
    private final KeyPair treasury;
    private final Map<PublicKey, Long> nonces = new HashMap<>();

    /**
     * Starts it.
     *
     * @param number different for each ledger of the scenario's run
     * @param validators the first of the peers
     */
    RunningClub(ScenarioRun whole, Lockstep lockstep, int number, int validators, int peers) {
        this(whole, lockstep, number, new Rules(validators, /* isChecked= */ false), peers);
    }

    RunningClub(ScenarioRun whole, Lockstep lockstep, int number, Rules rules, int peers) {
        long seed = whole.simulation().random().stream("ledger", number).nextLong();
        this.run = new ScenarioRun(seed, peers, rules);
        this.ledger = lockstep.add(run.simulation());
        this.treasury = Collections.min(run.participants().operators(), Comparator.comparing(KeyPair::publicKey));
        run.simulation().peers().forEach(run.simulation()::start);
    }

    /** Only the network of a scenario; the outer one runs it. */
    static final class Rules extends Scenario {
        private final int validators;
        private final boolean isChecked;

        Rules(int validators, boolean isChecked) {
            super("ledger", validators, "One of several ledgers.");
            this.validators = validators;
            this.isChecked = isChecked;
        }

        @Override
        public ConsensusSetup consensusSetup(int peers) {
            return new ConsensusSetup(validators, SLOT.toMillis(), Voting.Stall.WAIT).privately();
        }

        @Override
        public NetworkSpec spec(NetworkSpec usual) {
            Voting voting = usual.voting();
            Voting.Staking staking = new Voting.Staking(
                    Amount.of(UNITS.units() / 10), voting.staking().lockedBlocks(), Amount.ZERO);
            return new NetworkSpec(
                            usual.name(),
                            usual.genesisTimeMillis(),
                            usual.addressPrefix(),
                            isChecked ? JournalPage.RULES_ID : usual.rulesId(),
                            usual.rules(),
                            Amount.ZERO,
                            Amount.ZERO,
                            List.of(new NetworkSpec.Allocation(
                                    Address.of(usual.membership().admins().get(0)), UNITS)),
                            new Voting(
                                    voting.slotMillis(),
                                    voting.checkpointSlots(),
                                    voting.stall(),
                                    staking,
                                    voting.founders(),
                                    voting.operators()),
                            usual.membership())
                    .with(new RuleSet(
                            RuleSet.LATEST_VERSION, Duration.ofHours(1).toMillis()));
        }

        @Override
        public void execute(ScenarioRun run) {
            throw new UnsupportedOperationException("it is a part of another scenario");
        }
    }

    ScenarioRun run() {
        return run;
    }

    SimulatedLedger ledger() {
        return ledger;
    }

    /** The first peer that runs. */
    LabPeer peer() {
        return ledger.running().get(0);
    }

    PeerView view() {
        return LabClub.view(peer());
    }

    StoredPartner side(Pledge pledge) {
        return SimulatedLedger.state(peer()).partner(pledge);
    }

    /** Also an administrator. */
    KeyPair treasury() {
        return treasury;
    }

    boolean rests() {
        return ledger.running().stream()
                .allMatch(peer -> LabClub.view(peer).rules().isResting());
    }

    void send(KeyPair key, Payload payload) {
        send(peer(), key, payload);
    }

    /** It must be accepted. Rationale: the next one may follow before the peer has verified this one. */
    void send(LabPeer at, KeyPair key, Payload payload) {
        SimulatedLedger.send(at, key, nonces.merge(key.publicKey(), 1L, Long::sum) - 1, payload);
    }

    void send(KeyPair key, PledgeAct act) {
        send(key, Payload.Pledging.of(act));
    }

    void pay(KeyPair payer, Pledge pledge, Address payee, long units, String reference) {
        Remittance payment = new Remittance(Address.of(payer.publicKey()), "", payee, Amount.of(units), reference);
        send(payer, new PledgeAct.Send(pledge, payment, ""));
    }

    /** Its side of a partnership with the other club. */
    Pledge open(RunningClub other, Amount limit, Duration notice, Function<Introduction, PledgeAct.Open> accept) {
        PledgeAct.Open open = accept.apply(other.ledger.introduction(other.peer(), limit, notice, Hash.ZERO));
        run.watch(open.pledge().address());
        send(treasury, open);
        return open.pledge();
    }

    Charter charter() {
        return Charter.of(view().spec());
    }

    /** Adds its steps to the report of the scenario, and what its audit finds. */
    void reportTo(ScenarioRun whole) {
        List<String> findings = new LedgerAudit(view().spec(), List.of()).findings(view());
        whole.expect(findings.isEmpty(), "the audit finds: " + findings);
        whole.include(run.simulation());
    }
}
