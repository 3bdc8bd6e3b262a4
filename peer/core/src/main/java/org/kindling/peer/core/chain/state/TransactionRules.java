package org.kindling.peer.core.chain.state;

import java.util.Optional;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** Rules for transactions that do not depend on the state, signatures excepted. */
public final class TransactionRules {
    private final NetworkId network;
    private final int rulesId;
    private final NetworkSpec spec;

    public TransactionRules(NetworkSpec spec) {
        this.network = spec.id();
        this.rulesId = spec.rulesId();
        this.spec = spec;
    }

    /** The fault that excludes this transaction from the network permanently; empty if there is none. */
    public Optional<Fault> fault(Transaction transaction) {
        TransactionBody body = transaction.body();
        if (!body.network().equals(network) || body.rulesId() != rulesId) {
            return Optional.of(Fault.TRANSACTION_OF_ANOTHER_NETWORK);
        }
        if (!body.payload().isFree()
                && body.fee().isLessThan(spec.feeMin(transaction.sizeBytes()))
                && transaction.failed().isEmpty()) {
            return Optional.of(Fault.FEE_TOO_LOW);
        }
        return Optional.empty();
    }
}
