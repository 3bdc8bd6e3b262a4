package org.kindling.peer.core.chain.payload.treasury;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredCharges;
import org.kindling.peer.core.chain.entry.StoredTakeovers;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.peer.core.chain.payload.books.CosignRule;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Charge;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;

/**
 * An answer to a {@link Charge}, or to a request of the treasury to a kept account. The treasury's signers vote in the
 * payer's place. The payer can pay or decline a closing, and has no say in a reversal.
 *
 * @param usual the rule of any other answer
 */
record ChargeRule(Payload.Answer answer, PayloadRule usual) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.REVERSALS;
    }

    private boolean isVote(StateView state) {
        return answer.action() == Payload.Answer.Action.ACCEPT
                && usual instanceof CosignRule vote
                && state.isTreasury(vote.payload().account());
    }

    private boolean isClosing() {
        return Charge.of(answer.request()).equals(Optional.of(Charge.CLOSING));
    }

    private boolean givesNotice(StateView state) {
        return isClosing()
                && StoredCharges.closingDueMillis(state, answer.request().from()) == 0;
    }

    private static int needed(StateView state) {
        return state.signers(state.treasury().orElseThrow()).needed();
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        if (isVote(state)) {
            return requestFault(state, context.sender()).or(() -> voteFault(state, context.sender()));
        }
        boolean isAllowed = switch (answer.action()) {
            case ACCEPT -> isClosing() && !(usual instanceof CosignRule);
            case DECLINE -> isClosing();
            case STOP -> Charge.of(answer.request()).isEmpty();
            case WITHDRAW -> true;
        };
        return isAllowed ? usual.fault(state, context) : Optional.of(Fault.NOT_A_PARTY);
    }

    private Optional<Fault> requestFault(StateView state, PublicKey signer) {
        Request request = answer.request();
        MemberEntry payer = state.member(request.payer());
        Progress progress = state.progress(request);
        if (!StoredTakeovers.signsForTreasury(state, signer)) {
            return Optional.of(Fault.WRONG_SIGNERS);
        }
        if (!payer.isKnown() || payer.isRemoved() && request.schedule().isRecurring() && !progress.isCollectable()) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        if (request.purpose().kind().isFromTreasury()) {
            return Optional.of(Fault.WRONG_DIRECTION);
        }
        boolean waits = progress.isAlive() && (!Mandates.permits(state, request) || givesNotice(state));
        return waits || progress.equals(Progress.NONE) ? Optional.empty() : Optional.of(Fault.REQUEST_CLOSED);
    }

    private Optional<Fault> voteFault(StateView state, PublicKey signer) {
        Request request = answer.request();
        if (givesNotice(state)) {
            return Optional.empty();
        }
        List<PublicKey> earlier = state.cosigners(request);
        // After a change of the keys, the earlier votes may be enough; a repeated one then completes them.
        if (earlier.contains(signer) && earlier.size() < needed(state)) {
            return Optional.of(Fault.ALREADY_BOOKED);
        }
        // A payer can use up any mark, so that must not prevent a charge.
        return Charge.of(request)
                .map(charge -> StoredCharges.fault(state, charge, request))
                .orElseGet(() -> paymentFault(state));
    }

    private Optional<Fault> paymentFault(StateView state) {
        Request request = answer.request();
        if (request.once().filter(mark -> state.isBooked(request.from(), mark)).isPresent()
                && !state.progress(request).isCollectable()) {
            return Optional.of(Fault.ALREADY_BOOKED);
        }
        return answer.units().units() <= state.funds(request.payer())
                ? Optional.empty()
                : Optional.of(Fault.BALANCE_TOO_LOW);
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        Request request = answer.request();
        if (!isVote(state)) {
            usual.apply(state, stakes, context);
        } else if (givesNotice(state)) {
            state.open(request);
            StoredCharges.giveNotice(state, request);
        } else {
            state.open(request);
            state.cosign(request, context.sender());
            if (state.cosigners(request).size() >= needed(state)) {
                state.agree(request);
            }
        }
    }
}
