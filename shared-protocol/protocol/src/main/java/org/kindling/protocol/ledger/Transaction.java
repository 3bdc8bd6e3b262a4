package org.kindling.protocol.ledger;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MerkleTree;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;

/**
 * A signed transaction. Its id covers only the unsigned body, so that another signature cannot change the id
 * (transaction malleability, BIP 141); the signature covers the id.
 */
public final class Transaction {
    /** The longest encoding, signature included. */
    public static final int BYTES_MAX = 64 * 1024;

    private final TransactionBody body;
    private final Signature signature;
    private final List<Recovery.Approval> approvals;
    private final @Nullable Transaction failed;
    private final Bytes encoded;
    /** Rationale for this copy and {@link #shortId}: passes over a block then read one object per transaction. */
    private final int sizeBytes;
    /** Contains the encoded body, from and to these positions. */
    private final byte[] source;

    private final int bodyFrom;
    private final int bodyTo;
    /** Computed on first use, because a block that is only passed on needs no ids. */
    private volatile @Nullable Hash id;
    /** Written before {@link #id}. */
    private long shortId;
    /** Its hash as a leaf of a block's Merkle tree, after {@link #prepareForBlock}. */
    private volatile byte @Nullable [] leafHash;
    /** Computed on first use, because not every reader of a transaction needs it. */
    private volatile @Nullable Address sender;

    /** Computed on first use. */
    private volatile @Nullable Amount cost;

    /** Computes id and encoding at most once. Validation checks the signature. */
    public Transaction(TransactionBody body, Signature signature) {
        this(body, signature, LedgerCodec.encode(body));
    }

    /**
     * A transaction whose body names its signers.
     *
     * @param approvals of exactly as many as are needed, in ascending order of keys, so that all copies have one size
     */
    public Transaction(TransactionBody body, List<Recovery.Approval> approvals) {
        this(body, List.copyOf(approvals), LedgerCodec.encode(body));
    }

    private Transaction(TransactionBody body, List<Recovery.Approval> approvals, byte[] encodedBody) {
        this(
                body,
                digestOf(approvals),
                approvals,
                LedgerCodec.signed(body, approvals),
                encodedBody,
                0,
                encodedBody.length);
    }

    private static Signature digestOf(List<Recovery.Approval> approvals) {
        Bytes all = approvals.stream()
                .map(approval ->
                        approval.operator().bytes().concat(approval.signature().bytes()))
                .reduce(Bytes.EMPTY, Bytes::concat);
        Bytes digest = Hash.sha256(all.toArray()).bytes();
        return new Signature(digest.concat(digest));
    }

    /** @param encodedBody must not change afterwards */
    Transaction(TransactionBody body, Signature signature, byte[] encodedBody) {
        this(body, signature, LedgerCodec.signed(encodedBody, signature), encodedBody, 0, encodedBody.length);
    }

    /**
     * @param encoded the canonical encoding of this transaction
     * @param source contains the encoded body from {@code bodyFrom} to {@code bodyTo}; must not change afterwards
     */
    Transaction(TransactionBody body, Signature signature, Bytes encoded, byte[] source, int bodyFrom, int bodyTo) {
        this(body, signature, List.of(), encoded, source, bodyFrom, bodyTo);
    }

    private Transaction(
            TransactionBody body,
            Signature signature,
            List<Recovery.Approval> approvals,
            Bytes encoded,
            byte[] source,
            int bodyFrom,
            int bodyTo) {
        Check.argument(
                body.signers().isEmpty()
                        ? approvals.isEmpty()
                        : body.signers().get().needed() == approvals.size()
                                && body.signers().get().mayHaveMade(approvals),
                "the signatures are not those of the needed signers");
        this.approvals = approvals;
        this.body = body;
        this.signature = signature;
        this.encoded = encoded;
        this.sizeBytes = encoded.size();
        this.source = source;
        this.bodyFrom = bodyFrom;
        this.bodyTo = bodyTo;
        this.failed = null;
    }

    private Transaction(TransactionBody body, Transaction failed) {
        this.body = body;
        this.failed = failed;
        this.signature = failed.signature;
        this.approvals = failed.approvals;
        this.encoded = Bytes.wrap(LedgerCodec.toSchema(body, failed).toByteArray());
        this.sizeBytes = encoded.size();
        this.source = LedgerCodec.encode(body);
        this.bodyFrom = 0;
        this.bodyTo = source.length;
    }

    /**
     * The transaction that uses up the nonce of this one if the ledger refuses it, from version 4 of the rules on. It
     * notarises this id, as a cancellation does, and carries this transaction in place of a signature. Peers make it.
     *
     * @param paysFee whether it has the fee of this one, or none
     * @return empty if this is a failure itself, or too large to be carried
     */
    public Optional<Transaction> failure(boolean paysFee) {
        TransactionBody record = new TransactionBody(
                body.network(),
                body.branch(),
                body.sender(),
                body.nonce(),
                paysFee ? body.fee() : Amount.ZERO,
                Height.GENESIS,
                new Payload.Notarisation(id()),
                body.signers());
        return Optional.of(new Transaction(record, this))
                .filter(failure -> !body.isFailure() && failure.sizeBytes <= BYTES_MAX);
    }

    /** The transaction of which this is the {@link #failure}, and whose signatures it has. */
    public Optional<Transaction> failed() {
        return Optional.ofNullable(failed);
    }

    /** The signed content. */
    public TransactionBody body() {
        return body;
    }

    /** The signature over the id, unverified. With {@link #approvals}, their digest, which tells copies apart. */
    public Signature signature() {
        return signature;
    }

    /** The signatures of the signers that the body names, unverified; none if it names none. */
    public List<Recovery.Approval> approvals() {
        return approvals;
    }

    /** Whether the sender's key, or else the signers that the body names, have signed the id. */
    public boolean isTrulySigned(SignatureRule rule) {
        if (body.isFailure()) {
            return failed != null && failed.isTrulySigned(rule);
        }
        return approvals.isEmpty()
                ? rule.accepts(body.sender(), id(), signature)
                : approvals.stream()
                        .allMatch(approval -> rule.accepts(approval.operator(), id(), approval.signature()));
    }

    /** The domain-tagged hash of the encoded body. */
    public Hash id() {
        Hash known = id;
        if (known == null) {
            known = LedgerCodec.transactionId(source, bodyFrom, bodyTo);
            shortId = known.bytes().longAt(0);
            id = known;
        }
        return known;
    }

    /** The first eight bytes of the id, big-endian, which name it in a compact block. */
    public long shortId() {
        return id == null ? id().bytes().longAt(0) : shortId;
    }

    /** Computes its part of a block's transaction root now, so that a new block does not wait for that. */
    public void prepareForBlock() {
        byte[] hash = new byte[Hash.SIZE];
        writeLeafHash(hash, 0);
        leafHash = hash;
    }

    void writeLeafHash(byte[] out, int at) {
        byte[] known = leafHash;
        if (known == null) {
            MerkleTree.writeLeafHash(id(), out, at);
        } else {
            System.arraycopy(known, 0, out, at, Hash.SIZE);
        }
    }

    /** The sender's address. */
    public Address sender() {
        Address known = sender;
        if (known == null) {
            known = Address.of(body.sender());
            sender = known;
        }
        return known;
    }

    /** The canonical encoding, signature included. */
    public Bytes encoded() {
        return encoded;
    }

    /** The length of the canonical encoding. */
    public int sizeBytes() {
        return sizeBytes;
    }

    /** The units that leave the sender's account: payments and fee. */
    public Amount cost() {
        Amount known = cost;
        if (known == null) {
            known = body.cost();
            cost = known;
        }
        return known;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Transaction that
                && id().equals(that.id())
                && signature.equals(that.signature)
                && (failed == null) == (that.failed == null);
    }

    @Override
    public int hashCode() {
        return id().hashCode();
    }

    @Override
    public String toString() {
        return "transaction " + id().shortHex();
    }
}
