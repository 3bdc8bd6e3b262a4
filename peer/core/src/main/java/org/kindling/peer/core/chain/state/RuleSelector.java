package org.kindling.peer.core.chain.state;

import java.util.Optional;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.account.InheritRule;
import org.kindling.peer.core.chain.payload.account.InscriptionRule;
import org.kindling.peer.core.chain.payload.account.NotarisationRule;
import org.kindling.peer.core.chain.payload.account.RecoverKeysRule;
import org.kindling.peer.core.chain.payload.account.SetKeysRule;
import org.kindling.peer.core.chain.payload.account.TransferRule;
import org.kindling.peer.core.chain.payload.books.AnswerRule;
import org.kindling.peer.core.chain.payload.books.AskRule;
import org.kindling.peer.core.chain.payload.books.BookingRule;
import org.kindling.peer.core.chain.payload.books.CollectRule;
import org.kindling.peer.core.chain.payload.books.ConfigureRule;
import org.kindling.peer.core.chain.payload.books.CosignRule;
import org.kindling.peer.core.chain.payload.member.ChangeMemberRule;
import org.kindling.peer.core.chain.payload.member.JoinRule;
import org.kindling.peer.core.chain.payload.member.RenameRule;
import org.kindling.peer.core.chain.payload.member.RenewSecretRule;
import org.kindling.peer.core.chain.payload.pledge.PledgingRule;
import org.kindling.peer.core.chain.payload.validator.ExclusionRule;
import org.kindling.peer.core.chain.payload.validator.ReadyRule;
import org.kindling.peer.core.chain.payload.validator.StakeRule;
import org.kindling.peer.core.chain.payload.validator.UnstakeRule;
import org.kindling.peer.core.chain.payload.validator.WithdrawalRule;
import org.kindling.protocol.internal.PayloadCases;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;

/** The one place that gives each payload its rule. */
final class RuleSelector implements PayloadCases<PayloadRule> {
    private static final RuleSelector RULES = new RuleSelector();

    private RuleSelector() {}

    static PayloadRule of(Transaction transaction) {
        Optional<Transaction> failed = transaction.failed();
        return failed.isPresent()
                ? new FailureRule(failed.get())
                : transaction.body().payload().fold(RULES);
    }

    @Override
    public PayloadRule transfer(Payload.Transfer payload) {
        return new TransferRule(payload);
    }

    @Override
    public PayloadRule inscription(Payload.Inscription payload) {
        return new InscriptionRule(payload);
    }

    @Override
    public PayloadRule notarisation(Payload.Notarisation payload) {
        return new NotarisationRule(payload);
    }

    @Override
    public PayloadRule stake(Payload.Stake payload) {
        return new StakeRule(payload);
    }

    @Override
    public PayloadRule unstake(Payload.Unstake payload) {
        return new UnstakeRule(payload);
    }

    @Override
    public PayloadRule withdrawal(Payload.Withdrawal payload) {
        return new WithdrawalRule(payload);
    }

    @Override
    public PayloadRule goOn(Payload.GoOn payload) {
        return new ExclusionRule(payload);
    }

    @Override
    public PayloadRule join(Payload.Join payload) {
        return new JoinRule(payload);
    }

    @Override
    public PayloadRule changeMember(Payload.ChangeMember payload) {
        return new ChangeMemberRule(payload);
    }

    @Override
    public PayloadRule setKeys(PayloadV2.SetKeys payload) {
        return new SetKeysRule(payload);
    }

    @Override
    public PayloadRule recoverKeys(PayloadV2.RecoverKeys payload) {
        return new RecoverKeysRule(payload);
    }

    @Override
    public PayloadRule ready(PayloadV2.Ready payload) {
        return new ReadyRule(payload);
    }

    @Override
    public PayloadRule renewSecret(PayloadV2.RenewSecret payload) {
        return new RenewSecretRule(payload);
    }

    @Override
    public PayloadRule rename(PayloadV2.Rename payload) {
        return new RenameRule(payload);
    }

    @Override
    public PayloadRule inherit(PayloadV2.Inherit payload) {
        return new InheritRule(payload);
    }

    @Override
    public PayloadRule booking(Payload.Booking payload) {
        return new BookingRule(payload);
    }

    @Override
    public PayloadRule ask(Payload.Ask payload) {
        return new AskRule(payload);
    }

    @Override
    public PayloadRule answer(Payload.Answer payload) {
        return new AnswerRule(payload);
    }

    @Override
    public PayloadRule collect(Payload.Collect payload) {
        return new CollectRule(payload);
    }

    @Override
    public PayloadRule configure(Payload.Configure payload) {
        return new ConfigureRule(payload);
    }

    @Override
    public PayloadRule cosign(Payload.Cosign payload) {
        return new CosignRule(payload);
    }

    @Override
    public PayloadRule pledging(Payload.Pledging payload) {
        return new PledgingRule(payload);
    }
}
