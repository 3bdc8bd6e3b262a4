package org.kindling.cli.once;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.client.KindlingClient;
import org.kindling.client.OutcomeUnknownException;
import org.kindling.client.Receipt;
import org.kindling.client.WaitTarget;
import org.kindling.client.http.ProblemException;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.payment.Outcome;
import org.kindling.client.payment.Paid;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.WalletLink;

/** One run of a Java {@link Program}: it makes the calls that its log lacks, and asks about those that are open. */
public final class JavaPayer {
    /** Begins the detail of a call that ends with a used nonce before its time is over. */
    static final String GAVE_UP_EARLY = "before its time-out: ";

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int ASYNC_CALLS = 4;

    private final Program program;
    private final Wallet wallet;
    private final boolean isVerifying;
    private KindlingClient client;
    private VerifiedClient verified;

    private JavaPayer(Program program) {
        this.program = program;
        this.wallet = Wallet.open(program.file("payer.wallet"));
        this.isVerifying = program.kind().isVerifying();
    }

    /** @param arguments the directory of the program */
    public static void main(String[] arguments) throws Exception {
        new JavaPayer(Program.read(arguments[0])).run();
    }

    private void run() throws Exception {
        if (isVerifying) {
            WalletLink link = WalletLink.parse(program.entrance());
            Cluster.poll("it connects", () -> {
                verified = VerifiedClient.connect(link, wallet);
                return true;
            });
        } else {
            String token = Files.readString(program.file("token"));
            Cluster.poll("it connects", () -> {
                client = KindlingClient.connect(program.entrance(), token).withRetryTimeout(TIMEOUT);
                return true;
            });
        }
        int together = program.kind() == Program.Kind.ASYNC_CLIENT ? ASYNC_CALLS : 1;
        for (int next = program.told().size(); next < program.orders().size(); next += together) {
            Cluster.poll("its peer runs", () -> isVerifying || client.peer().head() != null);
            IntStream.range(next, Math.min(next + together, program.orders().size()))
                    .mapToObj(this::call)
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        for (Told told : program.lastTold().values()) {
            if (told.state().isDecided()) {
                continue;
            }
            if (program.orders().get(told.order()).hasId()) {
                call(told.order()).join();
            } else if (!told.transaction().isEmpty()) {
                resolve(told);
            }
        }
    }

    private CompletableFuture<Void> call(int index) {
        program.log(Told.of(index, Told.State.CALLED, ""));
        long startNanos = System.nanoTime();
        CompletableFuture<Told> result;
        try {
            result = send(index, program.orders().get(index));
        } catch (IOException | MalformedException | IllegalArgumentException e) {
            result = CompletableFuture.failedFuture(e);
        }
        return result.exceptionally(
                        e -> failure(index, e instanceof CompletionException ? e.getCause() : e, startNanos))
                .thenAccept(program::log);
    }

    private CompletableFuture<Told> send(int index, Order order) throws IOException, MalformedException {
        Address payee = Address.parse("kd", program.payee());
        Amount amount = Amount.of(order.amount());
        Payload.Booking booking = Payload.Booking.to(
                payee, amount, new Purpose(Purpose.Kind.PAYMENT, order.hasId() ? "" : "Food", order.reference()));
        boolean isAsync = program.kind() == Program.Kind.ASYNC_CLIENT;
        if (order.hasId()) {
            return sendOnce(order, booking, isAsync)
                    .thenApply(paid -> Told.of(
                            index,
                            Told.State.MADE,
                            paid.transaction().map(Hash::hex).orElse("")));
        }
        Payload payload = switch (order.act()) {
            case TRANSFER -> new Payload.Transfer(booking.payments(), Optional.of(order.reference()));
            case BOOKING -> booking;
            case CHANGE_KEYS -> handOver(successor(wallet));
            case DEPOSIT, SPLIT, STANDING_ORDER -> throw new AssertionError(order + " is for commands");
        };
        boolean isTransfer = order.act() == Order.Act.TRANSFER;
        CompletableFuture<Hash> id;
        if (isVerifying) {
            id = CompletableFuture.completedFuture(verified.send(payload));
        } else if (isAsync) {
            id = (isTransfer
                            ? client.payAsync(wallet, program.payee(), order.amount(), order.reference())
                            : client.sendAsync(wallet, payload))
                    .thenApply(Receipt::id);
        } else {
            id = CompletableFuture.completedFuture((isTransfer
                            ? client.pay(wallet, program.payee(), order.amount(), order.reference())
                            : client.send(wallet, payload))
                    .id());
        }
        return id.thenApply(hash -> Told.of(index, Told.State.ACKNOWLEDGED, hash.hex()));
    }

    private CompletableFuture<Paid> sendOnce(Order order, Payload.Booking booking, boolean isAsync) throws IOException {
        if (isAsync) {
            return client.payOnceAsync(wallet, order.id(), program.payee(), order.amount(), order.reference());
        }
        return CompletableFuture.completedFuture(
                isVerifying
                        ? verified.sendOnce(order.id(), booking)
                        : client.payOnce(wallet, order.id(), program.payee(), order.amount(), order.reference()));
    }

    private static Told.State stateOf(Outcome outcome) {
        return Told.State.valueOf(outcome.name());
    }

    private static Told failure(int index, Throwable failure, long startNanos) {
        if (failure instanceof OutcomeUnknownException unknown) {
            return new Told(
                    index,
                    Told.State.UNKNOWN,
                    unknown.id().hex(),
                    SubmitRequest.of(unknown.transaction()).transaction(),
                    failure.toString());
        }
        boolean isEarly = failure instanceof ProblemException problem
                && problem.is(Fault.NONCE_USED)
                && !failure.toString().contains("gateway")
                && System.nanoTime() - startNanos < TIMEOUT.toNanos();
        return new Told(index, stateOf(Outcome.of(failure)), "", "", (isEarly ? GAVE_UP_EARLY : "") + failure);
    }

    private void resolve(Told told) {
        try {
            Told.State state = told.state() == Told.State.UNKNOWN
                    ? repeat(decode(told.signed()).orElseThrow())
                    : await(new Hash(Bytes.fromHex(told.transaction())));
            program.log(new Told(told.order(), state, told.transaction(), told.signed(), "on asking"));
        } catch (IOException e) {
            program.log(new Told(told.order(), told.state(), told.transaction(), told.signed(), e.toString()));
        }
    }

    private Told.State repeat(Transaction transaction) throws IOException {
        KindlingClient impatient = isVerifying ? null : client.withRetryTimeout(Duration.ZERO);
        Outcome outcome = isVerifying ? verified.outcome(transaction) : impatient.outcome(transaction);
        if (outcome != Outcome.UNKNOWN) {
            return stateOf(outcome);
        }
        try {
            if (isVerifying) {
                verified.repeat(transaction);
            } else {
                impatient.repeat(transaction);
            }
            return Told.State.ACKNOWLEDGED;
        } catch (ProblemException nonceUsed) {
            return Told.State.NOT_MADE;
        }
    }

    /** Sends nothing, which would hide a loss. */
    private Told.State await(Hash id) throws IOException {
        if (isVerifying) {
            return verified.transaction(id).isPresent() ? Told.State.MADE : Told.State.ACKNOWLEDGED;
        }
        try {
            client.await(id, new WaitTarget.Final(), Duration.ZERO);
            return Told.State.MADE;
        } catch (IOException e) {
            return Outcome.of(e) == Outcome.NOT_MADE ? Told.State.NOT_MADE : Told.State.ACKNOWLEDGED;
        }
    }

    /** The key to which {@link Order.Act#CHANGE_KEYS} gives the account. */
    static Wallet successor(Wallet first) {
        return Wallet.of(KeyPair.fromSeed(
                        Hash.sha256(first.key().seed().toArray()).bytes()))
                .signingFor(first.address());
    }

    static Payload handOver(Wallet to) {
        return new PayloadV2.SetKeys(new AccountKeys(Signers.of(to.publicKey()), 0));
    }

    /** Empty if it is malformed, so that no peer accepts it. */
    static Optional<Transaction> decode(String base64) {
        try {
            return Optional.of(LedgerReader.transaction(Base64.getDecoder().decode(base64)));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }
}
