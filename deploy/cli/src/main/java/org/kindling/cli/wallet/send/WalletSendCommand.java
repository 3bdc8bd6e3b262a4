package org.kindling.cli.wallet.send;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.books.BookingKind;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.api.problem.ProblemDetails;
import org.kindling.cli.option.LedgerText;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.support.WriteReport;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.ActorOption;
import org.kindling.cli.transaction.Charging;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.IdOption;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.cli.transaction.Sender;
import org.kindling.cli.transaction.Sending;
import org.kindling.cli.transaction.journal.PipeReader;
import org.kindling.client.PeerClient;
import org.kindling.client.Receipt;
import org.kindling.client.TransactionSigner;
import org.kindling.client.http.ProblemException;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.proof.JournalPage;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
            "  kindling wallet send shop.wallet --to Anna=25 --id refund-17 --data me",
            "  kindling wallet send alice.wallet --to Ben@rowing=12 --until-arrived --data me",
            "  kindling wallet send alice.wallet --to treasury=20 --kind withdrawal --data me",
            "  kindling wallet send bob.wallet --account kd1… --to kd1…=25 --save rent.tx --data me",
            "  kindling wallet send a.wallet --notarize a.pdf --data me --wait available:6",
            "  kindling wallet send alice.wallet --inscribe note.txt --data me",
            "  kindling wallet send me --notarize a.pdf --data me      in a private network: signed by the peer itself"
        })
public final class WalletSendCommand implements Runnable, IgnoredOption.Source, PipeReader {
    @Mixin
    private ActorOption actor;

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
    private CosignOption cosign;

    @Mixin
    private Dispatch dispatch;

    @Mixin
    private IdOption id;

    private boolean hasAwaited;

    @Override
    public void run() {
        if (isBooking() && !content.isPayment()) {
            throw new CommandFailed(ExitCode.USAGE, "--kind and --category describe a payment; use them with --to");
        }
        if (id.isGiven() && (!content.isPayment() || nonce != null)) {
            throw new CommandFailed(ExitCode.USAGE, "--id names a payment; use it with --to, and without --nonce")
                    .with(WriteReport.NOT_MADE);
        }
        content.readFile(reference.text());
        KeyPair key = actor.wallet().key();
        if (id.isGiven()) {
            payOnce(key);
            return;
        }
        dispatch.requireReachable();
        List<Payload> plan = dispatch.continuation().plans(() -> dispatch.peer().query(this::plan));
        if (plan.size() > 1) {
            sendApart(plan);
            return;
        }
        // A file may have changed since its journal was sought.
        Payload payload = content.fromFile().orElse(plan.get(0));
        if (!cosign.passesOn(sender(UnaryOperator.identity()), payload, dispatch.printer())) {
            send(payload);
        }
    }

    @Override
    public Optional<Hash> readPipe() {
        return content.readAhead(reference.text());
    }

    private Wallet payer() {
        return actor.payer(dispatch.peer());
    }

    /** @param change for a transaction with {@code --nonce} */
    private Sender sender(UnaryOperator<TransactionSigner> change) {
        Sender sender = dispatch.price()
                .sender(actor.wallet().file(), payer(), fee, dispatch.peer())
                .withReference(reference.text());
        Long own = nonce;
        // A script that numbers its transactions counts on a reference to take a nonce.
        return own == null
                ? sender
                : sender.numberedBy(next -> change.apply(next.withNonce(own).withSeparateReferences()));
    }

    private void payOnce(KeyPair key) {

        Club club = dispatch.club("--id");
        LedgerWords words = club.words();
        if (content.payments().stream().anyMatch(text -> ForeignPayments.isForeign(text, words))) {
            throw IdOption.unsupported("a payment to another ledger cannot have an --id");
        }
        Address payer = payer().address();
        PublicKey firstKey = payer.equals(Address.of(key.publicKey()))
                ? key.publicKey()
                : club.firstKey(payer.text(words.prefix()))
                        .orElseThrow(() -> new CommandFailed(
                                        ExitCode.REFUSED,
                                        "this wallet does not sign for " + payer.text(words.prefix())
                                                + "; nothing was signed")
                                .because(Fault.WRONG_SIGNERS.slug()));
        Actor signer = Actor.of(club, actor.wallet().file(), key, firstKey);
        id.pay(signer, club, dispatch, dispatch.price().terms(fee), first -> {
            List<Payment> payments = Sending.checked(() -> content.payments().stream()
                    .map(text ->
                            words.payment(text, first.isPresent() ? club::anyRecipient : words.accounts()::recipient))
                    .toList());
            words.doubt().ifPresent(dispatch.printer()::message);
            Payload.Booking booking = Sending.checked(() -> booking(payments));
            if (first.isEmpty()) {
                if (club.network().branch() == JournalPage.RULES_ID) {
                    dispatch.peer().query(client -> {
                        Sender.checkParent(client, text -> dispatch.printer().message("warning: " + text));
                        return client;
                    });
                }
                check(booking, club);
                Sending.confirmRecipients(payments, words, dispatch.printer());
            }
            return booking;
        });
    }

    private void sendApart(List<Payload> plan) {
        Club club = Club.ifAny(dispatch.peer()).orElseThrow();

        Map<Hash, ForeignPayments.Part> foreign = new LinkedHashMap<>();
        for (Payload payload : plan) {
            Hash sent = submit(payload).receipt().id();
            dispatch.add(sent);
            Payloads.transfer(payload)
                    .map(Payload.Transfer::payments)
                    .or(() -> Payloads.booking(payload).map(Payload.Booking::payments))
                    .orElse(List.of())
                    .forEach(payment -> dispatch.printer()
                            .message("sent: " + club.text(payment.amount().units()) + " to "
                                    + club.name(payment.to().text(club.network().addressPrefix()))));
            ForeignPayments.Part.of(payload, club.words()).ifPresent(part -> {
                dispatch.printer().message("sent: " + part.text());
                foreign.put(sent, part);
            });
        }
        dispatch.finish();
        foreign.forEach(this::awaitArrival);
    }

    private void requireFunds(List<Payload> plan, Club club) {
        Address payer = payer().address();

        long funds = club.firstKey(payer.text(club.network().addressPrefix()))
                .map(club::funds)
                .orElseGet(() -> club.account(payer).balance());
        long sum = plan.stream().map(Payload::units).mapToLong(Amount::units).sum();
        if (sum > funds) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            "the payments add up to " + club.text(sum) + ", and the wallet can pay " + club.text(funds)
                                    + "; nothing was sent")
                    .because(Fault.BALANCE_TOO_LOW.slug());
        }
    }

    private void send(Payload payload) {
        if (dispatch.continuation().earlier().isEmpty()) {
            content.earlierPayment().ifPresent(this::requireWithoutReference);
        }
        Optional<ForeignPayments.Part> foreign = Payloads.pledgeAct(payload)
                .flatMap(any -> ForeignPayments.Part.of(
                        payload, Club.ifAny(dispatch.peer()).orElseThrow().words()));
        ReceiptReport result = submit(payload);
        foreign.ifPresent(part -> dispatch.printer().message("sent: " + part.text()));
        boolean lacksReference = dispatch.continuation().continues()
                && result.receipt().referenceFailure().isPresent();
        ReceiptReport report = lacksReference ? withNewReference(result.receipt()) : result;
        report.finish(dispatch);
        report.requireReference(
                "kindling wallet send " + ShellWord.of(actor.wallet().file()), dispatch.peer());
        foreign.ifPresent(part -> awaitArrival(result.receipt().id(), part));
    }

    /** For a payment of an earlier run whose separate reference the peer does not take. */
    private ReceiptReport withNewReference(Receipt payment) {
        boolean hasOne = dispatch.peer()
                .query(client -> client.transaction(payment.id()))
                .flatMap(TransactionAnswer::transaction)
                .flatMap(TransactionSummary::reference)
                .isPresent();
        Payload stored = new PaymentReference(payment.id(), reference.text().orElseThrow()).inscription();
        Sender sender = dispatch.sender(actor.wallet().file(), payer());
        Optional<SubmitAnswer> added =
                hasOne ? Optional.empty() : Optional.of(sender.send(stored).transaction());
        return new ReceiptReport(new Receipt(payment.transaction(), added, Optional.empty()));
    }

    private void awaitArrival(Hash transaction, ForeignPayments.Part part) {
        if (isUntilArrived) {
            ForeignPayments.awaitArrival(part, transaction, dispatch);
            hasAwaited = true;
        }
    }

    @Override
    public Optional<IgnoredOption> ignored() {
        return hasAwaited
                ? Optional.empty()
                : Optional.of(new IgnoredOption("--until-arrived", "no payment to another ledger was submitted"));
    }

    /** With {@code --nonce}, signs again to replace a waiting transaction that pays no fee. */
    private ReceiptReport submit(Payload payload) {
        try {
            return new ReceiptReport(sender(UnaryOperator.identity()).send(payload));
        } catch (CommandFailed e) {
            ProblemDetails conflict = Sending.refusal(e)
                    .map(ProblemException::problem)
                    .filter(problem -> nonce != null && problem.rivalFee().equals(Optional.of(0L)))
                    .orElseThrow(() -> e);
            long rivalExpiry = conflict.rivalExpiry().orElse(0L);
            Receipt receipt = sender(own -> own.replacing(0, rivalExpiry)).send(payload);
            conflict.rival().ifPresent(rival -> dispatch.printer().message("it replaces transaction " + rival.hex()));
            return new ReceiptReport(receipt, conflict.rival(), Optional.empty());
        }
    }

    /** Rationale: only the first reference by the sender of a payment counts; another one would cost a fee in vain. */
    private void requireWithoutReference(Hash id) {
        String sender = payer().address().text(LedgerWords.of(dispatch.peer()).prefix());
        TransactionAnswer found = dispatch.peer()
                .query(client -> client.transaction(id))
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

    /** The payload of each transaction. */
    private List<Payload> plan(PeerClient client) throws IOException {
        NetworkAnswer network = client.network();
        LedgerWords words = LedgerWords.of(client, network);
        ForeignPayments others = new ForeignPayments(
                client, network, words, dispatch.printer(), actor.wallet().key());
        List<Payload> foreign = new ArrayList<>();
        List<String> local = new ArrayList<>();
        for (String text : content.payments()) {
            others.find(text, payer().address(), reference.text().orElse(""))
                    .ifPresentOrElse(foreign::add, () -> local.add(text));
        }
        if (isBooking() && !foreign.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "a payment to another ledger has no --kind and no --category; use --reference");
        }
        Payload whole = foreign.isEmpty()
                ? content.payload(words, reference.text())
                : local.isEmpty() ? foreign.get(0) : PayloadOption.transfer(local, words);
        words.doubt().ifPresent(dispatch.printer()::message);
        if (!content.isPayment()) {
            return List.of(whole);
        }
        List<Payment> payments =
                Payloads.transfer(whole).map(Payload.Transfer::payments).orElse(List.of());
        Sending.confirmRecipients(payments, words, dispatch.printer());
        if (isBooking()) {
            check(booking(payments), Club.of(dispatch.peer(), "a kind or a category"));
        }
        boolean arePrivate = payments.size() > 1
                && Club.ifAny(dispatch.peer())
                        .filter(club -> club.totals().privateDebts())
                        .isPresent();
        Stream<List<Payment>> groups =
                arePrivate || payments.isEmpty() ? payments.stream().map(List::of) : Stream.of(payments);
        List<Payload> plan =
                Stream.concat(groups.map(this::paying), foreign.stream()).toList();
        if (plan.size() > 1) {
            String each = arePrivate ? "debts are private here, so each recipient" : "each recipient in another ledger";
            if (nonce != null || sender(UnaryOperator.identity()).needsOthers()) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        each + " needs a transaction of its own; nothing was signed; name one recipient at a time");
            }
            requireFunds(plan, Club.ifAny(dispatch.peer()).orElseThrow());
            dispatch.printer().message(each + " gets a transaction of its own");
        }
        if (network.branch() == JournalPage.RULES_ID && !id.isGiven()) {
            // Once it is signed, no refusal is certain there.
            Club.ifAny(dispatch.peer()).ifPresent(club -> requireFunds(plan, club));
        }
        return withOwnerships(plan, others);
    }

    private List<Payload> withOwnerships(List<Payload> plan, ForeignPayments others) throws IOException {
        Address payer = payer().address();
        if (others.ownerships(payer).isEmpty()) {
            return plan;
        }
        if (nonce != null || sender(UnaryOperator.identity()).needsOthers()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the first deposit in a checked child needs an account with one signer, and no --nonce; nothing was"
                            + " signed; pay an address there instead");
        }
        Club club = Club.ifAny(dispatch.peer()).orElseThrow();
        requireFunds(plan, club);
        // That of an earlier command may still wait.
        club.firstKey(payer.text(club.words().prefix())).ifPresent(club::awaitBlock);
        List<Payload> ownerships = others.ownerships(payer);
        ownerships.forEach(each -> ForeignPayments.requireUnowned(each, club));
        return Stream.concat(ownerships.stream(), plan.stream()).toList();
    }

    private void check(Payload.Booking booking, Club club) {
        club.requireCertain(booking);
        if (kind != Purpose.Kind.DUES) {
            return;
        }
        boolean mayBeCollected;
        try {
            Charging.unknownDues(club, payer().address(), booking.purpose()).ifPresent(dispatch.printer()::message);
            mayBeCollected = club.requests(payer().address(), /* isOnlyAlive= */ false).stream()
                    .filter(dues -> dues.kind() == BookingKind.DUES && dues.months() > 0)
                    .filter(dues -> category == null
                            || category.equalsIgnoreCase(dues.category().orElse("")))
                    .limit(1)
                    .anyMatch(dues -> dues.isAlive() ? !dues.isPayable() : dues.paid() > 0);
        } catch (CommandFailed unlisted) {
            mayBeCollected = true;
        }
        if (mayBeCollected) {
            dispatch.printer()
                    .message("warning: agreed dues are collected when they are due; if that comes first,"
                            + " this payment counts for the next period, as 'kindling dues list' shows");
        }
    }

    private boolean isBooking() {
        return kind != null || category != null;
    }

    private Payload paying(List<Payment> part) {
        return isBooking() ? booking(part) : new Payload.Transfer(part);
    }

    private Payload.Booking booking(List<Payment> part) {
        Purpose purpose = PurposeOption.of(
                kind == null ? Purpose.Kind.PAYMENT : kind,
                category == null ? "" : category,
                reference.text().orElse(""));
        return new Payload.Booking(part, purpose, Optional.empty(), Optional.empty());
    }
}
