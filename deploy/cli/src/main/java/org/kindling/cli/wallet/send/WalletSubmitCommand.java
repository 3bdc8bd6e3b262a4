package org.kindling.cli.wallet.send;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.kindling.api.chain.Confirmation;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.SecretFile;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.HeldUpPayments;
import org.kindling.cli.transaction.Sender;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.PeerClient;
import org.kindling.client.Receipt;
import org.kindling.client.SignedPayload;
import org.kindling.client.http.ProblemException;
import org.kindling.files.TextFile;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling wallet submit}: submits a transaction that was signed with {@code wallet sign}. */
@Command(
        name = "submit",
        description = "Submit a transaction that was signed elsewhere with 'wallet sign'.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling wallet submit payment.tx --data me --wait final")
public final class WalletSubmitCommand implements Runnable {
    private static final Set<String> WRONG_EXPIRY =
            Set.of(Fault.TRANSACTION_EXPIRED.slug(), Fault.TRANSACTION_EXPIRES_TOO_LATE.slug());

    @Mixin
    private Printer printer;

    @Parameters(paramLabel = "FILE", description = "Output of 'wallet sign'; - is standard input.")
    private Path file;

    @Mixin
    private PeerOption peer;

    @Mixin
    private WaitTargetOption waiting;

    @Mixin
    private Continuation continuation;

    @Override
    public void run() {
        SignedFile signed = withAlternatives(read(file));
        continuation.concerns(signed.alternatives().stream()
                .map(each -> each.transaction().id())
                .toList());
        waiting.requireReachable(peer);
        ReceiptReport report = new ReceiptReport(submit(signed));
        report.finish(Dispatch.of(peer));
        report.requireReference("kindling wallet sign WALLET --network DIR --nonce NEXT", peer);
    }

    private Receipt submit(SignedFile signed) {
        try {
            SignedPayload chosen = peer.query(client -> choose(signed, client));
            boolean hasRival = peer.query(client -> hasKnownRival(client, chosen));
            Optional<String> ofRelease =
                    HeldUpPayments.warnSigned(chosen.transaction().body(), peer);
            Optional<String> ofReference = chosen.reference().flatMap(this::warnOfRival);
            ofReference.or(() -> ofRelease).ifPresent(Sending::confirm);
            Receipt receipt = Sender.submit(chosen, peer);
            if (hasRival) {
                printer.message("warning: this replaces a waiting transaction with the nonce "
                        + chosen.transaction().body().nonce()
                        + "; only one of them becomes final, as 'kindling wallet history' will show");
            }
            return receipt;
        } catch (CommandFailed e) {
            if (Sending.refusal(e)
                    .filter(refused -> WRONG_EXPIRY.contains(refused.fault()))
                    .isPresent()) {
                throw new CommandFailed(
                        e.exitCode(),
                        e.getMessage() + "; sign it again with the same --nonce, so that it cannot be made twice,"
                                + " and the present height of the chain: kindling wallet sign …" + " --height "
                                + peer.query(PeerClient::head).height(),
                        e);
            }
            throw e;
        }
    }

    /** Returns what to ask if a reference could replace a waiting transaction, as far as the peer tells. */
    private Optional<String> warnOfRival(Transaction reference) {
        long nonce = reference.body().nonce();
        Hash rival;
        try {
            rival = HeldUpPayments.byNonce(reference.sender(), peer).get(nonce);
        } catch (CommandFailed untold) {
            return Optional.empty();
        }
        if (rival == null || rival.equals(reference.id())) {
            return Optional.empty();
        }
        printer.message("warning: the reference in this file has the nonce " + nonce + ", so it can replace the waiting"
                + " transaction " + rival.hex() + ", which is then not made; to keep that, sign this payment again"
                + " without --reference");
        return Optional.of("Go on?");
    }

    /**
     * A peer takes transactions before it tells of accounts. A part of a fork's inheritance has no rival, and asking
     * for one would wait for that very part.
     */
    private static boolean hasKnownRival(PeerClient client, SignedPayload signed) throws IOException {
        TransactionBody body = signed.transaction().body();
        try {
            return !(body.payload() instanceof PayloadV2.Inherit) && WalletCosignCommand.hasRival(client, body);
        } catch (ProblemException untold) {
            return false;
        }
    }

    /** An alternative that the peer knows comes first, so that a repeated command reports the same transaction. */
    private static SignedPayload choose(SignedFile signed, PeerClient client) throws IOException {
        if (signed.alternatives().size() == 1) {
            return signed.alternatives().get(0);
        }
        for (SignedPayload alternative : signed.alternatives()) {
            if (client.transaction(alternative.transaction().id())
                    .filter(known -> known.status() != Confirmation.DROPPED)
                    .isPresent()) {
                return alternative;
            }
        }
        return signed.at(client.head().height());
    }

    /** Alternatives count only if they begin with this transaction: the file may be left from another one. */
    private SignedFile withAlternatives(SignedFile signed) {
        Path beside = SignedFile.alternativesOf(file);
        SignedFile all = Files.isRegularFile(beside) ? read(beside) : signed;
        return all.alternatives().get(0).equals(signed.alternatives().get(0)) ? all : signed;
    }

    private static SignedFile read(Path file) {
        try {
            return SignedFile.parse(TextFile.decode(SecretFile.bytes(file, SignedFile.BYTES_MAX)));
        } catch (IOException e) {
            throw CommandFailed.unreadable(file, e);
        } catch (IllegalArgumentException | MalformedException e) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + file
                            + "' is not a signed transaction, or its lines were changed; create one with: kindling wallet sign",
                    e);
        }
    }
}
