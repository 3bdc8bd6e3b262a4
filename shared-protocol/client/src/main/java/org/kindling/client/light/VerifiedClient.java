package org.kindling.client.light;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.wallet.Cursor;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.client.OutcomeUnknownException;
import org.kindling.client.PeerClient;
import org.kindling.client.TransactionSender;
import org.kindling.client.file.FileSigner;
import org.kindling.client.file.SharedFiles;
import org.kindling.client.http.ProblemException;
import org.kindling.client.internal.Doubts;
import org.kindling.client.internal.IdQueues;
import org.kindling.client.internal.LedgerAccess;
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
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.Invitation;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Inclusion;
import org.kindling.protocol.proof.KnownRoles;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.ProofRefused;
import org.kindling.protocol.proof.Trust;
import org.kindling.protocol.proof.WalletLink;

/**
 * A client of public listeners that verifies every answer, and moves to another peer when one dies, lies or lags.
 * Thread-safe; every call blocks, and fails once no peer has answered for {@link #TIMEOUT}.
 */
public final class VerifiedClient {
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The earlier name of {@link #TIMEOUT}. */
    public static final Duration PATIENCE = TIMEOUT;

    /** How often it looks for changes of the administrators while it is used. */
    private static final Duration REVIEW = Duration.ofMinutes(10);

    private final AtomicLong reviewedMillis = new AtomicLong();
    private final PublicPeers peers;
    private final PublicPeers filePeers;
    private final WalletLink link;
    private final Wallet wallet;
    private final ProvenRoute route;
    private final IdQueues ids = new IdQueues();
    private final AtomicReference<Trust> trust;

    /** A proven transaction, with the cursor from which to continue after it. */
    public record Final(Cursor cursor, Instant time, TransactionBody body) {
        /** All that it moves, whatever its payload. */
        public List<Movement> movements() {
            return Movement.all(body);
        }

        static Final of(Inclusion proven) {
            return new Final(
                    new Cursor(proven.header().height().value(), proven.index()),
                    Instant.ofEpochMilli(proven.header().timeMillis()),
                    proven.body());
        }
    }

    private VerifiedClient(PublicPeers peers, WalletLink link, Wallet wallet, Trust trust) {
        this.peers = peers;
        this.filePeers = peers.forFiles();
        this.link = link;
        this.wallet = wallet;
        this.trust = new AtomicReference<>(trust);
        this.route = new ProvenRoute(this, peers, wallet);
    }

    /** @param wallet signs transactions, and signs in to a private network */
    public static VerifiedClient connect(WalletLink link, Wallet wallet) throws IOException {
        return signIn(link, wallet, wallet.publicKey());
    }

    /** @param account the first key of the account for which the wallet signs, after a change of its keys */
    public static VerifiedClient connect(WalletLink link, Wallet wallet, PublicKey account) throws IOException {
        return signIn(link, wallet.signingFor(Address.of(account)), account);
    }

    private static VerifiedClient signIn(WalletLink link, Wallet wallet, PublicKey account) throws IOException {
        PublicPeers peers = new PublicPeers(link, wallet.key(), account);
        Trust trust = peers.any(
                TIMEOUT,
                peer -> link.trust(ProofCodec.decode(peer.call(
                        PeerRoutes.PROOF.at().with("since", link.slot().value())))));
        if (!trust.charter().rules().voting().isOn()) {
            throw new IOException(
                    "this network has no validators, so nothing can be proven final; use KindlingClient with a peer of your own");
        }
        if (trust.isExpired(System.currentTimeMillis())) {
            throw new IOException("this wallet link is older than " + Trust.PERIOD.toDays()
                    + " days; get a new one with: kindling wallet link");
        }
        return new VerifiedClient(peers, link, wallet, trust);
    }

    public Charter charter() {
        return trust().charter();
    }

    private Trust trust() {
        return Objects.requireNonNull(trust.get());
    }

    /** Debts, limits and requests. */
    public VerifiedBooks books() {
        return new VerifiedBooks(this, peers);
    }

    /** Tabs that the wallet of this client opens, settles and closes. */
    public Tabs tabs() {
        return access().open(Tabs.class).with(new TabSender(peers.account(), wallet.publicKey(), this::send));
    }

    /** Other ledgers. It is proven which ledger and which member a name means; totals are the word of a peer. */
    public Partners partners() {
        return access().open(Partners.class);
    }

    /** From version 4 of the rules on, it is proven that no post is missing, moved or invented. */
    public Topic topic(String name) {
        PostQueue queue = new PostQueue(name, this::send, sent -> {
            try {
                access().await(sent);
            } catch (IOException e) {
                throw new IOException(
                        "the posts of transaction " + sent.hex()
                                + " are not proven final, but may still be read; repeat only those with ids",
                        e);
            }
        });
        return new PagedTopic(name, access(), () -> new ProvenPages(this, peers, name), queue);
    }

    LedgerAccess access() {
        return new ProvenAccess(this, peers);
    }

    /** Documents and receipts, each with a proven record. In a network with members they are for members only. */
    public SharedFiles files() {
        return new ProvenAccess(this, filePeers).open(SharedFiles.class);
    }

    /** Signs the records of {@link #files} with the wallet of this client. */
    public FileSigner fileSigner() {
        return new FileSigner(peers.account(), record -> Optional.of(send(record)), OptionalLong.of(0));
    }

    /** The final balance and nonce. The balance is 0 while the account owes; see {@link VerifiedBooks#balance}. */
    public Account account(Address address) throws IOException {
        return Objects.requireNonNull(accounts(List.of(address)).get(address));
    }

    /** All as of one block. */
    Map<Address, Account> accounts(List<Address> addresses) throws IOException {
        return addresses.isEmpty()
                ? Map.of()
                : peers.any(TIMEOUT, peer -> prove(peer, addresses, List.of()).accounts());
    }

    /** Empty if the peer does not prove it final; that it is absent is not proven. */
    public Optional<Final> transaction(Hash id) throws IOException {
        return transaction(peers, id);
    }

    Optional<Final> transaction(PublicPeers asked, Hash id) throws IOException {
        return asked.any(TIMEOUT, peer -> find(prove(peer, List.of(), List.of(id)), id));
    }

    /**
     * The keys that are proven to be administrators; a peer can leave one out. This client then refuses an exclusion of
     * validators by those that it has seen removed. Other calls renew that knowledge, at most every ten minutes.
     *
     * @return none before version 3 of the rules
     */
    public List<PublicKey> administrators() throws IOException {
        return peers.any(TIMEOUT, peer -> review(peer, verified(peer, List.of(), List.of())));
    }

    /** Rationale for the version: earlier peers do not show that a removed administrator was promoted again. */
    private List<PublicKey> review(PeerClient peer, Trust.Proven latest)
            throws IOException, ProofRefused, MalformedException {
        if (charter().rules().membership().isOn()
                && Feature.BOOKS.isIn(latest.header().version())) {
            Map<PublicKey, KnownRoles.Seen> listed = new TreeMap<>();
            peer.call(PeerRoutes.MEMBERS.at().with("with", "books"))
                    .members()
                    .forEach(each -> listed.put(
                            each.key(), new KnownRoles.Seen(each.role().role(), each.changes())));
            List<PublicKey> keys = trust().roles().toProve(listed).stream()
                    .limit(LedgerProof.ACCOUNTS_MAX - 1)
                    .toList();
            if (!keys.isEmpty()) {
                Trust.Proven proven =
                        verified(peer, keys.stream().map(EntryKind.MEMBER::at).toList(), List.of());
                trust.updateAndGet(known -> known.knowing(KnownRoles.NONE.with(keys, proven.accounts())));
            }
        }
        return trust().roles().administrators();
    }

    /** Makes the wallet a member by the invitation in the link. */
    public Hash join() throws IOException {
        Invitation invitation =
                link.invitation().orElseThrow(() -> new IllegalStateException("the wallet link has no invitation"));
        return send(new Payload.Join(invitation.credentialOf(wallet.publicKey())));
    }

    /**
     * Signs with the lowest fee, and returns when a peer has the transaction on its disk. After any exception but an
     * {@link OutcomeUnknownException}, it is not made.
     */
    public Hash send(Payload payload) throws IOException {
        return route.sendNew(payload);
    }

    /**
     * Pays unless the account has used this id, on any machine, and returns when the payment is proven final.
     *
     * @throws IdReusedException if the id was used with other terms
     * @throws PaymentUnknownException if it is not final in time, or the peers refuse it; the cause says why
     */
    public Paid sendOnce(String id, Payload.Booking booking) throws IOException {
        return ids.pay(route, id, booking);
    }

    /** As {@link #sendOnce}, without waiting. Such calls share requests. */
    public CompletableFuture<Paid> sendOnceAsync(String id, Payload.Booking booking) {
        return ids.payAsync(route, id, booking);
    }

    /**
     * Submits the transaction of an {@link OutcomeUnknownException} again. It replaces nothing.
     *
     * @throws ProblemException only if another transaction with its nonce is proven final
     * @throws OutcomeUnknownException after any other failure
     */
    public void repeat(Transaction transaction) throws IOException {
        route.repeat(transaction);
    }

    /** What is proven about a transaction now; unknown also if no peer answers. It sends nothing. */
    public Outcome outcome(Transaction transaction) {
        try {
            return route.outcome(transaction);
        } catch (IOException unanswered) {
            return Outcome.UNKNOWN;
        }
    }

    /** Fails unless the account has used this mark. */
    void proveInherited(PeerClient peer, Hash mark) throws IOException, ProofRefused, MalformedException {
        Address entry = EntryKind.BOOKED.at(wallet.address(), mark);
        Account proven = verified(peer, PeerRoutes.PROOF.at().with("marks", mark.hex()), List.of(entry), List.of())
                .accounts()
                .get(entry);
        if (proven == null || proven.nonce() == 0) {
            throw new ProofRefused(ProofRefused.Reason.INCOMPLETE);
        }
    }

    /**
     * Hands a signed transaction to a peer. It is executed at most once, but can replace a waiting one with its nonce,
     * which {@link #repeat} never does.
     *
     * @throws OutcomeUnknownException also if the peers refuse it, which they cannot prove; the cause says why
     */
    public void submit(Transaction transaction) throws IOException {
        if (!Doubts.include(transaction)) {
            long offeredMillis = System.currentTimeMillis();
            TransactionSender.send(transaction, attempt -> peers.any(TIMEOUT, attempt::at));
            route.remember(transaction, offeredMillis);
            return;
        }
        try {
            repeat(transaction);
        } catch (ProblemException refuted) {
            throw new OutcomeUnknownException(transaction, refuted);
        }
    }

    /**
     * Passes each final transaction of the watch on once, in order, until the handler returns false or the thread is
     * interrupted. A peer can withhold a transaction, but cannot invent or repeat one.
     *
     * @param watch a new one for each call
     * @throws UnprovablePaymentException under private debts, at a payment that also pays others
     */
    public void watch(FinalWatch watch, Predicate<Final> handler) throws IOException {
        new ProvenWatch(this, watch, handler, ProvenWatch::refusePayment).follow(peers);
    }

    /** @param unproven gets each {@link FinalEvent#partial} event in its turn; that is the word of a peer */
    public void watch(FinalWatch watch, Predicate<Final> handler, Predicate<FinalEvent> unproven) throws IOException {
        new ProvenWatch(this, watch, handler, unproven::test).follow(peers);
    }

    static Optional<Final> find(Trust.Proven proven, Hash id) {
        return proven.transactions().stream()
                .filter(found -> found.body().id().equals(id))
                .findFirst()
                .map(Final::of);
    }

    Trust.Proven prove(PeerClient peer, List<Address> wanted, List<Hash> ids)
            throws IOException, ProofRefused, MalformedException {
        return prove(peer, PeerRoutes.PROOF.at(), wanted, ids);
    }

    Trust.Proven prove(PeerClient peer, ApiRoute.Target<Void, byte[]> query, List<Address> wanted, List<Hash> ids)
            throws IOException, ProofRefused, MalformedException {
        Trust.Proven proven = verified(peer, query, wanted, ids);
        long now = System.currentTimeMillis();
        long last = reviewedMillis.get();
        if (now - last >= REVIEW.toMillis() && reviewedMillis.compareAndSet(last, now)) {
            try {
                review(peer, proven);
            } catch (IOException | ProofRefused | MalformedException untilNextTime) {
                // A peer that rebuilds its index lists no members, but its proofs hold.
            }
        }
        return proven;
    }

    private Trust.Proven verified(PeerClient peer, List<Address> wanted, List<Hash> ids)
            throws IOException, ProofRefused, MalformedException {
        return verified(peer, PeerRoutes.PROOF.at(), wanted, ids);
    }

    private Trust.Proven verified(
            PeerClient peer, ApiRoute.Target<Void, byte[]> query, List<Address> wanted, List<Hash> ids)
            throws IOException, ProofRefused, MalformedException {
        Trust before = trust();
        List<Address> accounts =
                Stream.concat(wanted.stream(), Stream.of(Trust.Proven.IDLE)).toList();
        ApiRoute.Target<Void, byte[]> target = query.with("since", before.slot().value())
                .with("electorate", before.electorate().hex())
                .with(
                        "accounts",
                        accounts.stream()
                                .map(address -> address.text(charter().rules().addressPrefix()))
                                .collect(Collectors.joining(",")));
        if (!ids.isEmpty()) {
            target = target.with("transactions", ids.stream().map(Hash::hex).collect(Collectors.joining(",")));
        }
        Trust.Proven proven = before.verify(ProofCodec.decode(peer.proof(target)), SignatureRule.best());
        if (!proven.accounts().keySet().containsAll(accounts)) {
            throw new ProofRefused(ProofRefused.Reason.INCOMPLETE);
        }
        if (!wanted.isEmpty() && !proven.isCurrent(System.currentTimeMillis())) {
            throw new ProofRefused(ProofRefused.Reason.STALE);
        }
        trust.accumulateAndGet(
                proven.next(),
                (known, next) -> known.slot().isAfter(next.slot()) ? known : next.knowing(known.roles()));
        return proven;
    }
}
