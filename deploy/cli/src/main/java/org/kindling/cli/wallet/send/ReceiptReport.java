package org.kindling.cli.wallet.send;

import java.util.Optional;
import org.kindling.api.json.Answer;
import org.kindling.api.json.JsonInline;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitTargetOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.StatusText;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.client.Receipt;
import org.kindling.protocol.crypto.Hash;

/**
 * The result of a command of the wallet that has submitted one transaction.
 *
 * @param replaces the waiting transaction whose place it takes
 * @param cancels the same, if it has no other purpose
 */
record ReceiptReport(Receipt receipt, Optional<Hash> replaces, Optional<Hash> cancels) {
    ReceiptReport(Receipt receipt) {
        this(receipt, Optional.empty(), Optional.empty());
    }

    /** The output of {@code --json}. */
    private record Output(
            @JsonInline SubmitAnswer answer,
            Optional<Reference> reference,
            Optional<Hash> replaces,
            Optional<Hash> cancels,
            Optional<Long> missingNonce,
            Optional<Answer<TransactionAnswer>> transaction,
            Optional<Boolean> continues) {}

    /** @param isShown false if the peer is too old to show it; else absent */
    private record Reference(@JsonInline SubmitAnswer answer, Optional<Boolean> isShown) {}

    /** As {@link Dispatch#finish(Hash, Record)}, with warnings of a missing nonce and a hidden reference. */
    void finish(Dispatch dispatch) {
        Printer printer = dispatch.printer();
        PeerOption peer = dispatch.peer();
        WaitTargetOption waiting = dispatch.waiting();

        Hash id = receipt.id();
        printer.message("logged by the peer: " + id.hex());
        Optional<Long> missingNonce = warnOfGap(id, peer, printer);
        Optional<Reference> reference = receipt.reference().map(stored -> warnIfHidden(stored, peer, printer));
        Optional<Answer<TransactionAnswer>> status = Optional.empty();
        try {
            status = waiting.untilReported(id, peer, printer);
            if (reference.isPresent()
                    && waiting.until(reference.get().answer().id(), peer, printer)
                            .isPresent()) {
                status = waiting.until(id, peer, printer);
            }
        } finally {
            printer.result(
                    new Output(
                            receipt.transaction(),
                            reference,
                            replaces,
                            cancels,
                            missingNonce,
                            status,
                            Optional.of(true)
                                    .filter(any -> dispatch.continuation().continues())),
                    id.hex());
        }
    }

    /** @param command with {@code --payment}, signs a reference that the peer has not taken */
    void requireReference(String command, PeerOption peer) {
        if (receipt.referenceFailure().isPresent()) {
            CommandFailed failure = peer.failure(receipt.referenceFailure().get());
            throw new CommandFailed(
                    failure.exitCode(),
                    "the payment was submitted, but not its reference: " + failure.getMessage()
                            + "; do not pay again; add the reference with: " + command + " --payment "
                            + receipt.id().hex() + " --reference TEXT",
                    failure);
        }
    }

    /** The missing nonce. Never fails, because the transaction is submitted. */
    private static Optional<Long> warnOfGap(Hash id, PeerOption peer, Printer printer) {
        try {

            Optional<TransactionAnswer> delayed = peer.query(client -> client.transaction(id))
                    .filter(status -> status.delay().missingNonce().isPresent());
            delayed.flatMap(StatusText::ofDelay).ifPresent(delay -> printer.message("warning: " + delay));
            return delayed.flatMap(status -> status.delay().missingNonce());
        } catch (CommandFailed e) {
            printer.message("warning: its status is not known: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Never fails. The first release shows no references, and the second one none with joiners. */
    private static Reference warnIfHidden(SubmitAnswer reference, PeerOption peer, Printer printer) {
        try {
            if (peer.query(client -> client.transaction(reference.id()))
                    .flatMap(TransactionAnswer::transaction)
                    .filter(stored -> stored.payload() instanceof PayloadSummary.Inscription
                            && stored.reference().isEmpty())
                    .isPresent()) {
                printer.message(
                        "warning: the reference is stored, but this peer is too old to show it; update the peer");
                return new Reference(reference, Optional.of(false));
            }
        } catch (CommandFailed e) {
            printer.message("warning: the status of the reference is not known: " + e.getMessage());
        }
        return new Reference(reference, Optional.empty());
    }
}
