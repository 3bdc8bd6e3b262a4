package org.kindling.cli.wallet.send;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.api.problem.ProblemDetails;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.option.LedgerText;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.FeeOption;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.cli.transaction.Sending;
import org.kindling.client.PeerClient;
import org.kindling.client.Receipt;
import org.kindling.client.SignedPayload;
import org.kindling.client.TransactionSigner;
import org.kindling.client.http.ProblemException;
import org.kindling.client.wallet.NodeKey;
import org.kindling.client.wallet.WalletFile;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Purpose;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code kindling wallet send}: signs a transaction in this process, so that the key never leaves it, and submits it to
 * a running peer.
 */
@Command(
        name = "send",
        description = "Send units to one or more addresses, or store data in the ledger.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling wallet send alice.wallet --to kd1…=25 --data me --wait final",
            "  kindling wallet send alice.wallet --to Anna=25.50 --data me",
            "  kindling wallet send alice.wallet --to kd1…=25 --to kd1…=10 --fee 5 --data me",
            "  kindling wallet send alice.wallet --to kd1…=25 --reference Fee-5b --data me",
            "  kindling wallet send alice.wallet --to Ben@rowing=12 --until-arrived --data me",
            "  kindling wallet send alice.wallet --to treasury=20 --kind withdrawal --data me",
            "  kindling wallet send bob.wallet --account kd1… --to kd1…=25 --save rent.tx --data me",
            "  kindling wallet send a.wallet --notarize a.pdf --data me --wait available:6",
            "  kindling wallet send alice.wallet --inscribe note.txt --data me",
            "  kindling wallet send me --notarize a.pdf --data me      in a private network: signed by the peer itself"
        })
public final class WalletSendCommand implements Runnable, IgnoredOption.Source {
    @Mixin
    private Printer printer;

    @Parameters(
            paramLabel = "FILE|DIR",
            description = "Wallet that pays, or the data directory of a peer, whose node key then signs.")
    private Path wallet;

    @ArgGroup(multiplicity = "1")
    private PayloadOption content;

    @Mixin
    private ReferenceOption reference;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            converter = PurposeOption.Kind.class,
            description = "Kind of the booking: " + PurposeOption.KINDS + " (default: payment).")
    private Purpose.@Nullable Kind kind;

    @Option(
            names = "--category",
            paramLabel = "TEXT",
            converter = LedgerText.class,
            description = PurposeOption.CATEGORY)
    private @Nullable String category;

    @Option(
            names = "--fee",
            paramLabel = "UNITS",
            converter = Count.FromZero.class,
            description = "Fee for the producer of the block (default: the lowest that the peer accepts).")
    private @Nullable Long fee;

    @Option(
            names = "--nonce",
            paramLabel = "N",
            converter = Count.FromZero.class,
            description = "Nonce of the transaction (default: the next after all waiting transactions of the wallet).")
    private @Nullable Long nonce;

    @Option(
            names = "--until-arrived",
            description = "Return only when the payments to other ledgers are known to have arrived there.")
    private boolean isUntilArrived;

    @Mixin
    private AccountOption account;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private FeeOption price;

    @Mixin
    private Submission submission;

    private @Nullable Payload resolved;
    private List<Payment> payments = List.of();
    private final List<ForeignPayments.Part> foreign = new ArrayList<>();
    private boolean hasAwaited;

    @Override
    public void run() {
        if (isBooking() && !content.isPayment()) {
            throw new CommandFailed(ExitCode.USAGE, "--kind and --category describe a payment; use them with --to");
        }
        content.readFile(reference.text());
        KeyPair key = passphrase.readAny(wallet);
        submission.prepare(printer, client -> resolve(client, key));
        Optional<PartlySigned> begun = submission.query(client -> begin(client, key));
        boolean arePrivate = payments.size() > 1 && submission.areDebtsPrivate();
        boolean isApart = arePrivate || !foreign.isEmpty() && content.payments().size() > 1;
        if (isApart && (begun.isPresent() || nonce != null)) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    (arePrivate ? "debts are private here, so each recipient" : "each recipient in another ledger")
                            + " needs a transaction of its own; nothing was signed; name one recipient at a time");
        }
        if (begun.isPresent()) {
            account.passOn(begun.get(), printer);
        } else if (isApart) {
            sendApart(key, arePrivate);
        } else {
            send(key);
        }
    }

    /** Each payment is named when it is sent, because a repetition of the command would make it again. */
    private void sendApart(KeyPair key, boolean arePrivate) {
        Club club = submission.club().orElseThrow();
        requireFunds(key, club);
        printer.message((arePrivate ? "debts are private here, so each recipient" : "each recipient in another ledger")
                + " gets a transaction of its own; after an interruption, leave out those that are named as sent");
        Dispatch dispatch = submission.dispatch(printer, price);
        List<List<Payment>> groups = arePrivate || payments.isEmpty()
                ? payments.stream().map(List::of).toList()
                : List.of(payments);
        for (List<Payment> group : groups) {
            sendPart(paying(group), key, dispatch);
            group.forEach(payment ->
                    printer.message("sent: " + club.text(payment.amount().units()) + " to "
                            + club.name(payment.to().text(club.network().addressPrefix()))));
        }
        for (ForeignPayments.Part part : foreign) {
            sendPart(part.payload(), key, dispatch);
            printer.message("sent: " + part.text());
        }
        dispatch.finish();
        awaitArrivals(dispatch.transactions().subList(groups.size(), groups.size() + foreign.size()));
    }

    private void requireFunds(KeyPair key, Club club) {
        Address payer = submission.query(
                client -> account.wallet(key, client, client.network()).address());
        StateView state = club.state();
        long funds = club.firstKey(payer.text(club.network().addressPrefix()))
                .map(state::funds)
                .orElseGet(() -> state.account(payer).balance().units());
        long sum = Stream.concat(
                        payments.stream().map(Payment::amount),
                        foreign.stream().map(part -> part.payload().units()))
                .mapToLong(Amount::units)
                .sum();
        if (sum > funds) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the payments add up to " + club.text(sum) + ", and the wallet can pay " + club.text(funds)
                                    + "; nothing was sent")
                    .because(Fault.BALANCE_TOO_LOW.slug());
        }
    }

    private void sendPart(Payload part, KeyPair key, Dispatch dispatch) {
        resolved = part;
        try {
            dispatch.add(WalletFile.exclusively(NodeKey.file(wallet), () -> submit(key))
                    .receipt()
                    .id());
        } catch (CommandFailed e) {
            throw dispatch.transactions().isEmpty()
                    ? e
                    : new CommandFailed(
                            e.exitCode(),
                            String.valueOf(e.getMessage()).replace("nothing was sent", "nothing more was sent"),
                            e);
        }
    }

    private void send(KeyPair key) {
        Submission.Result result = WalletFile.exclusively(NodeKey.file(wallet), () -> submit(key));
        foreign.forEach(part -> printer.message("sent: " + part.text()));
        finish(result);
        awaitArrivals(List.of(result.receipt().id()));
    }

    /** @param transactions those of the foreign payments, in their order */
    private void awaitArrivals(List<Hash> transactions) {
        for (int i = 0; isUntilArrived && i < foreign.size(); i++) {
            submission.awaitArrival(foreign.get(i), transactions.get(i), printer);
            hasAwaited = true;
        }
    }

    @Override
    public Optional<IgnoredOption> ignored() {
        return hasAwaited
                ? Optional.empty()
                : Optional.of(new IgnoredOption("--until-arrived", "no payment to another ledger was submitted"));
    }

    private void finish(Submission.Result result) {
        submission.finish(
                result,
                printer,
                payment ->
                        "kindling wallet send " + ShellWord.of(wallet) + " --payment " + payment + " --reference TEXT");
    }

    /** Empty unless several keys must sign. */
    private Optional<PartlySigned> begin(PeerClient client, KeyPair key) throws IOException {
        NetworkAnswer network = client.network();
        if (!network.canChangeKeys()) {
            return Optional.empty();
        }
        TransactionSigner next = price.next(client, network, account.wallet(key, client, network));
        Payload payload = SignedPayload.containing(payload(), separateReference());
        return next.needsOthers()
                ? Optional.of(price.terms(fee).begin(nonce == null ? next : next.withNonce(nonce), payload))
                : Optional.empty();
    }

    /** With {@code --nonce}, signs again to replace a waiting transaction that pays no fee. */
    private Submission.Result submit(KeyPair key) {
        try {
            return new Submission.Result(submission.submit(client -> sign(client, key, UnaryOperator.identity())));
        } catch (CommandFailed e) {
            ProblemDetails conflict = Sending.refusal(e)
                    .map(ProblemException::problem)
                    .filter(problem -> nonce != null && problem.rivalFee().equals(Optional.of(0L)))
                    .orElseThrow(() -> e);
            long rivalExpiry = conflict.rivalExpiry().orElse(0L);
            Receipt receipt = submission.submit(client -> sign(client, key, own -> own.replacing(0, rivalExpiry)));
            conflict.rival().ifPresent(rival -> printer.message("it replaces transaction " + rival.hex()));
            return new Submission.Result(receipt, conflict.rival(), Optional.empty());
        }
    }

    private SignedPayload sign(PeerClient client, KeyPair key, UnaryOperator<TransactionSigner> change)
            throws IOException {
        NetworkAnswer network = client.network();
        Payload payload = payload();
        if (content.earlierPayment().isPresent()) {
            requireWithoutReference(
                    client,
                    content.earlierPayment().get(),
                    account.wallet(key, client, network).address().text(network.addressPrefix()));
        }
        TransactionSigner next = price.next(client, network, account.wallet(key, client, network));
        // A script that numbers its transactions counts on a reference to take a nonce.
        TransactionSigner numbered =
                nonce == null ? next : next.withNonce(nonce).withSeparateReferences();
        return SignedPayload.of(
                payload, separateReference(), change.apply(numbered), numbered.follower(next), price.terms(fee)::sign);
    }

    /** Rationale: only the first reference by the sender of a payment counts; another one would cost a fee in vain. */
    private static void requireWithoutReference(PeerClient client, Hash id, String sender) throws IOException {
        TransactionAnswer found = client.transaction(id)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.REFUSED, "the peer does not know transaction " + id.hex() + "; nothing was sent"));
        TransactionSummary payment = found.transaction()
                .filter(own -> !own.payments().isEmpty() && own.sender().equals(sender))
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.REFUSED,
                        "transaction " + id.hex() + " is no payment by this wallet; nothing was sent"));
        if (payment.reference().isPresent()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "this payment already has the reference '"
                            + payment.reference().get() + "', which cannot be changed; nothing was sent");
        }
    }

    /** Names are resolved once. With several transactions, this returns the first. */
    private Payload resolve(PeerClient client, KeyPair key) throws IOException {
        NetworkAnswer network = client.network();
        LedgerWords words = LedgerWords.of(client, network);
        ForeignPayments others = new ForeignPayments(client, network, words, printer);
        List<String> local = new ArrayList<>();
        for (String text : content.payments()) {
            others.find(
                            text,
                            account.wallet(key, client, network).address(),
                            reference.text().orElse(""))
                    .ifPresentOrElse(foreign::add, () -> local.add(text));
        }
        if (isBooking() && !foreign.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "a payment to another ledger has no --kind and no --category; use --reference");
        }
        resolved = foreign.isEmpty()
                ? content.payload(words, reference.text())
                : local.isEmpty() ? foreign.get(0).payload() : PayloadOption.transfer(local, words);
        words.doubt().ifPresent(printer::message);
        if (resolved instanceof Payload.Transfer transfer) {
            Sending.confirmRecipients(transfer.payments(), words, printer);
            payments = transfer.payments();
            resolved = paying(payments);
        }
        if (isBooking()) {
            Sending.require(Feature.BOOKS, network, "a kind or a category");
        }
        return resolved;
    }

    private Payload payload() {
        return Objects.requireNonNull(resolved);
    }

    private boolean isBooking() {
        return kind != null || category != null;
    }

    /** A booking and a payment to another ledger contain their reference. */
    private Optional<String> separateReference() {
        return reference
                .text()
                .filter(text -> !isBooking() && Payloads.pledgeAct(payload()).isEmpty());
    }

    private Payload paying(List<Payment> part) {
        if (!isBooking()) {
            return new Payload.Transfer(part);
        }
        Purpose purpose = PurposeOption.of(
                kind == null ? Purpose.Kind.PAYMENT : kind,
                category == null ? "" : category,
                reference.text().orElse(""));
        return new Payload.Booking(part, purpose, Optional.empty(), Optional.empty());
    }
}
