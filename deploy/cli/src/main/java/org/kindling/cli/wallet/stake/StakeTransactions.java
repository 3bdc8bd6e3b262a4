package org.kindling.cli.wallet.stake;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ApiRoute.Target;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.StakeAnswer;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.SoFar;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.PeerClient;
import org.kindling.client.wallet.NodeKey;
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
    @Parameters(
            index = "0",
            paramLabel = "FILE|DIR",
            description = "Wallet that owns the units, or the data directory of a peer.")
    private Path wallet;

    @Option(
            names = "--on",
            paramLabel = "FILE|KEY",
            description = "Validator, by its key or wallet file (default: the wallet's own key).")
    private @Nullable String validator;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private FeeOption price;

    @Mixin
    private Continuation continuation;

    @Mixin
    private PeerOption peer;

    @Mixin
    private WaitTargetOption waiting;

    private @Nullable KeyPair key;

    Continuation continuation() {
        return continuation;
    }

    Path wallet() {
        return wallet;
    }

    private KeyPair key() {
        if (key == null) {
            key = passphrase.readAny(wallet);
        }
        return key;
    }

    PublicKey validator() {
        if (validator == null && NodeKey.isMeant(wallet)) {
            throw new CommandFailed(ExitCode.USAGE, "the key of a peer cannot vote; name a validator with --on");
        }
        if (validator != null && NodeKey.isMeant(Path.of(validator))) {
            throw new CommandFailed(
                    ExitCode.USAGE, "the key of a peer cannot vote; name the wallet of its --validator");
        }
        return validator == null
                ? key().publicKey()
                : LedgerWords.of(peer).accounts().key(validator);
    }

    /** The option {@code --on} as it was given, for commands suggested in messages. */
    String validatorOption() {
        return validator == null ? "" : " --on " + validator;
    }

    /** The wallet's stake on the validator; after a snapshot it may lack units that are leaving. */
    StakeAnswer holding() {
        return peer.query(client -> SoFar.read(client, stake())).value();
    }

    /** The units that were unstaked, and not withdrawn yet. */
    List<StakeAnswer.Leaving> leaving() {
        return peer.answer(stake()).value().leaving();
    }

    /** Fails in a network that has no staking. */
    private Target<Void, StakeAnswer> stake() {
        NetworkAnswer network = peer.query(PeerClient::network);
        if (Memberships.hasMembers(network)) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "this network has no staking; its administrators appoint and remove validators: kindling member promote, kindling member revoke");
        }
        String address = Address.of(key().publicKey()).text(network.addressPrefix());
        return PeerRoutes.STAKE.at(address, validator().hex());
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
                NodeKey.file(wallet), () -> price.send(signer, payload, peer).id());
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
