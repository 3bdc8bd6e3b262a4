package org.kindling.cli.transaction;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.client.KindlingClient;
import org.kindling.client.SigningTerms;
import org.kindling.client.wallet.Wallet;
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

    /** @param file of the wallet, or the data directory of a peer */
    public Sender sender(Path file, Wallet wallet, PeerOption peer) {
        return sender(file, wallet, null, peer);
    }

    /** @param fee as for {@link #terms(Long)} */
    public Sender sender(Path file, Wallet wallet, @Nullable Long fee, PeerOption peer) {
        return new Sender(file, wallet, terms(fee), peer);
    }

    /** With the lowest fee that the peer accepts. */
    public SigningTerms terms() {
        return terms(null);
    }

    /** @param fee the value of {@code --fee}; null for the lowest */
    public SigningTerms terms(@Nullable Long fee) {
        return new SigningTerms(
                Durations.positive("--valid-for", validFor),
                most,
                "--max-fee",
                Optional.ofNullable(fee).map(LedgerArguments::amount));
    }
}
