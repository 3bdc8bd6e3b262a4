package org.kindling.peer.core.chain.state;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * The first transactions of a fork, which bring what it inherits. Until all are in blocks, only joins are valid besides
 * them. Rationale: an account must not have its units before it has its signers.
 */
final class InheritanceGate {
    private final @Nullable Inheritance inheritance;
    private final @Nullable Address executor;

    InheritanceGate(NetworkSpec spec) {
        this.inheritance = spec.inheritance().orElse(null);
        this.executor =
                inheritance == null ? null : Address.of(inheritance.executor().publicKey());
    }

    Optional<Fault> fault(StateView state, Transaction transaction) {
        TransactionBody body = transaction.body();
        if (body.payload() instanceof PayloadV2.Inherit part) {
            boolean isPart = inheritance != null
                    && transaction.sender().equals(executor)
                    && body.fee().isZero()
                    && inheritance.includes(part, body.nonce());
            return isPart ? Optional.empty() : Optional.of(Fault.NOT_INHERITED);
        }
        if (inheritance == null || executor == null) {
            return Optional.empty();
        }
        if (transaction.sender().equals(executor)) {
            return Optional.of(Fault.NOT_INHERITED);
        }
        return state.account(executor).nonce() >= inheritance.parts()
                        || Payloads.credential(body.payload()).isPresent()
                ? Optional.empty()
                : Optional.of(Fault.INHERITANCE_OPEN);
    }
}
