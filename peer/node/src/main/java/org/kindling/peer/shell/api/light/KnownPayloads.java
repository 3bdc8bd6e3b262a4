package org.kindling.peer.shell.api.light;

import io.vertx.ext.web.RoutingContext;
import org.kindling.peer.core.chain.state.PayloadRules;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Transaction;

/**
 * The payloads that a client has said it can decode, by {@code with=books} in its query.
 *
 * <p>Rationale: a client refuses a whole proof for one unknown field.
 */
record KnownPayloads(boolean hasBooks) {
    static KnownPayloads of(RoutingContext context) {
        return new KnownPayloads(Parameters.words(context, "with").contains("books"));
    }

    boolean include(Transaction transaction) {
        return hasBooks || PayloadRules.firstVersionOf(transaction) < Feature.BOOKS.firstVersion();
    }
}
