package org.kindling.cli.wallet.stake;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ApiRoute.Target;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.StakeAnswer;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.SoFar;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.NodeKey;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options and steps shared by the commands that stake, unstake and withdraw units. */
final class StakeTransactions {
    @Mixin
    private WalletParameter wallet;

    @Option(
            names = "--on",
            paramLabel = "FILE|KEY",
            description = "Validator, by its key or wallet file (default: the wallet's own key).")
    private @Nullable String validator;

    @Mixin
    private Dispatch dispatch;

    Dispatch dispatch() {
        return dispatch;
    }

    Path wallet() {
        return wallet.file();
    }

    PublicKey validator() {
        if (validator == null && NodeKey.isMeant(wallet.file())) {
            throw new CommandFailed(ExitCode.USAGE, "the key of a peer cannot vote; name a validator with --on");
        }
        if (validator != null && NodeKey.isMeant(Path.of(validator))) {
            throw new CommandFailed(
                    ExitCode.USAGE, "the key of a peer cannot vote; name the wallet of its --validator");
        }
        return validator == null
                ? wallet.key().publicKey()
                : LedgerWords.of(dispatch.peer()).accounts().key(validator);
    }

    /** The option {@code --on} as it was given, for commands suggested in messages. */
    String validatorOption() {
        return validator == null ? "" : " --on " + validator;
    }

    /** The wallet's stake on the validator; after a snapshot it may lack units that are leaving. */
    StakeAnswer holding() {
        return dispatch.peer().query(client -> SoFar.read(client, stake())).value();
    }

    /** The units that were unstaked, and not withdrawn yet. */
    List<StakeAnswer.Leaving> leaving() {
        return dispatch.peer().answer(stake()).value().leaving();
    }

    /** Fails in a network that has no staking. */
    private Target<Void, StakeAnswer> stake() {
        NetworkAnswer network = dispatch.peer().query(PeerClient::network);
        if (Memberships.hasMembers(network)) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "this network has no staking; its administrators appoint and remove validators: kindling member promote, kindling member revoke");
        }
        String address = Address.of(wallet.key().publicKey()).text(network.addressPrefix());
        return PeerRoutes.STAKE.at(address, validator().hex());
    }

    /**
     * Signs and submits a transaction.
     *
     * @return its id; the transaction is on the peer's disk
     */
    Hash submit(Payload payload) {
        dispatch.requireReachable();
        return dispatch.sender(wallet.file(), Wallet.of(wallet.key()))
                .send(payload)
                .id();
    }

    /**
     * With {@code --wait final}, waits until finality no longer depends on the validator, and prints that.
     *
     * @param least minimum time to wait, even if {@code --timeout} is less
     */
    void awaitExit(Duration least) {
        dispatch.waiting().untilExited(least, () -> holding().exit(), dispatch.printer());
    }
}
