package org.kindling.peer.core.chain.state;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * Uses up the nonce of a transaction that the state refuses, so that it is never made and the later ones go on.
 *
 * <p>{@link PayloadRules} first judges a failure as a notarisation of its account. So a former key uses up no nonce,
 * and a failure takes no room that its account could not fill anyway. See decision 66.
 */
record FailureRule(Transaction failed) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.FAILURES;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        Transaction failure = context.transaction();
        // Dues may have taken all that a member had.
        boolean isPaid = !failure.body().fee().isLessThan(context.spec().feeMin(failed.sizeBytes()))
                || isAdmitted(state, context.sender())
                || isOfLoneSigner(state, failure);
        if (!isPaid) {
            return Optional.of(Fault.FEE_TOO_LOW);
        }
        return isVoid(state, context) ? Optional.empty() : Optional.of(Fault.NOT_FAILED);
    }

    /** A quota only makes it wait. */
    private boolean isVoid(StateView state, RuleContext context) {
        return Mandates.isExpired(state, failed, context.height())
                || failed.cost().units() > state.funds(context.sender())
                || new PayloadRules(context.spec())
                        .fault(state, failed, context.height())
                        .filter(fault -> fault != Fault.QUOTA_USED_UP)
                        .isPresent();
    }

    /**
     * Whether this is the failure of a free act, which an administrator, or one present signer of a member or of the
     * treasury, sends alone. That key may be unable to sign a notarisation, and its next act must go on.
     */
    static boolean isOfLoneSigner(StateView state, Transaction transaction) {
        if (transaction.failed().isEmpty()) {
            return false;
        }
        TransactionBody act = transaction.failed().get().body();
        PublicKey account = act.payload() instanceof Payload.Cosign vote ? vote.account() : act.sender();
        boolean isSigner = isAdmitted(state, account)
                && state.signers(account).keys().contains(act.sender())
                && state.signers(act.sender()).keys().contains(act.sender())
                && !state.isBarred(act.sender(), account);
        return act.payload().isFree()
                && act.signers().isEmpty()
                && transaction.body().fee().isZero()
                && (isSigner || state.isAdmin(act.sender()));
    }

    private static boolean isAdmitted(StateView state, PublicKey account) {
        return state.member(account).role().isPresent() || state.isTreasury(account);
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        // The nonce is its whole effect.
    }
}
