package org.kindling.cli.wallet.send;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.KeysText;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.HeldUpPayments;
import org.kindling.cli.transaction.Sender;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.WalletParameter;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.PeerClient;
import org.kindling.client.SignedPayload;
import org.kindling.club.WriteOffPlan;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.TransactionBody;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling wallet cosign}: adds a signature to a transaction of several signers, and submits a complete one. */
@Command(
        name = "cosign",
        description = {
            "Sign a transaction that another signer of the account has begun.",
            "States what it does, and submits it if it has enough signatures then; otherwise prints it for the next signer."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling wallet cosign bob.wallet rent.tx --dry-run --data me",
            "  kindling wallet cosign bob.wallet kindling-transaction:… --data me --wait final",
            "  kindling wallet cosign bob.wallet rent.tx --network club --save rent-2.tx      without a peer"
        })
public final class WalletCosignCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private WalletParameter wallet;

    @Parameters(
            index = "1",
            paramLabel = "TEXT|FILE",
            description = "The transaction, or a mail or file that contains it; - reads standard input.")
    private String request;

    @Option(
            names = "--network",
            paramLabel = "DIR|FILE",
            description =
                    "Sign without a peer, and submit nothing: directory of the network, or its file 'network.spec'.")
    private @Nullable Path network;

    @Mixin
    private CosignOption cosign;

    @Option(names = "--dry-run", description = "State what the transaction does; sign nothing.")
    private boolean isDryRun;

    @Option(
            names = "--force",
            description =
                    "Also in place of a waiting transaction, or a write-off of what can still come back from a tab"
                            + " or another ledger.")
    private boolean isForced;

    @Mixin
    private PeerOption peer;

    @Mixin
    private WaitTargetOption waiting;

    @Mixin
    private Continuation continuation;

    @Override
    public void run() {
        PartlySigned received = SignatureRequest.read(request);
        continuation.concerns(List.of(received.body().id()));
        SignatureRequest.describe(received, words(received.body())).forEach(printer::message);
        if (isDryRun) {
            if (network == null) {
                HeldUpPayments.warnSigned(received.body(), peer);
            }
            printer.message("nothing was signed, because of --dry-run");
            return;
        }
        PublicKey own = LedgerArguments.publicKey(wallet.file());
        if (received.missing() > 0
                && (received.isSignedBy(own) || !received.signers().keys().contains(own))) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "'" + wallet.file()
                                    + (received.isSignedBy(own)
                                            ? "' has signed it already"
                                            : "' does not sign for this account")
                                    + "; it needs " + KeysText.of(received.signers()))
                    .because(Fault.WRONG_SIGNERS.slug());
        }
        requireCertain(received.body());
        PartlySigned signed = received.missing() == 0 ? received : received.signedBy(wallet.key());
        if (signed.missing() > 0 || network != null) {
            cosign.passOn(signed, printer);
            return;
        }
        waiting.requireReachable(peer);
        if (!isForced && peer.query(client -> hasRival(client, signed.body()))) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "another transaction of this account waits with the same nonce; nothing was sent; if both"
                                    + " are meant, begin this one anew once that is final; to replace it, add --force")
                    .because(Fault.CONFLICTING_TRANSACTION.slug());
        }
        HeldUpPayments.warnSigned(signed.body(), peer).ifPresent(Sending::confirm);
        new ReceiptReport(Sender.submit(new SignedPayload(signed.complete(), Optional.empty()), peer))
                .finish(Dispatch.of(peer));
    }

    /** Files that are begun together have one nonce. A cancellation names what it replaces. */
    static boolean hasRival(PeerClient client, TransactionBody body) throws IOException {
        AccountAnswer account = client.account(Address.of(body.sender()));
        return account.nonce() <= body.nonce()
                && (body.nonce() < account.nextNonce() || isHeldUp(client, account, body.nonce()))
                && !isHeld(client, body.id())
                && !(body.payload() instanceof Payload.Notarisation named && isHeld(client, named.document()));
    }

    /** Whether a payment with this nonce waits behind a missing one. */
    private static boolean isHeldUp(PeerClient client, AccountAnswer account, long nonce) throws IOException {
        for (AccountAnswer.HeldUp payment : account.heldUp().orElse(List.of())) {
            if (client.transaction(payment.id())
                    .flatMap(TransactionAnswer::transaction)
                    .filter(waiting -> waiting.nonce() == nonce)
                    .isPresent()) {
                return true;
            }
        }
        return false;
    }

    private static boolean isHeld(PeerClient client, Hash id) throws IOException {
        return client.transaction(id).filter(known -> known.drop().isEmpty()).isPresent();
    }

    /** The debt may have changed since the first signature. A repetition is not judged by its own effect. */
    private void requireCertain(TransactionBody body) {
        if (network == null && !isForced && !WriteOffPlan.in(body.payload()).isEmpty()) {
            Club club = Club.of(peer, "a write-off");
            if (club.account(body.sender()).nextNonce() <= body.nonce()) {
                club.requireCertain(body.payload(), "--force");
            }
        }
    }

    /** Of the network, which must be that of the transaction. */
    private LedgerWords words(TransactionBody body) {
        Optional<NetworkSpec> spec = Optional.ofNullable(network).map(NetworkFiles::read);
        NetworkId id = spec.map(NetworkSpec::id)
                .orElseGet(() -> peer.query(PeerClient::network).id());
        if (!id.equals(body.network())) {
            throw new CommandFailed(ExitCode.REFUSED, "this transaction is for another network; nothing was signed")
                    .because(Fault.TRANSACTION_OF_ANOTHER_NETWORK.slug());
        }
        return spec.map(LedgerWords::offline).orElseGet(() -> LedgerWords.of(peer));
    }
}
