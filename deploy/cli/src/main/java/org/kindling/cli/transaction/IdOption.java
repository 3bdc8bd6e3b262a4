package org.kindling.cli.transaction;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.books.MarksAnswer;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.cli.option.DateCheck;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.WriteReport;
import org.kindling.client.KindlingClient;
import org.kindling.client.PeerClient;
import org.kindling.client.SigningTerms;
import org.kindling.client.internal.IdAccount;
import org.kindling.client.payment.IdReusedException;
import org.kindling.client.payment.Outcome;
import org.kindling.client.payment.Paid;
import org.kindling.client.payment.PaymentUnknownException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.MarkUse;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentId;
import org.kindling.protocol.ledger.Request;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code --id}: a payment that the ledger makes once for its account, from any machine. */
public final class IdOption {
    @Option(
            names = "--id",
            paramLabel = "TEXT",
            converter = Converter.class,
            description =
                    "Name of this payment, such as refund-17, which the account pays only once. The command waits until it is final; a repetition prints the first receipt.")
    private @Nullable PaymentId id;

    /**
     * The output of {@code --json}.
     *
     * @param id of the transaction; absent if that was before a fork
     */
    private record Output(Optional<Hash> id, List<Hash> transactions, String paymentId, boolean isRepetition) {}

    /** Makes the booking that the arguments describe. */
    public interface Terms {
        /** @param first the booking that has the id already, whose effect must not make a check fail */
        Payload.Booking of(Optional<Payload.Booking> first);
    }

    public boolean isGiven() {
        return id != null;
    }

    private PaymentId id() {
        return Objects.requireNonNull(id);
    }

    /** The refusal of a payment that cannot have an id. */
    public static CommandFailed unsupported(String why) {
        return new CommandFailed(ExitCode.REFUSED, why + "; nothing was signed")
                .because("id-unsupported")
                .with(WriteReport.NOT_MADE);
    }

    /** Books and ends the command, with or without an id. */
    public void book(Actor actor, Club club, Dispatch dispatch, Terms terms) {
        if (isGiven()) {
            pay(actor, club, dispatch, dispatch.price().terms(), terms);
        } else {
            dispatch.bookPlanned(actor, club, () -> terms.of(Optional.empty()));
        }
    }

    /** Pays unless the account has, waits until that is final, and prints the receipt. */
    public void pay(Actor actor, Club club, Dispatch dispatch, SigningTerms signing, Terms terms) {
        PeerOption peer = dispatch.peer();
        if (club.network().epoch().isEmpty()) {
            throw new CommandFailed(ExitCode.REFUSED, "this peer is too old for --id; nothing was signed; update it")
                    .because("peer-too-old");
        }
        if (peer.query(PeerClient::finality).state() == FinalitySummary.State.OFF) {
            throw unsupported("--id needs a network with validators");
        }
        MarksAnswer.Entry before = entry(actor, club, peer);
        Optional<Payload.Booking> first = peer.query(client -> IdAccount.transaction(before))
                .flatMap(paying -> MarkUse.paidBy(paying.body(), Address.of(actor.account()), id().mark()));
        Payload.Booking booking;
        try {
            booking = terms.of(first).onlyOnce(id().mark());
        } catch (CommandFailed e) {
            throw before.id()
                    .map(used -> e.with(
                            e.getMessage() + "; the id " + id().text() + " belongs to transaction " + used.hex(),
                            new WriteReport(Outcome.UNKNOWN, List.of(used), Optional.empty())))
                    .orElse(e);
        }
        boolean isUnused = before.state() == MarksAnswer.State.UNUSED;
        if (isUnused) {
            if (booking.payments().size() > 1
                    && (actor.isShared() || club.totals().privateDebts())) {
                throw unsupported((actor.isShared() ? "several keys sign for this account" : "debts are private here")
                        + ", so each recipient needs a command and an --id of its own");
            }
            peer.requireToken();
            DateCheck.require(peer.client());
            HeldUpPayments.check(actor.account(), Address.of(actor.account()), booking, peer);
        }
        if (before.state() != MarksAnswer.State.FINAL) {
            dispatch.continuation().warnWithoutLinks();
        }
        if (actor.isShared()) {
            vote(actor, booking, club, dispatch);
        }
        Paid paid;
        KindlingClient client = peer.query(KindlingClient::connect)
                .withTerms(signing)
                .withRetryTimeout(dispatch.waiting().timeout());
        try {
            paid = client.sendOnce(actor.wallet(), id().text(), booking);
        } catch (IOException e) {
            throw failure(e, actor, club, peer);
        }
        print(paid, paid.isRepetition() && dispatch.transactions().isEmpty(), dispatch);
    }

    private MarksAnswer.Entry entry(Actor actor, Club club, PeerOption peer) {
        return peer.query(client -> IdAccount.ask(client, club.address(actor.account()), List.of(id().mark())))
                .marks()
                .get(0);
    }

    /** Returns once enough signers have agreed, and the payment is final. */
    private void vote(Actor actor, Payload.Booking booking, Club club, Dispatch dispatch) {
        actor.signers().keys().forEach(club::awaitBlock);
        if (entry(actor, club, dispatch.peer()).state() == MarksAnswer.State.UNUSED) {
            List<Request> begun = club.begun(actor.account()).stream()
                    .map(Club::terms)
                    .filter(request -> request.once().equals(booking.once()))
                    .toList();
            if (!begun.isEmpty()
                    && begun.stream()
                            .noneMatch(request -> booking.payments().size() == 1
                                    && request.equals(Request.of(actor.account(), booking, request.serial())))) {
                String request = Dispatch.shortId(begun.get(0).id());
                throw reused("the id " + id().text() + " belongs to request " + request
                        + ", which has another recipient, amount or purpose; nothing was signed; only if both are to be paid, give this one an id of its own; to replace that one, first run: kindling request decline WALLET "
                        + request);
            }
            dispatch.book(actor, booking, club);
            if (dispatch.lacksApprovals()) {
                dispatch.finish();
                throw new CommandFailed(
                                ExitCode.NOT_READY,
                                "the payment " + id().text()
                                        + " waits for further signers, who can also run this command")
                        .because("approvals-missing");
            }
        }
        WaitOption.untilNothingMissing(
                "the payment " + id().text() + " to be final",
                dispatch.waiting().timeout(),
                () -> Optional.of("")
                        .filter(any -> entry(actor, club, dispatch.peer()).state() != MarksAnswer.State.FINAL));
    }

    private static CommandFailed reused(String message) {
        return new CommandFailed(ExitCode.REFUSED, message).because("id-reused").with(WriteReport.NOT_MADE);
    }

    private CommandFailed failure(IOException error, Actor actor, Club club, PeerOption peer) {
        String message = String.valueOf(error.getMessage());
        if (error instanceof IdReusedException) {
            return reused(message);
        }
        if (Outcome.of(error) == Outcome.NOT_MADE) {
            return Sending.withFunds(peer.failure(error), actor.account(), peer).with(WriteReport.NOT_MADE);
        }
        List<Hash> waiting;
        try {
            waiting = entry(actor, club, peer).id().stream().toList();
        } catch (CommandFailed unanswered) {
            waiting = List.of();
        }
        return new CommandFailed(ExitCode.NOT_READY, message)
                .because(
                        error instanceof PaymentUnknownException unknown && unknown.isCancelled()
                                ? "cancelled"
                                : "timed-out")
                .with(new WriteReport(Outcome.UNKNOWN, waiting, Optional.empty()));
    }

    private static void print(Paid paid, boolean isRepetition, Dispatch dispatch) {
        Printer printer = dispatch.printer();
        printer.message("the payment " + paid.id()
                + (paid.transaction().isEmpty()
                        ? " was made before the fork, so its receipt and its terms are not known; nothing more is paid"
                        : isRepetition ? " was made before, and is final; nothing more is paid" : " is final"));
        if (printer.isJson()) {
            printer.json(
                    new Output(paid.transaction(), paid.transaction().stream().toList(), paid.id(), isRepetition));
        } else {
            paid.transaction().map(Hash::hex).ifPresent(printer::line);
        }
    }

    /** Parses {@code --id}. */
    static final class Converter implements ITypeConverter<PaymentId> {
        @Override
        public PaymentId convert(String text) {
            try {
                return new PaymentId(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
