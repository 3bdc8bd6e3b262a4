package org.kindling.cli.wallet.send;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.journal.Continuation;
import org.kindling.client.PeerClient;
import org.kindling.client.Receipt;
import org.kindling.client.SignedPayload;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.TransactionBody;
import picocli.CommandLine.Mixin;

/** Submits a signed transaction to a running peer and, with {@code --wait}, waits for its status. */
final class Submission {
    @Mixin
    private PeerOption peer;

    @Mixin
    private WaitTargetOption waiting;

    @Mixin
    private Continuation continuation;

    /**
     * What the peer accepted.
     *
     * @param replaces the waiting transaction whose place it takes
     * @param cancels the same, if it has no other purpose
     */
    record Result(Receipt receipt, Optional<Hash> replaces, Optional<Hash> cancels) {
        Result(Receipt receipt) {
            this(receipt, Optional.empty(), Optional.empty());
        }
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

    /**
     * Must be called before anything is signed: refuses an unreachable {@code --wait}, and warns if there is no link.
     */
    void prepare(Printer printer) {
        waiting.requireReachable(peer);
        warnWithoutLinks(printer);
    }

    /** @param planning as for {@link Continuation#plans}; it rejects what cannot be sent, before any warning */
    List<Payload> prepare(Printer printer, PeerOption.Query<List<Payload>> planning) {
        waiting.requireReachable(peer);
        List<Payload> plan = continuation.plans(() -> peer.query(planning));
        warnWithoutLinks(printer);
        return plan;
    }

    private void warnWithoutLinks(Printer printer) {
        if (peer.query(PeerClient::status).links() == 0) {
            printer.message(
                    "warning: this peer has no links, so other peers receive the transaction only once it has one");
        }
    }

    /** Waits, at most for {@code --timeout}, until a payment has arrived in another ledger. */
    void awaitArrival(ForeignPayments.Part part, Hash transaction, Printer printer) {
        ForeignPayments.awaitArrival(part, transaction, peer, waiting.timeout(), printer);
    }

    /** Empty under rules without books. */
    Optional<Club> club() {
        return Club.ifAny(peer);
    }

    /** For several transactions with one result. */
    Dispatch dispatch(Printer printer, FeeOption price) {
        return Dispatch.of(printer, peer, price, waiting);
    }

    <T> T query(PeerOption.Query<T> query) {
        return peer.query(query);
    }

    boolean areDebtsPrivate() {
        return Club.ifAny(peer).filter(club -> club.totals().privateDebts()).isPresent();
    }

    /** Of the peer's chain. */
    long height() {
        return peer.query(PeerClient::head).height();
    }

    PeerOption peer() {
        return peer;
    }

    Continuation continuation() {
        return continuation;
    }

    /** Submits what was signed elsewhere. */
    Receipt submit(SignedPayload signed) {
        TransactionBody body = signed.transaction().body();
        return submit(body.sender(), body.payload(), client -> signed, /* hasOwnNonce= */ true);
    }

    /** As {@link Continuation#send}. */
    Receipt submit(PublicKey signer, Payload payload, PeerOption.Query<SignedPayload> signing, boolean hasOwnNonce) {
        List<PublicKey> payers = new ArrayList<>();
        try {
            return continuation.send(
                    signer,
                    payload,
                    client -> {
                        SignedPayload signed = signing.run(client);
                        payers.add(signed.transaction().body().sender());
                        return signed;
                    },
                    hasOwnNonce);
        } catch (CommandFailed e) {
            throw payers.isEmpty() ? e : Sending.withFunds(e, payers.get(0), peer);
        }
    }

    /**
     * Waits if asked to, then prints the result, also if waiting fails. Rationale: a user who does not see that the
     * transaction was submitted may pay twice.
     *
     * @param retry command that signs only the missing reference of this payment
     */
    void finish(Result result, Printer printer, Function<String, String> retry) {
        Receipt receipt = result.receipt();
        Hash id = receipt.id();
        printer.message("logged by the peer: " + id.hex());
        Optional<Long> missingNonce = warnOfGap(id, printer);
        Optional<Reference> reference = receipt.reference().map(stored -> warnIfHidden(stored, printer));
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
                            result.replaces(),
                            result.cancels(),
                            missingNonce,
                            status,
                            Optional.of(true).filter(any -> continuation.continues())),
                    id.hex());
        }
        if (receipt.referenceFailure().isPresent()) {
            CommandFailed failure = peer.failure(receipt.referenceFailure().get());
            throw new CommandFailed(
                    failure.exitCode(),
                    "the payment was submitted, but not its reference: " + failure.getMessage()
                            + "; do not pay again; add the reference with: " + retry.apply(id.hex()),
                    failure);
        }
    }

    /** The missing nonce. Never fails, because the transaction is submitted. */
    private Optional<Long> warnOfGap(Hash id, Printer printer) {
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
    private Reference warnIfHidden(SubmitAnswer reference, Printer printer) {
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
