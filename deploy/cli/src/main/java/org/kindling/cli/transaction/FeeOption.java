package org.kindling.cli.transaction;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.KindlingClient;
import org.kindling.client.PeerClient;
import org.kindling.client.RefusedException;
import org.kindling.client.TransactionSigner;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/** {@code --max-fee}, a limit for the fee, which the peer determines, and {@code --valid-for}. */
public final class FeeOption {
    @Option(
            names = "--max-fee",
            defaultValue = "" + KindlingClient.FEE_MAX,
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

    /** Signs the next transaction of this key, and submits it. */
    public SubmitAnswer send(KeyPair key, Payload payload, PeerOption peer) {
        Transaction transaction = peer.query(client -> sign(next(client, client.network(), key), payload));
        return Sending.send(transaction, peer);
    }

    /** The next transaction of this key, not signed yet. */
    public TransactionSigner next(PeerClient client, NetworkAnswer network, KeyPair key) throws IOException {
        return next(client, network, Wallet.of(key));
    }

    /** The same for the account that a wallet signs for. */
    public TransactionSigner next(PeerClient client, NetworkAnswer network, Wallet wallet) throws IOException {
        Duration lifetime = Durations.positive("--valid-for", validFor);
        if (network.blockIntervalMillis().isEmpty()) {
            LoggerFactory.getLogger(FeeOption.class)
                    .warn(
                            "this peer is too old to tell its block interval, so the transaction expires after {} blocks"
                                    + " and --valid-for has no effect",
                            TransactionSigner.LIFETIME_BLOCKS_UNKNOWN);
        }
        try {
            return TransactionSigner.next(client, network, wallet, lifetime);
        } catch (RefusedException e) {
            throw Sending.refusal(e);
        }
    }

    /** A transaction for a machine without a peer, not signed yet. */
    public TransactionSigner offline(NetworkSpec spec, KeyPair key, long nonce, long height) {
        return TransactionSigner.offline(spec, key, nonce, height, Durations.positive("--valid-for", validFor));
    }

    /** The same with an expiry by time. */
    public TransactionSigner offline(NetworkSpec spec, KeyPair key, long nonce) {
        return TransactionSigner.offline(spec, key, nonce, Durations.positive("--valid-for", validFor));
    }

    /** Signs the transaction with the lowest fee that the peer accepts. */
    public Transaction sign(TransactionSigner transaction, Payload payload) {
        return sign(transaction, payload, null);
    }

    /** @param given the value of {@code --fee}; null for the lowest */
    public Amount fee(TransactionSigner transaction, Payload payload, @Nullable Long given) {
        if (given != null) {
            return LedgerArguments.amount(given);
        }
        long fee = transaction.lowestFee(payload);
        if (fee > most) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the peer asks for a fee of " + fee + " units and --max-fee is " + most
                            + "; nothing was sent; to pay this fee, raise --max-fee");
        }
        return LedgerArguments.amount(fee);
    }

    /** @param fee the value of {@code --fee}; null for the lowest */
    public Transaction sign(TransactionSigner transaction, Payload payload, @Nullable Long fee) {
        return transaction.sign(payload, fee(transaction, payload, fee));
    }
}
