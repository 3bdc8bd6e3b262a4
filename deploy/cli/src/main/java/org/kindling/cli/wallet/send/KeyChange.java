package org.kindling.cli.wallet.send;

import java.nio.file.Path;
import java.util.Optional;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.KeysText;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.PeerClient;
import org.kindling.client.Receipt;
import org.kindling.client.TransactionSigner;
import org.kindling.client.wallet.NodeKey;
import org.kindling.client.wallet.Wallet;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Signers;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Signs a change of the keys of an account; submits it, or passes it on where several must sign. */
final class KeyChange {
    @Mixin
    private Printer printer;

    @Parameters(
            paramLabel = "FILE|DIR",
            description = "Wallet that signs for the account at present, or the data directory of a peer.")
    private Path wallet;

    @Mixin
    private AccountOption account;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private FeeOption price;

    @Mixin
    private Submission submission;

    /** Chooses the new keys. */
    @FunctionalInterface
    interface Choice {
        AccountKeys of(AccountKeys present, AccountAnswer account, NetworkAnswer network);
    }

    <T> T query(PeerOption.Query<T> query) {
        return submission.query(query);
    }

    void run(Choice choice) {
        KeyPair key = passphrase.readAny(wallet);
        NetworkAnswer network = submission.query(PeerClient::network);
        Sending.require(Feature.KEY_CHANGES, network, "a change of keys");
        Wallet signer = submission.query(client -> account.wallet(key, client, network));
        Continuation continuation = submission.continuation();
        boolean isMade = continuation.isInBlocks();
        AccountAnswer answer = submission.query(client -> client.account(signer.address()));
        AccountKeys present = answer.keys()
                .map(keys -> keys.present().keys())
                .orElseGet(() -> new AccountKeys(Signers.of(key.publicKey()), 0));
        if (isMade
                && (answer.keys().flatMap(AccountAnswer.Keys::recovery).isPresent()
                        || !continuation.earlier().get(0).body().payload().equals(new PayloadV2.SetKeys(present)))) {
            continuation.beginAnew("since then the keys have changed again, or a recovery has begun");
        }
        PayloadV2.SetKeys payload = continuation.plan(
                PayloadV2.SetKeys.class, () -> new PayloadV2.SetKeys(choice.of(present, answer, network)));
        AccountKeys chosen = payload.keys();
        submission.prepare(printer);
        submission
                .club()
                .flatMap(club -> club.leftInTreasury(answer.address(), present.signers(), chosen.signers()))
                .ifPresent(printer::message);
        Optional<Receipt> receipt = WalletFile.exclusively(NodeKey.file(wallet), () -> {
            PeerOption.Query<TransactionSigner> next = client -> price.next(client, network, signer);
            if (!continuation.continues() && submission.query(next).needsOthers()) {
                account.passOn(submission.query(client -> price.terms().begin(next.run(client), payload)), printer);
                return Optional.empty();
            }
            return Optional.of(submission.submit(
                    key.publicKey(),
                    payload,
                    client -> price.terms().sign(next.run(client), payload, Optional.empty()),
                    /* hasOwnNonce= */ false));
        });
        if (receipt.isPresent()) {
            printer.message(
                    "from the next block on, " + answer.address() + " belongs to " + KeysText.of(chosen.signers()));
            if (!chosen.signers().equals(Signers.of(key.publicKey()))) {
                printer.message("they pay from it with: kindling wallet send WALLET --account " + answer.address()
                        + " --to ADDRESS=25");
            }
            submission.finish(new Submission.Result(receipt.get()), printer, payment -> "");
        }
    }
}
