package org.kindling.peer.core.chain.payload.books;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Purpose;

/** Pays the payees, if the kind fits the direction and the mark is unused. */
public record BookingRule(Payload.Booking payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.BOOKS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        if (payload.once()
                .filter(mark -> state.isBooked(context.account(), mark))
                .isPresent()) {
            return Optional.of(Fault.ALREADY_BOOKED);
        }
        return payload.payments().stream()
                .flatMap(payment -> directionFault(state, payload.purpose(), context.sender(), payment.to()).stream())
                .findFirst()
                .or(() -> debtFault(state, payload.purpose(), payload.payments()));
    }

    /** Whether these payments write off more than is owed. Rationale: the rest would be a gift under a false name. */
    static Optional<Fault> debtFault(StateView state, Purpose purpose, List<Payment> payments) {
        if (purpose.kind() != Purpose.Kind.WRITE_OFF) {
            return Optional.empty();
        }
        Map<Address, Long> sums = new TreeMap<>();
        payments.forEach(payment -> sums.merge(payment.to(), payment.amount().units(), Long::sum));
        return sums.entrySet().stream().anyMatch(sum -> sum.getValue() > state.debt(sum.getKey()))
                ? Optional.of(Fault.NO_SUCH_DEBT)
                : Optional.empty();
    }

    /** Why units cannot move between these accounts for this purpose; empty if they can. */
    static Optional<Fault> directionFault(StateView state, Purpose purpose, PublicKey payer, Address payee) {
        Purpose.Kind kind = purpose.kind();
        if (!kind.isFromTreasury() && !kind.isToTreasury()) {
            return Optional.empty();
        }
        Optional<Address> treasury = state.treasury().map(Address::of);
        if (treasury.isEmpty()) {
            return Optional.of(Fault.NO_TREASURY);
        }
        boolean isFrom = treasury.get().equals(Address.of(payer));
        boolean isTo = treasury.get().equals(payee);
        return isFrom == kind.isFromTreasury() && isTo == kind.isToTreasury()
                ? Optional.empty()
                : Optional.of(Fault.WRONG_DIRECTION);
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        payload.once().ifPresent(mark -> state.setBooked(context.account(), mark));
    }

    @Override
    public List<Payment> payments() {
        return payload.payments();
    }
}
