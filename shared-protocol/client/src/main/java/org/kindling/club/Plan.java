package org.kindling.club;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.ledger.Payload;

/**
 * What is left to send for a wish, and what speaks against it.
 *
 * @param payloads in the order in which they are sent; none if an objection refuses
 */
public record Plan<O extends Objection>(List<Payload> payloads, List<O> objections) {

    public Plan {
        payloads = objections.stream().anyMatch(Objection::refuses) ? List.of() : List.copyOf(payloads);
        objections = List.copyOf(objections);
    }

    /** A plan that sends nothing, for this reason. */
    public static <O extends Objection> Plan<O> against(O objection) {
        return new Plan<>(List.of(), List.of(objection));
    }

    /** The first objection that refuses. */
    public Optional<O> refusal() {
        return objections.stream().filter(Objection::refuses).findFirst();
    }

    /** The payloads of one kind. */
    public <P extends Payload> List<P> payloads(Class<P> kind) {
        return payloads.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
