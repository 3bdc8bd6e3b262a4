package org.kindling.peer.core.chain.payload.books;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Signers;

/** One signer of a member's account acts on requests: alone where that gives nothing away, otherwise by a vote. */
public record CosignRule(Payload.Cosign payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.BOOKS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        PublicKey account = payload.account();
        // It needs no fee, so it is only for accounts that administrators have admitted.
        if (state.member(account).role().isEmpty() && !state.isTreasury(account)) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        Optional<Signers> signers = signers(state).filter(all -> all.keys().contains(context.sender()));
        if (signers.isEmpty() || (isReplaced(state, context.sender()) && !state.isTreasury(account))) {
            return Optional.of(Fault.WRONG_SIGNERS);
        }
        if (state.isBarred(context.sender(), account)) {
            return Optional.of(state.isReplaced(context.sender()) ? Fault.KEY_REPLACED : Fault.SIGNER_REMOVED);
        }
        return payload.answer()
                .map(answer -> answerFault(state, answer, context.sender(), signers.get()))
                .orElseGet(() -> payload.requests().stream()
                        .flatMap(request -> AskRule.newRequestFault(state, request).stream())
                        .findFirst());
    }

    /**
     * Such a key would use up the nonces and the quota of an account that it has lost. Where places do not follow
     * the keys, the treasury must go on paying until it has new signers.
     */
    private static boolean isReplaced(StateView state, PublicKey sender) {
        return state.keys(Address.of(sender))
                .filter(status -> !status.keys().signers().keys().contains(sender))
                .isPresent();
    }

    private Optional<Signers> signers(StateView state) {
        return state.keys(Address.of(payload.account()))
                .map(status -> status.keys().signers());
    }

    private Optional<Fault> answerFault(StateView state, Payload.Answer answer, PublicKey signer, Signers signers) {
        Request request = answer.request();
        Optional<Fault> fault = new AnswerRule(answer).fault(state, payload.account(), isVote(answer));
        if (fault.isPresent()) {
            return fault;
        }
        if (!isVote(answer)) {
            boolean waivesArrears = answer.action() == Payload.Answer.Action.WITHDRAW
                    && state.progress(request).isCollectable();
            return waivesArrears ? Optional.of(Fault.WRONG_SIGNERS) : Optional.empty();
        }
        List<PublicKey> earlier = state.cosigners(request);
        // After a change of the keys, the earlier votes may be enough; a repeated one then completes them.
        boolean completes = earlier.size() + (earlier.contains(signer) ? 0 : 1) >= signers.needed();
        if (!completes) {
            return earlier.contains(signer) ? Optional.of(Fault.ALREADY_BOOKED) : Optional.empty();
        }
        return answer.units().units() <= state.funds(request.payer())
                ? Optional.empty()
                : Optional.of(Fault.BALANCE_TOO_LOW);
    }

    private static boolean isVote(Payload.Answer answer) {
        return answer.action() == Payload.Answer.Action.ACCEPT;
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        Optional<Payload.Answer> answer = payload.answer();
        if (answer.isEmpty()) {
            payload.requests().forEach(state::open);
        } else if (isVote(answer.get())) {
            vote(state, answer.get().request(), context.sender());
        } else {
            new AnswerRule(answer.get()).apply(state, stakes, context);
        }
    }

    private void vote(StateEditor state, Request request, PublicKey signer) {
        state.cosign(request, signer);
        if (state.cosigners(request).size() >= signers(state).orElseThrow().needed()) {
            state.agree(request);
        } else {
            state.open(request);
        }
    }
}
