package org.kindling.peer.core.validation;

import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.proof.Evidence;

/** Checks the signatures inside an act of a pledge, and that its evidence proves what it states. */
record EvidenceCheck(SignatureRule rule) implements PledgeAct.Cases<Boolean> {
    @Override
    public Boolean openTab(PledgeAct.OpenTab act) {
        return true;
    }

    @Override
    public Boolean notice(PledgeAct.Notice act) {
        return true;
    }

    @Override
    public Boolean settle(PledgeAct.Settle act) {
        return act.cheque().stream()
                .allMatch(cheque -> cheque.isTrulySigned(act.tab().signer(), rule));
    }

    @Override
    public Boolean open(PledgeAct.Open act) {
        return true;
    }

    @Override
    public Boolean locate(PledgeAct.Locate act) {
        return true;
    }

    @Override
    public Boolean send(PledgeAct.Send act) {
        return true;
    }

    @Override
    public Boolean follow(PledgeAct.Follow act) {
        return Evidence.proves(act, rule);
    }

    @Override
    public Boolean report(PledgeAct.Report act) {
        return Evidence.proves(act, rule);
    }

    @Override
    public Boolean end(PledgeAct.End act) {
        return true;
    }

    @Override
    public Boolean giveBack(PledgeAct.Return act) {
        return true;
    }

    @Override
    public Boolean exit(PledgeAct.Exit act) {
        return act.balances().stream().allMatch(each -> each.choice().isTrulySigned(act.pledge(), rule));
    }

    @Override
    public Boolean release(PledgeAct.Release act) {
        return true;
    }

    @Override
    public Boolean leave(PledgeAct.Leave act) {
        return act.choice().isTrulySigned(act.pledge(), rule);
    }

    @Override
    public Boolean withdraw(PledgeAct.Withdraw act) {
        return true;
    }
}
