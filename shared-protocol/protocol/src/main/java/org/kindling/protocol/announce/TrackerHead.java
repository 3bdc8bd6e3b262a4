package org.kindling.protocol.announce;

import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;

/**
 * The signed part of a tracker's reply: the caller, the time, whether and since when the caller is listed, and the
 * swarm size. At most {@link #BYTES_MAX} bytes; the caller keeps it as a receipt that it can show to other peers.
 *
 * <p>Rationale (compare RFC 9162's signed tree heads, CONIKS): a tracker can still lie, but not tell two peers
 * different things without having signed both. All times are from the tracker's clock, so no clocks need to be
 * synchronised.
 */
public record TrackerHead(Content content, Signature signature) {
    /** The longest encoding, signature included. */
    public static final int BYTES_MAX = 512;

    /** The length of a nonce, in bytes. */
    public static final int NONCE_SIZE = 16;

    /**
     * The signed content.
     *
     * @param tracker the key of the tracker
     * @param nonce from the announce, to prevent replays
     * @param timeMillis time of the reply; like all other times Unix time by the tracker's clock, which never goes
     *     backwards between restarts
     * @param upSinceMillis time of the tracker's last start
     * @param listedSinceMillis start of the caller's current uninterrupted listing; 0 if it is not listed
     * @param snapshotMillis time of the last snapshot of the members, a few seconds ago
     * @param swarmSize the current number of listed peers of the network
     * @param members the RFC 9162 §2.1 root over the sorted ids of the nodes in the snapshot
     * @param answer the hash of the reply's content
     */
    public record Content(
            NetworkId network,
            PublicKey tracker,
            Bytes nonce,
            NodeId caller,
            long timeMillis,
            long upSinceMillis,
            long listedSinceMillis,
            long snapshotMillis,
            int swarmSize,
            Hash members,
            Hash answer) {
        public Content {
            Check.argument(nonce.size() == NONCE_SIZE, "a nonce has %s bytes, not %s", NONCE_SIZE, nonce.size());
            ExactNumber.require(timeMillis, "time");
            ExactNumber.require(upSinceMillis, "start");
            ExactNumber.require(listedSinceMillis, "listing");
            ExactNumber.require(snapshotMillis, "snapshot");
            Check.argument(swarmSize >= 0, "swarm size %s is negative", swarmSize);
        }

        /**
         * Signs the content.
         *
         * @throws IllegalArgumentException if the key pair is not the tracker's
         */
        public TrackerHead sign(KeyPair pair) {
            Check.argument(pair.publicKey().equals(tracker), "the key pair is not the tracker's");
            return new TrackerHead(this, pair.sign(HeadCodec.digest(this)));
        }
    }

    /** Whether the caller is listed. */
    public boolean isListed() {
        return content.listedSinceMillis() > 0;
    }

    /** Verifies the signature, which takes about 60 µs of one core. */
    public boolean isTrulySigned(SignatureRule rule) {
        return rule.accepts(content.tracker(), HeadCodec.digest(content), signature);
    }
}
