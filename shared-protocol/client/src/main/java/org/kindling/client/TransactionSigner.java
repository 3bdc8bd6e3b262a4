package org.kindling.client;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.client.http.UnreachableException;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.PartlySigned;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** Signs a transaction with one key, nonce and expiry, and chooses its fee. Immutable. */
public final class TransactionSigner {
    /** Peers refuse transactions that are valid for more than a million blocks; the peer may be a few blocks behind. */
    public static final long LIFETIME_BLOCKS_MAX = 999_000;

    /** For peers that do not tell the block interval. */
    public static final long LIFETIME_BLOCKS_UNKNOWN = 1_000;

    /** The longest validity under version 2 of the rules. */
    private static final Duration LIFETIME_MAX = Duration.ofDays(366);

    /** The bytes that the key and the signature of one signer add. */
    private static final int APPROVAL_BYTES = 102;

    /** A replacement pays this fraction more than the waiting transaction: a tenth. */
    private static final long REPLACEMENT_DIVISOR = 10;

    private static final long KIB = 1_024;

    /** Gives a transaction its size without the cost of a signature. */
    private static final Signature UNSIGNED = Signature.of(new byte[Signature.SIZE]);

    private final Rules rules;
    private final Sender sender;
    private final long nonce;
    private final Expiries expiry;
    private final long feeMin;

    /**
     * @param blockIntervalMillis 0 if it is unknown
     * @param containsReferences whether a payment contains its reference
     */
    private record Rules(
            NetworkId network, int rulesId, long feePerKibMin, long blockIntervalMillis, boolean containsReferences) {
        static Rules of(NetworkSpec spec) {
            return new Rules(
                    spec.id(),
                    spec.rulesId(),
                    spec.feePerKibMin().units(),
                    spec.blockIntervalMillis(),
                    /* containsReferences= */ false);
        }

        Height expiry(long height, Duration validFor) {
            return Height.of(height
                    + (blockIntervalMillis <= 0
                            ? LIFETIME_BLOCKS_UNKNOWN
                            : Math.min(LIFETIME_BLOCKS_MAX, validFor.toMillis() / blockIntervalMillis + 1)));
        }
    }

    /** @param signers of the account; empty if its first key signs alone */
    private record Sender(KeyPair key, PublicKey firstKey, Optional<Signers> signers) {
        static Sender of(KeyPair key) {
            return new Sender(key, key.publicKey(), Optional.empty());
        }
    }

    /** From version 4 on, the expiry of a stop tells when it was signed, so it has the standard validity. */
    private record Expiries(Height usual, Height ofStop) {
        Expiries(Height all) {
            this(all, all);
        }

        Height of(Payload payload) {
            return Payloads.answer(payload)
                            .filter(answer -> answer.action() == Payload.Answer.Action.STOP)
                            .isPresent()
                    ? ofStop
                    : usual;
        }
    }

    private TransactionSigner(Rules rules, Sender sender, long nonce, Expiries expiry, long feeMin) {
        this.rules = rules;
        this.sender = sender;
        this.nonce = nonce;
        this.expiry = expiry;
        this.feeMin = feeMin;
    }

    /**
     * The nonce follows those of all transactions of the key that the peer knows.
     *
     * @param validFor the transaction expires if it is in no block by then
     */
    public static TransactionSigner next(PeerClient peer, NetworkAnswer network, KeyPair key, Duration validFor)
            throws IOException {
        return next(peer, network, Wallet.of(key), validFor);
    }

    /**
     * The same for the account of a wallet.
     *
     * @throws RefusedException if that is the account of another key, and the wallet is none of its signers
     */
    public static TransactionSigner next(PeerClient peer, NetworkAnswer network, Wallet wallet, Duration validFor)
            throws IOException {
        Rules rules = new Rules(
                network.id(),
                (int) network.branch(),
                network.feePerKibMin(),
                network.blockIntervalMillis().orElse(0L),
                network.hasReferences());
        AccountAnswer account = peer.account(wallet.address().text(network.addressPrefix()));
        if (!account.address().equals(wallet.address().text(network.addressPrefix()))) {
            throw new UnreachableException("the peer answers for another account", /* isUnsent= */ true, null);
        }
        Sender sender = account.keys()
                .map(keys -> new Sender(
                        wallet.key(),
                        keys.firstKey(),
                        Optional.of(keys.present().keys().signers())
                                .filter(signers -> !signers.equals(Signers.of(keys.firstKey())))))
                .orElseGet(() -> Sender.of(wallet.key()));
        Height usual = network.expiresByTime()
                ? expiryByTime(validFor)
                : rules.expiry(peer.head().height(), validFor);
        Height ofStop = Feature.TIMELY_STOPS.isIn(network.versionOfRules())
                ? expiryByTime(SigningTerms.STANDARD.validFor())
                : usual;
        TransactionSigner next =
                new TransactionSigner(rules, sender, account.nextNonce(), new Expiries(usual, ofStop), 0);
        if (!wallet.address().equals(Address.of(wallet.publicKey()))
                && (account.keys().isEmpty() || !next.isSigner())) {
            throw new RefusedException(
                    RefusedException.Reason.WRONG_SIGNERS,
                    "this wallet does not sign for " + account.address() + "; nothing was sent");
        }
        return next;
    }

    private static Height expiryByTime(Duration validFor) {
        return Height.of(Instant.now()
                .plus(validFor.compareTo(LIFETIME_MAX) < 0 ? validFor : LIFETIME_MAX)
                .toEpochMilli());
    }

    /**
     * For a machine without a peer.
     *
     * @param height height of the chain, or an estimate
     */
    public static TransactionSigner offline(NetworkSpec spec, KeyPair key, long nonce, long height, Duration validFor) {
        Rules rules = Rules.of(spec);
        return new TransactionSigner(rules, Sender.of(key), nonce, new Expiries(rules.expiry(height, validFor)), 0);
    }

    /** The same for a network that has version 2 of the rules, where the clock of this machine gives the expiry. */
    public static TransactionSigner offline(NetworkSpec spec, KeyPair key, long nonce, Duration validFor) {
        return new TransactionSigner(Rules.of(spec), Sender.of(key), nonce, new Expiries(expiryByTime(validFor)), 0);
    }

    /** The nonce of the transaction that it signs. */
    public long nonce() {
        return nonce;
    }

    /** With another nonce, which may replace a waiting transaction or leave a gap. */
    public TransactionSigner withNonce(long other) {
        return new TransactionSigner(rules, sender, other, expiry, 0);
    }

    /** With another last block, or last time. */
    public TransactionSigner withExpiry(long height) {
        return new TransactionSigner(rules, sender, nonce, new Expiries(Height.of(height)), 0);
    }

    /** For callers that count on a reference to take a nonce of its own. */
    public TransactionSigner withSeparateReferences() {
        return new TransactionSigner(
                new Rules(
                        rules.network(),
                        rules.rulesId(),
                        rules.feePerKibMin(),
                        rules.blockIntervalMillis(),
                        /* containsReferences= */ false),
                sender,
                nonce,
                expiry,
                feeMin);
    }

    /** Whether a payment contains its reference, so that no second transaction is needed. */
    public boolean containsReferences() {
        return rules.containsReferences();
    }

    /** In the place of a waiting transaction: with an earlier expiry, or a higher fee if there are fees. */
    public TransactionSigner replacing(long rivalFee, long rivalExpiry) {
        return rivalFee == 0 && rules.feePerKibMin() == 0
                ? withExpiry(Math.max(0, rivalExpiry - 1))
                : new TransactionSigner(
                        rules, sender, nonce, expiry, rivalFee + Math.max(1, rivalFee / REPLACEMENT_DIVISOR));
    }

    /** With the next free nonce after this one, where {@code next} has the next free one of the key. */
    public TransactionSigner follower(TransactionSigner next) {
        return withNonce(Math.max(nonce + 1, next.nonce));
    }

    /** The lowest fee that a peer accepts for this payload. */
    public long lowestFee(Payload payload) {
        if (payload.isFree()) {
            return 0;
        }
        long feePerKib = Math.max(0, Math.min(Amount.MAX_UNITS, rules.feePerKibMin()));
        if (feePerKib == 0) {
            return feeMin;
        }
        long kibs = (sizeBytes(payload, Amount.of(feePerKib)) + KIB - 1) / KIB;
        return Math.max(feeMin, feePerKib * kibs);
    }

    private int sizeBytes(Payload payload, Amount fee) {
        if (sender.signers().isEmpty() && isSigner()) {
            return new Transaction(body(sender.firstKey(), payload, fee, Optional.empty()), UNSIGNED).sizeBytes();
        }
        if (!needsOthers()) {
            return sign(payload, fee).sizeBytes();
        }
        PartlySigned begun = begin(payload, fee);
        return begun.encoded().length + APPROVAL_BYTES * begun.missing();
    }

    private boolean isSigner() {
        return sender.signers()
                .orElseGet(() -> Signers.of(sender.firstKey()))
                .keys()
                .contains(sender.key().publicKey());
    }

    /** Whether this key signs for the account, but only together with others: see {@link #begin}. */
    public boolean needsOthers() {
        return isSigner()
                && sender.signers().filter(signers -> signers.needed() > 1).isPresent();
    }

    /** The transaction with the signature of this key, for an account that {@link #needsOthers}. */
    public PartlySigned begin(Payload payload, Amount fee) {
        return new PartlySigned(body(sender.firstKey(), payload, fee, sender.signers()), List.of())
                .signedBy(sender.key());
    }

    /** If this key cannot sign for its account alone, peers accept the result only as an act of administration. */
    public Transaction sign(Payload payload, Amount fee) {
        boolean isAsSigner = isSigner() && !needsOthers() && !payload.isFree();
        Check.argument(
                isAsSigner || sender.firstKey().equals(sender.key().publicKey()),
                "this key cannot sign that for the account alone");
        return body(sender.firstKey(), payload, fee, sender.signers().filter(any -> isAsSigner))
                .sign(sender.key());
    }

    private TransactionBody body(PublicKey from, Payload payload, Amount fee, Optional<Signers> signers) {
        return new TransactionBody(
                rules.network(), rules.rulesId(), from, nonce, fee, expiry.of(payload), payload, signers);
    }
}
