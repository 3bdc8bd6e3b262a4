package org.kindling.cli.wallet.send;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.client.PeerClient;
import org.kindling.client.Receipt;
import org.kindling.client.TransactionSigner;
import org.kindling.client.wallet.NodeKey;
import org.kindling.client.wallet.Wallet;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Payload;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code kindling wallet cancel}: uses the nonce of a waiting transaction, or a missing nonce, for a transaction that
 * moves no units.
 *
 * <p>That is a notarisation of the cancelled id. Rationale: it needs no balance, and all releases accept it.
 */
@Command(
        name = "cancel",
        description = {
            "Cancel a transaction that is in no block yet, or fill a missing nonce.",
            "A transaction without effect takes its nonce; later ones of the wallet stay valid. The cancellation is"
                    + " certain once it is final: until then a block may still include the original."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling wallet cancel alice.wallet 9f86…0a08 --data me --wait final",
            "  kindling wallet cancel alice.wallet --nonce 4 --data me"
        })
public final class WalletCancelCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Parameters(
            index = "0",
            paramLabel = "FILE|DIR",
            description = "Wallet that signed the transaction, or the data directory of a peer whose node key did.")
    private Path wallet;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "Transaction id (64 hex digits).")
    private @Nullable String id;

    @Option(
            names = "--nonce",
            paramLabel = "N",
            converter = Count.FromZero.class,
            description = "Instead of an id: a missing nonce that later transactions of the wallet wait for.")
    private @Nullable Long nonce;

    @Mixin
    private AccountOption account;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private FeeOption price;

    @Mixin
    private Submission submission;

    @Override
    public void run() {
        if ((id == null) == (nonce == null)) {
            throw new CommandFailed(
                    ExitCode.USAGE, "name either the id of a transaction or, with --nonce, a missing nonce");
        }
        Hash cancelled = id == null ? Hash.ZERO : LedgerArguments.transactionId(id);
        KeyPair key = passphrase.readAny(wallet);
        submission.prepare(printer);
        NetworkAnswer network = submission.query(PeerClient::network);
        Wallet signer = submission.query(client -> account.wallet(key, client, network));
        if (network.canChangeKeys()
                && submission
                        .query(client -> price.next(client, network, signer))
                        .needsOthers()) {
            Payload payload = new Payload.Notarisation(cancelled);
            account.passOn(
                    submission.query(client -> price.terms().begin(replacement(client, signer, cancelled), payload)),
                    printer);
            return;
        }
        Receipt receipt = WalletFile.exclusively(NodeKey.file(wallet), () -> submit(signer, cancelled));
        if (id != null) {

            printer.message("transaction " + cancelled.hex() + " is cancelled once this one is final");
        }
        Optional<Hash> cancels = id == null ? Optional.empty() : Optional.of(cancelled);
        submission.finish(new Submission.Result(receipt, Optional.empty(), cancels), printer, payment -> "");
    }

    private Receipt submit(Wallet signer, Hash cancelled) {
        try {
            Payload payload = submission.continuation().plan(Payload.class, () -> new Payload.Notarisation(cancelled));
            return submission.submit(
                    signer.publicKey(),
                    payload,
                    client -> price.terms().sign(replacement(client, signer, cancelled), payload, Optional.empty()),
                    /* hasOwnNonce= */ true);
        } catch (CommandFailed e) {
            // Peers that can replace a transaction without a fee also describe it in this refusal.
            if (id != null
                    && Sending.refusal(e)
                            .filter(refused -> refused.is(Fault.CONFLICTING_TRANSACTION)
                                    && refused.problem().rivalFee().isEmpty())
                            .isPresent()) {
                throw peerTooOld(cancelled);
            }
            throw e;
        }
    }

    private static CommandFailed peerTooOld(Hash cancelled) {
        return refusal(cancelled, "cannot be replaced, because this peer is too old for that; update it")
                .because("peer-too-old");
    }

    private TransactionSigner replacement(PeerClient client, Wallet signer, Hash cancelled) throws IOException {
        NetworkAnswer network = client.network();
        TransactionSigner next = price.next(client, network, signer);
        if (nonce != null) {
            return next.withNonce(nonce);
        }
        TransactionSummary waiting = waiting(client, cancelled);
        if (!waiting.sender().equals(signer.address().text(network.addressPrefix()))) {
            throw refusal(cancelled, "was signed by " + waiting.sender() + "; only that wallet can cancel it");
        }
        if (waiting.booking().isPresent()) {
            printer.message(
                    "warning: if this payment has an id, that stays unused; stop each job that would call with it again");
        }
        return next.withNonce(waiting.nonce()).replacing(waiting.fee(), waiting.expiry());
    }

    private static TransactionSummary waiting(PeerClient client, Hash cancelled) throws IOException {
        TransactionAnswer found = client.transaction(cancelled)
                .orElseThrow(
                        () -> refusal(cancelled, "is unknown to this peer; ask the peer to which it was submitted"));
        if (found.drop().isPresent()) {
            throw refusal(
                    cancelled,
                    (Sending.isContested(found.drop().get(), client)
                                    ? "has a rival already, and may count until that is final: "
                                    : "is dropped already: ")
                            + found.drop().get().reason());
        }
        if (found.inclusion().isPresent()) {
            throw refusal(cancelled, "is in block " + found.inclusion().get().height() + " and cannot be cancelled");
        }
        return found.transaction().orElseThrow(() -> peerTooOld(cancelled));
    }

    private static CommandFailed refusal(Hash cancelled, String why) {
        return new CommandFailed(ExitCode.REFUSED, "transaction " + cancelled.hex() + " " + why + "; nothing was sent");
    }
}
