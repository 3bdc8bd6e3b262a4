package org.kindling.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.TokenOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.client.wallet.WalletFile;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options and steps shared by the commands that stake, unstake and withdraw units. */
public final class StakeTransactions {
    @Parameters(index = "0", paramLabel = "FILE", description = "Wallet that owns the units.")
    private Path wallet;

    @Option(
            names = "--on",
            paramLabel = "FILE|KEY",
            description = "Validator, by its wallet file or its key (64 hex digits) (default: the wallet's own key).")
    private @Nullable String validator;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private FeeOption price;

    @Mixin
    private PeerOption peer;

    @Mixin
    private TokenOption token;

    @Mixin
    private WaitTargetOption waiting;

    private @Nullable KeyPair key;

    Path wallet() {
        return wallet;
    }

    private KeyPair key() {
        if (key == null) {
            key = passphrase.read(wallet);
        }
        return key;
    }

    public PublicKey validator() {
        return validator == null ? key().publicKey() : validator(validator);
    }

    /** Resolves a validator given by its key or by the wallet file that contains it. */
    public static PublicKey validator(String keyOrFile) {
        return keyOrFile.matches("[0-9a-fA-F]{64}")
                ? PublicKey.fromHex(keyOrFile)
                : WalletFile.publicKey(Path.of(keyOrFile));
    }

    /** The option {@code --on} as it was given, for commands suggested in messages. */
    String validatorOption() {
        return validator == null ? "" : " --on " + validator;
    }

    /** The wallet's stake on the validator, as the API reports it; fails in a network that has no staking. */
    JsonNode holding() {
        if (peer.ask(StakeTransactions::areAppointed)) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "this network has no staking; its administrators appoint and remove validators: kindling member promote, kindling member revoke");
        }
        return peer.ask(client -> client.read("/v1/stakes/"
                + Address.of(key().publicKey())
                        .text(client.read("/v1/network").path("addressPrefix").asText())
                + "/" + validator().hex()));
    }

    static boolean areAppointed(ApiClient client) throws IOException {
        return !client.read("/v1/network")
                .path("membership")
                .path("access")
                .asText("open")
                .equals("open");
    }

    /**
     * Signs and submits a transaction.
     *
     * @return its id; the transaction is on the peer's disk
     */
    String submit(Payload payload) {
        waiting.requireReachable(peer);
        KeyPair signer = key();
        return WalletFile.exclusively(wallet, () -> {
            Transaction transaction = peer.ask(client -> price.sign(price.next(client, signer), payload));
            TransactionSender.send(transaction, peer, token);
            return transaction.id().hex();
        });
    }

    /** Waits as {@code --wait} demands, and prints the state reached. */
    void await(String transaction, Printer printer) {
        waiting.untilReported(transaction, peer, printer);
    }

    /**
     * With {@code --wait final}, waits until finality no longer depends on the validator, and prints that.
     *
     * @param least minimum time to wait, even if {@code --timeout} is less
     */
    void awaitExit(Duration least, Printer printer) {
        waiting.untilExited(least, () -> holding().path("exit"), printer);
    }

    static Amount amount(long units) {
        try {
            return Amount.of(units);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }
}
