package org.kindling.protocol.identity;

import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;

/**
 * A peer's signed statement of its identity, endpoints and roles, with an expiry time.
 *
 * <p>The record with the higher sequence number replaces the other. An expired record is neither listed nor relayed;
 * its endpoints may still be dialled. At most {@link #BYTES_MAX} bytes.
 */
public final class PeerRecord {
    /** The longest encoding, signature included. */
    public static final int BYTES_MAX = 512;

    /** The maximum number of endpoints. */
    public static final int ENDPOINTS_MAX = 8;

    /** How far in the future a record may expire. */
    public static final long LIFETIME_MILLIS_MAX = 24L * 60 * 60 * 1000;

    /**
     * The signed content.
     *
     * @param sequence incremented at every change, never reused
     * @param roles in the order of the enum, without duplicates
     * @param forkId the rule set of the network that the peer follows
     * @param expiryMillis Unix time
     */
    public record Content(
            NetworkId network,
            PublicKey key,
            long sequence,
            List<Endpoint> endpoints,
            List<Role> roles,
            int forkId,
            long expiryMillis) {
        public Content {
            endpoints = List.copyOf(endpoints);
            roles = List.copyOf(roles);
            ExactNumber.require(sequence, "sequence");
            Check.argument(endpoints.size() <= ENDPOINTS_MAX, "more than %s endpoints", ENDPOINTS_MAX);
            ExactNumber.require(expiryMillis, "expiry");
            for (int i = 1; i < roles.size(); i++) {
                Check.argument(roles.get(i - 1).compareTo(roles.get(i)) < 0, "the roles are not in ascending order");
            }
        }

        /** A copy with other endpoints. */
        public Content reachableAt(List<Endpoint> others) {
            return new Content(network, key, sequence, others, roles, forkId, expiryMillis);
        }

        /**
         * Signs the content.
         *
         * @throws IllegalArgumentException if the key pair is not the peer's, or the record would be longer than {@link
         *     #BYTES_MAX}
         */
        public PeerRecord sign(KeyPair pair) {
            Check.argument(pair.publicKey().equals(key), "the key pair is not that of the record");
            PeerRecord signed = new PeerRecord(this, pair.sign(IdentityCodec.recordDigest(this)));
            int bytes = IdentityCodec.encode(signed).length;
            Check.argument(
                    bytes <= BYTES_MAX, "a record of %s bytes, at most %s: name fewer endpoints", bytes, BYTES_MAX);
            return signed;
        }
    }

    private final Content content;
    private final Signature signature;
    private final NodeId nodeId;

    /** The first record of a peer, signed with its key and without roles. */
    public static PeerRecord of(
            KeyPair pair, NetworkId network, int forkId, List<Endpoint> endpoints, long expiryMillis) {
        return new Content(network, pair.publicKey(), /* sequence= */ 1, endpoints, List.of(), forkId, expiryMillis)
                .sign(pair);
    }

    /** Content and signature as received; {@link #isTrulySigned} verifies the signature. */
    public PeerRecord(Content content, Signature signature) {
        this.content = content;
        this.signature = signature;
        this.nodeId = NodeId.of(content.key());
    }

    /** The signed content. */
    public Content content() {
        return content;
    }

    /** The signature over the content, unverified. */
    public Signature signature() {
        return signature;
    }

    /** The id of the peer that the record describes. */
    public NodeId nodeId() {
        return nodeId;
    }

    /** The network to which the peer belongs. */
    public NetworkId network() {
        return content.network();
    }

    /** The sequence number; the highest one of a peer is valid. */
    public long sequence() {
        return content.sequence();
    }

    /** The endpoints to dial, best first. */
    public List<Endpoint> endpoints() {
        return content.endpoints();
    }

    /** The roles, in the order of the enum. */
    public List<Role> roles() {
        return content.roles();
    }

    /** The expiry time, Unix milliseconds. */
    public long expiryMillis() {
        return content.expiryMillis();
    }

    /** Whether the record has expired; true from the expiry millisecond on. */
    public boolean isExpiredAt(long nowMillis) {
        return content.expiryMillis() <= nowMillis;
    }

    /** Verifies the signature, which takes about 60 µs of one core. */
    public boolean isTrulySigned(SignatureRule rule) {
        Hash digest = IdentityCodec.recordDigest(content);
        return rule.accepts(content.key(), digest, signature);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PeerRecord that && content.equals(that.content) && signature.equals(that.signature);
    }

    @Override
    public int hashCode() {
        return signature.hashCode();
    }

    @Override
    public String toString() {
        return "record " + content.sequence() + " of " + nodeId + " at " + content.endpoints();
    }
}
