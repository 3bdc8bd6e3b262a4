package org.kindling.cli.wallet;

import java.io.IOException;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import picocli.CommandLine.Option;

/** {@code --max-fee}, a limit for the fee, which the peer determines, and {@code --valid-for}. */
public final class FeeOption {
    @Option(
            names = "--max-fee",
            defaultValue = "1000",
            paramLabel = "UNITS",
            converter = Count.FromZero.class,
            description = "Greatest fee to pay; the peer sets the fee (default: ${DEFAULT-VALUE}).")
    private long most;

    @Option(
            names = "--valid-for",
            defaultValue = "7d",
            paramLabel = "TIME",
            description = "Expiry of the transaction if no block contains it, such as 2h or 7d (default:"
                    + " ${DEFAULT-VALUE}).")
    private String validFor;

    /** The next transaction of this key, not signed yet. */
    public OwnTransaction next(ApiClient client, KeyPair key) throws IOException {
        return OwnTransaction.next(client, key, Durations.positive("--valid-for", validFor));
    }

    /** A transaction for a machine without a peer, not signed yet. */
    public OwnTransaction offline(NetworkSpec spec, KeyPair key, long nonce, long height) {
        return OwnTransaction.offline(spec, key, nonce, height, Durations.positive("--valid-for", validFor));
    }

    /** Signs the transaction with the lowest fee that the peer accepts. */
    public Transaction sign(OwnTransaction transaction, Payload payload) {
        return transaction.signWithFeeAtMost(most, payload);
    }
}
