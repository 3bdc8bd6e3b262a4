package org.kindling.peer.core.chain.payload.pledge;

import static org.kindling.peer.core.chain.payload.pledge.ActRule.unless;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredJournal;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Evidence;
import org.kindling.protocol.proof.JournalPage;

/** The treasury opens a partnership. Rationale: it risks the limit, and administrators cannot spend its units. */
record OpenRule(PledgeAct.Open act) implements ActRule {
    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        return unless(state.treasury().isPresent(), Fault.NO_TREASURY)
                .or(() -> unless(state.isTreasury(context.sender()), Fault.PLEDGE_OF_OTHERS))
                .or(() -> unless(
                        state.partner(act.pledge()).status().stage() == Partnership.Stage.UNKNOWN, Fault.PLEDGE_EXISTS))
                .or(() -> otherFault(context.spec()))
                .or(() -> unless(
                        act.role() == Partnership.Role.CHILD ? isUnused(state, context) : !state.isChild(),
                        Fault.CHILD_LEDGER))
                .or(() -> unless(
                        !Evidence.isChecked(act.evidence()) || canCheck(state, context.spec()), Fault.CHECKED_CHILD));
    }

    /** A signature must count in one ledger only. */
    private boolean canCheck(StateView state, NetworkSpec own) {
        return switch (act.role()) {
            case PARTNER -> false;
            case PARENT ->
                other().rules().rulesId() == JournalPage.RULES_ID
                        && !other().network().equals(own.id())
                        && own.inheritance().stream()
                                .noneMatch(origin -> origin.network().equals(other().network()))
                        && state.number(StoredJournal.networkEntry(other().network())) == 0;
            case CHILD ->
                own.rulesId() == JournalPage.RULES_ID
                        && own.feePerKibMin().isZero()
                        && !state.hasKeyChanges()
                        && state.orders() == 0;
        };
    }

    private Charter other() {
        return introduction().flatMap(Evidence::charter).orElseThrow();
    }

    private Optional<Evidence> introduction() {
        return Evidence.decode(act.evidence()).filter(Evidence::isIntroduction);
    }

    private Optional<Fault> otherFault(NetworkSpec own) {
        Optional<Charter> other = introduction().flatMap(Evidence::charter);
        Hash fingerprint = Charter.of(own).fingerprint();
        boolean areNamed = act.terms().roleOf(fingerprint).equals(Optional.of(act.role()))
                && other.map(Charter::fingerprint)
                        .filter(theirs -> !theirs.equals(fingerprint))
                        .flatMap(act.terms()::roleOf)
                        .isPresent();
        return unless(areNamed, Fault.CLAIM_UNPROVEN)
                .or(() -> unless(other.orElseThrow().rules().unit().equals(own.unit()), Fault.OTHER_UNIT));
    }

    /** Whether the limit is all units that this ledger will ever have outside its stakes. */
    private boolean isUnused(StateView state, RuleContext context) {
        NetworkSpec spec = context.spec();
        return state.pledges() == 0
                && state.debts() == 0
                && spec.inheritance().isEmpty()
                && spec.blockReward().isZero()
                && spec.voting().staking().voteReward().isZero()
                && spec.genesisSupply().equals(spec.voting().stake().plus(act.deposit()));
    }

    @Override
    public void apply(StateEditor state, RuleContext context) {
        state.editPartner(act.pledge())
                .open(act, Evidence.anchor(introduction().orElseThrow().trust()));
        if (Evidence.isChecked(act.evidence())) {
            state.editPartner(act.pledge()).check(other().network());
        }
    }
}
