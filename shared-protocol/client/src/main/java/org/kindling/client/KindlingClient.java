package org.kindling.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.topic.PostsAnswer;
import org.kindling.client.file.FileSigner;
import org.kindling.client.file.SharedFiles;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.UnreachableException;
import org.kindling.client.internal.IdAccount;
import org.kindling.client.internal.LedgerAccess;
import org.kindling.client.internal.Retries;
import org.kindling.client.partner.Partners;
import org.kindling.client.payment.IdReusedException;
import org.kindling.client.payment.Outcome;
import org.kindling.client.payment.Paid;
import org.kindling.client.payment.PaymentUnknownException;
import org.kindling.client.tab.TabSender;
import org.kindling.client.tab.Tabs;
import org.kindling.client.topic.Topic;
import org.kindling.client.topic.internal.PagedTopic;
import org.kindling.client.topic.internal.PostQueue;
import org.kindling.client.wallet.Wallet;
import org.kindling.files.FileHash;
import org.kindling.protocol.Check;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentId;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.JournalPage;

/**
 * Pays, notarises and reads the ledger through one peer. It chooses nonce, fee and expiry, and signs in this process.
 *
 * <p>Immutable and thread-safe, with nothing to close. A lone call leaves at once, and concurrent calls share requests.
 * While the peer is busy, has no room or does not answer, a call tries again for {@link #withRetryTimeout a time}. At
 * most one transaction of a call is accepted. If a method that sends throws anything but an {@link
 * OutcomeUnknownException} or a {@link PaymentUnknownException}, it is not made; see {@link Outcome#of}.
 */
public final class KindlingClient {
    /** The default of {@link #withFeeMax}, in units. */
    public static final long FEE_MAX = SigningTerms.FEE_MAX;

    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(5);
    /** So many refused questions in a row end a wait. */
    private static final int REFUSALS_MAX = 5;

    private final PeerClient peer;
    private final NetworkAnswer network;
    private final WalletQueues queues;
    private final SigningTerms terms;
    private final Duration retryTimeout;

    private KindlingClient(
            PeerClient peer, NetworkAnswer network, WalletQueues queues, SigningTerms terms, Duration retryTimeout) {
        this.queues = queues;
        this.peer = peer;
        this.network = network;
        this.terms = terms;
        this.retryTimeout = retryTimeout;
    }

    /** Connects to the running peer with this data directory, and follows it to another port after a restart. */
    public static KindlingClient connect(Path dataDirectory) throws IOException {
        return connect(PeerClient.of(dataDirectory));
    }

    /**
     * @param url such as {@code http://127.0.0.1:8080}
     * @param token the content of {@code api.token} in the peer's data directory; empty for reading
     */
    public static KindlingClient connect(String url, String token) throws IOException {
        return connect(PeerClient.of(url, token));
    }

    /** Asks the peer for its network, once; fails at once if it does not answer. */
    public static KindlingClient connect(PeerClient peer) throws IOException {
        NetworkAnswer network = peer.network();
        return new KindlingClient(peer, network, new WalletQueues(peer, network), SigningTerms.STANDARD, RETRY_TIMEOUT);
    }

    /** A client that pays at most this fee for a transaction; the network sets the fee. */
    public KindlingClient withFeeMax(long units) {
        Check.argument(units >= 0 && units <= Amount.MAX_UNITS, "%s units are no fee", units);
        return new KindlingClient(peer, network, queues, terms.withFeeMax(units), retryTimeout);
    }

    /** A client whose transactions expire if they are in no block after this time; the default is seven days. */
    public KindlingClient withValidity(Duration time) {
        Check.argument(!time.isNegative() && !time.isZero(), "a validity is positive, not %s", time);
        return new KindlingClient(peer, network, queues, terms.withValidity(time), retryTimeout);
    }

    /** A client that repeats a request for this time; the default is 30 seconds. */
    public KindlingClient withRetryTimeout(Duration time) {
        return new KindlingClient(peer, network, queues, terms, time);
    }

    /** A client that signs with this fee and validity. */
    public KindlingClient withTerms(SigningTerms other) {
        return new KindlingClient(peer, network, queues, other, retryTimeout);
    }

    /** The client of all other routes. */
    public PeerClient peer() {
        return peer;
    }

    /** Bookings, requests, standing orders and settings. */
    public Books books() {
        return new Books(this, retryTimeout);
    }

    /** Documents and receipts; under every version of the rules. */
    public SharedFiles files() {
        return files(WAIT_TIMEOUT);
    }

    /** The same, with this time for the block of each record instead of five minutes. */
    public SharedFiles files(Duration blockTimeout) {
        return new TrustedAccess(this, retryTimeout, blockTimeout).open(SharedFiles.class);
    }

    /** Signs the records of {@link #files} with this wallet alone. */
    public FileSigner fileSigner(Wallet wallet) throws IOException {
        return new FileSigner(
                firstKey(wallet), record -> Optional.of(send(wallet, record).id()), OptionalLong.of(0));
    }

    private PublicKey firstKey(Wallet wallet) throws IOException {
        return read(() -> peer.account(address(wallet)))
                .keys()
                .map(AccountAnswer.Keys::firstKey)
                .orElse(wallet.publicKey());
    }

    /** Tabs without a key: enough for a till to learn of them, and to settle as long as that is free. */
    public Tabs tabs() {
        return access().open(Tabs.class);
    }

    /** Tabs that this wallet opens, settles and closes. */
    public Tabs tabs(Wallet wallet) throws IOException {
        return tabs().with(new TabSender(
                firstKey(wallet), wallet.publicKey(), act -> send(wallet, act).id()));
    }

    /** Other ledgers, and the payloads that concern them. */
    public Partners partners() {
        return access().open(Partners.class);
    }

    /** A topic for reading only. */
    public Topic topic(String name) {
        return topicWith(name, batch -> {
            throw new IllegalStateException("a post needs a wallet; use topic(name, wallet)");
        });
    }

    /**
     * A topic to which this wallet posts.
     *
     * @throws RefusedException if the network has no validators
     */
    public Topic topic(String name, Wallet wallet) throws IOException {
        return read(() -> {
            new WaitTarget.Final().requireReachable(peer);
            return topicWith(name, batch -> send(wallet, batch).id());
        });
    }

    private Topic topicWith(String name, PostQueue.Submission submission) {
        PagedTopic.Pages pages = (after, max) -> {
            PostsAnswer page = access().read(PagedTopic.target(name, after, max));
            // After each page, because retries hide a restart of the peer.
            if (!read(peer::network).id().equals(network.id())) {
                throw new RefusedException(
                        RefusedException.Reason.OTHER_NETWORK,
                        "the peer at " + peer.url()
                                + " now belongs to another network; connect again, and read from 0");
            }
            return page;
        };
        return new PagedTopic(name, access(), () -> pages, new PostQueue(name, submission, this::awaitFinal));
    }

    LedgerAccess access() {
        return new TrustedAccess(this, retryTimeout, WAIT_TIMEOUT);
    }

    /** The rules of the network, as they were when the client connected. */
    public NetworkAnswer network() {
        return network;
    }

    /** The address of a wallet in this network, such as {@code kd1…}. */
    public String address(Wallet wallet) {
        return wallet.address().text(network.addressPrefix());
    }

    /**
     * Pays units to an address.
     *
     * @throws IllegalArgumentException if the address is mistyped or of another network, or the units are not positive
     */
    public Receipt pay(Wallet from, String to, long units) throws IOException {
        return send(from, Payload.Transfer.to(parse(to), Amount.of(units)));
    }

    /**
     * As {@link #pay(Wallet, String, long)}, and says what for. Under version 1 of the rules that takes a second fee.
     *
     * @param reference one line of at most 140 characters; public and permanent
     */
    public Receipt pay(Wallet from, String to, long units, String reference) throws IOException {
        return send(from, Payload.Transfer.to(parse(to), Amount.of(units)), Optional.of(reference));
    }

    /** As {@link #pay(Wallet, String, long)}, without waiting for the peer; see {@link #sendAsync}. */
    public CompletableFuture<Receipt> payAsync(Wallet from, String to, long units) {
        return sendAsync(from, Payload.Transfer.to(parse(to), Amount.of(units)));
    }

    /** As {@link #pay(Wallet, String, long, String)}, without waiting for the peer; see {@link #sendAsync}. */
    public CompletableFuture<Receipt> payAsync(Wallet from, String to, long units, String reference) {
        return queues.sendAsync(from, order(Payload.Transfer.to(parse(to), Amount.of(units)), Optional.of(reference)));
    }

    /**
     * Pays unless the account has used this id, on any machine, and returns when the payment is final. It waits for
     * {@link #withRetryTimeout that time}.
     *
     * @param id see {@link PaymentId}
     * @throws IdReusedException if the id was used with other terms
     * @throws PaymentUnknownException if it is not final in time; call this again
     */
    public Paid payOnce(Wallet from, String id, String to, long units) throws IOException {
        return payOnce(from, id, to, units, "");
    }

    /** As {@link #payOnce(Wallet, String, String, long)}, and says what for. */
    public Paid payOnce(Wallet from, String id, String to, long units, String reference) throws IOException {
        return sendOnce(from, id, payment(to, units, reference));
    }

    /** As {@link #payOnce(Wallet, String, String, long)}, without waiting; see {@link #sendOnceAsync}. */
    public CompletableFuture<Paid> payOnceAsync(Wallet from, String id, String to, long units) {
        return payOnceAsync(from, id, to, units, "");
    }

    /** As {@link #payOnce(Wallet, String, String, long, String)}, without waiting; see {@link #sendOnceAsync}. */
    public CompletableFuture<Paid> payOnceAsync(Wallet from, String id, String to, long units, String reference) {
        return sendOnceAsync(from, id, payment(to, units, reference));
    }

    /** As {@link #payOnce(Wallet, String, String, long)}, for any booking. */
    public Paid sendOnce(Wallet wallet, String id, Payload.Booking booking) throws IOException {
        return queues.ids.pay(idAccount(wallet), id, booking);
    }

    /** As {@link #sendOnce}, without waiting, unless 8,192 such calls of the wallet do. It cannot be cancelled. */
    public CompletableFuture<Paid> sendOnceAsync(Wallet wallet, String id, Payload.Booking booking) {
        return queues.ids.payAsync(idAccount(wallet), id, booking);
    }

    private Payload.Booking payment(String to, long units, String reference) {
        return Payload.Booking.to(parse(to), Amount.of(units), Purpose.of(Purpose.Kind.PAYMENT, reference));
    }

    private IdAccount idAccount(Wallet wallet) {
        return new TrustedIdAccount(peer, address(wallet), queues, wallet, terms, retryTimeout);
    }

    /** Stores the SHA-256 hash of a file, which proves later that the file existed. The file stays here. */
    public Receipt notarise(Wallet wallet, Path file) throws IOException {
        return notarise(wallet, FileHash.sha256(file));
    }

    /** Stores the hash of a document. */
    public Receipt notarise(Wallet wallet, Hash document) throws IOException {
        return send(wallet, new Payload.Notarisation(document));
    }

    /**
     * Signs and submits any payload, such as a transfer to several addresses.
     *
     * @throws RefusedException if the fee is above the limit, or several keys must sign: see {@link #begin}
     */
    public Receipt send(Wallet wallet, Payload payload) throws IOException {
        return send(wallet, payload, Optional.empty());
    }

    private Receipt send(Wallet wallet, Payload payload, Optional<String> reference) throws IOException {
        return queues.send(wallet, order(payload, reference));
    }

    /**
     * As {@link #send}, without waiting for the peer. The calls of one wallet are sent in their order; while 4,096 of
     * them wait, this method blocks. The JVM does not end by itself before they have their results.
     *
     * @return fails with what {@code send} throws; {@code cancel} returns true only if the transaction is never sent
     */
    public CompletableFuture<Receipt> sendAsync(Wallet wallet, Payload payload) {
        return queues.sendAsync(wallet, order(payload, Optional.empty()));
    }

    private WalletQueues.Order order(Payload payload, Optional<String> reference) {
        return new WalletQueues.Order(payload, reference, terms, retryTimeout);
    }

    /**
     * Signs for an account that needs several signatures. The other signers add theirs with {@link
     * PartlySigned#signedBy}, and the last one {@linkplain #submit submits} the result.
     */
    public PartlySigned begin(Wallet wallet, Payload payload) throws IOException {
        return terms.begin(read(() -> queues.ask(wallet, terms)), payload);
    }

    /**
     * Submits a signed transaction. However often that is done, it is executed at most once. It can replace a waiting
     * one with its nonce, which {@link #repeat} never does.
     */
    public Receipt submit(Transaction transaction) throws IOException {
        return new TransactionSender(peer, retryTimeout).send(new SignedPayload(transaction, Optional.empty()));
    }

    /**
     * As {@link #submit}, for the transaction of an {@link OutcomeUnknownException}. It replaces no later payment that
     * the peer knows.
     *
     * @throws org.kindling.client.http.ProblemException only if another transaction with its nonce is final
     * @throws OutcomeUnknownException after any other failure
     */
    public Receipt repeat(Transaction transaction) throws IOException {
        return TransactionSender.receipt(new TransactionSender(peer, retryTimeout).repeat(transaction), transaction);
    }

    /** What the final ledger says about a transaction now. It sends nothing. */
    public Outcome outcome(Transaction transaction) {
        return new TransactionSender(peer, retryTimeout).outcome(transaction);
    }

    /** Waits up to five minutes until a transaction is final; see {@link #await}. */
    public TransactionAnswer awaitFinal(Hash id) throws IOException {
        return await(id, new WaitTarget.Final(), WAIT_TIMEOUT);
    }

    /**
     * Waits until a transaction has reached the target, also across restarts of the peer.
     *
     * @throws NotConfirmedException if the transaction is dropped, or the time is over
     * @throws RefusedException if the network cannot reach the target
     */
    public TransactionAnswer await(Hash id, WaitTarget target, Duration timeout) throws IOException {
        Retries retries = new Retries(timeout);
        boolean isReachable = false;
        int refusals = 0;
        String state;
        do {
            try {
                if (!isReachable) {
                    target.requireReachable(peer);
                    isReachable = true;
                }
                Optional<TransactionAnswer> found = peer.transaction(id, target);
                // A checked child can still report to its parent what it has dropped.
                boolean mayCount = network.branch() == JournalPage.RULES_ID
                        && found.filter(known -> known.status() == Confirmation.DROPPED)
                                .isPresent();
                if (found.isPresent() && !mayCount && target.isReached(found.get(), peer)) {
                    return found.get();
                }
                state = mayCount
                        ? "the checked child has dropped it"
                        : found.map(KindlingClient::describe).orElse("the peer does not know it");
                refusals = mayCount ? refusals + 1 : 0;
            } catch (ProblemException | UnreachableException e) {
                refusals = Retries.isTemporary(e) ? 0 : refusals + 1;
                state = String.valueOf(e.getMessage());
            }
        } while (refusals < REFUSALS_MAX && retries.pause());
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted while waiting for transaction " + id.hex());
        }
        throw new NotConfirmedException(
                NotConfirmedException.Reason.TIMED_OUT,
                id,
                (refusals < REFUSALS_MAX
                                ? "is not confirmed after " + timeout.toSeconds() + " s: "
                                : "cannot be followed: ")
                        + state + "; it may still be executed, so wait again before you repeat it");
    }

    private static String describe(TransactionAnswer transaction) {
        return transaction.drop().isPresent()
                ? "another one competes for its nonce"
                : "it is " + Slug.of(transaction.status())
                        + transaction.delay().words().map(delay -> ", " + delay).orElse("");
    }

    /** What has become of a transaction; empty if the peer does not know it. */
    public Optional<TransactionAnswer> transaction(Hash id) throws IOException {
        return read(() -> peer.transaction(id));
    }

    /** The units of an address in the newest block, which may not be final yet. */
    public long balance(String address) throws IOException {
        return read(() -> peer.account(checked(address))).balance();
    }

    public long balance(Wallet wallet) throws IOException {
        return balance(address(wallet));
    }

    /** One page of the payments, rewards and other transactions of an address. */
    public HistoryPage history(String address, HistoryQuery query) throws IOException {
        return read(() -> HistoryPage.read(peer, checked(address), query));
    }

    /**
     * Passes on the events of the peer from the return of this method on.
     *
     * @param names such as {@code accepted-block}; none means all
     */
    public Subscription events(List<String> names, EventListener listener) throws IOException {
        return read(() -> Subscription.open(peer, names, listener));
    }

    private <T> T read(Retries.Read<T> read) throws IOException {
        return new Retries(retryTimeout).read(read);
    }

    private String checked(String address) {
        return parse(address).text(network.addressPrefix());
    }

    Address parse(String address) {
        try {
            return Address.parse(network.addressPrefix(), address);
        } catch (MalformedException e) {
            throw new IllegalArgumentException(
                    "this is not an address of the network " + network.name() + "; addresses begin with "
                            + network.addressPrefix() + "1 and contain a checksum",
                    e);
        }
    }
}
