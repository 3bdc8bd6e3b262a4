package org.kindling.cli.wallet.stake;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.StakeAnswer;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.TokenOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options and steps shared by the commands that stake, unstake and withdraw units. */
final class StakeTransactions {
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

    PublicKey validator() {
        return validator == null ? key().publicKey() : LedgerArguments.validator(validator);
    }

    /** The option {@code --on} as it was given, for commands suggested in messages. */
    String validatorOption() {
        return validator == null ? "" : " --on " + validator;
    }

    /** The wallet's stake on the validator, as the API reports it; fails in a network that has no staking. */
    StakeAnswer holding() {
        NetworkAnswer network = peer.query(PeerClient::network);
        if (Memberships.hasMembers(network)) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "this network has no staking; its administrators appoint and remove validators: kindling member promote, kindling member revoke");
        }
        String address = Address.of(key().publicKey()).text(network.addressPrefix());
        return peer.answer(PeerRoutes.STAKE.at(address, validator().hex())).value();
    }

    /**
     * Signs and submits a transaction.
     *
     * @return its id; the transaction is on the peer's disk
     */
    Hash submit(Payload payload) {
        waiting.requireReachable(peer);
        KeyPair signer = key();
        return WalletFile.exclusively(
                wallet, () -> price.send(signer, payload, peer, token).id());
    }

    /** Waits as {@code --wait} demands, and prints the state reached. */
    void await(Hash transaction, Printer printer) {
        waiting.untilReported(transaction, peer, printer);
    }

    /**
     * With {@code --wait final}, waits until finality no longer depends on the validator, and prints that.
     *
     * @param least minimum time to wait, even if {@code --timeout} is less
     */
    void awaitExit(Duration least, Printer printer) {
        waiting.untilExited(least, () -> holding().exit(), printer);
    }
}
