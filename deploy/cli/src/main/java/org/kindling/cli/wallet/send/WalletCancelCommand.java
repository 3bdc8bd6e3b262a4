package org.kindling.cli.wallet.send;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.ActorOption;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.Sender;
import org.kindling.cli.transaction.Sending;
import org.kindling.client.PeerClient;
import org.kindling.client.Receipt;
import org.kindling.client.TransactionSigner;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.proof.JournalPage;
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
    private ActorOption actor;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "Transaction id (64 hex digits).")
    private @Nullable String id;

    @Option(
            names = "--nonce",
            paramLabel = "N",
            converter = Count.FromZero.class,
            description = "Instead of an id: a missing nonce that later transactions of the wallet wait for.")
    private @Nullable Long nonce;

    @Mixin
    private CosignOption cosign;

    @Mixin
    private Dispatch dispatch;

    @Override
    public void run() {
        if ((id == null) == (nonce == null)) {
            throw new CommandFailed(
                    ExitCode.USAGE, "name either the id of a transaction or, with --nonce, a missing nonce");
        }
        Hash cancelled = id == null ? Hash.ZERO : LedgerArguments.transactionId(id);
        Wallet signer = actor.payer(dispatch.peer());
        dispatch.requireReachable();
        Sender sender = dispatch.sender(actor.wallet().file(), signer)
                .numberedBy(next -> nonce == null ? replacement(next, signer, cancelled) : next.withNonce(nonce));
        Payload payload = dispatch.continuation().plan(Payload.class, () -> new Payload.Notarisation(cancelled));
        if (dispatch.peer().query(PeerClient::network).branch() == JournalPage.RULES_ID) {
            dispatch.printer()
                    .message(
                            "warning: a checked child can still report a cancelled payment to its parent; if you pay again, both could count");
        }
        if (nonce != null) {
            warnOfRival(signer, nonce);
        }
        if (cosign.passesOn(sender, payload, dispatch.printer())) {
            return;
        }
        Receipt receipt = submit(sender, payload, cancelled);
        if (id != null) {

            dispatch.printer().message("transaction " + cancelled.hex() + " is cancelled once this one is final");
        }
        Optional<Hash> cancels = id == null ? Optional.empty() : Optional.of(cancelled);
        new ReceiptReport(receipt, Optional.empty(), cancels).finish(dispatch);
    }

    private void warnOfRival(Wallet signer, long chosen) {
        AccountAnswer account = dispatch.peer().query(client -> client.account(signer.address()));
        if (chosen != account.nextNonce() && chosen >= account.nonce()) {
            dispatch.printer()
                    .message("warning: the first free nonce is " + account.nextNonce()
                            + "; if a transaction waits with nonce " + chosen
                            + ", this one may replace it, and it is then not made; to cancel one, name its id");
        }
    }

    private Receipt submit(Sender sender, Payload payload, Hash cancelled) {
        try {
            return sender.send(payload);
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

    private TransactionSigner replacement(TransactionSigner next, Wallet signer, Hash cancelled) throws IOException {
        PeerClient client = dispatch.peer().client();
        TransactionSummary waiting = waiting(client, cancelled);
        if (!waiting.sender().equals(signer.address().text(client.network().addressPrefix()))) {
            throw refusal(cancelled, "was signed by " + waiting.sender() + "; only that wallet can cancel it");
        }
        if (waiting.booking().isPresent()) {
            dispatch.printer()
                    .message(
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
