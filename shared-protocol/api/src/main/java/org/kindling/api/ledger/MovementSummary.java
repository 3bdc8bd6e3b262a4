package org.kindling.api.ledger;

import java.util.Optional;
import java.util.function.Function;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Movement;

/**
 * A {@link Movement}. Those of an account add up to the change of its balance less its debt.
 *
 * @param kind the slug of a {@link Movement.Kind}; later releases may add others
 * @param payer absent if the units come from no account
 * @param payee absent if they go to none
 */
public record MovementSummary(
        String kind, Optional<String> payer, Optional<String> payee, long amount, Optional<String> reference) {
    /** @param text writes an address */
    public static MovementSummary of(Movement movement, Function<Address, String> text) {
        return new MovementSummary(
                Slug.of(movement.kind()),
                movement.payer().map(text),
                movement.payee().map(text),
                movement.amount().units(),
                movement.reference());
    }

    public MovementSummary withReference(String text) {
        return new MovementSummary(kind, payer, payee, amount, Optional.of(text));
    }

    /** Whether this address is the payee. */
    public boolean pays(String address) {
        return payee.filter(address::equalsIgnoreCase).isPresent();
    }

    /** What it adds to the balance of this address; negative for the payer. */
    public long changeOf(String address) {
        return (pays(address) ? amount : 0)
                - (payer.filter(address::equalsIgnoreCase).isPresent() ? amount : 0);
    }
}
